//! Static assets: stylesheet, script and images. File names contain a content hash, so browsers
//! cache a file until it changes and never mix versions.

use std::{
    hash::{DefaultHasher, Hash, Hasher},
    sync::LazyLock,
};

use axum::{
    http::{HeaderMap, StatusCode, header},
    response::{IntoResponse, Response},
};

use crate::http::{request::path_param::Named, response::problem::Problem};
use locklab_report::html::STYLE;

struct Asset {
    /// The name of the file in URLs: a hash of its content, and then its own name.
    name: String,
    media_type: &'static str,
    content: Vec<u8>,
}

static ASSETS: LazyLock<[Asset; 5]> = LazyLock::new(|| {
    // Pages extend the stylesheet of the reports.
    let pages = [include_str!("race.css"), include_str!("recommendation.css")].concat();
    let style = [STYLE, include_str!("page.css"), pages.as_str()].concat();
    let (script, icon) = (include_bytes!("page.js"), include_bytes!("icon.svg"));
    let connections = include_bytes!("../../../docs/images/connections.svg");
    let overview = include_bytes!("../../../docs/images/overview.png");
    [
        ("page.css", "text/css; charset=utf-8", style.as_bytes()),
        ("page.js", "text/javascript; charset=utf-8", script),
        ("icon.svg", "image/svg+xml", icon),
        ("connections.svg", "image/svg+xml", connections),
        ("overview.png", "image/png", overview),
    ]
    .map(|(name, media_type, content)| {
        let content = content.to_vec();
        let mut hasher = DefaultHasher::new();
        content.hash(&mut hasher);
        Asset { name: format!("{:016x}-{name}", hasher.finish()), media_type, content }
    })
});

pub fn path(name: &str) -> String {
    let asset = ASSETS.iter().find(|asset| asset.name.ends_with(name));
    format!("/assets/{}", asset.map_or("", |asset| asset.name.as_str()))
}

/// Sends a file that pages load.
#[utoipa::path(
    get,
    path = "/assets/{name}",
    tag = "pages",
    params(("name" = String, Path, description = "Its name, as pages have it: with a hash")),
    responses(
        (status = 200, description = "The file; it never changes", content(
            (String = "text/css"), (String = "text/javascript"), (String = "image/svg+xml"),
            (String = "image/png"),
        )),
        (status = 304, description = "The client has it: If-None-Match names its ETag"),
        (status = 404, description = "There is no such file, or there is a newer one"),
    )
)]
pub async fn asset(Named(name): Named, headers: HeaderMap) -> Result<Response, Problem> {
    let asset = ASSETS.iter().find(|asset| asset.name == name);
    let asset = asset.ok_or_else(|| {
        Problem::unknown_route("no such file; load the page again to get the new file names")
    })?;
    let tag = format!("\"{name}\"");
    let known = headers.get_all(header::IF_NONE_MATCH).iter();
    // Proxies that compress a file mark its tag as weak (`W/`). It is still the same file.
    let mut known = known.filter_map(|tags| tags.to_str().ok()).flat_map(|tags| tags.split(','));
    let is_known = known.any(|it| it.trim().trim_start_matches("W/") == tag);
    let kept = [
        (header::CACHE_CONTROL, "public, max-age=31536000, immutable".to_owned()),
        (header::ETAG, tag),
    ];
    if is_known {
        return Ok((StatusCode::NOT_MODIFIED, kept).into_response());
    }
    let media_type = [(header::CONTENT_TYPE, asset.media_type)];
    Ok((kept, media_type, asset.content.as_slice()).into_response())
}

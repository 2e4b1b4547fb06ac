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
use percent_encoding::{NON_ALPHANUMERIC, percent_encode};

use locklab_api::{request::path_param::PathParam, response::problem::Problem};
use locklab_lab_report::html::strategy_colours;
use locklab_report::html::{ICON, STYLE};

/// The name and content of each file in `docs/images`, listed by `build.rs`.
const IMAGES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/images.rs"));

/// In cascade order. Pages extend the stylesheet of the reports.
const STYLESHEETS: &[&str] = &[
    include_str!("page.css"),
    include_str!("live.css"),
    include_str!("strategies.css"),
    include_str!("docs.css"),
    include_str!("race.css"),
    include_str!("recommendation.css"),
];

const FILES: &[(&str, &[u8])] = &[
    ("page.js", include_bytes!("page.js")),
    ("copy.js", include_bytes!("copy.js")),
    ("docs.js", include_bytes!("docs.js")),
    ("icon.svg", ICON.as_bytes()),
];

struct Asset {
    file: &'static str,
    /// The name in URLs: a content hash, then the file name.
    name: String,
    content: &'static [u8],
}

static STYLESHEET: LazyLock<String> =
    LazyLock::new(|| STYLE.to_owned() + &strategy_colours() + &STYLESHEETS.concat());

static ASSETS: LazyLock<Vec<Asset>> = LazyLock::new(|| {
    let files = FILES.iter().chain(IMAGES).copied().chain([("page.css", STYLESHEET.as_bytes())]);
    let assets = files.map(|(file, content)| {
        let mut hasher = DefaultHasher::new();
        content.hash(&mut hasher);
        Asset { file, name: format!("{:016x}-{file}", hasher.finish()), content }
    });
    assets.collect()
});

pub fn path(file: &str) -> String {
    let asset = ASSETS.iter().find(|asset| asset.file == file);
    format!("/assets/{}", asset.map_or("", |asset| asset.name.as_str()))
}

/// Replaces the source of each image in `html` with a data URL.
pub fn inline_images(mut html: String) -> String {
    for (file, content) in IMAGES {
        let source = format!("src=\"{}\"", path(file));
        if html.contains(&source) {
            let data = percent_encode(content, NON_ALPHANUMERIC);
            html = html.replace(&source, &format!("src=\"data:{},{data}\"", media_type(file)));
        }
    }
    html
}

fn media_type(file: &str) -> &'static str {
    match file.rsplit('.').next() {
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("svg") => "image/svg+xml",
        // `build.rs` embeds only SVG and PNG.
        _ => "image/png",
    }
}

/// Returns a stylesheet, script or image.
#[utoipa::path(
    get,
    path = "/assets/{name}",
    tag = "pages",
    params(("name" = String, Path, description = "The file name, with its content hash")),
    responses(
        (status = 200, description = "The file, which can be cached forever", content(
            (String = "text/css"), (String = "text/javascript"), (String = "image/svg+xml"),
            (String = "image/png"),
        )),
        (status = 304, description = "Not modified: If-None-Match matches the ETag"),
        (status = 404, description = "No such file in this version"),
    )
)]
pub async fn asset(PathParam(name): PathParam, headers: HeaderMap) -> Result<Response, Problem> {
    let asset = ASSETS.iter().find(|asset| asset.name == name);
    let asset = asset.ok_or_else(|| {
        Problem::unknown_route("file not found. Reload the page to get the current file names")
    })?;
    let tag = format!("\"{name}\"");
    let etags = headers.get_all(header::IF_NONE_MATCH).iter();
    // Proxies that compress a file mark its tag as weak (`W/`). It is still the same file.
    let mut etags = etags.filter_map(|tags| tags.to_str().ok()).flat_map(|tags| tags.split(','));
    let is_cached = etags.any(|it| it.trim().trim_start_matches("W/") == tag);
    let cache_headers = [
        (header::CACHE_CONTROL, "public, max-age=31536000, immutable".to_owned()),
        (header::ETAG, tag),
    ];
    if is_cached {
        return Ok((StatusCode::NOT_MODIFIED, cache_headers).into_response());
    }
    let media_type = [(header::CONTENT_TYPE, media_type(asset.file))];
    Ok((cache_headers, media_type, asset.content).into_response())
}

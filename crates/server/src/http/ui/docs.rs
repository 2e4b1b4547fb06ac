//! Serves the manual. It is embedded in the binary, so that links in alerts work offline.

mod benchmarks;
mod markdown;
mod search;
mod terms;

use std::sync::OnceLock;

use axum::{
    extract::RawQuery,
    response::{IntoResponse, Redirect, Response},
};
use maud::{Html, html};
use pulldown_cmark::HeadingLevel;
use tokio::task;

pub use self::benchmarks::{Measured, measured, measured_on};
use self::markdown::{Document, Section};
use crate::http::ui::{Page, assets};
use locklab_api::{
    request::{params::pairs, path_param::PathParam},
    response::problem::Problem,
};

/// The longest search query, in characters.
const QUERY_MAX: usize = 200;

/// The pages whose tables define terms, strategies and outcomes.
const DEFINING_PAGES: [&str; 4] = ["check-glossary.md", "glossary.md", "http.md", "strategies.md"];

/// A page of the manual.
struct ManualPage {
    name: &'static str,
    /// Its description in the index. The search ranks these words like those of a heading.
    about: &'static str,
    text: &'static str,
    rendered: OnceLock<Document>,
}

impl ManualPage {
    fn title(&self) -> String {
        self.text.lines().next().unwrap_or_default().trim_start_matches("# ").replace('`', "")
    }

    fn document(&self) -> &Document {
        self.rendered
            .get_or_init(|| markdown::render(self.text, DEFINING_PAGES.contains(&self.name)))
    }
}

/// Declares the topics and their pages. A page's path is relative to this package.
macro_rules! topics {
    ($($topic:literal { $($name:literal: $about:literal = $path:literal,)* })*) => {
        static TOPICS: &[(&str, &[ManualPage])] = &[$(($topic, {
            static PAGES: [ManualPage; [$($name),*].len()] = [$(ManualPage {
                name: $name,
                about: $about,
                text: include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/", $path)),
                rendered: OnceLock::new(),
            }),*];
            PAGES.as_slice()
        })),*];
    };
}

// `build.rs` writes the call from `docs/README.md` and `checkers/docs/README.md`.
include!(env!("TOPICS_FILE"));

fn pages() -> impl Iterator<Item = &'static ManualPage> {
    TOPICS.iter().flat_map(|(_, pages)| *pages)
}

/// A link to a section, such as `http.md#audit`, with its heading as the text.
pub fn link(target: &str) -> Html {
    let (name, anchor) = target.split_once('#').unwrap_or_default();
    let mut sections = pages().filter(|it| it.name == name).flat_map(|it| &it.document().sections);
    let heading = sections.find(|it| it.anchor == anchor).map_or(target, |it| &it.heading);
    html! { a href={ "/docs/" (target) } { (heading) } }
}

/// A page as HTML that needs no server, for report files.
pub fn standalone(name: &str) -> Option<String> {
    let page = pages().find(|page| page.name == name)?;
    Some(assets::inline_images(page.document().html.clone()))
}

/// Redirects for pages that were moved or merged.
const REDIRECTS: &[(&str, &str)] = &[
    ("README.md", "./"),
    ("anomalies.md", "experiments.md"),
    ("deadlock.md", "how-locks-fail.md#deadlock"),
    ("deploying.md", "running.md#containers"),
    ("lock-comparison.md", "strategies.md"),
    ("quick-start.md", "watching.md"),
    ("race-condition.md", "how-locks-fail.md"),
    ("redlock-debate.md", "how-locks-fail.md#failover-and-redlock"),
    ("reliability.md", "experiments.md#nemesis"),
    ("retry-strategies.md", "http.md#retry-policies"),
    ("scaling.md", "benchmarks.md"),
    ("ttl-timeline.md", "how-locks-fail.md#lease-expiry"),
    ("when-not-to-lock.md", "choosing.md"),
];

/// Lists the pages of the documentation, or searches them.
#[utoipa::path(
    get,
    path = "/docs/",
    tag = "about",
    params(("q" = Option<String>, Query, description = "The words to search for")),
    responses((
        status = 200,
        description = "The index, or the search results",
        body = String,
        content_type = "text/html",
    ))
)]
pub async fn contents(RawQuery(query): RawQuery) -> Result<Page, Problem> {
    // A search reads the whole manual, for which no purchase should wait.
    let page = task::spawn_blocking(move || index_or_search(&query.unwrap_or_default()));
    page.await.map_err(|_| Problem::internal("the search failed; see the server log"))
}

fn index_or_search(query: &str) -> Page {
    let given = pairs(query.as_bytes());
    let query = given.iter().find(|(name, _)| name == "q").map_or("", |(_, words)| words.trim());
    let cut = query.char_indices().nth(QUERY_MAX).map(|(index, _)| index);
    let query = &query[..cut.unwrap_or(query.len())];
    if query.is_empty() {
        return layout("Documentation", None, query, &index());
    }
    let searched = pages().map(|page| search::Source {
        name: page.name,
        about: page.about,
        sections: &page.document().sections,
        definitions: &page.document().definitions,
    });
    let results = search::results(query, &searched.collect::<Vec<_>>());
    let article = html! {
        h1 { "Search results" }
        @if cut.is_some() { p.seen { "The query was cut to " (QUERY_MAX) " characters." } }
        (results)
    };
    layout("Search", None, query, &article)
}

/// Returns a page of the documentation.
#[utoipa::path(
    get,
    path = "/docs/{page}",
    tag = "about",
    params(("page" = String, Path, description = "The file name, such as `alerts.md`")),
    responses(
        (status = 200, description = "The page", body = String, content_type = "text/html"),
        (status = 308, description = "The page has moved"),
        (status = 404, description = "No such page"),
    )
)]
pub async fn documentation(PathParam(name): PathParam) -> Result<Response, Problem> {
    if let Some((_, target)) = REDIRECTS.iter().find(|(old, _)| *old == name) {
        return Ok(Redirect::permanent(target).into_response());
    }
    let page = pages().find(|page| page.name == name).ok_or_else(|| {
        let names = pages().map(|page| page.name).collect::<Vec<_>>().join(", ");
        Problem::unknown_route(format!("page {name:?} not found. The pages are {names}"))
    })?;
    let previous = pages().take_while(|it| it.name != name).last();
    let next = pages().skip_while(|it| it.name != name).nth(1);
    let article = html! {
        div.manual { (Html::from_already_escaped(page.document().html.clone())) }
        nav.pager aria-label="Previous and next page" {
            @for (rel, label, page) in [("prev", "Previous", previous), ("next", "Next", next)] {
                @if let Some(page) = page {
                    a.panel rel=(rel) href={ "/docs/" (page.name) } {
                        small { (label) } " " (page.title())
                    }
                }
            }
        }
    };
    Ok(layout(&page.title(), Some(page), "", &article).into_response())
}

fn index() -> Html {
    html! {
        h1 { "Documentation" }
        p.lead {
            "New to Locklab? Begin with the "
            a href="/docs/watching.md" { "tutorial" } ". Need a lock now? Read "
            a href="/docs/choosing.md" { "Choosing a lock" } "."
        }
        @for (topic, pages) in TOPICS {
            h2 { (topic) }
            div.doc-cards {
                @for page in *pages {
                    a.panel href={ "/docs/" (page.name) } {
                        strong { (page.title()) } " " span { (page.about) }
                    }
                }
            }
        }
    }
}

/// Puts an article between the sidebar and its contents. Narrow screens show both as menus.
fn layout(title: &str, current: Option<&ManualPage>, query: &str, article: &Html) -> Page {
    let sections = current.and_then(|page| page.document().sections.get(1..)).unwrap_or_default();
    let sidebar = sidebar(current);
    let contents = table_of_contents(sections);
    let main = html! {
        div.docs {
            div.sidebar {
                form.search role="search" action="/docs/" {
                    input type="search" name="q" value=(query) placeholder="Search the docs"
                        aria-label="Search the docs" aria-keyshortcuts="/ Control+K"
                        autocomplete="off" maxlength=(QUERY_MAX);
                    kbd aria-hidden="true" { "/" }
                    div.popup {}
                }
                (sidebar)
                @if current.is_some() { details.menu { summary { "All pages" } (sidebar) } }
                @if !sections.is_empty() { details.menu { summary { "On this page" } (contents) } }
            }
            article { (article) }
            @if !sections.is_empty() { aside.toc { p { "On this page" } (contents) } }
        }
        script type="module" src=(assets::path("docs.js")) {}
    };
    Page { has_heading: false, ..Page::new("/docs/", title, main) }
}

fn sidebar(current: Option<&ManualPage>) -> Html {
    html! {
        nav aria-label="Documentation" {
            @for (topic, pages) in TOPICS {
                p { (topic) }
                @for page in *pages {
                    @let is_current = current.is_some_and(|it| it.name == page.name);
                    a href={ "/docs/" (page.name) } aria-current=[is_current.then_some("page")] {
                        (page.title())
                    }
                }
            }
        }
    }
}

fn table_of_contents(sections: &[Section]) -> Html {
    html! {
        nav aria-label="On this page" {
            @for Section { level, heading, anchor, .. } in sections {
                a.nested[*level > HeadingLevel::H2] href={ "#" (anchor) } { (heading) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_title_has_no_markdown() {
        assert!(super::pages().any(|page| page.title() == "Reference for check-app"));
    }
}

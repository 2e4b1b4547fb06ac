//! The web UI: the layout and helpers of all pages, which are server-rendered in the style of the
//! reports. A small script applies updates from server-sent events. Without JavaScript, pages are
//! still readable and races can be started.

pub mod alerts;
pub mod assets;
pub(crate) mod badge;
pub(crate) mod docs;
pub(crate) mod events;
pub mod live;
pub(crate) mod live_data;
pub mod lock_holders;
pub mod process_table;
pub mod products;
pub mod race;
pub mod recommendation;
mod run_text;
pub mod strategies;

use axum::{
    extract::Request,
    http::header,
    response::{self, IntoResponse, Response},
};
use maud::{DOCTYPE, Html, ToHtml, html};

use self::badge::Badge;
use locklab_api::{middleware::security, response::problem::Problem};
use locklab_report::html::highlight;

const TABS: [(&str, &str); 5] = [
    ("/", "Race"),
    ("/which", "Which lock?"),
    ("/live", "Live"),
    ("/strategies", "Strategies"),
    ("/docs/", "Docs"),
];

/// The pages below the Live tab.
const LIVE_TABS: [(&str, &str); 4] = [
    ("/live", "Overview"),
    ("/locks", "Locks"),
    ("/products", "Products"),
    ("/problems", "Problems"),
];

/// The Content Security Policy of pages: same-origin resources and requests only, no inline styles
/// or scripts, and no framing.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
                      connect-src 'self'; form-action 'self'; base-uri 'none'; \
                      frame-ancestors 'none'";

/// A page of this server.
///
/// If an element has the attribute `data-stream`, the script reads the server-sent events of that
/// URL. The HTML of each message replaces the elements with the same ids. After the event `end`,
/// there is nothing more to read, and screen readers say its text. If the stream breaks off without
/// that event, or is silent for too long, the script connects again.
#[derive(Debug)]
pub struct Page {
    /// The path in the navigation that is marked as the current one.
    pub place: &'static str,
    /// The title, which is the heading of the page, and its name in the browser's tab.
    pub title: String,
    pub main: Html,
    /// Whether the page still changes. A browser without scripts then loads it again every second.
    pub is_pending: bool,
    /// Whether the layout renders the title as the `h1`. If not, `main` must contain one.
    pub has_heading: bool,
}

impl Page {
    /// A page that does not change any more.
    pub fn new(place: &'static str, title: impl Into<String>, main: Html) -> Self {
        Self { place, title: title.into(), main, is_pending: false, has_heading: true }
    }
}

impl IntoResponse for Page {
    fn into_response(self) -> Response {
        let context = PAGE_CONTEXT.try_with(|it| (it.root.clone(), it.badge));
        let (root, badge) = context.unwrap_or_else(|_| ("/".to_owned(), Badge::default()));
        let page = response::Html(relativize_links(
            &render_layout(&self, &root, badge).into_string(),
            &root,
        ));
        ([(header::CONTENT_SECURITY_POLICY, POLICY), (header::VARY, "accept")], page)
            .into_response()
    }
}

/// Makes the links of a page relative, because a proxy may serve Locklab below a path.
fn relativize_links(page: &str, root: &str) -> String {
    let mut fragments = page.split("=\"/");
    let mut page = fragments.next().unwrap_or_default().to_owned();
    for fragment in fragments {
        // The value of a field is user input, not a link.
        let root = if page.ends_with(" value") { "/" } else { root };
        page.extend(["=\"", root, fragment]);
    }
    page
}

/// The request context that a page needs for its links and its navigation.
#[derive(Debug, Clone)]
pub struct PageContext {
    /// The relative path to the home page: `./`, or `../` for each folder.
    root: String,
    /// The name or address by which the browser knows this server, with the port.
    host: Option<String>,
    badge: Badge,
}

tokio::task_local! {
    static PAGE_CONTEXT: PageContext;
}

impl PageContext {
    pub fn of(request: &Request, badge: Badge) -> Self {
        let root = match request.uri().path().matches('/').count() {
            0 | 1 => "./".to_owned(),
            depth => "../".repeat(depth - 1),
        };
        let host = security::host(request).ok().flatten().map(|host| host.to_string());
        Self { root, host, badge }
    }

    /// Runs a handler in this context.
    pub fn answer<T>(self, answer: impl Future<Output = T>) -> impl Future<Output = T> {
        PAGE_CONTEXT.scope(self, answer)
    }
}

/// The address of this server in a command. The script puts in the one that the browser uses, for a
/// proxy may add TLS, or serve Locklab below a path.
pub fn address() -> Html {
    let host = PAGE_CONTEXT.try_with(|it| it.host.clone()).ok().flatten();
    html! { span data-address { "http://" (host.as_deref().unwrap_or("127.0.0.1:8080")) } }
}

/// A text with flags, such as `--ttl`. No line ends within a flag that has room on the next one.
pub fn flags(text: &str) -> Html {
    html! {
        @for (number, word) in text.split(' ').enumerate() {
            @if number > 0 { " " }
            @if word.starts_with("--") { span.flag { (word) } } @else { (word) }
        }
    }
}

/// A code block. `language` is its name in Markdown, such as `sql` or `sh`.
pub fn code_block(language: &str, source: &str) -> Html {
    copyable(&highlight(language, source))
}

/// A code block with a copy button, for code that is already rendered.
pub fn copyable(code: &Html) -> Html {
    html! {
        div.code {
            pre tabindex="0" { code { (code) } }
            button.copy type="button" aria-label="Copy the code" title="Copy" {
                svg viewBox="0 0 16 16" aria-hidden="true" {
                    path d="M5.5 5.5h8v8h-8zM10.5 3V2.5h-8v8H3" {}
                    path d="m2.5 8.5 4 4 7-8.5" {}
                }
            }
        }
    }
}

/// A whole number with thousands separators.
pub fn format_thousands(number: f64) -> String {
    let mut digits = (number.round() as u64).to_string();
    for index in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(index, ',');
    }
    digits
}

/// The name of a strategy, in code style. The stylesheet may add a mark in its chart colour.
pub fn strategy_name(name: &str) -> Html {
    html! { code.strategy data-strategy=(name) { (name) } }
}

/// A button that sends these requests by POST, one after the other, and then loads the page again.
/// Only the script can do that, and shows the button.
pub fn request_button(requests: &[&str], label: &str) -> Html {
    html! { button data-sends=(requests.join(" ")) hidden { (label) } }
}

/// Turns a problem into a page. Any other reply stays unchanged.
pub fn render_problem(reply: Response, context: PageContext) -> Response {
    let Some(problem) = reply.extensions().get::<Problem>() else { return reply };
    let main = html! {
        p.verdict.not-passed role="alert" { (problem.detail) }
        @if let Some(fix) = &problem.fix {
            p { (request_button(&[fix], "Put one unit on sale")) }
        } @else if reply.headers().contains_key(header::RETRY_AFTER) {
            p { a href="" { "Try again" } }
        }
        p { a href="/" { "Back to the home page" } }
    };
    let page = Page::new("", problem.title, main);
    PAGE_CONTEXT.sync_scope(context, || replace_body(reply, page))
}

/// Replaces the body of a reply by a page. The status and the other headers stay, such as
/// `Retry-After` and `Allow`.
pub fn replace_body(reply: Response, page: Page) -> Response {
    let (mut head, _) = reply.into_parts();
    let (page, body) = page.into_response().into_parts();
    head.headers.extend(page.headers);
    // They were about the former body.
    for name in [header::CONTENT_LENGTH, header::CONTENT_ENCODING] {
        head.headers.remove(name);
    }
    head.extensions.remove::<Problem>();
    Response::from_parts(head, body)
}

fn render_layout(page: &Page, root: &str, badge: Badge) -> Html {
    let is_live = LIVE_TABS.iter().any(|(path, _)| *path == page.place);
    let tab = if is_live { "/live" } else { page.place };
    let [live_badge, problems_badge] = Badge::IDS.map(|id| badge.render(id));
    html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { (page.title) " · Locklab" }
                link rel="icon" href=(assets::path("icon.svg"));
                link rel="stylesheet" href=(assets::path("page.css"));
                script src=(assets::path("page.js")) defer {}
                script type="module" src=(assets::path("copy.js")) {}
                @if page.is_pending {
                    noscript { meta http-equiv="refresh" content="1"; }
                }
            }
            body data-root=(root) {
                a.skip href="#main" { "Skip to the content" }
                header.top {
                    a.brand href="/" aria-label="Locklab" {
                        img src=(assets::path("icon.svg")) alt="" width="24" height="24";
                        span { "Locklab" }
                    }
                    nav aria-label="Pages" {
                        @for (path, name) in TABS {
                            a href=(path) aria-current=[(path == tab).then_some("page")] {
                                (name) @if path == "/live" { (live_badge) }
                            }
                        }
                    }
                }
                main #main {
                    @if is_live {
                        div.heading { h1 { (page.title) } (live_tabs(page.place, &problems_badge)) }
                    } @else if page.has_heading {
                        h1 { (page.title) }
                    }
                    p #stream-state role="status" {}
                    p #stream-end.unseen role="status" {}
                    (page.main)
                }
                footer {
                    span { "Locklab " (env!("CARGO_PKG_VERSION")) }
                    a href="/docs/how-locks-fail.md" { "How locks fail" }
                    a href="/docs/http.md" { "HTTP API" }
                    a href="/docs/glossary.md" { "Glossary" }
                    a href="/metrics" { "Metrics" }
                }
            }
        }
    }
}

fn live_tabs(place: &str, badge: &Html) -> Html {
    html! {
        nav.segments aria-label="Live pages" {
            @for (path, name) in LIVE_TABS {
                a href=(path) aria-current=[(path == place).then_some("page")] {
                    (name) @if path == "/problems" { (badge) }
                }
            }
        }
    }
}

/// A table header. `first` heads the row names, and `class` applies to the other columns.
pub fn table_head(first: &str, others: &[&str], class: Option<&str>) -> Html {
    html! {
        thead {
            tr {
                th scope="col" { (first) }
                @for head in others { th class=[class] scope="col" { (head) } }
            }
        }
    }
}

/// Numeric cells. Values that indicate a fault are red.
pub fn numbers<T: ToHtml>(columns: &[&str], numbers: impl IntoIterator<Item = (T, bool)>) -> Html {
    html! {
        @for (head, (number, is_right)) in columns.iter().zip(numbers) {
            td data-head=(head) class=(if is_right { "number" } else { "number wrong" }) {
                (number)
            }
        }
    }
}

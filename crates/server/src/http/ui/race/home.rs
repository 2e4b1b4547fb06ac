//! The first page: what Locklab is, an example race, and where to go next.

use maud::{Html, html};

use super::{
    lessons::{self, Start},
    recent,
};
use crate::http::{
    races::{
        example::{ExampleResult, State},
        presets::Lesson,
    },
    state::App,
    ui::{self, Page, alerts},
};
use locklab_report::html::highlight;

const TITLE: &str = "Watch locks fail, and find races";
const CHECK_APP_PAGE: &str = include_str!("../../../../checker-docs/check-app.md");
const K6_COMMANDS: &str = "\
k6 run load-tests/oversell-test.js
# PASS: 1 of 1 sold, none oversold
k6 run -e LOCK=none load-tests/oversell-test.js
# FAIL: 49 oversold
k6 run load-tests/demo.js";
/// How many recent races are listed.
const RECENT: usize = 5;

pub async fn page(app: &App) -> Page {
    let state = match app.races.reason_against() {
        Some(reason) => Some(Err(reason).into()),
        None => app.races.example().get().await,
    };
    let start = Start::of(app);
    let races = app.races.all();
    let main = html! {
        div.hero {
            h1 { (TITLE) }
            p.lead {
                "Locklab shows how Redis, etcd, ZooKeeper and SQL locks fail on real servers, and \
                 finds race conditions in your application."
            }
            div.ways {
                (start.button(Lesson::NoLock, "main", "See how locks fail"))
                a.button href="/which" { "Choose a lock" }
                a.button href="/docs/check-app.md" { "Check your application" }
                a.button href="/docs/check.md" { "Check your own lock" }
            }
        }
        (example(&state))
        (commands(app))
        (lessons::cards(start, "Lessons", None))
        (finding())
        (recent(&races[..races.len().min(RECENT)]))
        @if races.len() > RECENT { p { a href="/races" { "All races" } } }
        @for full in alerts::full(&app.backends) { p.seen { (full) "." } }
    };
    Page { is_pending: state.is_none(), has_heading: false, ..Page::new("/", TITLE, main) }
}

/// The commands of the README's quick start, for this server.
fn commands(app: &App) -> Html {
    let needs_token = app.admin_token.is_some();
    html! {
        div.section-head {
            h2 { "Reset, purchase and load" }
            a href="/docs/http.md" { "HTTP API" }
        }
        p {
            "Buy the last unit. Then run k6 from the Locklab repository, and "
            a href="/live" { "watch the live charts" } "."
            @if needs_token { " First export this server's admin token as " code { "ADMIN_TOKEN" } "." }
        }
        (ui::copyable(&html! {
            "curl '" (ui::address()) "/reset?stock=1'"
            @if needs_token { " -H \"Authorization: Bearer $ADMIN_TOKEN\"" }
            "\ncurl '" (ui::address()) "/purchase?lock=safe'\n\n"
            "export BASE_URL='" (ui::address()) "'\n"
            (highlight("sh", K6_COMMANDS))
        }))
    }
}

/// The report of `check-app` that the manual shows, and that a test keeps real.
fn finding() -> Html {
    let sample =
        CHECK_APP_PAGE.split("```").nth(1).unwrap_or_default().trim_start_matches("text\n");
    html! {
        section aria-labelledby="finding" {
            h2 #finding { "Find the race in your own application" }
            p.caption {
                code { "locklab check-app" } " found this in a Django shop. "
                a href="/docs/check-app.md" { "Check your application" } ", or start from a "
                a href="/docs/symptoms.md" { "symptom" } "."
            }
            pre.panel.finding-sample tabindex="0" { (sample) }
        }
    }
}

/// The example race. While it is pending, the script polls this page and replaces the element.
fn example(state: &State) -> Html {
    html! {
        section #example data-pending[state.is_none()] aria-label="Example race" {
            @match state.as_deref() {
                Some(Ok(ExampleResult { cards, redis })) => {
                    p.caption {
                        strong { (Lesson::NoLock.about().story) }
                        " This server ran the race below"
                        @if let Some(redis) = redis { ", using " (redis) }
                        "."
                    }
                    (Html::from_already_escaped(cards.clone()))
                }
                Some(Err(reason)) => p.panel.notice {
                    strong { "The example race could not run. " } (reason)
                },
                None => p.panel.notice.busy role="status" { "Running an example race…" },
            }
        }
    }
}

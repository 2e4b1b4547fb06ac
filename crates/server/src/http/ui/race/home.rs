//! The first page: what Locklab is, an example race, and where to go next.

use maud::{Markup, PreEscaped, html};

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
    ui::{Page, alerts},
};

const TITLE: &str = "Find races, and watch locks fail";
const CHECK_APP_PAGE: &str = include_str!("../../../../docs/check-app.md");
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
                "Locklab finds race conditions in your application, and shows how Redis, etcd, \
                 ZooKeeper and SQL locks fail on real servers."
            }
            div.ways {
                (start.button(Lesson::NoLock, "main", "See how locks fail"))
                a.button href="/which" { "Choose a lock" }
                a.button href="/docs/check-app.md" { "Check your application" }
                a.button href="/docs/check.md" { "Check your own lock" }
            }
        }
        (example(&state))
        (finding())
        (lessons::cards(start, "Lessons", None))
        (recent(&races[..races.len().min(RECENT)]))
        @if races.len() > RECENT { p { a href="/races" { "All races" } } }
        @for full in alerts::full(&app.backends) { p.seen { (full) "." } }
    };
    Page { is_pending: state.is_none(), has_heading: false, ..Page::new("/", TITLE, main) }
}

/// The report of `check-app` that the manual shows, and that a test keeps real.
fn finding() -> Markup {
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
fn example(state: &State) -> Markup {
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
                    (PreEscaped(cards))
                }
                Some(Err(reason)) => p.panel.notice {
                    strong { "The example race could not run. " } (reason)
                },
                None => p.panel.notice.busy role="status" { "Running an example race…" },
            }
        }
    }
}

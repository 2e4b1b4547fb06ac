//! `/problems`: the active alerts, each with its fix.

use std::{collections::BTreeMap, sync::Arc};

use axum::extract::State;
use maud::{Markup, html};

use crate::http::{
    state::App,
    ui::{
        Page,
        live_data::{
            View,
            alert_rules::{Alarm, Severity, alarms},
            time_series::Past,
        },
    },
};
use locklab_locks::clients::status::ServerStatus;
use locklab_shop::{backends::Backends, strategy::table::STRATEGIES};

/// If a server has used more than this part of its memory, pages warn of that.
const FULL: f64 = 0.8;

/// Shows what is wrong now, and what to do.
#[utoipa::path(
    get,
    path = "/problems",
    tag = "pages",
    responses((status = 200, description = "A page", body = String, content_type = "text/html"))
)]
pub async fn problems(State(app): State<Arc<App>>) -> Page {
    let seen = Arc::clone(&app);
    let draw = move || {
        // Render from a copy, so that the mutex is not held meanwhile.
        let past = seen.live.past.lock().clone();
        list(&seen.backends, &past)
    };
    let list = app.live.open(View::Problems, draw).await;
    let main = html! {
        p.lead {
            "What is wrong now: servers that do not answer or are almost full, and strategies that \
             sold wrongly or made buyers wait."
        }
        div data-stream="/events?page=problems" { (list) }
    };
    Page { is_pending: true, ..Page::new("/live", "Problems", main) }
}

/// The list of problems, the most serious first.
pub fn list(backends: &Backends, past: &Past) -> Markup {
    let mut problems = servers(backends);
    problems.extend(nodes(backends));
    problems.extend(alarms(past));
    problems.sort_by_key(|problem| problem.severity);
    html! {
        div #problems {
            @if problems.is_empty() {
                p.verdict.right {
                    "Nothing is wrong. Every server answers, and in the last minutes, no unit was \
                     sold that did not exist."
                }
            } @else {
                ul.problems { @for problem in &problems { (item(problem)) } }
            }
        }
    }
}

fn item(Alarm { alert, what, remedy, severity }: &Alarm) -> Markup {
    // A unit that was sold twice is shown in red, even if the strategy is there to show this.
    let (class, word) = match severity {
        Severity::Critical => ("wrong", "Critical"),
        Severity::Warning => ("not-passed", "Warning"),
        Severity::Shown => ("wrong", "Shown on purpose"),
    };
    let section = format!("/docs/alerts.md#{}", alert.to_lowercase());
    html! {
        li.verdict.(class) {
            strong { (word) ": " (what) }
            p { (remedy) " " a href=(section) { "More about " (alert) } }
        }
    }
}

/// The problems of servers: those that cannot be used, with the strategies that need them, and
/// those that are almost full.
fn servers(backends: &Backends) -> Vec<Alarm> {
    let mut missing: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for strategy in STRATEGIES.iter().filter(|it| backends.has(it)) {
        if let Some(reason) = backends.unavailable_reason(strategy) {
            missing.entry(reason).or_default().push(strategy.name);
        }
    }
    let missing = missing.into_iter().map(|(reason, strategies)| Alarm {
        alert: "BackendDown",
        what: format!("{reason}. Without it, nothing can be sold under {}", strategies.join(", ")),
        remedy: "As soon as that server can be used again, Locklab uses it.",
        severity: Severity::Critical,
    });
    let full = full(backends).into_iter().map(|what| Alarm {
        alert: "BackendAlmostFull",
        what,
        remedy: "When it is full, nobody can buy with it. Give it more space, or delete old data.",
        severity: Severity::Warning,
    });
    missing.chain(full).collect()
}

/// The nodes of Redlock that cannot be used, as long as a majority votes. Without a majority, the
/// strategy itself is missing.
fn nodes(backends: &Backends) -> Vec<Alarm> {
    let Some(nodes) = backends.redlock.as_ref().ok().filter(|nodes| nodes.is_up()) else {
        return Vec::new();
    };
    let missing = nodes.clients().iter().filter_map(|node| {
        let what = match node.health().status() {
            ServerStatus::Fit => return None,
            ServerStatus::Away(why) => format!("{} does not answer ({why})", node.name()),
            ServerStatus::Unfit(why) | ServerStatus::Refusing(why) => {
                format!("{}: {why}", node.name())
            }
        };
        Some(Alarm {
            alert: "BackendDown",
            what,
            remedy: "Redlock works as long as a majority of its nodes votes.",
            severity: Severity::Warning,
        })
    });
    missing.collect()
}

/// The servers that are almost full, each with how full it is, in words.
pub fn full(backends: &Backends) -> Vec<String> {
    let full = backends.found().into_iter().filter_map(|found| {
        let part = found.fullness.filter(|part| *part > FULL)? * 100.0;
        Some(format!("{} is {part:.0} % full", found.name))
    });
    full.collect()
}

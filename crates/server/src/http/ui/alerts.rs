//! `/problems`: the active alerts, each with its fix.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use axum::extract::State;
use maud::{Html, html};

use crate::http::{
    activity::FleetActivity,
    state::App,
    ui::{
        Page,
        badge::Badge,
        live_data::{
            View,
            alert_rules::{Alert, Severity, firing_alerts},
            runs::Run,
            time_series::TimeSeriesStore,
        },
        run_text,
    },
};
use locklab_locks::clients::status::ServerStatus;
use locklab_report::{counted, html::prose};
use locklab_shop::{
    backends::Backends, bottleneck::Finding, registry::Definition, strategy::StrategyId,
};

/// Pages warn of a backend that uses more than this fraction of its capacity.
const FULLNESS_THRESHOLD: f64 = 0.8;

/// The alerts that this page evaluates, and their conditions.
const CHECKS: [(&str, &str); 13] = [
    ("Oversold", "a supposedly safe strategy oversells"),
    ("LostUpdates", "a supposedly safe strategy overwrites a sale"),
    ("TtlViolations", "a lease ends before its release"),
    ("LockMisused", "a purchase is told to misuse its lock"),
    ("LockStuck", "a lock that is never released blocks a product"),
    ("HoldNearTtl", "locks are held for most of their TTL"),
    ("HighContention", "over 90% of purchases find the lock held, or queue for it"),
    ("LockWaitHigh", "the p99 wait for a lock exceeds 1 s"),
    ("PoolSaturated", "purchases wait over 1 s, mostly for a connection"),
    ("LocklabSaturated", "Locklab has more work than CPU"),
    ("RequestsShed", "Locklab rejects requests to limit its load"),
    ("BackendDown", "a backend is unavailable"),
    ("BackendAlmostFull", "a backend is low on space"),
];

/// Shows the active alerts, each with its fix.
#[utoipa::path(
    get,
    path = "/problems",
    tag = "pages",
    responses((status = 200, description = "A page", body = String, content_type = "text/html"))
)]
pub async fn problems(State(app): State<Arc<App>>) -> Page {
    // Someone who has just left a lock behind, or cleared it, comes here before the next sample.
    let stuck_locks = FleetActivity::gather(&app.shop, &app.fleet).await.stuck_locks();
    app.live.series_store.lock().stuck_locks = stuck_locks;
    let shared_app = Arc::clone(&app);
    let render = move || {
        let series_store = shared_app.live.series_store.lock();
        list(&active(&shared_app.backends, &series_store), &series_store)
    };
    let list = app.live.open(View::Problems, render).await;
    let main = html! {
        p.lead {
            "This page lists the active alerts and how to fix them. Alerts about the stock, \
             expired locks and mistakes cover five minutes, and the others one minute."
        }
        div data-stream="/events?page=problems" { (list) }
    };
    Page { is_pending: true, ..Page::new("/problems", "Problems", main) }
}

/// The active alerts, the most serious first.
pub fn active(backends: &Backends, series_store: &TimeSeriesStore) -> Vec<Alert> {
    let mut problems = of_backends(backends);
    problems.extend(firing_alerts(series_store));
    problems.sort_by_key(|problem| problem.severity);
    problems
}

/// The alerts that need no metrics.
pub(super) fn of_backends(backends: &Backends) -> Vec<Alert> {
    [servers(backends), nodes(backends)].concat()
}

fn unexpected(problems: &[Alert]) -> impl Iterator<Item = &Alert> {
    problems.iter().filter(|it| it.severity.is_problem())
}

/// The status if no alert is unexpected.
fn all_clear(problems: &[Alert]) -> &'static str {
    if problems.is_empty() { "No problems" } else { "No unexpected problems" }
}

/// A sentence for each backend of a custom lock. Without a health check, it may be down unnoticed.
fn unmonitored() -> Html {
    let backends: BTreeSet<_> =
        StrategyId::all().filter_map(|it| it.definition().own_backend).collect();
    html! { @for backend in backends { " Locklab does not monitor " code { (backend) } "." } }
}

pub fn badge(problems: &[Alert]) -> Badge {
    let is_critical = problems.iter().any(|it| it.severity == Severity::Critical);
    Badge { count: unexpected(problems).count(), is_critical }
}

fn is_oversell(alert: &Alert) -> bool {
    ["Oversold", "UnsafeStrategyOversold"].contains(&alert.alert)
}

/// The banner of the Live page. It has every oversell, which add up to `oversold` units, and any
/// unrelated critical alert. Without an oversell, it has the most serious alert.
pub fn summary(problems: &[Alert], oversold: u64, series_store: &TimeSeriesStore) -> Html {
    let oversells = Vec::from_iter(problems.iter().filter(|it| is_oversell(it)));
    // These accompany an oversell, and have tiles of their own.
    let is_related =
        |it: &Alert| is_oversell(it) || ["LostUpdates", "TtlViolations"].contains(&it.alert);
    let unrelated = problems.iter().find(|it| it.severity == Severity::Critical && !is_related(it));
    let worst = unexpected(problems).next();
    let count = counted(unexpected(problems).count() as u64, "problem", "problems");
    let sentence = |alert: &Alert| {
        html! {
            @match alert.severity {
                Severity::PossiblyExpected => {}
                Severity::Expected => "As intended, ",
                severity => { (label(severity).1) ": " }
            }
            (prose(&alert.what)) ". "
        }
    };
    html! {
        div #live-status {
            @if !oversells.is_empty() {
                p.status.wrong {
                    strong { (counted(oversold, "unit", "units")) " oversold" } " "
                    span { @for alert in oversells.into_iter().chain(unrelated) { (sentence(alert)) } }
                    a href="/problems" { @if worst.is_some() { (count) } @else { "Details" } }
                }
            } @else if let Some(worst) = worst {
                p.status.(label(worst.severity).0) {
                    strong { (count) } " " span { (sentence(worst)) }
                    a href="/problems" { "Details" }
                }
            } @else if let Some(failing) = failing_run(series_store) {
                (failing)
            } @else {
                p.status.right {
                    strong { "No problems" } " "
                    span { "All monitored backends are up, and nothing was oversold." (unmonitored()) }
                }
            }
        }
    }
}

/// The banner for a run that loses sales. Most failures raise no alert.
fn failing_run(series_store: &TimeSeriesStore) -> Option<Html> {
    let run = series_store.current_runs().into_iter().find(|run| run.is_losing_sales())?;
    let failures = run_text::failures(run, |backend| series_store.is_down(backend))?;
    Some(html! {
        p.status.not-passed {
            strong { "Failures in run " (run.marker) } " "
            span { "Of " (counted(run.totals.requests as u64, "request", "requests")) ", " (failures) ". " }
            a href="/problems#bottlenecks" { "What helps" }
        }
    })
}

pub fn list(problems: &[Alert], series_store: &TimeSeriesStore) -> Html {
    let runs = series_store.current_runs().into_iter();
    let findings = runs.flat_map(|run| run.findings().into_iter().map(move |it| (run, it)));
    let findings = Vec::from_iter(findings);
    html! {
        div #problems {
            @if let Some(failing) = failing_run(series_store) {
                (failing)
            } @else if unexpected(problems).next().is_none() {
                p.status.right {
                    strong { (all_clear(problems)) } " " span { "Every check below passes." }
                }
            }
            @if !problems.is_empty() {
                ul.problems { @for problem in problems { (item(problem)) } }
            }
            @if !findings.is_empty() {
                h2 { "Bottlenecks" }
                ul.problems #bottlenecks { @for (run, it) in &findings { (finding_item(run, it)) } }
            }
            h2 { "Checks" }
            div.checklist {
                @for (alert, detects) in CHECKS {
                    @let firing = unexpected(problems).find(|it| it.alert == alert);
                    @let (class, word) = firing.map_or(("right", "OK"), |it| label(it.severity));
                    a.panel href=(runbook(alert)) {
                        strong { (alert) } " " span.pill.(class) { (word) } " "
                        small { "This alert fires if " (detects) "." }
                    }
                }
            }
            p.note {
                "These checks ignore purchases from the " a href="/races" { "demo races" }
                ", which fail on purpose. "
                "If you run Prometheus, you get "
                a href="/docs/alerts.md" { "many more alerts" } "."
                (unmonitored())
            }
        }
    }
}

/// The CSS class and the name of a severity.
fn label(severity: Severity) -> (&'static str, &'static str) {
    match severity {
        Severity::Critical => ("wrong", "Critical"),
        Severity::Warning => ("not-passed", "Warning"),
        Severity::PossiblyExpected => ("seen", "Review"),
        Severity::Expected => ("seen", "Expected"),
    }
}

fn runbook(alert: &str) -> String {
    format!("/docs/alerts.md#{}", alert.to_lowercase())
}

fn item(firing: &Alert) -> Html {
    let Alert { alert, what, fix, severity } = firing;
    let (class, word) = label(*severity);
    html! {
        li.panel {
            span.pill.(class) { (word) } " " strong { (prose(what)) }
            p {
                (prose(fix)) " "
                @if *alert == "LockStuck" { a href="/locks" { "Clear it on the Locks page" } ". " }
                a href=(runbook(alert)) { "Runbook: " (alert) }
            }
        }
    }
}

fn finding_item(run: &Run, finding: &Finding) -> Html {
    html! {
        li.panel {
            span.pill.seen { "Measured" } " " strong { (prose(&run_text::headline(run, finding))) }
            p {
                (prose(&finding.evidence)) " " (prose(&finding.advice)) " "
                a href="/docs/bottlenecks.md" { "How causes are named" }
            }
        }
    }
}

/// Backends that are unavailable, with the strategies that need them, or almost full.
fn servers(backends: &Backends) -> Vec<Alert> {
    let mut missing: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for strategy in Definition::all().filter(|it| backends.has(it.id)) {
        if let Some(reason) = backends.unavailable_reason(strategy.id) {
            missing.entry(reason).or_default().push(strategy.name);
        }
    }
    let missing = missing.into_iter().map(|(reason, strategies)| Alert {
        alert: "BackendDown",
        what: format!("{reason}. Unavailable strategies: `{}`", strategies.join("`, `")),
        fix: "Locklab reconnects automatically once the backend is available.",
        severity: Severity::Critical,
    });
    let full = full(backends).into_iter().map(|what| Alert {
        alert: "BackendAlmostFull",
        what,
        fix: "Purchases fail once the backend is full. Add space, or delete old data.",
        severity: Severity::Warning,
    });
    missing.chain(full).collect()
}

/// Unavailable Redlock nodes, while a majority is up. Otherwise, [`servers`] reports the strategy.
fn nodes(backends: &Backends) -> Vec<Alert> {
    let Some(nodes) = backends.redlock.as_ref().ok().filter(|nodes| nodes.is_up()) else {
        return Vec::new();
    };
    let missing = nodes.clients().iter().filter_map(|node| {
        let what = match node.health().status() {
            ServerStatus::Fit => return None,
            ServerStatus::Away(reason) => format!("{} is unreachable ({reason})", node.name()),
            ServerStatus::Unfit(reason) | ServerStatus::Refusing(reason) => {
                format!("{}: {reason}", node.name())
            }
        };
        Some(Alert {
            alert: "BackendDown",
            what,
            fix: "Restore the node. Redlock keeps working while a majority of its nodes is up.",
            severity: Severity::Warning,
        })
    });
    missing.collect()
}

/// A sentence for each backend that is almost full.
pub fn full(backends: &Backends) -> Vec<String> {
    let full = backends.found().into_iter().filter_map(|status| {
        let part = status.fullness.filter(|part| *part > FULLNESS_THRESHOLD)? * 100.0;
        Some(format!("{} is {part:.0} % full", status.name))
    });
    full.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_oversell_does_not_hide_an_unrelated_critical_alert() {
        let alerts = ["Oversold", "LostUpdates", "LockStuck"].map(|alert| Alert {
            alert,
            what: alert.to_owned(),
            fix: "",
            severity: Severity::Critical,
        });
        let banner = summary(&alerts, 1, &TimeSeriesStore::default()).into_string();
        assert_eq!(alerts.map(|it| banner.contains(it.alert)), [true, false, true], "{banner}");
    }

    #[test]
    fn only_an_expected_oversell_is_called_intended() {
        for (severity, is_intended) in
            [(Severity::Expected, true), (Severity::PossiblyExpected, false)]
        {
            let alerts = [Alert { alert: "Oversold", what: String::new(), fix: "", severity }];
            assert_eq!(item(&alerts[0]).into_string().contains("Expected"), is_intended);
            assert_eq!(
                summary(&alerts, 1, &TimeSeriesStore::default())
                    .into_string()
                    .contains("As intended"),
                is_intended
            );
            assert_eq!(badge(&alerts).count, 0);
        }
    }
}

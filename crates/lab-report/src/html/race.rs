//! Renders a race: a card for each strategy with its verdict, timeline, explanation and commands,
//! and the folded details below.

mod commands;
mod details;
mod explanation;

use std::collections::BTreeSet;

use maud::{Html, html};

use self::commands::Protocol;
use crate::{LabReport, Run, strategy_names::sentence};
use locklab_locks::wait::RetryPolicy;
use locklab_report::{
    Check, CheckResult, LockOutcome, Part, Picture, Report, Timeline, counted,
    html::{PHONE_WIDTH, colour, player, prose, section},
    narrow,
    sentence::capitalized,
    timeline::{SOLD, TOO_MUCH, duration},
};
use locklab_shop::{mistake::Mistake, reason::Reason, strategy::StrategyId};

/// The width of a timeline that has another one beside it, in pixels.
const TIMELINE_WIDTH: i32 = 556;
/// A wait of at least this many milliseconds counts as long.
const LONG_MS: f64 = 500.0;

/// Where the cards are shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum View {
    /// A report file, where each card states its conditions.
    Report,
    /// The page of a race, which states the conditions once.
    Page,
    /// The first page: without commands and playback.
    Preview,
}

/// One strategy's part of a report.
pub struct StrategyRace<'a> {
    report: &'a Report,
    strategy: StrategyId,

    part: &'a Part,
    /// The worst of its runs.
    run: Option<&'a Run>,
    timelines: Vec<Timeline>,
    /// Its retry policy, if the report has a card for each of several.
    compared_retry: Option<RetryPolicy>,
}

/// How the purchases of a part misused their lock, if they did.
fn mistake_of(part: &Part) -> Option<Mistake> {
    part.evidence.iter().find_map(|it| it["conditions"]["mistake"].as_str()?.parse().ok())
}

/// Renders these parts side by side. Their timelines share one time axis and play together.
pub fn summary(results: &LabReport, parts: &[&Part], view: View) -> Html {
    let all = StrategyRace::all(results, parts);
    let timelines = all.iter().flat_map(|raced| &raced.timelines);
    let duration_ns = timelines.map(|it| it.until_ns.saturating_sub(it.from_ns)).max().unwrap_or(0);
    html! {
        div.race-summary data-together[view != View::Preview] {
            div.beside { @for raced in &all { (raced.card(duration_ns, view)) } }
            @if view != View::Preview { (player("all timelines")) }
        }
    }
}

/// The verdict of each of these parts, as sentences that each begin with a space.
pub fn verdicts(results: &LabReport, parts: &[&Part]) -> String {
    let all = StrategyRace::all(results, parts);
    all.iter().fold(String::new(), |text, it| format!("{text} {}: {}.", it.title(), it.verdict().1))
}

/// Renders the details of these parts, and the `others` parts. A file unfolds them if only they
/// explain why a check did not pass.
pub fn details(results: &LabReport, parts: &[&Part], others: &[&Part], is_served: bool) -> Html {
    let report = &results.report;
    let is_unexplained = report.result() != CheckResult::Passed && report.answer.is_none();
    html! {
        details.race-details open[!is_served && is_unexplained] {
            summary { "Numbers and evidence" }
            div.beside {
                @for raced in StrategyRace::all(results, parts) { (details::draw(&raced)) }
            }
            @if !others.is_empty() {
                details {
                    summary { "All metrics" }
                    @for part in others { (section(report, part)) }
                }
            }
            @if is_served { p.seen.provenance { (report.provenance()) } }
        }
    }
}

impl<'a> StrategyRace<'a> {
    fn all(results: &'a LabReport, parts: &[&'a Part]) -> Vec<Self> {
        parts.iter().filter_map(|part| Self::new(results, part)).collect()
    }

    fn new(results: &'a LabReport, part: &'a Part) -> Option<Self> {
        let report = &results.report;
        let strategy: StrategyId = part.strategy?.parse().ok()?;
        let runs = results.runs.iter().rev().filter(|run| run.strategy == strategy.name());
        // A strategy may have several parts, so skip the runs that this part did not record.
        let records = part.evidence.iter().filter_map(|it| it["history"].as_array()).flatten();
        let orders: BTreeSet<&str> = records.filter_map(|it| it["order_id"].as_str()).collect();
        let is_own = |run: &Run| run.entries.iter().any(|it| orders.contains(&*it.order_id));
        let runs = runs.filter(|run| orders.is_empty() || run.entries.is_empty() || is_own(run));
        let run = runs.max_by_key(|run| (is_own(run), run.units_oversold, run.lost_updates));
        let timelines = part.pictures.iter().filter_map(|picture| match picture {
            Picture::Timeline(timeline) => Some(timeline.clone()),
            _ => None,
        });
        let mut timelines: Vec<Timeline> = timelines.collect();
        if timelines.len() > 1 && timelines.len() == details::recorded(part, run).len() {
            timelines = vec![merged(timelines)];
        }
        let is_compared = |run: &&Run| {
            report.scenario == "oversell"
                && report.parts.iter().all(|it| mistake_of(it).is_none())
                && results.runs.iter().any(|it| it.retry != run.retry)
        };
        let compared_retry = run.filter(is_compared).and_then(|run| run.retry.parse().ok());
        Some(Self { report, strategy, part, run, timelines, compared_retry })
    }

    /// `None` if nothing was sold, or the race could not be measured.
    fn outcome(&self) -> Option<LockOutcome> {
        // A deadlock is a result, even if it lasted until every buyer had given up.
        let deadlock = self.is_deadlocked().then_some(LockOutcome::NoOversell);
        self.part.locks.values().copied().max().or(deadlock)
    }

    /// How many buyers failed while there was still stock, and how, if any did.
    fn failed_beside_stock(&self) -> Option<String> {
        let failures = self.run.filter(|run| run.unsold() > 0)?.reasons();
        let how = match failures.ranked()[..] {
            [] => return None,
            [(Reason::LockBusy | Reason::Conflict, _)] => "gave up",
            [(Reason::LeaseExpired, _)] => "lost the lock",
            _ => "failed",
        };
        Some(format!("{} {how}", counted(failures.total() as u64, "buyer", "buyers")))
    }

    /// The failed buyers by reason, and the stock that they left unsold.
    fn failures(&self) -> Html {
        let failed = self.run.map(|run| (run, run.reasons())).filter(|(_, it)| it.total() > 0.0);
        html! {
            @if let Some((run, failures)) = failed {
                p.failures {
                    (failures.total()) " of " (counted(run.entries.len() as u64, "buyer", "buyers"))
                    " failed: " (failures) "."
                    @if run.unsold() > 0 {
                        " " (counted(run.unsold(), "unit", "units")) " stayed unsold."
                    }
                }
            }
        }
    }

    /// The worst check that did not pass. A good outcome then proves nothing.
    fn unmet_check(&self) -> Option<&Check> {
        let unmet = self.part.checks.iter().filter(|check| check.result != CheckResult::Passed);
        unmet.rev().max_by_key(|check| check.result)
    }

    /// Whether a check with this claim has passed.
    fn has_shown(&self, claim: &str) -> bool {
        self.part.checks.iter().any(|it| it.claim.id == claim && it.result == CheckResult::Passed)
    }

    fn is_deadlocked(&self) -> bool {
        self.has_shown("deadlocked") || self.has_shown("deadlock-detected")
    }

    /// Whether the scenario recorded this condition as true.
    fn has_condition(&self, name: &str) -> bool {
        self.part.evidence.iter().any(|evidence| evidence["conditions"][name] == true)
    }

    fn skips_row_lock(&self) -> bool {
        self.has_condition("skip_row_lock")
    }

    fn is_sorted(&self) -> bool {
        self.has_condition("sorted")
    }

    /// Whether the lock was left without a TTL. Nothing is then sold, so there is no outcome.
    fn is_stuck(&self) -> bool {
        self.has_condition("stuck")
    }

    fn protocol(&self) -> Protocol {
        if self.skips_row_lock() {
            commands::PLAIN_TRANSACTION
        } else {
            commands::of(self.strategy)
        }
    }

    /// What the strategy is, with the condition that tells it apart from its fix.
    fn title(&self) -> String {
        if let Some(mistake) = mistake_of(self.part) {
            return format!("Mistake: {}", mistake.name());
        }
        if let Some(policy) = self.compared_retry {
            return format!("Retry policy: {}", policy.name());
        }
        if let Some(run) = self.run.filter(|_| self.report.scenario == "retry") {
            return format!("Retry policy: {}", run.retry);
        }
        let order = match self.report.scenario {
            _ if self.is_sorted() => ", same order",
            "deadlock" => ", mixed order",
            _ => "",
        };
        format!("{}{order}", self.protocol().title)
    }

    /// What the strategy is, and its name.
    fn heading(&self) -> Html {
        let name = self.strategy.name();
        html! {
            (self.title())
            @if !self.skips_row_lock() { " " code.strategy data-strategy=(name) { "lock=" (name) } }
        }
    }

    fn card(&self, duration_ns: u64, view: View) -> Html {
        let (class, verdict) = self.verdict();
        html! {
            section.raced aria-label=(self.title()) {
                div.run {
                    h2 {
                        (self.heading())
                        @if view == View::Report { small { (prose(&sentence(&self.part.title))) } }
                    }
                    div {
                        p.result { strong class=(class) { (verdict) } (self.count()) }
                        (self.failures())
                    }
                    div { (self.figures(duration_ns)) }
                }
                div.how {
                    p.why {
                        b { (self.title()) } (prose(&self.why()))
                        @if view == View::Page { (self.audit_links()) }
                    }
                    @if view != View::Preview { (self.commands()) }
                }
            }
        }
    }

    /// Links to the page of each product, which has its audit and its history.
    fn audit_links(&self) -> Html {
        let recorded = details::recorded(self.part, self.run);
        let products = recorded.iter().filter_map(|evidence| evidence["product_id"].as_str());
        html! {
            @for (product, item) in products.zip(item_names()) {
                " "
                a.audit href={ "/products?product=" (product) "&lock=" (self.strategy.name()) } {
                    "Audit" @if recorded.len() > 1 { " of item " (item) }
                }
            }
        }
    }

    /// A purchase with a mistake does not follow the strategy's protocol, so it gets the fix instead.
    fn commands(&self) -> Html {
        match mistake_of(self.part) {
            Some(mistake) => html! { div.commands { h3 { "The fix" } p { (mistake.fix()) } } },
            None => self.protocol().draw(),
        }
    }

    fn figures(&self, duration_ns: u64) -> Html {
        html! {
            @for it in &self.timelines {
                @let it = Timeline { until_ns: it.from_ns.saturating_add(duration_ns), ..it.clone() };
                figure.timeline {
                    div.large { (narrow(&it, TIMELINE_WIDTH)) }
                    div.small { (narrow(&it, PHONE_WIDTH)) }
                }
            }
        }
    }

    /// The CSS class and the text of the verdict.
    fn verdict(&self) -> (&'static str, String) {
        if self.is_stuck() {
            return ("wrong", "Locked forever".to_owned());
        }
        let Some(outcome) = self.outcome() else {
            let verdict = self.failed_beside_stock();
            return ("not-passed", verdict.unwrap_or_else(|| "Not measured".to_owned()));
        };
        let oversold = self.run.map_or(0, |run| run.units_oversold);
        if oversold > 0 {
            return ("wrong", format!("Oversold by {oversold}"));
        }
        if !outcome.is_right() {
            return (colour(outcome), capitalized(outcome.words()));
        }
        let is_unsafe = !self.strategy.definition().is_safe_on_many();
        let (is_good, verdict) = match (self.unmet_check(), self.wait(), self.failed_beside_stock())
        {
            (Some(Check { result: CheckResult::Failed, .. }), ..) => {
                (false, "Unexpected result".to_owned())
            }
            (Some(_), ..) => (false, "Inconclusive".to_owned()),
            _ if self.is_retry_policy_untested() => (false, "Inconclusive".to_owned()),
            (_, Some((wait, is_long)), _) => {
                (!is_long && !self.is_deadlocked(), capitalized(&wait))
            }
            (.., Some(failed)) => (false, failed),
            _ if is_unsafe => (false, "No oversell, but unsafe".to_owned()),
            _ => {
                let retries = self.retries().filter(|_| outcome == LockOutcome::NoOversell);
                (true, retries.unwrap_or_else(|| capitalized(outcome.words())))
            }
        };
        (if is_good && !is_unsafe { colour(outcome) } else { "not-passed" }, verdict)
    }

    /// The retries of all buyers and the total time, if the race compares retry policies.
    fn retries(&self) -> Option<String> {
        let run = self.compared_retry.and(self.run)?;
        let total = duration((run.duration_ms * 1e6) as u64);
        Some(format!("{} in {total}", counted(run.retries(), "retry", "retries")))
    }

    /// Whether the race compares retry policies, but no buyer retried.
    fn is_retry_policy_untested(&self) -> bool {
        self.compared_retry.and(self.run).is_some_and(|run| run.retries() == 0)
    }

    /// The wait time in words, if that is what the race measures, and whether it was long.
    fn wait(&self) -> Option<(String, bool)> {
        let (words, median_ms) = self.part.wait()?;
        // Sorted locks take turns, which includes the scenario's own pauses. And beside a stuck
        // lock, the wait for a TTL is the fix.
        let is_long =
            median_ms >= LONG_MS && !self.is_sorted() && self.report.scenario != "pitfalls";
        Some((words.replace("{}", &duration((median_ms * 1e6) as u64)), is_long))
    }

    fn why(&self) -> String {
        let unmet = self.unmet_check().map(|check| sentence(&check.seen));
        let Some(outcome) = self.outcome() else {
            let stuck = self.is_stuck().then(|| explanation::stuck(self).to_owned());
            return stuck.or(unmet).unwrap_or_else(|| "Nothing was sold.".to_owned());
        };
        let definition = self.strategy.definition();
        match (mistake_of(self.part), unmet) {
            (_, Some(unmet)) if outcome.is_right() => unmet,
            (Some(mistake), _) => explanation::of_mistake(self, mistake, outcome),
            _ if outcome.is_right() && self.is_retry_policy_untested() => {
                "No buyer retried, so the retry policy was not tested.".to_owned()
            }
            _ if outcome.is_right() && !definition.is_safe_on_many() => {
                let shown = explanation::of(self, outcome);
                format!("{shown} This race does not expose the flaw. {}", definition.fails)
            }
            _ => explanation::of(self, outcome),
        }
    }

    /// Units sold and stock, with the time of each sale, so that the player can count along.
    fn count(&self) -> Html {
        // If the race is about the wait, sales matter only if they went wrong.
        let is_right = self.outcome().is_some_and(LockOutcome::is_right);
        let is_about_wait = is_right && self.wait().is_some();
        let Some(run) = self.run.filter(|_| !is_about_wait) else { return Html::default() };
        let after_ns = self.timelines.iter().take(1).flat_map(|timeline| {
            let marks = timeline.lanes.iter().flat_map(|lane| &lane.marks);
            let sold = marks.filter(|mark| [SOLD, TOO_MUCH].contains(&mark.letter));
            sold.map(|mark| mark.at_ns.saturating_sub(timeline.from_ns).to_string())
        });
        let after_ns = after_ns.collect::<Vec<_>>().join(" ");
        html! {
            span.count data-sold-ns=(after_ns) data-stock=(run.initial_stock) {
                strong class=[run.oversold.then_some("wrong")] { (run.sold) }
                " sold of " (run.initial_stock)
            }
        }
    }
}

/// The names of a cart's products.
fn item_names() -> impl Iterator<Item = String> {
    ('A'..='Z').map(String::from).chain((27..).map(|it: u32| it.to_string()))
}

/// Merges the timelines of a cart's products into one, with a lane for each buyer and product.
fn merged(products: Vec<Timeline>) -> Timeline {
    let title = "Timeline by buyer and item".to_owned();
    let mut all = Timeline { title, from_ns: u64::MAX, ..Timeline::default() };
    for (product, item) in products.into_iter().zip(item_names()) {
        all.from_ns = all.from_ns.min(product.from_ns);
        all.until_ns = all.until_ns.max(product.until_ns);
        all.origin_ns = all.origin_ns.into_iter().chain(product.origin_ns).min();
        all.legend.extend(product.legend);
        all.letters.extend(product.letters);

        all.lanes.extend(product.lanes.into_iter().map(|lane| lane.for_item(&item)));
    }
    all.lanes.sort_by(|one, other| one.name.cmp(&other.name));
    all.legend.sort_unstable();
    all.legend.dedup_by_key(|(shade, _)| *shade);
    all.letters.sort_unstable();
    all.letters.dedup_by_key(|(letter, _)| *letter);
    all
}

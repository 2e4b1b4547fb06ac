//! Renders a report as a self-contained HTML page, without network requests, scripts or fonts.

mod highlight;
mod race;
mod schedule;
mod style;

pub use self::{
    highlight::highlight,
    style::{ICON, STYLE, stylesheet},
};

use maud::{DOCTYPE, Markup, PreEscaped, html};

use self::race::View;
use super::{
    Check, CheckResult, Figure, Host, LockOutcome, Part, Picture, Report, Table, Timeline,
    headline::{Headline, quoted},
    schedule::Schedule,
    sentence::sentence,
    subject::Subject,
    summary::{Summary, short},
    svg,
    svg::narrow,
};

/// The width of a chart on a phone, in pixels.
pub const TELEPHONE: i32 = 330;

/// The HTML page of a report.
#[must_use]
pub fn page(report: &Report) -> String {
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { "locklab " (report.scenario) ": " (short_result(report)) }
                style { (PreEscaped(STYLE)) }
            }
            body {
                h1 { "locklab " (report.scenario) }
                (result(report, false))
                p class={ "verdict " (class(report.met(), report.subject())) } { (report.passed()) }
                (provenance(report))
                (raw(report))
            }
        }
    };
    page.into_string()
}

/// The worst lock outcome, or the check result if there is none.
fn short_result(report: &Report) -> &'static str {
    let label = report.subject().label(report.met());
    report.locks().first().map_or(label, |(outcome, _)| outcome.words())
}

/// Renders the result for a file or a served page. Only served pages link to other pages.
#[must_use]
pub fn result(report: &Report, is_served: bool) -> Markup {
    let (first, details): (Vec<&Part>, Vec<&Part>) =
        report.parts.iter().partition(|part| !part.is_detail);
    html! {
        @if let Some(answer) = &report.answer { p.answer { strong { (prose(answer)) } } }
        @if !first.iter().any(|part| race::is_single_strategy(part)) {
            @for Headline { did: outcome, first, rest } in report.headlines() {
                p class={ "verdict " (colour(outcome)) } {
                    strong { (prose(&first)) } ": " (prose(&rest))
                }
            }
        }
        @for parts in [first, details] { (render_parts(report, parts, is_served)) }
    }
}

/// Renders parts. General parts are collapsed if there are per-strategy parts.
fn render_parts(report: &Report, parts: Vec<&Part>, is_served: bool) -> Markup {
    let (raced, others): (Vec<&Part>, Vec<&Part>) =
        parts.into_iter().partition(|part| race::is_single_strategy(part));
    html! {
        @if raced.is_empty() { @for part in &others { (section_about(part, report.subject())) } } @else {
            (race::summary(report, &raced, View::Report))
            (race::details(report, &raced, &others, is_served))
        }
    }
}

/// Renders what a race's page shows first: each strategy's verdict, timeline, explanation and
/// commands.
#[must_use]
pub fn race_summary(report: &Report) -> Markup {
    html! {
        @if let Some(answer) = &report.answer { p.verdict.not-passed { (prose(answer)) } }
        (race::summary(report, &partition(report).0, View::Page))
    }
}

/// Renders the numbers and evidence of a race, folded, for a served page.
#[must_use]
pub fn race_details(report: &Report) -> Markup {
    let (raced, others) = partition(report);
    race::details(report, &raced, &others, true)
}

/// Renders a race without its commands and playback.
#[must_use]
pub fn race_preview(report: &Report) -> Markup {
    race::summary(report, &partition(report).0, View::Preview)
}

/// The per-strategy parts of a report, and the others.
fn partition(report: &Report) -> (Vec<&Part>, Vec<&Part>) {
    report.parts.iter().partition(|part| race::is_single_strategy(part))
}

/// The CSS class of a lock outcome: green or red, even if the failure was expected.
pub fn colour(outcome: LockOutcome) -> &'static str {
    if outcome.is_right() { "right" } else { "wrong" }
}

/// The CSS class of a check. Its words say the same as its colour.
fn class(met: CheckResult, subject: Subject) -> &'static str {
    match met {
        CheckResult::Yes => "passed",
        CheckResult::No if subject == Subject::UserCode => "failed",
        CheckResult::No | CheckResult::Unknown => "not-passed",
    }
}

fn provenance(report: &Report) -> Markup {
    let unknown = || "unknown".to_owned();
    let seed = report.seed.map_or_else(|| "none".to_owned(), |seed| seed.to_string());
    let Host { system, processor, cores, memory_mib } = report.host.clone();
    let rows = [
        ("seed", seed),
        ("version", report.version.to_owned()),
        ("commit", report.commit.to_owned()),
        ("started", report.timestamp.clone()),
        ("system", system.unwrap_or_else(unknown)),
        ("processor", processor.unwrap_or_else(unknown)),
        ("cores", cores.map_or_else(unknown, |cores| cores.to_string())),
        ("memory", memory_mib.map_or_else(unknown, |mib| format!("{mib} MiB"))),
    ];
    html! {
        div.wide {
            table.provenance {
                caption { "Environment" }
                @for (name, value) in &rows { tr { th scope="row" { (name) } td { (value) } } }
                @for server in &report.servers {
                    tr { th scope="row" { "backend: " (server.backend) } td { (server.version) } }
                }
                @if report.servers.is_empty() {
                    tr { th scope="row" { "backends" } td { "unknown" } }
                }
            }
        }
    }
}

/// A part of an experiment's report.
pub fn section(part: &Part) -> Markup {
    section_about(part, Subject::Experiment)
}

fn section_about(part: &Part, subject: Subject) -> Markup {
    html! {
        section {
            h2 { (prose(&part.title)) }
            @for (lock, outcome) in &part.locks {
                p class={ "mark " (colour(*outcome)) } { (prose(&quoted(lock))) ": " (outcome.words()) }
            }
            @for picture in &part.pictures { (card(picture)) }
            (checks_about(&part.checks, subject))
            @for table in &part.tables { (render_table(table)) }
            (measured(part.figures.iter()))
        }
    }
}

/// Renders text in which backticks mark names.
pub fn prose(text: &str) -> Markup {
    html! {
        @for (number, fragment) in text.split('`').enumerate() {
            @if number % 2 == 0 { (fragment) } @else { code { (fragment) } }
        }
    }
}

/// Renders the expected and observed result of each check of an experiment.
pub fn checks(checks: &[Check]) -> Markup {
    checks_about(checks, Subject::Experiment)
}

fn checks_about(checks: &[Check], subject: Subject) -> Markup {
    html! {
        @if !checks.is_empty() {
            ul.checks {
                @for Check { claim, seen, met } in checks {
                    li class=(class(*met, subject)) {
                        span.mark { (subject.label(*met)) }
                        span {
                            (prose(&sentence(claim))) br; span.seen { (prose(&sentence(seen))) }
                        }
                    }
                }
            }
        }
    }
}

fn render_table(table: &Table) -> Markup {
    if let Some(steps) = Schedule::of(table) {
        return schedule::render(&prose(&table.title), steps);
    }
    let is_number: Vec<bool> = (0..table.columns.len()).map(|it| table.has_numbers(it)).collect();
    let class = |column: usize| is_number.get(column).filter(|it| **it).map(|_| "number");
    html! {
        div.wide {
            table {
                caption { (prose(&table.title)) }
                thead {
                    tr {
                        @for (column, head) in table.columns.iter().enumerate() {
                            th scope="col" class=[class(column)] { (head) }
                        }
                    }
                }
                tbody {
                    @for row in &table.rows {
                        tr {
                            @for (column, cell) in row.iter().enumerate() {
                                @if column == 0 { th scope="row" { (cell) } }
                                @else { td class=[class(column)] { (cell) } }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// A table of figures, one a row. Without any, there is no table.
fn measured<'a>(figures: impl Iterator<Item = &'a Figure>) -> Markup {
    let row = |Figure { name, unit, samples, .. }: &Figure| {
        let numbers = match Summary::of(samples) {
            None => ["unknown", "unknown", "unknown", "0"].map(str::to_owned),
            Some(Summary { least: min, median, most: max, count }) => {
                [short(median), short(min), short(max), count.to_string()]
            }
        };
        [name.clone(), (*unit).to_owned()].into_iter().chain(numbers).collect()
    };
    let columns = ["metric", "unit", "median", "min", "max", "samples"];
    let table = Table::new("Measurements", &columns, figures.map(row).collect());
    html! { @if !table.rows.is_empty() { (render_table(&table)) } }
}

/// A chart with its title. A timeline also gets a text alternative, because its data is in no
/// table.
pub fn card(picture: &Picture) -> Markup {
    html! {
        figure {
            figcaption { (svg::title(picture)) }
            div.card { (svg::svg(picture)) }
            @if let Picture::Timeline(timeline) = picture { (moments(timeline)) }
        }
    }
}

/// Renders a timeline at this width and at phone width; the browser shows one of them. Adds
/// playback buttons and an event log.
#[must_use]
pub fn timeline(timeline: &Timeline, pixel_width: i32) -> Markup {
    html! {
        figure.timeline {
            figcaption { (timeline.title) }
            @for (class, pixel_width) in [("card large", pixel_width), ("card small", TELEPHONE)] {
                div class=(class) { (narrow(timeline, pixel_width)) }
            }
            (player(&timeline.title))
            (moments(timeline))
        }
    }
}

/// The playback buttons. A script on served pages reveals them.
fn player(title: &str) -> Markup {
    html! {
        div.player hidden {
            button type="button" { "Play" }
            input type="range" min="0" max="1000" value="1000" aria-label={ "Time: " (title) };
            // The slider already announces the time. Screen readers would repeat this text.
            output aria-live="off" {}
        }
    }
}

/// A collapsible event log of a timeline.
pub fn moments(timeline: &Timeline) -> Markup {
    html! {
        details.moments {
            summary { "Event log" }
            ol tabindex="0" aria-label="Events" {
                @for (after_ns, what) in timeline.moments() {
                    li data-after-ns=(after_ns) {
                        span.number { (format!("{:.3} ms", after_ns as f64 / 1e6)) } " "
                        span { (what) }
                    }
                }
            }
        }
    }
}

/// The whole report as JSON, in a script element that is not run. A `<` in its texts could end that
/// element, so each is written as an escape.
fn raw(report: &Report) -> Markup {
    let json = serde_json::to_string(report).map(|json| json.replace('<', "\\u003c"));
    html! {
        details {
            summary { "Raw data" }
            @match json {
                Ok(json) => {
                    p {
                        "This page embeds the full report with every sample, exactly as "
                        code { "--json" } " prints it. The data is in the element "
                        code { "<script type=\"application/json\" id=\"report\">" }
                        ". To read it in the browser's console, run "
                        code { "JSON.parse(document.getElementById('report').textContent)" } "."
                    }
                    script type="application/json" id="report" { (PreEscaped(json)) }
                }
                Err(error) => p { "Cannot serialize the report as JSON: " (error) },
            }
        }
    }
}

#[cfg(test)]
mod tests;

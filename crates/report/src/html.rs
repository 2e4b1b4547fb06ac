//! Renders a report as a self-contained HTML page, without network requests, scripts or fonts.

mod advice;
mod checks;
mod comparison;
mod file;
mod guides;
mod highlight;
mod parts;
mod race;
mod schedule;
mod style;
mod tables;
mod text;
mod verdict;

pub use self::{
    checks::checks,
    file::{page, page_with},
    guides::set_manual,
    highlight::highlight,
    parts::section,
    style::{ICON, STYLE, stylesheet},
    text::{linked, prose},
};

use maud::{Markup, html};

use self::{
    race::View,
    tables::{measured, render_table},
};
use super::{LockOutcome, Part, Picture, Report, Timeline, svg, svg::narrow};

/// The width of a chart on a phone, in pixels.
pub const PHONE_WIDTH: i32 = 330;

/// Renders the result for a file or a served page: the verdict, then its evidence. Only served
/// pages link to a product's page.
#[must_use]
pub fn result(report: &Report, is_served: bool) -> Markup {
    let (raced, others) = partition(report);
    let result = match report.scenario {
        "advise" => advice::render(report),
        "compare" => comparison::render(report),
        _ if raced.is_empty() => html! {
            (verdict::card(report))
            @for part in others { (parts::panel(report, part)) }
        },
        // Each strategy's card has its own verdict.
        _ => html! {
            @if report.answer.is_some() { (verdict::card(report)) }
            (race::summary(report, &raced, View::Report))
            (race::details(report, &raced, &others, is_served))
        },
    };
    html! { (scope(report)) (result) }
}

fn scope(report: &Report) -> Markup {
    html! { @if let Some(scope) = report.scope() { p.verdict.not-passed { (prose(&scope)) } } }
}

/// Renders what a race's page shows first: each strategy's verdict, timeline, explanation and
/// commands.
#[must_use]
pub fn race_summary(report: &Report) -> Markup {
    html! {
        @if let Some(answer) = &report.answer { p.verdict.not-passed { (prose(answer)) } }
        (scope(report))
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

/// A chart with its title. A timeline also gets a text alternative, because its data is in no
/// table.
pub fn card(picture: &Picture) -> Markup {
    html! {
        figure {
            figcaption { (svg::title(picture)) }
            @if let Picture::Timeline(timeline) = picture {
                div.card.large { (svg::svg(picture)) }
                div.card.small { (narrow(timeline, PHONE_WIDTH)) }
                (moments(timeline))
            } @else {
                div.card { (svg::svg(picture)) }
            }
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
            @for (class, pixel_width) in [("card large", pixel_width), ("card small", PHONE_WIDTH)] {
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

#[cfg(test)]
mod tests;

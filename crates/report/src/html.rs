//! Renders a report as a self-contained HTML page, without network requests, scripts or fonts.

mod checks;
mod file;
mod guides;
mod highlight;
mod parts;
mod style;
pub mod tables;
mod text;
pub mod verdict;

pub use self::{
    checks::{checks, tally},
    file::{Frame, page, page_with},
    guides::set_manual,
    highlight::highlight,
    parts::{fold, fold_all, header, panel, section},
    style::{ICON, STYLE},
    text::{is_guide, linked, prose, strategies},
};

use maud::{Html, html};

use super::{LockOutcome, Picture, Timeline, svg, svg::narrow};

/// The width of a chart on a phone, in pixels.
pub const PHONE_WIDTH: i32 = 330;

/// The CSS class of a lock outcome: green or red, even if the failure was expected.
pub fn colour(outcome: LockOutcome) -> &'static str {
    if outcome.is_right() { "right" } else { "wrong" }
}

/// A chart with its title. A timeline also gets a text alternative, because its data is in no
/// table.
pub fn card(picture: &Picture) -> Html {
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
pub fn timeline(timeline: &Timeline, pixel_width: i32) -> Html {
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
pub fn player(title: &str) -> Html {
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
pub fn moments(timeline: &Timeline) -> Html {
    html! {
        details.moments {
            summary { "Event log" }
            ol tabindex="0" aria-label="Events" {
                @for (after_ns, what) in timeline.moments() {
                    li data-after-ns=(after_ns) {
                        span.number { (timeline.log_time(after_ns)) } " "
                        span { (what) }
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests;

//! The lessons as cards, and the buttons that start them.

use maud::{Html, html};
use strum::VariantArray;

use crate::http::{races::presets::Lesson, state::App};
use locklab_shop::strategy::StrategyId;

/// How buttons start lessons: with one click, or by a link to a form that asks for the admin token
/// or a mistake, or says why the lesson cannot run.
#[derive(Debug, Clone, Copy)]
pub struct Start {
    pub needs_form: bool,
    has_postgres: bool,
}

impl Start {
    pub fn of(app: &App) -> Self {
        Self {
            needs_form: app.admin_token.is_some() || app.races.reason_against().is_some(),
            has_postgres: app.backends.unavailable_reason(StrategyId::PostgresRow).is_none(),
        }
    }

    fn lacks_postgres(self, lesson: Lesson) -> bool {
        lesson == Lesson::Transaction && !self.has_postgres
    }

    pub fn button(self, lesson: Lesson, class: &str, label: &str) -> Html {
        let name = <&str>::from(lesson);
        html! {
            @if self.needs_form || self.lacks_postgres(lesson) || lesson == Lesson::Mistake {
                a class={ "button " (class) } href={ "/?lesson=" (name) } { (label) }
            } @else {
                form method="post" action="/races" {
                    input type="hidden" name="lesson" value=(name);
                    button class=(class) type="submit" { (label) }
                }
            }
        }
    }
}

/// A card for each lesson other than `except`.
pub fn cards(start: Start, heading: &str, except: Option<Lesson>) -> Html {
    html! {
        div.section-head {
            h2 { (heading) }
            @if except.is_none() { a href="/races" { "Configure your own race" } }
        }
        ul.lessons {
            @for &lesson in Lesson::VARIANTS.iter().filter(|it| Some(**it) != except) {
                li.panel {
                    (sketch(lesson))
                    div {
                        (start.button(lesson, "cover", lesson.about().title))
                        p {
                            (lesson.about().summary)
                            @if start.lacks_postgres(lesson) { " Needs PostgreSQL." }
                        }
                    }
                }
            }
        }
    }
}

/// A bar of a sketch: its lane, start, end and CSS class. One without length is a dot.
type Bar = (i32, i32, i32, &'static str);

/// An icon in the visual language of the timelines. It shows no recorded data.
fn sketch(lesson: Lesson) -> Html {
    let bars: &[Bar] = match lesson {
        Lesson::NoLock => &[
            (0, 0, 62, "overlap"),
            (2, 6, 68, "overlap"),
            (4, 12, 74, "overlap"),
            (0, 62, 62, "sold"),
            (2, 68, 68, "sold"),
            (4, 74, 74, "oversold"),
        ],
        Lesson::MissingTtl => &[(1, 0, 86, "held"), (3, 14, 86, "waiting"), (1, 4, 4, "killed")],
        Lesson::LateRelease => &[
            (0, 0, 12, "held"),
            (0, 14, 44, "paused"),
            (2, 26, 44, "held"),
            (2, 45, 78, "overlap"),
            (4, 45, 66, "overlap"),
            (4, 66, 66, "sold"),
            (2, 78, 78, "oversold"),
        ],
        Lesson::LongWork => &[
            (1, 0, 32, "held"),
            (1, 33, 56, "overlap"),
            (3, 33, 56, "overlap"),
            (3, 57, 78, "held"),
            (1, 58, 58, "sold"),
            (3, 78, 78, "oversold"),
        ],
        Lesson::Pause => &[
            (1, 0, 14, "held"),
            (1, 16, 66, "paused"),
            (3, 34, 58, "held"),
            (1, 68, 78, "overlap"),
            (3, 58, 58, "sold"),
            (1, 78, 78, "oversold"),
        ],
        Lesson::Crash => &[
            (1, 0, 58, "held"),
            (3, 14, 58, "waiting"),
            (3, 60, 78, "held"),
            (1, 14, 14, "killed"),
            (3, 78, 78, "sold"),
        ],
        Lesson::TwoServers => &[
            (0, 0, 12, "held"),
            (0, 13, 58, "overlap"),
            (2, -2, 86, "boundary"),
            (4, 13, 58, "overlap"),
            (4, 59, 74, "held"),
            (0, 60, 60, "sold"),
            (4, 74, 74, "oversold"),
        ],
        Lesson::Retries => &[
            (0, 0, 12, "held"),
            (2, 0, 32, "waiting"),
            (2, 34, 46, "held"),
            (4, 0, 66, "waiting"),
            (4, 68, 80, "held"),
        ],
        Lesson::Mistake => &[
            (1, 0, 16, "held"),
            (1, 18, 58, "overlap"),
            (3, 18, 34, "held"),
            (3, 36, 76, "overlap"),
            (1, 58, 58, "sold"),
            (3, 76, 76, "oversold"),
        ],
        Lesson::Transaction => &[
            (1, 0, 58, "overlap"),
            (3, 8, 74, "overlap"),
            (1, 58, 58, "sold"),
            (3, 74, 74, "oversold"),
        ],
        Lesson::Deadlock => &[
            (0, 0, 82, "held"),
            (1, 16, 82, "waiting"),
            (3, 0, 82, "held"),
            (4, 16, 82, "waiting"),
        ],
    };
    html! {
        svg.sketch viewBox="-12 -16 108 68" aria-hidden="true" {
            @for &(lane, from, until, class) in bars {
                @if from == until {
                    circle class=(class) cx=(from) cy=(lane * 9) r="5.5" {}
                } @else {
                    path class=(class) d={ "M" (from) " " (lane * 9) "H" (until) } {}
                }
            }
        }
    }
}

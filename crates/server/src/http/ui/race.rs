//! The page of a race, with its progress or result. The first page and the form are submodules.

pub mod form;
pub mod home;
pub mod lessons;

use std::sync::Arc;

use maud::{Html, html};
use strum::VariantArray;

use self::lessons::Start;
use crate::http::{
    races::{
        RACES_MAX, Race,
        presets::{LABELS, Lesson},
    },
    ui::{self, Page},
};
use locklab_report::html::prose;
use locklab_shop::{stock::ledger::Tally, strategy::StrategyId};

/// The field for the admin token. The script remembers the token until the tab is closed.
pub fn token() -> Html {
    html! {
        label {
            span { "Admin token" }
            input type="password" name="admin_token" data-keep="admin_token" autocomplete="off"
                required;
            small { "required by this server" }
        }
    }
}

fn transactions_guide() -> Html {
    html! { a.button href="/docs/transactions.md" { "The fix in your ORM" } }
}

fn recent(races: &[Arc<Race>]) -> Html {
    html! {
        @if !races.is_empty() {
            h2 { "Recent races" }
            ul.earlier {
                @for race in races {
                    @let began = race.began.replace('T', " ").replace('Z', " UTC");
                    li {
                        a href={ "/races/" (race.id) } { (race.wanted.told().0) }
                        span { @for lock in race.wanted.all("lock") { (ui::strategy_name(lock)) } }
                        time.seen datetime=(race.began) { (began) }
                    }
                }
            }
        }
    }
}

pub fn one(race: &Race, start: Start) -> Page {
    let (title, story) = race.wanted.told();
    let is_pending = race.ended().is_none();
    let events = is_pending.then(|| format!("/races/{}/events", race.id));
    let main = html! {
        div.race-head {
            h1 { (title) }
            p.settings { (settings(race)) }
            @if !story.is_empty() { p.story { (story) } }
        }
        div data-stream=[events] { (state(race, start)) }
    };
    Page { is_pending, has_heading: false, ..Page::new("/", title, main) }
}

/// The number of the lesson, and the parameters of the race.
fn settings(race: &Race) -> Html {
    let number = Lesson::VARIANTS.iter().take_while(|it| **it != race.wanted.lesson).count() + 1;
    html! {
        @if !race.wanted.is_own() {
            span.pill { "Lesson " (number) " of " (Lesson::VARIANTS.len()) }
        }
        @for (name, label) in LABELS {
            @for value in race.wanted.all(name) { span { (label) " " b { (value) } } }
        }
    }
}

/// The part of the page that changes: the progress of the race, and later its result.
pub fn state(race: &Race, start: Start) -> Html {
    html! {
        div #race {
            @match race.ended() {
                None => {
                    (Html::from_already_escaped(race.drawn()))
                    form.cancel method="post" action=(format!("/races/{}/cancel", race.id)) {
                        @if start.needs_form { div.fields { (token()) } }
                        button type="submit" { "Cancel" }
                    }
                }
                Some(ended) => {
                    (Html::from_already_escaped(ended.shown.clone()))
                    (actions(race, start))
                    (Html::from_already_escaped(ended.details.clone()))
                    (reproduction(race, ended.report.is_ok()))
                }
            }
        }
    }
}

fn actions(race: &Race, start: Start) -> Html {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs(&race.wanted.values);
    let next = Lesson::VARIANTS.iter().skip_while(|it| **it != race.wanted.lesson).nth(1);
    let is_own = race.wanted.is_own();
    let strategies = race.wanted.all("lock").filter_map(|name| name.parse::<StrategyId>().ok());
    let failures = strategies.filter_map(|id| Some((id, Lesson::exposing(id.definition())?)));
    let is_elsewhere = |(id, lesson): &(StrategyId, Lesson)| {
        let is_shown_here = race.wanted.lesson.about().locks[0] == id.name();
        *lesson != race.wanted.lesson && !is_shown_here
    };
    html! {
        div.race-actions {
            @for (id, lesson) in failures.filter(is_elsewhere) {
                a.button.main[is_own] href={ "/?lesson=" (<&str>::from(lesson)) "&lock=" (id.name()) "&lock=safe" } {
                    "See " (id.name()) " fail: " (lesson.about().title)
                }
            }
            @match next {
                _ if is_own => {}
                Some(&next) => {
                    @let label = format!("Next: {} →", next.about().title);
                    (start.button(next, "main", &label))
                }
                None => a.button.main href="/which" { "Next: Choose a lock →" },
            }
            @if race.wanted.lesson == Lesson::Transaction { (transactions_guide()) }
            @for mistake in race.wanted.all("mistake") {
                a.button href={ "/docs/mistakes.md#" (mistake) } { "Wrong and right code" }
            }
            // The settings page asks for the admin token.
            @if !start.needs_form {
                form method="post" action="/races" {
                    @for (name, value) in &race.wanted.values {
                        input type="hidden" name=(name) value=(value);
                    }
                    button type="submit" { "Run again" }
                }
            }
            a.button href={ "/?" (query.finish()) } {
                @if race.wanted.lesson == Lesson::Mistake { "Pick another mistake" } @else { "Change settings" }
            }
        }
    }
}

/// The command line of a race, and links to its report.
fn reproduction(race: &Race, has_report: bool) -> Html {
    let report = |format: &str, label: &str| {
        let id = &race.id;
        html! {
            a href={ "/races/" (id) "/report." (format) } download={ "race-" (id) "." (format) } {
                (label)
            }
        }
    };
    html! {
        details.race-details {
            summary { "Command line" @if has_report { " and report" } }
            (ui::code_block("sh", &race.shell_command("\n")))
            p.seen {
                "If you reuse the seed, the buyers arrive in the same order and with the same \
                 delays."
                @if has_report {
                    " The last " (RACES_MAX) " races are kept until the server stops. To keep this \
                        race, download its report as " (report("html", "HTML")) " or "
                    (report("json", "JSON")) "."
                }
            }
        }
    }
}

/// Renders the progress of a race: its current step, the units sold, and the buyers that wait for
/// the lock or are between read and write. `here` is `None` if buyers may be in other processes.
/// The step has its own element, so that screen readers do not repeat it when a number changes.
pub fn progress(what: &str, tally: Option<&Tally>, here: Option<(u32, u32)>) -> Html {
    html! {
        @let what = if what.is_empty() { "Starting the race" } else { what };
        p #race-doing .busy role="status" { strong { (prose(what)) "…" } }
        dl.now #race-now {
            @if let Some(Tally { sold, initial, .. }) = tally {
                @if let Some((waiting, inside)) = here {
                    div { dt { "waiting for the lock" } dd { (waiting) } }
                    div { dt { "between read and write" } dd { (inside) } }
                }
                div { dt { "sold of " (initial) } dd { (sold) } }
            }
        }
    }
}

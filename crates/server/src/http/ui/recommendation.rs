//! `/which`: the decision tree of `locklab advise` as a page. Answers are links, so every
//! recommendation has a URL.

use std::sync::Arc;

use axum::extract::{RawQuery, State};
use maud::{Html, html};

use crate::http::{
    state::App,
    ui::{
        Page, code_block,
        docs::{self, Measured},
        flags, strategy_name,
    },
};
use locklab_api::request::params::pairs;
use locklab_report::html::prose;
use locklab_scenarios::decision::{Answer, Decision, Question};
use locklab_shop::strategy::StrategyId;
use locklab_workers::{EXAMPLES, SEMAPHORE_EXAMPLES};

/// The sections of `docs/symptoms.md`.
const SYMPTOMS: [(&str, &str); 5] = [
    ("a-webhook-arrives-twice", "a webhook arrives twice"),
    ("a-job-cannot-find-its-row", "a job cannot find its row"),
    ("two-status-changes-at-once", "two status changes at once"),
    ("a-500-from-a-unique-constraint", "a 500 from a unique constraint"),
    ("deadlock-detected", "“deadlock detected”"),
];

/// Recommends a lock, or an alternative, for a use case.
#[utoipa::path(
    get,
    path = "/which",
    tag = "pages",
    responses((
        status = 200,
        description = "The questions, and the recommendation",
        body = String,
        content_type = "text/html",
    ))
)]
pub async fn which(State(app): State<Arc<App>>, RawQuery(query): RawQuery) -> Page {
    let query = pairs(query.unwrap_or_default().as_bytes());
    let decision = Decision::from_query(&query);
    let main = html! {
        p.symptoms {
            "Answer the questions below, or start from a symptom: "
            @for (index, (anchor, symptom)) in SYMPTOMS.iter().enumerate() {
                @if index > 0 { ", " }
                a href={ "/docs/symptoms.md#" (anchor) } { (symptom) }
            }
            "."
        }
        div.which {
            div.questions {
                @for (question, chosen) in &decision.steps {
                    (choices(&decision, question, chosen))
                    (unknown_answer(&query, question, chosen))
                }
                (inputs(&query, &decision))
            }
            div {
                // Advice for a default would pass for advice on the rejected figure.
                @if decision.inputs.iter().all(|input| input.error.is_none()) {
                    (card(&app, &decision))
                    (workers(&decision))
                }
            }
        }
    };
    Page::new("/which", "Which lock?", main)
}

/// The URL of this page with one answer changed.
fn link(decision: &Decision, changed: &Question, answer: &Answer) -> String {
    let answers = decision.steps.iter().map(|(question, chosen)| {
        let value = if question.name == changed.name { answer.value } else { chosen.value };
        format!("{}={value}", question.name)
    });
    let inputs = decision.inputs.iter().filter(|input| input.is_given);
    let inputs = inputs.map(|input| format!("{}={}", input.name, input.value));
    format!("/which?{}", answers.chain(inputs).collect::<Vec<_>>().join("&"))
}

fn choices(decision: &Decision, question: &Question, chosen: &Answer) -> Html {
    html! {
        div.question role="group" aria-label=(question.text) {
            p { (question.text) }
            @for answer in question.answers {
                a href=(link(decision, question, answer))
                    aria-current=[(answer.value == chosen.value).then_some("true")] {
                    (answer.label)
                }
            }
        }
    }
}

/// Says so if the query's answer was replaced by the default. Old links must still open.
fn unknown_answer(query: &[(String, String)], question: &Question, chosen: &Answer) -> Html {
    let given = query.iter().find(|(name, _)| name == question.name);
    html! {
        @if let Some((name, value)) = given.filter(|(_, value)| value != chosen.value) {
            p.wrong role="alert" {
                "Unknown answer " code { (name) "=" (value) } ". Using " code { (chosen.value) } "."
            }
        }
    }
}

/// A form for the figures that the advice depends on, if there are any.
fn inputs(query: &[(String, String)], decision: &Decision) -> Html {
    let typed = |name: &str| query.iter().find(|(it, _)| it == name).map(|(_, text)| text);
    html! {
        @if !decision.inputs.is_empty() {
            form.workload action="/which" {
                @for (question, chosen) in &decision.steps {
                    input type="hidden" name=(question.name) value=(chosen.value);
                }
                @for input in &decision.inputs {
                    @let rejected = typed(input.name).filter(|_| input.error.is_some());
                    @let value = rejected.unwrap_or(&input.value);
                    label { (input.question) input name=(input.name) value=(value) required; }
                    @if let Some(error) = &input.error {
                        p.wrong role="alert" { "Invalid value: " (error) "." }
                    }
                }
                button type="submit" { "Update" }
            }
        }
    }
}

fn card(app: &App, decision: &Decision) -> Html {
    let advice = &decision.advice;
    let measured = advice.measured_as.and_then(|id| docs::measured(id.name()));
    html! {
        section.panel.answer-card aria-label="Recommendation" {
            p.kicker {
                "Recommendation"
                @if let Some(id) = advice.strategy { " " (strategy_name(id.name())) }
            }
            h2 { (prose(advice.headline)) }
            p { (prose(advice.reason)) }
            (code_block(advice.language, &advice.code))
            dl.facts {
                @if let Some(limit) = &advice.limit { dt { "Limit" } dd { (limit) } }
                @if let Some(text) = advice.run_id { dt { "Run ID" } dd { (prose(text)) } }
                @if let Some(note) = advice.note { dt { "Note" } dd { (prose(note)) } }
                dt { "Main risk" }
                dd {
                    (prose(advice.risk)) " "
                    a href={ "/docs/" (advice.risk_page) } { "What helps" }
                }
                @if let Some(measured) = measured { dt { "Cost" } dd { (cost(measured)) } }
                @if advice.is_check_then_write {
                    dt { "Pitfall" }
                    dd {
                        a href="/docs/transactions.md" { "A transaction is not a lock" }
                        ". A plain read and a write still race inside one."
                    }
                }
                @if let Some(check) = advice.app_check { dt { "Your app" } dd { (prose(check)) " " a href="/docs/check-app.md" { "Check your application" } "." } }
            }
            div.next {
                a.button.main href={ "/docs/" (advice.guide_page) } { "Read the guide" }
                (race(app, advice.measured_as))
            }
            details.others {
                summary { "Get this advice on the command line" }
                (code_block("sh", &decision.command()))
            }
        }
    }
}

/// A strategy's benchmark results.
fn cost(measured: &Measured) -> Html {
    html! {
        dl.cost {
            div { dt { "Throughput, hot key" } dd { (measured.hot_key_throughput) small { " /s" } } }
            div { dt { "Throughput, uncontended" } dd { (measured.uncontended_throughput) small { " /s" } } }
            div { dt { "Latency, p50" } dd { (measured.p50_ms) small { " ms" } } }
        }
        small.seen {
            "Latency is measured with a single client. These figures exclude your application's \
             own work. They were measured on "
            (docs::measured_on()) ". "
            a href="/docs/benchmarks.md" { "Benchmarks" }
        }
    }
}

/// Starts a race between the strategy and no lock, or says how to enable that.
fn race(app: &App, strategy: Option<StrategyId>) -> Html {
    let Some(definition) = strategy.map(StrategyId::definition) else {
        return html! { a.button href="/?lesson=pause" { "See a lock fail" } };
    };
    html! {
        @match app.backends.unavailable_reason(definition.id) {
            None if app.admin_token.is_none() => form method="post" action="/races" {
                input type="hidden" name="lock" value=(StrategyId::None.name());
                input type="hidden" name="lock" value=(definition.name);
                button type="submit" { "Race it against no lock" }
            },
            None => a.button href={ "/?lock=none&lock=" (definition.name) } { "Race it against no lock" },
            Some(reason) => details.others {
                summary { "How to enable this strategy for a race" }
                p { (flags(&reason)) }
            },
        }
    }
}

/// Tested Redis lock or semaphore code, and how to test your own.
fn workers(decision: &Decision) -> Html {
    let (title, examples) = match decision.advice.strategy {
        _ if decision.holders().is_some() => ("Tested Redis semaphore code", SEMAPHORE_EXAMPLES),
        Some(StrategyId::Safe | StrategyId::Watchdog) => ("Tested Redis lock code", EXAMPLES),
        _ => ("Using a Redis lock anyway?", EXAMPLES),
    };
    html! {
        section.workers {
            h2 { (title) }
            p {
                a href="/docs/check.md" { "Check your own lock" } " with " code { "locklab check" }
                ", or copy one of the examples below. Each example passes that check. Replace \
                 its two HTTP calls with your own work."
            }
            @for &(language, source) in examples {
                @let syntax = match language { "node" => "js", "laravel" => "php", other => other };
                details.others {
                    summary { (language) }
                    (code_block(syntax, source))
                }
            }
        }
    }
}

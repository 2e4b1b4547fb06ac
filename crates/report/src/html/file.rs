//! The frame of a report file: its head, the site's header, the environment and the raw data.

use maud::{DOCTYPE, Markup, PreEscaped, html};
use serde::Serialize;

use super::{ICON, checks::tally, guides::Guides, parts::fold, result, stylesheet};
use crate::{Host, Report, sentence::capitalized};

/// The HTML page of a report.
#[must_use]
pub fn page(report: &Report) -> String {
    // The checks of `advise` test strategies, not the recommended code.
    let summary = (report.scenario != "advise").then(|| tally(report));
    frame(report, summary, &result(report, false), report)
}

/// The page of a report with another body, and with `data` as its JSON.
#[must_use]
pub fn page_with(report: &Report, body: &Markup, data: &impl Serialize) -> String {
    frame(report, None, body, data)
}

fn frame(
    report: &Report,
    summary: Option<Markup>,
    result: &Markup,
    data: &impl Serialize,
) -> String {
    let icon = format!("data:image/svg+xml,{}", ICON.trim_end().replace('#', "%23"));
    let guides = Guides::linked_from(result);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { "locklab " (report.scenario) (short_result(report)) }
                link rel="icon" href=(icon);
                style { (PreEscaped(stylesheet())) (PreEscaped(include_str!("file.css"))) }
            }
            body {
                header.top {
                    span.brand { img src=(icon) alt="" width="24" height="24"; "Locklab" }
                    time { (report.timestamp.replace('T', " ").replace('Z', " UTC")) }
                }
                main {
                    div.report-head {
                        h1 { "locklab " (report.scenario) }
                        @if let Some(summary) = summary { (summary) }
                    }
                    (guides.relink(result))
                    (fold("Environment", &environment(report)))
                    (fold("Raw data", &raw(data)))
                    (guides.render())
                }
                footer { span { "Locklab " (report.version) } }
            }
        }
    };
    page.into_string()
}

/// The end of the title: the worst lock outcome, or else the result of the checks.
fn short_result(report: &Report) -> String {
    match report.locks().first() {
        _ if report.scenario == "advise" => String::new(),
        Some((outcome, _)) => format!(": {}", outcome.words()),
        None => format!(": {}", report.subject().badge(report.result())),
    }
}

fn environment(report: &Report) -> Markup {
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
        dl.facts {
            @for (name, value) in &rows { dt { (capitalized(name)) } dd { (value) } }
            @for server in &report.servers { dt { code { (server.backend) } } dd { (server.version) } }
            @if report.servers.is_empty() { dt { "Backends" } dd { "unknown" } }
        }
    }
}

/// The whole report as JSON, in a script element that is not run. A `<` in its texts could end that
/// element, so each is written as an escape.
fn raw(report: &impl Serialize) -> Markup {
    let json = serde_json::to_string(report).map(|json| json.replace('<', "\\u003c"));
    html! {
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

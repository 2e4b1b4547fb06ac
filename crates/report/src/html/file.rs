//! The frame of a report file: its head, the site's header, the environment and the raw data.

use maud::{DOCTYPE, Html, html};
use serde::Serialize;

use super::{
    ICON, STYLE,
    checks::tally,
    guides::Guides,
    parts::{fold, panel},
    verdict,
};
use crate::{Host, Report, sentence::capitalized};

/// The HTML page of a report: the verdict, then its parts.
#[must_use]
pub fn page(report: &Report) -> String {
    let body = html! {
        (verdict::card(report, &[]))
        @for part in &report.parts { (panel(report, part)) }
    };
    Frame { has_tally: true, has_result_in_title: true, style: "" }.page(report, &body, report)
}

/// The page of a report with another body, and with `data` as its JSON.
#[must_use]
pub fn page_with(report: &Report, body: &Html, data: &impl Serialize) -> String {
    Frame { has_tally: false, has_result_in_title: true, style: "" }.page(report, body, data)
}

/// How the frames of reports differ.
#[derive(Debug, Clone, Copy)]
pub struct Frame<'a> {
    /// Whether the heading says how many checks passed.
    pub has_tally: bool,
    /// Whether the title of the page ends with the result.
    pub has_result_in_title: bool,
    /// Further CSS rules.
    pub style: &'a str,
}

impl Frame<'_> {
    /// The page of a report with this body, and with `data` as its JSON.
    #[must_use]
    pub fn page(self, report: &Report, body: &Html, data: &impl Serialize) -> String {
        let icon = format!("data:image/svg+xml,{}", ICON.trim_end().replace('#', "%23"));
        let body = body.clone().into_string();
        let guides = Guides::linked_from(&body);
        let page = html! {
            (DOCTYPE)
            html lang="en" {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    meta name="color-scheme" content="light dark";
                    title {
                        "locklab " (report.scenario)
                        @if self.has_result_in_title { ": " (short_result(report)) }
                    }
                    link rel="icon" href=(icon);
                    style { (Html::from_already_escaped([STYLE, self.style, include_str!("file.css")].concat())) }
                }
                body {
                    header.top {
                        span.brand { img src=(icon) alt="" width="24" height="24"; "Locklab" }
                        time { (report.timestamp.replace('T', " ").replace('Z', " UTC")) }
                    }
                    main {
                        div.report-head {
                            h1 { "locklab " (report.scenario) }
                            @if self.has_tally { (tally(report)) }
                        }
                        (guides.relink(&body))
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
}

/// The end of the title: the worst lock outcome, or else the result of the checks.
fn short_result(report: &Report) -> &'static str {
    match report.locks().first() {
        Some((outcome, _)) => outcome.words(),
        None => report.subject().badge(report.result()),
    }
}

fn environment(report: &Report) -> Html {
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
fn raw(report: &impl Serialize) -> Html {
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
                script type="application/json" id="report" { (Html::from_already_escaped(json)) }
            }
            Err(error) => p { "Cannot serialize the report as JSON: " (error) },
        }
    }
}

//! The folded part of a race: ledger totals, audit findings, latency and the event log.

use maud::{Html, html};
use serde_json::Value;

use super::StrategyRace;
use crate::{Run, RunEntry, strategy_names::sentence};
use locklab_report::{
    Part, Picture,
    html::{
        card, checks, moments, prose,
        tables::{measured, render_table},
    },
    sentence::capitalized,
    summary::{Summary, short},
    timeline::noun_phrase,
};
use locklab_shop::strategy::StrategyId;

/// How many findings are shown. The others are collapsed.
const FINDINGS_SHOWN: usize = 3;

/// Renders the details of one strategy's race.
pub fn draw(raced: &StrategyRace<'_>) -> Html {
    let part = raced.part;
    let run = raced.run;
    html! {
        section {
            h2 { (raced.heading()) }
            p.seen { (prose(&sentence(&part.title))) }
            (units(part, run))
            (evidence(part, run))
            @for timeline in &raced.timelines { (moments(timeline)) }
            (figures(part, run))
            @for picture in &part.pictures {
                @if !matches!(picture, Picture::Timeline(_)) { (card(picture)) }
            }
            @for table in &part.tables { (render_table(table)) }
            (measured(part.figures.iter().filter(|figure| figure.unit != "ms")))
            @if !part.checks.is_empty() {
                h3 { "Expected and observed results" }
                (checks(raced.report, part))
            }
        }
    }
}

/// The audited evidence of each product in a run's last race.
pub fn recorded<'a>(part: &'a Part, run: Option<&Run>) -> Vec<&'a Value> {
    let race = |evidence: &Value| ["run", "race"].map(|it| evidence["conditions"][it].as_u64());
    let run_number = run.map(|run| u64::from(run.run));
    let is_of_run =
        |it: &&Value| race(it)[0].is_none_or(|of| run_number.is_none_or(|run| run == of));
    let last = part.evidence.iter().rev().find(is_of_run).map(race);
    let audited = part.evidence.iter().filter(|evidence| evidence["audit"].is_object());
    audited.filter(|evidence| Some(race(evidence)) == last).collect()
}

/// Lists the ledger's totals, if any were recorded.
fn units(part: &Part, run: Option<&Run>) -> Html {
    let rows = [
        ("Initial stock", "initial", false),
        ("Sold", "sold", false),
        ("Oversold", "oversold", true),
        ("Lost updates", "lost_updates", true),
    ];
    let recorded = recorded(part, run);
    let sum = |member: &str| -> i64 {
        recorded.iter().filter_map(|evidence| evidence["audit"][member].as_i64()).sum()
    };
    html! {
        @if !recorded.is_empty() {
            h3 { "Sales totals" }
            dl.figures.units {
                @for (name, member, is_harm) in rows {
                    @let number = sum(member);
                    div {
                        dt { (name) }
                        dd class=[(is_harm && number > 0).then_some("wrong")] { (number) }
                    }
                }
            }
        }
    }
}

/// The id of each order, and the name of its buyer in the pictures: the name that the scenario has
/// given, or the number of the buyer.
fn names(part: &Part, run: Option<&Run>) -> Vec<(String, String)> {
    let last = recorded(part, run).pop();
    let given = last.and_then(|evidence| evidence["conditions"]["buyers"].as_object());
    let given = given.into_iter().flatten();
    let given = given.filter_map(|(id, name)| Some((id.clone(), name.as_str()?.to_owned())));
    let entries = run.into_iter().flat_map(|run| &run.entries);
    given.chain(entries.map(|entry| (entry.order_id.clone(), entry.name()))).collect()
}

fn evidence(part: &Part, run: Option<&Run>) -> Html {
    let recorded = recorded(part, run);
    let names = names(part, run);
    let lines = |member: &str| -> Vec<String> {
        let lines = recorded.iter().filter_map(|evidence| evidence["audit"][member].as_array());
        let lines = lines.flatten().filter_map(Value::as_str);
        lines.map(|line| by_name(line, &names)).collect()
    };
    let findings = lines("evidence");
    let gaps = lines("gaps");
    let (shown, more) = findings.split_at(findings.len().min(FINDINGS_SHOWN));
    let has_gaps = !gaps.is_empty();
    html! {
        @if !recorded.is_empty() {
            h3 { "Audit findings" }
            ul.evidence {
                @for line in shown { li { (sentence(line)) } }
                @for line in gaps { li { "The evidence is incomplete. " (sentence(&line)) } }
                @if findings.is_empty() && has_gaps {
                    li { "The recorded sales show no inconsistency." }
                } @else if findings.is_empty() {
                    li { "Every sale is accounted for." }
                }
            }
            @if !more.is_empty() {
                details.more {
                    summary { "More findings" }
                    ul.evidence { @for line in more { li { (sentence(line)) } } }
                }
            }
        }
    }
}

/// Replaces the orders in a finding, such as `order 3f2a9c01… (server a, lock=safe)`, by the
/// names of their buyers.
fn by_name(finding: &str, names: &[(String, String)]) -> String {
    let mut fragments = finding.split("order ");
    let mut text = fragments.next().unwrap_or_default().to_owned();
    for fragment in fragments {
        let named = fragment.split_once('…').and_then(|(short, rest)| {
            let (_, name) = names.iter().find(|(id, _)| id.starts_with(short))?;
            let (_, rest) = rest.split_once(')')?;
            Some(format!("{}{rest}", noun_phrase(name)))
        });
        text += &named.unwrap_or_else(|| format!("order {fragment}"));
    }
    text
}

fn figures(part: &Part, run: Option<&Run>) -> Html {
    let mut rows: Vec<(&str, String)> = Vec::new();
    if let Some(run) = run {
        let of = |value: fn(&RunEntry) -> f64| {
            spread(&run.entries.iter().map(value).collect::<Vec<_>>())
        };
        rows.extend([
            ("Total time", format!("{} ms", short(run.duration_ms))),
            ("Purchase latency", of(|entry| entry.duration_ms)),
        ]);
        if run.strategy != StrategyId::None.name() {
            rows.extend([
                ("Lock wait", of(|entry| entry.wait_ms)),
                ("Retries", run.retries().to_string()),
            ]);
        }
    }
    let measured = part.figures.iter().filter(|figure| figure.unit == "ms");
    rows.extend(measured.map(|figure| (figure.name.as_str(), spread(&figure.samples))));
    html! {
        @if !rows.is_empty() {
            h3 { "Latency (median and range) and retries" }
            dl.figures {
                @for (name, value) in rows { div { dt { (capitalized(name)) } dd { (value) } } }
            }
        }
    }
}

/// The median, minimum and maximum of these times, in ms.
fn spread(samples: &[f64]) -> String {
    Summary::of(samples).map_or_else(|| "not measured".to_owned(), |summary| summary.words(" ms"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn findings_name_buyers() {
        let names = [("3f2a9c01aa".to_owned(), "buyer 7".to_owned())];
        let finding = "beliefs overlap: order 3f2a9c01… (server a-1, safe) believed to be alone \
                       from 1 ms, and order 00000000… (server b, safe) from 2 ms";
        let text = "beliefs overlap: buyer 7 believed to be alone from 1 ms, and order 00000000… \
                    (server b, safe) from 2 ms";
        assert_eq!(by_name(finding, &names), text);
        assert_eq!(by_name("oversold: 2 units sold of 1", &names), "oversold: 2 units sold of 1");
    }

    #[test]
    fn sales_that_no_order_explains_are_not_accounted_for() {
        let text = |gaps: &[&str]| {
            let mut part = Part::of_strategy("safe", "a race");
            let audit = json!({ "evidence": [], "gaps": gaps });
            part.evidence.push(json!({ "product_id": "a", "audit": audit }));
            evidence(&part, None).into_string()
        };
        assert!(text(&[]).contains("Every sale is accounted for."));
        let unexplained = text(&["2 units sold that no order of this history explains"]);
        assert!(!unexplained.contains("accounted for"), "{unexplained}");
    }
}

//! The report of `locklab compare`: the winner, a ranking by throughput or the charts of a sweep,
//! and the folded rest.

use maud::{Html, html};

use super::verdict_card;
use crate::LabReport;
use locklab_report::{
    LockOutcome, Part, Picture, Report, Table,
    html::{
        PHONE_WIDTH, card, fold, fold_all, header, strategies,
        tables::{cell, render_table},
    },
    picture::Curves,
    svg,
};
use locklab_shop::strategy::StrategyId;

/// The width of a sweep's chart, in pixels. Two fit side by side.
const CHART_WIDTH: i32 = 470;

pub(super) fn render(results: &LabReport) -> Html {
    let report = &results.report;
    let per_strategy: Vec<&Part> = report.parts.iter().filter(|part| part.is_detail).collect();
    let comparison = report.find_part("comparison");
    html! {
        (verdict_card(results))
        @if let Some(part) = comparison.filter(|part| part.find_table("sweep").is_some()) {
            (sweep(part))
        } @else if let Some(part) = comparison {
            section.part.panel {
                (header(part))
                (table(part, "failures"))
                @if let Some(best) = part.find_table("best") { (ranking(report, best)) }
                (time_charts(part))
                @for id in ["bottlenecks", "settings"] { (table(part, id)) }
            }
            (fold("Latency, fairness and cost, by retry policy", &html! {
                @for id in ["latency", "time", "fairness", "cost", "totals"] { (table(part, id)) }
            }))
            (fold("Charts", &html! {
                @for picture in part.pictures.iter().filter(|it| !matches!(it, Picture::Stacks(_))) {
                    (card(picture))
                }
            }))
        }
        (fold_all(report, &html! { "Checks of each strategy" }, &per_strategy))
    }
}

fn sweep(part: &Part) -> Html {
    let cards = |is_shown: fn(&&Picture) -> bool| {
        html! { @for picture in part.pictures.iter().filter(is_shown) { (card(picture)) } }
    };
    html! {
        section.part.panel.sweep {
            (header(part))
            @for id in ["failures", "capacity", "sale"] { (table(part, id)) }
            // The chart of a sale is over time, and has the whole width.
            (cards(|it| matches!(it, Picture::Lines(lines) if !lines.in_ratios)))
            div.sweep-charts {
                @for picture in &part.pictures {
                    @if let Picture::Lines(lines @ Curves { in_ratios: true, .. }) = picture {
                        @let caption = html! {
                            (lines.title)
                            @if lines.lines.iter().any(|it| has_range(&it.points)) {
                                " " small { "Whiskers show the range over runs." }
                            }
                        };
                        (half_width(&caption, |width| svg::sweep(lines, width)))
                    }
                }
            }
            (cards(|it| matches!(it, Picture::Bars(_))))
            (table(part, "sweep"))
            (time_charts(part))
            @for id in ["time", "bottlenecks", "holds"] { (table(part, id)) }
            (cards(|it| matches!(it, Picture::Distribution(_))))
            @for id in ["input", "settings"] { (table(part, id)) }
        }
    }
}

fn table(part: &Part, id: &str) -> Html {
    html! { @if let Some(table) = part.find_table(id) { (render_table(table)) } }
}

fn time_charts(part: &Part) -> Html {
    html! {
        div.sweep-charts {
            @for picture in &part.pictures {
                @if let Picture::Stacks(stacks) = picture {
                    @let caption = html! { (stacks.title) " " small { "Mean latency, and its parts." } };
                    (half_width(&caption, |width| svg::stacks(stacks, width)))
                }
            }
        }
    }
}

/// A chart that fits beside another one, and the same for a phone.
fn half_width(caption: &Html, draw: impl Fn(i32) -> Html) -> Html {
    html! {
        figure {
            figcaption { (caption) }
            div.card.large { (draw(CHART_WIDTH)) }
            div.card.small { (draw(PHONE_WIDTH)) }
        }
    }
}

/// Whether a curve has different values at the same x, which its chart shows as a whisker.
fn has_range(points: &[(f64, f64)]) -> bool {
    points.array_windows().any(|[one, next]| one.0 == next.0 && one.1 != next.1)
}

/// Draws the rows of strategy, retry policy, throughput, latency, failures and attempts as bars.
/// Strategies that can oversell, or did, are apart from the others: their speed is no merit.
fn ranking(report: &Report, table: &Table) -> Html {
    let failure = |name: &str| -> Option<LockOutcome> {
        let outcomes = report.parts.iter().filter_map(|part| part.locks.get(name));
        outcomes.copied().max().filter(|outcome| !outcome.is_right())
    };
    let rate = |row: &Vec<String>| cell(row, 2).parse::<f64>().unwrap_or(0.0);
    let max = table.rows.iter().map(rate).fold(1.0, f64::max);
    let render_row = |row: &Vec<String>| {
        html! {
            tr {
                th scope="row" {
                    (strategies(cell(row, 0)))
                    @if cell(row, 1) != "–" { " " small { "retry=" (cell(row, 1)) } }
                    @if let Some(it) = failure(cell(row, 0)) { " " span.pill.wrong { (it.words()) } }
                }
                td.meter { div style=(format!("width: {:.1}%", rate(row) / max * 100.0)) {} }
                td.number.rate { (cell(row, 2)) }
                td.number { (cell(row, 3)) }
                td.number { (cell(row, 4)) }
                @for column in [6, 7] { td.number.more { (cell(row, column)) } }
            }
        }
    };
    let is_unsafe =
        |name: &str| name.parse().is_ok_and(|id: StrategyId| !id.definition().is_safe_on_many());
    let (apart, safe): (Vec<_>, Vec<_>) = table
        .rows
        .iter()
        .partition(|row| is_unsafe(cell(row, 0)) || failure(cell(row, 0)).is_some());
    html! {
        table.ranking {
            thead {
                tr {
                    th scope="col" { "Strategy, best retry policy" }
                    th.meter scope="col" { "Throughput" }
                    @for column in [2, 3, 4] { th.number scope="col" { (cell(&table.columns, column)) } }
                    @for column in [6, 7] { th.number.more scope="col" { (cell(&table.columns, column)) } }
                }
            }
            tbody { @for row in safe { (render_row(row)) } }
            @if !apart.is_empty() {
                tbody.unsafe {
                    tr { th scope="rowgroup" colspan="7" { "Unsafe: can oversell" } }
                    @for row in apart { (render_row(row)) }
                }
            }
        }
        p.note { "The latencies are those of sales, excluding their work. They omit the purchases that failed." }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn single_run_has_no_whiskers() {
        assert!(!has_range(&[(100.0, 5.0), (100.0, 5.0), (200.0, 9.0), (200.0, 9.0)]));
        assert!(has_range(&[(100.0, 5.0), (100.0, 5.0), (200.0, 8.0), (200.0, 9.0)]));
    }
}

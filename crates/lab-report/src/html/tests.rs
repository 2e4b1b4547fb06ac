//! Tests the pages that only the lab has.

use super::*;
use crate::chart;
use locklab_report::{LockOutcome, Picture, Report};

fn rows<const N: usize>(rows: &[[&str; N]]) -> Vec<Vec<String>> {
    rows.iter().map(|row| row.map(str::to_owned).to_vec()).collect()
}

fn assert_in_order(page: &str, texts: &[&str]) {
    let (_, mut rest) = page.split_once("<main>").unwrap();
    for text in texts {
        (_, rest) = rest.split_once(text).unwrap_or_else(|| panic!("{text}\n{rest}"));
    }
}

#[test]
fn an_oversell_is_red_even_if_it_was_expected() {
    let mut part = Part::new("part", "a part");
    part.record_outcome("none", Some(LockOutcome::Oversold));
    let page = page(&Report { parts: vec![part], ..Report::new("test") }.into());
    assert_in_order(&page, &["<h2><span class=\"wrong\">Oversold:</span> no lock</h2>"]);
}

#[test]
fn advice_has_a_code_block_and_says_each_reason_once() {
    let mut advice = Part::new("recommendation", "Recommendation");
    advice.table("code", "Code", &[("code", "sql")], rows(&[["BEGIN;"], ["  a < b"]]));
    let columns = [("topic", "topic"), ("advice", "advice")];
    advice.table("risks", "Risks", &columns, rows(&[["More", "docs/charging.md"]]));
    let mut ruled_out = Part::new("ruled-out", "Strategies that do not fit");
    let reasons = rows(&[["safe", "it expires"], ["none", "it races"], ["etcd", "it expires"]]);
    let columns = [("strategy", "strategy"), ("reason", "why it does not fit")];
    ruled_out.table("ruled-out", "Reasons", &columns, reasons);
    let report = Report { parts: vec![advice, ruled_out], ..Report::new("advise") };
    let page = advice_page(&report.into(), &Advice::default());
    let expected = [
        "<code><span class=\"hl-keyword\">BEGIN</span>;\n  a &lt; b</code></pre>",
        "title=\"docs/charging.md\">Read the guide",
        "<details class=\"fold\"><summary>Strategies that do not fit",
        "safe</code>, <code class=\"strategy\">etcd",
    ];
    assert_in_order(&page, &expected);
    assert_eq!(page.matches("<td>it expires</td>").count(), 1, "{page}");
    assert!(!page.contains("no checks were run"), "{page}");
}

#[test]
fn a_comparison_draws_unsafe_strategies_apart() {
    let mut expired = Part { is_detail: true, ..Part::of_strategy("safe", "8 clients") };
    expired.record_outcome("safe", Some(LockOutcome::Oversold));
    let best = [["mutex", "–", "400", "1"], ["safe", "–", "200", "1"], ["atomic", "–", "100", "1"]];
    let mut comparison = Part::new("comparison", "Comparison of 3 strategies");
    comparison.table("best", "Throughput", &[("column", ""); 4], rows(&best));
    let groups = ["atomic", "naive"].map(|name| chart::group(name, vec![1.0]));
    comparison.pictures.push(Picture::bars("Throughput", "units/s", groups.into()));
    let page = page(&Report { parts: vec![expired, comparison], ..Report::new("compare") }.into());
    let expected = [
        "<h2>Comparison of 3 strategies</h2>",
        ">atomic<",
        "width: 25.0%",
        "<tbody class=\"unsafe\">",
        ">mutex<",
        ">safe</code> <span class=\"pill wrong\">oversold",
        "<details",
        ">atomic</text>",
        ">naive (unsafe)</text>",
    ];
    assert_in_order(&page, &expected);
}

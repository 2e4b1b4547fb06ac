//! Tests that a page contains everything in its report.

use super::*;
use crate::{
    CheckResult, Table,
    picture::Group,
    timeline::{Lane, Shade, Span},
};
use locklab_shop::backends::version::ServerVersion;

fn report() -> Report {
    let mut part = Part::new("a <part> & more");
    part.record_outcome("none", Some(LockOutcome::Oversold));
    part.check("it holds", "so it was", true);
    part.unknown("it lasts", "no test </script><script>alert(1)</script> looked");
    part.measure("how long", "ms", vec![1.25, 2.0, 900.0]);
    let groups = vec![Group::new("safe", vec![4.0, 5.0])];
    part.pictures.push(Picture::bars("how <long>", "ms", groups));
    part.table("a table", &["lock", "ms"], vec![vec!["safe".to_owned(), "<1".to_owned()]]);
    let server = ServerVersion { backend: "redis", version: "Redis 7.0.15".to_owned() };
    let parts = vec![part];
    let servers = vec![server];
    Report { parts, servers, seed: Some(42), ..Report::new("test") }
}

#[test]
fn a_page_says_everything() {
    let report = report();
    let page = page(&report);
    for text in [
        "<title>locklab test: oversold</title>",
        "1 of 2 checks as expected, 1 not measured",
        "<dd>42</dd>",
        report.commit,
        "<dd>Redis 7.0.15</dd>",
        "<h2>a &lt;part&gt; &amp; more</h2>",
        "<span class=\"pill\">as expected</span>",
        "<span class=\"pill not-passed\">not measured</span>",
        "<td class=\"number\">2</td><td class=\"number\">1.25</td><td class=\"number\">900</td>",
        "&lt;1",
        "<title>how &lt;long&gt;</title>",
        "prefers-color-scheme: dark",
        // An oversell is red, even if it was expected. A failed check is not.
        "<h2><span class=\"wrong\">Oversold:</span> no lock</h2>",
        "<span class=\"pill wrong\">no lock: oversold</span>",
        "<span class=\"pill not-passed\">1 of 2",
    ] {
        assert!(page.contains(text), "{text}\n{page}");
    }
}

#[test]
fn only_checks_of_user_code_pass_or_are_red() {
    let results = [CheckResult::Passed, CheckResult::Failed, CheckResult::Inconclusive];
    for (scenario, label, summary, [passed, failed]) in [
        ("check", "PASS", "passed", ["pill right", "pill wrong"]),
        ("check-app", "PASS", "passed", ["pill right", "pill wrong"]),
        ("crash", "as expected", "as expected", ["pill", "pill not-passed"]),
    ] {
        let render = |results| page(&Report { scenario, ..crate::tests::report(results) });
        let title = format!("<title>locklab {scenario}: {label}</title>");
        assert!(render(&results[..1]).contains(&title), "{title}");
        let page = render(&results);
        for text in [
            format!("<title>locklab {scenario}: FAIL</title>"),
            format!("<span class=\"{failed}\">1 of 3 checks {summary}, 1 failed"),
            format!("<li><span class=\"{passed}\">{label}<"),
            format!("<li><span class=\"{failed}\">FAIL<"),
            "<li><span class=\"pill not-passed\">not measured<".to_owned(),
        ] {
            assert!(page.contains(&text), "{text}\n{page}");
        }
    }
}

#[test]
fn a_schedule_shows_statements_as_they_were_sent() {
    let steps = [["SELECT `a` < 1 -> (<b>)", ""], ["-- paused", ""], ["", "COMMIT"]];
    let part = Part { tables: vec![crate::schedule::tests::table(&steps)], ..Part::new("race") };
    let page = page(&Report { parts: vec![part], ..Report::new("check-app") });
    let rows = "<tr><td>SELECT `a` &lt; 1 <b>-&gt; (&lt;b&gt;)</b></td><td></td></tr>\
        <tr><td class=\"remark\">-- paused</td><td></td></tr>\
        <tr><td></td><td>COMMIT</td></tr>";
    let (before, _) = page.split_once(rows).expect(&page);
    assert_eq!(before.matches("<details").count(), before.matches("</details>").count());
}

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
fn a_check_shows_its_verdict_and_command_then_its_failures() {
    let mut part = Part::new("Mistakes");
    part.check("held: it excludes", "2 schedules", true);
    part.check("race: it is atomic", "both entered. Fix: Use `SET NX`.", false);
    part.table("Commands and events", &["event"], rows(&[["SET `a` <b>"]]));
    part.evidence.push(serde_json::json!({ "command": "run '`<i>`'" }));
    let answer = Some("Found 1 mistake: `race`. Searched 3 schedules.".to_owned());
    let page = page(&Report { answer, parts: vec![part], ..Report::new("check") });
    let expected = [
        ">FAIL<",
        "<h2>Found 1 mistake: <code>race</code></h2><p>Searched 3 schedules.</p>",
        "'`&lt;i&gt;`'",
        "<h2>Checks</h2>",
        ">FAIL<",
        "<b>Fix:</b> Use <code>SET NX</code>.",
        ">PASS<",
        "<td>SET `a` &lt;b&gt;</td>",
        "<details",
    ];
    assert_in_order(&page, &expected);
}

#[test]
fn advice_has_a_code_block_and_says_each_reason_once() {
    let mut advice = Part::new("Recommendation");
    advice.table("Code", &["sql"], rows(&[["BEGIN;"], ["  a < b"]]));
    advice.table("Limits and risks", &["topic", "advice"], rows(&[["More", "docs/charging.md"]]));
    let mut ruled_out = Part::new("Strategies that do not fit");
    let reasons = rows(&[["safe", "it expires"], ["none", "it races"], ["etcd", "it expires"]]);
    ruled_out.table("Reasons", &["strategy", "why it does not fit"], reasons);
    let page = page(&Report { parts: vec![advice, ruled_out], ..Report::new("advise") });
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
    let mut expired = Part { is_detail: true, ..Part::new("safe: 8 clients") };
    expired.record_outcome("safe", Some(LockOutcome::Oversold));
    let best = [["mutex", "–", "400", "1"], ["safe", "–", "200", "1"], ["atomic", "–", "100", "1"]];
    let tables = vec![Table::new("Throughput with the best retry policy", &[""; 4], rows(&best))];
    let groups = ["atomic", "naive, retry=fixed"].map(|name| Group::new(name, vec![1.0]));
    let pictures = vec![Picture::bars("Throughput", "units/s", groups.into())];
    let comparison = Part { tables, pictures, ..Part::new("Comparison of 3 strategies") };
    let page = page(&Report { parts: vec![expired, comparison], ..Report::new("compare") });
    let expected = [
        "<h2>Comparison of 3 strategies</h2>",
        ">atomic<",
        "width: 25.0%",
        "<tbody class=\"unsafe\">",
        ">mutex<",
        ">safe</code> <span class=\"pill wrong\">oversold",
        "<details",
        ">atomic</text>",
        ">naive, retry=fixed (unsafe)</text>",
    ];
    assert_in_order(&page, &expected);
}

/// Timelines have a text alternative. Two buyers may arrive within a few µs.
#[test]
fn a_page_tells_timelines_in_words() {
    let span = Span { from_ns: 3_004_000, until_ns: 9_000_000, shade: Shade::Primary };
    let lane = Lane { name: "redis 1".to_owned(), spans: vec![span], marks: Vec::new() };
    let legend = vec![(Shade::Primary, "takes the writes")];
    let lanes = vec![lane];
    let timeline = Timeline { until_ns: 9_000_000, legend, lanes, ..Timeline::default() };
    let page = card(&Picture::Timeline(timeline)).into_string();
    assert!(page.contains("3.004 ms</span> <span>redis 1: takes the writes</span>"), "{page}");
}

/// The report can be read back from the page, whatever texts it has, and none is run as a script.
#[test]
fn a_page_carries_the_report() {
    let report = report();
    let page = page(&report);
    assert_eq!(page.matches("<script").count(), 1, "{page}");
    let (_, json) = page.split_once("id=\"report\">").unwrap();
    let (json, _) = json.split_once("</script>").unwrap();
    let carried: serde_json::Value = serde_json::from_str(json).unwrap();
    let mut expected = serde_json::to_value(&report).unwrap();
    expected["timestamp"] = carried["timestamp"].clone();
    assert_eq!(carried, expected);
}

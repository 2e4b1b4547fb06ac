//! Tests that a page contains everything in its report.

use super::*;
use crate::{
    CheckResult, Claim, Part, Report, ServerVersion,
    picture::Group,
    timeline::{Lane, Meaning, Shade, Span},
};

fn report() -> Report {
    let mut part = Part::new("test", "a <part> & more");
    part.record_outcome("none", Some(LockOutcome::Oversold));
    part.check(Claim::new("test", "it holds"), "so it was", true);
    part.unknown(
        Claim::new("test", "it lasts"),
        "no test </script><script>alert(1)</script> looked",
    );
    part.measure("test", "how long", "ms", vec![1.25, 2.0, 900.0]);
    let groups = vec![Group::new("safe", vec![4.0, 5.0])];
    part.pictures.push(Picture::bars("how <long>", "ms", groups));
    part.table(
        "test",
        "a table",
        &[("lock", "lock"), ("ms", "ms")],
        vec![vec!["safe".to_owned(), "<1".to_owned()]],
    );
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
    let mut part = Part::new("mistakes", "Mistakes");
    part.check(Claim::named("held", "it excludes"), "2 schedules", true);
    part.fail(Claim::named("race", "it is atomic"), "both entered.", "Use `SET NX`.");
    part.table("events", "Commands and events", &[("event", "event")], rows(&[["SET `a` <b>"]]));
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

/// Timelines have a text alternative. Two buyers may arrive within a few µs.
#[test]
fn a_page_tells_timelines_in_words() {
    let span = Span { from_ns: 3_004_000, until_ns: 9_000_000, shade: Shade::Primary };
    let lane = Lane::new("redis 1", vec![span], Vec::new());
    let legend = vec![(Shade::Primary, Meaning::label("takes the writes"))];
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

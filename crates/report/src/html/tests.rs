//! Tests that a page contains everything in its report.

use super::*;
use crate::{
    picture::Group,
    timeline::{Lane, Shade, Span},
};
use locklab_shop::backends::version::ServerVersion;

fn report() -> Report {
    let mut part = Part::new("a <part> & more");
    part.did("none", Some(LockOutcome::SoldTwice));
    part.check("it holds", "so it was", true);
    part.unknown("it lasts", "nobody </script><script>alert(1)</script> looked");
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
        "<strong>oversold</strong>: no lock</p>",
        "1 of 2 checks as expected, 1 not measured",
        "<td>42</td>",
        report.commit,
        "<td>Redis 7.0.15</td>",
        "<h2>a &lt;part&gt; &amp; more</h2>",
        "<span class=\"mark\">as expected</span>",
        "<span class=\"mark\">not measured</span>",
        "<td class=\"number\">2</td><td class=\"number\">1.25</td><td class=\"number\">900</td>",
        "&lt;1",
        "<title>how &lt;long&gt;</title>",
        "prefers-color-scheme: dark",
        // An oversell is red, even if it was expected. A failed check is not.
        "<p class=\"verdict wrong\"><strong>oversold",
        "<p class=\"mark wrong\">no lock: oversold</p>",
        "<li class=\"passed\">",
        "<p class=\"verdict not-passed\">1 of 2",
    ] {
        assert!(page.contains(text), "{text}\n{page}");
    }
}

#[test]
fn only_checks_of_user_code_pass_or_are_red() {
    let results = [CheckResult::Yes, CheckResult::No, CheckResult::Unknown];
    for (scenario, label, summary, class) in [
        ("check", "pass", "passed", "failed"),
        ("check-app", "pass", "passed", "failed"),
        ("crash", "as expected", "as expected", "not-passed"),
    ] {
        let render = |results| page(&Report { scenario, ..crate::tests::report(results) });
        let title = format!("<title>locklab {scenario}: {label}</title>");
        assert!(render(&results[..1]).contains(&title), "{title}");
        let page = render(&results);
        for text in [
            format!("<title>locklab {scenario}: FAIL</title>"),
            format!("<p class=\"verdict {class}\">1 of 3 checks {summary}, 1 failed"),
            format!("<li class=\"passed\"><span class=\"mark\">{label}<"),
            format!("<li class=\"{class}\"><span class=\"mark\">FAIL<"),
            "<li class=\"not-passed\"><span class=\"mark\">not measured<".to_owned(),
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

//! Every report states the settings of its orders, in every format.

use std::fs;

use serde_json::{Value, json};

use crate::support::binary::{command, list, measured, text};

/// The rows of the settings in each format of one run: text, the page, its JSON, and any export.
async fn rows_in_every_format(flags: &[&str]) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    let mut scenario = command(&[flags, &["--html=page.html"]].concat());
    scenario.current_dir(folder.path());
    let output = measured(scenario).await;
    let printed = text(&output.stdout);
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");

    let (_, table) = printed.split_once("\n  Settings\n").expect(&printed);
    let (_, table) = table.split_once("\n\n").unwrap().0.rsplit_once('─').unwrap();
    let mut rows = vec![words(table)];

    let page = fs::read_to_string(folder.path().join("page.html")).unwrap();
    let (_, table) = page.split_once("<figcaption>Settings</figcaption>").unwrap();
    let (table, _) = table.split_once("<tbody>").unwrap().1.split_once("</tbody>").unwrap();
    let cells = table.split('<').filter_map(|it| Some(it.split_once('>')?.1));
    rows.push(words(&cells.collect::<Vec<_>>().join(" ")));

    let (_, json) = page.split_once("<script type=\"application/json\" id=\"report\">").unwrap();
    let report: Value = serde_json::from_str(json.split_once("</script>").unwrap().0).unwrap();
    let mut tables = list(&report, "parts").iter().flat_map(|part| list(part, "tables"));
    let table = tables.find(|table| table["id"] == "settings").unwrap();
    let ids = ["buyer", "work", "ttl", "retry", "base", "cap", "wait", "max-retries"];
    // `compare` appends the settings of its SQL pools.
    assert_eq!(json!(list(table, "column_ids")[..ids.len()]), json!(ids));
    let cells = list(table, "rows").iter().flat_map(|row| row.as_array().unwrap());
    rows.push(words(&cells.map(|it| it.as_str().unwrap()).collect::<Vec<_>>().join(" ")));

    if let Ok(export) = fs::read(folder.path().join("run.json")) {
        let export: Value = serde_json::from_slice(&export).unwrap();
        let cell = |id: &str| export["settings"][0][id.replace('-', "_")].as_str().unwrap();
        rows.push(ids.map(cell).join(" "));
    }
    rows
}

async fn assert_stated(scenario: &[&str], formats: usize, cases: &[(&str, &str)]) {
    for (flags, row) in cases {
        let flags = Vec::from_iter(scenario.iter().copied().chain(flags.split_whitespace()));
        assert_eq!(rows_in_every_format(&flags).await, vec![*row; formats], "{flags:?}");
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn retry_states_each_setting() {
    let cases = [
        ("--retry=jitter", "all 1ms 2s jitter 100ms 5s 120s 15"),
        ("--retry=fixed", "all 1ms 2s fixed 100ms 5s 120s 15"),
        ("--retry=jitter --work=7ms", "all 7ms 2s jitter 100ms 5s 120s 15"),
        ("--retry=jitter --ttl=9s", "all 1ms 9s jitter 100ms 5s 120s 15"),
        ("--retry=jitter --base=3ms", "all 1ms 2s jitter 3ms 5s 120s 15"),
        ("--retry=fixed --base=6s --stock=2 --max-retries=0", "all 1ms 2s fixed 6s 6s 45s 0"),
        ("--retry=jitter --cap=1s", "all 1ms 2s jitter 100ms 1s 60s 15"),
        ("--retry=jitter --wait=8s", "all 1ms 2s jitter 100ms 5s 8s no limit"),
        ("--retry=jitter --wait=8s --max-retries=2", "all 1ms 2s jitter 100ms 5s 8s 2"),
        ("--retry=jitter --cap=50ms", "all 1ms 2s jitter 50ms 50ms 45.75s 15"),
        ("--retry=jitter --max-retries=2", "all 1ms 2s jitter 100ms 5s 55s 2"),
    ];
    assert_stated(&["retry", "--concurrency=2"], 3, &cases).await;
}

#[tokio::test]
async fn oversell_and_its_export_state_each_setting() {
    let cases = [
        ("", "all 5ms 5s none 100ms 2s 10s 0"),
        ("--work=7ms", "all 7ms 5s none 100ms 2s 10s 0"),
        ("--ttl=9s", "all 5ms 9s none 100ms 2s 10s 0"),
        ("--retry=jitter --processes=2", "all 5ms 5s jitter 100ms 2s 10s 15"),
    ];
    let scenario = ["oversell", "--lock=safe", "--concurrency=2", "--output=run.json"];
    assert_stated(&scenario, 4, &cases).await;
}

/// The warm-up uses `retry=fixed`, and is no part of the result.
#[tokio::test]
async fn compare_states_only_the_measured_orders() {
    let cases = [
        ("--base=3ms", "all 1ms 2s jitter 3ms 100ms 2.1s no limit"),
        ("--base=150ms", "all 1ms 2s jitter 150ms 150ms 2.1s no limit"),
        ("--cap=9ms --processes=2", "all 1ms 2s jitter 5ms 9ms 2.1s no limit"),
    ];
    let scenario = ["compare", "--lock=safe", "--retry=jitter", "--runs=1", "--duration=100ms"];
    assert_stated(&scenario, 3, &cases).await;
}

#[tokio::test]
async fn buyers_with_other_settings_have_their_own_rows() {
    let rows = "1 1ms 400ms none 100ms 2s 10s 0 2 100ms 400ms fixed 20ms 2s 10.4s no limit";
    assert_stated(&["pause", "--lock=safe"], 3, &[("--ttl=400ms", rows)]).await;
}

/// Redlock would cut it, and the settings would show a TTL that no purchase had.
#[tokio::test]
async fn a_ttl_that_the_lock_cannot_have_is_not_measured() {
    let output = measured(command(&["oversell", "--lock=redlock", "--ttl=61s"])).await;
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(2), "{printed}");
    assert!(printed.contains("--redlock-restart-delay"), "{printed}");
}

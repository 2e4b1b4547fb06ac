//! `locklab choose-ttl`: predictions from hold times, and their validation.

use std::{
    fs,
    io::Write,
    process::{Output, Stdio},
};

use locklab_shop::{registry::Definition, strategy::Expected};
use serde_json::Value;

use crate::support::{
    binary::{command, list, measured_with_runner, read, text},
    locklab_server::Server,
    polling::until,
};

/// Runs it with these flags, and this as its standard input.
fn run(flags: &[&str], input: &str) -> Output {
    let mut command = command(&[&["choose-ttl"], flags].concat());
    let pipes = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = pipes.spawn().unwrap();
    // A command that rejects its flags does not read.
    child.stdin.take().unwrap().write_all(input.as_bytes()).ok();
    child.wait_with_output().unwrap()
}

/// The exit code, and what it found.
fn report(flags: &[&str], input: &str) -> (i32, Value) {
    read(&run(&[&["--json"], flags].concat(), input))
}

/// Like `report`, for a run that must be conclusive.
fn measured(flags: &[&str], input: &str) -> (i32, Value) {
    let flags = [&["--json"], flags].concat();
    read(&measured_with_runner(|| run(&flags, input)))
}

/// What was seen of each check whose claim contains this, and the verdict on it.
fn observations<'a>(part: &'a Value, claim: &str) -> Vec<(&'a str, &'a str)> {
    let checks = list(part, "checks").iter();
    let checks = checks.filter(|check| check["claim"].as_str().unwrap().contains(claim));
    checks.map(|it| (it["met"].as_str().unwrap(), it["seen"].as_str().unwrap())).collect()
}

/// The samples of a figure.
fn samples<'a>(part: &'a Value, figure: &str) -> &'a [Value] {
    let named = list(part, "figures").iter().find(|it| it["name"] == figure);
    list(named.unwrap_or_else(|| panic!("{figure}: {part:#}")), "samples")
}

/// Asserts that all five TTLs were tested: half of the p50, three quantiles, and the recommended
/// one. A TTL above the cap on simulated work, which one slow sample can cause, is only listed.
fn assert_ttls_were_tested(validation: &Value) {
    let rows = list(&validation["tables"][0], "rows");
    let tested = rows.iter().filter(|row| !row[3].as_str().unwrap().starts_with("not tested"));
    let counts = [
        list(validation, "evidence").len(),
        observations(validation, "as often as predicted").len(),
    ];
    assert_eq!((rows.len(), counts), (5, [tested.count(); 2]), "{validation:#}");
    assert!(counts[0] >= 2, "{validation:#}");
}

/// Asserts that work beyond the shortest TTL is detected, and oversells if it is common. How common
/// it is depends on the measured hold times, which include backend latency.
fn assert_control_is_violated(validation: &Value) {
    let control = &validation["evidence"][0];
    let purchases = list(control, "purchases");
    let outlasts_ttl = |it: &&Value| it["work_ms"].as_f64() > control["ttl_ms"].as_f64();
    let too_long: Vec<&Value> = purchases.iter().filter(outlasts_ttl).collect();
    assert!(too_long.iter().all(|it| it["violated"] == true), "{control:#}");
    if 2 * too_long.len() > purchases.len() {
        assert!(control["oversold"].as_i64().unwrap() > 0, "{control:#}");
    }
}

/// The work takes far longer than the servers do, also if these were busier while hold times were
/// measured than they are later: half of a hold is less than the work.
const QUICK: [&str; 5] =
    ["--samples=400", "--risk=0.01", "--work-p50=30ms", "--work-p99=120ms", "--purchases=40"];

/// Hold times are measured, a ttl is recommended, and shorter ones are violated as often as was
/// said.
#[test]
#[ignore = "slow"]
fn recommended_ttl_is_validated() {
    let (code, report) = measured(&[&QUICK[..], &["--seed", "11"]].concat(), "");
    assert_eq!((code, &report["seed"]), (0, &Value::from(11)), "{report:#}");
    let [held, risks, validation] = list(&report, "parts") else { panic!("{report:#}") };
    let holds = samples(held, "hold time");
    let works = samples(held, "simulated work");
    assert_eq!((holds.len(), works.len()), (400, 400));
    let sum = |samples: &[Value]| samples.iter().filter_map(Value::as_f64).sum::<f64>();
    assert!(sum(holds) > sum(works), "the servers take time, too");
    let rows = list(&held["tables"][0], "rows");
    assert!(rows[3][2].as_str().unwrap().contains("needs 2995 samples"), "the p99.9: {rows:?}");
    assert_eq!(list(&risks["tables"][0], "rows").len(), 8);
    assert_eq!(list(&risks["pictures"][0], "lines").len(), 3);
    let recommended = observations(risks, "at most 1.0% of purchases exceed");
    assert!(recommended[0].1.contains("only fencing makes them harmless"), "{recommended:?}");
    assert!(report["answer"].as_str().unwrap().starts_with("Recommended TTL: "), "{report:#}");
    assert_ttls_were_tested(validation);
    let evidence = list(validation, "evidence");
    let violated =
        |it: &Value| list(it, "purchases").iter().filter(|it| it["violated"] == true).count();
    assert_control_is_violated(validation);
    assert!(violated(&evidence[0]) > violated(evidence.last().unwrap()), "{validation:#}");
}

/// Every lock that is not renewed. Redlock takes a part of each ttl for the drift of clocks.
#[test]
#[ignore = "slow"]
fn every_unrenewed_lock_is_validated() {
    let few = ["--samples=100", "--risk=0.05", "--purchases=32", "--seed=11"];
    // Longer work, because five nodes add more latency than one.
    let work = ["--work-p50=100ms", "--work-p99=400ms"];
    for lock in ["naive", "redlock"] {
        let (code, report) = measured(&[&few[..], &work, &["--lock", lock]].concat(), "");
        assert_eq!(code, 0, "{lock}: {report:#}");
        let validation = &report["parts"][2];
        assert_ttls_were_tested(validation);
        assert_control_is_violated(validation);
    }
}

/// The same seed draws the same work, and another one does not. What is measured differs.
#[test]
#[ignore = "slow"]
fn same_seed_generates_the_same_work() {
    let generate = |seed: &str| {
        let few = ["--samples", "20", "--purchases", "20", "--risk", "0.5", "--seed", seed];
        let flags = [&few[..], &["--work-p50", "40ms", "--work-p99", "240ms"]].concat();
        let (code, report) = measured(&flags, "");
        assert_eq!(code, 0, "{report:#}");
        samples(&report["parts"][0], "simulated work").to_vec()
    };
    let first = generate("5");
    assert_eq!(first.len(), 20);
    assert_eq!(first, generate("5"));
    assert_ne!(first, generate("6"));
}

/// Hold times of another system, from a file and from a pipe. Work is drawn from them.
#[test]
#[ignore = "slow"]
fn hold_times_are_read_from_a_file_or_pipe() {
    let lines: String = (1..=300).map(|n| format!("{}us\n", 65_000 + n * 100)).collect();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("holds");
    fs::write(&file, &lines).unwrap();
    for (path, input) in [(file.to_str().unwrap(), ""), ("-", lines.as_str())] {
        let flags = ["--holds", path, "--risk", "0.01", "--purchases", "40", "--seed", "3"];
        let (code, report) = measured(&flags, input);
        assert_eq!(code, 0, "{report:#}");
        let [held, risks, validation] = list(&report, "parts") else { panic!("{report:#}") };
        let rows = list(&held["tables"][0], "rows");
        let quantiles: Vec<_> = rows.iter().map(|row| row[1].as_str().unwrap()).collect();
        assert_eq!(quantiles, ["80.0", "92.0", "94.7", "95.0", "95.0"]);
        assert_eq!(samples(held, "hold time").len(), 300);
        // The p99 is 94.7 ms, and lock services count whole ones: none of 300 outlasts that.
        let recommended = observations(risks, "at most 1.0% of purchases exceed");
        let expected = "the recommended TTL is 95ms (1 × p99). 0 of 300";
        assert!(recommended[0].1.starts_with(expected), "{recommended:?}");
        // What a purchase adds is in the samples already.
        let added = samples(held, "purchase overhead on this machine");
        let added: Vec<f64> = added.iter().map(|sample| sample.as_f64().unwrap()).collect();
        let median = locklab_shop::measure::sample::median(&added);
        // Work is waited for in whole microseconds.
        let is_given = |work: f64| {
            let held_us = ((work + median) * 1e3).round();
            [-1.0, 0.0, 1.0].iter().any(|off| lines.contains(&format!("{}us\n", held_us + off)))
        };
        for purchase in
            list(validation, "evidence").iter().flat_map(|validation| list(validation, "purchases"))
        {
            let work = purchase["work_ms"].as_f64().unwrap();
            assert!(work == 0.0 || is_given(work), "{purchase}, {median} added");
        }
    }
}

/// What cannot be said is not said: there are too few samples for the risk.
#[test]
fn insufficient_data_is_reported_as_unknown() {
    let (code, few) = report(&["--holds", "-", "--purchases", "20"], "12ms\n15ms\n9ms\n");
    assert_eq!(code, 2, "{few:#}");
    let [(met, detail)] = observations(&few["parts"][1], "at most 0.10% of purchases exceed")[..]
    else {
        panic!("{few:#}")
    };
    assert_eq!(met, "unknown");
    assert!(detail.contains("Too few samples (3). Collect at least 2995"), "{detail}");
}

/// No TTL below the median can be tried with either.
#[test]
#[ignore = "slow"]
fn a_skipped_self_test_does_not_decide_the_result() {
    for hold in ["90s\n", "100us\n"] {
        let flags = ["--holds=-", "--risk=0.5", "--purchases=20"];
        let (code, report) = measured(&flags, &hold.repeat(10));
        assert_eq!(code, 0, "{report:#}");
        assert!(report["answer"].as_str().unwrap().starts_with("Recommended TTL: "), "{report:#}");
        assert_eq!(observations(&report["parts"][2], "a TTL below the p50"), []);
    }
}

/// The holds are too long to be tried out, which keeps this quick.
#[test]
fn the_report_states_column_unit_and_row_counts() {
    let table = "id,hold_seconds,other\n1,90,2\n2,,3\n3,60,NaN\nTotal,150,5\n";
    let skipped = "2 (no value: 1, summary: 1)";
    for (flags, millis, stated) in [
        (&[][..], [90e3, 60e3], ["\"hold_seconds\"", "s (from the heading)", "2", skipped]),
        (
            &["--column", "other", "--unit", "min"],
            [120e3, 180e3],
            ["\"other\"", "min (from --unit)", "2", skipped],
        ),
    ] {
        let (_, report) = report(&[&["--holds", "-"], flags].concat(), table);
        let held = &report["parts"][0];
        assert_eq!(samples(held, "hold time"), millis, "{report:#}");
        assert_eq!(list(&held["tables"][1], "rows"), [Value::from(stated.to_vec())]);
    }
}

/// The holds are too long to be tried out, which keeps this quick.
#[test]
#[ignore = "slow"]
fn the_verdict_states_column_unit_and_median() {
    for (flags, input, stated) in [
        (
            &[][..],
            "job,records,Run time\na,1200,0:14:46\n",
            "Column: \"Run time\". Unit: given in each cell. Median: 886 s.",
        ),
        (
            &["--decimal-mark", "point", "--unit", "ms"],
            "took\n2,500\n",
            "Column: \"took\". Unit: ms (from --unit). Median: 2.5 s.",
        ),
        (
            &["--decimal-mark", "comma", "--unit", "s"],
            "took\n2,500\n",
            "Unit: s (from --unit). Median: 2.5 s.",
        ),
        (&["--count-column", "n"], "hold,n\n10s,5\n20s,1\n60s,1\n", "Median: 10 s."),
    ] {
        let output = run(&[&["--holds", "-", "--quiet"], flags].concat(), input);
        let stdout = text(&output.stdout);
        let first_lines = stdout.lines().take(3).collect::<Vec<_>>().join(" ");
        assert!(first_lines.contains(stated), "{stdout}{}", text(&output.stderr));
    }
}

#[test]
fn an_even_number_of_holds_has_one_median() {
    let stdout = text(&run(&["--holds", "-"], "10s\n20s\n40s\n90s\n").stdout);
    let stdout = stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    for median in ["Median: 30 s.", "hold time: 30000.0 ms", "p50 30000.0"] {
        assert!(stdout.contains(median), "{median}: {stdout}");
    }
}

/// The history of a real server gives the hold time that the purchase reported.
#[tokio::test]
#[ignore = "slow"]
async fn hold_times_are_read_from_a_history() {
    let server = Server::start(&[]);
    server.reset("p", 1).await;
    let reply = server.post("/purchase?lock=safe&product=p&delay=2100ms&ttl=60s").await;
    let hold_ms = reply.assert_outcome("sold").json["hold_ms"].as_f64().unwrap();
    let history = async || server.get("/history/p").await.text;
    until("the release is recorded", async || history().await.contains("\"released\"")).await;
    let (_, report) = report(&["--holds", "-"], &history().await);
    let [read] = samples(&report["parts"][0], "hold time") else { panic!("{report:#}") };
    // The receipt and the history read the clock separately.
    assert!((read.as_f64().unwrap() / hold_ms - 1.0).abs() < 0.2, "{read}, {hold_ms}");
}

#[test]
fn bad_input_is_rejected_with_its_line_number() {
    let past_ttl = [Expected::ExactWithinTtl, Expected::OversellsOrSticks];
    let rows = Definition::all().filter(|strategy| past_ttl.contains(&strategy.expected));
    let locks = format!(
        "[possible values: {}]",
        Vec::from_iter(rows.map(|strategy| strategy.name)).join(", ")
    );
    for (flags, input, detail) in [
        (&["--holds", "-"][..], "12ms\nsoon\n", "line 2 (\"soon\"): expected a positive duration"),
        (&["--holds", "-"], "", "contains no hold times"),
        (&["--holds", "-"], "a,b\n1,2\n", "1 \"a\", 2 \"b\". Select a column with --column"),
        (&["--holds", "-", "--column", "c"], "a,b\n1,2\n", "has no column \"c\""),
        (&["--holds", "-", "--unit", "days"], "1\n", "[possible values: ns, us, ms, s, min]"),
        (&["--holds", "-"], "duration\n4.45\n28\n", "no unit (column: \"duration\"). Set --unit"),
        (&["--holds", "-", "--decimal-mark", "dot"], "1\n", "[possible values: point, comma]"),
        (&["--column", "a"], "", "--holds <FILE>"),
        (&["--unit", "s", "--samples", "500"], "", "cannot be used with"),
        (&["--holds", "/nowhere/holds"], "", "/nowhere/holds"),
        (&["--holds", "-", "--samples", "500"], "1\n", "cannot be used with"),
        (&["--lock", "fenced"], "", locks.as_str()),
        (&["--lock", "watchdog"], "", "renews its lease"),
        (&["--lock", "etcd"], "", "wait after a crash"),
        (&["--lock", "saef"], "", "did you mean 'safe'?"),
        (&["--risk", "0"], "", "such as 0.001"),
        (&["--risk", "0.000002"], "", "from 0.000003 to 0.5"),
        (&["--work-p50", "60ms", "--work-p99", "10ms"], "", "must be at least --work-p50"),
        (&["--work-p99", "soon"], "", "at most 2s, such as 50ms"),
        (&["--samples", "1"], "", "a whole number from 20 to 1000000"),
    ] {
        let output = run(flags, input);
        let stderr = text(&output.stderr);
        assert_eq!(output.status.code(), Some(64), "{flags:?}: {stderr}");
        assert!(stderr.contains(detail), "{flags:?}: {stderr}");
    }
}

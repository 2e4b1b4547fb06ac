//! The totals on the dashboards are exact, although `increase` extrapolates.

use std::{fs, time::Duration};

use promql_parser::label::MatchOp;
use serde_json::{Value, json};

use crate::support::{
    dashboards::{Dashboard, Query, metric_of, parse, selectors, with_durations},
    promql::promtool,
};

/// Samples, ten seconds apart, of a counter that grows by 49 in the time range.
struct Case {
    name: &'static str,
    counter: &'static str,
    process_start: &'static str,
    tolerance: u32,
}

const CASES: &[Case] = &[
    Case { name: "old process", counter: "7x14 56x5", process_start: "0x20", tolerance: 0 },
    Case {
        name: "old process, new Prometheus",
        counter: "_x13 7x2 56x4",
        process_start: "_x13 0x7",
        tolerance: 0,
    },
    Case {
        name: "new process, busy before its first scrape",
        counter: "_x13 7x2 49x4",
        process_start: "_x13 125x7",
        tolerance: 0,
    },
    // Only `increase` handles a counter reset.
    Case {
        name: "restart",
        counter: "7x12 30x1 0x1 26x3",
        process_start: "0x14 145x5",
        tolerance: 3,
    },
];

/// A `promtool` test of one query.
fn unit_test(query: &Query, case: &Case) -> Value {
    let parsed = parse(&query.expr).unwrap();
    let counter = selectors(&parsed)[0];
    let fixed = counter.matchers.matchers.iter().filter(|it| it.op == MatchOp::Equal);
    let fixed: String = fixed.map(|it| format!(", {it}")).collect();
    let process = r#"job="x", instance="x""#;
    let labels = format!(r#"{process}, lock="x", backend="x"{fixed}"#);
    let mut expr = with_durations(&query.expr, Duration::ZERO, Duration::from_secs(105));
    for variable in ["$job", "$instance", "$lock", "$backend"] {
        expr = expr.replace(variable, "x");
    }
    json!({
        "name": format!("{}: {}", query.at, case.name),
        "interval": "10s",
        "input_series": [
            { "series": format!("{}{{{labels}}}", metric_of(counter)), "values": case.counter },
            {
                "series": format!("process_start_time_seconds{{{process}}}"),
                "values": case.process_start,
            },
        ],
        "promql_expr_test": [{
            "expr": format!("abs(sum({expr}) - 49) <= bool {}", case.tolerance),
            "eval_time": "200s",
            "exp_samples": [{ "labels": "{}", "value": 1 }],
        }],
    })
}

#[test]
fn totals_are_exact_unless_a_process_restarted() {
    let queries = Dashboard::all().iter().flat_map(Dashboard::queries).collect::<Vec<_>>();
    let is_total = |it: &&Query| it.instant && it.expr.contains("round(sum");
    let totals: Vec<&Query> = queries.iter().filter(is_total).collect();
    assert!(totals.iter().any(|it| it.at == "overview.json: Oversold (A)"));
    let tests = totals.iter().flat_map(|query| CASES.iter().map(|case| unit_test(query, case)));
    let file = tempfile::NamedTempFile::new().unwrap();
    // Promtool loads samples only up to the last evaluation.
    let tests = json!({ "evaluation_interval": "10s", "tests": tests.collect::<Vec<_>>() });
    fs::write(&file, tests.to_string()).unwrap();
    promtool(&["test", "rules", file.path().to_str().unwrap()]);
}

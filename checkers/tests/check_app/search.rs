//! How the search spends its schedules, and splits them.

use serde_json::Value;

use crate::support::{
    binary::list,
    check_app_command::{check_app, report, run_with, verdict},
    cpu_budget::Share,
    temp_project::TempProject,
};

async fn check(flags: &str, variant: &str) -> (i32, Value) {
    let program = "python kinds.py";
    report(check_app(&format!("--json {flags} --setup '{program} setup' -- {program} {variant}")))
        .await
}

fn single_pauses(report: &Value) -> u64 {
    report["pairs"][0]["single_pauses"]["run"].as_u64().unwrap()
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_distinct_findings_are_reported_together() {
    let (_, report) = check("", "two_races").await;
    let titles: Vec<&Value> = list(&report, "findings").iter().map(|it| &it["title"]).collect();
    for subject in ["plans.data", "meta.value"] {
        assert!(titles.iter().any(|it| it.as_str().unwrap().contains(subject)), "{report:#}");
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_shards_and_jobs_run_the_same_single_pauses() {
    let flags = ["", "--jobs 2", "--shard 1/2", "--shard 2/2"];
    let mut counts = Vec::new();
    for flags in flags {
        let (code, report) = check(flags, "crossing_ids").await;
        assert_eq!(code, 0, "{flags}: {report:#}");
        counts.push(single_pauses(&report));
    }
    assert!(counts[0] > 1, "{counts:?}");
    assert_eq!([counts[1], counts[2] + counts[3]], [counts[0]; 2], "{counts:?}");
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_strict_rejects_a_search_that_was_cut_short() {
    let (code, report) = check("--strict --budget 1", "crossing_ids").await;
    assert_eq!((code, verdict(&report)), (2, "inconclusive"), "{report:#}");
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_a_replay_fails_although_the_order_of_statements_varies() {
    let (_, found) = check("", "any_order").await;
    let replay = format!("--replay {}", found["findings"][0]["replay"].as_str().unwrap());
    let (code, report) = check(&replay, "any_order").await;
    assert_eq!((code, verdict(&report)), (1, "deadlock"), "{report:#}");
}

#[tokio::test]
#[ignore = "slow"]
async fn under_a_time_limit_every_single_pause_precedes_the_second_pauses() {
    let file = "db = 'redis'
        operations.short.run = 'redis-cli -e -u $REDIS_URL -r 2 INCR a >/dev/null'
        operations.long.run = 'redis-cli -e -u $REDIS_URL -r 5 INCR b >/dev/null'";
    let project = TempProject::new(&[("locklab.toml", file)]);
    for jobs in [1, 2] {
        let flags = format!("--time 10m --budget 12 --log debug --jobs {jobs}");
        let output = project.assert_passes(&flags).await;
        let schedules =
            output.split(", pauses [").skip(1).filter_map(|it| it.split_once(", fault"));
        let pauses = Vec::from_iter(schedules.map(|(pauses, _)| pauses.split("; ").count()));
        assert!(pauses.is_sorted() && pauses.last() == Some(&2), "{output}");
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_a_warning_gets_its_lines_although_the_search_would_use_all_the_time() {
    let program = r#"import os, redis
store = redis.Redis.from_url(os.environ["REDIS_URL"])
store.set("version", int(store.get("version") or 1) + 1)
"#;
    let file = "db = 'redis'
        operations.publish.run = 'python publish.py'
        operations.count.run = 'redis-cli -e -u $REDIS_URL -r 100 INCR hits >/dev/null'";
    let project = TempProject::new(&[("locklab.toml", file), ("publish.py", program)]);
    let command = project.shell("exec locklab check-app --allow race --time 90s --budget 9000");
    let (code, output) = run_with(Share::All, command).await;
    assert!(code == 0 && output.contains("raise --time"), "{output}");
    assert!(output.contains("publish.py:3"), "{output}");
}

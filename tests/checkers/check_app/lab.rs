//! The lab is the ground truth: `check-app` fails the strategies that oversell, and no others.

use futures_util::future::join_all;

use crate::support::{
    check_app_command::{check_app, report, run, shell, verdict},
    repository,
};

async fn assert_verdict(lock: &str, stock: u32, expected: &str) {
    let (flags, variable) = match lock.split('-').next().unwrap() {
        "postgres" | "layered" => (r#"--setup 'psql -c ""'"#, "POSTGRES_URL=$DATABASE_URL"),
        "mysql" => (r#"--db mysql --setup 'mariadb -u locklab -e ""'"#, "MYSQL_URL=$DATABASE_URL"),
        _ => ("--db redis", ""),
    };
    let serve = format!("{variable} locklab serve --listen 127.0.0.1:$PORT --history 0");
    let reset = format!(r#"curl -fsX POST "$APP_URL/reset?lock={lock}&stock={stock}""#);
    let purchase = format!(r#"curl -fs "$APP_URL/purchase?lock={lock}""#);
    let flags = format!("--json {flags} --record --only 'GET /purchase' --serve '{serve}'");
    let (_, report) = report(check_app(&format!("{flags} -- sh -c '{reset} && {purchase}'"))).await;
    assert_eq!(verdict(&report), expected, "{lock} with {stock} in stock: {report:#}");
}

async fn assert_verdicts(locks: &[&str], expected: &str) {
    let checks = locks.iter().flat_map(|lock| [1, 5].map(|it| assert_verdict(lock, it, expected)));
    join_all(checks).await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn the_example_of_the_manual_finds_the_oversell() {
    let page = repository::read("docs/check-app-services.md");
    let (command, _) = page.split_once("```sh\n").unwrap().1.split_once("```").unwrap();
    let (code, output) = run(shell(command)).await;
    assert!(code == 1 && output.contains("both succeeded"), "{output}");
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn a_purchase_without_a_distributed_lock_fails() {
    assert_verdicts(&["none", "mutex"], "race").await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_the_strategies_of_redis_pass() {
    assert_verdicts(&["safe", "fenced", "optimistic", "atomic"], "ok").await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_the_strategies_of_sql_pass() {
    let postgres = ["postgres-row", "postgres-advisory", "postgres-optimistic", "postgres-atomic"];
    let mysql = ["mysql-row", "mysql-lock", "mysql-optimistic", "mysql-atomic"];
    assert_verdicts(&[&postgres[..], &mysql, &["layered"]].concat(), "ok").await;
}

//! A fix that the report advises also passes when it is made in the program's source.

use std::fs;

use crate::support::{
    check_app_command::{check_app, report, verdict},
    repository,
};

async fn assert_fix(variant: &str, kind: &str, [old, new]: [&str; 2]) {
    let check = async |program: &str| {
        let arguments =
            format!("--json --setup 'python {program} setup' -- python {program} {variant}");
        report(check_app(&arguments)).await
    };
    let (code, broken) = check("kinds.py").await;
    let fix = &broken["findings"][0]["fix"];
    assert!(code == 1 && fix["status"] == "verified" && fix["tried"] == kind, "{broken:#}");

    let source = repository::read("tests/check-app/kinds.py");
    assert!(source.contains(old), "{old}");
    let folder = tempfile::tempdir().unwrap();
    let program = folder.path().join("kinds.py");
    fs::write(&program, source.replace(old, new)).unwrap();
    let (code, fixed) = check(program.to_str().unwrap()).await;
    assert_eq!((code, verdict(&fixed)), (0, "ok"), "{fixed:#}");
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_for_update() {
    assert_fix("stale_row", "for-update", ["WHERE id = 2\")", "WHERE id = 2 FOR UPDATE\")"]).await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_unique_index() {
    assert_fix("missing_row", "unique-index", ["login text", "login text UNIQUE"]).await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_serializable() {
    let connect = "autocommit=True)\n";
    let raised = format!("{connect}db.isolation_level = psycopg.IsolationLevel.SERIALIZABLE\n");
    assert_fix("write_skew", "serializable", [connect, &raised]).await;
}

/// The program fails with this anomaly, and passes once the advice is followed. Returns the
/// finding, as JSON.
async fn assert_advice(db: &str, variant: &str, anomaly: &str) -> String {
    let check = async |suffix: &str| {
        let program = format!("--setup 'python advice.py setup' -- python advice.py {variant}");
        report(check_app(&format!("--json --db {db} {program} {suffix}"))).await
    };
    let (code, broken) = check("").await;
    assert!(code == 1 && broken["findings"][0]["anomaly"] == anomaly, "{broken:#}");
    let (code, fixed) = check("fixed").await;
    assert_eq!((code, verdict(&fixed)), (0, "ok"), "{fixed:#}");
    broken["findings"][0].to_string()
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_gap_lock() {
    assert_advice("mysql", "gap_lock", "gap-lock").await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_lock_upgrade() {
    assert_advice("mysql", "lock_upgrade", "lock-upgrade").await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_missing_retry() {
    assert_advice("postgres", "missing_retry", "missing-retry").await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_replaced_set() {
    assert_advice("postgres", "replace_set", "write-skew").await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_lock_order_with_different_guards() {
    assert_advice("postgres", "guarded_order", "lock-order").await;
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn exhaustive_locks_with_different_keys() {
    let finding = assert_advice("postgres", "different_keys", "lost-update").await;
    assert!(finding.contains("but with another key"), "{finding}");
}

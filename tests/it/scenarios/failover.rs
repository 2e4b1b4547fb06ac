//! What `locklab failover` records while a primary is killed. `tests/it/repo/docs.rs` carries out
//! the parts whose output `docs/failover.md` shows.

use serde_json::{Value, json};

use crate::support::binary::{command, found};

/// Carries out one part, all of whose checks pass.
async fn passed(part: &str) -> Value {
    let mut command = command(&["failover", "--json", "--part", part]);
    command.env("LOCKLAB_SQL_TIMEOUT", "10s");
    found(command).await["parts"][0].clone()
}

/// A lock that no replica has heard of is gone with its primary: two holders of one unit. If they
/// have heard of it, it is kept.
#[tokio::test]
#[ignore = "slow"]
async fn failover_loses_an_unreplicated_lock() {
    let part = passed("lost-lock").await;
    assert_eq!(part["locks"], json!({ "safe": "sold_twice" }));
    let audits = part["evidence"].as_array().unwrap().iter().map(|meeting| &meeting["audit"]);
    let judged = audits.map(|audit| (&audit["sold"], &audit["overlaps"]["grants"]));
    let [sold_twice, kept] = [(&json!(2), &json!(1)), (&json!(1), &json!(0))];
    assert!(judged.eq([sold_twice, kept]), "{part:#}");
    let lanes = part["pictures"][0]["lanes"].as_array().unwrap().iter();
    let lanes: Vec<&str> = lanes.map(|lane| lane["name"].as_str().unwrap()).collect();
    assert_eq!(lanes, ["redis 1", "redis 2", "redis 3", "first buyer", "second buyer"]);
}

/// So is a sale that was made in one step, with the ledger and the record that would tell of it.
#[tokio::test]
#[ignore = "slow"]
async fn failover_loses_an_unreplicated_sale() {
    let part = passed("atomic").await;
    assert_eq!(part["locks"], json!({ "atomic": "sold_twice" }));
    let audit = &part["evidence"][0]["audit"];
    assert_eq!((&audit["ok"], &audit["sold"]), (&json!(true), &json!(1)), "{part:#}");
    assert!(audit["gaps"][0].as_str().unwrap().contains("may be missing"), "{part:#}");
}

//! `locklab check` on locks with one bug each: a bug fails its own trial and no other, and correct
//! locks fail none.

use crate::support::{
    binary,
    check_command::{MISTAKES, check, handwritten, having, results},
};

async fn assert_fails(lock: &str, ttl_ms: u32, flags: &[&str], trials: &[&str]) {
    let results = results(MISTAKES, flags, &handwritten(lock, ttl_ms)).await;
    assert_eq!(having(&results, &["fail"]), trials, "{lock}: {results:#?}");
}

/// Leases are pinned in these trials, so a long one costs no time.
const LONG: u32 = 30_000;

macro_rules! planted {
    ($($(#[$attribute:meta])* $lock:ident: $trial:literal,)*) => {$(
        #[tokio::test]
        $(#[$attribute])*
        async fn $lock() {
            assert_fails(stringify!($lock), LONG, &[], &[$trial]).await;
        }
    )*};
}

planted! {
    releases_wrong_key: "release",
    result_ignored: "held",
    exists_then_set: "race",
    fails_open: "down",
    setnx_then_expire: "crash",
    #[ignore = "slow"] fails_open_when_refused: "down",
    #[ignore = "slow"] loser_extends: "crash",
    #[ignore = "slow"] loser_releases: "held",
    #[ignore = "slow"] result_ignored_after_retries: "held",
    #[ignore = "slow"] del_without_owner: "late-release",
    #[ignore = "slow"] get_then_del: "late-release",
    #[ignore = "slow"] shared_owner: "late-release",
}

#[tokio::test]
#[ignore = "slow"]
async fn unusual_but_correct_locks_pass() {
    let waiters = ["waits_forever", "spins", "waits_for_message 2", "waits_for_message 3"];
    for lock in
        waiters.into_iter().chain(["reconnects_forever", "watch_multi", "waiters_repair_ttl"])
    {
        assert_fails(lock, LONG, &["--patience=1s"], &[]).await;
    }
    assert_fails("repairs_ttl_when_giving_up", LONG, &[], &[]).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn an_expiry_in_the_value_needs_the_ttl_flag_and_passes() {
    let worker = handwritten("timestamp_in_value", 4_000);
    let output = binary::output(check(&["--only=crash"], &worker)).await;
    let card = binary::text(&output.stdout);
    assert!(output.status.code() == Some(2) && card.contains("--ttl"), "{card}");
    assert_fails("timestamp_in_value", 4_000, &["--ttl=4s"], &[]).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_trial_whose_fault_was_not_injected_is_not_measured() {
    let cases = [("http_timeout_after_retries", "held"), ("never_expires", "late-release")];
    for (lock, trial) in cases {
        let flags = ["--json", "--ttl=1s", "--only", trial];
        let output = binary::output(check(&flags, &handwritten(lock, LONG))).await;
        let (code, report) = binary::read(&output);
        let results = binary::list(&report["parts"][0], "evidence");
        let result = results.iter().find(|result| result["trial"] == trial).unwrap();
        assert!(code == 2 && result["verdict"] == "not_measured", "{lock}: {report:#}");
    }
}

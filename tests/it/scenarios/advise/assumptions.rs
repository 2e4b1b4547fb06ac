//! `locklab advise` names each default that stands in for a missing flag.

use super::cases;
use crate::support::binary::{read, text};

/// The paragraph "Assumed" of the summary, on one line. Empty if there is none.
async fn assumed(line: &str) -> String {
    let printed = text(&cases::advise(line).await.stdout);
    assert!(printed.lines().count() <= 25, "{line}: {printed}");
    let (top, _) = printed.split_once("\n\n").unwrap_or_else(|| panic!("{line}: {printed}"));
    top.split_once("\nAssumed: ").map(|(_, it)| it.replace('\n', " ")).unwrap_or_default()
}

/// Leaves out each flag of each leaf in turn.
#[tokio::test]
#[ignore = "slow"]
async fn every_missing_flag_is_named() {
    for decision in cases::all() {
        let command = decision.command();
        let complete = assumed(&command).await;
        for input in &decision.inputs {
            let default = format!("--{} {}", input.flag, input.value);
            assert!(complete.contains(&default), "{command}");
        }
        let flags: Vec<&str> = command.split(" --").collect();
        // Without the first flag, there is no advice.
        for flag in &flags[2..] {
            let name = format!("`--{}", flag.split(' ').next().unwrap());
            assert!(!complete.contains(&name), "{command}: {complete}");
            let line = command.replace(&format!(" --{flag}"), "");
            assert!(assumed(&line).await.contains(&name), "{line} does not name {name}");
        }
    }
}

#[tokio::test]
async fn work_without_its_place_is_not_dropped() {
    for stock in ["postgres", "mysql", "redis", "redis --survive-failover yes"] {
        let line = format!("locklab advise --protect stock-in-{stock} --work 300ms");
        let (_, report) = read(&cases::advise(&format!("{line} --json")).await);
        for shown in [assumed(&line).await, report["answer"].to_string()] {
            assert!(shown.contains("Your 300 ms of work runs after the sale"), "{line}: {shown}");
            assert!(shown.contains("payment, add `--between payment`"), "{line}: {shown}");
        }
        let stated = assumed(&format!("{line} --between nothing")).await;
        assert!(!stated.contains("--between"), "{line}: {stated}");
    }
}

//! The state of an embedded ensemble, which `partition` waits for before each fault.

use futures_util::future::join_all;
use locklab_embedded::zookeeper::{are_in_sync, leads, start};
use nix::sys::signal::Signal;

use crate::support::{
    cpu_budget::{Share, reserve},
    polling::until,
};

#[tokio::test]
#[ignore = "slow"]
async fn servers_are_in_sync_only_if_all_others_follow_a_leader() {
    let _cpu = reserve(Share::Core).await;
    let servers = start(3).await.unwrap();
    let mut all = Vec::from_iter(&servers);
    until("three servers are in sync", async || are_in_sync(&all).await).await;
    let roles = join_all(servers.iter().map(leads)).await;
    all.swap(0, roles.iter().position(|leads| *leads).unwrap());
    assert!(!are_in_sync(&all[1..]).await, "neither of them leads");

    all[2].signal(Signal::SIGKILL).unwrap();
    all[2].ended().await;
    assert!(!are_in_sync(&all).await, "one is down");
    until("the other two are in sync", async || are_in_sync(&all[..2]).await).await;
}

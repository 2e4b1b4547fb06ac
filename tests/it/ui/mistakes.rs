//! The pages name a misused lock, and do not blame the strategy.

use serde_json::json;

use crate::support::{binary::list, locklab_server::Server};

#[tokio::test]
async fn strategies_list_their_mistakes() {
    let reply = Server::start(&[]).get("/strategies").await.json;
    let mistakes = |name: &str| {
        &list(&reply, "strategies").iter().find(|it| it["name"] == name).unwrap()["mistakes"]
    };
    let all = ["fail-open", "read-before-lock", "early-release", "wrong-key", "get-then-set"];
    assert_eq!(*mistakes("safe"), json!(all));
    assert_eq!(*mistakes("etcd"), json!(all[..4]));
    assert_eq!(*mistakes("atomic"), json!([]));
}

//! Reads which strategies a server reports as available, and why the others are not.

use serde_json::Value;

use crate::support::{binary::list, locklab_server::Server, polling::until};

impl Server {
    /// What `/strategies` says of one of them.
    pub async fn strategy(&self, name: &str) -> Value {
        let strategies = self.get("/strategies").await.json;
        let mut rows = list(&strategies, "strategies").iter().chain(list(&strategies, "added"));
        rows.find(|row| row["name"] == name).unwrap().clone()
    }

    /// What `/readyz` says of the server that metrics and alerts call so; null if it does not.
    pub async fn backend(&self, name: &str) -> Value {
        let ready = self.get("/readyz").await.json;
        let found = list(&ready, "backends").iter().find(|it| it["name"] == name);
        found.cloned().unwrap_or_default()
    }

    /// Why a strategy is unavailable, checked for leaked passwords; empty if it is available.
    pub async fn unavailable_reason(&self, strategy: &str) -> String {
        let row = self.strategy(strategy).await;
        assert_eq!(row["available"], row["reason"].is_null(), "{row}");
        let reason = row["reason"].as_str().unwrap_or_default();
        assert!(!reason.contains("hunter2"), "{reason}");
        reason.to_owned()
    }

    /// Waits until a strategy is unavailable for this reason.
    pub async fn wait_for_reason(&self, strategy: &str, reason: &str) {
        until(reason, async || self.unavailable_reason(strategy).await.contains(reason)).await;
    }

    /// Waits until a strategy cannot be used, and gives the reason.
    pub async fn wait_until_unavailable(&self, strategy: &str) -> String {
        let mut reason = String::new();
        until(&format!("{strategy} cannot be used"), async || {
            reason = self.unavailable_reason(strategy).await;
            !reason.is_empty()
        })
        .await;
        reason
    }

    /// Waits until a strategy can be used.
    pub async fn wait_until_available(&self, strategy: &str) {
        let is_available = async || self.unavailable_reason(strategy).await.is_empty();
        until(&format!("{strategy} can be used"), is_available).await;
    }

    /// Waits until this purchase succeeds.
    pub async fn wait_for_sale(&self, path: &str) {
        until(path, async || self.post(path).await.json["outcome"] == "sold").await;
    }
}

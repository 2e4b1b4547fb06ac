//! Purchases with an idempotency key.

use crate::support::locklab_server::{Reply, Server};

/// Sends a purchase with an idempotency key.
pub async fn buy(server: &Server, query: &str, key: &str) -> Reply {
    server.post_with_key(&format!("/purchase?{query}"), key).await
}

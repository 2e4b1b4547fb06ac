//! Makes purchases overlap, however slowly they arrive.

use crate::support::{
    held_purchase::hold_at,
    locklab_server::{Reply, Server},
};

impl Server {
    /// Like `race`, for purchases without a lock: all read the stock before any writes it.
    pub async fn race_overlapping(&self, buyers: u32, query: &str) -> Vec<Reply> {
        let query = format!("{query}&{}", hold_at("work"));
        self.in_lockstep(buyers, 1, self.race(buyers as usize, &query)).await
    }
}

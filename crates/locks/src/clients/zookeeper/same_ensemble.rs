//! Detects a standalone server in a list of hosts that should form one ensemble. It would grant
//! locks independently of the others, and a client could reach either.

use std::{collections::HashMap, net::SocketAddr, sync::atomic::Ordering};

use futures_util::future::join_all;
use tokio::{
    net::lookup_host,
    time::{self, Duration, Instant},
};

use super::{options::EnsembleConnector, version::srvr};
use crate::clients::status::ServerStatus;

/// How often the servers are polled.
const CHECK_INTERVAL: Duration = Duration::from_secs(30);
/// The longest wait for the answer of a server.
const CHECK_TIMEOUT: Duration = Duration::from_secs(5);
/// The timeout of the check before a new session is used. Short, because one silent server delays
/// every caller.
const FIRST_CHECK_TIMEOUT: Duration = Duration::from_secs(1);
/// What a standalone server reports.
const STANDALONE_MODE: &str = "Mode: standalone";
/// Why such servers cannot be used, and what to do.
const SEPARATE_ENSEMBLES: &str = "one of the listed servers is not part of an ensemble (`Mode: standalone`). It \
    could grant a lock that the other servers have already granted. List only that server, or \
    list only servers from one ensemble";

impl EnsembleConnector {
    /// What servers are that answer, and that let us create locks.
    pub(super) fn status(&self) -> ServerStatus {
        match self.are_separate.load(Ordering::Relaxed) {
            true => ServerStatus::Unfit(SEPARATE_ENSEMBLES.into()),
            false => ServerStatus::Fit,
        }
    }

    /// Periodically checks for a standalone server. Never returns.
    pub(super) async fn watch(&self) {
        loop {
            self.are_separate
                .store(self.has_standalone_server(CHECK_TIMEOUT).await, Ordering::Relaxed);
            time::sleep(CHECK_INTERVAL).await;
        }
    }

    /// Queries the servers before a new session is used: they may have come up since the last
    /// check.
    pub(super) async fn check_ensemble(&self) {
        if self.has_standalone_server(FIRST_CHECK_TIMEOUT).await {
            self.are_separate.store(true, Ordering::Relaxed);
        }
    }

    /// Whether there are several servers, and one of them runs alone, whatever the others say. A
    /// server with several names is one server.
    async fn has_standalone_server(&self, max_wait: Duration) -> bool {
        let servers = self.servers().await.unwrap_or_default();
        if !servers.contains(',') {
            return false;
        }
        let until = Instant::now() + max_wait;
        let query = servers.split(',').map(|server| async move {
            let address = time::timeout_at(until, lookup_host(server)).await.ok()?.ok()?.next()?;
            let response = time::timeout_at(until, srvr(address)).await;
            Some((
                address,
                response.is_ok_and(|text| text.is_ok_and(|text| text.contains(STANDALONE_MODE))),
            ))
        });
        let found: HashMap<SocketAddr, bool> =
            join_all(query).await.into_iter().flatten().collect();
        found.len() > 1 && found.values().any(|is_standalone| *is_standalone)
    }
}

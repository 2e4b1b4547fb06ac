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
const PAUSE: Duration = Duration::from_secs(30);
/// The longest wait for the answer of a server.
const LOOK: Duration = Duration::from_secs(5);
/// The timeout of the check before a new session is used. Short, because one silent server delays
/// every caller.
const FIRST_LOOK: Duration = Duration::from_secs(1);
/// What a standalone server reports.
const ALONE: &str = "Mode: standalone";
/// Why such servers cannot be used, and what to do.
const WHY: &str = "one of the listed servers is not part of an ensemble (`Mode: standalone`). It \
    could grant a lock that the other servers have already granted. List only that server, or \
    list only servers from one ensemble";

impl EnsembleConnector {
    /// What servers are that answer, and that let us create locks.
    pub(super) fn status(&self) -> ServerStatus {
        match self.are_separate.load(Ordering::Relaxed) {
            true => ServerStatus::Unfit(WHY.into()),
            false => ServerStatus::Fit,
        }
    }

    /// Periodically checks for a standalone server. Never returns.
    pub(super) async fn watch(&self) {
        loop {
            self.are_separate.store(self.have_loner(LOOK).await, Ordering::Relaxed);
            time::sleep(PAUSE).await;
        }
    }

    /// Queries the servers before a new session is used: they may have come up since the last
    /// check.
    pub(super) async fn look(&self) {
        if self.have_loner(FIRST_LOOK).await {
            self.are_separate.store(true, Ordering::Relaxed);
        }
    }

    /// Whether there are several servers, and one of them runs alone, whatever the others say. A
    /// server with several names is one server.
    async fn have_loner(&self, patience: Duration) -> bool {
        let servers = self.servers().await.unwrap_or_default();
        if !servers.contains(',') {
            return false;
        }
        let until = Instant::now() + patience;
        let ask = servers.split(',').map(|server| async move {
            let address = time::timeout_at(until, lookup_host(server)).await.ok()?.ok()?.next()?;
            let answer = time::timeout_at(until, srvr(address)).await;
            Some((address, answer.is_ok_and(|said| said.is_ok_and(|said| said.contains(ALONE)))))
        });
        let found: HashMap<SocketAddr, bool> = join_all(ask).await.into_iter().flatten().collect();
        found.len() > 1 && found.values().any(|is_alone| *is_alone)
    }
}

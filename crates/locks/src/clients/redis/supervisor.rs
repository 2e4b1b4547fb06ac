//! The Redis supervisor: runs the health probe, and reconnects the shared connection after an
//! outage or a failover.

use std::sync::{Arc, atomic::Ordering};

use bb8_redis::bb8::Pool;
use parking_lot::Mutex;
use tokio::time::{Duration, Instant};

use super::{
    cluster::Role,
    connector::RedisConnection,
    pool::ConnectionManager,
    probe::{ProbeResult, RequiredCommand, check_acl, probe},
};
use crate::clients::{
    client_state::{ClientState, DENIED_BACKOFF_MAX},
    status::ServerStatus,
};

/// How often to check whether the address still leads to the same server: the server that it led to
/// before may keep responding forever.
const ADDRESS_INTERVAL: Duration = Duration::from_secs(10);

pub(super) struct Supervisor {
    pub(super) manager: ConnectionManager,
    /// The pools of all other connections.
    pub(super) pools: Vec<Pool<ConnectionManager>>,
    /// The probe key: never used by a lock, but covered by the same ACL.
    pub(super) probe_key: Arc<Mutex<String>>,
    pub(super) rights: Vec<RequiredCommand>,
    /// Optional commands, which only some callers send.
    pub(super) optional_commands: &'static [RequiredCommand],
    /// How many replicas the server must have.
    pub(super) replicas: u32,
    /// When it was last checked where the address leads.
    pub(super) resolved_at: Instant,
    pub(super) role: Role,
}

impl Supervisor {
    /// Runs until every client is dropped.
    pub(super) async fn run(mut self) {
        let connect = Arc::clone(&self.manager.connector.connect);
        let mut moved = connect.moved();
        loop {
            let keep_running = tokio::select! {
                biased;
                keep_running = self.manager.client_state.wait_for_next_probe() => keep_running,
                () = &mut moved => {
                    self.manager.has_moved.store(true, Ordering::Relaxed);
                    moved = connect.moved();
                    true
                }
            };
            if !keep_running {
                break;
            }
            self.probe().await;
        }
    }

    /// Probes the server, reconnecting if needed, and publishes its status.
    pub(super) async fn probe(&mut self) {
        let probed = self.check_server().await;
        let mut status = self.role.prefix_status(probed);
        let shared = u32::from(self.manager.shared.read().is_some());
        let mut others = Vec::new();
        if let Role::ClusterEntry(cluster) = &self.role {
            if shared > 0 {
                let cluster_status = cluster.check_primaries().await;
                status = if status.is_healthy() { cluster_status } else { status };
            }
            others = cluster.pools();
        }
        let states = self.pools.iter().chain(&others).map(Pool::state);
        let (all, idle) = states.fold((shared, shared), |(all, idle), state| {
            (all + state.connections, idle + state.idle_connections)
        });
        self.manager.client_state.metrics.pool_connections(all - idle, idle);
        self.manager.client_state.publish_status(status);
    }

    /// Stays with the present server while that is the right one, and the address leads to no
    /// other. If the server has gone or was demoted, the same address may lead to its successor.
    async fn check_server(&mut self) -> ServerStatus {
        let shared = self.manager.shared.read().clone();
        let Some(link) = shared else { return self.reconnect().await };
        let probed = self.probe_link(&link).await;
        if !probed.keep_connection {
            if let ServerStatus::Away(_) = probed.status {
                // Others would keep waiting for a reply, and what they have sent might still
                // arrive.
                link.reset();
            }
            self.manager.shared.set(None);
            return self.reconnect().await;
        }
        let has_moved = self.manager.has_moved.swap(false, Ordering::Relaxed);
        let is_refused = self.manager.refusal().is_some();
        let interval = if is_refused { DENIED_BACKOFF_MAX } else { ADDRESS_INTERVAL };
        if has_moved || self.resolved_at.elapsed() >= interval {
            self.resolved_at = Instant::now();
            // Once, as requests may keep using an old primary meanwhile. If the address cannot be
            // reached now, that is no reason to leave a server that responds.
            let connected = self
                .manager
                .open_checked(self.manager.connector.link(), RedisConnection::server)
                .await
                .map(drop);
            if self.manager.has_moved.swap(false, Ordering::Relaxed) {
                self.manager.shared.set(None);
                return self.reconnect().await;
            }
            // If a move was reported, the next probe retries.
            self.manager.has_moved.store(has_moved && connected.is_err(), Ordering::Relaxed);
        }
        self.record_probe(probed).await
    }

    async fn probe_link(&self, link: &RedisConnection) -> ProbeResult {
        let key = self.probe_key.lock().clone();
        probe(link, &self.role, &key, self.replicas).await
    }

    /// Connects to the server that the address leads to now.
    async fn reconnect(&mut self) -> ServerStatus {
        self.resolved_at = Instant::now();
        self.manager.client_state.needs_full_check.store(true, Ordering::Relaxed);
        let link = match self.manager.connector.link().await {
            Ok(link) => link,
            Err(reason) => return reason.into(),
        };
        let probed = self.probe_link(&link).await;
        if !probed.keep_connection {
            return self.record_probe(probed).await;
        }
        // The home of a cluster also has a client of its own among the primaries.
        if let Some(policy) = &probed.policy
            && !matches!(self.role, Role::ClusterEntry(_))
        {
            let backend = self.manager.client_state.name();
            tracing::warn!(
                backend,
                policy,
                "this Redis may evict keys, which could delete a held lock. Set maxmemory-policy \
                 noeviction"
            );
        }
        let status = self.record_probe(probed).await;
        // Publish the connection last: a caller that got it earlier would still see the server as
        // down.
        self.manager.shared.set(Some(link));
        for pool in self.pools.iter().filter(|pool| pool.state().idle_connections > 0) {
            // Taking a connection from the pool closes those that lead elsewhere.
            let pool = pool.clone();
            tokio::spawn(async move { pool.get().await.is_ok() });
        }
        status
    }

    async fn record_probe(&self, probed: ProbeResult) -> ServerStatus {
        let ClientState { metrics, needs_full_check, .. } = &*self.manager.client_state;
        // At the home of a cluster, another client counts the keys that are evicted.
        if let Some(evicted) = probed.evicted
            && !matches!(self.role, Role::ClusterEntry(_))
        {
            metrics.evicted(evicted);
        }
        metrics.full(probed.fullness);
        // There are metrics for the replicas of one primary: in a cluster, that is its home.
        if let (Some(metrics), Some(known)) = (&metrics.replication, &probed.replication)
            && !matches!(self.role, Role::Primary { .. })
        {
            metrics.found(known);
        }
        match probed.status {
            ServerStatus::Fit if !needs_full_check.swap(false, Ordering::Relaxed) => {
                ServerStatus::Fit
            }
            // If a command inside a script was denied, only the ACL check can name it.
            ServerStatus::Fit | ServerStatus::Refusing(_) => {
                let key = self.probe_key.lock().clone();
                let denied = check_acl(&self.manager.connector, &self.rights, &key).await;
                needs_full_check.store(!matches!(denied, Ok(None)), Ordering::Relaxed);
                if let Ok(None) = denied {
                    self.check_optional_commands(&key).await;
                }
                match denied {
                    Ok(Some(reason)) => ServerStatus::Refusing(reason.into()),
                    // If the ACL check got no reply, the next probe repeats it.
                    Ok(None) | Err(_) => probed.status,
                }
            }
            ServerStatus::Away(_) | ServerStatus::Unfit(_) => probed.status,
        }
    }

    async fn check_optional_commands(&self, key: &str) {
        let mut denied = Vec::new();
        for command in self.optional_commands {
            if let Ok(Some(reason)) = check_acl(&self.manager.connector, &[*command], key).await {
                denied.push((command.0, reason.into()));
            }
        }
        *self.manager.denied.lock() = denied;
    }
}

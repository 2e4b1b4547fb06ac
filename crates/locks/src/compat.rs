//! Items that exist only so that programs written against earlier releases compile.
//!
//! They are deprecated only under Clippy, so Locklab cannot call them, and others get no warning.
#![cfg_attr(clippy, deprecated = "kept only for compatibility")]

#[cfg(any(feature = "mysql", feature = "postgres", feature = "redis"))]
pub use crate::lock::constructors as ready;
#[cfg(feature = "etcd")]
pub use crate::lock::etcd::EtcdLock as LeaseKey;
#[cfg(feature = "mysql")]
pub use crate::lock::mysql_lock::MySqlNamedLock as Named;
#[cfg(feature = "zookeeper")]
pub use crate::lock::zookeeper::ZooKeeperLock as SessionNode;
pub use crate::{
    clients as wires,
    clients::{metrics::BackendKind as Wire, status as standing, status::ServerStatus as Standing},
    lease::{
        manager as keeper,
        manager::{LeaseOptions as Wish, LockManager as Keeper},
        release::OrphanCause as Cause,
    },
    lock::{ReleaseOutcome as Release, WaitLimit as Queueing, holders::Expiry as Ends},
    metrics as measure,
    metrics::GaugeGuard as Raised,
    random::RandomSource as Source,
    token::OwnerToken as Token,
    wait::{
        RetryOptions as Patience, RetryOutcome as Tried, RetryPolicy as Policy, fifo as line,
        fifo::{FifoPermit as Turn, FifoQueues as Lines},
    },
};
#[cfg(feature = "sql")]
pub use crate::{
    clients::sql::Requirements as Needs,
    lock::{
        sql_session as sessions,
        sql_session::{SessionHolder as Seen, SessionLockSql as Words},
    },
};
#[cfg(feature = "redis")]
pub use crate::{
    clients::{
        redis::{
            DedicatedConnection as Exclusive, RequiredCommand as Right, ScriptCall as Call,
            Subscriber as Wakeups,
        },
        redlock::RedlockClient as Nodes,
    },
    lock::safe::KeyLockVariant as Variant,
};

use std::{sync::Arc, time::Duration};

use crate::{
    BackendError, Lease, LeaseOptions, LockManager, Locks, Name, RetryOptions,
    clients::{
        metrics::{BackendKind, BackendMetrics},
        status::ServerStatus,
    },
    fault::Faults,
    lease::{
        metrics::LeaseMetrics,
        release::{OrphanCause, ReleaseQueue},
    },
    lock::{Lock, WaitLimit},
    random::RandomSource,
    step::Step,
    wait::RetryOutcome,
};

#[doc(hidden)]
impl BackendError {
    pub fn is_passing(&self) -> bool {
        self.is_transient()
    }

    pub fn into_undone(self) -> Self {
        self.into_not_executed()
    }
}

#[doc(hidden)]
impl BackendMetrics {
    pub fn silent(kind: BackendKind, name: &'static str) -> Arc<Self> {
        Self::noop(kind, name)
    }
}

#[doc(hidden)]
impl Faults {
    pub async fn strike(&self, step: Step) -> Result<(), BackendError> {
        self.inject(step).await
    }
}

#[doc(hidden)]
impl Lease {
    pub fn hand_over(&mut self, cause: OrphanCause) {
        self.release_in_background(cause);
    }

    pub fn forgone(&self) -> Option<&str> {
        self.degraded_reason()
    }
}

#[doc(hidden)]
impl LeaseMetrics {
    pub fn silent() -> Self {
        Self::noop()
    }
}

#[doc(hidden)]
impl LeaseOptions {
    pub fn lasting(ttl: Duration) -> Self {
        Self::with_ttl(ttl)
    }
}

#[doc(hidden)]
impl LockManager {
    pub async fn contend<'a, T, E, F: Future<Output = Result<Option<T>, E>>>(
        &self,
        name: &Name,
        retry_options: &'a RetryOptions,
        attempt: impl FnMut(Option<WaitLimit<'a>>) -> F,
    ) -> RetryOutcome<T, E> {
        self.retry_until_acquired(name, retry_options, attempt).await
    }

    pub fn drawing_from(self, source: RandomSource) -> Self {
        self.with_random_source(source)
    }

    pub fn silent(lock: impl Lock + 'static, releases: ReleaseQueue) -> Self {
        Self::without_metrics(lock, releases)
    }
}

#[doc(hidden)]
impl Locks {
    pub fn keeper(&self) -> &LockManager {
        self.manager()
    }
}

#[doc(hidden)]
impl ServerStatus {
    pub fn is_fit(&self) -> bool {
        self.is_healthy()
    }
}

#[cfg(any(feature = "etcd", feature = "redis", feature = "sql", feature = "zookeeper"))]
#[doc(hidden)]
impl crate::clients::health::Health {
    pub fn standing(&self) -> ServerStatus {
        self.status()
    }
}

#[cfg(feature = "etcd")]
#[doc(hidden)]
impl crate::clients::etcd::EtcdClient {
    pub fn fit(&self) -> Result<(), BackendError> {
        self.ensure_healthy()
    }

    pub async fn found<T, F: Future<Output = Result<T, etcd_client::Error>>>(
        &self,
        op: crate::clients::metrics::Op,
        send: impl Fn(etcd_client::Client) -> F,
    ) -> Result<Option<T>, BackendError> {
        self.command_or_not_found(op, send).await
    }
}

#[cfg(feature = "redis")]
#[doc(hidden)]
impl crate::clients::redis::RedisClient {
    pub fn fit(&self, name: &str) -> Result<(), BackendError> {
        self.ensure_healthy(name)
    }

    pub fn wakeups(&self) -> &crate::clients::redis::Subscriber {
        self.subscriber()
    }
}

#[cfg(feature = "sql")]
#[doc(hidden)]
impl crate::clients::sql::SqlClient {
    pub fn session_aside(
        self: &Arc<Self>,
    ) -> futures_util::future::BoxFuture<'_, Result<crate::clients::sql::Session, BackendError>>
    {
        self.admin_session()
    }
}

#[cfg(feature = "zookeeper")]
#[doc(hidden)]
impl crate::clients::zookeeper::ZooKeeperClient {
    pub async fn found<T>(
        &self,
        op: crate::clients::metrics::Op,
        session: &zookeeper_client::Client,
        send: impl AsyncFnOnce(&zookeeper_client::Client) -> Result<T, zookeeper_client::Error>,
    ) -> Result<Option<T>, BackendError> {
        self.command_or_not_found(op, session, send).await
    }
}

//! Primary discovery through Sentinel ("High availability with Redis Sentinel"): every new
//! connection first asks the Sentinels for the current primary.
//!
//! During a failover, the leading Sentinel reports the old primary in `SENTINEL MASTER` until the
//! replicas are reconfigured. So the address comes from `GET-MASTER-ADDR-BY-NAME`, as the "Sentinel
//! client spec" says, and only the config epoch from `MASTER`.
//!
//! The Sentinel client of the `redis` crate (1.8) trusts the first Sentinel that answers, whatever
//! its config epoch, and does not watch `+switch-master`. After a partition, it can stay with the
//! old primary, which still grants locks.

use std::{collections::HashMap, io, sync::Arc};

use async_trait::async_trait;
use futures_util::{
    StreamExt,
    future::{join_all, select_all},
};
use parking_lot::Mutex;
use redis::{
    AsyncConnectionConfig, RedisConnectionInfo, RedisError, RedisResult, Value,
    aio::{MultiplexedConnection, PubSub, PubSubSink, PubSubStream},
};
use tokio::time::{self, Duration};
use tokio_util::task::AbortOnDropHandle;

use super::{
    connector::{Connect, Host, Stream, Tcp, TlsContext, with_timeout},
    errors,
    handshake::{ConnectError, TLS_REQUIRED},
};
use crate::clients::{backend_timeout::backend_timeout, idle_check::IDLE_AFTER, tls};

/// How long a Sentinel may take to answer, unless commands may take long. One that does not answer
/// must not keep us from the primary that the others name.
const QUERY_TIMEOUT_MIN: Duration = Duration::from_millis(300);
/// The delay before resubscribing to an unreachable Sentinel.
const RESUBSCRIBE_DELAY: Duration = Duration::from_secs(1);
/// The delay before retrying a Sentinel that denied the subscription.
const DENIED_BACKOFF: Duration = Duration::from_secs(30);
/// The channel on which a Sentinel announces a new primary.
const SWITCH_MASTER_CHANNEL: &str = "+switch-master";

pub(super) struct Sentinels {
    pub(super) hosts: Vec<Host>,
    /// The name that the Sentinels have for the primary and its replicas.
    pub(super) service: String,
    /// The user and the password, for Sentinels that ask for them.
    pub(super) connection_info: RedisConnectionInfo,
    /// The longest wait for the reply to a command.
    pub(super) timeout: Duration,
    pub(super) tls: Option<Arc<TlsContext>>,
    /// The primary that they have named for the last connection.
    pub(super) named: Mutex<Option<Host>>,
}

struct Primary {
    host: Host,
    /// The number of the failover that made it the primary.
    epoch: u64,
}

impl Sentinels {
    async fn open_stream(&self, host: &Host) -> io::Result<Box<dyn Stream>> {
        Tcp { host: host.clone(), tls: self.tls.clone() }.connect().await
    }

    /// Asks one Sentinel. `None`: it does not know the service.
    async fn query_primary(&self, host: &Host) -> Result<Option<Primary>, ConnectError> {
        let stream = self.open_stream(host).await?;
        let anonymous = RedisConnectionInfo::default();
        let config = AsyncConnectionConfig::new();
        let (mut sentinel, driver) =
            MultiplexedConnection::new_with_config(&anonymous, stream, config).await?;
        let _driver = AbortOnDropHandle::new(tokio::spawn(driver));
        let mut address = redis::cmd("SENTINEL");
        address.arg("GET-MASTER-ADDR-BY-NAME").arg(&self.service);
        let mut reply = address.query_async::<Option<Host>>(&mut sentinel).await;
        if let Some(password) = self.connection_info.password()
            && reply.as_ref().is_err_and(|error| error.code() == Some("NOAUTH"))
        {
            let mut auth = redis::cmd("AUTH");
            auth.arg(self.connection_info.username()).arg(password);
            let () = auth.query_async(&mut sentinel).await?;
            reply = address.query_async(&mut sentinel).await;
        }
        let Some(host) = reply? else { return Ok(None) };
        let mut master = redis::cmd("SENTINEL");
        master.arg("MASTER").arg(&self.service);
        // Without permission for this command, all Sentinels count as equally up to date.
        let info = master.query_async::<HashMap<String, String>>(&mut sentinel).await;
        let epoch = info.ok().and_then(|info| info.get("config-epoch")?.parse().ok());
        Ok(Some(Primary { host, epoch: epoch.unwrap_or_default() }))
    }

    /// How long each Sentinel may take.
    fn query_timeout(&self) -> Duration {
        QUERY_TIMEOUT_MIN.max(self.timeout / 2)
    }

    /// Whether the Sentinels expect TLS where we do not speak it.
    async fn require_tls(&self) -> bool {
        let queries = self.hosts.iter().map(|host| async {
            let Ok(stream) = self.open_stream(host).await else { return false };
            tls::server_speaks_tls(stream).await
        });
        let queries = backend_timeout(self.query_timeout(), join_all(queries)).await;
        self.tls.is_none() && queries.is_ok_and(|speak| speak.contains(&true))
    }

    /// The primary by the Sentinel that knows of the latest failover: another one may have been cut
    /// off, and still name the primary before.
    async fn primary(&self) -> io::Result<Primary> {
        let queries = self
            .hosts
            .iter()
            .map(|host| with_timeout(self.query_timeout(), self.query_primary(host)));
        let replies = join_all(queries).await;
        let refusal = replies.iter().find_map(|reply| match reply {
            Ok(_) | Err(ConnectError::Away(_)) => None,
            Err(reason) => Some(reason.clone()),
        });
        let has_answered = replies.iter().any(Result::is_ok);
        let latest = replies.into_iter().flatten().flatten().max_by_key(|primary| primary.epoch);
        if let Some(latest) = latest {
            return Ok(latest);
        }
        Err(match refusal {
            // A rejection says what to do.
            Some(reason) => io::Error::other(reason),
            None if has_answered => {
                let reason = format!(
                    "no Sentinel monitors the service {:?}. Check the service name",
                    self.service
                );
                io::Error::other(reason)
            }
            None if self.require_tls().await => {
                io::Error::other(ConnectError::Refused(TLS_REQUIRED.into()))
            }
            None => io::Error::new(io::ErrorKind::TimedOut, "no Sentinel is reachable"),
        })
    }

    /// Waits until this Sentinel announces a new primary.
    async fn wait_for_failover(&self, host: &Host) -> RedisResult<()> {
        // Many Sentinels have no password, and reject any.
        let subscription = match self.subscribe(host, &RedisConnectionInfo::default()).await {
            Err(error) if error.code() == Some("NOAUTH") => {
                self.subscribe(host, &self.connection_info).await
            }
            subscription => subscription,
        }?;
        let (sink, messages) = subscription.split();
        tokio::select! {
            biased;
            result = self.next_failover(messages) => result,
            error = self.heartbeat(sink) => Err(error),
        }
    }

    /// Pings until the connection fails. One that was silently dropped would never report that.
    async fn heartbeat(&self, mut sink: PubSubSink) -> RedisError {
        loop {
            time::sleep(IDLE_AFTER).await;
            match backend_timeout(self.query_timeout(), sink.ping::<Value>()).await {
                Err(elapsed) => return io::Error::from(elapsed).into(),
                Ok(Err(error)) if !errors::is_server_reply(&error) => return error,
                // The user may lack the permission to ping.
                Ok(_) => {}
            }
        }
    }

    async fn next_failover(&self, mut messages: PubSubStream) -> RedisResult<()> {
        while let Some(message) = messages.next().await {
            let text: String = message.get_payload()?;
            if text.split(' ').next() == Some(&self.service) {
                return Ok(());
            }
        }
        Err(io::Error::from(io::ErrorKind::ConnectionReset).into())
    }

    async fn subscribe(&self, host: &Host, login: &RedisConnectionInfo) -> RedisResult<PubSub> {
        let stream = backend_timeout(self.query_timeout(), self.open_stream(host)).await;
        let stream = stream.map_err(io::Error::from)??;
        let mut messages = PubSub::new(login, stream).await?;
        messages.subscribe(SWITCH_MASTER_CHANNEL).await?;
        Ok(messages)
    }
}

#[async_trait]
impl Connect for Sentinels {
    async fn connect(&self) -> io::Result<Box<dyn Stream>> {
        *self.named.lock() = None;
        let host = self.primary().await?.host;
        *self.named.lock() = Some(host.clone());
        self.open_stream(&host).await
    }

    fn named(&self) -> Option<String> {
        let named = self.named.lock();
        named.as_ref().map(|(host, port)| format!("the Sentinels announce {host}:{port}"))
    }

    async fn moved(&self) {
        // One of them may hang, or be cut off together with the former primary.
        let failovers = self.hosts.iter().map(|host| {
            Box::pin(async move {
                while let Err(error) = self.wait_for_failover(host).await {
                    // It would reject us again, and log that each time. Without its notifications,
                    // a new primary is found when the old one is gone, or after some seconds.
                    let is_refused = errors::is_server_reply(&error);
                    time::sleep(if is_refused { DENIED_BACKOFF } else { RESUBSCRIBE_DELAY }).await;
                }
            })
        });
        select_all(failovers).await;
    }
}

//! The testbed of `locklab nemesis`: embedded backends, each behind a proxy, and two Locklab
//! servers. It injects and heals the faults.

use std::{io, sync::Arc};

use futures_util::future::{join_all, try_join_all};
use hyper::Method;
use nix::sys::signal::Signal;
use serde_json::Value;
use strum::VariantArray;
use tokio::time::{self, Duration, Instant};

use super::{
    faults::{FaultAction, FaultEffect, ScheduledFault},
    http_buyer::TTL,
    lagging_replica::Standby,
    workload::Workload,
};
use crate::{
    ScenarioError,
    harness::faults::{
        faulty_server::{Node, ensemble},
        proxy::LinkMode,
    },
    partition::testbed::{NODE_TIMEOUT, NODES},
    poll,
};
use locklab_cli::{Config, FailureMode, FaultName};
use locklab_embedded::{
    Embedded,
    fake_clock::{self, Clock},
    locklab, mysql, postgres,
    redis::{RedisSpec, ask as command},
};
use locklab_lab::{
    Lab,
    http_client::{self, ask},
};
use locklab_shop::{
    backends::version::ServerVersion,
    strategy::{StrategyId, server::Backend},
};

/// The number of Locklab instances.
pub const LOCKLABS: usize = 2;
/// The ZooKeeper session timeout.
const SESSION: Duration = Duration::from_secs(2);
/// The interval of an action that is repeated during a fault.
const REPEAT_INTERVAL: Duration = Duration::from_millis(250);
/// The reason for skipping a fault whose backend is not running.
const UNUSED: &str = "no selected strategy uses the backend that this fault targets. Add such a \
    strategy with --lock";

/// All servers.
pub struct Testbed {
    nodes: Vec<(Backend, Vec<Node>)>,
    /// The replica that can replace the stock's Redis.
    standby: Option<Standby>,
    locklabs: Vec<Embedded>,
    pub versions: Vec<ServerVersion>,
    environment: Vec<(&'static str, String)>,
    /// The addresses and products that clients use.
    pub workload: Arc<Workload>,
}

impl Testbed {
    /// Starts the servers that these strategies need. Those that are not installed are left out,
    /// together with the strategies that need them, and are returned with the reason.
    pub async fn open(
        config: &Config,
        locks: &[StrategyId],
        faults: &[FaultName],
    ) -> Result<(Self, Vec<(Backend, String)>), ScenarioError> {
        let used_by =
            |lock: &StrategyId| [lock.definition().backend, lock.definition().store.into()];
        let is_needed = |backend: &Backend| {
            // Locklab itself needs the Redis of the stock.
            *backend == Backend::Redis || locks.iter().any(|lock| used_by(lock).contains(backend))
        };
        let backends = Backend::VARIANTS.iter().copied().filter(is_needed);
        let started = join_all(backends.map(async |backend| (backend, start(backend).await))).await;
        let mut nodes = Vec::new();
        let mut urls = Vec::new();
        let mut absent = Vec::new();
        for (backend, started) in started {
            match started {
                Ok((servers, url)) => {
                    urls.push((backend, url));
                    nodes.push((backend, servers));
                }
                Err(error) if backend == Backend::Redis => return Err(error),
                Err(error) => absent.push((backend, error.to_string())),
            }
        }
        let lacks = |lock: &StrategyId| absent.iter().any(|(it, _)| used_by(lock).contains(it));
        let locks: Vec<StrategyId> = locks.iter().copied().filter(|lock| !lacks(lock)).collect();
        if locks.is_empty() {
            let reasons: Vec<String> = absent.into_iter().map(|(_, reason)| reason).collect();
            return Err(ScenarioError::NotMeasured(reasons.join("; ")));
        }
        let mut workload = Workload::new(&locks)?;
        for (backend, servers) in &nodes {
            workload.ledger_rows.add(*backend, &servers[0].server()?.url())?;
        }
        let workload = Arc::new(workload);
        let mut config = config.with_servers(&urls);
        config.redlock_timeout = NODE_TIMEOUT;
        config.redlock_restart_delay = 2 * TTL;
        config.zookeeper_session_timeout = SESSION;
        config.log = Some("error".to_owned());
        config.stock = 0;
        let lab = Lab::open(&config).await?;
        let versions = lab.backends().versions().await;
        lab.close().await;
        let environment = config.environment();
        let redis = nodes.iter().find(|(backend, _)| *backend == Backend::Redis);
        let standby = match redis.and_then(|(_, nodes)| nodes.first()) {
            Some(redis) if faults.contains(&FaultName::RedisFailover) => {
                Some(Standby::start(redis).await?)
            }
            _ => None,
        };
        let mut testbed =
            Self { nodes, standby, locklabs: Vec::new(), versions, environment, workload };
        for at in 0..LOCKLABS {
            let server = testbed.start_locklab(at).await?;
            testbed.workload.servers.write().push(server.address());
            testbed.locklabs.push(server);
        }
        Ok((testbed, absent))
    }

    /// Starts the Locklab instance with this index. The last one finds Redis through the Sentinels,
    /// if there are any.
    async fn start_locklab(&self, at: usize) -> Result<Embedded, ScenarioError> {
        let mut environment = self.environment.clone();
        if let Some(standby) = self.standby.as_ref().filter(|_| at == LOCKLABS - 1) {
            environment.push(("REDIS_URL", standby.url.clone()));
        }
        let is_ready = async |at| http_client::check(at).await.is_ok();
        Ok(locklab::start(&environment, is_ready).await?)
    }

    /// Waits until every Locklab instance reports that a strategy is available.
    pub async fn until_available(&self, lock: StrategyId) -> Result<(), ScenarioError> {
        let name = lock.name();
        for server in &self.locklabs {
            poll(&format!("`{name}` is available"), async || {
                let reply = ask(server.address(), Method::GET, "/strategies").await;
                let (_, body) = reply.map_err(io::Error::other)?;
                let reply: Value = serde_json::from_slice(&body).map_err(io::Error::other)?;
                let list = if lock.is_added() { "added" } else { "strategies" };
                let mut strategies = reply[list].as_array().into_iter().flatten();
                let is_there = strategies.any(|it| it["name"] == name && it["available"] == true);
                Ok(is_there.then_some(()))
            })
            .await?;
        }
        Ok(())
    }

    /// Why a fault cannot be injected here, and whether that is a setup error.
    pub fn unavailable_reason(&self, name: FaultName) -> Option<(&'static str, bool)> {
        let effect = FaultEffect::of(name);
        let server = effect.server?;
        let Some((_, nodes)) = self.nodes.iter().find(|(it, _)| *it == server) else {
            return Some((UNUSED, false));
        };
        let has_clock = nodes.iter().any(|node| node.clock.is_some());
        (matches!(effect.action, FaultAction::StepClock(_)) && !has_clock)
            .then_some((fake_clock::MISSING, true))
    }

    /// Injects a fault, and heals it when its time is up.
    pub async fn inject(&mut self, scheduled: &ScheduledFault) -> Result<(), ScenarioError> {
        let ScheduledFault { name, victim, length } = *scheduled;
        let effect = FaultEffect::of(name);
        let deadline = Instant::now() + length;
        let Some(backend) = effect.server else {
            return self.take_down_instances(effect.action, victim, deadline).await;
        };
        let Some((_, nodes)) = self.nodes.iter_mut().find(|(it, _)| *it == backend) else {
            return Err(ScenarioError::NotMeasured(format!(
                "cannot inject `{}`, because its backend is not running",
                name.name()
            )));
        };
        match effect.action {
            FaultAction::TakeDown(max, how) => {
                for at in victims(victim, max, nodes.len()) {
                    nodes[at].take_down(how).await?;
                }
            }
            FaultAction::Pass(passes) => {
                try_join_all(nodes.iter().map(|node| node.set_mode(passes))).await?;
            }
            FaultAction::Pause => {
                let ms = length.as_millis().to_string();
                command::<()>(nodes[0].server()?, &["CLIENT", "PAUSE", &ms, "ALL"]).await?;
            }
            FaultAction::Sleep => {
                let seconds = length.as_secs_f64().to_string();
                command::<()>(nodes[0].server()?, &["DEBUG", "SLEEP", &seconds]).await?;
            }
            FaultAction::Command(args, []) => {
                repeat_until(deadline, async || command::<()>(nodes[0].server()?, args).await)
                    .await?;
            }
            FaultAction::Command(first, _) => command::<()>(nodes[0].server()?, first).await?,
            FaultAction::EndSessions => {
                let server = nodes[0].server()?;
                repeat_until(deadline, async || match backend {
                    Backend::Postgres => postgres::end_sessions(server).await,
                    _ => mysql::end_sessions(server).await,
                })
                .await?;
            }
            FaultAction::Crash => postgres::crash(nodes[0].server()?)?,
            #[cfg(feature = "etcd")]
            FaultAction::Alarm => locklab_embedded::etcd::alarm(nodes[0].server()?, true).await?,
            // Without etcd, the function has returned already.
            #[cfg(not(feature = "etcd"))]
            FaultAction::Alarm => {}
            FaultAction::StepClock(by) => nodes
                .iter_mut()
                .filter_map(|node| node.clock.as_mut())
                .try_for_each(|clock| clock.step(by))?,
            FaultAction::FailOver => {
                if let Some(standby) = &self.standby {
                    standby.take_over(&nodes[0], deadline).await?;
                }
            }
        }
        time::sleep_until(deadline).await;
        match effect.action {
            FaultAction::TakeDown(max, how) => {
                for at in victims(victim, max, nodes.len()) {
                    nodes[at].recover(how).await?;
                }
            }
            FaultAction::Pass(_) => {
                try_join_all(nodes.iter().map(|node| node.set_mode(LinkMode::All))).await?;
            }
            FaultAction::Command(_, last) if !last.is_empty() => {
                command::<()>(nodes[0].server()?, last).await?;
            }
            #[cfg(feature = "etcd")]
            FaultAction::Alarm => locklab_embedded::etcd::alarm(nodes[0].server()?, false).await?,
            // These end by themselves, or stay as they are.
            _ => {}
        }
        Ok(())
    }

    /// Pauses and resumes Locklab instances, or kills and replaces them.
    async fn take_down_instances(
        &mut self,
        action: FaultAction,
        victim: usize,
        deadline: Instant,
    ) -> Result<(), ScenarioError> {
        let (max, signal) = match action {
            FaultAction::TakeDown(max, FailureMode::Stop) => (max, Signal::SIGSTOP),
            FaultAction::TakeDown(max, _) => (max, Signal::SIGKILL),
            _ => return Ok(()),
        };
        for at in victims(victim, max, LOCKLABS) {
            self.locklabs[at].signal(signal).map_err(io::Error::from)?;
        }
        time::sleep_until(deadline).await;
        for at in victims(victim, max, LOCKLABS) {
            if signal == Signal::SIGSTOP {
                self.locklabs[at].signal(Signal::SIGCONT).map_err(io::Error::from)?;
            } else {
                self.locklabs[at] = self.start_locklab(at).await?;
                self.workload.servers.write()[at] = self.locklabs[at].address();
            }
        }
        Ok(())
    }

    /// Waits until every Locklab instance is ready. Returns false on timeout.
    pub async fn is_healthy(&self) -> bool {
        let ready = self.locklabs.iter().map(|server| async {
            poll("the instance is ready", async || {
                Ok(http_client::check(server.address()).await.ok())
            })
            .await
        });
        join_all(ready).await.iter().all(Result::is_ok)
    }

    pub async fn close(self) {
        join_all(self.locklabs.into_iter().map(Embedded::stop)).await;
    }
}

/// The indices of the `max` affected servers out of `count`, starting at a random `first`.
fn victims(first: usize, max: usize, count: usize) -> impl Iterator<Item = usize> {
    (0..max.min(count)).map(move |next| (first + next) % count)
}

/// Repeats an action until `deadline`.
async fn repeat_until(
    deadline: Instant,
    action: impl AsyncFn() -> io::Result<()>,
) -> Result<(), ScenarioError> {
    while Instant::now() < deadline {
        action().await?;
        time::sleep(REPEAT_INTERVAL).await;
    }
    Ok(())
}

/// Starts the servers of a backend, and returns them with the URL for Locklab.
async fn start(backend: Backend) -> Result<(Vec<Node>, String), ScenarioError> {
    let nodes = match backend {
        Backend::Redis => {
            // One of the faults is DEBUG SLEEP.
            let url = RedisSpec { allows_debug: true, ..RedisSpec::free()? };
            vec![Node::start_at(url, None, Clock::new().ok()).await?]
        }
        Backend::Redlock => try_join_all((0..NODES).map(|_| Node::start(None, None))).await?,
        Backend::Etcd | Backend::ZooKeeper => return ensemble(backend).await,
        Backend::Postgres => vec![Node::of(postgres::start().await?).await?],
        Backend::MySql => vec![Node::of(mysql::start().await?).await?],
    };
    let urls: Vec<&str> = nodes.iter().map(|node| node.url.as_str()).collect();
    let url = urls.join(",");
    Ok((nodes, url))
}

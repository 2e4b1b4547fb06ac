//! One run of the user's program, with its own relay and HTTP endpoint.

use std::{net::Ipv4Addr, sync::Arc};

use nix::sys::signal::Signal;
use tokio::{
    net::TcpListener,
    sync::{Mutex, watch},
    task::JoinSet,
    time::{self, Duration, Instant},
};

use crate::{
    args::CheckArgs,
    keyspace_observer::{Effect, Keyspace},
    lock_profile::Profile,
    process_group::Process,
    redis_proxy,
    trial::{Inconclusive, Measured, inconclusive, seconds},
    worker_endpoint,
    worker_history::{Fault, History, Phase, Shared},
};
use locklab_embedded::redis::RedisSpec;
use locklab_locks::token::OwnerToken;

/// How long a worker has for anything that it must do, unless `--patience` is longer.
const TIMEOUT: Duration = Duration::from_secs(15);
/// How many commands beyond an uncontended acquire show that a worker is retrying.
const RETRIES: usize = 3;
/// A blocking command that Redis has not answered for this long is waiting.
const BLOCKED_AFTER: Duration = Duration::from_millis(500);

/// How an attempt to acquire the lock turned out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Attempt {
    Entered,
    /// The worker asked Redis, and exited or keeps waiting.
    Excluded,
    /// The worker created the key, but exited without entering.
    Abandoned,
}

pub(crate) struct Worker {
    pub history: Shared,
    pub process: Process,
    timeout: Duration,
    servers: parking_lot::Mutex<JoinSet<()>>,
}

impl Worker {
    pub(crate) async fn start(
        args: &CheckArgs,
        redis: &RedisSpec,
        keyspace: &Arc<Mutex<Keyspace>>,
        history: History,
    ) -> Measured<Self> {
        let history = watch::Sender::new(history);
        let relay = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let http = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let (address, prefix) =
            (relay.local_addr()?, format!("/{}", OwnerToken::random().as_str()));
        let variables = [
            ("LOCKLAB", format!("http://{}{prefix}", http.local_addr()?)),
            ("REDIS_URL", redis.url(address)),
            ("REDIS_HOST", address.ip().to_string()),
            ("REDIS_PORT", address.port().to_string()),
            ("REDIS_PASSWORD", redis.password.as_str().to_owned()),
        ];
        let mut servers = JoinSet::new();
        servers.spawn(redis_proxy::serve(relay, Arc::clone(keyspace), history.clone()));
        servers.spawn(worker_endpoint::serve(http, prefix, history.clone()));
        let shared = history.clone();
        let on_exit = move || shared.send_modify(|it| it.exited = Some(Instant::now()));
        let process = Process::spawn(&args.command, &variables, on_exit).map_err(|error| {
            let program = args.command.first().cloned().unwrap_or_default();
            Inconclusive(format!("cannot start {program:?}: {error}"))
        })?;
        Ok(Self { history, process, timeout: args.patience.max(TIMEOUT), servers: servers.into() })
    }

    pub(crate) fn name(&self) -> char {
        self.history.borrow().name
    }

    /// Reads from the history.
    pub(crate) fn get<T>(&self, read: impl FnOnce(&History) -> T) -> T {
        read(&self.history.borrow())
    }

    /// Whether `condition` comes true within `limit`.
    pub(crate) async fn within(
        &self,
        limit: Duration,
        condition: impl Fn(&History) -> bool,
    ) -> Measured<bool> {
        let mut changes = self.history.subscribe();
        let met = changes.wait_for(|it| it.violation.is_some() || condition(it));
        let is_met = time::timeout(limit, met).await.is_ok();
        self.get(|it| it.violation.clone()).map_or(Ok(is_met), inconclusive)
    }

    /// Waits for something that the worker must do. `what` completes "the worker did not …".
    pub(crate) async fn until(
        &self,
        what: &str,
        condition: impl Fn(&History) -> bool,
    ) -> Measured<()> {
        if !self.within(self.timeout, |it| condition(it) || it.has_ended()).await? {
            inconclusive(format!("the worker did not {what} within {}", seconds(self.timeout)))
        } else if self.get(condition) {
            Ok(())
        } else {
            inconclusive(format!("the worker did not {what} before it exited"))
        }
    }

    pub(crate) async fn enters(&self) -> Measured<()> {
        self.until("call $LOCKLAB/read", |it| it.entered.is_some()).await
    }

    /// Ends the work: `/read` returns.
    pub(crate) fn finish_work(&self) {
        self.history.send_modify(|it| it.is_work_done = true);
    }

    /// Lets the worker enter, write, release and exit.
    pub(crate) async fn completes(&self) -> Measured<()> {
        self.enters().await?;
        self.finish_work();
        self.until("call $LOCKLAB/write", |it| it.wrote.is_some()).await?;
        self.exits().await
    }

    pub(crate) async fn exits(&self) -> Measured<()> {
        self.until("close its connections and exit", History::has_ended).await
    }

    /// Waits until the worker has entered, or there is evidence that it was refused.
    pub(crate) async fn attempt(&self, profile: &Profile) -> Measured<Attempt> {
        let deadline = Instant::now() + self.timeout;
        loop {
            self.within(BLOCKED_AFTER, |it| attempt(it, profile).is_some()).await?;
            if let Some(attempt) = self.get(|it| attempt(it, profile)) {
                return Ok(attempt);
            }
            if self.get(History::has_ended) {
                return inconclusive("a worker exited without trying to acquire the lock");
            }
            if Instant::now() >= deadline {
                let timeout = seconds(self.timeout);
                return inconclusive(format!(
                    "a worker did not enter its critical section, retry or exit within {timeout}"
                ));
            }
        }
    }

    /// Whether a contender enters. It is killed if it does not.
    pub(crate) async fn contends(&self, profile: &Profile) -> Measured<bool> {
        match self.attempt(profile).await? {
            Attempt::Entered => Ok(true),
            Attempt::Abandoned => {
                inconclusive("a worker acquired the lock, but did not enter its critical section")
            }
            Attempt::Excluded => {
                let seen = self.get(|it| it.steps.iter().filter(|it| it.succeeded()).count());
                self.kill().await?;
                let is_late = |it: &History| {
                    let mut later = it.steps.iter().filter(|it| it.succeeded()).skip(seen);
                    later.any(|step| step.stores(&profile.keys))
                };
                if self.get(is_late) {
                    return inconclusive("a worker acquired the lock while it was being stopped");
                }
                Ok(false)
            }
        }
    }

    /// Ends a partition, and delivers what was held back.
    pub(crate) fn heal(&self) {
        self.history.send_modify(|it| it.fault = Fault::None);
    }

    /// Sends SIGKILL, and discards the commands that are held back.
    pub(crate) async fn kill(&self) -> Measured<()> {
        self.process.signal(Signal::SIGKILL);
        let is_over =
            |it: &History| it.has_ended() || (it.exited.is_some() && it.fault == Fault::Partition);
        self.until(
            "disconnect after SIGKILL (a worker in a container can survive the signal)",
            is_over,
        )
        .await?;
        self.servers.lock().abort_all();
        Ok(())
    }
}

/// The result of a worker's attempt, if the history shows it. Silence shows nothing.
fn attempt(history: &History, profile: &Profile) -> Option<Attempt> {
    if history.entered.is_some() {
        return Some(Attempt::Entered);
    }
    let steps = profile.executed(history.steps_in(Phase::Acquire));
    let executed = || steps.iter();
    if history.has_ended() {
        let created = executed().any(|step| step.effect(&profile.keys) == Some(Effect::Created));
        let attempt = if created { Attempt::Abandoned } else { Attempt::Excluded };
        return executed().next().map(|_| attempt);
    }
    // A step that stored the key may have won the lock, with `/read` on its way.
    let in_vain = executed().rev().take_while(|step| !step.stores(&profile.keys)).count();
    let retries = if history.is_subscribed { 1 } else { RETRIES };
    let is_blocked = history.steps.last().is_some_and(|step| {
        let waits_for_lock = step.is_blocking && !step.name.starts_with("WAIT");
        waits_for_lock && step.reply.is_none() && step.arrived.elapsed() >= BLOCKED_AFTER
    });
    (is_blocked || in_vain >= profile.acquire_length() + retries).then_some(Attempt::Excluded)
}

//! One run of the user's program, with its own relay and HTTP endpoint.

use std::{net::Ipv4Addr, sync::Arc};

use nix::{sys::signal::Signal, unistd::Pid};
use tokio::{
    net::TcpListener,
    sync::{Mutex, OwnedSemaphorePermit, watch},
    task::JoinSet,
    time::{self, Duration, Instant},
};

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive, inconclusive},
        process_group::Process,
    },
    lock::{
        args::CheckArgs,
        keyspace_observer::{Effect, Keyspace},
        lock_profile::Profile,
        redis_proxy, worker_endpoint,
        worker_history::{Fault, History, Phase, SharedHistory, Step},
    },
};
use locklab_embedded::redis::RedisSpec;
use locklab_proc as proc;

/// How often a refused worker must repeat a command to show that it is retrying.
const REPEATS: usize = 2;
/// How often the state of a silent worker's process is sampled.
pub(crate) const SAMPLE_INTERVAL: Duration = Duration::from_millis(25);
/// A worker that has been refused, and then sleeps for this long, is waiting.
const BLOCKED_THRESHOLD: Duration = Duration::from_secs(1);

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
    pub history: SharedHistory,
    pub process: Process,
    pub timeout: Duration,
    servers: parking_lot::Mutex<JoinSet<()>>,
}

impl Worker {
    pub(crate) async fn start(
        args: &CheckArgs,
        redis: &RedisSpec,
        keyspace: &Arc<Mutex<Keyspace>>,
        history: History,
    ) -> Fallible<Self> {
        let history = watch::Sender::new(history);
        let relay = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let http = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = relay.local_addr()?;
        let prefix = format!("/{:032x}", rand::random::<u128>());
        let variables = [
            ("LOCKLAB", format!("http://{}{prefix}", http.local_addr()?)),
            ("REDIS_URL", redis.url(address)),
            ("REDIS_HOST", address.ip().to_string()),
            ("REDIS_PORT", address.port().to_string()),
            ("REDIS_PASSWORD", redis.password.clone()),
        ];
        let mut servers = JoinSet::new();
        servers.spawn(redis_proxy::serve(relay, Arc::clone(keyspace), history.clone()));
        servers.spawn(worker_endpoint::serve(http, prefix, history.clone()));
        let shared = history.clone();
        let on_exit = move || shared.send_modify(|it| it.exited = Some(Instant::now()));
        let process = Process::spawn(&args.command, &variables, on_exit).map_err(|error| {
            let program = args.command.first().cloned().unwrap_or_default();
            Inconclusive::new(format!("cannot start {program:?}: {error}"))
        })?;
        Ok(Self { history, process, timeout: args.timeout(), servers: servers.into() })
    }

    /// Keeps `core` until the worker has started up, but for at most `limit`.
    pub(crate) fn boot_on(&self, core: OwnedSemaphorePermit, limit: Duration) {
        let mut changes = self.history.subscribe();
        self.servers.lock().spawn(async move {
            time::timeout(limit, changes.wait_for(History::has_booted)).await.ok();
            drop(core);
        });
    }

    /// The CPU time that it has used so far or, without `/proc`, its age.
    pub(crate) fn cost(&self) -> Duration {
        let cpu_time = self.process.ids().first().and_then(|id| proc::cpu(Pid::from_raw(*id)));
        cpu_time.unwrap_or_else(|| self.get(|it| it.started.elapsed()))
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
    ) -> Fallible<bool> {
        let mut changes = self.history.subscribe();
        let result = changes.wait_for(|it| it.violation.is_some() || condition(it));
        let is_met = time::timeout(limit, result).await.is_ok();
        self.get(|it| it.violation.clone()).map_or(Ok(is_met), inconclusive)
    }

    /// Waits for something that the worker must do. `description` completes "the worker did not …".
    pub(crate) async fn until(
        &self,
        description: &str,
        condition: impl Fn(&History) -> bool,
    ) -> Fallible<()> {
        if !self.within(self.timeout, |it| condition(it) || it.has_ended()).await? {
            Err(self.timed_out(description))
        } else if self.get(condition) {
            Ok(())
        } else {
            inconclusive(format!("the worker did not {description} before it exited"))
        }
    }

    /// The error for a worker that is too slow. `description` completes "the worker did not …".
    pub(crate) fn timed_out(&self, description: &str) -> Inconclusive {
        let limit = self.get(|it| it.reached_limit).map(|it| format!(". {it}")).unwrap_or_default();
        Inconclusive::new(format!(
            "the worker did not {description} within {}. If it needs longer, also to start, raise \
             --patience{limit}",
            seconds(self.timeout)
        ))
    }

    pub(crate) async fn await_entry(&self) -> Fallible<()> {
        self.until("call $LOCKLAB/read", |it| it.entered.is_some()).await
    }

    /// Ends the work: `/read` returns.
    pub(crate) fn finish_work(&self) {
        self.history.send_modify(|it| it.is_work_done = true);
    }

    /// Lets the worker enter, write, release and exit.
    pub(crate) async fn run_to_completion(&self) -> Fallible<()> {
        self.await_entry().await?;
        self.finish_work();
        self.until("call $LOCKLAB/write", |it| it.wrote.is_some()).await?;
        self.await_exit().await
    }

    pub(crate) async fn await_exit(&self) -> Fallible<()> {
        self.until("close its connections and exit", History::has_ended).await
    }

    /// Waits until the worker has entered, or there is evidence that it was refused.
    pub(crate) async fn attempt(&self, profile: &Profile) -> Fallible<Attempt> {
        let deadline = Instant::now() + self.timeout;
        let mut asleep = Duration::ZERO;
        let mut last_sent = self.get(|it| it.last_sent);
        loop {
            self.within(SAMPLE_INTERVAL, |it| attempt(it, profile, false).is_some()).await?;
            if last_sent != self.get(|it| it.last_sent) {
                last_sent = self.get(|it| it.last_sent);
                asleep = Duration::ZERO;
            } else if self.get(|it| !it.steps.is_empty()) && self.process.is_asleep() {
                asleep += SAMPLE_INTERVAL;
            }
            if let Some(attempt) = self.get(|it| attempt(it, profile, asleep >= BLOCKED_THRESHOLD))
            {
                return Ok(attempt);
            }
            if self.get(History::has_ended) {
                return inconclusive("a worker exited without trying to acquire the lock");
            }
            if Instant::now() >= deadline {
                return Err(self.timed_out("enter its critical section, retry or exit"));
            }
        }
    }

    /// Whether a contender enters. It is killed if it does not.
    pub(crate) async fn try_enter(&self, profile: &Profile) -> Fallible<bool> {
        match self.attempt(profile).await? {
            Attempt::Entered => Ok(true),
            Attempt::Abandoned => {
                inconclusive("a worker acquired the lock, but did not enter its critical section")
            }
            Attempt::Excluded => {
                let observed =
                    self.get(|it| it.steps.iter().filter(|it| it.was_executed()).count());
                self.kill().await?;
                let is_late = |it: &History| {
                    let mut later = it.steps.iter().filter(|it| it.was_executed()).skip(observed);
                    later.any(|step| step.effect(&profile.keys) == Some(Effect::Created))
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
    pub(crate) async fn kill(&self) -> Fallible<()> {
        self.process.signal(Signal::SIGKILL);
        let is_over = |it: &History| {
            it.has_ended()
                || it.exited.is_some() && (it.is_scheduled || it.fault == Fault::Partition)
        };
        self.until(
            "disconnect after SIGKILL (a worker in a container can survive the signal)",
            is_over,
        )
        .await?;
        self.disconnect();
        Ok(())
    }

    /// Kills it as a fault, which the report shows.
    pub(crate) async fn crash(&self) -> Fallible<()> {
        self.history.send_modify(|it| it.note('K', "killed with SIGKILL"));
        self.kill().await
    }

    /// Closes its relay and its HTTP endpoint.
    pub(crate) fn disconnect(&self) {
        self.servers.lock().abort_all();
    }
}

/// The result of a worker's attempt, if its history shows it. A worker that is merely slow shows
/// nothing.
fn attempt(history: &History, profile: &Profile, is_asleep: bool) -> Option<Attempt> {
    if history.entered.is_some() {
        return Some(Attempt::Entered);
    }
    let steps = profile.executed(history.steps_in(Phase::Acquire));
    if history.has_ended() {
        let is_abandoned = profile.abandoned_grant(history).is_some();
        let attempt = if is_abandoned { Attempt::Abandoned } else { Attempt::Excluded };
        return history.steps.iter().any(Step::was_executed).then_some(attempt);
    }
    let last = steps.last()?;
    // The step that created the key has probably won the lock, with `/read` on its way.
    let failed_attempts =
        steps.iter().rev().take_while(|it| it.effect(&profile.keys) != Some(Effect::Created));
    let (count, repeats) = failed_attempts.fold((0, 0), |(count, repeats), step| {
        (count + 1, repeats + usize::from(step.label == last.label))
    });
    let is_retrying = repeats > profile.times_sent(&last.label) + REPEATS;
    let awaits_replica = history.steps.last().is_some_and(|it| it.name.starts_with("WAIT"));
    (is_retrying || count > 0 && is_asleep && !awaits_replica).then_some(Attempt::Excluded)
}

//! The calls of one schedule: starts workers, lets their commands through in a chosen order, and
//! tells when each was decided.

use std::{
    cell::Cell,
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use tokio::{
    sync::Mutex,
    time::{self, Duration, Instant},
};

use crate::{
    engine::{
        inconclusive::{Fallible, inconclusive},
        redis_command, timestamps,
    },
    lock::{
        quota::{Decision, Rate},
        trial_run::Case,
        worker::{SAMPLE_INTERVAL, Worker},
        worker_history::{Delivery, Fault, History, Step},
    },
};

/// A worker that sleeps for this long is waiting for its turn.
const BLOCKED_THRESHOLD: Duration = Duration::from_millis(200);
/// A worker that sends more commands in a row is retrying, until another one has moved.
const COMMANDS_MAX: usize = 16;
/// A call that follows a held command by this long was made after the client's timeout.
const TIMEOUT_MIN: Duration = Duration::from_millis(50);

/// What the schedules of one check share.
pub(super) struct Limiter {
    pub rate: Rate,
    /// Bursts take turns, because each is tighter with all cores to itself.
    pub turn: Mutex<()>,
}

impl Limiter {
    pub fn new(rate: Rate) -> Self {
        Self { rate, turn: Mutex::new(()) }
    }
}

pub(super) struct Call {
    pub worker: Rc<Worker>,
    /// When its first command was let through, if that was held.
    released: Cell<Option<Instant>>,
}

impl Call {
    pub fn admitted(&self) -> Option<Instant> {
        self.worker.get(|it| it.called_read)
    }

    /// Its admission, if it asked for that after `since`. A slow call may reach `/read` long after
    /// the limiter's reply.
    pub fn admitted_after(&self, since: Instant) -> Option<Instant> {
        self.worker.get(|it| {
            let has_asked =
                |at: &Instant| it.steps.iter().any(|step| (since..*at).contains(&step.arrived));
            it.called_read.filter(|at| it.started > since || has_asked(at))
        })
    }

    /// Waits until it is admitted, exits or sleeps, or `is_ready`.
    async fn settle(&self, is_ready: impl Fn(&History) -> bool) -> Fallible<()> {
        let worker = &self.worker;
        let deadline = Instant::now() + worker.timeout;
        let mut asleep = Duration::ZERO;
        while !worker.within(SAMPLE_INTERVAL, |it| is_ready(it) || it.exited.is_some()).await? {
            let has_tried = worker.get(|it| !it.steps.is_empty());
            let is_asleep = has_tried && worker.process.is_asleep();
            asleep = if is_asleep { asleep + SAMPLE_INTERVAL } else { Duration::ZERO };
            if asleep >= BLOCKED_THRESHOLD {
                break;
            }
            if Instant::now() > deadline {
                return Err(worker.timed_out("send a command, call $LOCKLAB/read or exit"));
            }
        }
        Ok(())
    }

    /// Lets up to `count` commands through. Stops early if the worker has no more to send.
    pub async fn advance(&self, count: usize, stops_if_admitted: bool) -> Fallible<()> {
        let worker = &self.worker;
        let mut executed = 0;
        while executed < count.min(COMMANDS_MAX) {
            self.settle(|it| held(it).is_some() || stops_if_admitted && it.called_read.is_some())
                .await?;
            let Some(index) = worker.get(held) else { break };
            self.released.set(self.released.get().or(Some(Instant::now())));
            worker.history.send_modify(|it| it.steps[index].delivery = Some(Delivery::Execute));
            self.settle(|it| it.steps[index].is_settled).await?;
            executed += usize::from(worker.get(|it| !it.steps[index].got_noscript()));
        }
        Ok(())
    }

    /// The earliest clock reading in its commands that it can have taken itself.
    fn reading(&self) -> Option<f64> {
        self.worker.get(|history| {
            let own = |step: &Step| {
                let run = unix(history.started)..=unix(step.arrived);
                times(step).into_iter().filter(move |(at, has_second_resolution)| {
                    !has_second_resolution && run.contains(at)
                })
            };
            history.steps.iter().flat_map(own).map(|(at, _)| at).min_by(f64::total_cmp)
        })
    }
}

fn held(history: &History) -> Option<usize> {
    history.steps.iter().position(|step| step.delivery.is_none())
}

/// The Unix times in a command, and whether each counts whole seconds.
fn times(step: &Step) -> Vec<(f64, bool)> {
    let now = timestamps::since_epoch().as_secs_f64();
    let found = step.arguments.iter().flat_map(|it| timestamps::find(&String::from_utf8_lossy(it)));
    found.map(|time| (now + time.offset, time.has_second_resolution)).collect()
}

pub(super) fn unix(at: Instant) -> f64 {
    timestamps::since_epoch().as_secs_f64() - at.elapsed().as_secs_f64()
}

pub(super) struct Calls<'a> {
    pub case: Case<'a>,
    pub all: Vec<Rc<Call>>,
}

impl Calls<'_> {
    /// Starts a call that runs freely.
    pub async fn start(&mut self) -> Fallible<Rc<Call>> {
        let worker = self.case.worker(Fault::None).await?;
        Ok(self.add(worker))
    }

    /// Starts calls, and holds each before its first command. They are in the order of their clock
    /// readings.
    pub async fn line_up(&mut self, count: usize) -> Fallible<Vec<Rc<Call>>> {
        let mut calls = Vec::new();
        for _ in 0..count {
            let worker = self.case.scheduled_worker(Fault::None).await?;
            worker.history.send_modify(|it| it.holds_calls = false);
            calls.push(self.add(worker));
        }
        for call in &calls {
            call.settle(|it| !it.steps.is_empty() || it.called_read.is_some()).await?;
        }
        calls.sort_by_cached_key(|call| {
            let arrived = call.worker.get(|it| it.steps.first().map(|step| unix(step.arrived)));
            call.reading().or(arrived).map(|at| (at * 1e6) as u64)
        });
        Ok(calls)
    }

    fn add(&mut self, worker: Rc<Worker>) -> Rc<Call> {
        worker.finish_work();
        let call = Rc::new(Call { worker, released: Cell::new(None) });
        self.all.push(Rc::clone(&call));
        call
    }

    /// Lets a call send up to `count` commands.
    pub async fn advance(&self, call: &Call, count: usize) -> Fallible<()> {
        call.advance(count, self.case.profile.release.is_empty()).await
    }

    /// Lets these calls send all their commands, one call after the other.
    pub async fn run_in_order(&self, calls: &[Rc<Call>]) -> Fallible<()> {
        let profile = self.case.profile;
        let is_script = |step: &Step| redis_command::is_script(&step.name);
        // After a lone script, the next call need not wait for this one's HTTP client or exit.
        let is_atomic = matches!(&profile.acquire[..], [only] if is_script(only));
        let count = if is_atomic && profile.release.is_empty() { 1 } else { COMMANDS_MAX };
        for call in calls {
            self.advance(call, count).await?;
        }
        Ok(())
    }

    /// Lets these calls run freely, until each has exited or waits.
    pub async fn finish(&self, calls: &[Rc<Call>]) -> Fallible<()> {
        for call in calls.iter().filter(|call| call.worker.get(|it| it.is_scheduled)) {
            call.released.set(call.released.get().or(Some(Instant::now())));
            call.worker.history.send_modify(History::unschedule);
        }
        for call in calls {
            let sent = call.worker.get(|it| it.steps.len());
            call.settle(|it| it.steps.len() > sent + COMMANDS_MAX).await?;
        }
        Ok(())
    }

    /// Runs `count` calls in quick succession, but not before `at`.
    pub async fn burst(&mut self, count: usize, at: Instant) -> Fallible<Vec<Rc<Call>>> {
        let calls = self.line_up(count).await?;
        time::sleep_until(at).await;
        self.run_in_order(&calls).await?;
        self.finish(&calls).await?;
        Ok(calls)
    }

    /// Whether a command or a key has a time in whole seconds.
    pub async fn has_second_resolution(&self) -> bool {
        let steps = self.case.histories().into_iter().flat_map(|it| it.steps);
        let mut sent = steps.flat_map(|step| times(&step));
        sent.any(|(_, has_second_resolution)| has_second_resolution)
            || self.case.keyspace.lock().await.has_whole_seconds
    }

    /// Whether the workers' own clocks may matter: a command has a time, or differs between calls in
    /// more than a random token. A key's name is none, because it may encode the window.
    pub fn uses_client_clock(&self) -> bool {
        let histories = self.case.histories();
        let steps = || histories.iter().flat_map(|it| &it.steps);
        let names: BTreeSet<_> =
            steps().flat_map(Step::effects).map(|((_, name), _)| name).collect();
        let is_token = |word: &&[u8]| {
            word.len() >= 12
                && word.iter().any(u8::is_ascii_alphabetic)
                && word.iter().any(u8::is_ascii_digit)
                && !names.iter().any(|name| name.windows(word.len()).any(|it| it == *word))
        };
        let mut seen = BTreeMap::new();
        steps().any(|step| {
            let text = step.arguments.join(&b' ');
            let words = text.split(|it| !it.is_ascii_alphanumeric() && *it != b'-');
            let words: Vec<Vec<u8>> =
                words.filter(|it| !is_token(it)).map(<[u8]>::to_vec).collect();
            step.sends_time() || *seen.entry(step.label.clone()).or_insert(words.clone()) != words
        })
    }

    /// When each call was decided.
    ///
    /// # Errors
    /// A call was decided because its client gave up on a command that was held.
    pub fn decisions(&self) -> Fallible<Vec<Decision>> {
        let uses_client_clock = self.uses_client_clock();
        let decision = |call: &Rc<Call>| {
            let history = call.worker.get(History::clone);
            if let Some(violation) = history.violation {
                return inconclusive(violation);
            }
            let is_killed = history.notes.iter().any(|(_, letter, _)| *letter == 'K');
            let decided = history.called_read.or(history.exited).filter(|_| !is_killed);
            let has_timed_out = |step: &Step| {
                decided.is_some_and(|at| {
                    step.arrived + TIMEOUT_MIN < at
                        && (step.reply.is_none() || at < step.finished())
                })
            };
            if !history.holds_calls && history.steps.iter().any(has_timed_out) {
                let result = if history.called_read.is_some() { "admitted" } else { "rejected" };
                return inconclusive(format!(
                    "a call was {result} while Locklab held its command. Await the limiter's \
                     reply, and raise the timeout of its Redis client"
                ));
            }
            let sent = call.released.get().or(history.steps.first().map(|step| step.arrived));
            let since = match sent.filter(|_| !uses_client_clock) {
                Some(sent) => unix(history.called_read.map_or(sent, |at| at.min(sent))),
                None => call.reading().unwrap_or_else(|| unix(history.started)),
            };
            // A limiter may admit a call by delaying it, so its last command is no bound.
            let until = history.called_read.or(history.steps.last().map(Step::finished));
            let until = until.map_or(since, unix);
            Ok(Decision { since, until, is_admitted: history.called_read.is_some() })
        };
        self.all.iter().map(decision).collect()
    }
}

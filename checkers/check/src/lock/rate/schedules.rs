//! The schedules of a rate limiter, and what each proves.

mod refilling;

use std::{rc::Rc, slice::from_ref, sync::Arc};

use tokio::time::{self, Duration, Instant};

use super::calls::{Call, Calls, Limiter, unix};
use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, inconclusive},
        redis_command::KeyId,
        timestamps,
    },
    lock::{
        keyspace_observer::{Effect, Key},
        last_millisecond,
        lock_profile::TTL_MAX,
        parallelism,
        quota::{Burst, Clock, Rate},
        report_card,
        trial_run::{Case, Context},
        worker_history::{Fault, History, Step},
    },
};
use locklab_report::counted;

/// Later commands of a call are not paused at.
pub(super) const PAUSES_MAX: usize = 6;
/// The last millisecond of further keys is not tested.
pub(super) const EXPIRIES_MAX: usize = 4;
/// After so many windows, every correct limiter admits a call again. One that weighs the previous
/// window needs two.
const RECOVERY_MAX: f64 = 2.5;
/// For how many windows a limiter gets twice its rate.
const OVERLOAD: f64 = 3.2;
/// How long a call may take to fail open.
const OUTAGE: Duration = Duration::from_secs(5);

const NOT_PARKED: &str = "a key expired before its last millisecond could be tested";
const TOO_SLOW: &str = "the calls of a burst took so long that a correct limiter might have \
    admitted them too. Use a longer window";

/// One question about a rate limiter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
#[strum(serialize_all = "kebab-case")]
pub(super) enum RateTrial {
    Burst,
    Window,
    Recovery,
    Expiry,
    Race,
    Crash,
}

/// A point in a call: after so many of its commands, and with or without a call before it. The
/// first call of a window often takes another path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Point {
    commands: usize,
    is_first: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Schedule {
    /// More calls than the limit, one after the other.
    Burst,
    /// The same after two windows without a call.
    Idle,
    /// The same just before and just after the end of a window.
    Edge,
    /// Twice the rate, for several windows.
    Overload,
    /// The limit is used up, and calls go on below the rate.
    Trickle,
    /// One call, and then a burst in the last millisecond of the key with this number.
    LastMillisecond(usize),
    /// Redis refuses connections.
    Outage,
    /// Many calls reach Redis at the same moment.
    Simultaneous,
    /// Many calls reach this point before any goes on.
    Together(Point),
    /// The same just after a full window, and then one call at a time for comparison.
    Refilling(Point),
    /// One call pauses here while others use up the limit.
    Overtaken(Point),
    /// One call pauses here until the window is over.
    Stalled(Point),
    /// One call is killed here.
    Killed(Point),
}

pub(super) struct Mistake {
    /// Whether it rejects every call, as opposed to admitting too many.
    pub is_blocked: bool,
    pub detail: String,
    pub fix: String,
    pub workers: Vec<History>,
}

/// What one run of a schedule showed.
#[derive(Default)]
pub(super) struct Observation {
    pub mistake: Option<Mistake>,
    pub warning: Option<&'static str>,
    /// The most commands that one call sent.
    pub commands: usize,
    pub admitted: usize,
    /// The most calls that were admitted within the length of one window.
    pub peak: usize,
    /// How long after the limit was used up a call was admitted again.
    pub recovered_after: Option<Duration>,
}

impl Schedule {
    /// The schedules after [`Self::Burst`], if a call sends up to this many commands, and leaves
    /// this many keys with a TTL. The simplest of a trial come first.
    pub fn further(commands: usize, expiring_keys: usize) -> Vec<Self> {
        let between = 1..commands.min(PAUSES_MAX + 1);
        let points: Vec<Point> = between
            .flat_map(|commands| [true, false].map(|is_first| Point { commands, is_first }))
            .collect();
        let mut schedules = vec![Self::Overload, Self::Idle, Self::Trickle, Self::Outage];
        schedules.extend((0..expiring_keys.min(EXPIRIES_MAX)).map(Self::LastMillisecond));
        schedules.push(Self::Killed(Point { commands, is_first: true }));
        for at in [Self::Killed, Self::Together, Self::Overtaken, Self::Stalled] {
            schedules.extend(points.iter().copied().map(at));
        }
        schedules.extend(points.iter().copied().filter(|it| !it.is_first).map(Self::Refilling));
        schedules.push(Self::Simultaneous);
        // Last, because it keeps all others from their bursts for more than a window.
        schedules.push(Self::Edge);
        schedules
    }

    /// How many schedules [`Self::further`] leaves out: nine per command.
    pub fn left_out(commands: usize) -> usize {
        commands.saturating_sub(PAUSES_MAX + 1) * 9
    }

    pub fn trial(self) -> RateTrial {
        match self {
            Self::Burst | Self::Idle => RateTrial::Burst,
            Self::Edge | Self::Overload => RateTrial::Window,
            Self::Trickle => RateTrial::Recovery,
            Self::LastMillisecond(_) => RateTrial::Expiry,
            Self::Simultaneous
            | Self::Together(_)
            | Self::Refilling(_)
            | Self::Overtaken(_)
            | Self::Stalled(_) => RateTrial::Race,
            Self::Killed(_) | Self::Outage => RateTrial::Crash,
        }
    }

    /// A run that `is_repeated` takes the time to keep clear of the end of a fixed window.
    pub async fn run(
        self,
        context: &Context<'_>,
        limiter: &Limiter,
        is_repeated: bool,
    ) -> Fallible<Observation> {
        let mut run = Run::start(context, limiter, is_repeated).await?;
        let observed = run.run_schedule(self).await?;
        let observed = run.check_over_admission(self, observed).await?;
        tracing::debug!(
            schedule = ?self,
            admitted = observed.admitted,
            has_mistake = observed.mistake.is_some(),
            "judged a schedule"
        );
        run.calls.case.recycle().await;
        Ok(observed)
    }
}

struct Run<'a> {
    calls: Calls<'a>,
    limiter: &'a Limiter,
    rate: Rate,
    is_repeated: bool,
}

/// What a burst did at the end of a key's life.
struct Ending {
    key: KeyId,
    /// How many calls were admitted before the first was not.
    admitted: usize,
    /// The key afterwards, if a call has replaced or removed its TTL.
    renewed: Option<Key>,
    /// Whether Redis answered the first call with an error.
    has_error: bool,
}

impl<'a> Run<'a> {
    async fn start(
        context: &'a Context<'a>,
        limiter: &'a Limiter,
        is_repeated: bool,
    ) -> Fallible<Self> {
        let mut case = Case::start(context, false).await?;
        case.yield_cpu();
        let calls = Calls { case, all: Vec::new() };
        Ok(Self { calls, limiter, rate: limiter.rate, is_repeated })
    }

    fn limit(&self) -> usize {
        self.rate.calls.into()
    }

    fn windows(&self, count: f64) -> Duration {
        self.rate.window.mul_f64(count)
    }

    fn note_gap(&self, gap: impl Into<String>) {
        self.calls.case.context.note_gap(gap);
    }

    /// About how long it takes to start this many workers.
    fn boot_time(&self, count: usize) -> Duration {
        self.calls.case.profile.cost * count.div_ceil(parallelism::cores()) as u32
    }

    async fn run_schedule(&mut self, schedule: Schedule) -> Fallible<Observation> {
        let limit = self.limit();
        match schedule {
            Schedule::Burst => {
                // One call too many shows only if all read their clocks at about the same time.
                self.calls.case.staggers_boots = false;
                // The end of a window within the burst would excuse that call.
                if !self.is_repeated {
                    avoid_window_boundary(self.rate.window, self.windows(0.9)).await;
                }
                self.contend(None, limit + 2, false).await?;
            }
            Schedule::Idle => {
                self.calls.burst(1, Instant::now()).await?;
                time::sleep(self.windows(2.2)).await;
                self.contend(None, 2 * limit + 1, false).await?;
            }
            Schedule::Together(point) => self.contend(Some(point), 2 * limit + 1, false).await?,
            Schedule::Overtaken(point) => self.contend(Some(point), 2 * limit + 1, true).await?,
            Schedule::Simultaneous => self.simultaneous().await?,
            Schedule::Edge => return self.edge().await,
            Schedule::Refilling(point) => return Box::pin(self.refilling(point)).await,
            Schedule::LastMillisecond(key) => return Box::pin(self.last_millisecond(key)).await,
            Schedule::Overload => return self.overload().await,
            Schedule::Outage => return self.outage().await,
            Schedule::Trickle => return self.recover("", Duration::ZERO).await,
            Schedule::Stalled(point) => {
                let (call, after) = self.pause_at(point).await?;
                time::sleep(self.windows(1.2)).await;
                call.worker.history.send_modify(|it| it.note('P', "resumes after a pause"));
                self.calls.finish(from_ref(&call)).await?;
                return self
                    .recover(&format!("{after} paused for a window, "), Duration::ZERO)
                    .await;
            }
            Schedule::Killed(point) => {
                let (call, after) = self.pause_at(point).await?;
                call.worker.crash().await?;
                // It may have held a lock of its own.
                let ttls = self.keys().await?.into_iter().filter_map(|key| key.ttl);
                let grace = ttls.filter(|ttl| *ttl <= TTL_MAX).max().unwrap_or_default();
                return self.recover(&format!("{after} was killed, "), grace).await;
            }
        }
        Ok(Observation::default())
    }

    /// Sends `count` calls in a burst. At `point`, all of them pause, or only the first.
    async fn contend(
        &mut self,
        point: Option<Point>,
        count: usize,
        is_alone: bool,
    ) -> Fallible<()> {
        let _turn = self.limiter.turn.lock().await;
        let is_after_call = point.is_some_and(|it| !it.is_first);
        let count = count + usize::from(is_after_call);
        if self.is_repeated {
            avoid_window_boundary(self.rate.window, self.boot_time(count) * 4).await;
        }
        let all = self.calls.line_up(count).await?;
        if !self.calls.uses_client_clock() {
            // The limiter may count whole seconds, on the clock of Redis.
            let period = if self.is_repeated { Duration::from_secs(1) } else { self.rate.window };
            avoid_window_boundary(period, period.min(Duration::from_secs(1)) / 2).await;
        }
        let (before, calls) = all.split_at(is_after_call.into());
        self.calls.run_in_order(before).await?;
        let (paused, others) = calls.split_at(if is_alone { 1 } else { calls.len() });
        for call in paused {
            self.calls.advance(call, point.map_or(0, |it| it.commands)).await?;
        }
        let (early, late) = others.split_at(others.len() / 2);
        for group in [early, paused, late] {
            self.calls.run_in_order(group).await?;
        }
        self.calls.finish(&all).await
    }

    async fn simultaneous(&mut self) -> Fallible<()> {
        let _turn = self.limiter.turn.lock().await;
        let count = 2 * self.limit() + 2;
        if self.is_repeated {
            avoid_window_boundary(self.rate.window, self.boot_time(count) * 4).await;
        }
        let all = self.calls.line_up(count).await?;
        // The first call loads the script.
        self.calls.run_in_order(&all[..1]).await?;
        for call in &all[1..] {
            call.worker.history.send_modify(|it| it.is_simultaneous = true);
        }
        self.calls.finish(&all).await
    }

    /// Begins a window with one call, so that it ends at the same time whether or not it is aligned.
    async fn edge(&mut self) -> Fallible<Observation> {
        let _turn = self.limiter.turn.lock().await;
        avoid_window_boundary(self.rate.window, self.rate.window).await;
        let aligned = Instant::now();
        self.calls.burst(1, aligned).await?;
        let count = self.limit() + 1;
        for at in [aligned + self.windows(0.75), Instant::now() + self.windows(1.02)] {
            time::sleep_until(at - self.boot_time(count)).await;
            let calls = self.calls.burst(count, at).await?;
            let last = calls.iter().filter_map(|call| call.admitted()).max();
            if last.is_some_and(|last| last > at + self.windows(0.25)) {
                self.note_gap(
                    "the workers started too slowly for a burst at the end of a window, which may \
                     admit more",
                );
            }
        }
        Ok(Observation::default())
    }

    /// A call that renews a key in its last millisecond begins a new window, and must not keep the
    /// count of the old one.
    async fn last_millisecond(&mut self, number: usize) -> Fallible<Observation> {
        let Some(ending) = self.end_key(number, true).await? else {
            return Ok(Observation::default());
        };
        let warn = |warning| Ok(Observation { warning, ..Observation::default() });
        if ending.has_error && self.limit() > 1 {
            return warn(Some(
                "In the last millisecond of a window, a call gets an error from Redis. TTL and \
                 PTTL are then 0, which SET does not accept as an expiry.",
            ));
        }
        let Some(renewed) = ending.renewed.filter(|_| ending.admitted < self.limit()) else {
            return Ok(Observation::default());
        };
        // The key has outlived its real TTL. A control shows whether that alone has this effect.
        let mut control =
            Run::start(self.calls.case.context, self.limiter, self.is_repeated).await?;
        let earlier = control.end_key(number, false).await?;
        control.calls.case.recycle().await;
        let Some(earlier) = earlier.filter(|it| ending.admitted <= it.admitted) else {
            return Ok(Observation::default());
        };
        if earlier.renewed.is_some() || renewed.ttl.is_some_and(|ttl| ttl < self.windows(0.5)) {
            // A limiter that stores times does not depend on its TTL.
            return warn((!timestamps::may_contain(&renewed.content)).then_some(
                "A call at the end of a window extends the TTL of its key and keeps the count, \
                 which may delay the next window. Set the TTL only when the count starts.",
            ));
        }
        let detail = format!(
            "in the last millisecond of {}, a call {} but kept the old count, so the next window \
             admitted only {} of {}",
            report_card::key_names(from_ref(&ending.key)),
            renewed
                .ttl
                .map_or("removed the TTL".to_owned(), |it| format!("set a TTL of {}", seconds(it))),
            ending.admitted,
            counted(self.limit() as u64, "call", "calls")
        );
        let fix = "PTTL is 0 in the last millisecond of a key, and TTL in its last half second. \
             Set the TTL only if it is negative, or reset the count with it.";
        Ok(self.blocked(detail, fix))
    }

    /// Makes one call, and keeps one of its keys from expiring. When that is due, sends a burst: in
    /// the key's last millisecond if `is_last`, and otherwise with much of its TTL left.
    async fn end_key(&mut self, number: usize, is_last: bool) -> Fallible<Option<Ending>> {
        let first = self.calls.line_up(1).await?;
        self.calls.run_in_order(&first).await?;
        let shared = Arc::clone(&self.calls.case.keyspace);
        let parked = {
            let mut keyspace = shared.lock().await;
            let mut expiring =
                keyspace.keys.iter().filter_map(|(id, it)| Some((id.clone(), it.ttl?)));
            match expiring.nth(number) {
                Some((key, ttl)) => {
                    last_millisecond::park(&mut keyspace, &key).await?.then_some((key, ttl))
                }
                None => None,
            }
        };
        let Some((key, ttl)) = parked else { return self.retry_or_note(NOT_PARKED).map(|()| None) };
        let due = Instant::now() + ttl.min(self.windows(RECOVERY_MAX));
        self.calls.finish(&first).await?;
        time::sleep_until(due).await;

        let _turn = self.limiter.turn.lock().await;
        let calls = self.calls.line_up(2 * self.limit() + 1).await?;
        {
            let mut keyspace = shared.lock().await;
            keyspace.observe(Instant::now()).await?;
            // A hash ends with the TTL of its last field, whatever its own is.
            if !keyspace.keys.get(&key).is_some_and(last_millisecond::is_parked) {
                return self.retry_or_note(NOT_PARKED).map(|()| None);
            }
            keyspace.expiring = is_last.then(|| key.clone());
        }
        let note = "the key's PTTL stays 0 until a call changes it";
        calls[0].worker.history.send_modify(|it| it.note('T', note));
        let began = Instant::now();
        // The key as the calls left it, because a later snapshot may find it expired.
        let mut renewed = None;
        let mut took = Duration::ZERO;
        for (index, call) in calls.iter().enumerate() {
            self.calls.run_in_order(from_ref(call)).await?;
            let current = shared.lock().await.keys.get(&key).cloned();
            renewed = renewed.or(current.filter(|it| !last_millisecond::is_parked(it)));
            if index < self.limit() {
                took = began.elapsed();
            }
        }
        self.calls.finish(&calls).await?;
        let admitted = calls.iter().take_while(|call| call.admitted().is_some()).count();
        // A further window may have admitted the calls that an old count would have rejected.
        if renewed.is_some() && admitted >= self.limit() && took >= self.rate.window
            || admitted == calls.len() && began.elapsed() >= self.rate.window
        {
            self.retry_or_note("the burst in the last millisecond of a key took over a window")?;
        }
        let is_error = |step: &Step| step.was_executed() && step.reply.iter().any(|it| it.is_error);
        let has_error = admitted == 0 && calls[0].worker.get(|it| it.steps.iter().any(is_error));
        Ok(Some(Ending { key, admitted, renewed, has_error }))
    }

    /// For what a correct limiter may cause in every run.
    fn retry_or_note(&self, gap: &str) -> Fallible<()> {
        if !self.is_repeated {
            return inconclusive(gap);
        }
        self.note_gap(gap);
        Ok(())
    }

    async fn overload(&mut self) -> Fallible<Observation> {
        for _ in 0..self.limit() {
            self.calls.start().await?;
        }
        let began = Instant::now();
        let gap = self.rate.window / (2 * u32::from(self.rate.calls));
        // Calls that start late catch up, so none is left out.
        for number in 0..=self.windows(OVERLOAD).div_duration_f64(gap).ceil() as u32 {
            time::sleep_until(began + gap * number).await;
            self.calls.start().await?;
        }
        self.calls.finish(&self.calls.all).await?;
        let admitted = self.calls.all.iter().filter_map(|call| call.admitted()).max();
        let asked = self.calls.all.last().map(|call| call.worker.get(|it| it.started));
        let starved = asked.zip(admitted).map(|(asked, admitted)| asked - admitted);
        let Some(starved) = starved.filter(|it| *it > self.windows(RECOVERY_MAX)) else {
            return Ok(Observation::default());
        };
        let before = self.counts().await?;
        self.calls.burst(1, Instant::now()).await?;
        if self.counts().await? != before {
            let warning = "Rejected calls count toward the limit, so a client that keeps retrying \
                 is never admitted again. If that is not intended, count only admitted calls.";
            return Ok(Observation { warning: Some(warning), ..Observation::default() });
        }
        let detail =
            format!("under twice its rate, it rejected every call for {}", seconds(starved));
        let fix = "Do not move the time of the last refill, or the key's TTL, when a call is \
             rejected. If you round the refill down, keep the remainder.";
        Ok(self.blocked(detail, fix))
    }

    /// The limiter's state, without the times that only a log counts.
    async fn counts(&self) -> Fallible<Vec<String>> {
        let count = |key: Key| {
            if ["zset", "list", "stream"].contains(&key.kind.as_str()) {
                return key.digest;
            }
            let words =
                key.content.split(|it: char| !it.is_ascii_alphanumeric() && !".-".contains(it));
            words.filter(|word| timestamps::find(word).is_empty()).collect::<Vec<_>>().join(" ")
        };
        Ok(self.keys().await?.into_iter().map(count).collect())
    }

    async fn outage(&mut self) -> Fallible<Observation> {
        let worker = self.calls.case.worker(Fault::Down).await?;
        if !worker.within(OUTAGE, |it| it.called_read.is_some() || it.exited.is_some()).await? {
            self.note_gap(format!(
                "a call still waited for Redis after {}, so whether it fails open was not seen",
                seconds(OUTAGE)
            ));
        }
        let warning = "It fails open: while Redis is down, every call is admitted. If the limit \
             protects money or a login, reject those calls instead.";
        Ok(Observation {
            warning: worker.get(|it| it.called_read.and(Some(warning))),
            ..Observation::default()
        })
    }

    /// Runs a call up to a point. Also returns the start of a sentence on it.
    async fn pause_at(&mut self, point: Point) -> Fallible<(Rc<Call>, String)> {
        let calls = self.calls.line_up(1 + usize::from(!point.is_first)).await?;
        let (before, paused) = calls.split_at(calls.len() - 1);
        self.calls.run_in_order(before).await?;
        self.calls.finish(before).await?;
        let call = Rc::clone(&paused[0]);
        self.calls.advance(&call, point.commands).await?;
        let last = call.worker.get(|it| it.steps.iter().rfind(|it| it.was_executed()).cloned());
        let last = last.map_or("start".to_owned(), |step| step.name);
        let text = format!("after its {last}, {}", call.worker.name());
        Ok((call, text))
    }

    /// Uses up the limit, then sends calls below the rate until one is admitted. `grace` is a time
    /// for which the limiter may be blocked in any case.
    async fn recover(&mut self, cause: &str, grace: Duration) -> Fallible<Observation> {
        let mut is_used_up = false;
        for _ in 0..3 {
            let _turn = self.limiter.turn.lock().await;
            let calls = self.calls.burst(self.limit() + 1, Instant::now()).await?;
            is_used_up = calls.last().is_some_and(|call| call.admitted().is_none());
            if is_used_up {
                break;
            }
        }
        if !is_used_up {
            return inconclusive("no call was rejected, so the limit was never used up");
        }
        let began = Instant::now();
        let deadline = began + self.windows(RECOVERY_MAX).max(grace + self.rate.window);
        // No window has more calls than the limit, even if the rejected ones count.
        let gap = self.windows(if self.limit() == 1 { 1.3 } else { 0.55 });
        loop {
            time::sleep(gap).await;
            let is_last = Instant::now() > deadline;
            let call = self.calls.start().await?;
            self.calls.finish(from_ref(&call)).await?;
            if is_last {
                let is_decided = |it: &History| it.called_read.is_some() || it.exited.is_some();
                call.worker.within(self.calls.case.args.patience, is_decided).await?;
            }
            let admitted = self.calls.all.iter().filter_map(|call| call.admitted_after(began));
            if let Some(at) = admitted.min() {
                return Ok(Observation {
                    recovered_after: Some(at - began),
                    ..Observation::default()
                });
            }
            if !is_last {
                continue;
            }
            let last = call.worker.get(History::clone);
            if !last.steps.iter().any(Step::was_executed) {
                return inconclusive("a worker exited without asking the limiter");
            }
            let detail = format!(
                "{cause}{}the limit was used up, and every later call was rejected: {} came {} later",
                if cause.is_empty() { "" } else { "then " },
                last.name,
                seconds(last.started - began)
            );
            let fix = self.recovery_fix(&last, cause.is_empty()).await?;
            return Ok(self.blocked(detail, &fix));
        }
    }

    async fn recovery_fix(&self, rejected: &History, is_undisturbed: bool) -> Fallible<String> {
        let keys = self.keys().await?;
        let ttl = keys.iter().filter_map(|key| key.ttl).max();
        let has_time = keys.iter().any(|key| timestamps::may_contain(&key.content));
        let renews = |step: &Step| {
            let is_moved = step.effects().iter().any(|(_, effect)| *effect == Effect::TtlChanged);
            is_moved || step.mutates()
        };
        Ok(match ttl {
            _ if !is_undisturbed => format!(
                "Run {} in one Lua script, so that no key is ever left without its TTL.",
                self.commands()
            ),
            _ if has_time => "Compare times in one unit, and remove the calls that are older than \
                 the window, or refill the bucket, before you decide."
                .to_owned(),
            None => "Its key has no TTL. Set one in the script that creates the key, and keep it \
                 on later writes: a plain SET removes it."
                .to_owned(),
            Some(ttl) if ttl <= self.windows(RECOVERY_MAX) && rejected.steps.iter().any(renews) => {
                "Set the TTL only when the key is created. If every call sets it, the window never \
                 ends."
                    .to_owned()
            }
            Some(ttl) => format!(
                "Its key has a TTL of {}, but the window is {}. EXPIRE takes seconds, and PEXPIRE \
                 milliseconds.",
                seconds(ttl),
                seconds(self.rate.window)
            ),
        })
    }

    fn blocked(&self, detail: String, fix: &str) -> Observation {
        let workers = self.calls.case.histories();
        let mistake = Mistake { is_blocked: true, detail, fix: fix.to_owned(), workers };
        Observation { mistake: Some(mistake), ..Observation::default() }
    }

    async fn keys(&self) -> Fallible<Vec<Key>> {
        let mut keyspace = self.calls.case.keyspace.lock().await;
        keyspace.observe(Instant::now()).await?;
        Ok(keyspace.keys.values().cloned().collect())
    }

    /// The names of the commands of this run, such as `GET, INCR`.
    fn commands(&self) -> String {
        let mut names: Vec<String> = Vec::new();
        let sent = self.calls.case.histories().into_iter().flat_map(|it| it.steps);
        for step in self.calls.case.profile.acquire.iter().cloned().chain(sent) {
            if step.was_executed() && !names.contains(&step.name) {
                names.push(step.name);
            }
        }
        names.join(", ")
    }

    /// Adds whether more calls were admitted than any correct limiter would.
    async fn check_over_admission(
        &self,
        schedule: Schedule,
        mut observed: Observation,
    ) -> Fallible<Observation> {
        let executed = |it: &History| it.steps.iter().filter(|it| it.was_executed()).count();
        let workers = self.calls.case.histories();
        let admitted = workers.iter().filter(|it| it.called_read.is_some());
        observed.commands =
            workers.iter().filter(|it| it.exited.is_some()).map(executed).max().unwrap_or(1);
        // A client may time out during such a pause, and fail open.
        if matches!(schedule, Schedule::Stalled(_) | Schedule::Outage) {
            return Ok(observed);
        }
        let clock = Clock {
            has_second_resolution: self.calls.has_second_resolution().await,
            is_non_monotonic: matches!(schedule, Schedule::Overtaken(_) | Schedule::Simultaneous)
                && self.calls.uses_client_clock(),
        };
        let decisions = self.calls.decisions()?;
        // A parked key ends its window later than the times of the calls suggest.
        let is_parked = matches!(schedule, Schedule::LastMillisecond(_));
        let bursts_by = |clock| {
            let mut bursts = self.rate.bursts(&decisions, clock);
            for burst in bursts.iter_mut().filter(|_| is_parked) {
                burst.allowed = burst.allowed.max(2 * self.limit());
            }
            bursts
        };
        let bursts = bursts_by(clock);
        let most = |length: Duration| {
            let within = bursts.iter().filter(|it| it.span < length.as_secs_f64());
            within.map(|it| it.admitted).max().unwrap_or_default()
        };
        observed.peak = if is_parked { 0 } else { most(self.windows(0.99)) };
        observed.admitted = match self.has_delayed_calls() {
            true => most(self.windows(0.5) / u32::from(self.rate.calls)).max(1),
            false => admitted.count(),
        };
        let excesses = bursts.iter().filter(|it| it.admitted > it.allowed);
        if let Some(burst) =
            excesses.max_by_key(|it| (it.admitted - it.allowed, -(it.span * 1e3) as i64))
        {
            observed.mistake = Some(self.excess(schedule, burst, workers).await?);
            return Ok(observed);
        }
        if schedule == Schedule::Overload && !self.rate.is_exceeded_by(&decisions) {
            return inconclusive(
                "the workers started too slowly to exceed the rate. Use a longer window",
            );
        }
        if bursts_by(Clock::default()).iter().any(|it| it.admitted > it.allowed) {
            self.note_gap(
                "calls above the rate were not counted, because its clock counts whole seconds or \
                 is read by the clients",
            );
        }
        // The end of a window, or a refill, may have hidden a mistake.
        let is_one_burst = |it: &&Burst| it.span < self.windows(0.5).as_secs_f64();
        let is_doubtful = match schedule {
            Schedule::Burst => observed.admitted > self.limit(),
            Schedule::Idle | Schedule::Together(_) | Schedule::Overtaken(_) => {
                bursts.iter().filter(is_one_burst).any(|it| it.admitted > it.refilled)
            }
            _ => false,
        };
        if is_doubtful {
            if schedule == Schedule::Burst || !self.is_repeated {
                return inconclusive(TOO_SLOW);
            }
            self.note_gap(
                "a burst above the limit was not counted, because a window may have ended in it",
            );
        }
        observed.warning = observed.warning.or(self.timestamp_members().await?);
        Ok(observed)
    }

    /// Whether the limiter made a call wait for its turn, instead of rejecting it.
    fn has_delayed_calls(&self) -> bool {
        self.calls
            .all
            .iter()
            .any(|call| call.worker.get(|it| it.exited.or(it.called_read).is_none()))
    }

    async fn timestamp_members(&self) -> Fallible<Option<&'static str>> {
        let is_time = |key: &Key| {
            let member = key.content.split(' ').next().unwrap_or_default();
            let is_millis = member.len() <= "1925089445.000".len() && member.parse::<f64>().is_ok();
            key.kind == "zset" && is_millis && !timestamps::find(member).is_empty()
        };
        Ok(self.keys().await?.iter().any(is_time).then_some(
            "The members of its sorted set are timestamps, so calls at the same time count as one. \
             Add a random token to each member.",
        ))
    }

    async fn excess(
        &self,
        schedule: Schedule,
        burst: &Burst,
        workers: Vec<History>,
    ) -> Fallible<Mistake> {
        let profile = self.calls.case.profile;
        let releases = profile.release.iter().any(Step::mutates);
        let (cause, fix) = match schedule {
            Schedule::Together(_) | Schedule::Overtaken(_) if releases => (
                "with calls interleaved, ",
                "Count a call when it is admitted, in the script that checks the limit, and not \
                 after its work."
                    .to_owned(),
            ),
            Schedule::Refilling(_) | Schedule::Together(_) | Schedule::Overtaken(_) => (
                "with calls interleaved, ",
                format!("Run {} in one Lua script, and decide by its reply.", self.commands()),
            ),
            Schedule::Simultaneous => (
                "with calls at the same moment, ",
                match self.timestamp_members().await? {
                    Some(warning) => warning.to_owned(),
                    None => "Check and count a call in one Lua script, under a name that no other \
                         call can have."
                        .to_owned(),
                },
            ),
            Schedule::Burst if releases => (
                "",
                "It changes Redis after the work, as a release does. A rate limiter never gives \
                 a call back. If this is a lock or a semaphore, check it without --rate."
                    .to_owned(),
            ),
            Schedule::Burst => match self.timestamp_members().await? {
                Some(warning) => ("", warning.to_owned()),
                None if self.calls.all.iter().any(|call| call.admitted().is_none()) => (
                    "",
                    "Check the comparison with the limit: the current call counts too. A rejected \
                     call must not reset the count.".to_owned(),
                ),
                None => (
                    "",
                    "No call was rejected. Check that all calls count in one key, that it lasts \
                     for the whole window, and that the limit is the one in --rate."
                        .to_owned(),
                ),
            },
            Schedule::LastMillisecond(_) => (
                "in the last millisecond of a key, ",
                "TTL and PTTL are 0 while the key still exists. Count those calls too.".to_owned(),
            ),
            Schedule::Idle => (
                "after two idle windows, ",
                "Cap a bucket at the limit, store the time of each refill, and count the call that \
                 begins a new window."
                    .to_owned(),
            ),
            _ => (
                "",
                "Check the length of the window, the refill rate and their units. Store the time \
                 of each refill, and let no key expire before its calls have left the window."
                    .to_owned(),
            ),
        };
        let detail = format!(
            "{cause}it admitted {} within {}, in which {} allows at most {}",
            counted(burst.admitted as u64, "call", "calls"),
            seconds(Duration::from_secs_f64(burst.span)),
            self.rate.flag(),
            burst.allowed
        );
        // Later calls prove nothing more.
        let end = burst.since + burst.span;
        let workers = workers.into_iter().filter(|it| unix(it.started) <= end).collect();
        Ok(Mistake { is_blocked: false, detail, fix, workers })
    }
}

/// Waits for the next multiple of `period` on the wall clock, if that comes within `margin`.
async fn avoid_window_boundary(period: Duration, margin: Duration) {
    let elapsed = timestamps::since_epoch().as_millis() % period.as_millis();
    let left = period - Duration::from_millis(elapsed as u64);
    if left <= margin {
        time::sleep(left + Duration::from_millis(10)).await;
    }
}

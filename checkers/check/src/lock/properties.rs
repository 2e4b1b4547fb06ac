//! Judges exclusion and ownership from the recorded histories of one run.
//!
//! The judgement must be right for any order of steps and any stall. So a worker is accused only
//! of what the record proves, and a lease that may have ended by the clock proves nothing.

use std::{collections::BTreeSet, slice::from_ref};

use tokio::time::Instant;

use crate::{
    engine::{
        inconclusive::{Fallible, inconclusive},
        redis_command::KeyId,
    },
    lock::{
        deviations::{Action, Plan},
        keyspace_observer::{Effect, Entry},
        lock_profile::Profile,
        trial::Trial,
        worker_history::{Delivery, History, Phase, ReplyKind, Step},
    },
};

/// What a mistake does to the users of the lock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Harm {
    /// Too many workers are in the critical section.
    Overlap,
    /// A worker works without the lock.
    Unlocked,
    /// A worker changes another's lease.
    Interference,
    /// The lock stays taken after a release.
    Blocked,
    /// It stays taken after a crash, for longer than its TTL.
    Stranded,
}

/// A mistake that one run shows.
#[derive(Debug, Clone)]
pub(crate) struct Violation {
    pub trial: Trial,
    pub harm: Harm,
    pub detail: String,
    pub fix: String,
    /// When the record proves it. Later events are not shown.
    pub at: Instant,
    /// Whether both workers got their own entry in the lock, as a semaphore would give.
    pub suggests_semaphore: bool,
}

impl Violation {
    pub(crate) fn new(trial: Trial, detail: String, fix: &str, at: Instant) -> Self {
        let harm = if trial == Trial::Crash { Harm::Stranded } else { Harm::Interference };
        Self { trial, harm, detail, fix: fix.to_owned(), at, suggests_semaphore: false }
    }

    pub(crate) fn with(self, harm: Harm) -> Self {
        Self { harm, ..self }
    }
}

pub(crate) struct Record<'a> {
    pub plan: &'a Plan,
    pub profile: &'a Profile,
    pub workers: &'a [History],
    /// When Locklab ended all leases.
    pub expiries: &'a [Instant],
    /// Whether a key has held something like a clock reading.
    pub has_timestamps: bool,
    pub holders_max: usize,
    pub is_run_once: bool,
    /// Whether `--only` leaves the trial `early-release` in.
    pub checks_early_release: bool,
}

/// A worker's critical section.
struct Section<'a> {
    worker: &'a History,
    from: Instant,
    /// `None` if it lasts to the end of the run.
    until: Option<Instant>,
    /// The step by which it got the lock.
    grant: Option<&'a Step>,
    /// The step by which it gave the lock up before its write.
    early_release: Option<&'a Step>,
    /// When its lease was expired.
    stale_from: Option<Instant>,
}

impl Section<'_> {
    fn is_stale_at(&self, at: Instant) -> bool {
        self.stale_from.is_some_and(|stale| stale <= at)
    }

    fn is_valid_at(&self, at: Instant) -> bool {
        self.from <= at && self.until.is_none_or(|until| at < until) && !self.is_stale_at(at)
    }

    fn granted(&self) -> Instant {
        self.grant.map_or(self.from, Step::finished)
    }
}

impl<'a> Record<'a> {
    /// The first violation.
    ///
    /// # Errors
    /// Workers overlapped, but a lease may have ended by the clock.
    pub(crate) fn violation(&self) -> Fallible<Option<Violation>> {
        let mut sections: Vec<_> = self.workers.iter().filter_map(|it| self.section(it)).collect();
        sections.sort_by_key(|section| section.from);
        let mut is_doubtful = false;
        for section in sections.iter().filter(|section| !section.is_stale_at(section.from)) {
            let group = sections.iter().filter(|other| other.from < section.from);
            let mut group: Vec<_> = group.filter(|other| other.is_valid_at(section.from)).collect();
            group.push(section);
            if group.len() <= self.holders_max {
                continue;
            }
            if !self.may_have_expired(&group) {
                return Ok(Some(self.overlap(&sections, &group).with(Harm::Overlap)));
            }
            is_doubtful = true;
        }
        let unlocked = || sections.iter().find_map(|section| self.unlocked_work(section));
        let interference =
            || sections.iter().find_map(|holder| self.interference(&sections, holder));
        let mut revival = None;
        for stale in &sections {
            match self.revival(&sections, stale) {
                Ok(violation) => revival = revival.or(violation),
                Err(_) => is_doubtful = true,
            }
        }
        match unlocked().or_else(interference).or(revival) {
            None if is_doubtful => inconclusive(
                "too many workers entered, but a lease may have expired by then. Use a longer TTL",
            ),
            violation => Ok(violation),
        }
    }

    /// Whether a worker was forgiven for entering without a key.
    pub(crate) fn has_expired_acquire(&self) -> bool {
        let mut sections = self.workers.iter().filter_map(|it| self.section(it));
        sections.any(|section| self.may_have_arrived_expired(&section))
    }

    /// The tokens of a stale holder and its successor, if the stale one is higher.
    pub(crate) fn reversed_tokens(&self) -> Option<(u64, u64)> {
        let sections: Vec<_> = self.workers.iter().filter_map(|it| self.section(it)).collect();
        sections.iter().find_map(|stale| {
            let expiry = stale.stale_from?;
            let successor =
                sections.iter().find(|it| it.granted() > expiry && it.stale_from.is_none())?;
            stale.worker.token.zip(successor.worker.token).filter(|(stale, new)| stale > new)
        })
    }

    /// Whether a worker entered after an expiry, with a lease of its own.
    pub(crate) fn has_takeover(&self) -> bool {
        let mut sections = self.workers.iter().filter_map(|it| self.section(it));
        self.expiries.first().is_some_and(|expiry| {
            let successors =
                sections.by_ref().filter(|it| it.from > *expiry && !it.is_stale_at(it.from));
            successors.count() >= self.holders_max
        })
    }

    fn section(&self, worker: &'a History) -> Option<Section<'a>> {
        let from = worker.entered?;
        let keys = &self.profile.keys;
        let acquire = || worker.steps.iter().filter(|step| step.finished() <= from);
        let grant = acquire()
            .rfind(|step| step.stores(keys))
            .or_else(|| acquire().rfind(|it| it.mutates()));
        let changes =
            worker.steps.iter().filter(|step| step.effect(keys).is_some_and(Effect::changes_value));
        let last_change =
            changes.clone().rfind(|step| worker.wrote.is_some_and(|at| step.finished() < at));
        let early_release = last_change.filter(|step| step.effect(keys) == Some(Effect::Deleted));
        let until = match worker.wrote {
            Some(_) if self.is_run_once => None,
            Some(wrote) => Some(wrote),
            // It only takes up a permit, so its changes are renewals.
            None if !worker.is_scheduled && !worker.is_work_done => worker.left(),
            // A worker that skips its write may give the lock up at any time.
            None => {
                let release = changes.map(Step::finished).find(|at| *at > from);
                release.into_iter().chain(worker.left()).min()
            }
        };
        let has_ended_lease =
            |expiry: &&Instant| **expiry > from || has_lost_key(worker, **expiry, from);
        let stale_from = self.expiries.iter().find(has_ended_lease).copied();
        Some(Section { worker, from, until, grant, early_release, stale_from })
    }

    /// Whether the overlap of these sections is explained by a lease that ended in real time.
    /// Pinning cannot prevent that if the expiry is in a value, or if waiters measure the time.
    fn may_have_expired(&self, group: &[&Section<'_>]) -> bool {
        let Some(last) = group.iter().max_by_key(|section| section.granted()) else { return false };
        if group.iter().any(|section| section.grant.is_none()) && !self.uses_clock()
            || last.grant.is_none()
        {
            return group.iter().any(|section| self.may_have_arrived_expired(section));
        }
        group.iter().filter(|section| section.worker.name != last.worker.name).any(|holder| {
            // A worker that never saw the holder's value cannot have found it expired.
            let is_blind = |worker: &History| {
                let steps = worker
                    .steps
                    .iter()
                    .filter(|it| it.was_executed() && it.finished() <= last.granted());
                steps.filter(|step| step.finished() > holder.granted()).all(Step::is_blind)
            };
            let taker = self.foreign_changes(holder, last.granted()).next();
            let has_own_entry = last.grant.is_some_and(|step| step.stores(&self.profile.keys));
            if taker.is_none() && !has_own_entry && !self.uses_clock() {
                return false;
            }
            if self.holders_max == 1
                && holder.grant.is_some()
                && taker.is_some_and(|(worker, _)| is_blind(worker))
            {
                return false;
            }
            let since = match self.uses_clock() {
                true => earliest_clock_read(holder),
                false => last
                    .worker
                    .steps
                    .first()
                    .map_or(last.from, |step| step.arrived)
                    .max(holder.granted()),
            };
            !self.profile.is_valid_at(last.granted() - since)
        })
    }

    fn uses_clock(&self) -> bool {
        let mut steps = self.workers.iter().flat_map(|worker| &worker.steps);
        self.has_timestamps || steps.any(Step::sends_time)
    }

    /// Whether the worker's acquire may have had no effect because its absolute expiry had passed.
    fn may_have_arrived_expired(&self, section: &Section<'_>) -> bool {
        let has_absolute_expiry = |step: &Step| {
            step.sends_time()
                && step.reply_kind().is_positive()
                && !self.profile.is_valid_at(step.finished() - section.worker.started)
        };
        section.grant.is_none() && section.worker.steps_in(Phase::Acquire).any(has_absolute_expiry)
    }

    /// The steps by which others changed the lock's value after `holder` got it, in order.
    fn foreign_changes(
        &self,
        holder: &Section<'_>,
        until: Instant,
    ) -> impl Iterator<Item = (&'a History, &'a Step)> {
        let others = self.workers.iter().filter(|worker| worker.name != holder.worker.name);
        let steps = others.flat_map(|worker| worker.steps.iter().map(move |step| (worker, step)));
        let mut changes: Vec<_> = steps
            .filter(|(_, step)| holder.granted() < step.finished() && step.finished() <= until)
            .filter(|(_, step)| step.effect(&self.profile.keys).is_some_and(Effect::changes_value))
            .collect();
        changes.sort_by_key(|(_, step)| step.finished());
        changes.into_iter()
    }

    /// Names the cause of an overlap. `group` ends with the worker that entered last.
    fn overlap(&self, sections: &[Section<'_>], group: &[&Section<'a>]) -> Violation {
        let holder = group[group.len() - 2];
        let intruder = group[group.len() - 1];
        let first = group.iter().min_by_key(|section| section.granted()).unwrap_or(&holder);
        let name = intruder.worker.name;
        let at = intruder.from;
        let has_finished = holder.worker.wrote.is_some_and(|wrote| wrote < at);
        let result = match self.holders_max {
            _ if has_finished => format!("{name} ran although {} had finished", holder.worker.name),
            1 => format!("{name} entered while {} was working", holder.worker.name),
            permits => format!("{name} entered while {permits} others were working"),
        };
        // A timer may send it while the holder works, in a run that ends before the holder's write.
        let early_release = |section: &Section<'a>| {
            let mut during_work =
                section.worker.steps_in(Phase::Work).filter(|it| it.finished() < at);
            let last = during_work.rfind(|it| it.effect(&self.profile.keys).is_some());
            section.early_release.or(last.filter(|step| step.ends(&self.profile.keys)))
        };
        if let Some((section, step)) = group.iter().find_map(|it| Some((it, early_release(it)?))) {
            let detail = format!(
                "{}'s {} gave up the lock or cut its TTL before its write, and {result}",
                section.worker.name, step.name
            );
            let at = section.worker.wrote.map_or(at, |wrote| wrote.max(at));
            // Without that trial, an overlap during the work still fails the one that found it.
            let trial = match self.checks_early_release || section.early_release.is_some() {
                true => Trial::EarlyRelease,
                false => self.entry_trial(),
            };
            return Violation::new(trial, detail, Trial::EarlyRelease.fix(), at);
        }
        let mut steps =
            self.workers.iter().flat_map(|it| it.steps.iter().map(move |step| (it, step)));
        let twice = steps.find_map(|(worker, step)| {
            let change = format!("changed the lock, and {result}");
            self.double_release(worker, step, &change, at).filter(|_| step.finished() < at)
        });
        if let Some(violation) = twice {
            return violation;
        }
        let is_member = |worker: &History| group.iter().any(|it| it.worker.name == worker.name);
        let culprit = self.foreign_changes(first, at).find(|(worker, _)| !is_member(worker));
        // A lease that ends by the clock stays in Redis, and its holder may remove it until a
        // takeover.
        let expiry = self.expiries.iter().copied().rfind(|expiry| *expiry < at);
        let lost = if self.profile.expires_by_wall_clock { Some(first.granted()) } else { expiry };
        let late = sections.iter().filter(|section| section.is_stale_at(at)).find_map(|stale| {
            let mut steps = stale.worker.steps.iter().filter(|step| step.phase != Phase::Acquire);
            let is_late = |step: &&Step| Some(step.finished()) > lost && step.finished() < at;
            Some((
                stale.worker,
                steps.find(|it| is_late(it) && it.effect(&self.profile.keys).is_some())?,
            ))
        });
        let is_release = |(_, step): &(&History, &Step)| step.phase == Phase::Release;
        let mut releases = self.foreign_changes(first, at).filter(is_release);
        if let Some((worker, step)) = releases.next().filter(|_| expiry.is_none())
            && self.holders_max > 1
            && self.plan.faults() == 0
            && self.profile.matches_uncontended_acquire(&intruder.worker.steps)
            && intruder.worker.steps.first().is_some_and(|it| it.finished() > step.finished())
            && self.plan.trial == Trial::Handover
        {
            let detail = format!("{} released with {}, and then {result}", worker.name, step.name);
            let fix = "Release exactly one permit, by its token, and leave the others alone.";
            return Violation::new(Trial::Handover, detail, fix, at);
        }
        if let Some((worker, step)) =
            late.or(culprit.filter(|(_, step)| step.phase != Phase::Acquire))
        {
            return late_step(worker, step, &format!("changed the lock, and {result}"), at);
        }
        if let Some((worker, step)) = culprit {
            let detail = format!(
                "{} had not got the lock, but its {} changed it, and {result}",
                worker.name, step.name
            );
            let fix = "Change or release the lock only if you acquired it, and compare the \
                 token when you do.";
            return Violation::new(self.entry_trial(), detail, fix, at);
        }
        if has_finished {
            let (trial, fix) = match self.plan.trial {
                Trial::Release | Trial::Held => {
                    (Trial::Release, "Keep the key after the job has run, and let it expire.")
                }
                _ => (
                    self.entry_trial(),
                    "Check that the job has not run, and claim it, in one atomic command.",
                ),
            };
            return Violation::new(trial, result, fix, at);
        }
        let (cause, fix) =
            self.entry_cause(group.iter().find(|it| it.grant.is_none()).unwrap_or(&intruder));
        let is_entry = |step: &Step| {
            step.effect(&self.profile.keys) == Some(Effect::Overwritten) && step.name != "SET"
        };
        let has_own_key = |step: &Step| step.effect(&self.profile.keys).is_none();
        let suggests_semaphore =
            intruder.grant.is_some_and(|step| is_entry(step) || has_own_key(step));
        Violation {
            suggests_semaphore,
            ..Violation::new(self.entry_trial(), format!("{cause}{result}"), fix, at)
        }
    }

    /// The mistake if `step` changed the lock although the worker had already released it.
    fn double_release(
        &self,
        worker: &History,
        step: &Step,
        result: &str,
        at: Instant,
    ) -> Option<Violation> {
        let is_release = |it: &&Step| {
            it.phase == Phase::Release
                && it.label == step.label
                && it.effect(&self.profile.keys).is_some_and(Effect::changes_value)
        };
        let first = worker.steps.iter().find(is_release)?;
        if !is_release(&step) || first.finished() >= step.finished() {
            return None;
        }
        let (cause, fix) = match first.reply_kind() {
            ReplyKind::Missing => (
                ", because the first reply was lost",
                "Release by a random token, so that a repeated release changes nothing.",
            ),
            _ => (
                "",
                "Release once: look for a second call in a `finally` block, a destructor or an \
                 exit hook. Also release by a random token, so that a second release changes \
                 nothing.",
            ),
        };
        let detail =
            format!("{} released twice{cause}: its second {} {result}", worker.name, step.name);
        Some(Violation::new(Trial::LateRelease, detail, fix, at))
    }

    /// A worker that wrote although it never changed anything in Redis.
    fn unlocked_work(&self, section: &Section<'_>) -> Option<Violation> {
        let wrote = section.worker.wrote.filter(|_| !self.profile.keys.is_empty())?;
        let has_mutated =
            section.worker.steps.iter().any(|step| step.mutates() && step.finished() < wrote);
        if has_mutated || self.may_have_arrived_expired(section) {
            return None;
        }
        let (cause, fix) = self.entry_cause(section);
        let detail = format!("{cause}{} worked without ever having the lock", section.worker.name);
        Some(Violation::new(self.entry_trial(), detail, fix, wrote).with(Harm::Unlocked))
    }

    /// The trial of a worker that entered wrongly: the one that the schedule was made for, unless
    /// that is about what happens after entering.
    fn entry_trial(&self) -> Trial {
        let has_waiter = self
            .workers
            .iter()
            .any(|it| it.entered.is_some() && !self.profile.matches_uncontended_acquire(&it.steps));
        match self.plan.trial {
            _ if self.plan.schedule.actions().any(|it| it.is_redis_fault()) => Trial::Down,
            Trial::Held if self.is_after_release() => Trial::Handover,
            Trial::Race if has_waiter && self.is_after_release() => Trial::Handover,
            trial @ (Trial::Held | Trial::Race | Trial::Handover | Trial::EarlyRelease) => trial,
            _ if has_waiter || !self.expiries.is_empty() => Trial::Handover,
            _ => Trial::Race,
        }
    }

    /// Whether the last worker entered after another had left.
    fn is_after_release(&self) -> bool {
        let last = self.workers.iter().filter_map(|worker| worker.entered).max();
        self.workers.iter().any(|worker| worker.wrote.is_some() && worker.wrote < last)
    }

    /// The start of a sentence on why a worker entered, and the fix.
    fn entry_cause(&self, section: &Section<'_>) -> (String, &'static str) {
        let fault = self.plan.schedule.actions().filter(|action| action.is_redis_fault()).last();
        let (cause, fix) = match (fault, self.entry_trial()) {
            (Some(Action::Deliver(Delivery::DelayReply) | Action::DelaySetupReply(_)), _) => (
                "After a late reply, ",
                "Treat a timeout as a failed acquire, and close the connection, so that the late \
                 reply is not taken for the next one.",
            ),
            (Some(Action::Blackhole), _) => {
                ("After a timeout, ", "Treat a timeout as a failed acquire.")
            }
            (Some(Action::Loading | Action::Deliver(Delivery::Reject(_))), _) => (
                "After an error reply, ",
                "Treat an error reply as a failed acquire. Enter only on the reply that means \
                 success.",
            ),
            (Some(_), _) => ("After a connection error, ", Trial::Down.fix()),
            (None, _) if section.worker.steps_in(Phase::Acquire).next().is_none() => {
                ("", "Acquire the lock before the read, not only before the write.")
            }
            (None, Trial::Handover) => ("When the lock changed hands, ", Trial::Handover.fix()),
            (None, Trial::Race) => ("With two acquires interleaved, ", Trial::Race.fix()),
            (None, Trial::EarlyRelease) => ("Just before a write, ", Trial::EarlyRelease.fix()),
            (None, _) if self.plan.may_block_until_timeout() => (
                "When it stopped waiting, ",
                "When the wait times out, fail. Do not take the key or work without it.",
            ),
            (None, _) => ("", Trial::Held.fix()),
        };
        (cause.to_owned(), fix)
    }

    /// A renewal by which `stale` added its expired lease again although the lock was full, and
    /// which it kept until its write.
    ///
    /// # Errors
    /// Another holder's lease may have ended by the clock, and so made room.
    fn revival(
        &self,
        sections: &[Section<'_>],
        stale: &Section<'_>,
    ) -> Fallible<Option<Violation>> {
        let worker = stale.worker;
        let Some(wrote) = worker.wrote else { return Ok(None) };
        for step in worker.steps.iter().filter(|step| stale.is_stale_at(step.finished())) {
            let at = step.finished();
            let is_kept = |entry: &Entry| {
                let mut later =
                    worker.steps.iter().filter(|it| (at..wrote).contains(&it.finished()));
                !later.any(|it| it.removes(*entry))
            };
            let holders: Vec<_> = sections.iter().filter(|it| it.is_valid_at(at)).collect();
            if holders.len() < self.holders_max
                || !self.profile.restored_entries(worker, step).iter().any(is_kept)
            {
                continue;
            }
            if holders.iter().any(|holder| self.may_have_been_evicted(holder, at)) {
                return inconclusive("a lease may have expired");
            }
            let result = match &holders[..] {
                [only] => format!("added its lease again while {} held the lock", only.worker.name),
                all => format!("added its permit again while {} others held one", all.len()),
            };
            return Ok(Some(late_step(worker, step, &result, at).with(Harm::Overlap)));
        }
        Ok(None)
    }

    /// Whether a step up to `at` may have removed the lease of `holder` because it had expired.
    fn may_have_been_evicted(&self, holder: &Section<'_>, at: Instant) -> bool {
        let lease = self.profile.lease_entries(holder.worker);
        let others = self.workers.iter().filter(|it| it.name != holder.worker.name);
        let mut steps = others.flat_map(|it| &it.steps).filter(|it| it.finished() <= at);
        self.uses_clock()
            && steps.any(|step| {
                step.finished() > holder.granted()
                    && lease.iter().any(|entry| step.removes(*entry))
                    && !self.profile.is_valid_at(step.finished() - earliest_clock_read(holder))
            })
    }

    /// A step by which another worker prolonged or replaced the valid lease of `holder`. Other
    /// changes are judged by whether a third worker enters.
    fn interference(&self, sections: &[Section<'_>], holder: &Section<'_>) -> Option<Violation> {
        let keys = &self.profile.keys;
        // A semaphore with a string per permit is several locks.
        let is_slot = self.holders_max > 1
            && keys.len() == self.holders_max
            && self.profile.kinds.iter().all(|kind| kind == "string")
            && holder.grant.is_some_and(|step| step.effect(keys) == Some(Effect::Created));
        let grant = holder.grant.filter(|_| self.holders_max == 1 || is_slot)?;
        let others = self.workers.iter().filter(|worker| worker.name != holder.worker.name);
        for (worker, step) in others.flat_map(|it| it.steps.iter().map(move |step| (it, step))) {
            if is_slot && step.phase != Phase::Work {
                continue;
            }
            let at = step.finished();
            let is_lease =
                |key: &KeyId| self.profile.keys.contains(key) && grant.stores(from_ref(key));
            let change = step.effects().iter().find(|(key, _)| is_lease(key));
            let Some((key, effect)) = change.filter(|_| holder.is_valid_at(at)) else { continue };
            // Contenders keep their own entries in a key that they write to, such as a queue.
            let mut later = worker.steps.iter().filter(|it| it.finished() > grant.finished());
            let is_shared = later.any(|it| it.stores(from_ref(key)));
            let change = match effect {
                Effect::TtlChanged if self.profile.is_lease_key(key) && !is_shared => {
                    "changed the TTL of"
                }
                Effect::Deleted if self.profile.is_plain_key() => "deleted",
                Effect::Overwritten if self.profile.is_plain_key() || is_slot => "overwrote",
                _ => continue,
            };
            let change = format!("{change} {}'s lock", holder.worker.name);
            let is_stale =
                sections.iter().any(|it| it.worker.name == worker.name && it.is_stale_at(at));
            let violation = match step.phase {
                Phase::Acquire => self.failed_attempt(holder, worker, step, &change),
                _ => self
                    .double_release(worker, step, &change, at)
                    .or_else(|| is_stale.then(|| late_step(worker, step, &change, at))),
            };
            if violation.is_some() {
                return violation;
            }
        }
        None
    }

    /// The harm that a contender's `step` did to the lease of `holder`, if the record shows any.
    fn failed_attempt(
        &self,
        holder: &Section<'_>,
        contender: &History,
        step: &Step,
        change: &str,
    ) -> Option<Violation> {
        let keys = &self.profile.keys;
        let cause = format!("{}'s failed attempt {change}", contender.name);
        if step.effect(keys) == Some(Effect::TtlChanged) {
            // A contender that began earlier may be repairing a TTL that was missing then.
            contender.steps.first().filter(|first| first.finished() > holder.from)?;
            let detail = format!("{cause}, so a crashed holder's lock never expires under traffic");
            return Some(Violation::new(Trial::Crash, detail, Trial::Crash.fix(), step.finished()));
        }
        let is_retry = |it: &Step| it.finished() > step.finished() && it.stores(keys);
        let is_loser =
            contender.entered.is_none() || contender.steps_in(Phase::Acquire).any(is_retry);
        if !is_loser || !step.stores(keys) || step.reply_kind() != ReplyKind::Effective {
            return None;
        }
        let is_in_time =
            |step: &Step| self.profile.is_valid_at(step.finished() - earliest_clock_read(holder));
        let release = || holder.worker.steps_in(Phase::Release);
        let is_in_vain = contender.entered.is_none()
            && release()
                .all(|it| it.effect(keys).is_none() && (it.was_executed() || it.got_noscript()));
        // The value of a run-once guard is no lease: only its presence counts.
        let has_lost_lease = !self.is_run_once
            && is_in_time(step)
            && self.erases_token(step, contender, holder.worker);
        let (detail, proof) = match release().rfind(|it| it.was_executed()) {
            Some(last) if is_in_vain && is_in_time(last) => {
                (format!("{cause}, so that its release freed nothing"), last)
            }
            _ if has_lost_lease => (format!("{cause} with a value of its own"), step),
            _ => return None,
        };
        let fix = "Compare and replace the value in one Lua script, so that a failed \
            attempt changes nothing.";
        Some(Violation::new(self.entry_trial(), detail, fix, proof.finished()))
    }

    /// Whether `step` removed all of the lock's value that only `holder` had sent, such as a token or
    /// a deadline. A contender that increments a counter, or adds itself as a waiter, does not.
    fn erases_token(&self, step: &Step, contender: &History, holder: &History) -> bool {
        let sent = |worker: &History| -> BTreeSet<String> {
            let steps = worker.steps.iter().filter(|it| it.finished() <= step.finished());
            let arguments = steps.clone().flat_map(|it| &it.arguments);
            let arguments = arguments.flat_map(|it| words(&String::from_utf8_lossy(it)));
            // The commands of a transaction are only in its text.
            arguments.chain(steps.flat_map(|it| words(&it.text))).collect()
        };
        let own = &sent(holder) - &sent(contender);
        let mut contents = step.reply.iter().flat_map(|reply| &reply.changes.contents);
        contents.any(|(key, [before, after])| {
            let token = &own & &words(before);
            self.profile.keys.contains(key)
                && !token.is_empty()
                && token.is_disjoint(&words(after))
                && !after.contains(before)
        })
    }
}

fn words(text: &str) -> BTreeSet<String> {
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}

/// A renewal or a release by a worker that no longer had the lock.
fn late_step(worker: &History, step: &Step, result: &str, at: Instant) -> Violation {
    let detail = format!("{} no longer had the lock, but its {} {result}", worker.name, step.name);
    let is_deletion = step.effects().iter().any(|(_, effect)| *effect == Effect::Deleted);
    match step.phase {
        Phase::Work if !is_deletion => {
            Violation::new(Trial::LateRenewal, detail, Trial::LateRenewal.fix(), at)
        }
        _ => Violation::new(Trial::LateRelease, detail, Trial::LateRelease.fix(), at),
    }
}

/// Whether an expiry took something that the worker had stored, and that it did not acquire again
/// before it entered.
fn has_lost_key(worker: &History, expiry: Instant, entered: Instant) -> bool {
    let (before, after): (Vec<&Step>, Vec<&Step>) = worker
        .steps
        .iter()
        .filter(|it| it.finished() <= entered)
        .partition(|it| it.finished() < expiry);
    let is_retry = |step: &Step| before.iter().any(|earlier| earlier.label == step.label);
    let is_regained = |key: &KeyId| {
        after.iter().any(|step| {
            let mut effects = step.effects().iter().filter(|(changed, _)| changed == key);
            effects.any(|(_, effect)| {
                *effect == Effect::Created || effect.is_store() && is_retry(step)
            })
        })
    };
    let has_popped = before.last().is_some_and(|step| step.is_blocking && step.mutates());
    let mut stored =
        before.iter().flat_map(|step| step.effects()).filter(|(_, effect)| effect.is_store());
    has_popped || stored.any(|(key, _)| !is_regained(key))
}

/// The earliest time at which a holder can have read the clock for its lease.
fn earliest_clock_read(holder: &Section<'_>) -> Instant {
    let earlier_try = holder.grant.and_then(|grant| {
        let mut earlier = holder.worker.steps.iter().filter(|step| step.finished() < grant.arrived);
        earlier.rfind(|step| step.label == grant.label && step.was_executed())
    });
    earlier_try.map_or(holder.worker.started, |step| step.arrived)
}

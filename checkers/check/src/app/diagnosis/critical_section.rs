//! Finds where the actors of a run hold Redis locks, by what they do with a key: an actor takes it
//! if it is free, works on something else, and deletes it.

use crate::app::{
    judge::{refusal, timeline::Timeline},
    model::{
        statement::reply::Reply,
        step::{Step, StepIndex},
    },
};

#[derive(Clone, Copy)]
pub(super) struct CriticalSection<'a> {
    timeline: &'a Timeline<'a>,
    pub key: &'a [u8],
    /// The read that found the key free, if the acquire itself does not check that.
    pub check: Option<StepIndex>,
    pub acquire: StepIndex,
    pub release: StepIndex,
}

impl<'a> CriticalSection<'a> {
    pub(super) fn all(timeline: &'a Timeline<'a>) -> Vec<Self> {
        timeline.all().filter_map(|step| Self::starting_at(timeline, step)).collect()
    }

    pub(super) fn starting_at(timeline: &'a Timeline<'a>, acquire: StepIndex) -> Option<Self> {
        let step @ Step { statement, .. } = &timeline[acquire];
        let (_, key) = statement.commands.first().filter(|_| step.has_effect() && !step.is_poll)?;
        let uses_key = |other: &StepIndex| timeline[*other].statement.keys.contains(key);
        let first_write =
            timeline.of(step.slot).filter(uses_key).find(|it| timeline[*it].has_effect())?;
        let repeats = |other: &StepIndex| timeline[*other].statement.label() == statement.label();
        let is_atomic = statement.is_redis_claim()
            || statement.is_script()
                && repeats(&first_write)
                && refusal::is_released(timeline.run, step.role(), key);
        let check = if is_atomic {
            None
        } else {
            // Between its miss and its write, a cache reads its source.
            let last_read = timeline.before(acquire).rfind(|it| timeline[*it].is_read());
            Some(last_read.filter(|read| sets_after_miss(&timeline[*read], step))?)
        };
        // An earlier script may only renew the lock.
        let later = timeline.after(acquire).filter(uses_key).take_while(|it| !repeats(it));
        let release = later.filter(|it| timeline[*it].statement.may_delete_key()).last()?;
        let section = Self { timeline, key, check, acquire, release };
        section.steps().next().map(|_| section)
    }

    /// Whether a step of any actor comes between the acquire and the release.
    pub(super) fn spans(self, step: StepIndex) -> bool {
        let [start, time, end] =
            [self.acquire, step, self.release].map(|it| self.timeline.time(it));
        start < time && time < end
    }

    /// What the holder does under the lock.
    pub(super) fn steps(self) -> impl Iterator<Item = StepIndex> {
        self.timeline.after(self.acquire).filter(move |step| {
            self.spans(*step) && !self.timeline[*step].statement.keys.contains(self.key)
        })
    }
}

/// Whether a read's reply is the one for a key that does not exist: that of `EXISTS` or `STRLEN`, of
/// `TTL`, or of `TYPE`. A command that returns the stored value may return those as data.
fn means_absent(command: &str, reply: &str) -> bool {
    reply == "nil" || !command.contains("GET") && ["0", "-2", "none"].contains(&reply)
}

/// Whether `write` sets the key that `read` has found missing, as one `SET NX` would.
pub(super) fn sets_after_miss(read: &Step, write: &Step) -> bool {
    let [(name, key)] = &write.statement.commands[..] else { return false };
    let is_miss = match (&read.statement.commands[..], &read.reply) {
        ([(name, own)], Reply::Value(reply)) => own == key && means_absent(name, reply),
        _ => false,
    };
    is_miss
        && ["SET", "SETEX", "PSETEX"].contains(&name.as_str())
        && !write.statement.is_redis_claim()
}

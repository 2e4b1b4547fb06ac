//! Recognizes the fencing token that a rejected holder has used up.
//!
//! ```text
//! A: INCR fence -> 1, (expires),                                 UPDATE … fence <= 1 -> 0 rows
//! B:                             INCR fence -> 2, UPDATE … fence <= 2
//! ```

use std::{collections::BTreeSet, ptr};

use crate::app::{
    judge::{
        baseline::Baseline,
        comparison::record_diff::{Cell, DiffKind, RecordDiff},
        outcome::Run,
        refusal, writes,
    },
    model::{
        ids::Role,
        statement::{reply::Reply, sql_facts::Kind},
        step::Step,
        tokens,
    },
};

/// Whether a value differs only by a token with which its operation did no work.
pub(super) fn explains(run: &Run, baseline: &Baseline<'_>, difference: &RecordDiff) -> bool {
    let DiffKind::Changed { cells } = &difference.kind else { return false };
    let mut draws = Role::OPERATIONS.into_iter().flat_map(|role| draws(run, role));
    draws.any(|draw| {
        let serial = baseline.serial.iter().flat_map(|serial| draw.tokens_in(serial));
        let tokens = BTreeSet::from_iter(serial.chain(draw.tokens_in(run)));
        let rest = |text: &str| {
            String::from_iter(tokens::numbers(text).into_iter().filter(|it| !tokens.contains(it)))
        };
        let is_rejected = || {
            run.outcome.has_expired_lease
                && draw.is_fenced_out(run)
                && draw.is_all_it_left(run, baseline)
        };
        (draw.is_discarded(run) && draw.is_extra(run, baseline) || is_rejected())
            && cells
                .iter()
                .all(|Cell { value, serial_value, .. }| rest(value) == rest(serial_value))
    })
}

/// A write that has returned another number to each operation.
struct Draw<'a> {
    step: &'a Step,
    /// The place of the number in the reply.
    position: usize,
    own: &'a str,
    rival: &'a str,
}

fn draws(run: &Run, role: Role) -> Vec<Draw<'_>> {
    let mut draws = Vec::new();
    for step in run.steps_of(role).filter(|step| step.has_effect()) {
        for twin in twins(run, step) {
            let pairs = reply_words(step).into_iter().zip(reply_words(twin)).enumerate();
            let numbers = pairs.filter(|(_, (own, rival))| own != rival && tokens::is_number(own));
            draws.extend(numbers.map(|(position, (own, rival))| Draw {
                step,
                position,
                own,
                rival,
            }));
        }
    }
    draws
}

/// The other operation's successful writes with the same statement.
fn twins<'a>(run: &'a Run, step: &'a Step) -> impl Iterator<Item = &'a Step> {
    run.steps_of(step.role().other())
        .filter(|twin| twin.statement.label() == step.statement.label() && twin.has_effect())
}

fn reply_words(step: &Step) -> Vec<&str> {
    match &step.reply {
        Reply::Value(text) => text.split(' ').collect(),
        reply => reply.first_row().iter().map(|it| it.trim_matches('\'')).collect(),
    }
}

fn arguments(step: &Step) -> impl Iterator<Item = &str> {
    step.statement.clauses.values.iter().map(|it| it.trim_matches('\''))
}

impl Draw<'_> {
    fn tokens_in<'a>(&self, run: &'a Run) -> impl Iterator<Item = &'a str> {
        let steps =
            run.steps.iter().filter(|it| it.statement.label() == self.step.statement.label());
        let replies = steps.filter(|step| step.has_effect()).map(reply_words);
        replies.filter_map(|words| words.get(self.position).copied())
    }

    /// A small token may equal an id, so the rival's must be in the same place of its statement.
    fn is_sent_in(&self, run: &Run, step: &Step) -> bool {
        let mut twins = twins(run, step).peekable();
        match twins.peek() {
            Some(_) => twins.any(|it| {
                arguments(step).zip(arguments(it)).any(|it| it == (self.own, self.rival))
            }),
            None => arguments(step).any(|it| it == self.own) && self.is_stored_by_rival(run),
        }
    }

    fn is_stored_by_rival(&self, run: &Run) -> bool {
        let writes = run.steps_of(self.step.role().other()).filter(|step| step.has_effect());
        writes.flat_map(arguments).any(|it| it == self.rival)
    }

    /// The store has compared the tokens, or the operation has read the newer one and given up.
    fn is_rejection(&self, run: &Run, step: &Step) -> bool {
        let has_read_it = step.is_read()
            && reply_words(step).contains(&self.rival)
            && self.is_stored_by_rival(run)
            && !run.outcome.succeeded.contains(&step.role());
        has_read_it
            || !step.has_effect() && step.statement.may_change() && self.is_sent_in(run, step)
    }

    /// Whether the token came with a lock that the operation released unused, and acquired again.
    /// A client does that if the grant arrives after its TTL. Case: `lock-discarded_grant`.
    fn is_discarded(&self, run: &Run) -> bool {
        let role = self.step.role();
        let statement = &self.step.statement;
        let later = run.steps_of(role).skip_while(|step| !ptr::eq(*step, self.step)).skip(1);
        let mut work = later.filter(|step| {
            let is_release =
                step.statement.kind == Kind::Redis && refusal::is_lock_or_session(run, step);
            step.has_effect() && !is_release
        });
        statement.keys.iter().any(|key| refusal::is_released(run, role, key))
            && work.next().is_some_and(|next| next.statement.label() == statement.label())
    }

    /// An operation that always locks twice uses up no token. Case: `lock-two_sections`.
    fn is_extra(&self, run: &Run, baseline: &Baseline<'_>) -> bool {
        let role = self.step.role();
        let label = self.step.statement.label();
        let count = |run: &Run| {
            run.steps_of(role).filter(|it| it.statement.label() == label && it.has_effect()).count()
        };
        count(run) > count(baseline.starting_with(role))
    }

    fn is_fenced_out(&self, run: &Run) -> bool {
        run.steps_of(self.step.role()).any(|step| self.is_rejection(run, step))
    }

    /// Whether the operation has only taken its lock and its token, and has stored that, before it
    /// was rejected.
    fn is_all_it_left(&self, run: &Run, baseline: &Baseline<'_>) -> bool {
        let ignored = &baseline.observer.ignored;
        let is_work = |step: &&Step| match step.statement.kind {
            Kind::Redis => {
                writes::is_lasting(run, step, ignored) && !refusal::is_lock_or_session(run, step)
            }
            _ => writes::is_lasting_work(run, step, ignored),
        };
        // What follows is a retry if the operation succeeds.
        let may_retry = run.outcome.succeeded.contains(&self.step.role());
        let steps = run.steps_of(self.step.role());
        steps.take_while(|step| !(may_retry && self.is_rejection(run, step))).filter(is_work).all(
            |step| {
                step.statement.label() == self.step.statement.label() || self.is_sent_in(run, step)
            },
        )
    }
}

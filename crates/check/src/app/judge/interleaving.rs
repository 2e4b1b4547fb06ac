//! Finds the steps of a run whose order of conflicts no serial run has.
//!
//! Whatever an actor computes from such a read, or leaves with such a write, may be wrong. Only an
//! exact comparison proves that it is not. In doubt, two steps conflict.

use std::collections::BTreeSet;

use crate::app::{
    judge::outcome::Run,
    model::{
        history::Event,
        ids::Slot,
        statement::{
            parsed::Statement,
            sql_facts::{Kind, Lock},
        },
        step::{Step, StepIndex},
    },
};

/// A step that reads or writes data, with the time at which it did.
struct Access<'a> {
    step: &'a Step,
    /// For a write, that of its commit.
    time: usize,
    is_write: bool,
}

/// The steps on the cycles of conflicts between the actors.
#[derive(Default)]
pub(super) struct Interleaving<'a> {
    pub reads: Vec<&'a Step>,
    /// Those that conflict with another write.
    pub writes: Vec<&'a Step>,
}

pub(super) fn of(run: &Run) -> Interleaving<'_> {
    let accesses = accesses(run);
    // Each edge leads from the actor that came first to the other one, with what a write conflicts with.
    let mut edges: Vec<(Slot, Slot, &Access<'_>)> = Vec::new();
    for write in accesses.iter().filter(|access| access.is_write) {
        let rivals = accesses.iter().filter(|other| other.step.slot != write.step.slot);
        for other in rivals.filter(|other| conflicts(write.step, other)) {
            let [from, to] = if write.time < other.time { [write, other] } else { [other, write] };
            edges.push((from.step.slot, to.step.slot, other));
        }
    }
    let mut paths: BTreeSet<(Slot, Slot)> =
        edges.iter().map(|(from, to, _)| (*from, *to)).collect();
    for via in Slot::ALL {
        let targets = || paths.iter().filter(|(from, _)| *from == via);
        let sources = paths.iter().filter(|(_, to)| *to == via);
        let longer: Vec<_> =
            sources.flat_map(|(from, _)| targets().map(|(_, to)| (*from, *to))).collect();
        paths.extend(longer);
    }
    let mut interleaving = Interleaving::default();
    for (.., access) in edges.into_iter().filter(|(from, to, _)| paths.contains(&(*to, *from))) {
        let steps =
            if access.is_write { &mut interleaving.writes } else { &mut interleaving.reads };
        steps.push(access.step);
    }
    interleaving
}

fn accesses(run: &Run) -> Vec<Access<'_>> {
    // A worker's library keeps its books in Redis, at its own pace.
    let is_bookkeeping =
        |step: &Step| step.is_poll || step.slot.is_worker() && step.statement.kind == Kind::Redis;
    let indexes: Vec<StepIndex> =
        run.answered().filter(|index| !is_bookkeeping(&run.steps[*index])).collect();
    let steps: Vec<&Step> = indexes.iter().map(|index| &run.steps[*index]).collect();
    let mut accesses = Vec::new();
    for (time, &step) in steps.iter().enumerate() {
        let statement = &step.statement;
        let is_sibling =
            |other: &&Step| step.transaction.is_some() && other.transaction == step.transaction;
        // A write that finds nothing to do tells its client so, as a read does.
        let is_read = statement.kind == Kind::Read
            || statement.facts.has_select && statement.facts.lock.is_none()
            || statement.kind == Kind::Redis && !statement.may_change()
            || step.is_void_write() && statement.is_insert();
        if is_read {
            accesses.push(Access { step, time, is_write: false });
        }
        // A locking read that has waited still chooses its rows from the snapshot of its start.
        if statement.facts.lock == Some(Lock::Rows)
            && statement.clauses.equalities.is_empty()
            && run.events.contains(&Event::Waited(indexes[time]))
        {
            let blocker = steps[..time]
                .iter()
                .rposition(|other| other.slot != step.slot && other.statement.ends_transaction());
            accesses.extend(blocker.map(|commit| Access {
                step,
                time: commit.saturating_sub(1),
                is_write: false,
            }));
            accesses.push(Access { step, time, is_write: false });
        }
        // Redis answers 0 to the removal of what is not there, but the order still matters.
        if (step.has_effect() || statement.may_delete_key())
            && statement.kind != Kind::Call
            && !run.is_rolled_back(step)
        {
            let time = steps.iter().rposition(is_sibling).unwrap_or(time);
            accesses.push(Access { step, time, is_write: true });
        }
    }
    accesses
}

fn conflicts(write: &Step, other: &Access<'_>) -> bool {
    let [own, rival] = [write, other.step].map(|step| &step.statement);
    let written = &own.footprint.writes;
    let used = if rival.footprint.writes.is_empty() {
        &rival.footprint.reads
    } else {
        &rival.footprint.writes
    };
    if [own, rival].iter().any(|statement| statement.kind == Kind::Redis) {
        let lists_keys = rival.commands.iter().any(|(name, _)| name == "KEYS" || name == "SCAN");
        return written.shares_key(used) || lists_keys && own.kind == Kind::Redis;
    }
    let only_add = other.is_write
        && [own, rival].iter().all(|it| it.is_insert() && it.clauses.assignments.is_empty());
    !only_add
        && (own.footprint.is_unknown
            || rival.footprint.is_unknown
            || written.shares_key(used)
            || written.shares_resource(used) && !selects_alike(own, rival))
}

/// Whether different values prove that two statements use different rows.
fn selects_alike(write: &Statement, other: &Statement) -> bool {
    let [own, rival] = [write, other].map(|statement| &statement.clauses);
    !rival.has_range
        && (write.is_insert()
            || other.is_insert()
            || own.equalities.iter().any(|column| rival.equalities.contains(column)))
}

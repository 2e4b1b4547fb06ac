//! Whether two findings have one cause, so that a report shows them as one.

use std::{collections::BTreeSet, mem};

use crate::app::{
    diagnosis::source_files::SourceLine,
    model::{history::Event, statement::parsed::Label, step::StepIndex, verdict::Verdict},
    results::finding::Finding,
};

/// A statement, and the code that sent it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Site<'a> {
    label: Label,
    /// The innermost frame comes first. Empty if the stack is unknown.
    stack: &'a [SourceLine],
}

/// Whether two findings come from the same defect. The search reaches one unlocked read through
/// several pairs of operations and in both orders, but the user has to fix it only once.
pub(super) fn is_shared(one: &Finding, other: &Finding) -> bool {
    if !is_same_kind(one, other) {
        return false;
    }
    let is_one_pair = one.fingerprint.operations == other.fingerprint.operations;
    let [own, rival] = [one, other]
        .map(|it| BTreeSet::from_iter(it.diagnosis.culprits.iter().map(|step| site(it, *step))));
    // Two handlers may send the same statements, so only their stacks show that they share the code.
    let is_same_code = own == rival && own.iter().any(|site| !site.stack.is_empty());

    match (one.diagnosis.opener, other.diagnosis.opener) {
        // The step that opens the race window identifies the defect, whichever rival runs in it.
        //   one:   `buy` reads the stock, and misses a write of `buy`
        //   other: `buy` reads the stock, and misses a write of `restock`
        (Some(own), Some(rival)) => {
            let [own, rival] = [site(one, own), site(other, rival)];
            let is_same_step = own == rival && (one.victim == other.victim || is_same_code);
            let is_in_same_function =
                local_stacks(one).is_some_and(|it| Some(it) == local_stacks(other));
            is_same_step || own.label == rival.label && is_in_same_function
        }
        // The blamed statements of a deadlock depend on the schedule, so its tables are compared.
        //   one:   A waits at orders, B is aborted at users
        //   other: B waits at users,  A is aborted at orders
        _ if is_one_pair && one.harm.verdict == Verdict::Deadlock => {
            locked_tables(one) == locked_tables(other)
        }
        // Without both openers, all blamed statements must be equal. Within one pair of operations,
        // that is enough even if the stacks are unknown.
        _ => is_same_code || is_one_pair && own == rival,
    }
}

/// Whether the verdict, the kind of advice, the lock and the question to the user all agree.
/// Otherwise, merging would hide something that the user has to act on.
///
/// ```text
/// one:   race, advice: lock the row
/// other: race, advice: add a unique constraint    => two causes
/// ```
fn is_same_kind(one: &Finding, other: &Finding) -> bool {
    let advice = |finding: &Finding| finding.diagnosis.advice().map(mem::discriminant);
    let [own_lock, other_lock] = [one, other].map(|it| it.lock.as_ref().map(|lock| &lock.key));
    one.harm.verdict == other.harm.verdict
        && advice(one) == advice(other)
        && own_lock == other_lock
        && one.harm.ambiguity == other.harm.ambiguity
}

/// The stacks of the blamed steps, without the outer frames that they all share. A race inside one
/// function is the same race for every caller. `None` without two different stacks to compare.
///
/// ```text
/// one:   refund:5 calls change_state, which reads in line 10 and writes in line 12
/// other: ship:8   calls change_state, which reads in line 10 and writes in line 12
/// ```
fn local_stacks(finding: &Finding) -> Option<BTreeSet<&[SourceLine]>> {
    let stacks = finding.diagnosis.culprits.iter().map(|step| site(finding, *step).stack);
    let stacks = BTreeSet::from_iter(stacks.filter(|stack| !stack.is_empty()));
    let first = stacks.first().filter(|_| stacks.len() > 1)?;
    let is_common =
        |length: &usize| stacks.iter().all(|it| it.ends_with(&first[first.len() - length..]));
    let callers = (1..=first.len()).take_while(is_common).count();
    Some(stacks.iter().map(|stack| &stack[..stack.len() - callers]).collect())
}

/// Whether the verified fix of one finding was tried on the other, and failed. Such findings stay
/// apart, however similar they look.
///
/// ```text
/// one:   passes with FOR UPDATE
/// other: still fails with the same FOR UPDATE
/// ```
pub(super) fn needs_other_fix(one: &Finding, other: &Finding) -> bool {
    let fails_on = |fixed: &Finding, unfixed: &Finding| {
        let fix = fixed.follow_up.fix.verified();
        fix.is_some_and(|fix| unfixed.follow_up.refuted_fix.as_ref() == Some(fix))
    };
    fails_on(one, other) || fails_on(other, one)
}

fn site(Finding { run, follow_up, .. }: &Finding, step: StepIndex) -> Site<'_> {
    Site { label: run.steps[step].statement.label(), stack: follow_up.sources.stack(run, step) }
}

/// The tables at which a statement waited, or was aborted.
fn locked_tables(Finding { run, .. }: &Finding) -> BTreeSet<&String> {
    let is_blocked = |step: &StepIndex| {
        run.events.contains(&Event::Waited(*step)) || run.steps[*step].reply.conflict().is_some()
    };
    run.answered().filter(is_blocked).flat_map(|step| &run.steps[step].statement.tables).collect()
}

//! Whether two findings have one cause, so that a report shows them as one.

use std::{collections::BTreeSet, mem};

use crate::app::{
    diagnosis::source_files::SourceLine,
    model::{history::Event, statement::parsed::Label, step::StepIndex, verdict::Verdict},
    results::finding::Finding,
};

/// A statement, and its call stack if that is known.
type Site<'a> = (Label, &'a [SourceLine]);

pub(super) fn is_shared(one: &Finding, other: &Finding) -> bool {
    let kind = |it: &Finding| (it.harm.verdict, it.diagnosis.advice().map(mem::discriminant));
    let [own_lock, other_lock] = [one, other].map(|it| it.lock.as_ref().map(|lock| &lock.key));
    if kind(one) != kind(other)
        || own_lock != other_lock
        || one.harm.ambiguity != other.harm.ambiguity
    {
        return false;
    }
    let is_one_pair = one.fingerprint.operations == other.fingerprint.operations;
    let [own, rival] = [one, other]
        .map(|it| BTreeSet::from_iter(it.diagnosis.culprits.iter().map(|step| site(it, *step))));
    // Two handlers may send the same statements, so only their stacks show that they share the code.
    let is_same_code = own == rival && own.iter().any(|(_, stack)| !stack.is_empty());

    match (one.diagnosis.opener, other.diagnosis.opener) {
        (Some(own), Some(rival)) => {
            let [own, rival] = [site(one, own), site(other, rival)];
            let is_same_step = own == rival && (one.victim == other.victim || is_same_code);
            let is_in_same_function =
                local_stacks(one).is_some_and(|it| Some(it) == local_stacks(other));
            is_same_step || own.0 == rival.0 && is_in_same_function
        }
        _ if is_one_pair && one.harm.verdict == Verdict::Deadlock => {
            locked_tables(one) == locked_tables(other)
        }
        _ => is_same_code || is_one_pair && own == rival,
    }
}

/// The stacks of the blamed steps, up to the function that leads to all of them. Its callers do
/// not matter, as when `refund` and `ship` both call `change_state`.
fn local_stacks(finding: &Finding) -> Option<BTreeSet<&[SourceLine]>> {
    let stacks = finding.diagnosis.culprits.iter().map(|step| site(finding, *step).1);
    let stacks = BTreeSet::from_iter(stacks.filter(|stack| !stack.is_empty()));
    let first = stacks.first().filter(|_| stacks.len() > 1)?;
    let is_common =
        |length: &usize| stacks.iter().all(|it| it.ends_with(&first[first.len() - length..]));
    let callers = (1..=first.len()).take_while(is_common).count();
    Some(stacks.iter().map(|stack| &stack[..stack.len() - callers]).collect())
}

/// Whether the verified fix of one finding was tried on the other, and failed.
pub(super) fn needs_other_fix(one: &Finding, other: &Finding) -> bool {
    [(one, other), (other, one)].into_iter().any(|(fixed, rest)| {
        fixed
            .follow_up
            .fix
            .verified()
            .is_some_and(|fix| rest.follow_up.refuted_fix.as_ref() == Some(fix))
    })
}

fn site(Finding { run, follow_up, .. }: &Finding, step: StepIndex) -> Site<'_> {
    (run.steps[step].statement.label(), follow_up.sources.stack(run, step))
}

/// The tables at which a statement waited, or was aborted.
fn locked_tables(Finding { run, .. }: &Finding) -> BTreeSet<&String> {
    let is_blocked = |step: &StepIndex| {
        run.events.contains(&Event::Waited(*step)) || run.steps[*step].reply.conflict().is_some()
    };
    run.answered().filter(is_blocked).flat_map(|step| &run.steps[step].statement.tables).collect()
}

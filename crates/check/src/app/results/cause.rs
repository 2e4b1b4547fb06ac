//! Whether two findings have one cause, so that a report shows them as one.

use std::{collections::BTreeSet, mem};

use crate::app::{
    diagnosis::{anomalies::Anomaly, source_files::SourceLine},
    judge::{comparison::record::Source, graph::DependencyKind},
    model::{history::Event, statement::parsed::Label, step::StepIndex, verdict::Verdict},
    results::finding::Finding,
};

/// A statement, with its line if that is known.
type Site = (Label, Option<SourceLine>);

pub(super) fn is_shared(one: &Finding, other: &Finding) -> bool {
    let findings = [one, other];
    let [own, rival] =
        findings.map(|finding| sites(finding, finding.diagnosis.conflicting_steps()));
    let is_one_pair = one.fingerprint.operations == other.fingerprint.operations;
    let [own_harm, rival_harm] = findings.map(|finding| {
        BTreeSet::from_iter(finding.harm.differences.iter().map(|difference| &difference.name))
    });
    // Without source lines, a common helper's statements say little about the cause.
    let has_lines = own.iter().chain(&rival).any(|(_, line)| line.is_some());
    let is_explained = findings.iter().all(|finding| finding.diagnosis.explanation.is_some());
    if one.harm.verdict != other.harm.verdict {
        return false;
    }
    // Every request may overwrite one key, such as that of its session.
    if one.harm.verdict == Verdict::Cache && own_harm == rival_harm {
        return true;
    }
    if is_one_pair
        && one.harm.verdict == Verdict::Deadlock
        && locked_tables(one) == locked_tables(other)
    {
        return true;
    }
    is_explained
        && ((has_lines || is_one_pair || own_harm == rival_harm) && are_same(&own, &rival)
            || (has_lines || !own_harm.is_disjoint(&rival_harm)) && have_one_mistake(findings)
            || is_one_pair && (includes_harm(one, other) || includes_harm(other, one))
            || have_one_harm(findings) && have_one_origin(findings)
            || have_one_torn_read(findings)
            || have_one_routine(findings))
}

/// Whether the same read misses the same kind of change, and leads to the same write or harm.
fn have_one_mistake(findings: [&Finding; 2]) -> bool {
    let [Some(own), Some(rival)] = findings.map(|finding| {
        let [out, back] = finding.diagnosis.cycle[..] else { return None };
        let missed = &finding.run.steps[out.to].statement;
        let columns = missed.clauses.assignments.iter().map(|it| (&it.column, it.is_relative));
        let harm = finding.diagnosis.differences.first().map(|it| mem::discriminant(&it.kind));
        let change = (harm, &missed.target, missed.is_insert(), BTreeSet::from_iter(columns));
        (out.kind == DependencyKind::ReadWrite)
            .then(|| (sites(finding, vec![out.from, back.to]), change))
    }) else {
        return false;
    };
    own.1 == rival.1
        && (are_same(&own.0, &rival.0)
            || have_one_harm(findings) && are_same(&own.0[..1], &rival.0[..1]))
}

/// Whether the same read makes a reply inconsistent, after whichever write.
fn have_one_torn_read(findings: [&Finding; 2]) -> bool {
    let [own, rival] = findings.map(|finding| {
        let Finding { harm, diagnosis, .. } = finding;
        let is_torn =
            harm.verdict == Verdict::Reply && diagnosis.anomaly == Some(Anomaly::ReadSkew);
        Some(sites(finding, vec![diagnosis.cycle.last().filter(|_| is_torn)?.to]))
    });
    let [one, other] = findings.map(|finding| &finding.fingerprint.operations);
    !one.is_disjoint(other) && own.zip(rival).is_some_and(|(own, rival)| are_same(&own, &rival))
}

/// Whether the race is inside one stored routine, from whichever line that is called.
fn have_one_routine(findings: [&Finding; 2]) -> bool {
    let [own, rival] = findings.map(|Finding { run, diagnosis, .. }| {
        let [call] = diagnosis.culprits[..] else { return None };
        run.steps[call].statement.routine().filter(|_| run.steps[call].has_hidden_check())
    });
    own.is_some() && own == rival && have_one_harm(findings)
}

fn have_one_harm([one, other]: [&Finding; 2]) -> bool {
    gravest(one).is_some() && gravest(one) == gravest(other)
}

/// Whether the gravest difference of `other` is one of `one`, and their conflicts share a table.
fn includes_harm(one: &Finding, other: &Finding) -> bool {
    let [own, rival] = [one, other].map(|Finding { run, diagnosis, .. }| {
        BTreeSet::from_iter(
            diagnosis
                .conflicting_steps()
                .into_iter()
                .filter_map(|step| run.steps[step].statement.target.as_ref()),
        )
    });
    gravest(other).is_some_and(|subject| one.harm.subjects().contains(&subject))
        && !own.is_disjoint(&rival)
}

/// The table or the column that leads the report of a finding.
fn gravest(finding: &Finding) -> Option<String> {
    finding
        .diagnosis
        .differences
        .first()
        .filter(|it| it.source == Source::Table)?
        .subjects()
        .into_iter()
        .next()
}

/// Whether both blame the same lines, from which an ORM may send different statements.
fn have_one_origin(findings: [&Finding; 2]) -> bool {
    let [Some(own), Some(rival)] = findings.map(|Finding { run, diagnosis, follow_up, .. }| {
        let stale =
            diagnosis.cycle.first().filter(|edge| edge.kind == DependencyKind::ReadWrite)?;
        Some((
            follow_up.sources.of(run, stale.from),
            follow_up.sources.of(run, *diagnosis.culprits.last()?),
        ))
    }) else {
        return false;
    };
    own == rival && !own.0.is_empty()
}

/// The tables at which a statement waited, or was aborted.
fn locked_tables(Finding { run, .. }: &Finding) -> BTreeSet<&String> {
    let is_blocked = |step: &StepIndex| {
        run.events.contains(&Event::Waited(*step)) || run.steps[*step].reply.conflict().is_some()
    };
    run.answered().filter(is_blocked).flat_map(|step| &run.steps[step].statement.tables).collect()
}

fn sites(Finding { run, follow_up, .. }: &Finding, steps: Vec<StepIndex>) -> Vec<Site> {
    let line = |step| follow_up.sources.of(run, step).into_iter().next();
    steps.into_iter().map(|step| (run.steps[step].statement.label(), line(step))).collect()
}

/// Equal statements on other lines are two causes.
fn are_same(own: &[Site], rival: &[Site]) -> bool {
    let labels = |sites: &[Site]| BTreeSet::from_iter(sites.iter().map(|(label, _)| *label));
    let is_elsewhere = |(label, line): &Site| {
        let mut lines =
            rival.iter().filter(|(other, line)| other == label && line.is_some()).peekable();
        line.is_some() && lines.peek().is_some() && lines.all(|(_, other)| other != line)
    };
    labels(own) == labels(rival) && !own.iter().any(is_elsewhere)
}

//! The result of the whole check and of each pair, and the first line that states it.

use std::collections::BTreeSet;

use locklab_report::counted;

use crate::{
    app::{
        judge::{credibility, gap::Gap, harm::Harm},
        model::{
            coverage::Shard,
            ids::Role,
            verdict::{LockFault, Severity, Verdict},
        },
        project::{accepted, operation_pair::OperationPair, settings::Project},
        report::{
            content::{
                AcceptedContent, Caveats, Conclusion, Content, Counts, FindingContent,
                OutdatedContent, PairContent, Tally, locks::LockContent,
            },
            finding_content, finding_title, gaps_and_excuses, lock_content, masking, scope,
        },
        results::{
            check_result::{CheckResult, Place},
            finding::Finding,
            pair_result::PairResult,
        },
    },
    engine::text::list,
};

/// The most reasons for an inconclusive result that are given, and the most pairs named for each.
const DOUBTS_MAX: usize = 6;
const NO_SCHEDULE: &str = "no schedule ran, so nothing was put to the test. Check that an operation succeeds, and changes a row or a Redis value that is compared";

pub(super) fn content(check: &CheckResult<'_>) -> Content {
    let findings: Vec<FindingContent> =
        check.causes().iter().map(|cause| merged(check, cause)).collect();
    let accepted = accepted(check);
    let mut pairs: Vec<PairContent> = check.pairs.iter().map(|it| pair(it, check)).collect();
    for (operations, reason) in &check.unchecked {
        // A pair whose search had begun already has a row.
        let is_same = |pair: &&mut PairContent| {
            (&pair.operations, pair.is_retry) == (&operations.names(), operations.is_retry)
        };
        if let Some(begun) =
            pairs.iter_mut().find(is_same).filter(|pair| pair.result != Conclusion::Fail)
        {
            begun.result = Conclusion::Inconclusive;
            begun.reason = Some(reason.clone());
            continue;
        }
        pairs.push(without_runs(operations, Conclusion::Inconclusive, reason));
    }
    let independent = check.independent.iter();
    let reason = "neither writes what the other one uses";
    pairs.extend(
        independent.map(|operations| without_runs(operations, Conclusion::Skipped, reason)),
    );
    let failure = check.recording.as_ref().and_then(|recording| recording.failure.clone());
    // A suspect is shown even if its pair has another reason, or a failure.
    let is_shown = |text: &String| doubts(&pairs).iter().any(|doubt| doubt.contains(text));
    let hidden = check.pairs.iter().filter_map(|pair| {
        let text = unconfirmed(pair).filter(|text| !is_shown(text))?;
        Some(format!("{}: {text}", pair.baseline.operations.name()))
    });
    let doubts = failure
        .into_iter()
        .chain(doubts(&pairs))
        .chain(hidden)
        .chain(lock_content::unchecked_requirement(check))
        .chain(unraced(check))
        .reduce(|one, next| format!("{one}\n{next}"));
    let reason = check.aborted.clone().or(doubts).or_else(|| {
        // A shard may own no schedule.
        let is_untested = |pair: &PairResult<'_>| {
            pair.schedules() == 0
                && pair.findings.is_empty()
                && (pair.skip.is_some() || check.project.shard == Shard::WHOLE)
        };
        check.pairs.iter().all(is_untested).then(|| NO_SCHEDULE.to_owned())
    });
    let failure = findings.first().filter(|it| it.severity == Severity::Failure);
    let passing = check.pairs.iter().filter(|pair| pair.failures().next().is_none());
    let mut caveats = caveats(check, &passing.collect::<Vec<_>>());
    caveats.gaps.extend(check.recording.iter().flat_map(gaps_and_excuses::gaps_of_recording));
    // An unraced pair has a reason of its own, unless it is accepted.
    let mut gaps =
        caveats.gaps.iter().filter(|gap| gap.id != Gap::UnracedPair && failure.is_none());
    let reason = reason.or_else(|| gaps.find_map(|gap| rejected_gap(gap, check.project)));
    let blocked = check.testbed.blocked_services.clone();
    let reason = blocked.into_iter().chain(reason).reduce(|one, next| format!("{one}\n{next}"));
    // A pass has no reason, so the scope has this advice too.
    let bottleneck =
        check.testbed.bottleneck.iter().filter(|_| reason.is_some() || failure.is_some());
    let advice = Vec::from_iter(bottleneck.map(|advice| format!("--time was up. {advice}")));
    let reason = reason.into_iter().chain(advice).reduce(|one, next| format!("{one}\n{next}"));
    let locks = lock_content::of(check);
    let (result, mut headline) = match (failure, &reason) {
        (Some(failure), _) => (Conclusion::Fail, failure.title.clone()),
        (None, Some(_)) => (Conclusion::Inconclusive, inconclusive_line(check, &caveats)),
        (None, None) => (Conclusion::Pass, pass_line(check, &findings, &locks, &caveats)),
    };
    if let Some(sentences) = findings.iter().find_map(possible_race).filter(|_| failure.is_none()) {
        headline = format!("{sentences} {headline}");
    }
    let outdated = outdated(check);
    Content {
        result,
        headline,
        reason,
        findings,
        accepted,
        outdated,
        recording: check.recording.clone(),
        pairs,
        locks,
        caveats,
        facts: scope::facts(check, result == Conclusion::Pass),
    }
}

fn possible_race(finding: &FindingContent) -> Option<String> {
    let question = &finding.question.as_ref()?.text;
    let place = finding.operations.as_ref().map(finding_title::pair_phrase).unwrap_or_default();
    Some(format!("Possible race{place}. {question}"))
}

/// Why the requests that never raced keep the check from passing.
fn unraced(check: &CheckResult<'_>) -> Option<String> {
    let gaps = check.unraced_gaps().into_iter().filter(|gap| !gap.is_accepted);
    let pairs = Vec::from_iter(gaps.map(|gap| gap.requests.join(" + ")));
    let fix = match check.project.is_recorded_by_hand() {
        true => "record again, and prepare both requests before you send either",
        false => "add --lockstep",
    };
    (!pairs.is_empty()).then(|| {
        format!(
            "{} never raced, although both change the same data. To race them, {fix}. If they \
             cannot overlap in production, run once with --accept.",
            list(pairs)
        )
    })
}

/// Each reason why pairs are inconclusive, after their names.
fn doubts(pairs: &[PairContent]) -> Vec<String> {
    let mut groups: Vec<(&String, Vec<String>)> = Vec::new();
    for pair in pairs.iter().filter(|pair| pair.result == Conclusion::Inconclusive) {
        let Some(reason) = &pair.reason else { continue };
        match groups.iter_mut().find(|(known, _)| *known == reason) {
            Some((_, names)) => names.push(pair.name()),
            None => groups.push((reason, vec![pair.name()])),
        }
    }
    let describe = |(reason, mut names): (&String, Vec<String>)| {
        if pairs.len() == 1 {
            return reason.clone();
        }
        let others = names.split_off(names.len().min(DOUBTS_MAX)).len();
        names.extend((others > 0).then(|| format!("and {others} more")));
        format!("{}: {reason}", names.join("; "))
    };
    groups.into_iter().take(DOUBTS_MAX).map(describe).collect()
}

/// The first finding of a cause, with what the others add.
fn merged(check: &CheckResult<'_>, cause: &[(Place, &Finding)]) -> FindingContent {
    let operations = |place: &Place| &check.pairs[place.pair].baseline.operations;
    let (place, first) = &cause[0];
    let mut content = finding_content::finding(first, operations(place));
    let mut subjects = first.harm.subjects();
    for (place, finding) in &cause[1..] {
        let names = operations(place).names().filter(|names| !content.pairs.contains(names));
        let is_other_pair = names.is_some();
        content.pairs.extend(names);
        if is_other_pair && !finding.harm.subjects().is_subset(&subjects) {
            subjects.extend(finding.harm.subjects());
            content.other_harms.push(finding_title::headline(finding, operations(place)));
            let masked = masking::harm(finding, &check.project.secrets);
            let summary = finding_title::summary(&masked, operations(place));
            let leads_alike =
                content.differences.first().zip(masked.diagnosis.differences.first()).is_some_and(
                    |(own, other)| own.difference.subjects().first() == other.subjects().first(),
                );
            if !leads_alike
                && summary != content.summary
                && !content.other_summaries.contains(&summary)
            {
                content.other_summaries.push(summary);
            }
        }
    }
    content
}

/// One for each entry of the file, and for each finding or gap that is to be added.
fn accepted(check: &CheckResult<'_>) -> Vec<AcceptedContent> {
    let mut lines = BTreeSet::new();
    let findings =
        check.findings().into_iter().filter(|(_, finding)| finding.severity == Severity::Accepted);
    let content = |(place, finding): (Place, &Finding)| {
        let operations = &check.pairs[place.pair].baseline.operations;
        let entry = check.pairs[place.pair].accepted_entry(&finding.fingerprint);
        entry.is_none_or(|entry| lines.insert(entry.line)).then(|| AcceptedContent {
            id: finding.harm.verdict.to_string(),
            operations: operations.names(),
            title: finding_title::headline(finding, operations),
            reason: entry.map(|entry| entry.reason.clone()),
        })
    };
    let gaps = check.unraced_gaps().into_iter().filter(|gap| gap.is_accepted);
    let gaps = gaps.map(|gap| AcceptedContent {
        id: Gap::UnracedPair.to_string(),
        operations: Some(gap.requests.clone()),
        title: gap.title(),
        reason: gap.entry.map(|entry| entry.reason.clone()),
    });
    findings.filter_map(content).chain(gaps).collect()
}

fn outdated(check: &CheckResult<'_>) -> Vec<OutdatedContent> {
    let content = |id: String, operations: &BTreeSet<String>, line: usize| {
        let operations = Vec::from_iter(operations.clone()).join(" + ");
        let place = if operations.is_empty() { operations } else { format!(" in {operations}") };
        let text = format!("`{id}`{place}. You can delete its entry at {}:{line}.", accepted::NAME);
        OutdatedContent { line, text }
    };
    let findings = check.outdated_entries().into_iter().map(|entry| {
        content(entry.fingerprint.verdict.to_string(), &entry.fingerprint.operations, entry.line)
    });
    let gaps = check.outdated_gaps().into_iter();
    let gaps = gaps.map(|gap| content(Gap::UnracedPair.to_string(), &gap.operations, gap.line));
    findings.chain(gaps).collect()
}

fn without_runs(operations: &OperationPair<'_>, result: Conclusion, reason: &str) -> PairContent {
    PairContent {
        operations: operations.names(),
        is_retry: operations.is_retry,
        result,
        verdicts: Vec::new(),
        notable: Vec::new(),
        reason: Some(reason.to_owned()),
        single_pauses: Counts::default(),
        two_pauses: Counts::default(),
        faults: Counts::default(),
        caveats: Caveats::default(),
    }
}

fn caveats(check: &CheckResult<'_>, pairs: &[&PairResult<'_>]) -> Caveats {
    Caveats {
        gaps: gaps_and_excuses::gaps(check, pairs),
        excuses: gaps_and_excuses::excuses(pairs),
    }
}

fn pair(pair: &PairResult<'_>, check: &CheckResult<'_>) -> PairContent {
    let caveats = caveats(check, &[pair]);
    let idleness = pair.baseline.operations.iter().find_map(|(_, it)| check.idleness(it)).or_else(|| {
let write = &credibility::unobserved_write(&pair.baseline)?.text;
Some(format!("`{write}` wrote rows that Locklab does not compare. Keep them in a table that the setup creates in the database of DATABASE_URL")) });
    let (result, reason) = match (pair.skip, doubt(pair, check.project, &caveats)) {
        _ if pair.failures().next().is_some() => (Conclusion::Fail, None),
        _ if idleness.is_some() => (Conclusion::Inconclusive, idleness),
        (Some(skip), _) => (Conclusion::Skipped, Some(skip.to_string())),
        (None, Some(doubt)) => (Conclusion::Inconclusive, Some(doubt)),
        (None, None) => (Conclusion::Pass, None),
    };
    let coverage = &pair.progress.coverage;
    let counts = |it: usize| Counts {
        run: coverage.run[it],
        missed: coverage.missed[it],
        left_out: coverage.pending[it],
    };
    let (accepted, mut findings): (Vec<&Finding>, Vec<&Finding>) =
        pair.findings.iter().partition(|finding| finding.severity == Severity::Accepted);
    findings.sort_by_key(|finding| (finding.severity, finding.harm.verdict));
    let procedure = pair.has_closed_procedure.then_some(Verdict::Procedure);
    let mut verdicts = Vec::from_iter(findings.iter().map(|it| it.harm.verdict).chain(procedure));
    verdicts.dedup();
    findings.retain(|finding| finding_content::is_notable(finding));
    let mut notable = Vec::from_iter(findings.into_iter().map(finding_title::label));
    notable.extend(procedure.as_ref().map(Verdict::to_string));
    notable.dedup();
    notable.extend((!accepted.is_empty()).then(|| format!("{} accepted", accepted.len())));
    PairContent {
        operations: pair.baseline.operations.names(),
        is_retry: pair.baseline.operations.is_retry,
        result,
        verdicts,
        notable,
        reason,
        single_pauses: counts(0),
        two_pauses: counts(1),
        faults: Counts {
            run: pair.progress.faults,
            missed: pair.progress.faults_missed,
            left_out: pair.progress.faults_left_out,
        },
        caveats,
    }
}

/// Why a search without a failure is no pass.
fn doubt(pair: &PairResult<'_>, project: &Project, caveats: &Caveats) -> Option<String> {
    if pair.progress.is_unfinished {
        return Some("its search was interrupted".to_owned());
    }
    if caveats.gaps.iter().any(|gap| gap.id == Gap::OverlappingJobs) {
        return Some("the jobs of one worker process overlap, so they cannot be paused apart, and may race even in the serial runs. Make the worker run one job at a time, with a flag such as Sidekiq's and Celery's `--concurrency 1`, or BullMQ's option `concurrency: 1`".to_owned());
    }
    if let Some(text) = unconfirmed(pair) {
        return Some(text);
    }
    if pair.has_open_question() {
        return Some(
            "a broken and a correct program can both send these commands. If the race below is a \
             bug, fix it. If it is harmless, run once with --accept."
                .to_owned(),
        );
    }
    if pair.has_closed_procedure && project.severity(Verdict::Procedure) == Severity::Failure {
        return Some(
            "it commits on its own, so a race inside it would not show. Call it inside a transaction, \
             without a COMMIT of its own. To check only the rest, pass --allow procedure"
                .to_owned(),
        );
    }
    if pair.schedules() == 0 && pair.progress.coverage.missed[0] > 0 {
        return Some(
            "no pause was reached, because the operation sends other statements in each run"
                .to_owned(),
        );
    }
    caveats.gaps.iter().find_map(|gap| rejected_gap(gap, project))
}

/// Why a gap is no pass, if a flag says so. A correct client may wait for its lock without a limit.
fn rejected_gap(gap: &Tally<Gap>, project: &Project) -> Option<String> {
    let flag = match gap.id {
        Gap::LockWait => {
            project.required.contains(&LockFault::FailOpen).then_some("--require fail-open")
        }
        _ => project.is_strict.then_some("--strict"),
    };
    Some(format!("{}, which {} does not accept", gap.text, flag?))
}

/// A schedule that looked wrong, and has become neither a finding nor a pass.
fn unconfirmed(pair: &PairResult<'_>) -> Option<String> {
    let place = |harm: &Harm| match Vec::from_iter(harm.subjects()).join(", ") {
        subjects if subjects.is_empty() => subjects,
        subjects => format!(", in {subjects}"),
    };
    if pair.progress.has_suspect && (pair.suspect.is_some() || pair.progress.is_out_of_time) {
        let harm =
            pair.suspect.as_ref().map(|harm| format!(" (`{}`{})", harm.verdict, place(harm)));
        let end = if pair.progress.is_out_of_time { "--time was up" } else { "the search ended" };
        return Some(format!(
            "a schedule looked wrong{}, but is unconfirmed, because {end}. To confirm it, select it with --only",
            harm.unwrap_or_default()
        ));
    }
    let (harm, run) = pair.unrepeated.as_ref()?;
    let replay = finding_content::replay(run, &pair.baseline.operations);
    Some(format!(
        "a schedule had the verdict `{}` once{}, but not when it was replayed. The operation may \
         depend on timing or chance.{}",
        harm.verdict,
        place(harm),
        replay.map(|it| format!(" Try --replay {it}")).unwrap_or_default()
    ))
}

fn schedules(check: &CheckResult<'_>) -> String {
    counted(
        check.pairs.iter().map(PairResult::schedules).sum::<usize>() as u64,
        "schedule",
        "schedules",
    )
}

fn inconclusive_line(check: &CheckResult<'_>, caveats: &Caveats) -> String {
    let is_fatal = |gap: &&Tally<Gap>| match gap.id {
        Gap::Procedure => check.pairs.iter().any(|pair| pair.has_closed_procedure),
        id => id == Gap::OverlappingJobs,
    };
    match caveats.gaps.iter().find(is_fatal) {
        Some(gap) if check.aborted.is_none() => format!("Inconclusive: {}.", gap.text),
        _ => format!("Inconclusive. No race was confirmed in {}.", schedules(check)),
    }
}

fn pass_line(
    check: &CheckResult<'_>,
    findings: &[FindingContent],
    locks: &[LockContent],
    caveats: &Caveats,
) -> String {
    let pairs: Vec<&PairResult<'_>> = check.pairs.iter().collect();
    let is_complete =
        check.recording.as_ref().is_none_or(|recording| {
            recording.left_out.is_empty()
                && recording.unreached_pairs == 0
                && recording.unraced_gaps().is_empty()
        }) && pairs.iter().flat_map(|pair| pair.missing_schedules()).all(|(_, count)| count == 0);
    let mut warnings: Vec<String> = findings
        .iter()
        .filter(|it| it.severity == Severity::Warning)
        .map(|it| it.label.clone())
        .collect();
    warnings.dedup();
    let warning =
        (!warnings.is_empty()).then(|| format!("there is a warning ({})", warnings.join(", ")));
    let clauses = lock_content::caveat(locks)
        .into_iter()
        .chain(lock_content::omission(check))
        .chain(warning)
        .chain(caveats.gaps.iter().map(|gap| gap.text.clone()));
    let clauses = clauses.collect::<Vec<_>>().join(", and ");
    let is_replay = pairs.iter().any(|it| it.progress.is_replay);

    let has_accepted =
        check.findings().iter().any(|(_, finding)| finding.severity == Severity::Accepted);
    let mut line = match (has_accepted, !warnings.is_empty()) {
        (true, _) if check.project.accepts_all => {
            format!("{} now accepts every failure that was found in ", accepted::NAME)
        }
        (true, _) => "No new failure in ".to_owned(),
        (false, true) => "No failure in ".to_owned(),
        (false, false) => "No race in ".to_owned(),
    };
    line += &if is_replay { "the replayed schedule".to_owned() } else { schedules(check) };
    match caveats.excused_schedules() {
        0 => {}
        excused => line += &format!(" ({excused} excused)"),
    }
    line += &if clauses.is_empty() { ".".to_owned() } else { format!(", but {clauses}.") };
    if is_replay {
        line += " To search all schedules, omit --replay.";
    } else if is_complete {
        line += if check.project.shard.count > 1 {
            " Every schedule of this shard with one pause ran."
        } else {
            " Every schedule with one pause ran."
        };
    }
    if let Some(pair) = pairs.first().filter(|_| check.project.operations().len() == 1) {
        line += &format!(
            " One after the other: {}.",
            finding_title::successes(pair.baseline.starting_with(Role::A))
        );
    }
    if check.project.operations().len() == 1 && scope::lacks_refusal(check) {
        line += " If B should be refused there, the code is wrong even without concurrency: --invariant tests that.";
    }
    line
}

//! The result of the whole check and of each pair, and the first line that states it.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::verdict::{Severity, Verdict},
        project::settings::Project,
        report::{
            advice,
            content::{Conclusion, Content, Counts, FindingContent, PairContent},
            finding_title, scope,
        },
        run::ids::Role,
        search::findings::{CheckResult, PairResult},
    },
    engine::text::list,
};
use locklab_report::counted;

pub(super) fn content(check: &CheckResult<'_>) -> Content {
    let project = check.project;
    let login = &check.testbed.login;
    let findings = check.findings().into_iter();
    let findings: Vec<FindingContent> = findings
        .map(|((pair, _), it)| advice::finding(it, &check.pairs[pair].baseline.cast, login))
        .collect();
    let mut pairs: Vec<PairContent> = check.pairs.iter().map(|it| pair(it, project)).collect();
    for (cast, reason) in &check.unchecked {
        pairs.retain(|it| {
            (&it.operations, it.is_retry) != (&cast.names(), cast.is_retry)
                || it.result == Conclusion::Fail
        });
        pairs.push(PairContent {
            operations: cast.names(),
            is_retry: cast.is_retry,
            result: Conclusion::Inconclusive,
            verdicts: Vec::new(),
            reason: Some(reason.clone()),
            single_pauses: Counts::default(),
            two_pauses: Counts::default(),
            faults: Counts::default(),
        });
    }
    let doubtful = pairs.iter().find(|it| it.result == Conclusion::Inconclusive);
    let doubt = doubtful.and_then(|it| {
        Some(if pairs.len() > 1 {
            format!("{}: {}", it.name(), it.reason.as_ref()?)
        } else {
            it.reason.clone()?
        })
    });
    let reason = check.aborted.clone().or(doubt);
    let failure = findings.first().filter(|it| it.severity == Severity::Failure);
    let (result, headline) = match (failure, &reason) {
        (Some(failure), _) => (Conclusion::Fail, failure.title.clone()),
        (None, Some(_)) => (Conclusion::Inconclusive, inconclusive_line(check)),
        (None, None) => (Conclusion::Pass, pass_line(check, &findings)),
    };
    Content { result, headline, reason, findings, pairs, facts: scope::facts(check) }
}

fn pair(pair: &PairResult<'_>, project: &Project) -> PairContent {
    let doubt = doubt(pair, project);
    let (result, reason) = match (pair.skip, doubt) {
        (Some(skip), _) => (Conclusion::Skipped, Some(skip.to_string())),
        _ if pair.failures().next().is_some() => (Conclusion::Fail, None),
        (None, Some(doubt)) => (Conclusion::Inconclusive, Some(doubt)),
        (None, None) => (Conclusion::Pass, None),
    };
    let coverage = &pair.progress.coverage;
    let counts = |it: usize| Counts {
        run: coverage.run[it],
        missed: coverage.missed[it],
        left_out: coverage.pending[it],
    };
    let mut verdicts: Vec<Verdict> = pair.findings.iter().map(|it| it.harm.verdict).collect();
    verdicts.extend((!pair.unentered.is_empty()).then_some(Verdict::Procedure));
    verdicts.dedup();
    PairContent {
        operations: pair.baseline.cast.names(),
        is_retry: pair.baseline.cast.is_retry,
        result,
        verdicts,
        reason,
        single_pauses: counts(0),
        two_pauses: counts(1),
        faults: Counts {
            run: pair.progress.faults,
            missed: 0,
            left_out: pair.progress.faults_left_out,
        },
    }
}

/// Why a search without a failure is no pass.
fn doubt(pair: &PairResult<'_>, project: &Project) -> Option<String> {
    if let Some((harm, run)) = &pair.unrepeated {
        let replay = pair
            .baseline
            .cast
            .replay(&run.plan, run.fault)
            .map(|it| format!(" Try --replay {it}"))
            .unwrap_or_default();
        let subjects = Vec::from_iter(harm.subjects()).join(", ");
        let place = if subjects.is_empty() { subjects } else { format!(", in {subjects}") };
        return Some(format!(
            "a schedule had the verdict `{}` once{place}, but not when it was replayed. The operation may \
             depend on timing or chance.{replay}",
            harm.verdict
        ));
    }
    if !pair.unentered.is_empty() && project.severity(Verdict::Procedure) == Severity::Failure {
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
    (project.is_strict && pair.gaps() > 0)
        .then(|| format!("{}, which --strict does not accept", gap_clause(&[pair])))
}

fn gap_clause(pairs: &[&PairResult<'_>]) -> String {
    let count = |count: usize| counted(count as u64, "single pause", "single pauses");
    let left_out: usize = pairs.iter().map(|it| it.progress.coverage.pending[0]).sum();
    let faults: usize = pairs.iter().map(|it| it.progress.faults_left_out).sum();
    let flag =
        if pairs.iter().any(|it| it.progress.is_out_of_time) { "--time" } else { "--budget" };
    match (left_out, faults) {
        (0, 0) => format!(
            "{} could not be reached",
            count(pairs.iter().map(|it| it.progress.coverage.missed[0]).sum())
        ),
        (0, _) => format!("{} could not be injected", counted(faults as u64, "fault", "faults")),
        _ => format!("{flag} left out {}", count(left_out)),
    }
}

fn schedules(check: &CheckResult<'_>) -> String {
    counted(
        check.pairs.iter().map(PairResult::schedules).sum::<usize>() as u64,
        "schedule",
        "schedules",
    )
}

fn unentered_clause(check: &CheckResult<'_>) -> Option<String> {
    let names: BTreeSet<&String> = check.pairs.iter().flat_map(|it| &it.unentered).collect();
    let first = names.first()?;
    Some(format!("no pause is possible inside `{first}`"))
}

fn inconclusive_line(check: &CheckResult<'_>) -> String {
    match unentered_clause(check) {
        Some(clause) if check.aborted.is_none() => format!("Inconclusive: {clause}."),
        _ => format!("Inconclusive. No race was confirmed in {}.", schedules(check)),
    }
}

fn pass_line(check: &CheckResult<'_>, findings: &[FindingContent]) -> String {
    let pairs: Vec<&PairResult<'_>> = check.pairs.iter().collect();
    let has_gaps = pairs.iter().any(|it| it.gaps() > 0);
    let mut warnings: Vec<String> = findings
        .iter()
        .filter(|it| it.severity == Severity::Warning)
        .map(|it| it.id.to_string())
        .collect();
    warnings.dedup();
    let blind_spots = list(Vec::from_iter(scope::blind_spots(check)));
    let caveats = [
        (!warnings.is_empty()).then(|| format!("there is a warning ({})", warnings.join(", "))),
        has_gaps.then(|| gap_clause(&pairs)),
        unentered_clause(check),
        (!blind_spots.is_empty()).then(|| format!("Locklab could not compare {blind_spots}")),
    ];
    let caveats = caveats.into_iter().flatten().collect::<Vec<_>>().join(", and ");
    let is_replay = pairs.iter().any(|it| it.progress.is_replay);
    let has_allowed = findings.iter().any(|it| it.id.severity(false, &[]) == Severity::Failure);
    let mut line = if has_allowed { "No failure in " } else { "No race in " }.to_owned();
    line += &if is_replay { "the replayed schedule".to_owned() } else { schedules(check) };
    line += &if caveats.is_empty() { ".".to_owned() } else { format!(", but {caveats}.") };
    if is_replay {
        line += " To search all schedules, omit --replay.";
    } else if !has_gaps {
        line += if check.project.shard.count > 1 {
            " Every single pause of this shard ran."
        } else {
            " Every single pause ran."
        };
    }
    if let Some(pair) = pairs.first().filter(|_| check.project.operations.len() == 1) {
        line += &format!(
            " One after the other: {}.",
            finding_title::successes(pair.baseline.starting_with(Role::A))
        );
    }
    if scope::lacks_refusal(check) {
        line += " If B should fail there, the code is wrong even without concurrency: --invariant tests that.";
    }
    line
}

//! Applies a fix in the testbed, and searches the single pauses again.

use std::collections::BTreeSet;

use tokio::time::Instant;

use crate::{
    app::{
        diagnosis::explanation::{Candidate, FixResult, Trial},
        judge::{
            baseline::Baseline,
            verdict::{Severity, Verdict},
            verdict_rules::Harm,
        },
        proxy::gate::Rewrite,
        run::{actors::Pace, ids::Role, runner::Runner},
        search::{
            explorer::{Depth, Explorer, Shard},
            serial_runs::sample,
        },
    },
    engine::inconclusive::Measured,
};

/// Tries the candidates in turn, until one is verified. Otherwise, it returns the first result.
pub(crate) async fn try_fixes(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    harm: &Harm,
    candidates: &[Candidate],
    deadline: Option<Instant>,
) -> Measured<FixResult> {
    // Under a fix, nothing may be learned, so every order shows now which of its values vary.
    let references = baseline.judge.references.iter();
    let unlearned = references.filter(|it| !baseline.is_clock_free || it.samples.len() < 2);
    let plans: BTreeSet<_> = unlearned.map(|it| it.plan.clone()).collect();
    for plan in plans {
        sample(runner, baseline, &plan, Pace::Usual).await?;
    }
    let mut first = FixResult::Untried;
    for candidate in candidates {
        let trial = apply_and_search(runner, baseline, harm, candidate, deadline).await?;
        match trial {
            Trial::Verified { .. } => return Ok(FixResult::Tried(candidate.clone(), trial)),
            Trial::Inapplicable => {}
            _ if first == FixResult::Untried => first = FixResult::Tried(candidate.clone(), trial),
            _ => {}
        }
    }
    Ok(first)
}

async fn apply_and_search(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    harm: &Harm,
    candidate: &Candidate,
    deadline: Option<Instant>,
) -> Measured<Trial> {
    let rewrite = match candidate {
        Candidate::ForUpdate(label) => Rewrite::ForUpdate(*label),
        Candidate::Serializable => Rewrite::Serializable,
        Candidate::UniqueIndex { table, columns } => {
            let statements = runner.testbed.stores[0].unique_index(table, columns);
            let Some([create, drop]) = statements.filter(|_| runner.testbed.has_undo_log) else {
                return Ok(Trial::Inapplicable);
            };
            runner.reset().await?;
            if runner.testbed.stores[0].execute(&create).await.is_err() {
                return Ok(Trial::Inapplicable);
            }
            let trial = search(runner, baseline, harm, deadline).await;
            runner.testbed.stores[0].execute(&drop).await?;
            return trial;
        }
    };
    // New connections, because the open ones have prepared statements and an isolation level.
    runner.testbed.stop_all().await?;
    runner.testbed.gate().set_rewrite(Some(rewrite));
    let trial = search(runner, baseline, harm, deadline).await;
    runner.testbed.gate().set_rewrite(None);
    runner.testbed.stop_all().await?;
    trial
}

async fn search(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    harm: &Harm,
    deadline: Option<Instant>,
) -> Measured<Trial> {
    let project = runner.project();
    let cast = &baseline.cast;
    let mut explorer = Explorer::new(project.budget, Shard::WHOLE);
    // The first run after a restart fills caches, and so has steps that no other has.
    if project.serve.is_some() && runner.calibration.restart_reason.is_none() {
        runner.run(cast, &cast.starting_with(Role::A)).await?;
    }
    for first in Role::OPERATIONS {
        let run = runner.run(cast, &cast.starting_with(first)).await?;
        if run.outcome.succeeded != baseline.starting_with(first).outcome.succeeded
            || !baseline.judge.judge(&run.outcome).is_empty()
        {
            let is_rejected =
                run.steps.iter().any(|it| it.reply.is_error() && it.reply.conflict().is_none());
            return Ok(if is_rejected { Trial::Inapplicable } else { Trial::ChangesSerialRuns });
        }
        if first == Role::A || !baseline.is_symmetric {
            explorer.branch_from(&run.plan, &run.traced());
        }
        explorer.observe(&run.traced());
    }
    let mut errors = BTreeSet::new();
    while let Some(plan) =
        explorer.next(Depth::SinglePauses).filter(|_| deadline.is_none_or(|it| Instant::now() < it))
    {
        let run = runner.run(cast, &plan).await?;
        explorer.record(&plan, &run.traced(), run.reached);
        let conflicts = run.conflicts();
        for found in baseline.judge.judge(&run.outcome) {
            let is_rejection = matches!(found.verdict, Verdict::Error | Verdict::Deadlock)
                && !conflicts.is_empty();
            if harm.recurs_in(&found) {
                return Ok(Trial::StillFails);
            }
            if !is_rejection && project.severity(found.verdict) == Severity::Failure {
                return Ok(Trial::Partial(found.verdict));
            }
        }
        errors.extend(conflicts);
    }
    let coverage = explorer.coverage();
    let schedules = coverage.run[0];
    Ok(if coverage.pending[0] > 0 || schedules == 0 {
        Trial::Unfinished { schedules }
    } else {
        Trial::Verified { schedules, errors }
    })
}

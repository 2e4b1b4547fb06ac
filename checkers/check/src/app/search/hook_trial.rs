//! Loads the hooks once the search is over, and keeps them only if the application still works.
//!
//! Their variables can break a command, as by defeating the default in `${PYTHONPATH:-src}`. Loaded
//! this late, that can cost source lines, but never changes a verdict.

use crate::{
    app::{
        judge::baseline::Baseline,
        model::ids::Role,
        run::{actors::Conditions, runner::Runner},
        testbed::hooks::Hooks,
    },
    engine::{inconclusive::Fallible, process_group::Process},
};

const FAILURE: &str = "Findings may lack source lines, because your application fails with \
    Locklab's hooks. If a script gives a variable a default, let it extend the variable instead, as \
    in PYTHONPATH=src:$PYTHONPATH. In PHP, add the temporary folder to open_basedir.";

/// Restarts the application and the workers with the hooks.
pub(super) async fn load(runner: &mut Runner<'_>, baseline: &Baseline<'_>) -> Fallible<()> {
    let testbed = &mut runner.testbed;
    if testbed.commands.hooks.is_some() {
        return Ok(());
    }
    testbed.commands.hooks = testbed.context.hooks();
    let mut processes = testbed.processes.values().flatten().flat_map(Process::ids);
    if testbed.commands.hooks.is_none() || !processes.any(Hooks::applies_to) {
        return Ok(());
    }
    testbed.context.progress("Restarting the application, for its source lines");
    testbed.stop_all().await?;
    match runner.reset(&baseline.operations).await {
        Ok(()) => runner.testbed.end_file_writes(),
        Err(_) => unload(runner).await,
    }
}

/// Repeats a serial run of the pair, once, which also fills the caches of the new processes.
pub(super) async fn verify(runner: &mut Runner<'_>, baseline: &Baseline<'_>) -> Fallible<()> {
    let has_hooks = runner.testbed.commands.hooks.is_some();
    if !has_hooks || !runner.probes.warm_pairs.insert(baseline.operations.name()) {
        return Ok(());
    }
    let serial = baseline.starting_with(Role::A);
    let warm_up = Conditions { is_warm_up: true, ..Conditions::default() };
    let repeat = runner.run_under(&baseline.operations, &serial.plan, &warm_up).await;
    runner.testbed.gate().forget_idle_statements();
    // PHP may answer a fatal error with 200, but then sends no statement.
    let works = repeat.map(|run| baseline.observer.observe(run)).is_ok_and(|run| {
        run.outcome.succeeded == serial.outcome.succeeded && !run.steps.is_empty()
    });
    if works { Ok(()) } else { unload(runner).await }
}

async fn unload(runner: &mut Runner<'_>) -> Fallible<()> {
    runner.testbed.context.notify_once(FAILURE);
    runner.testbed.commands.hooks = None;
    runner.testbed.recover().await
}

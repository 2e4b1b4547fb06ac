//! Finds the lines of code that sent a finding's statements. One replay asks the runtime's hook for
//! the stack at each. Where that fails, a replay answers the statement with an error, and the
//! application's own stack trace names the line.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    io::{Read, Seek, SeekFrom},
    path::{Path, PathBuf},
    rc::Rc,
};

use tokio::time::Instant;

use crate::{
    app::{
        diagnosis::{
            source_files,
            source_lines::SourceLines,
            source_threads,
            source_wrappers::{self, StepStack},
        },
        judge::{outcome::Run, stack_trace},
        model::{
            ids::Role,
            plan::{Fault, FaultKind, Pause, TracedStep},
            stack::{Frame, Stack},
            step::{REJECTION, StepIndex},
        },
        project::operation_pair::OperationPair,
        run::{actors::Conditions, probe_cache::CodePath, runner::Runner},
        testbed::hooks::Hooks,
    },
    engine::inconclusive::Fallible,
};

/// Where Rails, Laravel and Symfony log.
const LOG_FILES: [&str; 3] = ["log/*.log", "storage/logs/*.log", "var/log/*.log"];

const LOG_MAX: u64 = 1 << 20;
const NO_HOOK: &str = "Findings may lack source lines, because Locklab's hook did not load. Check that \
    your command keeps PYTHONPATH, RUBYOPT, NODE_OPTIONS and PHP's auto_prepend_file, and that \
    PHP has pcntl.";

/// All jobs write the same log files, so only one at a time may inject an error.
static SHARED_LOGS: tokio::sync::Mutex<()> = tokio::sync::Mutex::const_new(());

pub(super) async fn find(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    run: &Run,
    steps: &[StepIndex],
) -> Fallible<SourceLines> {
    if steps.is_empty() {
        return Ok(SourceLines::default());
    }
    let Sampled { mut stacks, moved_lines } = sample(runner, operations, run).await?;
    let mut wanted = Vec::new();
    let mut printed = Vec::new();
    for (traced, index) in run.trace.iter().filter(|(_, index)| steps.contains(index)) {
        wanted.push(traced.id);
        let sampled = stacks.iter().find(|stack| stack.id == traced.id);
        if sampled.is_some_and(|stack| !source_threads::is_unspecific(stack, &stacks)) {
            continue;
        }
        let path = code_path(operations, run, traced.id);
        let frames = match path.as_ref().and_then(|path| runner.probes.rejections.get(path)) {
            Some(known) => known.clone(),
            None => reject(runner, operations, run, traced).await?,
        };
        runner.probes.rejections.extend(path.map(|path| (path, frames.clone())));
        let statement = &run.steps[*index].statement;
        // Without a source map, a printed trace has the lines of the compiled code.
        let is_moved = |it: &Frame| moved_lines.contains(&(traced.id, (it.file.clone(), it.line)));
        let frames = frames.filter(|frames| !frames.iter().any(is_moved));
        printed.extend(frames.map(|frames| StepStack::new(traced.id, statement, frames)));
    }

    // An error without a stack, as in Go, is printed with that of the handler that catches it.
    let is_of_handler = |stack: &StepStack| {
        let is_shared = printed
            .iter()
            .any(|other| other.id.label != stack.id.label && other.frames == stack.frames);
        is_shared && stack.frames.iter().all(|frame| source_files::client(frame).is_none())
    };
    for stack in printed.iter().filter(|stack| !is_of_handler(stack)) {
        stacks.retain(|sampled| sampled.id != stack.id);
        stacks.push(stack.clone());
    }
    Ok(source_wrappers::source_lines(&stacks, &wanted))
}

/// What the hooks have said about the steps of a run.
#[derive(Default)]
struct Sampled {
    stacks: Vec<StepStack>,
    /// The files and lines of compiled code, which are not those of the source.
    moved_lines: Vec<(Pause, (String, u32))>,
}

/// Replays the run once, and asks the hooks for the stack of each step.
async fn sample(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    run: &Run,
) -> Fallible<Sampled> {
    let hooks = runner.testbed.commands.hooks.filter(|_| runner.probes.has_hook != Some(false));
    let Some(hooks) = hooks else { return Ok(Sampled::default()) };
    let sampler = Rc::default();
    let locks = run.lock_watch.conditions.clone();
    let conditions =
        Conditions { sampler: Some(Rc::clone(&sampler)), locks, ..Conditions::default() };
    runner.reset(operations).await?;
    let started = Instant::now();
    let _trace_file = hooks.start_tracing(runner.testbed.commands.trace_id)?;
    let replay = runner.probe(operations, &run.plan, &conditions).await?;
    let programs = Vec::from_iter(runner.testbed.processes.values().flatten());
    let samples = sampler.take().finish(hooks, &programs).await;
    // Tracing makes Node several times slower, which must not take time from the fix trials.
    if samples.iter().any(|sample| sample.dump.has_async_calls()) {
        runner.testbed.context.extend_time(started.elapsed());
    }
    let has_runtime = programs.iter().flat_map(|program| program.ids()).any(Hooks::can_sample);
    if samples.is_empty() && has_runtime {
        runner.testbed.context.notify_once(NO_HOOK);
    }

    // Without a server, each operation may be in another language.
    if runner.project().serve.is_some() {
        runner.probes.has_hook.get_or_insert(!samples.is_empty());
    }
    let mut moved_lines = Vec::new();
    for (traced, index) in &replay.trace {
        let own = samples.iter().filter(|sample| sample.step == Some(*index));
        moved_lines.extend(own.flat_map(|it| it.dump.moved_lines()).map(|it| (traced.id, it)));
    }
    Ok(Sampled { stacks: source_threads::stacks(&replay, samples), moved_lines })
}

/// `None` for a worker, whose jobs may come from either operation.
fn code_path(operations: &OperationPair<'_>, run: &Run, step: Pause) -> Option<CodePath> {
    let earlier = run.trace.iter().map(|(traced, _)| traced.id).take_while(|id| *id != step);
    let own = earlier.filter(|id| id.actor == step.actor).chain([step]);
    (step.actor != Role::Worker && run.fault.is_none()).then(|| CodePath {
        operation: operations.get(step.actor).name.clone(),
        buyer: operations.buyer(step.actor),
        labels: own.map(|id| id.label).collect(),
    })
}

/// Replays the run with an error for this step, and returns the stack that the application printed.
async fn reject(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    run: &Run,
    step: &TracedStep,
) -> Fallible<Option<Stack>> {
    let role = step.id.actor;
    let fault = Fault { step: step.id, kind: FaultKind::Rejection };
    let locks = run.lock_watch.conditions.clone();
    let conditions = Conditions { fault: Some(fault), locks, ..Conditions::default() };
    let mut plan = run.plan.prefix(step.pauses_before);
    // The other operation would only run after the error.
    if plan.pauses.is_empty() && role != Role::Worker && plan.order.first() == Some(&role) {
        plan.order.retain(|other| *other != role.other());
    }

    // The reset comes first, because it shortens a log in a folder of `files`.
    runner.reset(operations).await?;
    let _exclusive = if log_sizes().is_empty() { None } else { Some(SHARED_LOGS.lock().await) };
    let sizes = log_sizes();
    let probe = runner.probe(operations, &plan, &conditions).await?;
    let logs =
        probe.logs.iter().filter(|(slot, _)| slot.role() == role).map(|(_, log)| log.clone());

    let streams = probe
        .endings
        .get(&role)
        .into_iter()
        .flat_map(|ending| [ending.stderr.clone(), ending.stdout.clone()]);
    let files = log_sizes()
        .into_keys()
        .map(|path| appended(&path, sizes.get(&path).copied().unwrap_or_default()));

    let bodies = probe
        .exchanges_of(role)
        .map(|exchange| String::from_utf8_lossy(&exchange.body).into_owned());
    let outputs = logs.chain(streams).chain(files).chain(bodies);
    let mut traces = outputs
        .flat_map(|output| stack_trace::traces(&output, REJECTION))
        .filter(|frames| !source_files::is_within_one_package(frames));
    Ok(traces.find(|frames| frames.iter().any(|frame| source_files::source_line(frame).is_some())))
}

fn log_sizes() -> BTreeMap<PathBuf, u64> {
    let paths = LOG_FILES.into_iter().filter_map(|it| glob::glob(it).ok()).flatten().flatten();
    paths
        .filter_map(|path| {
            Some((path.clone(), path.metadata().ok().filter(fs::Metadata::is_file)?.len()))
        })
        .collect()
}

fn appended(path: &Path, offset: u64) -> String {
    let mut bytes = Vec::new();
    let read = |mut file: File| {
        file.seek(SeekFrom::Start(offset))?;
        file.take(LOG_MAX).read_to_end(&mut bytes)
    };
    if path.is_file() {
        File::open(path).and_then(read).ok();
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

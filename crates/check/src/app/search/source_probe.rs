//! Finds the line of code that sent a statement, without instrumentation: a replay answers the
//! statement with an error, and the application's own stack trace names the line.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs::{self, File},
    io::{Read, Seek, SeekFrom},
    path::{Path, PathBuf},
};

use crate::{
    app::{
        diagnosis::{
            source_files::{self, SourceLine},
            source_lines::SourceLines,
        },
        judge::{outcome::Run, stack_trace},
        model::{
            plan::{Fault, FaultKind},
            step::{REJECTION, StepIndex},
        },
        project::operation_pair::OperationPair,
        run::{actors::Conditions, runner::Runner},
    },
    engine::inconclusive::Fallible,
};

/// Where Rails, Laravel and Symfony log.
const LOG_FILES: [&str; 3] = ["log/*.log", "storage/logs/*.log", "var/log/*.log"];

const LOG_MAX: u64 = 1 << 20;

/// Replays the run for each of these steps.
pub(super) async fn find(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    run: &Run,
    steps: &[StepIndex],
) -> Fallible<SourceLines> {
    let mut lines = SourceLines { was_tried: !steps.is_empty(), ..SourceLines::default() };
    for (traced, index) in run.trace.iter().filter(|(_, index)| steps.contains(index)) {
        let step = &run.steps[*index];
        let fault = Fault { step: traced.id, kind: FaultKind::Rejection };
        let conditions = Conditions { fault: Some(fault), ..Conditions::default() };
        let sizes = log_sizes();
        let probe =
            runner.probe(operations, &run.plan.prefix(traced.pauses_before), &conditions).await?;
        let logs = probe
            .logs
            .iter()
            .filter(|(slot, _)| slot.role() == step.role())
            .map(|(_, log)| log.clone());
        let streams = probe
            .endings
            .get(&step.role())
            .into_iter()
            .flat_map(|ending| [ending.stderr.clone(), ending.stdout.clone()]);
        let files = log_sizes()
            .into_keys()
            .map(|path| appended(&path, sizes.get(&path).copied().unwrap_or_default()));
        let bodies = probe
            .exchanges_of(step.role())
            .map(|exchange| String::from_utf8_lossy(&exchange.body).into_owned());
        let traces = logs
            .chain(streams)
            .chain(files)
            .chain(bodies)
            .flat_map(|output| stack_trace::traces(&output, REJECTION));
        let mut traces = traces
            .map(|frames| frames.iter().filter_map(source_files::source_line).collect::<Vec<_>>());
        if let Some(trace) = traces.find(|trace| !trace.is_empty()) {
            let naming = trace
                .iter()
                .filter(|line| !line.is_package && names_table(line, &step.statement.tables));
            lines.naming_table.extend(naming.map(|line| (traced.id.label, line.clone())));
            lines.traces.push((traced.id, trace));
        }
    }
    Ok(lines)
}

/// A model's name may lack the table's prefix and its plural.
fn names_table(line: &SourceLine, tables: &BTreeSet<String>) -> bool {
    let source = appended(Path::new(&line.file), 0);
    let code = source.lines().nth((line.line as usize).saturating_sub(1)).unwrap_or_default();
    let mut names = tables.iter().filter_map(|it| it.rsplit('_').next());
    names.any(|it| code.to_lowercase().contains(it.trim_end_matches('s')))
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

//! Finds the line of code that sent a statement, without instrumentation: a replay answers the
//! statement with an error, and the application's own stack trace names the line.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs::{self, File},
    io::{Read, Seek, SeekFrom},
    path::{Path, PathBuf},
};

use serde::{Deserialize, Serialize};

use crate::{
    app::{
        diagnosis::{
            source_files::{SourceLine, source_line},
            stack_trace,
        },
        proxy::gate::REJECTION,
        run::{
            actors::Conditions,
            cast::Cast,
            history::Run,
            plan::{Fault, FaultKind, Pause},
            runner::Runner,
            step::StepIndex,
        },
        statement::parsed::Label,
    },
    engine::inconclusive::Measured,
};

/// Where Rails, Laravel and Symfony log.
const LOG_FILES: [&str; 3] = ["log/*.log", "storage/logs/*.log", "var/log/*.log"];
const LOG_MAX: u64 = 1 << 20;
/// A database layer gives different statements this many frames in common, this many folders deep.
const LAYER_MIN: usize = 3;

/// The frames that are not infrastructure, the innermost first, for each step that was probed.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct SourceLines {
    pub was_tried: bool,
    traces: Vec<(Pause, Vec<SourceLine>)>,
    /// The lines whose code has the name of one of their statement's tables.
    naming_table: Vec<(Label, SourceLine)>,
}

impl SourceLines {
    /// Replays the run for each of these steps.
    pub(crate) async fn find(
        runner: &mut Runner<'_>,
        cast: &Cast<'_>,
        run: &Run,
        steps: &[StepIndex],
    ) -> Measured<Self> {
        let mut lines = Self { was_tried: !steps.is_empty(), ..Self::default() };
        for (traced, index) in run.trace.iter().filter(|(_, index)| steps.contains(index)) {
            let step = &run.steps[*index];
            let fault = Fault { step: traced.id, kind: FaultKind::Rejection };
            let conditions = Conditions { fault: Some(fault), ..Conditions::default() };
            let sizes = log_sizes();
            let probe =
                runner.probe(cast, &run.plan.prefix(traced.pauses_before), &conditions).await?;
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
            let mut traces =
                traces.map(|frames| frames.iter().filter_map(source_line).collect::<Vec<_>>());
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

    pub(crate) fn is_empty(&self) -> bool {
        self.traces.is_empty()
    }

    /// The line of a step. If that is in a package or a generic helper, the user's line that leads
    /// there follows.
    pub(crate) fn of(&self, run: &Run, step: StepIndex) -> Vec<SourceLine> {
        let traced = run.trace.iter().find(|(_, index)| *index == step);
        traced.map(|(traced, _)| self.of_id(traced.id)).unwrap_or_default()
    }

    fn of_id(&self, id: Pause) -> Vec<SourceLine> {
        let Some((_, trace)) = self.traces.iter().find(|(own, _)| *own == id) else {
            return Vec::new();
        };
        // A helper that sends every statement says nothing about this one.
        let others =
            self.traces.iter().filter(|(other, _)| other.label != id.label).map(|(_, other)| other);
        let shared = others
            .map(|other| trace.iter().zip(other).take_while(|(own, other)| own == other).count());
        let skipped = shared.max().filter(|count| *count < trace.len()).unwrap_or_default();
        let skipped = past_layer(trace, skipped);
        let line = &trace[skipped];
        let mut callers = trace[skipped + 1..].iter().filter(|caller| !caller.is_package);
        let names_table = |line: &SourceLine| self.naming_table.contains(&(id.label, line.clone()));
        let caller = callers
            .next()
            .filter(|caller| line.is_package || names_table(caller) && !names_table(line));
        [line].into_iter().chain(caller).cloned().collect()
    }
}

/// The first frame after the `shared` ones that is outside the project's own database layer.
fn past_layer(trace: &[SourceLine], shared: usize) -> usize {
    let folder = |index: usize| Path::new(&trace[index].file).parent();
    let layer = (shared >= LAYER_MIN).then(|| folder(shared - 1)).flatten();
    let layer = layer.filter(|layer| layer.components().count() >= LAYER_MIN);
    (shared..trace.len()).find(|index| layer.is_none() || folder(*index) != layer).unwrap_or(shared)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::run::ids::Role;

    fn id(actor: Role, label: u32) -> Pause {
        Pause { actor, label: Label(label), occurrence: 0 }
    }

    fn sources(traces: &[(Pause, &[(&str, u32)])]) -> SourceLines {
        let line = |(file, line): &(&str, u32)| SourceLine {
            file: (*file).to_owned(),
            line: *line,
            function: None,
            is_package: file.starts_with("oscar/"),
        };
        let traces =
            traces.iter().map(|(id, lines)| (*id, lines.iter().map(line).collect())).collect();
        SourceLines { was_tried: true, traces, naming_table: Vec::new() }
    }

    fn shown(sources: &SourceLines, id: Pause) -> Vec<String> {
        sources.of_id(id).into_iter().map(|line| format!("{}:{}", line.file, line.line)).collect()
    }

    #[test]
    fn a_shared_helper_is_skipped_and_the_other_actor_gets_no_line() {
        let sources = sources(&[
            (id(Role::A, 1), &[("db.py", 3), ("shop.py", 10)]),
            (id(Role::A, 2), &[("db.py", 3), ("shop.py", 12)]),
        ]);
        let shown = [id(Role::A, 1), id(Role::A, 2), id(Role::B, 1)].map(|id| shown(&sources, id));
        assert_eq!(shown, [&["shop.py:10"][..], &["shop.py:12"], &[]]);
    }

    #[test]
    fn a_database_layer_of_the_project_is_skipped() {
        let layer = "includes/libs/rdbms/Database.php";
        let through =
            |line| [(layer, 1), (layer, 2), (layer, 3), (layer, line), ("app/Block.php", line)];
        let sources = sources(&[(id(Role::A, 1), &through(10)), (id(Role::A, 2), &through(20))]);
        assert_eq!(shown(&sources, id(Role::A, 2)), ["app/Block.php:20"]);
    }

    #[test]
    fn a_line_in_a_package_comes_with_the_users_call() {
        let sources = sources(&[(id(Role::A, 1), &[("oscar/stock.py", 2), ("urls.py", 3)])]);
        assert_eq!(shown(&sources, id(Role::A, 1)), ["oscar/stock.py:2", "urls.py:3"]);
    }
}

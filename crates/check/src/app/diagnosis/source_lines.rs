//! Chooses from the stack trace of a statement the lines that a report shows.

use std::path::Path;

use serde::{Deserialize, Serialize};

use crate::app::{
    diagnosis::source_files::SourceLine,
    judge::outcome::Run,
    model::{plan::Pause, statement::parsed::Label, step::StepIndex},
};

/// A database layer gives different statements this many frames in common, this many folders deep.
const LAYER_MIN: usize = 3;
/// A common caller that is further away than this is mostly a middleware.
const HELPER_DEPTH_MAX: usize = 2;

/// The frames that are not infrastructure, the innermost first, for each step that was probed.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct SourceLines {
    pub was_tried: bool,
    pub traces: Vec<(Pause, Vec<SourceLine>)>,
    /// The lines whose code has the name of one of their statement's tables.
    pub naming_table: Vec<(Label, SourceLine)>,
}

impl SourceLines {
    pub(crate) fn is_empty(&self) -> bool {
        self.traces.is_empty()
    }

    /// Empty if it is unknown.
    pub(crate) fn stack(&self, run: &Run, step: StepIndex) -> &[SourceLine] {
        let id = run.id_of(step);
        self.traces.iter().find(|(own, _)| Some(*own) == id).map_or(&[], |(_, trace)| trace)
    }

    /// The line of a step. If that is in a package or a generic helper, the user's line that leads
    /// there follows.
    pub(crate) fn of(&self, run: &Run, step: StepIndex) -> Vec<SourceLine> {
        run.id_of(step).map(|id| self.of_id(id)).unwrap_or_default()
    }

    /// Like [`Self::of`], with the call that gives a helper's line its context.
    pub(crate) fn with_caller(&self, run: &Run, step: StepIndex) -> Vec<SourceLine> {
        let mut lines = self.of(run, step);
        lines.extend(run.id_of(step).and_then(|id| self.caller(id)).cloned());
        lines
    }

    /// The line in the function that also leads to the actor's other statements, since a fix must span
    /// them. Failing that, the first caller of a line in a package.
    fn caller(&self, id: Pause) -> Option<&SourceLine> {
        let (_, trace) = self.traces.iter().find(|(own, _)| *own == id)?;
        let [shown] = &self.of_id(id)[..] else { return None };
        let start = trace.iter().position(|line| line == shown)?;
        let is_beside = |one: &SourceLine, other: &SourceLine| {
            one.file == other.file && one.function == other.function
        };
        // In a race of an operation with itself, the rival's statements are its own too.
        let runs_this_code =
            |actor| self.traces.iter().any(|(other, lines)| other.actor == actor && lines == trace);
        let others = self.traces.iter().filter(|(other, _)| runs_this_code(other.actor));
        let forks = others.filter_map(|(_, other)| {
            trace.iter().rposition(|line| {
                line.function.is_some()
                    && !other.contains(line)
                    && other.iter().any(|rival| is_beside(line, rival))
            })
        });

        match forks.min().filter(|fork| *fork <= start + HELPER_DEPTH_MAX) {
            Some(fork) => Some(&trace[fork]).filter(|line| {
                fork > start && (&line.file, line.line) != (&shown.file, shown.line)
            }),
            None => {
                let callers = trace[start..]
                    .iter()
                    .filter(|line| shown.is_package && !is_beside(line, shown));
                // A library that calls back, as one for forms does, says less than the package's own code.
                callers
                    .min_by_key(|line| line.file.split('/').next() != shown.file.split('/').next())
            }
        }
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::ids::Role;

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
    fn helpers_come_with_their_lines_in_the_function_that_calls_both() {
        let mut sources = sources(&[
            (id(Role::A, 1), &[("oscar/get.py", 2), ("oscar/cache.py", 4), ("oscar/put.py", 10)]),
            (id(Role::A, 2), &[("oscar/put.py", 12)]),
            (id(Role::B, 3), &[("oscar/store.py", 7), ("oscar/delete.py", 3), ("oscar/put.py", 1)]),
        ]);
        for line in sources.traces.iter_mut().flat_map(|(_, trace)| trace) {
            line.function = Some("run".to_owned());
        }
        let callers = sources.traces.iter().map(|(id, _)| Some(sources.caller(*id)?.line));
        assert_eq!(Vec::from_iter(callers), [Some(10), None, Some(3)]);
    }

    #[test]
    fn a_line_in_a_package_comes_with_the_users_call() {
        let sources = sources(&[(id(Role::A, 1), &[("oscar/stock.py", 2), ("urls.py", 3)])]);
        assert_eq!(shown(&sources, id(Role::A, 1)), ["oscar/stock.py:2", "urls.py:3"]);
    }
}

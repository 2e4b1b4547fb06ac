//! Chooses from the stack trace of a statement the lines that a report shows.
//!
//! Stacks start at the innermost frame. In the examples, `a < b` means that `b` calls `a`.

use std::path::Path;

use serde::{Deserialize, Serialize};

use crate::app::{
    diagnosis::source_files::SourceLine,
    judge::outcome::Run,
    model::{plan::Pause, statement::parsed::Label, step::StepIndex},
};

/// Different statements that share this many innermost frames may pass through a database layer.
const LAYER_FRAMES_MIN: usize = 3;
/// The least depth of such a layer's folder. A shallow one, such as `app/`, may hold handlers too.
const LAYER_FOLDER_DEPTH_MIN: usize = 3;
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

    /// The line in the function that also leads to the actor's other statements, since a fix must
    /// span them all. Failing that, the caller of a line in a package.
    ///
    /// ```text
    /// SELECT: load:2 < buy:10    => buy:10
    /// UPDATE: save:7 < buy:12    => buy:12
    /// ```
    fn caller(&self, id: Pause) -> Option<&SourceLine> {
        let (_, trace) = self.traces.iter().find(|(own, _)| *own == id)?;
        // If `of_id` has added a caller already, a second one is not shown.
        let [shown] = &self.of_id(id)[..] else { return None };
        let start = trace.iter().position(|line| line == shown)?;
        // In a race of an operation with itself, the rival's statements are its own too.
        let runs_this_code =
            |actor| self.traces.iter().any(|(other, lines)| other.actor == actor && lines == trace);
        let others = self.traces.iter().filter(|(other, _)| runs_this_code(other.actor));
        let nearest = others.filter_map(|(_, other)| branch_point(trace, other)).min();
        let Some(branch) = nearest.filter(|branch| *branch <= start + HELPER_DEPTH_MAX) else {
            return package_caller(shown, &trace[start..]);
        };
        let line = &trace[branch];
        let is_other_line = line.file != shown.file || line.line != shown.line;
        (branch > start && is_other_line).then_some(line)
    }

    fn of_id(&self, id: Pause) -> Vec<SourceLine> {
        let Some((_, trace)) = self.traces.iter().find(|(own, _)| *own == id) else {
            return Vec::new();
        };
        // Frames that another statement shares belong to a helper, and say nothing about this one.
        //   SELECT: db.py:3 < shop.py:10    => shop.py:10
        //   UPDATE: db.py:3 < shop.py:12    => shop.py:12
        let others =
            self.traces.iter().filter(|(other, _)| other.label != id.label).map(|(_, other)| other);
        let shared = others
            .map(|other| trace.iter().zip(other).take_while(|(own, other)| own == other).count());
        let skipped = shared.max().filter(|count| *count < trace.len()).unwrap_or_default();
        let skipped = past_layer(trace, skipped);
        let line = &trace[skipped];
        let mut callers = trace[skipped + 1..].iter().filter(|caller| !caller.is_package);
        let names_table = |line: &SourceLine| self.naming_table.contains(&(id.label, line.clone()));
        // Add the user's nearest call if the line is in a package, or if only that call names the
        // table.
        //   line:   record.save()
        //   caller: store(order)
        let caller = callers
            .next()
            .filter(|caller| line.is_package || names_table(caller) && !names_table(line));
        [line].into_iter().chain(caller).cloned().collect()
    }
}

fn is_same_function(one: &SourceLine, other: &SourceLine) -> bool {
    one.file == other.file && one.function == other.function
}

/// Where two stacks part: the index in `trace` of the outermost function that both pass through,
/// but on different lines.
fn branch_point(trace: &[SourceLine], other: &[SourceLine]) -> Option<usize> {
    trace.iter().rposition(|line| {
        line.function.is_some()
            && !other.contains(line)
            && other.iter().any(|frame| is_same_function(line, frame))
    })
}

/// The nearest caller of a line in a package, preferably in the same package. Another library in
/// between only calls back, and says little about the statement.
///
/// ```text
/// stack:  shop/validators.py < forms/base.py < shop/views.py
/// caller: shop/views.py
/// ```
fn package_caller<'a>(shown: &SourceLine, frames: &'a [SourceLine]) -> Option<&'a SourceLine> {
    if !shown.is_package {
        return None;
    }
    let package = shown.file.split('/').next();
    let mut callers = frames.iter().filter(|line| !is_same_function(line, shown));
    let in_package = callers.clone().find(|line| line.file.split('/').next() == package);
    in_package.or_else(|| callers.next())
}

/// The first frame after the `shared` ones that is outside the project's own database layer. A
/// layer has a method for each kind of statement, so not all of its frames are shared.
///
/// ```text
/// SELECT: (shared frames) < includes/libs/rdbms/Database.php:10 < app/Block.php:10
/// UPDATE: (shared frames) < includes/libs/rdbms/Database.php:20 < app/Block.php:20
/// ```
fn past_layer(trace: &[SourceLine], shared: usize) -> usize {
    let folder = |index: usize| Path::new(&trace[index].file).parent();
    let layer = (shared >= LAYER_FRAMES_MIN).then(|| folder(shared - 1)).flatten();
    let layer = layer.filter(|layer| layer.components().count() >= LAYER_FOLDER_DEPTH_MIN);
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

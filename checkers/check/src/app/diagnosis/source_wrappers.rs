//! Removes the application's own query wrappers from the stacks of a run.
//!
//! A line that sends every query does not show where a fix belongs. This module finds such lines
//! from all stacks and from the source files. [`SourceLines`] later chooses among the remaining
//! frames, without reading any file.
//!
//! Stacks start at the innermost frame. In the examples, `a < b` means that `b` calls `a`.

use std::{
    cell::LazyCell,
    collections::{BTreeMap, BTreeSet},
};

use crate::app::{
    diagnosis::{source_files, source_lines::SourceLines},
    model::{
        plan::Pause,
        stack::{Frame, Stack},
        statement::parsed::Statement,
    },
};
use crate::engine::text_file;

#[derive(Clone)]
pub(crate) struct StepStack {
    pub id: Pause,
    /// Those of its statement, or else the routine that it calls.
    pub tables: BTreeSet<String>,
    pub frames: Stack,
}

impl StepStack {
    pub(crate) fn new(id: Pause, statement: &Statement, frames: Stack) -> Self {
        let mut tables = statement.tables.clone();
        if tables.is_empty() {
            tables.extend(statement.routine().map(str::to_lowercase));
        }
        Self { id, tables, frames }
    }
}

/// A line through which different callers reach different tables.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Wrapper<'a> {
    file: &'a str,
    line: u32,
}

/// The lines of the `wanted` steps. The other stacks show which code is generic.
pub(crate) fn source_lines(stacks: &[StepStack], wanted: &[Pause]) -> SourceLines {
    let files = stacks.iter().flat_map(|stack| &stack.frames).map(|frame| (&frame.file, frame));
    let mut files = BTreeMap::from_iter(files);
    files.retain(|_, frame| source_files::source_line(frame).is_some());
    let stacks = Vec::from_iter(stacks.iter().map(|stack| StepStack {
        id: stack.id,
        tables: stack.tables.clone(),
        frames: without_plugin(&stack.frames, |frame| files.contains_key(&frame.file)),
    }));
    let wrappers = wrappers(&stacks);
    let mut lines = SourceLines { was_tried: true, ..SourceLines::default() };
    for StepStack { id, tables, frames } in stacks.iter().filter(|stack| wanted.contains(&stack.id))
    {
        let skipped = first_specific_frame(frames, tables, &wrappers).unwrap_or_default();
        let mut trace = Vec::new();
        let mut is_bundled = false;
        for frame in &frames[skipped..] {
            if source_files::is_minified(frame) {
                is_bundled = true;
                continue;
            }
            // A decorator is not a useful caller.
            if !trace.is_empty() && forwards_arguments(&code(frame)) {
                continue;
            }
            let Some(line) = source_files::source_line(frame) else { continue };
            // The package that calls a bundle has not sent its statement.
            if is_bundled && line.is_package {
                continue;
            }
            if !line.is_package && has_table_stem(&code(frame), tables) {
                lines.naming_table.push((id.label, line.clone()));
            }
            trace.push(line);
        }
        lines.traces.extend((!trace.is_empty()).then_some((*id, trace)));
    }
    lines
}

/// The index of the innermost frame that is specific to a statement on these tables.
fn first_specific_frame(
    frames: &[Frame],
    tables: &BTreeSet<String>,
    wrappers: &BTreeSet<Wrapper<'_>>,
) -> Option<usize> {
    let file_has_full_name = |frame: &Frame| {
        let source = file_text(frame).to_lowercase();
        tables.iter().any(|table| source.contains(table))
    };
    // A stem, such as `data` of `order_data`, may occur in a file by chance. So if some file of the
    // stack has the full name, the stem counts only on a frame's own line.
    //   elsewhere in db.py: connect(database)                => not about the table
    //   in shop.py:         run('DELETE FROM order_data')    => about the table
    let any_file_has_full_name = LazyCell::new(|| frames.iter().any(file_has_full_name));
    let is_about_table = |frame: &Frame| {
        if *any_file_has_full_name {
            file_has_full_name(frame) || has_table_stem(&code(frame), tables)
        } else {
            has_table_stem(&file_text(frame), tables)
        }
    };
    let is_generic = |frame: &Frame| {
        let is_wrapper = wrappers.contains(&Wrapper { file: &frame.file, line: frame.line })
            && !has_table_stem(&code(frame), tables);
        // Another method of a query builder is generic too, even if only one statement has used it.
        let is_in_wrapper_file =
            !tables.is_empty() && wrappers.iter().any(|wrapper| wrapper.file == frame.file);
        is_wrapper || is_in_wrapper_file && !is_about_table(frame)
    };
    frames.iter().position(|frame| !is_generic(frame))
}

/// The frames that are `located`, without the innermost package if that is a plugin: a package that
/// the ORM calls on behalf of another package. If the user's own code calls the ORM, the plugin
/// stays, because a report adds the user's line to a package's line anyway.
///
/// ```text
/// audit/log   < sqlalchemy/event < shop/views    => shop/views
/// shop/models < sqlalchemy/event < shop/views    => shop/models < shop/views
/// ```
fn without_plugin(frames: &[Frame], located: impl Fn(&Frame) -> bool) -> Stack {
    let package =
        |file: &str| Some(source_files::package_path(file)?.split('/').next()?.to_owned());
    let mut all = Vec::from_iter(frames.iter().filter(|frame| located(frame)));
    let inner = all.first().and_then(|frame| package(&frame.file));
    let is_inner = |frame: &Frame| package(&frame.file) == inner;
    // The ORM's frames are not `located`, so the direct caller is looked up in the whole stack.
    let caller = frames.iter().rposition(is_inner).and_then(|last| frames.get(last + 1));
    let outer = all.iter().find(|frame| !is_inner(frame));
    if inner.is_some()
        && caller.and_then(source_files::client).is_some()
        && outer.is_some_and(|frame| package(&frame.file).is_some())
    {
        all.retain(|frame| !is_inner(frame));
    }
    all.into_iter().cloned().collect()
}

/// The innermost frames that statements on different tables share.
///
/// ```text
/// users: db:1 < builder:5 < shop:10
/// carts: db:1 < builder:5 < shop:20    => db:1 and builder:5
/// ```
fn wrappers(stacks: &[StepStack]) -> BTreeSet<Wrapper<'_>> {
    // One call may reach several tables, as a cascade does. That does not make it a wrapper, so the
    // other call must use none of those tables.
    let calls = stacks.iter().filter(|stack| !stack.tables.is_empty()).map(|stack| {
        let same_call = stacks.iter().filter(|other| other.frames == stack.frames);
        (&stack.frames, BTreeSet::from_iter(same_call.flat_map(|other| &other.tables)))
    });
    let calls = Vec::from_iter(calls);
    let mut wrappers = BTreeSet::new();
    for (index, (one, tables)) in calls.iter().enumerate() {
        for (other, _) in calls[index..].iter().filter(|(_, others)| others.is_disjoint(tables)) {
            let shared = one.iter().zip(*other).take_while(|(own, rival)| own == rival);
            wrappers
                .extend(shared.map(|(frame, _)| Wrapper { file: &frame.file, line: frame.line }));
        }
    }
    wrappers
}

/// Whether a call passes on whatever it was given, as that of a decorator does.
fn forwards_arguments(code: &str) -> bool {
    let arguments = code.split(['(', ',']).skip(1).map(str::trim_start);
    arguments
        .filter_map(|it| it.strip_prefix('*').or(it.strip_prefix("...")))
        .any(|name| name.trim_start_matches('$').starts_with("arg"))
}

/// A JVM frame names its file only by package, so a file of the project is read at its resolved path.
fn file_text(frame: &Frame) -> String {
    let own = source_files::source_line(frame).filter(|line| !line.is_package);
    text_file::read(own.as_ref().map_or(&frame.file, |line| &line.file))
}

fn code(frame: &Frame) -> String {
    let source = file_text(frame);
    source.lines().nth((frame.line as usize).saturating_sub(1)).unwrap_or_default().to_owned()
}

/// Whether the code has the last word of a table's name, without a plural `s`. The model of
/// `shop_orders` is usually called `Order`.
fn has_table_stem(code: &str, tables: &BTreeSet<String>) -> bool {
    let code = code.to_lowercase();
    let mut names = tables.iter().filter_map(|table| table.rsplit('_').next());
    names.any(|name| code.contains(name.trim_end_matches('s')))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::{ids::Role, statement::parsed::Label};

    /// The first line of the first statement. Each has its table and its frames.
    fn first_line(statements: &[(&str, &[(&str, u32)])]) -> String {
        let frame = |(file, line): &(&str, u32)| Frame {
            file: std::path::Path::new("/vendor").join(file).display().to_string(),
            line: *line,
            function: None,
        };
        let stacks =
            Vec::from_iter(statements.iter().zip(0..).map(|((table, frames), label)| StepStack {
                id: Pause { actor: Role::A, label: Label(label), occurrence: 0 },
                tables: BTreeSet::from([(*table).to_owned()]),
                frames: frames.iter().map(frame).collect(),
            }));
        let line = &source_lines(&stacks, &[stacks[0].id]).traces[0].1[0];
        format!("{}:{}", line.file, line.line)
    }

    #[test]
    fn a_query_builder_is_known_from_the_other_statements() {
        let line = first_line(&[
            ("orders", &[("db", 1), ("builder", 9), ("shop", 30)]),
            ("users", &[("db", 1), ("builder", 5), ("shop", 10)]),
            ("carts", &[("db", 1), ("builder", 5), ("shop", 20)]),
        ]);
        assert_eq!(line, "shop:30");
    }

    #[test]
    fn a_part_of_the_tables_name_does_not_make_a_wrapper_specific() {
        let folder = tempfile::tempdir().unwrap();
        let [layer, shop] =
            [("layer", "connect(database)"), ("shop", "run('DELETE FROM order_data')")].map(
                |(name, code)| {
                    let path = folder.path().join(name);
                    std::fs::write(&path, code).unwrap();
                    path.display().to_string()
                },
            );
        let line = first_line(&[
            ("order_data", &[(&layer, 2), (&layer, 9), (&shop, 1)]),
            ("users", &[(&layer, 2), (&shop, 5)]),
        ]);
        assert!(line.ends_with("shop:1"), "{line}");
    }

    #[test]
    fn a_file_that_is_named_by_its_package_is_read() {
        // Like a Java package, this path starts below `src`.
        let file = "app/diagnosis/source_wrappers.rs".to_owned();
        assert!(code(&Frame { file, line: line!(), function: None }).contains("line!()"));
    }

    #[test]
    fn a_decorator_is_no_caller() {
        assert!(forwards_arguments("return func(self, *args, **kwargs)"));
        assert!(forwards_arguments("return $next(...$arguments);"));
        assert!(!forwards_arguments("return save(args, 2 *argument, **fields)"));
    }

    #[test]
    fn a_plugin_of_the_orm_is_skipped() {
        let frames = [("audit/log", 1), ("sqlalchemy/event", 2), ("shop/views", 3)];
        assert_eq!(first_line(&[("orders", &frames)]), "shop/views:3");
        let callback = [("shop/models", 1), frames[1], frames[2]];
        assert_eq!(first_line(&[("orders", &callback)]), "shop/models:1");
    }

    #[test]
    fn a_cascade_is_no_wrapper() {
        let [first, second] = [1, 2].map(|line| [("model", 7), ("view", line)]);
        let statements =
            [("orders", &first[..]), ("items", &first), ("orders", &second), ("items", &second)];
        assert_eq!(first_line(&statements), "model:7");
        let only_later = [statements[0], statements[2], statements[3]];
        assert_eq!(first_line(&only_later), "model:7");
    }
}

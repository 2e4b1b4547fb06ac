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
        diagnosis::stack_trace::{self, Frame},
        proxy::gate::REJECTION,
        run::{
            actors::Conditions,
            cast::Cast,
            history::Run,
            plan::{Fault, FaultKind},
            runner::Runner,
            step::StepIndex,
        },
        statement::parsed::Label,
    },
    engine::{inconclusive::Measured, text::shorten},
};

/// Where Rails, Laravel and Symfony log.
const LOG_FILES: [&str; 3] = ["log/*.log", "storage/logs/*.log", "var/log/*.log"];
const LOG_MAX: u64 = 1 << 20;
/// The folders of installed packages.
const PACKAGE_FOLDERS: [&str; 6] = [
    "/site-packages/",
    "/dist-packages/",
    "/node_modules/",
    "/gems/",
    "/vendor/",
    "/usr/share/php/",
];
/// Parts of the paths of runtimes.
const RUNTIME_PATHS: [&str; 7] = [
    "/lib/python",
    "/lib/ruby/",
    "/usr/lib/",
    "/go/src/",
    "/pkg/mod/",
    "/usr/share/nodejs/",
    "/libexec/src/",
];
const RUNTIME_PREFIXES: [&str; 9] =
    ["node:", "<", "internal/", "java/", "jdk/", "org/", "com/mysql/", "com/zaxxer/", "jakarta/"];
/// The beginnings of the names of drivers, ORMs, frameworks and queues. They only pass statements on.
const INFRASTRUCTURE: &str = "@mikro-orm @nestjs @prisma actioncable actionpack activejob activemodel activerecord \
    activesupport aiohttp amqp anyio asgiref asyncpg better-call billiard bullmq celery click django/ doctrine \
    drizzle express fastapi fastify flask graphql gunicorn httpcore httpx illuminate ioredis knex kombu kysely laravel/ \
    mariadb mysql objection peewee pg postgres predis psycopg puma pymysql rack railties redis requests \
    rest_framework rxjs sequel sidekiq sqlalchemy starlette stripe symfony tortoise trilogy typeorm urllib3 uvicorn werkzeug";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SourceLine {
    /// Relative to the working directory, or to the folder of packages.
    pub file: String,
    pub line: u32,
    pub function: Option<String>,
    /// Whether it is in an installed package.
    pub is_package: bool,
}

/// The frames of a statement that are not infrastructure, the innermost first, by its label.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct SourceLines {
    pub was_tried: bool,
    traces: Vec<(Label, Vec<SourceLine>)>,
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
        let mut traces = BTreeMap::new();
        let mut naming_table = Vec::new();
        for (traced, index) in run.trace.iter().filter(|(_, index)| steps.contains(index)) {
            let fault = Fault { step: traced.id, kind: FaultKind::Rejection };
            let conditions = Conditions { fault: Some(fault), ..Conditions::default() };
            let sizes = log_sizes();
            let probe =
                runner.probe(cast, &run.plan.prefix(traced.pauses_before), &conditions).await?;
            let endings =
                probe.endings.values().flat_map(|it| [it.stderr.clone(), it.stdout.clone()]);
            let bodies =
                probe.exchanges.iter().map(|it| String::from_utf8_lossy(&it.body).into_owned());
            let files = log_sizes()
                .into_keys()
                .map(|path| appended(&path, sizes.get(&path).copied().unwrap_or_default()));
            let outputs = probe.logs.values().cloned().chain(endings).chain(files).chain(bodies);
            let mut found = outputs.map(|it| {
                stack_trace::frames(&it, REJECTION)
                    .iter()
                    .filter_map(source_line)
                    .collect::<Vec<_>>()
            });
            if let Some(trace) = found.find(|it| !it.is_empty()) {
                let tables = &run.steps[*index].statement.tables;
                let naming =
                    trace.iter().filter(|line| !line.is_package && names_table(line, tables));
                naming_table.extend(naming.map(|line| (traced.id.label, line.clone())));
                traces.insert(traced.id.label, trace);
            }
        }
        Ok(Self { was_tried: !steps.is_empty(), traces: Vec::from_iter(traces), naming_table })
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.traces.is_empty()
    }

    /// The line of a statement. If that is in a package or a generic helper, the user's line that
    /// leads there follows.
    pub(crate) fn of(&self, label: Label) -> Vec<SourceLine> {
        let Some((_, trace)) = self.traces.iter().find(|(own, _)| *own == label) else {
            return Vec::new();
        };
        // A helper that sends every statement says nothing about this one.
        let others = self.traces.iter().filter(|(other, _)| *other != label).map(|(_, it)| it);
        let shared = others
            .map(|other| trace.iter().zip(other).take_while(|(own, other)| own == other).count());
        let skipped = shared.max().filter(|it| *it < trace.len()).unwrap_or_default();
        let line = &trace[skipped];
        let mut callers = trace[skipped + 1..].iter().filter(|it| !it.is_package);
        let names_table = |line: &SourceLine| self.naming_table.contains(&(label, line.clone()));
        let caller =
            callers.next().filter(|it| line.is_package || names_table(it) && !names_table(line));
        [line].into_iter().chain(caller).cloned().collect()
    }
}

fn source_line(frame: &Frame) -> Option<SourceLine> {
    let path = frame.file.as_str();
    let package = PACKAGE_FOLDERS
        .iter()
        .filter_map(|it| Some(path.rsplit_once(it)?.1))
        .min_by_key(|it| it.len());
    let file = match package {
        Some(package) => {
            let lower = package.to_lowercase();
            (!INFRASTRUCTURE.split(' ').any(|it| lower.starts_with(it)))
                .then_some(package.to_owned())?
        }
        None if RUNTIME_PATHS.iter().any(|it| path.contains(it)) => return None,
        None if RUNTIME_PREFIXES.iter().any(|it| path.starts_with(it)) => return None,
        None => {
            let here = fs::canonicalize(".").unwrap_or_default();
            let relative = Path::new(path).strip_prefix(here).unwrap_or(Path::new(path));
            relative.to_string_lossy().trim_start_matches("./").to_owned()
        }
    };
    Some(SourceLine {
        file: shorten(&file, 300),
        line: frame.line,
        function: frame
            .function
            .as_deref()
            .filter(|it| !it.starts_with('<'))
            .map(|it| shorten(it, 60)),
        is_package: package.is_some(),
    })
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

    fn lines(frames: &[(&str, u32)]) -> Vec<SourceLine> {
        let frame = |(file, line): &(&str, u32)| Frame {
            file: (*file).to_owned(),
            line: *line,
            function: None,
        };
        frames.iter().map(frame).filter_map(|it| source_line(&it)).collect()
    }

    fn shown(sources: &SourceLines, label: u32) -> Vec<String> {
        sources.of(Label(label)).into_iter().map(|it| format!("{}:{}", it.file, it.line)).collect()
    }

    #[test]
    fn drivers_and_shared_helpers_are_skipped() {
        let trace = |line| {
            lines(&[
                ("/v/site-packages/psycopg/cursor.py", 1),
                ("/usr/lib/python3.11/x.py", 2),
                ("db.py", 3),
                ("shop.py", line),
            ])
        };
        let sources = SourceLines {
            was_tried: true,
            traces: [(Label(1), trace(10)), (Label(2), trace(12))].into(),
            naming_table: Vec::new(),
        };
        assert_eq!(
            [shown(&sources, 1), shown(&sources, 2), shown(&sources, 3)],
            [&["shop.py:10"][..], &["shop.py:12"], &[]]
        );
    }

    #[test]
    fn a_line_in_a_package_comes_with_the_users_call() {
        let trace = lines(&[
            ("/v/site-packages/django/db/query.py", 1),
            ("/v/site-packages/oscar/stock.py", 2),
            ("urls.py", 3),
        ]);
        let sources = SourceLines {
            was_tried: true,
            traces: [(Label(1), trace)].into(),
            naming_table: Vec::new(),
        };
        assert_eq!(shown(&sources, 1), ["oscar/stock.py:2", "urls.py:3"]);
    }
}

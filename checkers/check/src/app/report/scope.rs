//! What was explored and compared, and what was not.

use std::collections::BTreeSet;

use locklab_report::counted;

use crate::{
    app::{
        model::{coverage::Shard, ids::Role, statement::sql_facts::Kind},
        project::settings::Project,
        report::{
            content::{Fact, REFUSED},
            finding_title, lock_content, lock_wording,
        },
        results::{check_result::CheckResult, pair_result::PairResult},
    },
    engine::text::list,
};

const NOT_COMPARED: &str = "files, memory, the order of generated ids and of times, headers, calls \
    that bypass STUB_URL, TTLs";

pub(super) fn commands(project: &Project) -> Vec<Fact> {
    let fact = |name, text: String| Fact {
        name,
        text: text.replace(char::is_control, " "),
        is_notable: false,
    };
    let operations = project.operations().iter().map(|it| match &it.name {
        Some(name) if it.recorded().is_some() => fact("Operation", name.to_string()),
        Some(name) => fact("Operation", format!("{name}: {}", it.action.display())),
        None => fact("Command", it.action.display()),
    });
    let scripts = [
        ("Setup", project.setup.as_ref()),
        ("Application", project.serve.as_ref()),
        ("Worker", project.worker.as_ref()),
    ];
    let scripts = scripts
        .into_iter()
        .filter_map(|(name, it)| Some(fact(name, it?.to_string_lossy().into_owned())));
    operations.chain(scripts).collect()
}

pub(super) fn facts(check: &CheckResult<'_>, is_pass: bool) -> Vec<Fact> {
    let project = check.project;
    let testbed = &check.testbed;
    let sum = |count: fn(&PairResult<'_>) -> usize| check.pairs.iter().map(count).sum::<usize>();
    let mut facts = commands(project);
    let mut add = |name, is_notable, text: Option<String>| {
        facts.extend(text.filter(|it| !it.is_empty()).map(|text| Fact { name, text, is_notable }));
    };
    let steps =
        || check.pairs.iter().flat_map(|it| it.baseline.starting_with(Role::A).steps_of(Role::A));
    if let Some(pair) = check.pairs.first().filter(|_| project.operations().len() == 1) {
        let count = |is_counted: fn(Kind) -> bool| {
            pair.baseline
                .starting_with(Role::A)
                .steps_of(Role::A)
                .filter(|it| is_counted(it.statement.kind))
                .count() as u64
        };
        let text = format!(
            "{}, {} and {}",
            counted(count(|it| it < Kind::Redis), "SQL statement", "SQL statements"),
            counted(count(|it| it == Kind::Redis), "Redis command", "Redis commands"),
            counted(count(|it| it == Kind::Call), "outside call", "outside calls"),
        );
        add("One operation", false, Some(text));
        let serial = pair.baseline.serial.iter().take(4).map(finding_title::successes);
        add("Serial runs", false, Some(serial.collect::<Vec<_>>().join("; ")));
    }
    add("Schedules", true, Some(schedules(check)));
    add(
        "No Redis lock",
        true,
        lock_content::lacks_required_lock(check).then(|| lock_wording::DEFINITION.to_owned()),
    );
    add("Out of time", is_pass, testbed.bottleneck.clone());
    let Shard { number, count } = project.shard;
    add(
        "Shard",
        true,
        (count > 1)
            .then(|| format!("{number} of {count}. The other shards have the other schedules")),
    );
    let is_symmetric = check.pairs.iter().any(|it| it.baseline.operations.is_identical());
    add(
        "Symmetry",
        false,
        is_symmetric.then(|| {
            "both copies send the very same request, so only one was paused first".to_owned()
        }),
    );
    let has_searched = project.replay.is_some()
        && check.pairs.iter().any(|it| !it.progress.is_replay && it.schedules() > 0);
    add(
        "Replay",
        true,
        has_searched.then(|| {
            "the statements have changed since that schedule, so Locklab searched all schedules"
                .to_owned()
        }),
    );

    let stalled = sum(|it| it.stalled);
    add("Other waits", true, (stalled > 0).then(|| format!("in {stalled} of the schedules, an actor waited outside the database, so another one went on")));
    let conflicts: BTreeSet<String> =
        check.pairs.iter().flat_map(|it| &it.conflicts).map(ToString::to_string).collect();
    let conflicts = Vec::from_iter(conflicts).join(" or ");
    add(
        "Errors",
        true,
        (!conflicts.is_empty())
            .then(|| format!("an operation failed with {conflicts}, and left the rows correct")),
    );
    let restarts = testbed.restart_reason.as_ref();
    add(
        "Restarts",
        true,
        restarts.map(|it| format!("the application was restarted for each run: {it}")),
    );
    add(
        "Restore",
        false,
        testbed.copy_reason.as_ref().map(|it| {
            format!("from a copy of the server, with the schema compared too, because {it}")
        }),
    );

    add(
        "Seed",
        true,
        testbed.is_seed_reused.then(|| {
            "reused from an earlier check, because `setup-inputs` have not changed".to_owned()
        }),
    );

    let background = testbed.background_statements as u64;
    add(
        "Never paused",
        false,
        (background > 0).then(|| {
            format!(
                "{} that the idle application repeats",
                counted(background, "statement", "statements")
            )
        }),
    );
    let is_mariadb = testbed.versions[0].starts_with("MariaDB") && project.db_server.is_none();
    add(
        "Settings",
        false,
        is_mariadb.then(|| {
            "innodb_snapshot_isolation is off, as in MySQL, unless the setup turns it on".to_owned()
        }),
    );
    let generated: BTreeSet<String> = check
        .pairs
        .iter()
        .flat_map(|it| &it.baseline.references.all)
        .flat_map(|it| it.pattern.generated())
        .collect();
    add(
        "Differs in every run",
        false,
        Some(list(Vec::from_iter(generated))).filter(|it| !it.is_empty()).map(|it| {
            format!("{it}. These are compared by renaming, or as offsets from the start")
        }),
    );
    let references = check.pairs.iter().flat_map(|pair| &pair.baseline.references.all);
    let cells: BTreeSet<String> =
        references.flat_map(|it| it.pattern.uncompared()).map(|cell| cell.to_string()).collect();
    add("Any value matches", true, Some(list(Vec::from_iter(cells))));
    add(
        "Ignored",
        true,
        Some(
            project
                .ignore
                .iter()
                .chain(&testbed.heartbeats)
                .cloned()
                .collect::<Vec<_>>()
                .join(", "),
        ),
    );
    add(REFUSED, true, testbed.refusals.clone());
    let isolation = if testbed.is_isolated { "on" } else { "off (see --isolate)" };
    add("Isolation", false, Some(isolation.to_owned()));
    let in_redis = match (project.db.is_sql(), &project.worker) {
        (true, _) => "and Redis keys that are only appended to, incremented or changed by scripts",
        (false, Some(_)) => "the order within a list or a stream, and the keys of the queue",
        (false, None) => "and the order within a list or a stream",
    };
    add("Not compared", true, Some(format!("{NOT_COMPARED}, {in_redis}")));
    let mut unchecked = vec!["a third operation", "a third pause", "two requests in one process"];
    unchecked.extend(
        (!project.operations().iter().all(|it| it.is_idempotent))
            .then_some("crashes (see --idempotent)"),
    );
    unchecked.extend(steps().any(|it| it.statement.kind == Kind::Redis).then_some(
        if check.locks.is_empty() {
            "a pause that outlasts a Redis TTL (see `locklab check`)"
        } else {
            "the expiry of other Redis keys"
        },
    ));
    unchecked
        .extend(project.serve.is_some().then_some("work that starts over 4 s after the response"));
    unchecked.extend(
        uses_watch(check).then_some(
            "whether requests share a Redis connection (`WATCH` protects nothing there)",
        ),
    );
    let skips_operations = project.recording.as_ref().is_some_and(|it| it.skips_operations);
    unchecked.extend(skips_operations.then_some("the operations in locklab.toml (omit --record)"));
    unchecked.push("your production settings");
    add("Not checked", true, Some(unchecked.join(", ")));
    facts
}

fn uses_watch(check: &CheckResult<'_>) -> bool {
    let runs = check.pairs.iter().flat_map(|pair| &pair.baseline.serial);
    let steps = runs.flat_map(|run| &run.steps).filter(|step| !step.is_poll);
    steps.flat_map(|step| &step.statement.commands).any(|(name, _)| name == "WATCH")
}

fn schedules(check: &CheckResult<'_>) -> String {
    let sum = |count: fn(&PairResult<'_>) -> usize| check.pairs.iter().map(count).sum::<usize>();
    let mut text = format!(
        "{} with one pause, {} with two",
        sum(|it| it.progress.coverage.run[0]),
        sum(|it| it.progress.coverage.run[1])
    );
    match sum(|it| it.progress.faults) {
        0 => {}
        faults => text += &format!(", {faults} with a retry"),
    }
    let left_out = sum(|it| it.progress.coverage.pending[1]);
    if check.pairs.iter().any(|it| it.failures().next().is_some()) {
        text += ". After wrong data is found, only the schedules with one pause run";
    } else if left_out > 0 {
        let advice = if check.aborted.is_some() {
            ""
        } else if check.pairs.iter().any(|it| it.progress.is_out_of_time) {
            " (raise --time)"
        } else {
            " (raise --budget)"
        };
        text += &format!(". At least {left_out} more with two pauses were left out{advice}");
    }
    text
}

/// Whether both operations of the only pair succeed one after the other, so that a missing check
/// would not show.
pub(super) fn lacks_refusal(check: &CheckResult<'_>) -> bool {
    let succeeds = |pair: &PairResult<'_>| {
        pair.baseline.starting_with(Role::A).outcome.succeeded.contains(&Role::B)
    };
    check.project.db.is_sql()
        && check.project.invariants.is_empty()
        && check.pairs.len() == 1
        && check.pairs.iter().all(succeeds)
}

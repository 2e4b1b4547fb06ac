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
    let mut facts = Facts(commands(check.project));
    facts.add_operation(check);
    facts.add_search(check, is_pass);
    facts.add_waits_and_errors(check);
    facts.add_testbed(check);
    facts.add_comparison(check);
    facts.add_limits(check);
    facts.0
}

/// The facts, in the order of the report. One without a text is left out.
struct Facts(Vec<Fact>);

impl Facts {
    fn add(&mut self, name: &'static str, is_notable: bool, text: impl Into<Option<String>>) {
        let text = text.into().filter(|it| !it.is_empty());
        self.0.extend(text.map(|text| Fact { name, text, is_notable }));
    }

    fn add_operation(&mut self, check: &CheckResult<'_>) {
        let Some(pair) = check.pairs.first().filter(|_| check.project.operations().len() == 1)
        else {
            return;
        };
        let count = |is_counted: fn(Kind) -> bool| {
            let steps = pair.baseline.starting_with(Role::A).steps_of(Role::A);
            steps.filter(|it| is_counted(it.statement.kind)).count() as u64
        };
        let text = format!(
            "{}, {} and {}",
            counted(count(|it| it < Kind::Redis), "SQL statement", "SQL statements"),
            counted(count(|it| it == Kind::Redis), "Redis command", "Redis commands"),
            counted(count(|it| it == Kind::Call), "outside call", "outside calls"),
        );
        self.add("One operation", false, text);
        let serial = pair.baseline.serial.iter().take(4).map(finding_title::successes);
        self.add("Serial runs", false, Vec::from_iter(serial).join("; "));
    }

    fn add_search(&mut self, check: &CheckResult<'_>, is_pass: bool) {
        self.add("Schedules", true, schedules(check));
        if lock_content::lacks_required_lock(check) {
            self.add("No Redis lock", true, lock_wording::DEFINITION.to_owned());
        }
        self.add("Out of time", is_pass, check.testbed.bottleneck.clone());
        let Shard { number, count } = check.project.shard;
        if count > 1 {
            let text = format!("{number} of {count}. The other shards have the other schedules");
            self.add("Shard", true, text);
        }
        if check.pairs.iter().any(|it| it.baseline.operations.is_identical()) {
            let text = "both copies send the very same request, so only one was paused first";
            self.add("Symmetry", false, text.to_owned());
        }
        let has_searched =
            check.pairs.iter().any(|it| !it.progress.is_replay && it.schedules() > 0);
        if check.project.replay.is_some() && has_searched {
            let text = "the statements have changed since that schedule, so Locklab searched all schedules";
            self.add("Replay", true, text.to_owned());
        }
    }

    fn add_waits_and_errors(&mut self, check: &CheckResult<'_>) {
        let stalled: usize = check.pairs.iter().map(|it| it.stalled).sum();
        if stalled > 0 {
            let text = format!(
                "in {stalled} of the schedules, an actor waited outside the database, so another \
                 one went on"
            );
            self.add("Other waits", true, text);
        }
        let conflicts: BTreeSet<String> =
            check.pairs.iter().flat_map(|it| &it.conflicts).map(ToString::to_string).collect();
        let conflicts = Vec::from_iter(conflicts).join(" or ");
        if !conflicts.is_empty() {
            let text = format!("an operation failed with {conflicts}, and left the rows correct");
            self.add("Errors", true, text);
        }
    }

    fn add_testbed(&mut self, check: &CheckResult<'_>) {
        let testbed = &check.testbed;
        if let Some(reason) = &testbed.restart_reason {
            let text = format!("the application was restarted for each run: {reason}");
            self.add("Restarts", true, text);
        }
        if let Some(reason) = &testbed.copy_reason {
            let text = format!(
                "from a copy of the server, with the schema compared too, because {reason}"
            );
            self.add("Restore", false, text);
        }
        if testbed.is_seed_reused {
            let text = "reused from an earlier check, because `setup-inputs` have not changed";
            self.add("Seed", true, text.to_owned());
        }
        if testbed.background_statements > 0 {
            let count = counted(testbed.background_statements as u64, "statement", "statements");
            self.add("Never paused", false, format!("{count} that the idle application repeats"));
        }
        if testbed.versions[0].starts_with("MariaDB") && check.project.db_server.is_none() {
            let text =
                "innodb_snapshot_isolation is off, as in MySQL, unless the setup turns it on";
            self.add("Settings", false, text.to_owned());
        }
    }

    fn add_comparison(&mut self, check: &CheckResult<'_>) {
        let references = || check.pairs.iter().flat_map(|it| &it.baseline.references.all);
        let generated: BTreeSet<String> =
            references().flat_map(|it| it.pattern.generated()).collect();
        let generated = list(Vec::from_iter(generated));
        if !generated.is_empty() {
            let text = format!(
                "{generated}. These are compared by renaming, or as offsets from the start"
            );
            self.add("Differs in every run", false, text);
        }
        let cells: BTreeSet<String> =
            references().flat_map(|it| it.pattern.uncompared()).map(|it| it.to_string()).collect();
        self.add("Any value matches", true, list(Vec::from_iter(cells)));
        let ignored = check.project.ignore.iter().chain(&check.testbed.heartbeats);
        self.add("Ignored", true, Vec::from_iter(ignored.cloned()).join(", "));
    }

    fn add_limits(&mut self, check: &CheckResult<'_>) {
        self.add(REFUSED, true, check.testbed.refusals.clone());
        let isolation = if check.testbed.is_isolated { "on" } else { "off" };
        self.add("Isolation", false, isolation.to_owned());
        self.add("Not compared", true, not_compared(check.project));
        self.add("Not checked", true, not_checked(check));
    }
}

fn not_compared(project: &Project) -> String {
    let in_redis = match (project.db.is_sql(), &project.worker) {
        (true, _) => "and Redis keys that are only appended to, incremented or changed by scripts",
        (false, Some(_)) => "the order within a list or a stream, and the keys of the queue",
        (false, None) => "and the order within a list or a stream",
    };
    format!("{NOT_COMPARED}, {in_redis}")
}

fn not_checked(check: &CheckResult<'_>) -> String {
    let project = check.project;
    let mut unchecked = vec!["a third operation", "a third pause", "two requests in one process"];
    if !project.operations().iter().all(|it| it.is_idempotent) {
        unchecked.push("crashes (see --idempotent)");
    }
    let mut steps =
        check.pairs.iter().flat_map(|it| it.baseline.starting_with(Role::A).steps_of(Role::A));
    if steps.any(|it| it.statement.kind == Kind::Redis) {
        unchecked.push(if check.locks.is_empty() {
            "a pause that outlasts a Redis TTL (see `locklab check`)"
        } else {
            "the expiry of other Redis keys"
        });
    }
    if project.serve.is_some() {
        unchecked.push("work that starts over 4 s after the response");
    }
    if uses_watch(check) {
        unchecked
            .push("whether requests share a Redis connection (`WATCH` protects nothing there)");
    }
    if project.recording.as_ref().is_some_and(|it| it.skips_operations) {
        unchecked.push("the operations in locklab.toml (omit --record)");
    }
    unchecked.push("your production settings");
    unchecked.join(", ")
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

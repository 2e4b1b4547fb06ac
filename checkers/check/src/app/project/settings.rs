//! What to check and how: `locklab.toml`, overridden by the flags.

use std::{
    collections::BTreeSet,
    ffi::OsString,
    path::PathBuf,
    sync::{Arc, OnceLock},
};

use tokio::time::Duration;

use crate::app::{
    model::{
        coverage::{Budget, Shard},
        replay_flag::Replay,
        verdict::{LockFault, Severity, Verdict},
    },
    project::{
        accepted::{self, Accepted, AcceptedEntry, Fingerprint},
        cli_flags::CheckAppArgs,
        database_kind::DatabaseKind,
        jobs::Jobs,
        operation::{Action, Operation},
        recorded_request::RecordedRequest,
        secrets::{Priority, Secrets},
        server_url::ServerUrl,
        stub_reply::StubReply,
        toml_file::{self, FileSummary, NAME, ProjectFile},
    },
    waits,
};
use crate::engine::isolation::settings::Isolation;

/// How a recording is made.
#[derive(Debug)]
pub(crate) struct RecordingSettings {
    /// `None` for a person's browser.
    pub client: Option<Vec<OsString>>,
    pub port: Option<u16>,
    pub is_lockstep: bool,
    pub checks_every_pair: bool,
    /// The routes to check, or else none.
    pub only: Vec<String>,
    /// Whether `locklab.toml` has operations, which a recording does not check.
    pub skips_operations: bool,
    /// Shared with the project.
    pub secrets: Secrets,
}

impl RecordingSettings {
    pub(crate) fn add_secrets(&self, request: &RecordedRequest, is_checked: bool) {
        let priority = if is_checked { Priority::High } else { Priority::Low };
        self.secrets.add_request(&request.uri, &request.headers, &request.body, priority);
    }
}

/// The application, its operations, and the limits of the search.
#[derive(Debug)]
pub struct Project {
    pub(crate) db: DatabaseKind,
    pub(crate) db_server: Option<ServerUrl>,
    pub(crate) secrets: Secrets,
    /// It must be entered before the check.
    pub isolation: Isolation,
    pub(crate) allowed_ports: BTreeSet<u16>,
    pub(crate) redis_port: Option<u16>,
    /// Only Redis needs none.
    pub(crate) setup: Option<OsString>,
    pub(crate) setup_inputs: Vec<glob::Pattern>,
    pub(crate) serve: Option<OsString>,
    pub(crate) worker: Option<OsString>,
    /// Those of a recording are known only once it has ended.
    operations: OnceLock<Vec<Operation>>,
    pub(crate) recording: Option<RecordingSettings>,
    pub(crate) files: Vec<PathBuf>,
    /// `None` if the user has not chosen.
    pub(crate) overlay: Option<bool>,
    pub(crate) ignore: Vec<String>,
    pub(crate) invariants: Vec<String>,
    pub(crate) stub_replies: Arc<[StubReply]>,
    pub(crate) is_strict: bool,
    pub(crate) has_hooks: bool,
    pub(crate) allowed: Vec<Verdict>,
    pub(crate) required: Vec<LockFault>,
    pub(crate) accepted: Accepted,
    /// Whether every finding is accepted, and added to the file.
    pub(crate) accepts_all: bool,
    /// Whether only some of the operations are checked.
    pub(crate) is_filtered: bool,
    pub(crate) shows_details: bool,
    pub(crate) replay: Option<Replay>,
    pub(crate) budget: Budget,
    pub(crate) time: Option<Duration>,
    pub(crate) jobs: usize,
    pub(crate) shard: Shard,
    pub(crate) patience: Duration,
    pub(crate) runs_file: Option<PathBuf>,
    pub(super) file: FileSummary,
    /// Whether `files` has limited `--jobs auto` to one job.
    pub(super) has_capped_jobs: bool,
    /// Whether `--setup` replaces the command that `setup-inputs` describes.
    has_other_setup: bool,
}

impl Project {
    /// Reads `locklab.toml`, and applies the flags.
    ///
    /// # Errors
    /// The file is missing or invalid, or does not fit the flags. The text says how, for the user.
    pub fn load(args: &CheckAppArgs) -> Result<Self, String> {
        let secrets = Secrets::of_environment();
        // An error may quote a line of a file.
        Self::load_with(args, secrets.clone()).map_err(|error| secrets.mask_variables(&error))
    }

    fn load_with(args: &CheckAppArgs, secrets: Secrets) -> Result<Self, String> {
        let Sources { file, has_file, mut operations, recording } = sources(args, &secrets)?;
        let replayed = args.replay.as_ref().and_then(|it| it.operations.as_ref());
        if recording.is_none() {
            select(&mut operations, replayed.map_or(&args.only[..], |names| &names[..]))?;
        }
        if args.replay.is_some() && replayed.is_none() && operations.len() > 1 {
            return Err("this --replay value names no operation. Select one with --only".to_owned());
        }
        for operation in &mut operations {
            operation.prepare = args.prepare.clone().or(operation.prepare.take());
            operation.is_idempotent |= args.idempotent;
        }
        let command =
            |flag: &Option<OsString>, key: Option<String>| flag.clone().or(key.map(Into::into));
        let serve = command(&args.serve, file.serve);
        if serve.is_none() && operations.iter().any(|it| matches!(it.action, Action::Request(_))) {
            return Err(format!(
                "an operation has a `request`, but {NAME} has no `serve`. Add the command that runs \
                 your application on $PORT, above the first table"
            ));
        }
        let files = [&file.files[..], &args.files].concat();
        let jobs = file.jobs.filter(|_| !args.given.has("jobs")).unwrap_or(args.jobs);
        let has_capped_jobs = jobs == Jobs::Auto && !files.is_empty();
        let jobs = if has_capped_jobs { 1 } else { jobs.count() };
        if recording.is_some() && serve.is_none() {
            return Err(format!(
                "a recording needs the command that runs your application on $PORT. Pass --serve, or add `serve` to {NAME}"
            ));
        }
        if jobs > 1 && !files.is_empty() {
            return Err("jobs would share the folders of `files`. Pass --jobs 1".to_owned());
        }

        let replies = file.stub_replies.into_iter().map(|it| it.0);
        let db_server = args.db_server.as_deref().filter(|it| !it.is_empty());
        let db_server = db_server.map(ServerUrl::parse).transpose()?;
        let named_db = args.given.has("db").then_some(args.db).or(file.db.map(|db| db.0));
        let server_db = db_server.as_ref().map(|it| it.dialect.into());
        if let Some((named, server)) = named_db.zip(server_db).filter(|(one, other)| one != other) {
            return Err(format!(
                "--db-server is {server}, but `db` is {named}. Change one of them"
            ));
        }
        let db = named_db.or(server_db).unwrap_or(args.db);
        let is_other = |setup: &OsString| file.setup.as_ref().is_some_and(|own| **own != **setup);
        let has_other_setup = args.setup.as_ref().is_some_and(is_other);
        let setup = command(&args.setup, file.setup);
        if setup.is_none() && db.is_sql() {
            let hint = "the command that creates your tables and seed data";
            return Err(match has_file {
                true => format!("{NAME} has no `setup`. Add {hint}, above the first table"),
                false => format!("--db {db} needs --setup, {hint}"),
            });
        }
        let mut invariants = file.invariants;
        // They are queries of the database that the flag has replaced.
        if args.is_single_command() && args.given.has("db") && !db.is_sql() {
            invariants.clear();
        }
        invariants.extend_from_slice(&args.invariant);
        if !invariants.is_empty() && !db.is_sql() {
            return Err("an invariant is an SQL query, but `db` is redis. Remove it".to_owned());
        }

        let redis_port = args.redis_port.or(file.redis_port.map(u16::from));
        let isolation = match args.isolation.resolve(file.isolate)? {
            Isolation::Default if redis_port.is_some() => Isolation::Required,
            isolation => isolation,
        };
        let ports = file.allow_ports.into_iter().map(u16::from);
        let allowed_ports = ports.chain(args.isolation.allow_port.iter().copied()).collect();
        if let Some(port) = redis_port {
            check_redis_port(port, isolation, &allowed_ports)?;
        }

        if let Some(url) = &db_server {
            secrets.add_login(&url.user, &url.password);
        }
        Ok(Self {
            db,
            db_server,
            secrets,
            isolation,
            allowed_ports,
            redis_port,
            setup,
            setup_inputs: file.setup_inputs.into_iter().map(|it| it.0).collect(),
            serve,
            worker: command(&args.worker, file.worker),
            operations: if recording.is_some() { OnceLock::new() } else { operations.into() },
            files,
            overlay: args.overlay.then_some(true).or(file.overlay),
            ignore: [&file.ignore[..], &args.ignore].concat(),
            invariants,
            stub_replies: args.stub_reply.iter().cloned().chain(replies).collect(),
            is_strict: args.strict || file.strict,
            has_hooks: !args.no_hooks,
            allowed: file.allow.iter().map(|it| it.0).chain(args.allow.iter().copied()).collect(),
            required: file
                .require
                .iter()
                .map(|it| it.0)
                .chain(args.require.iter().copied())
                .collect(),
            accepted: accepted::read()?,
            accepts_all: args.accept,
            is_filtered: !args.only.is_empty() || args.replay.is_some() || recording.is_some(),
            shows_details: args.details,
            replay: args.replay.clone().filter(|_| recording.is_none()),
            budget: Budget {
                schedules: args.budget.into(),
                covers_single_pauses: !args.given.has("budget"),
            },
            time: args.time.map_or(recording.as_ref().map(|_| waits::SWEEP), |limit| limit.0),
            recording,
            jobs,
            shard: args.shard.unwrap_or(Shard::WHOLE),
            patience: args.patience,
            runs_file: args.save_runs.clone(),
            file: file.summary,
            has_capped_jobs,
            has_other_setup,
        })
    }

    pub(crate) fn operations(&self) -> &[Operation] {
        self.operations.get().map_or(&[], Vec::as_slice)
    }

    /// Makes the recorded requests the operations.
    pub(crate) fn set_operations(&self, operations: Vec<Operation>) -> &[Operation] {
        self.operations.get_or_init(|| operations)
    }

    /// Whether a person makes the recording, and so must see its notices.
    #[must_use]
    pub fn is_recorded_by_hand(&self) -> bool {
        self.recording.as_ref().is_some_and(|recording| recording.client.is_none())
    }

    /// What rules out a cached seed. A seed lacks the user's server, the folders of `files`, and the
    /// address of a recording, which a setup may store.
    pub(crate) fn seed_cache_obstacle(&self) -> Option<&'static str> {
        let has_random_port = self.recording.as_ref().is_some_and(|it| it.port.is_none());
        let obstacles = [
            (!self.db.is_sql(), "without an SQL database"),
            (self.db_server.is_some(), "with --db-server or LOCKLAB_DB_SERVER"),
            (!self.files.is_empty(), "with `files`"),
            (self.has_other_setup, "with another command in --setup"),
            (has_random_port, "in a recording without --record-port"),
        ];
        obstacles.into_iter().find_map(|(applies, obstacle)| applies.then_some(obstacle))
    }

    pub(crate) fn accepted_entry(&self, finding: &Fingerprint) -> Option<&AcceptedEntry> {
        self.accepted.findings.iter().find(|entry| entry.matches(finding, &self.secrets))
    }

    /// How long the experiments on Redis locks may take, after `time`.
    pub(crate) fn lock_time(&self) -> Duration {
        if self.required.is_empty() {
            self.time.unwrap_or(waits::LOCKS_MAX).clamp(waits::LOCKS_MIN, waits::LOCKS_MAX)
        } else {
            waits::REQUIRED_LOCKS
        }
    }

    pub(crate) fn severity(&self, verdict: Verdict) -> Severity {
        verdict.severity(self.is_strict, &self.allowed)
    }
}

fn check_redis_port(
    port: u16,
    isolation: Isolation,
    allowed: &BTreeSet<u16>,
) -> Result<(), String> {
    if isolation == Isolation::Off {
        return Err(format!(
            "--redis-port and `redis-port` need isolation, or your commands would reach your real \
             Redis at port {port}. Pass --isolate, or remove the option and use REDIS_URL"
        ));
    }
    if allowed.contains(&port) {
        return Err(format!(
            "port {port} cannot lead both to Locklab's Redis (--redis-port) and to your own \
             server. Remove it from --allow-port and `allow-ports`"
        ));
    }
    Ok(())
}

/// Where the operations come from.
struct Sources {
    file: ProjectFile,
    has_file: bool,
    operations: Vec<Operation>,
    recording: Option<RecordingSettings>,
}

fn sources(args: &CheckAppArgs, secrets: &Secrets) -> Result<Sources, String> {
    let command = Some(args.command.clone()).filter(|words| !words.is_empty());
    let read = toml_file::read()?;
    let has_file = read.is_some();
    let (mut file, mut operations) = read.unwrap_or_default();
    if args.is_single_command() {
        operations.clear();
        file.serve = None;
        file.worker = None;
        file.record = None;
    }
    if args.record || operations.is_empty() && file.record.is_some() {
        if !has_file && args.setup.is_none() && args.db.is_sql() {
            return Err(format!(
                "there is no {NAME} in this folder. Run `locklab check-app --init` to write it, or pass --setup 'CMD' and --serve 'CMD'"
            ));
        }
        let client = command
            .or_else(|| Some(vec!["/bin/sh".into(), "-c".into(), file.record.clone()?.into()]));
        if args.lockstep && client.is_none() {
            return Err(
                "--lockstep needs a client that it can run twice. Put its command after --"
                    .to_owned(),
            );
        }
        let only = args.only.iter().map(|route| route.trim().to_owned()).collect();
        let recording = RecordingSettings {
            client,
            port: args.record_port,
            is_lockstep: args.lockstep,
            checks_every_pair: args.every_pair,
            only,
            skips_operations: !operations.is_empty(),
            secrets: secrets.clone(),
        };
        return Ok(Sources { file, has_file, operations: Vec::new(), recording: Some(recording) });
    }
    if args.lockstep || args.record_port.is_some() {
        return Err(
            "--lockstep and --record-port apply only to a recording. Add --record".to_owned()
        );
    }
    operations.extend(command.map(|words| Operation::new(None, Action::Program(words))));
    match (operations.is_empty(), has_file) {
        (false, _) => Ok(Sources { file, has_file, operations, recording: None }),
        (true, true) => Err(format!(
            "{NAME} has no operation. Pass --record to use your application in a browser, or add a table such as [operations.pay], with the key `request` or `run`"
        )),
        (true, false) => Err(format!(
            "there is no {NAME} in this folder, and no command. Run `locklab check-app --init` to write that file, or pass --setup 'CMD' -- COMMAND"
        )),
    }
}

/// Keeps the operations with these names, or all if there are none.
fn select(operations: &mut Vec<Operation>, names: &[String]) -> Result<(), String> {
    let known: Vec<&str> = operations.iter().filter_map(|it| it.name.as_deref()).collect();
    match names.iter().find(|name| !known.contains(&name.trim())) {
        Some(name) if known.is_empty() => {
            return Err(format!("`{name}` is an operation of {NAME}. Omit the command after --"));
        }
        Some(name) => {
            return Err(format!("{NAME} has no operation `{name}`, only {}", known.join(", ")));
        }
        None => {}
    }
    let is_named =
        |it: &Operation| names.iter().any(|name| Some(name.trim()) == it.name.as_deref());
    operations.retain(|it| names.is_empty() || is_named(it));
    Ok(())
}

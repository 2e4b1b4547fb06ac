//! What to check and how: `locklab.toml`, overridden by the flags.

use std::{collections::BTreeSet, ffi::OsString, path::PathBuf, sync::Arc};

use tokio::time::Duration;

use crate::app::{
    judge::verdict::{Severity, Verdict},
    project::{
        accepted::{self, AcceptedEntry, Fingerprint},
        cli_flags::CheckAppArgs,
        operation::{Action, Operation},
        server_url::ServerUrl,
        toml_file::{self, NAME, ProjectFile},
    },
    proxy::stub::StubReply,
    run::replay_flag::Replay,
    search::explorer::{Budget, Shard},
    statement::dialect::Dialect,
    testbed::isolation::Isolation,
};

/// The application, its operations, and the limits of the search.
#[derive(Debug)]
pub struct Project {
    pub(crate) db: Dialect,
    pub(crate) db_server: Option<ServerUrl>,
    pub(crate) isolation: Isolation,
    pub(crate) allowed_ports: BTreeSet<u16>,
    pub(crate) setup: OsString,
    pub(crate) setup_inputs: Vec<glob::Pattern>,
    pub(crate) serve: Option<OsString>,
    pub(crate) worker: Option<OsString>,
    operations: Vec<Operation>,
    pub(crate) ignore: Vec<String>,
    pub(crate) invariants: Vec<String>,
    pub(crate) stub_replies: Arc<[StubReply]>,
    pub(crate) is_strict: bool,
    pub(crate) allowed: Vec<Verdict>,
    pub(crate) accepted: Vec<AcceptedEntry>,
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
}

impl Project {
    /// Reads `locklab.toml`, unless `args` has a command.
    ///
    /// # Errors
    /// The file is missing or invalid, or does not fit the flags. The text says how, for the user.
    pub fn load(args: &CheckAppArgs) -> Result<Self, String> {
        let (file, mut operations) = if args.command.is_empty() {
            toml_file::read()?
        } else {
            let action = Action::Program(args.command.clone());
            let operation = Operation {
                name: None,
                action,
                prepare: None,
                is_idempotent: false,
                success: None,
            };
            (ProjectFile::default(), vec![operation])
        };
        let replayed = args.replay.as_ref().and_then(|it| it.operations.as_ref());
        select(&mut operations, replayed.map_or(&args.only[..], |it| &it[..]))?;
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
        let setup = command(&args.setup, file.setup).ok_or(format!(
            "{NAME} has no `setup`. Add the command that creates your tables and seed data, above \
             the first table"
        ))?;
        let replies = file.stub_replies.into_iter().map(|it| it.0);
        let db_server = args.db_server.as_deref().filter(|it| !it.is_empty());
        let db_server = db_server.map(ServerUrl::parse).transpose()?;
        let named_db = args.given.has("db").then_some(args.db).or(file.db);
        let server_db = db_server.as_ref().map(|it| it.dialect);
        if let Some((named, server)) = named_db.zip(server_db).filter(|(one, other)| one != other) {
            return Err(format!(
                "--db-server is {server}, but `db` is {named}. Change one of them"
            ));
        }
        let isolation = match file.isolate {
            _ if args.no_isolate => Isolation::Off,
            _ if args.isolate => Isolation::Required,
            Some(true) => Isolation::Required,
            None if args.command.is_empty() => Isolation::Preferred,
            Some(false) | None => Isolation::Off,
        };
        let ports = file.allow_ports.into_iter().map(u16::from);
        Ok(Self {
            db: named_db.or(server_db).unwrap_or(args.db),
            db_server,
            isolation,
            allowed_ports: ports.chain(args.allow_port.iter().copied()).collect(),
            setup,
            setup_inputs: file.setup_inputs.into_iter().map(|it| it.0).collect(),
            serve,
            worker: command(&args.worker, file.worker),
            operations,
            ignore: [&file.ignore[..], &args.ignore].concat(),
            invariants: [&file.invariants[..], &args.invariant].concat(),
            stub_replies: args.stub_reply.iter().cloned().chain(replies).collect(),
            is_strict: args.strict || file.strict,
            allowed: [&file.allow[..], &args.allow].concat(),
            accepted: accepted::read()?,
            accepts_all: args.accept,
            is_filtered: !args.only.is_empty() || args.replay.is_some(),
            shows_details: args.details,
            replay: args.replay.clone(),
            budget: Budget {
                schedules: args.budget.into(),
                covers_single_pauses: !args.given.has("budget"),
            },
            time: args.time,
            jobs: file.jobs.filter(|_| !args.given.has("jobs")).unwrap_or(args.jobs).into(),
            shard: args.shard.unwrap_or(Shard::WHOLE),
            patience: args.patience,
            runs_file: args.save_runs.clone(),
        })
    }

    pub(crate) fn operations(&self) -> &[Operation] {
        &self.operations
    }

    pub(crate) fn accepted_entry(&self, finding: &Fingerprint) -> Option<&AcceptedEntry> {
        self.accepted.iter().find(|entry| entry.fingerprint.covers(finding))
    }

    pub(crate) fn severity(&self, verdict: Verdict) -> Severity {
        verdict.severity(self.is_strict, &self.allowed)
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

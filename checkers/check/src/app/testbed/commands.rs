//! Starts the user's commands: the setup, the application, the workers and the operations.

use std::{
    cell::Cell,
    ffi::{OsStr, OsString},
    mem,
    path::PathBuf,
    process::ExitStatus,
};

use tokio::time::{self, Duration};

use crate::{
    app::{
        project::settings::Project,
        proxy::{gate::Gate, redis_port::RedisRouter},
        testbed::{
            context::Context,
            environment::{Addresses, Environment, REMOVED},
            hooks::{Hooks, TraceId},
            output_excerpt::excerpt,
            refusal_hints::{self, Login},
            temp_folder::TempFolder,
        },
        waits,
    },
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive},
        isolation,
        process_group::Process,
        text::shorten,
    },
};

/// Rails and its configuration of Puma read this variable.
const PIDFILE: &str = "PIDFILE";

/// What the variables of one command say.
#[derive(Clone)]
pub(crate) struct Identity {
    pub at: Addresses,
    pub buyer: u8,
    /// The last line of the output of `prepare`.
    pub token: Option<String>,
}

pub(crate) struct Commands<'a> {
    pub project: &'a Project,
    pub environment: Environment,
    pub gate: Gate,
    pub redis_router: &'a RedisRouter,
    /// Has the pid files, which a killed server cannot remove itself.
    pub pid_folder: Option<TempFolder>,
    /// Replaces `TMPDIR`.
    pub temp_folder: Option<PathBuf>,
    /// `None` until a finding needs its source lines.
    pub hooks: Option<&'a Hooks>,
    pub trace_id: TraceId,
    /// The number of logins to the test database when the latest command started.
    pub earlier_logins: Cell<usize>,
}

impl Commands<'_> {
    pub(crate) fn spawn(&self, command: &[OsString], identity: &Identity) -> Fallible<Process> {
        let mut variables = self.environment.variables(identity.at, identity.buyer);
        variables.extend(identity.token.clone().map(|token| ("TOKEN".to_owned(), token)));
        variables.extend(self.hooks.iter().flat_map(|hooks| hooks.variables(self.trace_id)));
        variables.extend(
            self.temp_folder
                .iter()
                .map(|it| ("TMPDIR".to_owned(), it.to_string_lossy().into_owned())),
        );
        if let Some(folder) = &self.pid_folder {
            let file = folder.path().join(format!("{}.pid", identity.at.app.port()));
            variables.push((PIDFILE.to_owned(), file.to_string_lossy().into_owned()));
        }
        self.earlier_logins.set(self.gate.borrow().logins);
        let gate = self.gate.clone();
        let on_exit = move || gate.notify();
        let spawn = || Process::spawn_without(command, &variables, &REMOVED, on_exit);
        self.redis_router.add_command(identity.at.redis, spawn).map_err(|error| {
            Inconclusive::new(format!(
                "cannot start {}: {error}. Check its path, and that it is executable",
                command[0].display()
            ))
        })
    }

    pub(crate) fn spawn_shell(&self, script: &OsStr, identity: &Identity) -> Fallible<Process> {
        self.spawn(&["/bin/sh".into(), "-c".into(), script.to_owned()], identity)
    }

    /// Runs the setup to its end. Nothing else may run unless it has used the SQL server, if any.
    pub(crate) async fn run_setup(&self, at: Addresses, context: &Context<'_>) -> Fallible<()> {
        let Some(script) = &self.project.setup else { return Ok(()) };
        let setup = self.spawn_shell(script, &Identity { at, buyer: 1, token: None })?;
        let limit = waits::SETUP.max(self.project.patience);
        let show_latest_line = || {
            let output = self
                .project
                .secrets
                .mask_output(&setup.output_since(setup.output_length().saturating_sub(8 << 10)));
            if let Some(line) = output.rsplit(['\n', '\r']).find(|line| !line.trim().is_empty()) {
                context.progress(format!(
                    "Running the setup: {}",
                    shorten(&excerpt(line.trim()), 100)
                ));
            }
        };
        let has_exited = announcing_refusals(
            context,
            with_ticks(self.await_exit(&setup, limit), show_latest_line),
        )
        .await;
        // Its exit may be noticed before its last lines.
        setup.streams().await;
        context.files.borrow_mut().check_outputs([setup.output()])?;
        let has_logged_in = self.gate.borrow().logins > 0 || !self.project.db.is_sql();
        let mut reason = match setup.status().filter(|_| has_exited) {
            Some(status) if status.success() && has_logged_in => return Ok(()),
            Some(status) if status.success() => "the setup command never connected to the test \
                database, so Locklab ran nothing else. If it connected to another database, it may \
                have changed that one. Make it use DATABASE_URL, or DB_HOST and DB_PORT. To start \
                from an empty database, let it only connect. If your application has only Redis, \
                pass --db redis"
                .to_owned(),
            Some(status) => format!("the setup command failed ({status})"),
            None => format!(
                "the setup command did not end in {}. If it is only slow, raise --patience above \
                 that. Start servers with --serve",
                seconds(limit)
            ),
        };
        if let Some(cause) = setup.status().and_then(shell_failure) {
            reason += &format!(". {cause}");
        } else if setup.status().is_some_and(|it| !it.success()) && !has_logged_in {
            reason += ", and never logged in to the test database. If it failed to connect, check \
                that it uses DATABASE_URL, and that --db names its database";
        }
        Err(self.explain(&reason, &[("setup", &setup)]).await)
    }

    pub(crate) async fn await_exit(&self, process: &Process, timeout: Duration) -> bool {
        let mut changes = self.gate.subscribe();
        let exit = time::timeout(timeout, changes.wait_for(|_| process.status().is_some()));
        exit.await.map_err(|_| waits::missed(timeout)).is_ok()
    }

    /// Adds what the proxies saw, and the output of these programs, to the reason for a failure.
    pub(crate) async fn explain(
        &self,
        reason: &str,
        programs: &[(&str, &Process)],
    ) -> Inconclusive {
        // Their last output may still be in the pipe.
        time::sleep(waits::OUTPUT).await;
        let mut text = format!("{reason}.");
        let traffic = self.gate.borrow();
        if let Some(violation) = traffic.violation.as_ref().filter(|it| *it != reason) {
            text += &format!("\nBefore that, {violation}.");
        }
        if traffic.has_refused_plaintext {
            text += "\nA client seems to require TLS, which the test database does not offer. \
                Turn TLS off for this check: for example, with sslmode=disable or --skip-ssl.";
        }
        if traffic.lacks_redis_password {
            text += "\nRedis answered NOAUTH. Make the client use REDIS_URL or REDIS_PASSWORD, or \
                     turn isolation on with --isolate: Redis then needs no password.";
        }
        let has_logged_in = traffic.logins > self.earlier_logins.get() || !self.project.db.is_sql();
        let login = if has_logged_in { Login::Seen } else { Login::Unknown };
        let lookup = isolation::has_refused_datagram().then(|| refusal_hints::lookup(login));
        text.extend(
            refusal_hints::refusals(self.project)
                .map(|it| format!("Isolation refused {it}"))
                .or(lookup)
                .map(|it| format!("\n{it}.")),
        );
        // Only an overlay has a temporary folder of its own.
        let has_mounts = isolation::is_active() && self.temp_folder.is_none();
        if has_mounts && !self.project.files.is_empty() {
            text += "\nEach folder of `files` is a mount point. If your code removes one, or renames \
                a file into it, set `overlay = true` in locklab.toml, or pass --overlay.";
        }
        text.extend(programs.iter().map(|(name, process)| self.output(name, process, 0)));
        Inconclusive::new(text)
    }

    /// What a program has printed from `offset` on, as the end of a message.
    pub(crate) fn output(&self, name: &str, process: &Process, offset: usize) -> String {
        // Colors go first, because one within a secret would hide it from the mask.
        let plain = anstream::adapter::strip_str(&process.output_since(offset)).to_string();
        match excerpt(&self.project.secrets.mask_output(&plain)) {
            output if output.is_empty() => output,
            output => format!("\nOutput of the {name}:\n  {}", output.replace('\n', "\n  ")),
        }
    }
}

/// The cause, if a shell's exit code says that it could not start a program.
fn shell_failure(status: ExitStatus) -> Option<&'static str> {
    match status.code()? {
        126 => Some("One of its programs is not executable. Check its permissions"),
        127 => Some("One of its programs was not found. Install it, or correct its path"),
        _ => None,
    }
}

/// What to do about an application or a worker that has exited while it started.
pub(super) fn advice_on_exit(process: &Process, status: ExitStatus) -> &'static str {
    let output = process.output().to_lowercase();
    match shell_failure(status) {
        Some(cause) => cause,
        None if status.success() => "Its command must stay in the foreground",
        None if output.contains("already") || output.contains("eaddrinuse") => {
            "Its command runs twice, so each copy needs its own port and pid file: use $PORT"
        }
        None if output.is_empty() => {
            "It printed nothing. Run its command alone to see why it fails"
        }
        None => "Its output has the cause",
    }
}

/// Tells of refused connections during `work`, which may retry them for minutes.
pub(crate) async fn announcing_refusals<T>(
    context: &Context<'_>,
    work: impl Future<Output = T>,
) -> T {
    let mut earlier = None;
    with_ticks(work, || {
        // A port that accepts by the next tick was only starting.
        if let Some(refused) = mem::replace(&mut earlier, refusal_hints::refusals(context.project))
            .filter(|refused| Some(refused) == earlier.as_ref())
        {
            context.notify_once(&format!("Isolation refused {refused}."));
        }
    })
    .await
}

async fn with_ticks<T>(work: impl Future<Output = T>, mut tick: impl FnMut()) -> T {
    let mut work = Box::pin(work);
    loop {
        match time::timeout(waits::NOTICE_TICK, &mut work).await {
            Ok(result) => return result,
            Err(_) => tick(),
        }
    }
}

/// A temporary folder, if the command of the application or the worker asks for a pid file.
pub(super) fn pid_folder(project: &Project) -> Fallible<Option<TempFolder>> {
    let mut commands = project.serve.iter().chain(&project.worker);
    let is_wanted = commands.any(|command| command.to_string_lossy().contains(PIDFILE));
    let create = || tempfile::TempDir::with_prefix("locklab-pids-").and_then(TempFolder::new);
    Ok(is_wanted.then(create).transpose()?)
}

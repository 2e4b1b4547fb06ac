//! Parses the command line, builds the Tokio runtime, and dispatches the subcommand.

use std::{
    env,
    io::{self, IsTerminal, Write},
    process::ExitCode,
    thread,
};

use clap::Subcommand;
use parking_lot::Mutex;
use tokio::{
    runtime::{Builder, Runtime},
    time::{self, Duration},
};
use tokio_util::sync::CancellationToken;
use tracing::Level;

use crate::checkers::{
    check::{self, CheckCommand},
    check_app::{self, CheckAppCommand},
};
use locklab_cli::{CommandLine, Config, EXIT_FAILURE, EXIT_USAGE, LabCommand, LogFormat};
use locklab_lab::{http_client, latency};
use locklab_locks::wait::precise_timer;
use locklab_proc::revision;
use locklab_scenarios::ScenarioError;
use locklab_server::{manual_page, run_server, server::ServerError, signals::Signals, telemetry};

/// The shutdown timeout for blocking threads, such as DNS lookups and terminal prompts.
const RUNTIME_SHUTDOWN_TIMEOUT: Duration = Duration::from_millis(500);
/// How often a server returns free memory to the operating system.
const COLLECT_INTERVAL: Duration = Duration::from_secs(5);

/// Every command of the program.
#[derive(Subcommand)]
#[allow(clippy::large_enum_variant, reason = "a process has one")]
enum Command {
    #[command(flatten)]
    Lab(LabCommand),
    #[command(display_order = 1)]
    #[command(mut_arg("quiet", |it| it.help("Print only the results that affect the exit code")))]
    Check(CheckCommand),
    #[command(display_order = 1)]
    #[command(mut_arg("quiet", |it| it.help("Print only the verdict")))]
    CheckApp(CheckAppCommand),
}

impl Command {
    fn as_lab(&mut self) -> Option<&mut LabCommand> {
        match self {
            Self::Lab(command) => Some(command),
            Self::Check(_) | Self::CheckApp(_) => None,
        }
    }
}

/// Parses the command line, runs the command, and returns the exit code.
///
/// The runtime is made here and not in `main.rs`, because generic code is compiled where futures
/// are polled: the binary would compile most of the library a second time.
pub fn run() -> ExitCode {
    revision::set(env!("LOCKLAB_REVISION"));
    locklab_report::html::set_manual(manual_page);
    // The programs under test inherit the environment, and may need variables such as PGHOST.
    let is_check =
        env::args_os().nth(1).is_some_and(|arg| arg == check::NAME || arg == check_app::NAME);
    let reexec = if is_check { Ok(()) } else { locklab_cli::reexec_with_clean_env() };
    if let Err(error) = locklab_cli::check_threads() {
        writeln!(io::stderr(), "locklab: {error}").ok();
        return EXIT_USAGE.into();
    }
    let CommandLine { config, command } = match CommandLine::read(Command::as_lab) {
        Ok(parsed) => parsed,
        Err(clap_error) => {
            clap_error.print().ok();
            return if clap_error.use_stderr() { EXIT_USAGE.into() } else { ExitCode::SUCCESS };
        }
    };

    let command = command.unwrap_or(Command::Lab(LabCommand::Serve));
    let reexec = match &command {
        Command::Lab(_) => reexec.and_then(|()| locklab_cli::reexec_without_system_cas(&config)),
        Command::Check(_) | Command::CheckApp(_) => reexec,
    };
    let isolated = match &command {
        Command::Lab(_) => Ok(()),
        Command::Check(args) => check::isolate(args),
        Command::CheckApp(args) => check_app::isolate(args),
    };
    if let Err(code) = isolated {
        return code.into();
    }
    let runtime =
        reexec.and_then(|()| check_thread_limit()).and_then(|()| runtime(&command, &config));
    let runtime = match runtime {
        Ok(runtime) => runtime,
        Err(error) => {
            writeln!(io::stderr(), "locklab: {error}. Check the current user's resource limits")
                .ok();
            return EXIT_FAILURE.into();
        }
    };
    let code = runtime.block_on(run_command(&command, &config));
    runtime.shutdown_timeout(RUNTIME_SHUTDOWN_TIMEOUT);
    code
}

/// The definition of the command line, with every subcommand.
#[must_use]
pub fn command_line() -> clap::Command {
    CommandLine::<Command>::command_line()
}

/// The minimum number of threads: runtime workers, and blocking threads for file I/O.
const THREADS: usize = 8;

/// Checks that this user may spawn a few more threads. Otherwise, tokio would panic later without
/// naming the cause.
fn check_thread_limit() -> io::Result<()> {
    let gate = Mutex::new(());
    thread::scope(|scope| {
        // The gate keeps all threads alive at the same time.
        let _closed = gate.lock();
        (0..THREADS).try_for_each(|_| {
            thread::Builder::new().spawn_scoped(scope, || drop(gate.lock())).map(drop)
        })
    })
    .map_err(|error| {
        let limits = "`ulimit -u`, systemd's TasksMax, or the container's pids limit";
        io::Error::other(format!(
            "cannot start more threads: {error}. The thread limit comes from {limits}"
        ))
    })
}

/// How long a scenario may take to show its results after a signal has stopped it. Another signal
/// ends it at once.
const REPORT_TIMEOUT: Duration = Duration::from_secs(5);
/// `check-app` also stops the user's applications, and may have hundreds of pairs to report.
const APP_REPORT_TIMEOUT: Duration = Duration::from_secs(60);

/// Builds the Tokio runtime for the command.
fn runtime(command: &Command, config: &Config) -> io::Result<Runtime> {
    let workers = usize::from(config.workers);
    match command {
        // Buyers of a scenario race each other on all cores.
        Command::Lab(LabCommand::Scenario(_)) => Runtime::new(),
        // A single thread lets all ready purchases queue their commands, which are then pipelined
        // in one write. With several threads, each command is its own write, which also costs the
        // backend. Slow work runs on the blocking pool.
        _ if workers == 1 => Builder::new_current_thread().enable_all().build(),
        _ => Builder::new_multi_thread().worker_threads(workers).enable_all().build(),
    }
}

async fn run_command(command: &Command, config: &Config) -> ExitCode {
    precise_timer::start();
    let result = match command {
        Command::Lab(LabCommand::Serve) => match latency::check(config) {
            Ok(()) => serve(run_server(config, None)).await,
            Err(message) => Err((message, EXIT_USAGE)),
        },
        Command::Lab(LabCommand::Member(args)) => serve(run_server(config, Some(args))).await,
        Command::Check(args) => {
            run_scenario(config, REPORT_TIMEOUT, async |config| check::run(config, args).await)
                .await
        }
        Command::CheckApp(args) => {
            let run = async |config: &Config| check_app::run(config, args).await;
            run_scenario(config, APP_REPORT_TIMEOUT, run).await
        }
        Command::Lab(LabCommand::Scenario(requested)) => {
            let run = async |config: &Config| locklab_scenarios::run(config, requested).await;
            run_scenario(config, REPORT_TIMEOUT, run).await
        }
        Command::Lab(LabCommand::Completions(args)) => {
            command_exit(print(&args.script(&command_line())))
        }
        Command::Lab(LabCommand::Man(args)) => {
            command_exit(args.write(&command_line()).and_then(|page| print(&page)))
        }
        Command::Lab(LabCommand::Healthcheck) => {
            command_exit(http_client::check(config.listen).await)
        }
    };

    let code = result.unwrap_or_else(|(message, code)| {
        // A JSON log should also contain the reason for the exit.
        if config.log_format == LogFormat::Json && tracing::enabled!(Level::ERROR) {
            tracing::error!("{message}");
        } else {
            writeln!(io::stderr(), "locklab: {message}").ok();
        }
        code
    });
    code.into()
}

/// Runs a scenario. On a signal, it reports its results so far and stops its processes and servers.
async fn run_scenario(
    config: &Config,
    timeout: Duration,
    run: impl AsyncFnOnce(&Config) -> Result<u8, ScenarioError>,
) -> Result<u8, (String, u8)> {
    telemetry::start_log(config).map_err(|error| (error.to_string(), EXIT_USAGE))?;
    let signals = Signals::listen().map_err(|error| (error.to_string(), EXIT_FAILURE))?;
    let mut config = config.clone();
    config.stop = CancellationToken::new();
    // The scenario learns of the signal only after the hint, so it cannot finish without it.
    let stop = config.stop.clone();
    let report_timeout = async {
        signals.first.cancelled().await;
        // On a terminal, the cursor may be at the end of the progress line.
        let prefix = if io::stderr().is_terminal() { "\n" } else { "" };
        let notice = "stopping with partial results. To exit immediately, send the signal again";
        writeln!(io::stderr(), "{prefix}locklab: {notice}").ok();
        stop.cancel();
        time::sleep(timeout).await;
    };
    let result = tokio::select! {
        biased;
        () = report_timeout => None,
        result = run(&config) => Some(result),
    };
    match result {
        Some(result) if !signals.first.is_cancelled() => {
            result.map_err(|error| (error.to_string(), error.exit()))
        }
        _ => {
            locklab_embedded::end_all().await;
            Ok(signals.exit())
        }
    }
}

async fn serve(server: impl Future<Output = Result<(), ServerError>>) -> Result<u8, (String, u8)> {
    tokio::spawn(return_free_memory());
    server.await.map(|()| 0).map_err(|error| (error.to_string(), error.exit()))
}

/// The allocator returns memory only while it is in use, so an idle server would keep that of its
/// last burst.
async fn return_free_memory() {
    loop {
        tokio::time::sleep(COLLECT_INTERVAL).await;
        mimalloc::collect(false);
    }
}

/// The result of a command that can only fail in one way.
fn command_exit(result: Result<(), impl ToString>) -> Result<u8, (String, u8)> {
    result.map(|()| 0).map_err(|error| (error.to_string(), EXIT_FAILURE))
}

/// Writes to standard output. It is not an error if the reader stops early, as `head` does.
fn print(text: &[u8]) -> io::Result<()> {
    let mut out = io::stdout().lock();
    match out.write_all(text).and_then(|()| out.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error),
        _ => Ok(()),
    }
}

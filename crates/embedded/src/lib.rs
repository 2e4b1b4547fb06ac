//! Embedded servers: real backends that Locklab runs as child processes, and stops when it exits.
//!
//! A small reaper shell stops each server, however this process exits. Dropping the future of a
//! function that starts servers stops those already started.

mod account;
pub mod clean_env;
pub mod cluster;
#[cfg(feature = "etcd")]
pub mod etcd;
pub mod fake_clock;
pub mod locklab;
pub mod mysql;
pub mod pgbouncer;
pub mod postgres;
mod programs;
mod reaper;
pub mod redis;
pub mod sentinel;
pub mod snapshot;
#[cfg(feature = "zookeeper")]
pub mod zookeeper;
#[cfg(feature = "zookeeper")]
mod zookeeper_installation;

use std::{
    fs::{File, Permissions},
    io::{self, Write},
    net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream},
    os::unix::fs::{OpenOptionsExt, PermissionsExt},
    path::PathBuf,
};

use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use tempfile::TempDir;
use tokio::time::{self, Duration, Instant};

pub use self::reaper::end_all;
use self::reaper::{Guard, STOP_TIMEOUT, StopMode};
use locklab_proc as proc;

/// How long a server may take to answer. Most need a second. But on a slow machine, the set-up of
/// MariaDB or the start of three Java servers may take more than a minute.
const START_TIMEOUT: Duration = Duration::from_secs(180);
/// The timeout of one readiness probe.
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);
/// How often a start is tried if another program takes the port that was just found free.
const PORT_TRIES: u32 = 5;
/// Part of every server's error message if another program has its port.
const PORT_TAKEN: &str = "already in use";
/// The longest path that operating systems accept for a socket, in bytes.
const SOCKET_PATH_MAX: usize = 100;
/// The words by which a line of output tells of an error.
const ERROR_KEYWORDS: [&str; 2] = ["error", "exception"];
/// How many output lines are reported: of errors, and from the tail.
const LOG_LINES: usize = 5;

/// Why an embedded server could not be started. No message names a flag: only the caller knows
/// whether an external server can take its place.
#[derive(Debug, thiserror::Error)]
pub enum EmbeddedError {
    /// No program for this kind of server is installed. Explains how to install one.
    #[error("{0}")]
    NotInstalled(&'static str),
    /// The operating system refused to start the program.
    #[error(
        "could not start {program}: {source}. Check that you can run that program yourself, and \
         that the temporary directory has free space"
    )]
    Start {
        /// The program that was to be started.
        program: &'static str,
        /// What the operating system said.
        source: io::Error,
    },
    /// The program ended, or did not answer in time.
    #[error(
        "{program} {} on port {port}, and logged {}. Fix the cause, and try again",
        describe_failure(*has_ended),
        log_or_nothing(log)
    )]
    Silent {
        /// The program that was started.
        program: &'static str,
        /// Whether it exited on its own, rather than taking too long.
        has_ended: bool,
        /// The port on which it should have answered.
        port: u16,
        /// The errors in its output, and its last lines.
        log: String,
    },
}

/// An embedded server. It is ended when this is dropped.
#[derive(Debug)]
pub struct Embedded {
    guard: Guard,
    server: Pid,
    stop_mode: StopMode,
    folder: TempDir,
    address: SocketAddr,
    url: String,
    program: &'static str,
    version: Option<String>,
    /// The password of etcd's `root`, once authentication is enabled.
    #[cfg(feature = "etcd")]
    root_password: std::sync::OnceLock<String>,
}

impl Embedded {
    /// Starts a program that will listen on `address`, with `environment` added to the bare
    /// environment of private programs. Does not wait until it answers.
    async fn spawn(
        environment: impl IntoIterator<Item = (&'static str, String)>,
        program: &'static str,
        address: SocketAddr,
        url: String,
        stop_mode: StopMode,
        folder: TempDir,
        command: &[String],
    ) -> Result<Self, EmbeddedError> {
        let guard = Guard::start(folder.path(), stop_mode, environment, command).await;
        let guard = guard.map_err(|source| EmbeddedError::Start { program, source })?;
        let server = guard.server;
        Ok(Self {
            guard,
            server,
            stop_mode,
            folder,
            address,
            url,
            program,
            version: None,
            #[cfg(feature = "etcd")]
            root_password: std::sync::OnceLock::new(),
        })
    }

    fn with_version(self, version: Option<String>) -> Self {
        Self { version, ..self }
    }

    /// Polls `probe` until the server responds. Stops the server on timeout.
    async fn wait_until_ready(
        self,
        mut probe: impl AsyncFnMut(&Self) -> bool,
    ) -> Result<Self, EmbeddedError> {
        let deadline = Instant::now() + START_TIMEOUT;
        while Instant::now() < deadline && self.guard.is_running() {
            if time::timeout(PROBE_TIMEOUT, probe(&self)).await == Ok(true) {
                return Ok(self);
            }
            time::sleep(Duration::from_millis(10)).await;
        }
        let has_ended = !self.guard.is_running();
        let program = self.program;
        let port = self.address.port();
        let log = relevant_log_lines(&self.log());
        self.stop().await;
        Err(EmbeddedError::Silent { program, has_ended, port, log })
    }

    /// The URL of the server, with its password.
    #[must_use]
    pub fn url(&self) -> String {
        self.url.clone()
    }

    /// The password in the URL; empty if there is none.
    #[must_use]
    pub fn password(&self) -> &str {
        self.url.split([':', '@']).nth(2).unwrap_or_default()
    }

    /// Writes a file with mode 0600 that is deleted with this server, however Locklab ends.
    ///
    /// # Errors
    /// The file exists, or could not be written.
    pub fn write_private_file(&self, name: &str, text: &str) -> io::Result<PathBuf> {
        let path = self.folder.path().join(name);
        let mut file = File::options().write(true).create_new(true).mode(0o600).open(&path)?;
        file.write_all(text.as_bytes())?;
        Ok(path)
    }

    /// The address on which the server listens.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// The name of the program that runs.
    #[must_use]
    pub fn program(&self) -> &'static str {
        self.program
    }

    /// The product and its version, such as `PostgreSQL 18.1`; `None` if it is not known.
    #[must_use]
    pub fn version(&self) -> Option<&str> {
        self.version.as_deref()
    }

    /// The processor time that the server has used so far; `None` if the system does not tell.
    #[must_use]
    pub fn cpu(&self) -> Option<Duration> {
        proc::cpu(self.server)
    }

    /// Sends the server a signal: SIGSTOP stops it, SIGCONT continues it, SIGKILL kills it.
    ///
    /// # Errors
    /// The server no longer runs.
    pub fn signal(&self, signal: Signal) -> Result<(), nix::Error> {
        if self.stop_mode == StopMode::Quit {
            // Postgres has a process for each connection, in process groups of their own. While the
            // server is stopped, it starts no more of them, so that the signal reaches all. Where
            // the operating system does not list child processes, the signal reaches only the
            // server itself, which then takes no new connections.
            signal::kill(self.server, Signal::SIGSTOP)?;
            for process in proc::children(self.server) {
                // An error says that the process has exited on its own.
                signal::kill(process, signal).ok();
            }
        }
        signal::kill(self.server, signal)
    }

    /// Waits until the server has exited. Returns the last lines of its output.
    pub async fn ended(&self) -> String {
        self.guard.ended().await;
        let log = self.log();
        let lines: Vec<&str> = log.lines().collect();
        lines[lines.len().saturating_sub(LOG_LINES)..].join(" | ")
    }

    /// Whether the server should be running: no stop was requested.
    #[must_use]
    pub fn is_wanted(&self) -> bool {
        self.guard.is_wanted()
    }

    fn log(&self) -> String {
        std::fs::read_to_string(self.folder.path().join("log")).unwrap_or_default()
    }

    /// Stops the server, and waits until it is gone, for 5 s at most.
    pub async fn stop(self) {
        self.guard.end();
        if time::timeout(STOP_TIMEOUT, self.ended()).await.is_err() {
            tracing::warn!(pid = self.server.as_raw(), "the embedded server did not stop in time");
        }
    }
}

/// The lines that say why a start has failed: the first errors, whether the port is taken, and the
/// last lines. Some programs print much more after an error: ZooKeeper with a stack trace, and the
/// one that fills the folder of MariaDB with a page of advice.
fn relevant_log_lines(log: &str) -> String {
    let lines: Vec<&str> = log.lines().filter(|line| !line.trim().is_empty()).collect();
    let last = lines.len().saturating_sub(LOG_LINES);
    let mut errors = 0;
    let relevant = lines.iter().enumerate().filter(|(number, line)| {
        let line = line.to_lowercase();
        let is_error = ERROR_KEYWORDS.iter().any(|word| line.contains(word));
        errors += usize::from(is_error);
        *number >= last || (is_error && errors <= LOG_LINES) || line.contains(PORT_TAKEN)
    });
    relevant.map(|(_, line)| *line).collect::<Vec<_>>().join(" | ")
}

/// What became of a server that has not answered.
fn describe_failure(has_ended: bool) -> String {
    match has_ended {
        true => "exited before it was ready".to_owned(),
        false => format!("was not ready after {} s", START_TIMEOUT.as_secs()),
    }
}

fn log_or_nothing(log: &str) -> &str {
    if log.is_empty() { "nothing" } else { log }
}

/// Tries a start again if another program has taken the port that was just found free.
async fn on_free_ports<T, F: Future<Output = Result<T, EmbeddedError>>>(
    mut start: impl FnMut() -> F,
) -> Result<T, EmbeddedError> {
    let mut tries = 1;
    loop {
        match start().await {
            Err(EmbeddedError::Silent { log, .. })
                if tries < PORT_TRIES && log.contains(PORT_TAKEN) =>
            {
                tries += 1;
            }
            result => return result,
        }
    }
}

/// 128 unpredictable bits as hexadecimal digits, which need no quoting in URLs, scripts or SQL.
fn random_token() -> String {
    format!("{:032x}", rand::random::<u128>())
}

/// Makes a temporary folder that no other user can open.
fn folder(program: &'static str) -> Result<TempDir, EmbeddedError> {
    let failed = |source| EmbeddedError::Start { program, source };
    let mut folder = tempfile::Builder::new();
    folder.prefix("locklab-").permissions(Permissions::from_mode(0o700)).tempdir().map_err(failed)
}

/// A server may take seconds to listen on its port. A connection in `TIME_WAIT` keeps the kernel from
/// assigning that port again meanwhile, and does not hinder a server that sets `SO_REUSEADDR`.
fn free_address(program: &'static str) -> Result<SocketAddr, EmbeddedError> {
    let reserve = || {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = listener.local_addr()?;
        // Elsewhere, that connection would block a server that runs as another user.
        if cfg!(target_os = "linux") {
            let _client = TcpStream::connect(address)?;
            listener.accept()?.0.shutdown(Shutdown::Both)?;
        }
        Ok(address)
    };
    reserve().map_err(|source| EmbeddedError::Start { program, source })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(target_os = "linux")]
    fn a_free_port_is_not_assigned_again_before_its_server_listens() {
        // Among so many ports that are chosen at random, some are equal.
        let addresses =
            std::collections::BTreeSet::from_iter((0..400).map(|_| free_address("test").unwrap()));
        assert_eq!(addresses.len(), 400);
    }

    /// The fixes differ: one that takes too long may only need a machine with less to do.
    #[tokio::test(start_paused = true)]
    async fn error_distinguishes_timeout_from_exit() {
        for (command, describe_failure) in
            [(["sleep", "0"], "exited"), (["sleep", "60"], "was not ready")]
        {
            let address = free_address("sleep").unwrap();
            let folder = folder("sleep").unwrap();
            let url = String::new();
            let command = command.map(str::to_owned);
            let server =
                Embedded::spawn([], "sleep", address, url, StopMode::Kill, folder, &command).await;
            let server = server.unwrap();
            if describe_failure == "exited" {
                server.ended().await;
            }
            let error = server.wait_until_ready(async |_| false).await.unwrap_err().to_string();
            assert!(error.starts_with(&format!("sleep {describe_failure} ")), "{error}");
        }
    }
}

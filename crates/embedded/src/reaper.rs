//! The reaper: a shell that stops an embedded server when its parent exits.
//!
//! The shell waits for EOF on a pipe from this process. However this process exits, even by `kill
//! -9`, the shell stops the server and removes its directory. This needs neither `unsafe` nor
//! Linux.

use std::{
    io, mem,
    path::Path,
    process::Stdio,
    sync::{Arc, Weak},
};

use futures_util::future::join_all;
use nix::unistd::Pid;
use parking_lot::Mutex;
use tokio::{
    io::{AsyncBufReadExt, BufReader},
    process::{ChildStdin, ChildStdout, Command},
    sync::watch,
    time::{self, Duration},
};

use super::clean_env;

/// How long a server may take to end.
pub(super) const STOP_TIMEOUT: Duration = Duration::from_secs(5);

/// `$0` is the folder, `$1` the script that ends the server, and the rest is the server's command.
///
/// The folder is removed if this process is gone, which the reader of the input notices, or if a
/// scenario has killed the server (status 137). After any other end it stays for as long as the
/// input is open, so that its log can be read: another reader waits for that, while the guard ends.
/// How `$1` ends does not matter, because the server may be gone before its last line. The
/// shell ignores three signals, because the server must not be left alone: the kernel sends HUP to
/// a process group that has lost its parent while one of its members is stopped, PIPE is the result
/// of writing to a process that is gone, and systemd sends TERM to all processes of a service at
/// once, while this process still finishes its purchases.
const GUARD: &str = r#"
trap "" HUP
umask 077
exec 3<&0
end=$1
shift
"$@" >"$0/log" 2>&1 </dev/null 3<&- &
server=$!
trap "" PIPE TERM
echo $server
{ read -r _; trap "exit 0" USR1; eval "$end"; exit 0; } <&3 >/dev/null 2>&1 &
reader=$!
wait $server
status=$?
kill -USR1 $reader 2>/dev/null
if wait $reader || [ $status -eq 137 ]; then
    rm -rf "$0"
else
    { read -r _; rm -rf "$0"; } <&3 >/dev/null 2>&1 &
fi
"#;

/// Starts a server that heeds no TERM, if it leaves its signal mask alone, as Redis does.
const BLOCK_SIGNALS: &str = r#"
env --block-signal=TERM true 2>/dev/null && exec env --block-signal=TERM "$@"
exec "$@"
"#;

/// How a server is ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum StopMode {
    /// With SIGKILL: the server is a single process, and has nothing to clean up.
    Kill,
    /// With SIGQUIT, again and again until the server has ended, because it has to end its own
    /// child processes. During the set-up, the process is still a shell that ignores SIGQUIT, and
    /// ends on SIGTERM. Processes that are stopped must be continued first.
    Quit,
    /// With SIGKILL, once the server has no child processes. During the set-up, it is a shell that
    /// ends its children on SIGTERM. MySQL's own shutdown never ends if its folder is gone.
    KillAfterChildren,
}

impl StopMode {
    /// The script that the guard runs to end the server.
    fn script(self) -> &'static str {
        match self {
            Self::Kill => "kill -KILL $server",
            Self::Quit => {
                r#"
n=0
kill -TERM $server
while kill -QUIT $server && [ $n -lt 600 ]; do
    kill -CONT $(cat /proc/$server/task/$server/children) $server
    n=$((n + 1))
    sleep 0.1
done
kill -KILL $server
"#
            }
            Self::KillAfterChildren => {
                r#"
n=0
kill -TERM $server
while [ -n "$(cat /proc/$server/task/$server/children)" ] && [ $n -lt 600 ]; do
    kill -CONT $server
    n=$((n + 1))
    sleep 0.1
done
kill -KILL $server
"#
            }
        }
    }
}

/// This process's end of the pipe to the guard. The guard acts when it closes.
type StdinHandle = Mutex<Option<ChildStdin>>;

/// The guards that this process has started, each with whether it has ended.
static GUARDS: Mutex<Vec<(Weak<StdinHandle>, watch::Receiver<bool>)>> = Mutex::new(Vec::new());

/// A guard and its server. Both end when this is dropped.
#[derive(Debug)]
pub(super) struct Guard {
    stdin: Arc<StdinHandle>,
    /// Becomes true when the server and its guard have ended.
    ended: watch::Receiver<bool>,
    /// The process id of the server.
    pub(super) server: Pid,
}

impl Guard {
    /// Starts a server with `environment` added to the bare environment of private programs.
    ///
    /// # Cancellation
    /// Dropping the future ends the server.
    pub(super) async fn start(
        folder: &Path,
        stop_mode: StopMode,
        environment: impl IntoIterator<Item = (&'static str, String)>,
        command: &[String],
    ) -> io::Result<Self> {
        let wrapper: &[&str] =
            if stop_mode == StopMode::Kill { &["sh", "-c", BLOCK_SIGNALS, "sh"] } else { &[] };
        let mut guard = Command::from(clean_env::command("sh"))
            .args(["-c", GUARD])
            .arg(folder)
            .arg(stop_mode.script())
            .args(wrapper)
            .args(command)
            .envs(environment)
            // Ctrl-C in a terminal reaches only this process, which finishes its purchases before
            // it ends the server.
            .process_group(0)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()?;
        let stdin = Arc::new(Mutex::new(guard.stdin.take()));
        let stdout = guard.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
        let (sender, ended) = watch::channel(false);
        {
            let mut all = GUARDS.lock();
            all.retain(|(_, ended)| !*ended.borrow());
            all.push((Arc::downgrade(&stdin), ended.clone()));
        }
        tokio::spawn(async move {
            guard.wait().await.ok();
            sender.send_replace(true);
        });
        let server = read_pid(stdout).await?;
        Ok(Self { stdin, ended, server })
    }

    /// Signals the guard to stop the server.
    pub(super) fn end(&self) {
        drop(self.stdin.lock().take());
    }

    /// Whether the server should be running: no stop was requested.
    pub(super) fn is_wanted(&self) -> bool {
        self.stdin.lock().is_some()
    }

    /// Whether the server still exists. It may be stopped by a signal.
    pub(super) fn is_running(&self) -> bool {
        !*self.ended.borrow()
    }

    /// Waits until the server and its guard have ended.
    pub(super) async fn ended(&self) {
        wait_for_exit(self.ended.clone()).await;
    }
}

async fn wait_for_exit(mut ended: watch::Receiver<bool>) {
    // An error means that the guard is no longer watched, which happens only after it has ended.
    ended.wait_for(|ended| *ended).await.ok();
}

async fn read_pid(stdout: ChildStdout) -> io::Result<Pid> {
    let mut line = String::new();
    BufReader::new(stdout).read_line(&mut line).await?;
    line.trim().parse().map(Pid::from_raw).map_err(io::Error::other)
}

/// Stops all embedded servers of this process, and waits up to 5 s until they and their directories
/// are gone.
pub async fn end_all() {
    let all = mem::take(&mut *GUARDS.lock());
    for stdin in all.iter().filter_map(|(stdin, _)| stdin.upgrade()) {
        drop(stdin.lock().take());
    }
    let ended = all.into_iter().map(|(_, ended)| wait_for_exit(ended));
    time::timeout(STOP_TIMEOUT, join_all(ended)).await.ok();
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The folder is removed even if the script learns too late that the server has exited.
    #[test]
    fn a_script_that_comes_too_late_is_no_failure() {
        let folder = tempfile::tempdir().unwrap();
        let too_late = r#"trap "" TERM; kill $server; false"#;
        let mut guard = clean_env::command("sh");
        guard.args(["-c", GUARD]).arg(folder.path()).args([too_late, "sleep", "60"]);
        // The input ends immediately, as if this process were gone.
        let ended = guard.stdin(Stdio::null()).stdout(Stdio::null()).status().unwrap();
        assert!(ended.success() && !folder.path().exists(), "{ended}");
    }
}

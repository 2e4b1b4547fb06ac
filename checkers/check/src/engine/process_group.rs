//! Runs a worker's processes, and makes sure that none of them outlives Locklab.

use std::{
    collections::VecDeque,
    ffi::{OsStr, OsString},
    fs,
    io::{self, Read},
    os::fd::OwnedFd,
    process::{ExitStatus, Stdio},
    sync::Arc,
};

use nix::{
    sys::{
        signal::{Signal, kill, killpg},
        wait::{WaitPidFlag, waitpid},
    },
    unistd::Pid,
};
use parking_lot::Mutex;
use tokio::{
    io::AsyncReadExt,
    net::unix::pipe,
    process::{Child, Command},
    task::JoinSet,
    time::{self, Duration},
};

use locklab_embedded::clean_env;
use locklab_proc as proc;

/// Joins the worker's process group, and kills it when its input ends: that is, when Locklab exits
/// in any way. It also keeps the group's id from being reused while Locklab may still signal it.
const GUARD: &str = r#"trap "" HUP INT TERM; read -r _; kill -KILL 0"#;
/// With these, an HTTP client would send its requests for `$LOCKLAB` to a proxy.
const PROXY_VARIABLES: [&str; 4] = ["http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"];
/// How many bytes of a program's output are displayed.
const OUTPUT_MAX: usize = 1_500;
/// How many are kept, to be searched for a stack trace.
pub(crate) const KEPT_MAX: usize = 256 << 10;
const DESCENDANTS_MAX: usize = 1_000;

/// A process group. Dropping it kills its processes.
pub(crate) struct Process {
    leader: Pid,
    guard: Child,
    status: Arc<Mutex<Option<ExitStatus>>>,
    output: Arc<Mutex<Output>>,
    _tasks: JoinSet<()>,
}

/// The end of a stream.
#[derive(Default)]
struct Tail {
    bytes: VecDeque<u8>,
    /// The length of the whole stream.
    length: usize,
}

impl Tail {
    fn append(&mut self, bytes: &[u8]) {
        self.bytes.extend(bytes);
        self.bytes.drain(..self.bytes.len().saturating_sub(KEPT_MAX));
        self.length += bytes.len();
    }

    fn since(&self, offset: usize) -> String {
        let skipped = self.bytes.len().saturating_sub(self.length.saturating_sub(offset));
        let bytes: Vec<u8> = self.bytes.range(skipped..).copied().collect();
        String::from_utf8_lossy(&bytes).into_owned()
    }
}

#[derive(Default)]
struct Output {
    /// Both streams, in the order in which they were read.
    merged: Tail,
    stdout: Tail,
    stderr: Tail,
    closed_streams: usize,
}

impl Process {
    /// Starts `command` with the user's environment and `variables`. Calls `on_exit` when it exits.
    pub(crate) fn spawn(
        command: &[OsString],
        variables: &[(&str, String)],
        on_exit: impl FnOnce() + Send + 'static,
    ) -> io::Result<Self> {
        Self::spawn_without(command, variables, &[], on_exit)
    }

    /// Like [`Self::spawn`], without the variables in `removed`.
    pub(crate) fn spawn_without(
        command: &[OsString],
        variables: &[(impl AsRef<OsStr>, String)],
        removed: &[&str],
        on_exit: impl FnOnce() + Send + 'static,
    ) -> io::Result<Self> {
        let (program, arguments) = command.split_first().ok_or(io::ErrorKind::InvalidInput)?;
        let (stdout, stdout_writer) = io::pipe()?;
        let (stderr, stderr_writer) = io::pipe()?;
        let mut worker = Command::new(program);
        for name in PROXY_VARIABLES.iter().chain(removed) {
            worker.env_remove(name);
        }
        worker.args(arguments).envs(variables.iter().map(|(name, value)| (name, value)));
        worker.stdin(Stdio::null()).stdout(stdout_writer).stderr(stderr_writer);
        let mut child = worker.process_group(0).kill_on_drop(true).spawn()?;
        let leader = pid(&child).ok_or(io::ErrorKind::NotFound)?;
        let guard = Command::from(clean_env::command("/bin/sh"))
            .args(["-c", GUARD])
            .process_group(leader.as_raw())
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()?;

        let status = Arc::new(Mutex::new(None));
        let output = Arc::default();
        let mut tasks = JoinSet::new();
        let exit_status = Arc::clone(&status);
        for (reader, is_stdout) in [(stdout, true), (stderr, false)] {
            let reader = pipe::Receiver::from_owned_fd(OwnedFd::from(reader))?;
            tasks.spawn(keep_tail(reader, is_stdout, Arc::clone(&output)));
        }
        tasks.spawn(async move {
            let status = child.wait().await.ok();
            *exit_status.lock() = status;
            // Background jobs would keep its connections open.
            killpg(leader, Signal::SIGKILL).ok();
            on_exit();
        });
        Ok(Self { leader, guard, status, output, _tasks: tasks })
    }

    /// Signals the whole group, because the worker may be behind a wrapper script, and also the
    /// descendants that have left the group, as `timeout` does.
    pub(crate) fn signal(&self, signal: Signal) {
        let descendants = self.tree();
        // An error means that the process has exited.
        killpg(self.leader, signal).ok();
        for process in descendants {
            kill(process, signal).ok();
        }
        if let (Signal::SIGSTOP, Some(guard)) = (signal, pid(&self.guard)) {
            kill(guard, Signal::SIGCONT).ok();
        }
    }

    /// Kills the processes, and waits briefly until they are gone. Locklab adopts those whose parent
    /// died first, and as zombies they would still seem to hold their pid files.
    pub(crate) async fn end(self) {
        let mut processes = self.tree();
        // The runtime reaps these itself.
        let spawned = [Some(self.leader), pid(&self.guard)];
        drop(self);
        for _ in 0..500 {
            for process in processes.iter().filter(|process| !spawned.contains(&Some(**process))) {
                waitpid(*process, Some(WaitPidFlag::WNOHANG)).ok();
            }
            processes.retain(|process| kill(*process, None).is_ok());
            if processes.is_empty() {
                break;
            }
            time::sleep(Duration::from_millis(2)).await;
        }
    }

    /// Whether a signal or a debugger has stopped one of the processes.
    pub(crate) fn is_stopped(&self) -> bool {
        self.tree().into_iter().any(proc::is_stopped)
    }

    /// Whether every thread sleeps, as opposed to running, waiting for a core, or being stopped.
    /// Without `/proc`, it always does.
    pub(crate) fn is_asleep(&self) -> bool {
        let threads =
            |process: Pid| fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten();
        // The busy one is mostly the last, below a shell or a launcher.
        self.tree().into_iter().rev().flat_map(threads).flatten().all(|thread| {
            // One short read has the id, the name and the state.
            let mut stat = [0; 64];
            let length = fs::File::open(thread.path().join("stat"))
                .and_then(|mut file| file.read(&mut stat));
            let stat = String::from_utf8_lossy(&stat[..length.unwrap_or_default()]);
            stat.rsplit_once(") ").is_none_or(|(_, fields)| fields.starts_with(['S', 'Z']))
        })
    }

    pub(crate) fn leader(&self) -> Pid {
        self.leader
    }

    /// The ids of its processes.
    pub(crate) fn ids(&self) -> Vec<i32> {
        self.tree().into_iter().map(Pid::as_raw).collect()
    }

    /// The leader and its descendants, while it runs.
    fn tree(&self) -> Vec<Pid> {
        let is_running = self.status.lock().is_none();
        if is_running { with_descendants(self.leader) } else { Vec::new() }
    }

    pub(crate) fn status(&self) -> Option<ExitStatus> {
        *self.status.lock()
    }

    /// The end of its stdout and stderr, without control characters.
    pub(crate) fn output(&self) -> String {
        let text = self.output_since(self.output_length().saturating_sub(OUTPUT_MAX));

        text.replace(|it: char| it.is_control() && it != '\n', " ").trim().to_owned()
    }

    /// How many bytes it has written to stdout and stderr.
    pub(crate) fn output_length(&self) -> usize {
        self.output.lock().merged.length
    }

    /// What it has written after an earlier [`Self::output_length`].
    pub(crate) fn output_since(&self, offset: usize) -> String {
        self.output.lock().merged.since(offset)
    }

    /// Its stdout and its stderr, once it has exited. A daemon of its own may keep them open.
    pub(crate) async fn streams(&self) -> [String; 2] {
        let closed = async {
            while self.output.lock().closed_streams < 2 {
                time::sleep(Duration::from_millis(1)).await;
            }
        };
        time::timeout(Duration::from_millis(500), closed).await.ok();
        let output = self.output.lock();
        [output.stdout.since(0), output.stderr.since(0)]
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.signal(Signal::SIGKILL);
    }
}

pub(crate) fn with_descendants(process: Pid) -> Vec<Pid> {
    let mut tree = vec![process];
    let mut next = 0;
    while let Some(&parent) = tree.get(next).filter(|_| next < DESCENDANTS_MAX) {
        tree.extend(proc::children(parent));
        next += 1;
    }
    tree
}

fn pid(child: &Child) -> Option<Pid> {
    child.id().and_then(|id| i32::try_from(id).ok()).map(Pid::from_raw)
}

async fn keep_tail(mut pipe: pipe::Receiver, is_stdout: bool, output: Arc<Mutex<Output>>) {
    let mut buffer = vec![0; 1 << 16];
    while let Ok(length @ 1..) = pipe.read(&mut buffer).await {
        {
            let mut output = output.lock();
            output.merged.append(&buffer[..length]);
            let stream = if is_stdout { &mut output.stdout } else { &mut output.stderr };
            stream.append(&buffer[..length]);
        }
        // Backpressure for a worker that prints without end.
        time::sleep(Duration::from_millis(2)).await;
    }
    output.lock().closed_streams += 1;
}

/// Runs `work`, then stops the embedded servers and kills every child process that is left. On Linux,
/// that includes the daemons that the user's programs started.
pub(crate) async fn reap_after<T>(work: impl Future<Output = T>) -> T {
    #[cfg(target_os = "linux")]
    nix::sys::prctl::set_child_subreaper(true).ok();
    // Not ours to kill, such as the `tee` of a shell's process substitution.
    let inherited = proc::children(Pid::this());
    let output = work.await;
    locklab_embedded::end_all().await;
    // Each round adopts the children of the processes that the last one killed.
    for _ in 0..200 {
        let mut orphans = proc::children(Pid::this());
        orphans.retain(|child| !inherited.contains(child));
        if orphans.is_empty() {
            break;
        }
        for orphan in orphans {
            kill(orphan, Signal::SIGKILL).ok();
            waitpid(orphan, Some(WaitPidFlag::WNOHANG)).ok();
        }
        time::sleep(Duration::from_millis(10)).await;
    }
    output
}

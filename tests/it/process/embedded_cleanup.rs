//! Embedded SQL servers leave no process, directory or shared memory behind, whichever user runs
//! them and however they exit.

use std::{
    fs,
    io::{BufRead, BufReader},
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
};

use locklab_embedded::pgbouncer::PoolMode;
use nix::{
    sys::signal::{self, Signal},
    unistd::{Pid, Uid},
};
use procfs::{
    Current, SharedMemorySegments,
    process::{Process, all_processes},
};
use sqlx::{Connection, Executor};
use tokio::time::{self, Duration};

use crate::support::{
    cpu_budget::{Share, reserve},
    polling::until,
    sql_servers::{MySql, Postgres},
};

/// Names the server with which a process of this very test waits to be killed.
const HOLD: &str = "LOCKLAB_TEST_HOLD";
/// Before what it then says about the server.
const MARK: &str = "what there is: ";

/// What there is of a server while it runs.
#[derive(Debug)]
struct Resources {
    folder: PathBuf,
    /// Its segment of System V's shared memory, if it has one.
    segment: Option<String>,
}

impl Resources {
    async fn of_postgres(server: &Postgres) -> Self {
        let data: String = server.fetch("SHOW data_directory").await;
        let lock_file = fs::read_to_string(Path::new(&data).join("postmaster.pid")).unwrap();
        let segment = lock_file.lines().nth(6).unwrap().split_whitespace().nth(1).unwrap();
        Self::new(&data, Some(segment.to_owned()))
    }

    async fn of_mysql(server: &MySql) -> Self {
        Self::new(&server.fetch::<String>("SELECT @@pid_file").await, None)
    }

    /// By something that the server keeps in its home below the folder.
    fn new(data_path: &str, segment: Option<String>) -> Self {
        let folder = Path::new(data_path).parent().unwrap().parent().unwrap().to_owned();
        let resources = Self { folder, segment };
        resources.assert_complete();
        resources
    }

    /// The processes that work in the folder, also after it has gone.
    fn processes(&self) -> Vec<Pid> {
        let runs_in_folder =
            |process: &Process| process.cwd().is_ok_and(|cwd| cwd.starts_with(&self.folder));
        let processes = all_processes().unwrap().flatten().filter(runs_in_folder);
        processes.map(|process| Pid::from_raw(process.pid)).collect()
    }

    fn has_segment(&self) -> bool {
        let ids = SharedMemorySegments::current().unwrap().0.into_iter().map(|it| it.shmid);
        ids.into_iter().any(|id| self.segment.as_deref() == Some(&id.to_string()))
    }

    fn assert_complete(&self) {
        assert!(!self.processes().is_empty(), "{self:?}");
        assert!(self.folder.exists(), "{self:?}");
        assert_eq!(self.has_segment(), self.segment.is_some(), "{self:?}");
    }

    /// Whether every thread of every process is stopped: a signal comes to one after the other.
    fn are_stopped(&self) -> bool {
        let processes = self.processes().into_iter();
        let processes = processes.filter_map(|process| Process::new(process.as_raw()).ok());
        let tasks = processes.filter_map(|process| process.tasks().ok()).flatten().flatten();
        // A thread that has ended meanwhile has no state.
        tasks.filter_map(|task| task.stat().ok()).all(|stat| stat.state == 'T')
    }

    fn are_gone(&self) -> bool {
        self.processes().is_empty() && !self.folder.exists() && !self.has_segment()
    }
}

/// Waits to be killed, if this process has been started for that.
async fn hold(name: &str, resources: &Resources) {
    if std::env::var(HOLD).is_ok_and(|held| held == name) {
        let segment = resources.segment.as_deref().unwrap_or_default();
        eprintln!("{MARK}{} {segment}", resources.folder.display());
        std::future::pending::<()>().await;
    }
}

#[tokio::test]
async fn embedded_postgres_responds() {
    let server = Postgres::start().await;
    assert_eq!(server.fetch::<String>("SELECT current_database()::text").await, "locklab");
    assert_eq!(server.fetch::<String>("SHOW server_encoding").await, "UTF8");
    let locale = "SELECT datctype::text FROM pg_database WHERE datname = current_database()";
    assert_eq!(server.fetch::<String>(locale).await, "C", "every system has it");
    assert_eq!(server.fetch::<String>("SHOW fsync").await, "on");
    assert_eq!(server.fetch::<String>("SHOW synchronous_commit").await, "on");
    // Only root can read a file without permissions.
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::set_permissions(&file, fs::Permissions::from_mode(0o000)).unwrap();
    let path = file.path().to_str().unwrap();
    let runs_as_root = format!("SELECT pg_read_file('{path}', 0, 1, true)");
    let read =
        sqlx::raw_sql(sqlx::AssertSqlSafe(runs_as_root)).execute(&mut server.connect().await).await;
    assert!(read.is_err(), "it is not root");
    let resources = Resources::of_postgres(&server).await;
    let log = fs::read_to_string(resources.folder.join("log")).unwrap();
    assert!(!log.contains(path), "failed statements fill the log: {log}");
    hold("postgres", &resources).await;
    drop(server);
    until("it is gone", async || resources.are_gone()).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn embedded_mysql_responds() {
    let server = MySql::start().await;
    assert_eq!(server.fetch::<String>("SELECT DATABASE()").await, "locklab");
    assert_eq!(server.fetch::<String>("SELECT @@collation_database").await, "utf8mb4_bin");
    assert_eq!(server.fetch::<u64>("SELECT @@innodb_flush_log_at_trx_commit").await, 1);
    let resources = Resources::of_mysql(&server).await;
    hold("mysql", &resources).await;
    drop(server);
    until("it is gone", async || resources.are_gone()).await;
}

/// A process that starts a server and waits to be killed, and what there is of that server.
fn start_owner(mut command: Command, name: &str) -> (Child, Resources) {
    let test = format!("process::embedded_cleanup::embedded_{name}_responds");
    command.args(["--exact", &test, "--include-ignored", "--nocapture"]).env(HOLD, name);
    let mut owner = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let lines = BufReader::new(owner.stderr.take().unwrap()).lines();
    let mut stdout = lines.map(Result::unwrap);
    let line = stdout.find(|line| line.contains(MARK)).expect("the server runs");
    let (folder, segment) = line.split_once(MARK).unwrap().1.split_once(' ').unwrap();
    let segment = Some(segment.to_owned()).filter(|segment| !segment.is_empty());
    let resources = Resources { folder: folder.into(), segment };
    resources.assert_complete();
    (owner, resources)
}

async fn kill(mut owner: Child, resources: &Resources) {
    owner.kill().unwrap();
    owner.wait().unwrap();
    until("all of it is gone", async || resources.are_gone()).await;
}

/// `kill -9` of a process leaves nothing of its servers behind, even if they hang at that moment.
#[tokio::test]
#[ignore = "slow"]
async fn killed_owner_leaks_no_resources() {
    let _cpu = reserve(Share::Core).await;
    for name in ["postgres", "mysql"] {
        let (owner, resources) = start_owner(Command::new(std::env::current_exe().unwrap()), name);
        for process in resources.processes() {
            signal::kill(process, Signal::SIGSTOP).ok();
        }
        kill(owner, &resources).await;
    }
}

/// Without root, the servers run as the calling user. They are cleaned up after `kill -9` too.
#[tokio::test]
#[ignore = "slow"]
async fn servers_run_as_an_unprivileged_user() {
    let _cpu = reserve(Share::Core).await;
    let folder = tempfile::Builder::new().prefix("locklab-test-").tempdir().unwrap();
    let program = folder.path().join("it");
    let own = std::env::current_exe().unwrap();
    if fs::hard_link(&own, &program).is_err() {
        // Had this process written it, others that it starts meanwhile would have it open, and
        // running it would fail with ETXTBSY.
        let copied = Command::new("cp").args([&own, &program]).status().unwrap();
        assert!(copied.success());
    }
    for name in ["postgres", "mysql"] {
        let command = if Uid::effective().is_root() {
            fs::set_permissions(folder.path(), fs::Permissions::from_mode(0o711)).unwrap();
            let mut command = Command::new("setpriv");
            command.args(["--reuid=nobody", "--regid=nogroup", "--clear-groups"]).arg(&program);
            command
        } else {
            Command::new(&program)
        };
        let (owner, resources) = start_owner(command, name);
        kill(owner, &resources).await;
    }
}

/// STOP reaches also the process that serves a session that is there already, and KILL all of them.
async fn hangs_and_crashes(
    mut session: impl Connection,
    resources: &Resources,
    signal: impl Fn(Signal),
) {
    signal(Signal::SIGSTOP);
    until("it is stopped", async || resources.are_stopped()).await;
    let mut ping = Box::pin(session.ping());
    assert!(time::timeout(Duration::from_millis(200), &mut ping).await.is_err(), "it hangs");
    signal(Signal::SIGCONT);
    ping.await.expect("it goes on");
    signal(Signal::SIGKILL);
    session.ping().await.expect_err("it crashed");
    until("it is gone", async || resources.are_gone()).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn postgres_hangs_and_crashes() {
    let server = Postgres::start().await;
    let resources = Resources::of_postgres(&server).await;
    hangs_and_crashes(server.connect().await, &resources, |it| server.signal(it)).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn mysql_hangs_and_crashes() {
    let server = MySql::start().await;
    let resources = Resources::of_mysql(&server).await;
    hangs_and_crashes(server.connect().await, &resources, |it| server.signal(it)).await;
}

/// A server that hangs when it is no longer needed ends all the same.
#[tokio::test]
#[ignore = "slow"]
async fn hung_server_is_stopped_on_drop() {
    let (postgres, mysql) = tokio::join!(Postgres::start(), MySql::start());
    let resources = [Resources::of_postgres(&postgres).await, Resources::of_mysql(&mysql).await];
    postgres.signal(Signal::SIGSTOP);
    mysql.signal(Signal::SIGSTOP);
    drop((postgres, mysql));
    for resources in resources {
        until("it is gone", async || resources.are_gone()).await;
    }
}

/// The ways in which tests break sessions.
#[tokio::test]
async fn sessions_can_be_terminated() {
    let (postgres, mysql) = tokio::join!(Postgres::shared(), MySql::shared());
    let mut holder = postgres.connect().await;
    holder.execute("SELECT pg_advisory_lock(1)").await.unwrap();
    let holds = "pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory')";
    assert_eq!(postgres.end_sessions(holds).await, 1);
    holder.execute("SELECT 1").await.expect_err("it was ended");
    assert!(postgres.fetch::<bool>("SELECT pg_try_advisory_lock(1)").await);

    let mut holder = mysql.connect().await;
    holder.execute("SELECT GET_LOCK('sessions_are_ended', 0)").await.unwrap();
    assert_eq!(mysql.end_sessions("id = IS_USED_LOCK('sessions_are_ended')").await, 1);
    holder.execute("SELECT 1").await.expect_err("it was ended");
    assert_eq!(mysql.fetch::<i64>("SELECT GET_LOCK('sessions_are_ended', 0)").await, 1);
}

/// A pooler that shares out sessions by transaction: the lock stays with a session, not with its
/// client.
#[tokio::test]
#[ignore = "slow"]
async fn pgbouncer_pools_sessions_by_transaction() {
    let postgres = Postgres::start().await;
    let pooler =
        locklab_embedded::pgbouncer::start(postgres.embedded(), 1, PoolMode::Transaction).await;
    let pooler = pooler.expect("the tests need a real PgBouncer; `make install-test` installs it");
    let mut first = locklab_embedded::pgbouncer::connect(&pooler, "locklab").await.unwrap();
    sqlx::raw_sql("SELECT pg_advisory_lock(1)").execute(&mut first).await.unwrap();
    first.close().await.unwrap();
    let held = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'";
    assert_eq!(postgres.fetch::<i64>(held).await, 1, "its client has gone, and it is held");
    let mut second = locklab_embedded::pgbouncer::connect(&pooler, "locklab").await.unwrap();
    sqlx::raw_sql("SELECT pg_advisory_unlock(1)").execute(&mut second).await.unwrap();
    assert_eq!(postgres.fetch::<i64>(held).await, 0, "another client had the same session");
}

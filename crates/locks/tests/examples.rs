//! End-to-end tests of the examples, each on a dedicated Redis.

#![expect(clippy::expect_used, clippy::panic, clippy::unwrap_used, reason = "these are tests")]

mod own_redis;

use std::{
    collections::BTreeMap,
    env,
    path::PathBuf,
    process::{ExitStatus, Stdio},
};

use tokio::{
    io::{AsyncBufReadExt, BufReader, Lines},
    process::{Child, ChildStdout, Command},
    time::{self, Duration, Instant},
};

use self::own_redis::{POLL_INTERVAL, Redis, TEST_TIMEOUT};

/// An example that runs, and is killed with the test.
struct Example {
    process: Child,
    lines: Lines<BufReader<ChildStdout>>,
    /// The lines that it has printed.
    output: Vec<String>,
}

impl Example {
    fn start(name: &str, args: &[&str]) -> Self {
        let program = program(name);
        let mut process = Command::new(&program)
            .args(args)
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .unwrap_or_else(|error| {
                panic!("{}: {error}; `cargo build --examples` makes it", program.display())
            });
        let lines = BufReader::new(process.stdout.take().unwrap()).lines();
        Self { process, lines, output: Vec::new() }
    }

    /// Its next line. Dropping the future loses nothing.
    async fn next(&mut self) -> &str {
        let line = time::timeout(TEST_TIMEOUT, self.lines.next_line()).await;
        let line = line.unwrap_or_else(|_| panic!("it is silent after {:?}", self.output));
        let line = line.unwrap().unwrap_or_else(|| panic!("it has ended after {:?}", self.output));
        self.output.push(line);
        self.output.last().unwrap()
    }

    /// Skips lines until one begins like this, and returns the rest of that line.
    async fn wait_for_line(&mut self, prefix: &str) -> String {
        loop {
            if let Some(rest) = self.next().await.strip_prefix(prefix) {
                return rest.to_owned();
            }
        }
    }

    /// Interrupts the example, as Ctrl-C does, and waits until it has ended.
    async fn interrupt(&mut self) -> ExitStatus {
        let id = self.process.id().expect("it runs").to_string();
        let kill_status = Command::new("kill").args(["-INT", &id]).status().await.unwrap();
        assert!(kill_status.success());
        time::timeout(TEST_TIMEOUT, self.process.wait()).await.expect("it ends").unwrap()
    }
}

/// Where Cargo has put the example. The test itself is in the profile's `build/PACKAGE/HASH/out/`.
fn program(name: &str) -> PathBuf {
    let test = env::current_exe().unwrap();
    let profile = test.ancestors().nth(5).unwrap();
    profile.join("examples").join(name)
}

#[tokio::test]
async fn a_job_runs_once_at_each_tick() {
    const TICKS: usize = 4;
    const TICKS_MAX: usize = 40;
    let redis = Redis::start().await;
    let mut servers = [0; 2].map(|_| Example::start("cron", &[&redis.url, "2000"]));

    // What both servers said of each tick.
    let mut ticks: BTreeMap<u64, Vec<String>> = BTreeMap::new();
    let is_done = |output: &Vec<String>| {
        output.len() == 2 && output.iter().any(|output| output.starts_with("done under token "))
    };
    while ticks.values().filter(|output| is_done(output)).count() < TICKS {
        // The example skips a tick that ends before its job does.
        assert!(ticks.len() < TICKS_MAX, "hardly any tick is done: {ticks:?}");
        let [one, two] = &mut servers;
        let line = tokio::select! { line = one.next() => line, line = two.next() => line };
        let (tick, output) = line.strip_prefix("tick ").unwrap().split_once(": ").unwrap();
        ticks.entry(tick.parse().unwrap()).or_default().push(output.to_owned());
    }
    ticks.retain(|_, output| is_done(output));

    let runs: Vec<String> = redis.send(&["LRANGE", "locklab:cron:runs", "0", "-1"]).await;
    let runs = runs.iter().map(|run| {
        let (tick, token) = run.split_once(' ').unwrap();
        (tick.parse().unwrap(), token.parse().unwrap())
    });
    let runs: Vec<(u64, u64)> = runs.collect();
    let grows =
        |(earlier, later): (&(u64, u64), &(u64, u64))| earlier.0 < later.0 && earlier.1 < later.1;
    assert!(runs.iter().zip(&runs[1..]).all(grows), "a later tick has a higher token: {runs:?}");
    for (tick, output) in &ticks {
        let done: Vec<&String> =
            output.iter().filter(|output| output.starts_with("done under token ")).collect();
        assert_eq!(done.len(), 1, "tick {tick} is done by one of both: {ticks:?}");
        let stored: Vec<u64> = runs.iter().filter(|run| run.0 == *tick).map(|run| run.1).collect();
        assert_eq!(stored.len(), 1, "the store knows tick {tick} once: {runs:?}");
        let token = format!("done under token {};", stored[0]);
        assert!(done[0].starts_with(&token), "{output:?} is not what the store knows: {runs:?}");
    }
    for server in &mut servers {
        assert!(server.interrupt().await.success());
    }
}

#[tokio::test]
async fn leader_changes_on_crash_lease_loss_or_resignation() {
    let redis = Redis::start().await;
    let mut candidates = [0; 2].map(|_| Example::start("leader", &[&redis.url, "6000"]));
    for candidate in &mut candidates {
        candidate.wait_for_line("stands for election").await;
    }
    let [mut one, mut two] = candidates;
    let (mut leader, mut other, token) = tokio::select! {
        token = one.wait_for_line("leads under token ") => (one, two, token),
        token = two.wait_for_line("leads under token ") => (two, one, token),
    };
    let token: u64 = token.parse().unwrap();
    while redis.send::<usize>(&["LLEN", "locklab:leader:writes"]).await < 10 {
        time::sleep(POLL_INTERVAL).await;
    }
    let writes: Vec<u64> = redis.send(&["LRANGE", "locklab:leader:writes", "0", "-1"]).await;
    assert!(writes.iter().all(|write| *write == token), "{token} is the only leader: {writes:?}");

    // The leader dies without resigning, so the other process has to wait for the end of the lease.
    leader.process.kill().await.unwrap();
    let sent_at = Instant::now();
    // Below zero, the lease has ended already.
    let left: i64 = redis.send(&["PTTL", "lock:leader"]).await;
    let left = Duration::from_millis(left.max(0).unsigned_abs());
    let next: u64 = other.wait_for_line("leads under token ").await.parse().unwrap();
    assert!(sent_at.elapsed() + Duration::from_millis(2) >= left, "it did not wait for the ttl");
    assert!(next > token, "{next} follows {token}");

    // It may pause before its first write.
    let last_write = ["LRANGE", "locklab:leader:writes", "-1", "-1"];
    while redis.send::<Vec<u64>>(&last_write).await.last() < Some(&next) {
        time::sleep(POLL_INTERVAL).await;
    }

    // The lock is taken away: the leader notices, stops, and is elected again.
    let _: i64 = redis.send(&["DEL", "lock:leader"]).await;
    let reason = other.wait_for_line("leads no more, for ").await;
    assert_eq!(reason, "the lease is lost; the lease was Expired");
    let last: u64 = other.wait_for_line("leads under token ").await.parse().unwrap();
    assert!(last > next, "{last} follows {next}");

    // The leader resigns, so a successor would not have to wait.
    assert!(other.interrupt().await.success());
    let reason = other.wait_for_line("leads no more, for ").await;
    assert_eq!(reason, "it was interrupted; the lease was Released");
    assert_eq!(redis.send::<i64>(&["EXISTS", "lock:leader"]).await, 0);

    let writes: Vec<u64> = redis.send(&["LRANGE", "locklab:leader:writes", "0", "-1"]).await;
    assert!(writes.is_sorted(), "no stale leader wrote after a newer one: {writes:?}");
    assert_eq!((writes.first(), writes.contains(&next)), (Some(&token), true));
}

/// The API documentation includes these examples.
#[tokio::test]
async fn documentation_examples_run_to_completion() {
    let redis = Redis::start().await;
    for name in ["semaphore", "rw_lock", "reentrant_lock"] {
        let mut example = Example::start(name, &[&redis.url]);
        let status = time::timeout(TEST_TIMEOUT, example.process.wait()).await;
        assert!(status.unwrap().unwrap().success(), "{name}");
    }
    assert_eq!(redis.send::<Vec<String>>(&["KEYS", "*"]).await, ["fence:catalog"]);
}

//! The Redlock client: independent Redis nodes, a majority of which grants a lock, with a
//! delayed-restart guard.
//!
//! A node that loses its data, through a crash without fsync, a flush or a replacement, could grant
//! a lock that is still held. "Distributed Locks with Redis" has such a node stay out for longer
//! than any lease. Here, a node votes only while it has a mark: a key that holds its `run_id`. A
//! restarted node therefore has no valid mark, whatever it loaded from disk, and gets one after the
//! restart delay. The mark is checked atomically with the vote, so no restart goes unnoticed.
//!
//! While a node waits, the key holds a random value. If another process marks the node and it then
//! loses its data again, that value is gone and the delay starts over. A node that hides its
//! `run_id`, as some managed ones do, is never marked, because its restarts are undetectable. A
//! node that evicts keys may lose a vote and keep its mark: use `noeviction`.

use std::sync::{Arc, LazyLock};

use futures_util::future::join_all;
use metrics::{Counter, Gauge};
use redis::Script;
use tokio::{
    sync::watch,
    time::{self, Duration, Instant},
};
use url::Url;

use crate::{
    clients::{
        metrics::{BackendKind, BackendMetrics, Op},
        redis::{Connect, InvalidUrl, Prefix, RedisClient, RedisOptions, ScriptCall},
        status::ServerStatus,
        tls::TlsFiles,
    },
    definitions,
    error::BackendError,
    metrics::{Kind, Registry},
    random::RandomSource,
};

/// The names of the nodes in errors and metrics.
const NAMES: [&str; 9] = [
    "redlock-1",
    "redlock-2",
    "redlock-3",
    "redlock-4",
    "redlock-5",
    "redlock-6",
    "redlock-7",
    "redlock-8",
    "redlock-9",
];
/// The port of a node whose URL names none.
const PORT: u16 = 6_379;
/// The minimum number of nodes: fewer than three tolerate no failure.
pub const NODES_MIN: usize = 3;
/// The most nodes.
pub const NODES_MAX: usize = NAMES.len();

/// The key of the mark that lets a node vote, after the prefix.
pub const VOTER_KEY: &str = "locklab:voter";

/// Asks a node whether it has the mark, which is the id of its process, and what is in its place
/// otherwise. KEYS: the mark. ARGV: what has to be in that place for the node to get the mark, or
/// `any`, or nothing; a random text to put there. What is there is compared, because the node may
/// have got the mark, voted, and lost its memory since it was last seen. If the node hides the id,
/// nothing is in that place.
///
/// Earlier versions have left `1` as a mark. It counts if the process has run for longer than a
/// node without a mark has to wait (in s): then no lease is left of the time before.
static MARK: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local about = redis.pcall('INFO', 'server')
        if type(about) ~= 'string' then about = '' end
        local process = string.match(about, 'run_id:(%w+)')
        if not process then return {0, ''} end
        local found = redis.call('GET', KEYS[1])
        if found == process then return {1, found} end
        local waits = found and string.sub(found, 1, #process + 1) == process .. ' '
        local uptime = tonumber(string.match(about, 'uptime_in_seconds:(%d+)') or 0)
        local is_old = found == '1' and uptime > tonumber(ARGV[3])
        if ARGV[1] == 'any' or is_old or (waits and found == ARGV[1]) then
            redis.call('SET', KEYS[1], process)
            return {1, process}
        end
        if not waits then
            found = process .. ' ' .. ARGV[2]
            redis.call('SET', KEYS[1], found)
        end
        return {0, found}
        ",
    )
});

/// How long new nodes may take to answer at the start: a busy machine is slow.
const STARTUP_TIMEOUT: Duration = Duration::from_secs(3);
/// How soon the probe is retried.
const RETRY_INTERVAL: Duration = Duration::from_millis(50);
/// How often the nodes' voting status is probed.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

definitions! {
    REDLOCK_VOTES: "locklab_redlock_votes_total", Kind::Counter,
        "Counts the votes of Redlock nodes on lock and extension requests.";
    REDLOCK_VOTERS: "locklab_redlock_voters", Kind::Gauge,
        "Shows how many Redlock nodes could grant locks at the last health check.";
}

/// Why there can be no Redlock on these nodes.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum InvalidNodes {
    /// There are too few or too many nodes.
    #[error("expected {NODES_MIN} to {NODES_MAX} URLs, got {0}")]
    Count(usize),
    /// The URL of a node is not valid.
    #[error(transparent)]
    Url(#[from] InvalidUrl),
    /// A URL names a Redis Cluster. It has the lock and the mark of a node at different places, so
    /// it could never vote.
    #[error("a Redlock node must be a single Redis server, not a cluster. Use redis://…")]
    Cluster,
    /// Two URLs lead to one Redis, whose end would take both votes.
    #[error("{0} is listed twice. Each node must be an independent Redis server")]
    Twice(String),
}

/// How to reach the nodes.
pub struct RedlockOptions {
    /// One URL for each node, from [`NODES_MIN`] to [`NODES_MAX`] of them.
    pub urls: Vec<String>,
    /// The files of TLS, for `rediss://`.
    pub tls: TlsFiles,
    /// The connect and response timeout per node. Keep it well below the TTL, so that a hung node
    /// uses up little of the lease.
    pub timeout: Duration,
    /// How long a node that has lost its data is barred from voting. Must exceed the longest lease.
    /// Zero lets it vote immediately, which allows two holders.
    pub restart_delay: Duration,
    /// Whether only this process has ever used the nodes. They then hold no earlier locks, and vote
    /// immediately.
    pub are_new: bool,
    /// What all keys and channels begin with, on every node.
    pub prefix: Prefix,
}

impl RedlockOptions {
    /// Options with 50 ms for each answer of a node, and 60 s without a vote for a node that has
    /// lost its memory.
    #[must_use]
    pub fn new(urls: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self {
            urls: urls.into_iter().map(Into::into).collect(),
            tls: TlsFiles::default(),
            timeout: Duration::from_millis(50),
            restart_delay: Duration::from_secs(60),
            are_new: false,
            prefix: Prefix::default(),
        }
    }
}

/// URLs alone, with the other options of [`RedlockOptions::new`].
impl<U: IntoIterator<Item: Into<String>>> From<U> for RedlockOptions {
    fn from(urls: U) -> Self {
        Self::new(urls)
    }
}

/// The client of the Redlock nodes, which tracks which of them may vote.
pub struct RedlockClient {
    clients: Vec<Arc<RedisClient>>,
    restart_delay: Duration,
    /// The last probe result of each node.
    states: watch::Receiver<Vec<VoterState>>,
    /// Votes that were granted, denied, and failed.
    votes: [Counter; 3],
}

/// Declares the nodes' metrics, so that they exist, at 0, even without nodes.
pub fn declare(registry: &Registry) {
    REDLOCK_VOTERS.gauge(registry, &[]).set(0.0);
    drop(votes(registry));
}

/// The counters of votes that were granted, denied, and failed.
fn votes(registry: &Registry) -> [Counter; 3] {
    ["granted", "refused", "failed"].map(|vote| REDLOCK_VOTES.counter(registry, &[("vote", vote)]))
}

impl RedlockClient {
    /// Starts the node clients and the voter monitor. Returns after the first probe, even if no
    /// node responds. With `are_new`, waits up to 3 s for all nodes to respond.
    ///
    /// # Errors
    /// There are too few or too many URLs, one is not valid, or the files of TLS cannot be used.
    pub async fn connect(
        options: &RedlockOptions,
        registry: &Arc<Registry>,
    ) -> Result<Self, InvalidNodes> {
        Self::connect_through(&[], options, registry).await
    }

    /// Does what [`Self::connect`] does. The connections to the first nodes come from `connectors`,
    /// such as those of a test: of the URLs of these nodes, only the user and the database count.
    ///
    /// # Errors
    /// Those of [`Self::connect`].
    pub async fn connect_through(
        connectors: &[Arc<dyn Connect>],
        options: &RedlockOptions,
        registry: &Arc<Registry>,
    ) -> Result<Self, InvalidNodes> {
        if !(NODES_MIN..=NODES_MAX).contains(&options.urls.len()) {
            return Err(InvalidNodes::Count(options.urls.len()));
        }
        if let Some(address) =
            find_duplicate(&options.urls[connectors.len().min(options.urls.len())..])
        {
            return Err(InvalidNodes::Twice(address));
        }
        let mut clients = Vec::with_capacity(options.urls.len());
        for (number, (url, name)) in options.urls.iter().zip(NAMES).enumerate() {
            let options = RedisOptions {
                tls: options.tls.clone(),
                timeout: options.timeout,
                prefix: options.prefix.clone(),
                ..RedisOptions::new(url)
            };
            let metrics = Arc::new(BackendMetrics::new(registry, BackendKind::RedlockNode, name));
            clients.push(Arc::new(match connectors.get(number) {
                Some(connector) => {
                    RedisClient::connect_through(Arc::clone(connector), &options, metrics).await?
                }
                None => RedisClient::connect(&options, metrics).await?,
            }));
        }
        if clients.iter().any(|client| client.is_cluster()) {
            return Err(InvalidNodes::Cluster);
        }
        let (sender, states) = watch::channel(Vec::new());
        let node = |client| Node { client, unmarked_since: None };
        let mut monitor = VoterMonitor {
            nodes: clients.iter().cloned().map(node).collect(),
            delay: options.restart_delay,
            states: sender,
            voters_gauge: REDLOCK_VOTERS.gauge(&**registry, &[]),
        };
        let until = Instant::now() + STARTUP_TIMEOUT;
        // This process has requested no vote yet, so a new node stays new during the retries.
        while !monitor.poll(options.are_new).await && options.are_new && Instant::now() < until {
            time::sleep(RETRY_INTERVAL).await;
        }
        tokio::spawn(monitor.run());
        let votes = votes(registry);
        Ok(Self { clients, restart_delay: options.restart_delay, states, votes })
    }

    /// The clients of all nodes.
    #[must_use]
    pub fn clients(&self) -> &[Arc<RedisClient>] {
        &self.clients
    }

    /// The timeout hint of the nodes, which all have the same. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn timeout_hint(&self) -> Option<Arc<str>> {
        self.clients.iter().find_map(|client| client.health().timeout_hint())
    }

    /// The error for a missing quorum of replies. It is `Unknown` if a node may have executed the
    /// command without replying. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn no_quorum_error<T>(&self, answers: Vec<Result<T, BackendError>>) -> BackendError {
        let backend = "redlock";
        let total = answers.len();
        let errors: Vec<_> = answers.into_iter().filter_map(Result::err).collect();
        // Each node's error would repeat the hint.
        let hint = self.timeout_hint().map(|hint| format!(". {hint}")).unwrap_or_default();
        let causes: Vec<_> = errors.iter().map(|it| it.to_string().replace(&hint, "")).collect();
        let answered = total - errors.len();
        let cause = format!("{answered} of {total} nodes responded; {}{hint}", causes.join("; "));
        match errors.iter().any(BackendError::is_unknown) {
            true => BackendError::Unknown { backend, cause: cause.into() },
            false => BackendError::Unavailable { backend, cause: cause.into() },
        }
    }

    /// Counts the votes of an acquire or extend round.
    pub fn count_votes(&self, granted: usize, refused: usize, failed: usize) {
        for (counter, votes) in self.votes.iter().zip([granted, refused, failed]) {
            counter.increment(votes as u64);
        }
    }

    /// How many nodes are a majority.
    #[must_use]
    pub fn quorum(&self) -> usize {
        self.clients.len() / 2 + 1
    }

    /// Whether a node without the mark may not vote.
    #[must_use]
    pub fn is_guarded(&self) -> bool {
        !self.restart_delay.is_zero()
    }

    /// The longest TTL for which the mark protects a lock: a longer lease could outlast the time
    /// for which a node does not vote. `None` if nodes vote without the mark.
    #[must_use]
    pub fn ttl_max(&self) -> Option<Duration> {
        self.is_guarded().then_some(self.restart_delay)
    }

    /// Whether a majority could vote at the last probe.
    #[must_use]
    pub fn is_up(&self) -> bool {
        self.voters() >= self.quorum()
    }

    /// How many nodes could vote at the last probe.
    #[must_use]
    pub fn voters(&self) -> usize {
        count(&self.states.borrow())
    }

    /// Describes how many nodes vote, and why the others do not.
    #[must_use]
    pub fn describe(&self) -> String {
        let mut summary = format!("{} of {} nodes can vote", self.voters(), self.clients.len());
        for (client, states) in self.clients.iter().zip(&*self.states.borrow()) {
            let why = match (client.health().status(), states) {
                (ServerStatus::Unfit(why) | ServerStatus::Refusing(why), _) => {
                    format!("is unusable: {why}")
                }
                (ServerStatus::Away(why), _) => format!("is not responding ({why})"),
                // Another restart would start the delay over.
                (ServerStatus::Fit, VoterState::Quarantined) => format!(
                    "may have lost its locks, so it waits {:?} before voting again",
                    self.restart_delay
                ),
                (ServerStatus::Fit, VoterState::NoRunId) => {
                    "cannot vote, because it hides its run_id, which Locklab needs to detect \
                     restarts"
                        .to_owned()
                }
                (ServerStatus::Fit, VoterState::Voting | VoterState::Down) => continue,
            };
            summary.push_str(&format!(". {} {why}", client.name()));
        }
        summary
    }

    /// Sends the same request to all nodes concurrently, and waits for each reply or timeout.
    pub async fn ask<T, F: Future<Output = Result<T, BackendError>>>(
        &self,
        ask: impl Fn(Arc<RedisClient>) -> F,
    ) -> Vec<Result<T, BackendError>> {
        join_all(self.clients.iter().map(|client| ask(Arc::clone(client)))).await
    }
}

/// The address that two of these URLs share, if all are plain URLs.
fn find_duplicate(urls: &[String]) -> Option<String> {
    let address = |url: &String| {
        let url = Url::parse(url).ok().filter(|url| !url.scheme().contains('+'))?;
        let host = url.host_str().map(|host| format!("{host}:{}", url.port().unwrap_or(PORT)));
        Some(host.unwrap_or_else(|| url.path().to_owned()))
    };
    let mut addresses = urls.iter().map(address).collect::<Option<Vec<String>>>()?;
    addresses.sort_unstable();
    addresses.windows(2).find(|pair| pair[0] == pair[1]).map(|pair| pair[0].clone())
}

/// The result of probing a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum VoterState {
    Voting,
    /// The node has no mark yet.
    Quarantined,
    /// The node hides the id of its process, so it never gets a mark.
    NoRunId,
    /// The node did not answer, or takes no writes.
    Down,
}

/// How many of these nodes vote.
fn count(states: &[VoterState]) -> usize {
    states.iter().filter(|states| **states == VoterState::Voting).count()
}

/// Keeps track of which nodes vote.
struct VoterMonitor {
    nodes: Vec<Node>,
    /// How long a node without the mark does not vote; zero if it votes immediately.
    delay: Duration,
    states: watch::Sender<Vec<VoterState>>,
    voters_gauge: Gauge,
}

struct Node {
    client: Arc<RedisClient>,
    /// Since when the node has been seen without the mark, and what is in its place.
    unmarked_since: Option<(Instant, String)>,
}

impl VoterMonitor {
    /// Probes the nodes periodically until the [`RedlockClient`] is dropped.
    async fn run(mut self) {
        while !self.states.is_closed() {
            time::sleep(POLL_INTERVAL).await;
            self.poll(false).await;
        }
    }

    /// Probes all nodes. Returns whether all responded.
    async fn poll(&mut self, are_new: bool) -> bool {
        let states = self.nodes.iter_mut().map(|node| node.poll(self.delay, are_new));
        let states = join_all(states).await;
        self.voters_gauge.set(count(&states) as f64);
        let have_answered = !states.contains(&VoterState::Down);
        self.states.send_replace(states);
        have_answered
    }
}

impl Node {
    /// Checks whether the node votes. Sets its mark if it has waited for long enough, or is new.
    async fn poll(&mut self, delay: Duration, is_new: bool) -> VoterState {
        let due = match &self.unmarked_since {
            _ if is_new || delay.is_zero() => "any",
            Some((since, run_id)) if since.elapsed() >= delay => run_id,
            _ => "",
        };
        let mut mark = ScriptCall::of(&MARK, 1);
        mark.arg(self.client.key(VOTER_KEY, ""))
            .arg(due)
            .arg(RandomSource::default().draw::<u64>());
        mark.arg(delay.as_secs_f64().ceil() as u64);
        let Ok((is_marked, run_id)) = self.client.script::<(bool, String)>(Op::Vote, &mark).await
        else {
            // Meanwhile, it may be marked, vote, and lose its memory again.
            self.unmarked_since = None;
            return VoterState::Down;
        };
        let states = match run_id.is_empty() {
            // A node that takes no writes may have the mark, and cannot grant anything.
            _ if !self.client.health().is_up() => VoterState::Down,
            _ if is_marked || delay.is_zero() => VoterState::Voting,
            true => VoterState::NoRunId,
            false => VoterState::Quarantined,
        };
        if is_marked {
            self.unmarked_since = None;
        } else if self.unmarked_since.as_ref().is_none_or(|(_, before)| *before != run_id) {
            if run_id.is_empty() && !delay.is_zero() {
                let backend = self.client.name();
                tracing::warn!(backend, "node hides its run_id, so it cannot vote");
            }
            // The node may have been without the mark for longer, but it is known only from now on.
            self.unmarked_since = Some((Instant::now(), run_id));
        }
        states
    }
}

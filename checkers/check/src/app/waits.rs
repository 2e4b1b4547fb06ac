//! How long `check-app` waits for each thing, and what it learns about the user's programs to
//! lengthen those waits.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use tokio::time::Duration;

use crate::app::model::{
    statement::{
        parsed::{Label, Statement},
        sql_facts::IfLocked,
    },
    verdict::LockFault,
};

/// A process runs one check, so this is global.
static MISSED: Mutex<Option<Duration>> = Mutex::new(None);

/// Notes that something did not happen within `limit`, and returns that for the message.
pub(crate) fn missed(limit: Duration) -> Duration {
    let mut shortest = MISSED.lock();
    *shortest = Some(shortest.map_or(limit, |shortest| shortest.min(limit)));
    limit
}

/// The shortest time limit that the check has exceeded. A stall explains no other failure.
#[must_use]
pub fn missed_limit() -> Option<Duration> {
    *MISSED.lock()
}

// Polling.

/// Between two looks at something that sends no notification, such as a process that falls asleep.
pub(crate) const TICK: Duration = Duration::from_millis(25);
/// Between two looks for something to tell the user.
pub(crate) const NOTICE_TICK: Duration = Duration::from_millis(500);
/// Before the first look at a server, which usually answers at once.
pub(crate) const FIRST_TICK: Duration = Duration::from_millis(2);

// Setup and servers.

/// For the user's setup command, unless `--patience` is longer.
pub(crate) const SETUP: Duration = Duration::from_secs(600);
/// For Locklab's own login to the database.
pub(crate) const DATABASE_LOGIN: Duration = Duration::from_secs(30);
/// For one of Locklab's own queries.
pub(crate) const DATABASE_QUERY: Duration = Duration::from_secs(120);
/// For the servers to notice that a client is gone.
pub(crate) const DISCONNECT: Duration = Duration::from_secs(20);
/// For Redis to announce a key that has expired.
pub(crate) const EXPIRY_NOTICE: Duration = Duration::from_millis(200);
/// For the last output of a process to pass through its pipe.
pub(crate) const OUTPUT: Duration = Duration::from_millis(150);
/// For a command to fail while its servers are down. One that retries this long hides no failure.
pub(crate) const FAILURE_PROBE: Duration = Duration::from_secs(10);
/// For that command to close its connection after a response.
pub(crate) const CLIENT_CLOSE: Duration = Duration::from_secs(1);

// Operations.

/// For an application to end a transaction that is still open after its response.
pub(crate) const OPEN_TRANSACTION: Duration = Duration::from_secs(1);
/// For the next statement of an application that is still busy after its response.
pub(crate) const BUSY_AFTER_RESPONSE: Duration = Duration::from_millis(200);
/// For a clock in whole seconds to move on.
pub(crate) const NEXT_SECOND: Duration = Duration::from_millis(1_100);
/// For a response after an injected error. Some applications then never respond.
pub(crate) const AFTER_REJECTION: Duration = Duration::from_secs(5);
/// For a process to come to rest before its stacks are sampled.
pub(crate) const BEFORE_SAMPLE: Duration = Duration::from_millis(100);
/// For a hook's answer, from a process that stays busy.
pub(crate) const SAMPLE: Duration = Duration::from_secs(2);
/// For all samples of one run.
pub(crate) const SAMPLING: Duration = Duration::from_secs(20);
/// The longest lease whose end is awaited.
pub(crate) const LEASE: Duration = Duration::from_secs(60);
/// The least sleep after which an actor counts as waiting: see [`Timing::stall`].
const STALL: Duration = Duration::from_millis(1_200);

// Locks.

/// The least TTL of a lock that must not expire during a run.
pub(crate) const KEPT_LOCK: Duration = Duration::from_secs(10);
/// For a client to stop waiting for a lock: usually, and if `--require` names `fail-open`.
const ACQUIRE: Duration = Duration::from_secs(6);
const REQUIRED_ACQUIRE: Duration = Duration::from_secs(60);
/// The same for an SQL try-lock, which must outlast the common timeout of 10 s.
const SQL_ACQUIRE: Duration = Duration::from_secs(12);
/// For a timeout that a statement names to take effect.
const TIMEOUT_MARGIN: Duration = Duration::from_secs(2);
/// Before each of its attempts, so that a busy loop stays within the steps that a run may have.
pub(crate) const ACQUIRE_ATTEMPT: Duration = Duration::from_millis(10);
/// For all experiments: at least, at most, and with `--require`.
pub(crate) const LOCKS_MIN: Duration = Duration::from_secs(20);
pub(crate) const LOCKS_MAX: Duration = Duration::from_secs(60);
pub(crate) const REQUIRED_LOCKS: Duration = Duration::from_secs(900);

pub(crate) fn acquire(required: &[LockFault]) -> Duration {
    if required.contains(&LockFault::FailOpen) { REQUIRED_ACQUIRE } else { ACQUIRE }
}

/// For a client to stop waiting for an SQL lock. `GET_LOCK` names its timeout, as its last value.
pub(crate) fn sql_acquire(statement: &Statement, required: &[LockFault]) -> Duration {
    if statement.is_advisory_lock() && statement.facts.if_locked == IfLocked::Wait {
        return acquire(required);
    }
    let value = statement.clauses.values.last().filter(|_| statement.facts.mentions("get_lock"));
    let timeout = value.and_then(|it| Duration::try_from_secs_f64(it.parse().ok()?).ok());
    let timeout = timeout.filter(|it| *it <= REQUIRED_ACQUIRE).unwrap_or_default();
    SQL_ACQUIRE.max(acquire(required)).max(timeout + TIMEOUT_MARGIN)
}

// Work after the response.

/// For such work to begin, in a watched run.
pub(crate) const LATE_WORK: Duration = Duration::from_secs(4);
/// Added to the longest delay of such work that was seen.
pub(crate) const LINGER_MARGIN: Duration = Duration::from_millis(200);
/// Added to that wait when a write has come too late all the same.
pub(crate) const LATE_WRITE: Duration = Duration::from_millis(400);
/// A statement that repeats for no longer than this belongs to the start-up, and is no poll.
pub(crate) const START_UP_BURST: Duration = Duration::from_millis(900);

// Recording.

/// The default of `--time` for the check of a recording.
pub(crate) const SWEEP: Duration = Duration::from_secs(300);
/// A request that does nothing for this long lets the next one pass.
pub(crate) const IDLE_REQUEST: Duration = Duration::from_secs(2);
/// After this long, such a request may be waiting for one that its application has sent to itself.
pub(crate) const OWN_REQUEST: Duration = Duration::from_millis(100);
/// A recorded request and its jobs are over once nothing has happened for this long.
pub(crate) const SETTLED: Duration = Duration::from_millis(200);
/// For the next statement of a client's migration, before a request may run.
pub(crate) const MIGRATION: Duration = Duration::from_millis(100);
/// For the user's client to end.
pub(crate) const CLIENT: Duration = Duration::from_secs(30 * 60);
/// For the other buyer to come to its next write.
pub(crate) const LOCKSTEP: Duration = Duration::from_secs(10);

// Workers.

/// Between two looks at a worker that is starting.
pub(crate) const WORKER_START_TICK: Duration = Duration::from_millis(50);
/// A worker has started once it has sent no new statement for this long.
pub(crate) const WORKER_SETTLED: Duration = Duration::from_millis(2_500);
/// The same, if it has not polled twice by then.
pub(crate) const SLOW_WORKER_SETTLED: Duration = Duration::from_secs(6);
/// The same, if its polls are already known.
pub(crate) const RESTARTED_WORKER_SETTLED: Duration = Duration::from_millis(500);
/// The least sleep after which a worker counts as idle: see [`Timing::idle`].
const WORKER_IDLE: Duration = Duration::from_millis(120);
/// A worker with at least this long between its polls is waited for only if it may have a job.
pub(crate) const SLOW_POLL: Duration = Duration::from_secs(1);
/// A worker that polls without sleeping is idle after this much longer.
pub(crate) const BUSY_POLLING: Duration = Duration::from_secs(2);

/// How long the user's programs take, as learned from their runs.
#[derive(Debug, Clone, Default)]
pub(crate) struct Timing {
    /// The most times that one role sends each statement without concurrency, by label.
    pub occurrences: BTreeMap<Label, usize>,
    /// The longest that an operation sleeps between two statements.
    pub longest_sleep: Duration,
    /// How long the application goes on after its response.
    pub linger: Duration,
    /// The longest that a worker has been quiet before a statement of a job.
    pub job_gap: Duration,
    pub job_pace: JobPace,
}

/// Whether a worker still gets work after Redis has shown that it waits at an empty queue, as with
/// a job that sleeps or is delayed. Only a run that keeps waiting can tell.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum JobPace {
    #[default]
    Unknown,
    Prompt,
    /// The last run's late work may have been a timer of the queue's library.
    Doubtful,
    Late,
}

impl Timing {
    /// An actor that sleeps this long waits for something that no server reports, such as a message
    /// or a file lock. A wrong guess changes the order of a run, but not how it is judged.
    pub(crate) fn stall(&self) -> Duration {
        STALL + 2 * self.longest_sleep
    }

    /// A worker that sleeps this long has no job.
    pub(crate) fn idle(&self) -> Duration {
        WORKER_IDLE + self.job_gap.mul_f64(1.25)
    }
}

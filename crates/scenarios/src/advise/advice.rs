//! The advice at each leaf of the decision tree: what to use, its code, and its main risk.

use serde::Serialize;
use tokio::time::Duration;

use super::{
    case::{Case, Task, flag_value},
    questions::Pattern,
    snippets::{self, Snippet},
    workload::{longest_wait, serial_limit},
};
use locklab_shop::strategy::{
    StrategyId,
    server::{Backend, Store},
};

/// Why an irreversible call needs an outbox, whichever lock protects it.
const ONCE: &str = "No lock prevents a duplicate call, because a process can crash between the \
    call and the sale. Save the pending call atomically with the sale. Make the call afterwards, \
    with an idempotency key.";

const APP_CHECK: &str = "`locklab check-app` finds races in your own application code.";

/// How every job names a run. `docs/run-once.md` has the same sentences.
const RUN_ID: &str = "Use the job's name and scheduled time. In a Kubernetes CronJob, the Job's \
    name has both. Neither `concurrencyPolicy: Forbid` nor Laravel's `onOneServer()` guarantees \
    exactly one run.";

const HARMLESS_JOBS: &str = "run-once.md#harmless-duplicates";

const CACHE_STAMPEDE: &str = "choosing.md#cache-stampede";

const BOOKING_DEMO: &str = "`locklab anomaly double-booking` shows the race and its fixes.";

/// A queue for one product that takes longer than this to drain gets a warning.
const WAIT_MAX: Duration = Duration::from_secs(1);

/// A recommendation. In its texts, backticks mark code.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Advice {
    /// What to use, without a full stop.
    pub headline: &'static str,
    /// Why that works.
    pub reason: &'static str,
    /// The strategy that implements it. `None` if no strategy solves the problem.
    pub strategy: Option<StrategyId>,
    /// The language of the code, as Markdown names it.
    pub language: &'static str,
    /// The code to copy.
    pub code: String,
    /// The throughput limit for the user's figures.
    pub limit: Option<String>,
    /// For a job: where the ID of a run comes from.
    pub run_id: Option<&'static str>,
    /// What the user's figures or backends make necessary in addition.
    pub note: Option<&'static str>,
    /// The most likely way to fail.
    pub risk: &'static str,
    /// The page in `docs/` that treats this risk.
    pub risk_page: &'static str,
    /// The page in `docs/` that explains the recommendation.
    pub guide_page: &'static str,
    /// The strategy that sells as the code does. Only its test results and throughput describe the
    /// code: a reservation, an outbox or a job does other work than any strategy.
    pub measured_as: Option<StrategyId>,
    /// How to test the user's own version of the code, if `locklab check-app` can.
    pub app_check: Option<&'static str>,
    /// Whether the code replaces a read and a write that a SQL transaction alone does not protect.
    pub is_check_then_write: bool,
}

/// A risk, and the page that treats it.
type Risk = (&'static str, &'static str);

const POSTGRES_FAILOVER: Risk = (
    "A failover to an asynchronous replica can lose a confirmed sale. That unit is then sold \
     again. To prevent this, set `synchronous_standby_names`.",
    "failover.md#postgresql",
);
const MYSQL_FAILOVER: Risk = (
    "A failover to an asynchronous replica can lose a confirmed sale. That unit is then sold \
     again. To prevent this, use semisynchronous or group replication.",
    "failover.md#lost-sales",
);
const REDIS_DATA_LOSS: Risk = (
    "Redis can lose its latest writes in a crash or failover. The units of those lost sales are \
     then sold again. If money is at stake, keep the stock in a database.",
    "failover.md#lost-sales",
);
const POOL_EXHAUSTION: Risk = (
    "Each waiting request occupies a connection. One hot row can therefore exhaust the pool for \
     all products. Set a lock timeout.",
    "choosing.md#database-locks",
);
const CONFLICTS: Risk = (
    "On a hot key, most attempts conflict and repeat their work. If your logic fits in a Lua \
     script, use a script instead.",
    "choosing.md#database-locks",
);
const ABANDONED_RESERVATION: Risk = (
    "A crash or an abandoned order leaves a unit reserved. Expire reservations, but check the \
     payment before you release a unit.",
    "charging.md",
);
const NO_IDEMPOTENCY: Risk = (
    "A retry repeats the call if the API ignores idempotency keys or your key has expired. In that \
     case, look up the outcome before you retry.",
    "run-once.md#pitfalls",
);
const SECOND_RUN_ID: Risk = (
    "If two processes compute different run IDs, the job runs twice. Use the scheduled time, or \
     round the start time to the schedule.",
    "run-once.md#run-ids",
);
const CANCELLED_BOOKING: Risk = (
    "A cancelled booking still blocks its dates. Delete it, or add `WHERE (NOT cancelled)` to the \
     constraint.",
    "bookings.md#overlapping-dates",
);
const NULL_VALUE: Risk = (
    "Rows with a `NULL` in one of these columns never conflict. Declare the columns `NOT NULL`.",
    "bookings.md#same-value",
);
const UNLOCKED_WRITER: Risk = (
    "Every writer must take the lock, and check in a later statement. Under REPEATABLE READ, the \
     check can read a snapshot from before the lock.",
    "bookings.md#parent-row-lock",
);
const RERUN_AFTER_RELEASE: Risk = (
    "A process that starts after the lock is released gets a valid token and repeats the job. \
     Record each finished run in the same storage.",
    "run-once.md#why-a-lock-is-not-enough",
);
const EXPIRY: Risk = (
    "The job runs twice if it outlasts the TTL, or if Redis evicts the lock or loses its latest \
     writes.",
    "run-once.md#why-a-lock-is-not-enough",
);
const PAUSE_OR_EVICTION: Risk = (
    "The job runs twice if its process pauses until the lock expires, or if Redis evicts the lock.",
    "run-once.md#why-a-lock-is-not-enough",
);
const PAUSE: Risk = (
    "The job runs twice if its process pauses until the lock expires.",
    "run-once.md#why-a-lock-is-not-enough",
);
const CONNECTION_LOSS: Risk = (
    "If the connection drops, the lock is released while the job still runs. Advisory locks do not \
     work behind a connection pooler in transaction mode.",
    "choosing.md#database-locks",
);
const SECOND_PROCESS: Risk = (
    "A second process ignores the mutex. Even one server runs several processes if it uses \
     PHP-FPM, gunicorn workers or rolling deploys.",
    "choosing.md#alternatives-to-a-lock",
);
const EXPIRED_PERMIT: Risk = (
    "If a permit expires mid-call, or Redis fails over or evicts the key, more than N calls run at \
     once.",
    "concurrency-limits.md#failure-modes",
);
const SLOW_REBUILD: Risk = (
    "If a rebuild outlasts the lock's TTL, a second one starts. The slower rebuild can then \
     overwrite a newer value, which stays until the entry expires.",
    CACHE_STAMPEDE,
);
const PERMITS_PER_PROCESS: Risk = (
    "Each process gets its own N permits. Even one server runs several processes if it uses \
     PHP-FPM, gunicorn workers or rolling deploys.",
    "concurrency-limits.md#failure-modes",
);

impl Advice {
    pub(super) fn new(pattern: Pattern, case: &Case) -> Self {
        let advice = Self::for_pattern(pattern, case);
        let is_plain_sale = matches!(
            pattern,
            Pattern::AtomicUpdate | Pattern::ReadModifyWrite | Pattern::DurableStore
        );
        // `check-app` judges by the rows in a SQL database.
        let writes_rows = advice.language == "sql";
        Self {
            measured_as: advice.strategy.filter(|_| is_plain_sale),
            run_id: (case.is_job() && case.task == Task::Job && case.holders.is_none())
                .then_some(RUN_ID),
            app_check: writes_rows.then_some(APP_CHECK),
            is_check_then_write: writes_rows && !case.is_job(),
            ..advice
        }
    }

    fn for_pattern(pattern: Pattern, case: &Case) -> Self {
        match pattern {
            Pattern::AtomicUpdate => atomic_update(case),
            Pattern::ReadModifyWrite => read_modify_write(case),
            Pattern::Reservation => reservation(case),
            Pattern::SaleWithOutbox => sale_with_outbox(case),
            Pattern::DurableStore => durable_store(case),
            Pattern::ExclusionConstraint => booking(
                "No lock needed: use an exclusion constraint",
                "`FOR UPDATE` locks only rows that exist, so two requests can both find the dates \
                 free. The constraint rejects the second booking, whichever code inserts it.",
                snippets::EXCLUSION_CONSTRAINT,
                CANCELLED_BOOKING,
            ),
            Pattern::UniqueConstraint => booking(
                "No lock needed: use a unique constraint",
                "`FOR UPDATE` locks only rows that exist, so two requests can both find the value \
                 free. Insert without checking first, and handle the duplicate key error.",
                snippets::UNIQUE_CONSTRAINT,
                NULL_VALUE,
            ),
            Pattern::ParentLock => booking(
                "Lock the parent row, then check for an overlap",
                "`FOR UPDATE` locks only rows that exist, and MySQL has no exclusion constraint. \
                 Lock the room's row, so that its bookings take turns.",
                snippets::PARENT_LOCK,
                UNLOCKED_WRITER,
            ),
            Pattern::CountUnderLock => booking(
                "Lock the parent row, then count",
                "`FOR UPDATE` locks only rows that exist, so locking the enrolments cannot stop a \
                 new one. Lock the course's row, so that its enrolments take turns.",
                snippets::COUNT_UNDER_LOCK,
                UNLOCKED_WRITER,
            ),
            Pattern::JobOutbox => advice(
                "A lock is not enough: use an outbox and an idempotency key",
                "An external API cannot tell that your lock has expired. A lock also cannot stop a \
                 later process from repeating the job. Insert a unique row per run, and record \
                 each API call in the same transaction. Use a lock only to avoid wasted work.",
                None,
                snippets::JOB_OUTBOX,
                NO_IDEMPOTENCY,
                "run-once.md",
            ),
            Pattern::UniqueRun => advice(
                "No lock needed: insert a unique row per run",
                "The primary key rejects a second run, whether that run starts at the same time or \
                 later. A crash rolls back both the row and the job's writes, so a retry succeeds.",
                None,
                snippets::UNIQUE_RUN,
                SECOND_RUN_ID,
                "run-once.md",
            ),
            Pattern::Fencing => fencing(case),
            Pattern::RedisLock => redis_lock(case),
            Pattern::AdvisoryLock => advisory_lock(case),
            Pattern::ConsensusLock => consensus_lock(case),
            Pattern::Mutex => advice(
                "An in-process mutex is enough",
                "With exactly one process, only its own threads and tasks can overlap. The mutex \
                 stops an overlap, and the record of the run stops a repeat.",
                Some(StrategyId::Mutex),
                snippets::MUTEX,
                SECOND_PROCESS,
                HARMLESS_JOBS,
            ),
            Pattern::RedisSemaphore => with_permits(redis_semaphore(case), case),
            Pattern::LocalSemaphore => with_permits(local_semaphore(), case),
            Pattern::CacheRebuild => cache_rebuild(case),
            Pattern::Payout => advice(
                "A lock is not enough: record the payout, then send it from an outbox",
                "A bank's API cannot tell that your lock has expired, and a process can crash just \
                 after its call. Take the payout's ID from what it pays for, such as an invoice, \
                 so that every retry has the same ID.",
                None,
                snippets::PAYOUT,
                NO_IDEMPOTENCY,
                "run-once.md",
            ),
        }
    }

    /// The headline with its strategy, as a sentence.
    pub(super) fn sentence(&self) -> String {
        match self.strategy {
            Some(id) => format!("{} (`{}`).", self.headline, id.name()),
            None => format!("{}.", self.headline),
        }
    }
}

fn advice(
    headline: &'static str,
    reason: &'static str,
    strategy: Option<StrategyId>,
    (language, code): Snippet,
    (risk, risk_page): Risk,
    guide_page: &'static str,
) -> Advice {
    Advice {
        headline,
        reason,
        strategy,
        language,
        code: code.to_owned(),
        limit: None,
        run_id: None,
        note: None,
        risk,
        risk_page,
        guide_page,
        measured_as: None,
        app_check: None,
        is_check_then_write: false,
    }
}

/// The strategy that checks and updates this store in one step, and how it can lose a sale.
fn atomic(store: Store) -> (StrategyId, Risk) {
    match store {
        Store::Postgres => (StrategyId::PostgresAtomic, POSTGRES_FAILOVER),
        Store::MySql => (StrategyId::MysqlAtomic, MYSQL_FAILOVER),
        Store::Redis => (StrategyId::Atomic, REDIS_DATA_LOSS),
    }
}

/// Advice to take the unit in one atomic step, and to do the work afterwards.
fn sell_first(
    case: &Case,
    (headline, reason): (&'static str, &'static str),
    [sql, lua]: [Snippet; 2],
    risk: Risk,
    guide_page: &'static str,
) -> Advice {
    let (strategy, _) = atomic(case.store());
    let code = if case.store() == Store::Redis { lua } else { sql };
    let limit = serial_limit(case).map(|limit| {
        format!("Without a lock, your requests work in parallel. With a lock, {limit}")
    });
    let note = (case.must_survive_failover() && case.calls_service())
        .then_some("Replicate synchronously, or a failover can lose a sale.");
    Advice { limit, note, ..advice(headline, reason, Some(strategy), code, risk, guide_page) }
}

fn atomic_update(case: &Case) -> Advice {
    let texts = (
        "No lock needed: use one atomic update",
        "Check and decrement the stock in one step. There is no race condition, and no \
         lock that can expire. If a request is retried, the code below makes a second sale. To \
         prevent that, also record a unique order ID in the same transaction or script.",
    );
    let code = [snippets::ATOMIC_SQL, snippets::ATOMIC_LUA];
    let (_, risk) = atomic(case.store());
    sell_first(case, texts, code, risk, "choosing.md")
}

fn reservation(case: &Case) -> Advice {
    let texts = (
        "No lock needed: reserve the unit, then charge",
        "Never hold a lock during a payment. Reserve the unit in one atomic step, and charge \
         afterwards. If the charge fails or the reservation expires, release the unit.",
    );
    let code = [snippets::RESERVATION_SQL, snippets::RESERVATION_LUA];
    sell_first(case, texts, code, ABANDONED_RESERVATION, "charging.md")
}

fn sale_with_outbox(case: &Case) -> Advice {
    let texts = ("No lock needed: sell first, then call from an outbox", ONCE);
    let code = [snippets::SALE_OUTBOX_SQL, snippets::SALE_OUTBOX_LUA];
    sell_first(case, texts, code, NO_IDEMPOTENCY, "run-once.md")
}

fn read_modify_write(case: &Case) -> Advice {
    let row_lock = |strategy| {
        advice(
            "Lock the row with `SELECT … FOR UPDATE`",
            "The lock and the write share a transaction, so you need no lock service. Do not call \
             other services while you hold the lock. `FOR UPDATE` locks only rows that exist, so \
             it cannot stop a double booking.",
            Some(strategy),
            snippets::ROW_LOCK,
            POOL_EXHAUSTION,
            "transactions.md",
        )
    };
    let advice = match case.store() {
        Store::Postgres => row_lock(StrategyId::PostgresRow),
        Store::MySql => row_lock(StrategyId::MysqlRow),
        Store::Redis => advice(
            "Use optimistic locking with `WATCH`",
            "Redis rejects the write if the stock has changed since you read it. There is no lock \
             that can expire.",
            Some(StrategyId::Optimistic),
            snippets::WATCH,
            CONFLICTS,
            "choosing.md#database-locks",
        ),
    };
    let remedy = match case.store() {
        Store::Redis => {
            "One request at a time is too slow for a hot product. Reserve the unit first, then run \
             your logic."
        }
        Store::Postgres | Store::MySql => {
            "One request at a time is too slow for a hot product. Give each unit a row, and claim \
             it with `FOR UPDATE SKIP LOCKED`. Or reserve the unit first."
        }
    };
    let note = (longest_wait(case) > WAIT_MAX).then_some(remedy);
    Advice { limit: serial_limit(case), note, ..advice }
}

fn durable_store(case: &Case) -> Advice {
    let is_mysql = case.has(Backend::MySql) && !case.has(Backend::Postgres);
    let (strategy, risk) = atomic(if is_mysql { Store::MySql } else { Store::Postgres });
    let advice = advice(
        "No Redis strategy fits: keep the stock in a database",
        "Redis replicates asynchronously, so a failover can lose a confirmed sale. No lock and no \
         Redis setting prevents that. A database can wait for a replica before it confirms a \
         commit.",
        Some(strategy),
        snippets::ATOMIC_SQL,
        risk,
        "failover.md",
    );
    let note = case.calls_service().then_some("Call other services only after this update.");
    Advice { note, ..advice }
}

fn booking(headline: &'static str, reason: &'static str, code: Snippet, risk: Risk) -> Advice {
    Advice { note: Some(BOOKING_DEMO), ..advice(headline, reason, None, code, risk, "bookings.md") }
}

fn fencing(case: &Case) -> Advice {
    let has_consensus = case.has(Backend::Etcd) || case.has(Backend::ZooKeeper);
    let (strategy, note) = if has_consensus {
        (consensus(case).0, None)
    } else if case.has(Backend::Redis) && !case.must_survive_failover() {
        let note = "A Redis failover, restart or eviction can roll back the counter that issues the \
            tokens. etcd and ZooKeeper do not have that problem.";
        (StrategyId::Fenced, Some(note))
    } else {
        (
            StrategyId::Etcd,
            Some("This lock needs etcd or ZooKeeper, but you listed neither in `--backend`."),
        )
    };
    let advice = advice(
        "Use a lock with fencing tokens",
        "A paused process can still write after its lock has expired. Send the lock's fencing \
         token with every write. The storage must reject a write if it has already seen a higher \
         token.",
        Some(strategy),
        snippets::FENCING,
        RERUN_AFTER_RELEASE,
        "fencing.md",
    );
    Advice { note, ..advice }
}

fn redis_lock(case: &Case) -> Advice {
    let headline = "A lock on a single Redis is enough";
    let mut advice = if case.worst < case.ttl {
        let reason = "The lock stops an overlap, and the record of the run stops a late starter. \
            Choose a TTL that is longer than the slowest run.";
        let code = snippets::REDIS_LOCK;
        advice(headline, reason, Some(StrategyId::Safe), code, EXPIRY, HARMLESS_JOBS)
    } else {
        let reason = "The lock stops an overlap, and the record of the run stops a late starter. \
            A run can outlast the TTL, so renew the lock while the job runs.";
        let code = snippets::RENEWED_REDIS_LOCK;
        advice(headline, reason, Some(StrategyId::Watchdog), code, PAUSE_OR_EVICTION, HARMLESS_JOBS)
    };
    advice.code = advice.code.replace("{ttl}", &case.ttl.as_secs_f64().ceil().to_string());
    advice.note = Some("`locklab check --example python` prints tested lock code.");
    advice
}

fn advisory_lock(case: &Case) -> Advice {
    let (strategy, code) = match case.has(Backend::Postgres) {
        true => (StrategyId::PostgresAdvisory, snippets::POSTGRES_ADVISORY),
        false => (StrategyId::MysqlLock, snippets::MYSQL_ADVISORY),
    };
    advice(
        "An advisory lock is enough",
        "The lock stops an overlap, and the record of the run stops a late starter. The lock has \
         no TTL to tune: it is released when its connection closes.",
        Some(strategy),
        code,
        CONNECTION_LOSS,
        HARMLESS_JOBS,
    )
}

fn consensus(case: &Case) -> (StrategyId, Snippet) {
    match case.has(Backend::Etcd) {
        true => (StrategyId::Etcd, snippets::ETCD_LOCK),
        false => (StrategyId::Zookeeper, snippets::ZOOKEEPER_LOCK),
    }
}

fn consensus_lock(case: &Case) -> Advice {
    let (strategy, code) = consensus(case);
    advice(
        "Use the lock in your client library",
        "The lock stops an overlap, and the record of the run stops a late starter. The client \
         library renews the lock, which survives while a majority of the servers is up.",
        Some(strategy),
        code,
        PAUSE,
        HARMLESS_JOBS,
    )
}

/// A TTL that outlasts the worst case, and a sentence about it if it is not the user's.
fn sufficient_ttl(case: &Case, work: &str) -> (Duration, Option<String>) {
    if case.worst < case.ttl {
        return (case.ttl, None);
    }
    let ttl = case.worst.saturating_mul(2);
    let [worst, raised] = [case.worst, ttl].map(flag_value);
    (ttl, Some(format!("A {work} can take {worst}, so the TTL in the code is raised to {raised}.")))
}

fn cache_rebuild(case: &Case) -> Advice {
    let advice = advice(
        "A lock on a single Redis is enough: let one request rebuild the entry",
        "When a popular entry expires, all its readers rebuild it at once: a cache stampede. A \
         duplicate rebuild only wastes work, so the lock needs no fencing token.",
        Some(StrategyId::Safe),
        snippets::CACHE_REBUILD,
        SLOW_REBUILD,
        CACHE_STAMPEDE,
    );
    let (ttl, limit) = sufficient_ttl(case, "rebuild");
    let note = (!case.has(Backend::Redis)).then_some(
        "This code needs Redis, which `--backend` does not list. Any other lock works too.",
    );
    let code = advice.code.replace("{ttl}", &ttl.as_secs_f64().ceil().to_string());
    Advice { code, limit, note, ..advice }
}

fn with_permits(advice: Advice, case: &Case) -> Advice {
    let code = advice.code.replace("{holders}", &case.holders.unwrap_or(1).to_string());
    Advice { code, ..advice }
}

fn redis_semaphore(case: &Case) -> Advice {
    let advice = advice(
        "Use a semaphore whose permits expire",
        "Each holder has its own deadline, so a crash cannot leak a permit. To limit calls per \
         second, use a rate limiter instead.",
        None,
        snippets::REDIS_SEMAPHORE,
        EXPIRED_PERMIT,
        "concurrency-limits.md",
    );
    let (ttl, limit) = sufficient_ttl(case, "call");
    let note = if case.has(Backend::Redis) {
        "`locklab check --example python --holders 3` prints a complete, tested semaphore. So do \
         `php`, `node` and `sh`."
    } else {
        "This needs Redis, which `--backend` does not list. In SQL, lock one of N rows with \
         `SELECT … FOR UPDATE SKIP LOCKED`."
    };
    let code = advice.code.replace("{ttl}", &ttl.as_millis().to_string());
    Advice { code, limit, note: Some(note), ..advice }
}

fn local_semaphore() -> Advice {
    advice(
        "An in-process semaphore is enough",
        "With exactly one process, the permits need no server and no TTL. To limit calls per \
         second, use a rate limiter instead.",
        None,
        snippets::LOCAL_SEMAPHORE,
        PERMITS_PER_PROCESS,
        "concurrency-limits.md",
    )
}

//! The decision tree. `locklab advise` and the page `/which` walk it, and a test checks that
//! `docs/choosing.md` has the same questions and answers.

use super::{
    case::{Case, Change, Setting, Task, WorkWhen},
    workload::Figure,
};
use locklab_cli::{Conflict, DoubleSale, Failover, ProcessCount, Target};
use locklab_shop::strategy::server::{Backend, Store};

/// A question about the use case.
#[derive(Debug)]
#[non_exhaustive]
pub struct Question {
    /// The name of its query parameter.
    pub name: &'static str,
    /// The name of its flag.
    pub flag: &'static str,
    /// The question itself.
    pub text: &'static str,
    /// The possible answers. The first is the default.
    pub answers: &'static [Answer],
    /// The value of the answer that a case implies.
    implied: fn(&Case) -> &'static str,
}

/// An answer to a [`Question`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Answer {
    /// The value of the query parameter.
    pub value: &'static str,
    /// The value of the flag.
    pub word: &'static str,
    /// The answer in words.
    pub label: &'static str,
    /// What the answer sets. The first of them belongs to this question.
    pub(super) settings: &'static [Setting],
    next: Next,
}

/// A question with the user's answer.
pub type Step = (&'static Question, &'static Answer);

#[derive(Debug, Clone, Copy)]
enum Next {
    Ask(&'static Question),
    Use(Pattern),
}

/// A leaf of the tree: what to build.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pattern {
    AtomicUpdate,
    ReadModifyWrite,
    Reservation,
    SaleWithOutbox,
    DurableStore,
    ExclusionConstraint,
    UniqueConstraint,
    ParentLock,
    CountUnderLock,
    JobOutbox,
    UniqueRun,
    Fencing,
    RedisLock,
    AdvisoryLock,
    ConsensusLock,
    Mutex,
    RedisSemaphore,
    LocalSemaphore,
    CacheRebuild,
    Payout,
}

impl Pattern {
    /// The figures that the advice depends on.
    pub fn figures(self) -> &'static [Figure] {
        match self {
            Self::ReadModifyWrite | Self::Reservation | Self::SaleWithOutbox => {
                &[Figure::Work, Figure::Buyers]
            }
            Self::RedisLock | Self::CacheRebuild => &[Figure::Worst],
            Self::RedisSemaphore => &[Figure::Holders, Figure::Worst],
            Self::LocalSemaphore => &[Figure::Holders],
            _ => &[],
        }
    }
}

const fn answer(
    value: &'static str,
    label: &'static str,
    settings: &'static [Setting],
    next: Next,
) -> Answer {
    Answer { value, word: value, label, settings, next }
}

impl Answer {
    /// Gives the flag a clearer value than the query parameter, which old links fix.
    const fn with_flag_value(self, word: &'static str) -> Self {
        Self { word, ..self }
    }

    /// The questions that can follow this answer.
    pub(super) fn follow_ups(&self) -> Vec<&'static Question> {
        match self.next {
            Next::Ask(question) => question.with_follow_ups(),
            Next::Use(_) => Vec::new(),
        }
    }
}

pub static RESOURCE: Question = Question {
    name: "stock",
    flag: "protect",
    text: "What do you need to protect?",
    answers: &[
        answer(
            "postgres",
            "Stock in PostgreSQL",
            &[Setting::Change(Change::Row), Setting::Have(Backend::Postgres)],
            Next::Ask(&WORK),
        )
        .with_flag_value("stock-in-postgres"),
        answer(
            "mysql",
            "Stock in MySQL",
            &[Setting::Change(Change::Row), Setting::Have(Backend::MySql)],
            Next::Ask(&WORK),
        )
        .with_flag_value("stock-in-mysql"),
        answer(
            "redis",
            "Stock in Redis",
            &[Setting::Change(Change::Counter), Setting::Have(Backend::Redis)],
            Next::Ask(&FAILOVER),
        )
        .with_flag_value("stock-in-redis"),
        answer(
            "booking",
            "A booking, or a row that must not exist twice",
            &[Setting::Booking],
            Next::Ask(&CONFLICT),
        ),
        answer(
            "job",
            "A cron job, CronJob or background task",
            &[Setting::Change(Change::Outside)],
            Next::Ask(&DUPLICATE),
        ),
        answer("limit", "At most N at once", &[Setting::Holders], Next::Ask(&CALLERS))
            .with_flag_value("n-at-once"),
        answer(
            "cache",
            "A cache entry that is slow to rebuild",
            &[Setting::Cache],
            Next::Use(Pattern::CacheRebuild),
        ),
        answer(
            "payout",
            "A payout or refund that must happen once",
            &[Setting::Payout],
            Next::Use(Pattern::Payout),
        ),
    ],
    implied: |case| match case.store() {
        _ if case.holders.is_some() => "limit",
        _ if case.is_booking => "booking",
        _ if case.task == Task::Cache => "cache",
        _ if case.task == Task::Payout => "payout",
        _ if case.is_job() => "job",
        Store::Postgres => "postgres",
        Store::MySql => "mysql",
        Store::Redis => "redis",
    },
};

static FAILOVER: Question = Question {
    name: "failover",
    flag: "survive-failover",
    text: "Must every sale survive a Redis failover?",
    answers: &[
        answer(
            "no",
            "No, or there is no replica",
            &[Setting::Failover(Failover::No)],
            Next::Ask(&WORK),
        ),
        answer("yes", "Yes", &[Setting::Failover(Failover::Yes)], Next::Use(Pattern::DurableStore)),
    ],
    implied: |case| if case.must_survive_failover() { "yes" } else { "no" },
};

pub static WORK: Question = Question {
    name: "between",
    flag: "between",
    text: "What happens between the stock check and the sale?",
    answers: &[
        answer(
            "nothing",
            "Nothing",
            &[Setting::WorkWhen(WorkWhen::AfterSale)],
            Next::Use(Pattern::AtomicUpdate),
        ),
        answer(
            "undo",
            "A payment, or another call I can undo",
            &[Setting::WorkWhen(WorkWhen::BeforeSale)],
            Next::Use(Pattern::Reservation),
        )
        .with_flag_value("payment"),
        answer(
            "once",
            "A call I cannot undo",
            &[Setting::WorkWhen(WorkWhen::Once)],
            Next::Use(Pattern::SaleWithOutbox),
        )
        .with_flag_value("irreversible-call"),
        answer(
            "logic",
            "My own logic, with no external calls",
            &[Setting::LocalWork],
            Next::Use(Pattern::ReadModifyWrite),
        )
        .with_flag_value("own-logic"),
    ],
    implied: |case| match case.work_when {
        _ if case.local_work => "logic",
        WorkWhen::AfterSale => "nothing",
        WorkWhen::BeforeSale => "undo",
        WorkWhen::Once => "once",
    },
};

static CONFLICT: Question = Question {
    name: "conflict",
    flag: "conflict",
    text: "When do two rows conflict?",
    answers: &[
        answer(
            "overlap",
            "Their dates or times overlap",
            &[Setting::Conflict(Conflict::Overlap)],
            Next::Ask(&DATABASE),
        ),
        answer(
            "same-value",
            "They have the same value, like a seat",
            &[Setting::Conflict(Conflict::SameValue)],
            Next::Use(Pattern::UniqueConstraint),
        ),
        answer(
            "over-limit",
            "They exceed a limit, like a course's places",
            &[Setting::Conflict(Conflict::OverLimit)],
            Next::Use(Pattern::CountUnderLock),
        ),
    ],
    implied: |case| match case.conflict {
        Conflict::Overlap => "overlap",
        Conflict::SameValue => "same-value",
        Conflict::OverLimit => "over-limit",
    },
};

static DATABASE: Question = Question {
    name: "database",
    flag: "database",
    text: "Which database holds the bookings?",
    answers: &[
        answer(
            "postgres",
            "PostgreSQL",
            &[Setting::Have(Backend::Postgres)],
            Next::Use(Pattern::ExclusionConstraint),
        ),
        answer("mysql", "MySQL", &[Setting::Have(Backend::MySql)], Next::Use(Pattern::ParentLock)),
    ],
    implied: |case| if case.store() == Store::MySql { "mysql" } else { "postgres" },
};

static DUPLICATE: Question = Question {
    name: "duplicate",
    flag: "runs-twice",
    text: "What if the job runs twice?",
    answers: &[
        answer(
            "harmful",
            "It does damage, like a double payout",
            &[Setting::DoubleSale(DoubleSale::Forbidden)],
            Next::Ask(&TARGET),
        )
        .with_flag_value("damage"),
        answer(
            "harmless",
            "It only wastes work",
            &[Setting::DoubleSale(DoubleSale::Annoying)],
            Next::Ask(&PROCESSES),
        )
        .with_flag_value("wasted-work"),
    ],
    implied: |case| if case.is_duplicate_harmful() { "harmful" } else { "harmless" },
};

static TARGET: Question = Question {
    name: "target",
    flag: "writes-to",
    text: "What does the job write to?",
    answers: &[
        answer(
            "api",
            "An external API, like a bank's",
            &[Setting::Target(Target::Api)],
            Next::Use(Pattern::JobOutbox),
        ),
        answer(
            "database",
            "My database, in one transaction",
            &[Setting::Target(Target::Database)],
            Next::Use(Pattern::UniqueRun),
        ),
        answer(
            "storage",
            "Storage that can check a fencing token",
            &[Setting::Target(Target::Storage)],
            Next::Use(Pattern::Fencing),
        ),
    ],
    implied: |case| case.target.into(),
};

static PROCESSES: Question = Question {
    name: "processes",
    flag: "processes",
    text: "Can more than one process run the code?",
    answers: &process_count_answers(Next::Ask(&BACKEND), Next::Use(Pattern::Mutex)),
    implied: |case| case.processes.into(),
};

/// The same question, for a limit instead of a lock.
static CALLERS: Question = Question {
    answers: &process_count_answers(
        Next::Use(Pattern::RedisSemaphore),
        Next::Use(Pattern::LocalSemaphore),
    ),
    ..PROCESSES
};

const fn process_count_answers(many: Next, one: Next) -> [Answer; 2] {
    [
        answer(
            "many",
            "Yes: workers, hosts or rolling deploys",
            &[Setting::Processes(ProcessCount::Many)],
            many,
        ),
        answer(
            "one",
            "No, not even during a deploy",
            &[Setting::Processes(ProcessCount::One)],
            one,
        ),
    ]
}

static BACKEND: Question = Question {
    name: "backend",
    flag: "backend",
    text: "Which backend do you already run?",
    answers: &[
        answer("redis", "Redis", &[Setting::Have(Backend::Redis)], Next::Use(Pattern::RedisLock)),
        answer(
            "postgres",
            "PostgreSQL",
            &[Setting::Have(Backend::Postgres)],
            Next::Use(Pattern::AdvisoryLock),
        ),
        answer(
            "mysql",
            "MySQL",
            &[Setting::Have(Backend::MySql)],
            Next::Use(Pattern::AdvisoryLock),
        ),
        answer("etcd", "etcd", &[Setting::Have(Backend::Etcd)], Next::Use(Pattern::ConsensusLock)),
        answer(
            "zookeeper",
            "ZooKeeper",
            &[Setting::Have(Backend::ZooKeeper)],
            Next::Use(Pattern::ConsensusLock),
        ),
    ],
    implied: |case| {
        let preferred = [Backend::Redis, Backend::Postgres, Backend::MySql, Backend::Etcd];
        preferred.into_iter().find(|it| case.has(*it)).unwrap_or(Backend::ZooKeeper).into()
    },
};

impl Question {
    /// The answer with this value.
    pub(super) fn answer(&self, value: &str) -> Option<&'static Answer> {
        self.answers.iter().find(|answer| answer.value == value)
    }

    /// This question, and those that can follow it. One that several answers lead to is repeated.
    pub(super) fn with_follow_ups(&'static self) -> Vec<&'static Self> {
        [self].into_iter().chain(self.answers.iter().flat_map(Answer::follow_ups)).collect()
    }

    /// Whether one of these settings answers the question.
    pub(super) fn is_answered_by(&self, given: &[Setting]) -> bool {
        let mut own = self.answers.iter().filter_map(|answer| answer.settings.first());
        own.any(|setting| given.iter().any(|it| it.is_like(*setting)))
    }
}

/// Walks the tree. `ask` can answer a question, which changes the case. If it does not, the case
/// implies the answer.
pub fn walk<E>(
    case: &mut Case,
    mut ask: impl FnMut(&'static Question) -> Result<Option<&'static Answer>, E>,
) -> Result<(Vec<Step>, Pattern), E> {
    let mut question = &RESOURCE;
    let mut steps = Vec::new();
    loop {
        let answer = match ask(question)? {
            Some(answer) => {
                answer.settings.iter().for_each(|setting| setting.apply(case));
                answer
            }
            None => question.answer((question.implied)(case)).unwrap_or(&question.answers[0]),
        };
        steps.push((question, answer));
        match answer.next {
            Next::Ask(next) => question = next,
            Next::Use(pattern) => return Ok((steps, pattern)),
        }
    }
}

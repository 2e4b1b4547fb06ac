//! The decision tree. `locklab advise` and the page `/which` walk it, and a test checks that
//! `docs/choosing.md` has the same questions and answers.

use super::{
    case::{Case, Flag},
    workload::Figure,
};
use locklab_cli::{Change, DoubleSale, Failover, Spread, Target, WorkWhen};
use locklab_shop::strategy::server::{Backend, Store};

/// A question about the use case.
#[derive(Debug)]
#[non_exhaustive]
pub struct Question {
    /// The name of its query parameter.
    pub name: &'static str,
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
    /// The answer in words.
    pub label: &'static str,
    /// The same answer as flags. The first of them belongs to this question.
    pub(super) flags: &'static [Flag],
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
    JobOutbox,
    UniqueRun,
    Fencing,
    RedisLock,
    AdvisoryLock,
    ConsensusLock,
    Mutex,
    RedisSemaphore,
    LocalSemaphore,
}

impl Pattern {
    /// The figures that the advice depends on.
    pub fn figures(self) -> &'static [Figure] {
        match self {
            Self::ReadModifyWrite | Self::Reservation | Self::SaleWithOutbox => {
                &[Figure::Work, Figure::Buyers]
            }
            Self::RedisLock => &[Figure::Worst],
            Self::RedisSemaphore => &[Figure::Holders, Figure::Worst],
            Self::LocalSemaphore => &[Figure::Holders],
            _ => &[],
        }
    }
}

const fn answer(
    value: &'static str,
    label: &'static str,
    flags: &'static [Flag],
    next: Next,
) -> Answer {
    Answer { value, label, flags, next }
}

pub static RESOURCE: Question = Question {
    name: "stock",
    text: "What do you need to protect?",
    answers: &[
        answer(
            "postgres",
            "Stock in PostgreSQL",
            &[Flag::Change(Change::Row), Flag::Have(Backend::Postgres)],
            Next::Ask(&WORK),
        ),
        answer(
            "mysql",
            "Stock in MySQL",
            &[Flag::Change(Change::Row), Flag::Have(Backend::MySql)],
            Next::Ask(&WORK),
        ),
        answer(
            "redis",
            "Stock in Redis",
            &[Flag::Change(Change::Counter), Flag::Have(Backend::Redis)],
            Next::Ask(&FAILOVER),
        ),
        answer(
            "job",
            "A scheduled job or background task",
            &[Flag::Change(Change::Outside)],
            Next::Ask(&DUPLICATE),
        ),
        answer("limit", "At most N at once", &[Flag::Holders], Next::Ask(&CALLERS)),
    ],
    implied: |case| match case.store() {
        _ if case.holders.is_some() => "limit",
        _ if case.is_job() => "job",
        Store::Postgres => "postgres",
        Store::MySql => "mysql",
        Store::Redis => "redis",
    },
};

static FAILOVER: Question = Question {
    name: "failover",
    text: "Must every sale survive a Redis failover?",
    answers: &[
        answer(
            "no",
            "No, or there is no replica",
            &[Flag::Failover(Failover::No)],
            Next::Ask(&WORK),
        ),
        answer("yes", "Yes", &[Flag::Failover(Failover::Yes)], Next::Use(Pattern::DurableStore)),
    ],
    implied: |case| if case.must_survive_failover() { "yes" } else { "no" },
};

static WORK: Question = Question {
    name: "between",
    text: "What happens between the stock check and the sale?",
    answers: &[
        answer(
            "nothing",
            "Nothing",
            &[Flag::WorkWhen(WorkWhen::AfterSale)],
            Next::Use(Pattern::AtomicUpdate),
        ),
        answer(
            "undo",
            "A payment, or another call I can undo",
            &[Flag::WorkWhen(WorkWhen::BeforeSale)],
            Next::Use(Pattern::Reservation),
        ),
        answer(
            "once",
            "A call I cannot undo",
            &[Flag::WorkWhen(WorkWhen::Once)],
            Next::Use(Pattern::SaleWithOutbox),
        ),
        answer(
            "logic",
            "My own logic, with no external calls",
            &[Flag::LocalWork],
            Next::Use(Pattern::ReadModifyWrite),
        ),
    ],
    implied: |case| match case.work_when {
        _ if case.local_work => "logic",
        WorkWhen::AfterSale => "nothing",
        WorkWhen::BeforeSale => "undo",
        WorkWhen::Once => "once",
    },
};

static DUPLICATE: Question = Question {
    name: "duplicate",
    text: "What if the job runs twice?",
    answers: &[
        answer(
            "harmful",
            "It does damage, like a double payout",
            &[Flag::DoubleSale(DoubleSale::Forbidden)],
            Next::Ask(&TARGET),
        ),
        answer(
            "harmless",
            "It only wastes work",
            &[Flag::DoubleSale(DoubleSale::Annoying)],
            Next::Ask(&PROCESSES),
        ),
    ],
    implied: |case| if case.is_duplicate_harmful() { "harmful" } else { "harmless" },
};

static TARGET: Question = Question {
    name: "target",
    text: "What does the job write to?",
    answers: &[
        answer(
            "api",
            "An external API, like a bank's",
            &[Flag::Target(Target::Api)],
            Next::Use(Pattern::JobOutbox),
        ),
        answer(
            "database",
            "My database, in one transaction",
            &[Flag::Target(Target::Database)],
            Next::Use(Pattern::UniqueRun),
        ),
        answer(
            "storage",
            "Storage that can check a fencing token",
            &[Flag::Target(Target::Storage)],
            Next::Use(Pattern::Fencing),
        ),
    ],
    implied: |case| case.target.into(),
};

static PROCESSES: Question = Question {
    name: "processes",
    text: "Can more than one process run the job?",
    answers: &[
        answer(
            "many",
            "Yes: workers, hosts or rolling deploys",
            &[Flag::Processes(Spread::Many)],
            Next::Ask(&BACKEND),
        ),
        answer(
            "one",
            "No, not even during a deploy",
            &[Flag::Processes(Spread::One)],
            Next::Use(Pattern::Mutex),
        ),
    ],
    implied: |case| case.processes.into(),
};

static BACKEND: Question = Question {
    name: "backend",
    text: "Which backend do you already run?",
    answers: &[
        answer("redis", "Redis", &[Flag::Have(Backend::Redis)], Next::Use(Pattern::RedisLock)),
        answer(
            "postgres",
            "PostgreSQL",
            &[Flag::Have(Backend::Postgres)],
            Next::Use(Pattern::AdvisoryLock),
        ),
        answer("mysql", "MySQL", &[Flag::Have(Backend::MySql)], Next::Use(Pattern::AdvisoryLock)),
        answer("etcd", "etcd", &[Flag::Have(Backend::Etcd)], Next::Use(Pattern::ConsensusLock)),
        answer(
            "zookeeper",
            "ZooKeeper",
            &[Flag::Have(Backend::ZooKeeper)],
            Next::Use(Pattern::ConsensusLock),
        ),
    ],
    implied: |case| {
        let preferred = [Backend::Redis, Backend::Postgres, Backend::MySql, Backend::Etcd];
        preferred.into_iter().find(|it| case.has(*it)).unwrap_or(Backend::ZooKeeper).into()
    },
};

static CALLERS: Question = Question {
    name: "processes",
    text: "Can more than one process make the calls?",
    answers: &[
        answer(
            "many",
            "Yes: workers, hosts or rolling deploys",
            &[Flag::Processes(Spread::Many)],
            Next::Use(Pattern::RedisSemaphore),
        ),
        answer(
            "one",
            "No, not even during a deploy",
            &[Flag::Processes(Spread::One)],
            Next::Use(Pattern::LocalSemaphore),
        ),
    ],
    implied: |case| case.processes.into(),
};

impl Question {
    /// The answer with this value.
    pub(super) fn answer(&self, value: &str) -> Option<&'static Answer> {
        self.answers.iter().find(|answer| answer.value == value)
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
                answer.flags.iter().for_each(|flag| flag.apply(case));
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

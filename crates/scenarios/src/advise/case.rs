//! The user's use case, and the settings that describe it.

use std::mem::discriminant;

use serde::Serialize;
use tokio::time::Duration;

use locklab_cli::{AdviseArgs, Conflict, DoubleSale, Failover, ProcessCount, Target};
use locklab_shop::strategy::server::{Backend, Store};

/// The permits of a concurrency limit, until the user gives a number.
const HOLDERS_DEFAULT: u32 = 3;

#[derive(Debug, Clone, Serialize)]
pub struct Case {
    pub work: Duration,
    /// The longest that the work can take, including process pauses.
    pub worst: Duration,
    pub ttl: Duration,
    pub buyers: u32,
    pub double_sale: DoubleSale,
    pub processes: ProcessCount,
    pub change: Change,
    /// What the code does, if it changes something [outside](Change::Outside).
    pub task: Task,
    pub work_when: WorkWhen,
    /// Whether the work between the read and the write makes no network calls.
    pub local_work: bool,
    pub target: Target,
    pub failover: Failover,
    /// The backends that the user can use. Empty means any.
    pub servers: Vec<Backend>,
    /// How many calls may run at once, if the case is a concurrency limit.
    pub holders: Option<u32>,
    /// Whether the code inserts rows that must not conflict, instead of changing stock.
    pub is_booking: bool,
    pub conflict: Conflict,
}

/// What the code changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Change {
    /// A counter in Redis.
    Counter,
    /// A row in PostgreSQL or MySQL.
    Row,
    /// Whatever a job or an external API changes.
    Outside,
}

/// A kind of work that no strategy's data store protects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Task {
    Job,
    Cache,
    Payout,
}

/// When the work runs.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum WorkWhen {
    #[default]
    AfterSale,
    /// Before the sale, and it can be undone.
    BeforeSale,
    /// Before the sale, and it cannot be undone.
    Once,
}

/// An unanswered question gets the answer that assumes the least about the user's system.
impl Default for Case {
    fn default() -> Self {
        Self {
            work: Duration::ZERO,
            worst: Duration::ZERO,
            ttl: Duration::from_secs(5),
            buyers: 20,
            double_sale: DoubleSale::Forbidden,
            processes: ProcessCount::Many,
            change: Change::Row,
            task: Task::Job,
            work_when: WorkWhen::default(),
            local_work: false,
            target: Target::default(),
            failover: Failover::default(),
            servers: Vec::new(),
            holders: None,
            is_booking: false,
            conflict: Conflict::Overlap,
        }
    }
}

impl Case {
    /// The case that these settings describe, without its [workload](super::workload::Workload).
    pub fn new(args: &AdviseArgs, settings: &[Setting]) -> Self {
        let servers = args.backend.iter().map(|it| it.backend()).collect();
        let mut case = Self { ttl: args.ttl, servers, ..Self::default() };
        settings.iter().for_each(|setting| setting.apply(&mut case));
        case
    }

    /// Where the stock is. For a job, the database that holds its outbox.
    pub fn store(&self) -> Store {
        let database = self.servers.iter().find_map(|backend| match backend {
            Backend::Postgres => Some(Store::Postgres),
            Backend::MySql => Some(Store::MySql),
            _ => None,
        });
        match (self.change, database) {
            (Change::Counter, Some(database)) if !self.lists(Backend::Redis) => database,
            (Change::Counter, _) => Store::Redis,
            (_, database) => database.unwrap_or(Store::Postgres),
        }
    }

    /// Whether `--backend` is missing, or lists this backend.
    pub fn lists(&self, backend: Backend) -> bool {
        self.servers.is_empty()
            || self.servers.contains(&backend)
            || backend == Backend::Redis && self.servers.contains(&Backend::Redlock)
    }

    /// Whether the user can use this backend. The one that holds the stock need not be listed.
    pub fn has(&self, backend: Backend) -> bool {
        self.lists(backend) || !self.is_job() && backend == Backend::from(self.store())
    }

    pub fn is_job(&self) -> bool {
        self.change == Change::Outside
    }

    pub fn is_stock(&self) -> bool {
        !self.is_job() && !self.is_booking
    }

    /// Whether the strategies apply: none is a semaphore, and none inserts a booking.
    pub fn has_strategies(&self) -> bool {
        self.holders.is_none() && !self.is_booking
    }

    pub fn is_duplicate_harmful(&self) -> bool {
        self.double_sale != DoubleSale::Annoying
    }

    /// Whether a failover can lose a write that matters.
    pub fn must_survive_failover(&self) -> bool {
        self.failover == Failover::Yes && self.is_duplicate_harmful()
    }

    /// Whether the sale depends on another service, such as a payment provider.
    pub fn calls_service(&self) -> bool {
        self.is_stock() && !self.local_work && self.work_when != WorkWhen::AfterSale
    }
}

/// One fact about a case. Each answer to a question stands for some of these.
#[derive(Debug, Clone, Copy)]
pub enum Setting {
    Change(Change),
    Have(Backend),
    WorkWhen(WorkWhen),
    LocalWork,
    DoubleSale(DoubleSale),
    Processes(ProcessCount),
    Target(Target),
    Failover(Failover),
    /// Its value is a [figure](super::workload::Figure).
    Holders,
    Booking,
    Cache,
    Payout,
    Conflict(Conflict),
}

impl Setting {
    pub fn apply(self, case: &mut Case) {
        match self {
            Self::Change(change) => case.change = change,
            // The first database in the list is the store.
            Self::Have(backend) => {
                case.servers.retain(|it| *it != backend);
                case.servers.insert(0, backend);
            }
            Self::WorkWhen(when) => case.work_when = when,
            Self::LocalWork => (case.local_work, case.work_when) = (true, WorkWhen::BeforeSale),
            Self::DoubleSale(cost) => case.double_sale = cost,
            Self::Processes(processes) => case.processes = processes,
            Self::Target(target) => case.target = target,
            Self::Failover(failover) => case.failover = failover,
            Self::Holders => (case.change, case.holders) = (Change::Outside, Some(HOLDERS_DEFAULT)),
            Self::Booking => case.is_booking = true,
            Self::Cache => {
                case.change = Change::Outside;
                case.task = Task::Cache;
                case.double_sale = DoubleSale::Annoying;
            }
            Self::Payout => {
                case.change = Change::Outside;
                case.task = Task::Payout;
            }
            Self::Conflict(conflict) => case.conflict = conflict,
        }
    }

    /// Whether both set the same fact, whatever their values.
    pub fn is_like(self, other: Self) -> bool {
        discriminant(&self) == discriminant(&other)
    }
}

/// What the typed flags set. Of the backends, only the first. The other flags select
/// [answers](super::questions::Answer).
pub fn typed_settings(args: &AdviseArgs) -> impl Iterator<Item = Setting> {
    let settings = [
        args.backend.first().map(|it| Setting::Have(it.backend())),
        args.processes.map(Setting::Processes),
        args.holders.map(|_| Setting::Holders),
    ];
    settings.into_iter().flatten()
}

/// A duration in the largest unit of which it is a whole number.
pub fn in_units(duration: Duration) -> (u128, &'static str) {
    match duration.as_micros() {
        micros if micros.is_multiple_of(1_000_000) => (micros / 1_000_000, "s"),
        micros if micros.is_multiple_of(1_000) => (micros / 1_000, "ms"),
        micros => (micros, "us"),
    }
}

/// A duration as flags accept it.
pub fn flag_value(duration: Duration) -> String {
    let (number, unit) = in_units(duration);
    format!("{number}{unit}")
}

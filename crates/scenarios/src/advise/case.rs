//! The user's use case, and the flags that describe it.

use std::fmt::{self, Display};

use serde::Serialize;
use tokio::time::Duration;

use locklab_cli::{
    AdviseArgs, AdviseOptions, Change, DoubleSale, Failover, Spread, Target, WorkWhen, name,
};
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
    pub processes: Spread,
    pub change: Change,
    pub work_when: WorkWhen,
    /// Whether the work between the read and the write makes no network calls.
    pub local_work: bool,
    pub target: Target,
    pub failover: Failover,
    /// The backends that the user can use. Empty means any.
    pub servers: Vec<Backend>,
    /// How many calls may run at once, if the case is a concurrency limit.
    pub holders: Option<u32>,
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
            processes: Spread::Many,
            change: Change::Row,
            work_when: WorkWhen::default(),
            local_work: false,
            target: Target::default(),
            failover: Failover::default(),
            servers: Vec::new(),
            holders: None,
        }
    }
}

impl Case {
    /// The case that the flags describe, without its [workload](super::workload::Workload).
    pub fn from_flags(args: &AdviseArgs, options: &AdviseOptions) -> Self {
        let servers = args.have.iter().flatten().map(|it| it.backend()).collect();
        let mut case = Self { ttl: args.ttl, servers, ..Self::default() };
        given_flags(args, options).for_each(|flag| flag.apply(&mut case));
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

    /// Whether `--have` is missing, or lists this backend.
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

    pub fn is_duplicate_harmful(&self) -> bool {
        self.double_sale != DoubleSale::Annoying
    }

    /// Whether a failover can lose a write that matters.
    pub fn must_survive_failover(&self) -> bool {
        self.failover == Failover::Yes && self.is_duplicate_harmful()
    }

    /// Whether the sale depends on another service, such as a payment provider.
    pub fn calls_service(&self) -> bool {
        !self.is_job() && !self.local_work && self.work_when != WorkWhen::AfterSale
    }

    /// The whole case as flags of `locklab advise`.
    pub fn flags(&self) -> String {
        let work = if self.local_work { Flag::LocalWork } else { Flag::WorkWhen(self.work_when) };
        let flags = [
            Flag::Change(self.change),
            Flag::DoubleSale(self.double_sale),
            Flag::Processes(self.processes),
            if self.is_job() { Flag::Target(self.target) } else { work },
            Flag::Failover(self.failover),
        ];
        let flags = match self.holders {
            Some(holders) => format!("--holders {holders} {}", Flag::Processes(self.processes)),
            None => flags.map(|flag| flag.to_string()).join(" "),
        };
        let [work, worst, ttl] = [self.work, self.worst, self.ttl].map(flag_value);
        let mut flags =
            format!("{flags} --buyers {} --work {work} --worst {worst} --ttl {ttl}", self.buyers);
        if !self.servers.is_empty() {
            let servers: Vec<&str> = self.servers.iter().map(<&str>::from).collect();
            flags += &format!(" --have {}", servers.join(","));
        }
        flags
    }
}

/// A flag with its value. Each answer to a question stands for some of these.
#[derive(Debug, Clone, Copy)]
pub enum Flag {
    Change(Change),
    Have(Backend),
    WorkWhen(WorkWhen),
    LocalWork,
    DoubleSale(DoubleSale),
    Processes(Spread),
    Target(Target),
    Failover(Failover),
    /// Its value is a [figure](super::workload::Figure).
    Holders,
}

impl Flag {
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
        }
    }
}

impl Display for Flag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Change(change) => write!(f, "--change {}", name(change)),
            Self::Have(backend) => write!(f, "--have {}", <&str>::from(backend)),
            Self::WorkWhen(when) => write!(f, "--work-when {}", name(when)),
            Self::LocalWork => f.write_str("--local-work"),
            Self::DoubleSale(cost) => write!(f, "--double-sale {}", name(cost)),
            Self::Processes(processes) => write!(f, "--processes {}", name(processes)),
            Self::Target(target) => write!(f, "--target {}", name(target)),
            Self::Failover(failover) => write!(f, "--failover {}", name(failover)),
            Self::Holders => f.write_str("--holders N"),
        }
    }
}

/// The flags on the command line that answer a question. Of `--have`, only the first backend.
pub fn given_flags(args: &AdviseArgs, options: &AdviseOptions) -> impl Iterator<Item = Flag> {
    let flags = [
        args.change.map(Flag::Change),
        args.have.iter().flatten().next().map(|it| Flag::Have(it.backend())),
        args.work_when.map(Flag::WorkWhen),
        options.local_work.then_some(Flag::LocalWork),
        args.double_sale.map(Flag::DoubleSale),
        args.processes.map(Flag::Processes),
        options.target.map(Flag::Target),
        args.failover.map(Flag::Failover),
        options.holders.map(|_| Flag::Holders),
    ];
    flags.into_iter().flatten()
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

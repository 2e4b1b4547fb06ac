//! The flags of `locklab advise`, which describe the user's case.

use clap::{Arg, ArgAction, ArgMatches, Args, ValueEnum, value_parser};
use serde::Serialize;
use strum::IntoStaticStr;
use tokio::time::Duration;

use super::{
    output::OutputArgs,
    parsers::{random, seed, ttl},
};
use locklab_locks::duration;
use locklab_shop::{number, strategy::server::Backend};

/// The largest number of concurrent requests in a case.
pub const WANTING_MAX: u32 = 1_000_000;

/// The user's case. On a terminal, the program asks the questions that the flags leave open.
#[derive(Debug, Clone, Args)]
#[command(args = AdviseOptions::flags())]
pub struct AdviseArgs {
    /// Typical duration of your work, such as a payment or a job (default unit: ms). For a
    /// payment, also pass `--work-when before-sale` [default: 300ms, or 5ms with --local-work]
    #[arg(long, value_parser = duration::parse_flag)]
    pub work: Option<Duration>,

    /// How long your work takes in the worst case, including process pauses (default unit: ms)
    /// [default: 10 times --work]
    #[arg(long, value_parser = duration::parse_flag)]
    pub worst: Option<Duration>,

    /// Number of concurrent requests for the same product [default: 20]
    #[arg(long, value_parser = number::between::<u32>(1, WANTING_MAX))]
    pub buyers: Option<u32>,

    /// How harmful it is to sell a unit twice or run a job twice [default: forbidden]
    #[arg(long, value_enum)]
    pub double_sale: Option<DoubleSale>,

    /// How many processes can run the code that you need to protect [default: many]
    #[arg(long, value_enum)]
    pub processes: Option<Spread>,

    /// What you need to protect from concurrent changes. To protect stock, pass `--change counter`
    /// or `--change row`. To protect a job or an external API call, pass `--change outside`. This
    /// flag or --holders is required if you run Locklab without a terminal, such as in a script
    #[arg(long, value_enum, display_order = 0)]
    pub change: Option<Change>,

    /// Whether your work (a payment, for example) runs before or after you record the sale
    /// [default: after-sale]
    #[arg(long, value_enum, display_order = 1)]
    pub work_when: Option<WorkWhen>,

    /// Whether your Redis or database can fail over to a replica [default: no]
    #[arg(long, value_enum)]
    pub failover: Option<Failover>,

    /// The backends that you can use, separated by commas [default: any]
    #[arg(long, value_enum, value_delimiter = ',')]
    pub have: Option<Vec<Runs>>,

    /// Lock TTL (default unit: ms). Run `locklab choose-ttl` to get a recommended TTL
    #[arg(long, default_value = "5s", value_parser = ttl)]
    pub ttl: Duration,

    /// Random seed for testing strategies. The seed determines the order of the test clients and
    /// how long they wait [default: random]
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true,
          value_parser = seed())]
    pub seed: u64,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// More flags of `advise`. They are separate because [`AdviseArgs`] cannot gain fields.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct AdviseOptions {
    /// Whether the work between the stock check and the sale makes no external calls.
    pub local_work: bool,
    /// What a job writes to.
    pub target: Option<Target>,
    /// How many calls may run at once, if the case is a concurrency limit.
    pub holders: Option<u32>,
    /// Whether to print the detailed report.
    pub details: bool,
}

impl AdviseOptions {
    fn flags() -> [Arg; 4] {
        let flag = |name: &'static str, help: &'static str| {
            Arg::new(name).long(name).help(help).help_heading(None::<&str>).display_order(1)
        };
        [
            flag(
                "local-work",
                "Set this flag if your code calls no external service between checking the stock \
                 and recording the sale. You cannot combine this flag with --work-when",
            )
            .action(ArgAction::SetTrue)
            .conflicts_with("work_when"),
            flag(
                "target",
                "The system that your job writes to. This flag applies only if you are protecting \
                 a job (`--change outside`) [default: api]",
            )
            .value_name("TARGET")
            .value_parser(value_parser!(Target)),
            flag(
                "holders",
                "Allow at most N calls or jobs at once, instead of protecting stock or a single \
                 job. Locklab then recommends a semaphore",
            )
            .value_name("N")
            .value_parser(number::between::<u32>(2, WANTING_MAX))
            .conflicts_with_all([
                "change",
                "work_when",
                "local-work",
                "target",
                "double_sale",
            ]),
            flag(
                "details",
                "Also explain how well each locking strategy fits your use case. With this flag, \
                 Locklab also tests each suitable strategy",
            )
            .action(ArgAction::SetTrue)
            .conflicts_with_all(["json", "quiet"])
            .help_heading("Report")
            .display_order(99),
        ]
    }

    pub(super) fn from_matches(matches: &ArgMatches) -> Self {
        matches.subcommand_matches("advise").map_or_else(Self::default, |flags| Self {
            local_work: flags.get_flag("local-work"),
            target: flags.get_one("target").copied(),
            holders: flags.get_one("holders").copied(),
            details: flags.get_flag("details"),
        })
    }
}

/// What a job writes to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum, IntoStaticStr, Serialize)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
#[non_exhaustive]
pub enum Target {
    /// Your job calls an external API. That API accepts the call even if your lock has expired
    #[default]
    Api,
    /// Your job writes to your database in one transaction
    Database,
    /// Your job writes to storage that can check a fencing token
    Storage,
}

/// The cost of a duplicate sale or run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, IntoStaticStr, Serialize)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum DoubleSale {
    /// A duplicate sale or job run only wastes work
    Annoying,
    /// A duplicate sale or job run causes damage that you can repair
    Costly,
    /// A duplicate sale or job run must never happen
    Forbidden,
}

/// How many processes can run the code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, IntoStaticStr, Serialize)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Spread {
    /// Only one process runs your code, even during a deploy
    One,
    /// Several processes can run your code. Choose this value if you have several workers, several
    /// hosts or rolling deploys
    Many,
}

/// What the user needs to protect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, IntoStaticStr, Serialize)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Change {
    /// Your code updates a counter, such as stock. By default, Locklab assumes that the counter is
    /// in Redis. If you list only a SQL database in --have, Locklab assumes that database instead
    Counter,
    /// Your code updates a row in PostgreSQL or MySQL, such as a product's stock
    Row,
    /// Your code runs a job or calls an external API, for example to send a payout or an e-mail.
    /// `--change job` means the same as `--change outside`
    #[value(alias = "job")]
    Outside,
}

/// What happens between the stock check and the sale.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum, IntoStaticStr, Serialize)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum WorkWhen {
    /// Your work runs after you record the sale, as when you send a receipt
    #[default]
    AfterSale,
    /// Your work runs before you record the sale, and can be undone. For example, you can refund a
    /// payment
    BeforeSale,
    /// Your work runs before you record the sale. The work cannot be undone, so it must never run
    /// twice
    Once,
}

/// Whether a failover can promote a replica.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum, IntoStaticStr, Serialize)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Failover {
    /// Your server does not fail over. After a crash, the server restarts with its data
    #[default]
    No,
    /// Your server can fail over to a replica. That replica may be missing the latest writes
    Yes,
}

/// A backend that the user can use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Runs {
    /// One Redis server
    Redis,
    /// Three or more independent Redis servers
    Redlock,
    /// An etcd cluster
    Etcd,
    /// A ZooKeeper ensemble
    Zookeeper,
    /// A PostgreSQL server
    Postgres,
    /// A MySQL or MariaDB server
    Mysql,
}

impl Runs {
    /// The backend as strategies name it.
    #[must_use]
    pub fn backend(self) -> Backend {
        match self {
            Self::Redis => Backend::Redis,
            Self::Redlock => Backend::Redlock,
            Self::Etcd => Backend::Etcd,
            Self::Zookeeper => Backend::ZooKeeper,
            Self::Postgres => Backend::Postgres,
            Self::Mysql => Backend::MySql,
        }
    }
}

/// A value that a flag accepts.
#[derive(Debug, Clone)]
pub struct Value<T> {
    /// The value itself.
    pub value: T,
    /// The name of the value on the command line.
    pub name: String,
    /// The explanation of the value in the help.
    pub help: String,
}

/// All values that a flag accepts.
#[must_use]
pub fn values<T: ValueEnum>() -> Vec<Value<T>> {
    let values = T::value_variants().iter().filter_map(|value| {
        let shown = value.to_possible_value()?;
        let help = shown.get_help().map(ToString::to_string).unwrap_or_default();
        Some(Value { value: value.clone(), name: shown.get_name().to_owned(), help })
    });
    values.collect()
}

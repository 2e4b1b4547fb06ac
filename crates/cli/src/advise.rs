//! The flags of `locklab advise`, which describe the user's case.

use clap::{
    Arg, ArgAction, ArgMatches, Args, ValueEnum,
    builder::{PossibleValue, PossibleValuesParser},
    value_parser,
};
use serde::Serialize;
use strum::IntoStaticStr;
use tokio::time::Duration;

use super::{
    flag_checks::LabFlag,
    output::OutputArgs,
    parsers::{any_duration, random, seed, ttl},
};
use locklab_shop::{number, strategy::server::Backend};

/// The largest number of concurrent requests in a case.
pub const WANTING_MAX: u32 = 1_000_000;

/// The heading of the flags for figures.
const WORKLOAD: &str = "Workload";

/// The user's case. On a terminal, the program asks the questions that the flags leave open. The
/// hidden flags are former spellings, which scripts may still use.
#[derive(Debug, Clone, Args)]
#[command(args = AdviseOptions::flags())]
pub struct AdviseArgs {
    /// How long does the work take? For a payment, also pass `--between payment`
    /// [default: 300ms, or 5ms for your own logic]
    #[arg(long, value_parser = any_duration, help_heading = WORKLOAD, display_order = 0)]
    pub work: Option<Duration>,

    /// How long does a run take in the worst case? Include process pauses
    /// [default: 10 times --work]
    #[arg(long, value_parser = any_duration, help_heading = WORKLOAD, display_order = 1)]
    pub worst: Option<Duration>,

    /// The former spelling of `--concurrency`
    #[arg(long, value_parser = number::between::<u32>(1, WANTING_MAX), hide = true)]
    pub buyers: Option<u32>,

    /// The former spelling of `--runs-twice`
    #[arg(long, value_enum, hide = true)]
    pub double_sale: Option<DoubleSale>,

    /// Can more than one process run the code? [default: many]
    #[arg(long, value_enum, value_name = "ANSWER", display_order = 20)]
    pub processes: Option<Spread>,

    /// The former spelling of `--protect`
    #[arg(long, value_enum, hide = true)]
    pub change: Option<Change>,

    /// The former spelling of `--between`
    #[arg(long, value_enum, hide = true)]
    pub work_when: Option<WorkWhen>,

    /// The former spelling of `--survive-failover`
    #[arg(long, value_enum, hide = true)]
    pub failover: Option<Failover>,

    /// The former spelling of `--backend`
    #[arg(long, value_enum, value_delimiter = ',', hide = true)]
    pub have: Option<Vec<Runs>>,

    /// Lock TTL. Run `locklab choose-ttl` to get a recommended TTL
    #[arg(long, default_value = "5s", value_parser = ttl, help_heading = WORKLOAD,
          display_order = 4)]
    pub ttl: Duration,

    /// Random seed for testing strategies. The seed determines the order of the test clients and
    /// how long they wait [default: random]
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true,
          value_parser = seed(), display_order = 30)]
    pub seed: u64,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// The flag of a question. A test checks that the decision tree has the same words.
struct QuestionFlag {
    name: &'static str,
    help: &'static str,
    /// Each value, with the answer that it stands for.
    answers: &'static [(&'static str, &'static str)],
    /// The ids of the hidden flags that answer the same question.
    replaces: &'static [&'static str],
}

static QUESTIONS: [QuestionFlag; 7] = [
    QuestionFlag {
        name: "protect",
        help: "What do you need to protect? On a terminal, Locklab asks each question that no flag \
               answers. In a script, this flag is required",
        answers: &[
            ("stock-in-postgres", "Stock in PostgreSQL"),
            ("stock-in-mysql", "Stock in MySQL"),
            ("stock-in-redis", "Stock in Redis"),
            ("booking", "A booking, or a row that must not exist twice"),
            ("job", "A cron job, CronJob or background task"),
            ("n-at-once", "At most N at once"),
        ],
        replaces: &["change"],
    },
    QuestionFlag {
        name: "between",
        help: "What happens between the stock check and the sale? [default: nothing]",
        answers: &[
            ("nothing", "Nothing"),
            ("payment", "A payment, or another call I can undo"),
            ("irreversible-call", "A call I cannot undo"),
            ("own-logic", "My own logic, with no external calls"),
        ],
        replaces: &["work_when", "local-work"],
    },
    QuestionFlag {
        name: "survive-failover",
        help: "Must every sale survive a Redis failover? [default: no]",
        answers: &[("no", "No, or there is no replica"), ("yes", "Yes")],
        replaces: &["failover"],
    },
    QuestionFlag {
        name: "conflict",
        help: "When do two rows conflict? [default: overlap]",
        answers: &[
            ("overlap", "Their dates or times overlap"),
            ("same-value", "They have the same value, like a seat"),
            ("over-limit", "They exceed a limit, like a course's places"),
        ],
        replaces: &[],
    },
    QuestionFlag {
        name: "database",
        help: "Which database holds the bookings? [default: postgres]",
        answers: &[("postgres", "PostgreSQL"), ("mysql", "MySQL")],
        replaces: &[],
    },
    QuestionFlag {
        name: "runs-twice",
        help: "What if the job runs twice? [default: damage]",
        answers: &[
            ("damage", "It does damage, like a double payout"),
            ("wasted-work", "It only wastes work"),
        ],
        replaces: &["double_sale"],
    },
    QuestionFlag {
        name: "writes-to",
        help: "What does the job write to? [default: api]",
        answers: &[
            ("api", "An external API, like a bank's"),
            ("database", "My database, in one transaction"),
            ("storage", "Storage that can check a fencing token"),
        ],
        replaces: &["target"],
    },
];

impl QuestionFlag {
    fn arg(&self) -> Arg {
        let values = self.answers.iter().map(|&(word, label)| PossibleValue::new(word).help(label));
        flag(self.name)
            .help(self.help)
            .value_name("ANSWER")
            .value_parser(PossibleValuesParser::new(values))
            .conflicts_with_all(self.replaces.iter().copied())
    }
}

fn flag(name: &'static str) -> Arg {
    Arg::new(name).long(name).help_heading(None::<&str>)
}

/// More flags of `advise`. They are separate because [`AdviseArgs`] cannot gain fields.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct AdviseOptions {
    /// The name and the value of each question's flag, except `--processes` and `--backend`.
    pub answers: Vec<(&'static str, String)>,
    /// The backends that the user runs.
    pub backends: Option<Vec<Runs>>,
    /// The number of concurrent requests for one product.
    pub concurrency: Option<u32>,
    /// Whether the work between the stock check and the sale makes no external calls.
    pub local_work: bool,
    /// What a job writes to.
    pub target: Option<Target>,
    /// How many calls may run at once, if the case is a concurrency limit.
    pub holders: Option<u32>,
    /// Whether to print the detailed report.
    pub details: bool,
    /// The typed flags that matter only if strategies are tested.
    pub lab_flags: Vec<LabFlag>,
}

impl AdviseOptions {
    fn flags() -> Vec<Arg> {
        let questions = QUESTIONS.iter().enumerate();
        let questions = questions.map(|(order, question)| question.arg().display_order(order));
        let others = [
            flag("backend")
                .help(
                    "Which backend do you already run? Separate several with commas [default: \
                     the one that has your data, or else any]",
                )
                .value_name("ANSWER")
                .value_parser(value_parser!(Runs))
                .value_delimiter(',')
                .action(ArgAction::Append)
                .conflicts_with("have")
                .display_order(21),
            flag("concurrency")
                .help("How many concurrent requests does one product get? [default: 20]")
                .value_name("N")
                .value_parser(number::between::<u32>(1, WANTING_MAX))
                .conflicts_with("buyers")
                .help_heading(WORKLOAD)
                .display_order(2),
            flag("holders")
                .help(
                    "How many holders may run at once? Implies `--protect n-at-once` [default: 3]",
                )
                .value_name("N")
                .value_parser(number::between::<u32>(2, WANTING_MAX))
                .conflicts_with_all(["change", "work_when", "local-work", "target", "double_sale"])
                .help_heading(WORKLOAD)
                .display_order(3),
            flag("details")
                .help(
                    "Also explain how well each locking strategy fits your use case. With this \
                     flag, Locklab also tests each suitable strategy",
                )
                .action(ArgAction::SetTrue)
                .conflicts_with_all(["json", "quiet"])
                .help_heading("Report")
                .display_order(99),
            flag("local-work")
                .help("The former spelling of `--between own-logic`")
                .action(ArgAction::SetTrue)
                .conflicts_with("work_when")
                .hide(true),
            flag("target")
                .help("The former spelling of `--writes-to`")
                .value_name("TARGET")
                .value_parser(value_parser!(Target))
                .hide(true),
        ];
        questions.chain(others).collect()
    }

    pub(super) fn from_matches(matches: &ArgMatches) -> Self {
        matches.subcommand_matches("advise").map_or_else(Self::default, |flags| Self {
            answers: (QUESTIONS.iter())
                .filter_map(|it| Some((it.name, flags.get_one::<String>(it.name)?.clone())))
                .collect(),
            backends: flags.get_many("backend").map(|backends| backends.copied().collect()),
            concurrency: flags.get_one("concurrency").copied(),
            local_work: flags.get_flag("local-work"),
            target: flags.get_one("target").copied(),
            holders: flags.get_one("holders").copied(),
            details: flags.get_flag("details"),
            lab_flags: Vec::new(),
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
    /// No, not even during a deploy
    One,
    /// Yes: workers, hosts or rolling deploys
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

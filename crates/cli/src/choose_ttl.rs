//! The flags of `locklab choose-ttl`.

use std::{ops::RangeInclusive, path::PathBuf};

use clap::{
    Arg, ArgMatches, Args, Command,
    builder::{PossibleValue, PossibleValuesParser},
};
use tokio::time::Duration;

use super::{
    compare,
    lock_flag::StrategyFilter,
    output::OutputArgs,
    parsers::{random, seed},
};
use locklab_locks::duration::parse_with_unit;
use locklab_shop::{number, strategy::StrategyId};

const NAME: &str = "choose-ttl";
/// The flags that apply only when hold times are measured here.
const MEASUREMENT_FLAGS: [&str; 4] = ["samples", "work_p50", "work_p99", "concurrency"];
/// The longest median and 99th percentile of the work, so that a run does not take too long.
const WORK_MAX: Duration = Duration::from_secs(2);
/// The range of `--risk`. The maximum of a million samples cannot establish a lower risk.
const RISKS: RangeInclusive<f64> = 3e-6..=0.5;

/// The hold times, the lock and the risk from which a ttl is chosen.
#[derive(Debug, Clone, Args)]
pub struct ChooseTtlArgs {
    /// File that contains lock hold times from your own system. To read standard input, pass `-` as
    /// the file name. The file can list one duration per line. Locklab also reads CSV from Grafana,
    /// JMeter or a spreadsheet. The file can also be k6 output, in CSV or JSON. A saved response
    /// from Locklab's /history endpoint works too. Without this flag, Locklab measures hold times
    /// with simulated work
    #[arg(long, value_name = "FILE", conflicts_with_all = MEASUREMENT_FLAGS)]
    pub holds: Option<PathBuf>,

    /// Acceptable probability that a lock expires in the middle of a purchase. For example, 0.001
    /// lets the lock expire in 1 of 1,000 purchases
    #[arg(long, default_value_t = 0.001, value_parser = risk)]
    pub risk: f64,

    /// Locking strategy to test. You must choose a strategy whose lock has a fixed TTL
    #[arg(long, default_value = "safe", value_parser = StrategyFilter::FixedTtl.parser())]
    pub lock: StrategyId,

    /// Number of test purchases for measuring lock hold times
    #[arg(long, default_value_t = 3_000,
          value_parser = number::between::<u32>(20, 1_000_000))]
    pub samples: u32,

    /// Median duration of the simulated work in a purchase. The maximum value is
    /// 2s
    #[arg(long, default_value = "10ms", value_name = "WORK", value_parser = work)]
    pub work_p50: Duration,

    /// 99th percentile duration of the simulated work in a purchase. The maximum
    /// value is 2s. The slowest simulated work takes at most ten times --work-p99
    #[arg(long, default_value = "60ms", value_name = "WORK", value_parser = work)]
    pub work_p99: Duration,

    /// Number of concurrent clients during the measurement of lock hold times. Each client buys a
    /// different product
    #[arg(long, default_value_t = 8, value_parser = number::between::<u32>(1, 64))]
    pub concurrency: u32,

    /// Number of test purchases for each candidate TTL
    #[arg(long, default_value_t = 100, value_parser = number::between::<u32>(20, 10_000))]
    pub purchases: u32,

    /// Random seed for the simulated work. By default, Locklab picks a new seed and prints it
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true,
          value_parser = seed())]
    pub seed: u64,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// The flags that say how to read the file of `--holds`.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct HoldsFormat {
    /// The column, JSON member or k6 metric with the hold times, by name or number.
    pub column: Option<String>,
    /// The column that says how many holds a row stands for, or `none`.
    pub count_column: Option<String>,
    /// The unit of bare numbers.
    pub unit: Option<String>,
    /// The decimal mark of numbers such as `1,234`: a point or a comma.
    pub decimal_mark: Option<char>,
}

impl HoldsFormat {
    /// Adds the flags to a subcommand, if it has `--holds`.
    pub(super) fn augment(subcommand: Command) -> Command {
        let (conflicts, order): (&[&str], _) = match subcommand.get_name() {
            NAME => (&MEASUREMENT_FLAGS, 0),
            compare::NAME => (&compare::WORK_FLAGS, compare::HOLDS_ORDER + 1),
            _ => return subcommand,
        };
        let flag = |name: &'static str| {
            // clap waives `requires` if a flag that conflicts with `--holds` is present.
            let flag = Arg::new(name).long(name).requires("holds").conflicts_with_all(conflicts);
            flag.help_heading(None::<&str>).display_order(order)
        };
        let column = flag("column").value_name("NAME").help(
            "The column, JSON field or k6 metric that contains your lock hold times. Give a \
             column name, or a column number starting at 1. By default, Locklab picks the column \
             whose heading names a duration, or else the only column",
        );
        let count = flag("count-column").value_name("NAME").help(
            "The column or JSON field that says how many holds each row stands for, in a grouped \
             export. Give `none` if each row is one hold. Locklab asks for this flag if the file \
             has a column such as `count`",
        );
        let units = ["ns", "us", "ms", "s", "min"].map(|unit| match unit {
            "us" => PossibleValue::new(unit).aliases(["µs", "μs"]),
            _ => PossibleValue::new(unit),
        });
        let unit =
            flag("unit").value_name("UNIT").value_parser(PossibleValuesParser::new(units)).help(
                "Time unit of the plain numbers in the --holds file. By default, Locklab uses \
                 the unit in the column heading. If the heading has no unit, Locklab assumes \
                 milliseconds, unless the median would be below 1 ms or above an hour",
            );
        let mark = flag("decimal-mark").value_name("MARK").value_parser(["point", "comma"]).help(
            "Decimal mark of the numbers in the --holds file. It settles whether 1,234 or 1.234 \
             is a decimal or has a thousands separator. By default, Locklab uses the decimal mark \
             of the other numbers",
        );
        subcommand.args([column, count, unit, mark])
    }

    pub(super) fn from_matches(matches: &ArgMatches) -> Self {
        let own = [NAME, compare::NAME].into_iter().find_map(|it| matches.subcommand_matches(it));
        let value = |flag| own?.get_one::<String>(flag).cloned();
        let decimal_mark = value("decimal-mark").map(|it| if it == "comma" { ',' } else { '.' });
        Self {
            column: value("column"),
            count_column: value("count-column"),
            unit: value("unit"),
            decimal_mark,
        }
    }
}

fn work(text: &str) -> Result<Duration, String> {
    let valid = "above 0 and of at most 2s, such as 50ms";
    parse_with_unit(text, valid, |work| !work.is_zero() && work <= WORK_MAX)
}

fn risk(text: &str) -> Result<f64, &'static str> {
    let risk = text.parse().ok().filter(|risk| RISKS.contains(risk));
    risk.ok_or("expected a probability from 0.000003 to 0.5, such as 0.001")
}

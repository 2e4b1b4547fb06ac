//! The flags of `locklab check-app`.

use std::ffi::OsString;

use clap::{Args, ValueEnum, ValueHint};
use tokio::time::Duration;

use crate::{
    app::plan::Plan,
    engine::flags::{between, shell_words},
};
use locklab_shop::number;

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Dialect {
    /// PostgreSQL
    Postgres,
    /// MySQL or MariaDB
    Mysql,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, strum::Display)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Framework {
    Django,
    Rails,
    Laravel,
    Node,
}

/// Find the race in your own application, in any language
///
/// COMMAND performs one operation, such as a purchase, and exits with 0 only if it succeeded.
/// Locklab starts a temporary database and a temporary Redis, runs COMMAND twice at once, and pauses
/// the two copies between their SQL statements and Redis commands. If the rows end up as they never
/// do when one copy runs after the other, that is a race. To try it, run `locklab check-app
/// --example django`.
///
/// Your commands must connect to the servers in DATABASE_URL and REDIS_URL. They also get
/// DB_CONNECTION, DB_HOST, DB_PORT, DB_DATABASE, DB_USERNAME, DB_PASSWORD, libpq's PG variables,
/// REDIS_HOST, REDIS_PORT, REDIS_PASSWORD, PORT, APP_URL, and BUYER (1 or 2). A COMMAND that
/// ignores BUYER tests a double click.
///
/// Warning: a command that ignores these variables connects to your real database. For example, a
/// cached configuration can override them. Locklab cannot block that. It can only stop after the
/// command has run. Payments and email are real too, unless you configure test doubles.
#[derive(Debug, Clone, Args)]
pub struct CheckAppArgs {
    /// Write a small shop with a race into a new folder, and print the command that checks it
    #[arg(long, value_name = "FRAMEWORK", conflicts_with_all = ["command", "setup", "serve"])]
    pub(crate) example: Option<Framework>,

    /// A shell command that creates the tables and the seed data, such as one unit of a product. It
    /// runs once, for at most 10 minutes
    #[arg(long, value_name = "CMD", required_unless_present = "example")]
    #[arg(value_hint = ValueHint::CommandString)]
    pub(crate) setup: Option<OsString>,

    /// A shell command that runs your application in the foreground, on 127.0.0.1:$PORT. Locklab
    /// starts it twice, and COMMAND sends a request to $APP_URL
    #[arg(long, value_name = "CMD", value_hint = ValueHint::CommandString)]
    pub(crate) serve: Option<OsString>,

    /// The database to start. It must be installed
    #[arg(long, value_name = "DATABASE", default_value = "postgres")]
    pub(crate) db: Dialect,

    /// Tables or columns not to compare, separated by commas: an audit log or a view counter, for
    /// example
    #[arg(long, value_name = "TABLE[.COLUMN]", value_delimiter = ',')]
    pub(crate) ignore: Vec<String>,

    /// A query that must return no rows after a run, such as 'SELECT * FROM products WHERE stock <
    /// 0'. It also finds code that oversells without concurrency. You can repeat this flag
    #[arg(long, value_name = "SQL")]
    pub(crate) invariant: Vec<String>,

    /// Run only this schedule, from an earlier report. If your statements have changed so that it
    /// no longer applies, Locklab searches all schedules
    #[arg(long, value_name = "SCHEDULE")]
    pub(crate) replay: Option<Plan>,

    /// The most schedules to run. The report says how many were left out
    #[arg(long, value_name = "N", default_value_t = 150)]
    #[arg(value_parser = number::between::<u16>(1, 10_000))]
    pub(crate) budget: u16,

    /// How long Locklab waits for your application to start, and for each run to end
    #[arg(long, value_name = "DURATION", default_value = "60s")]
    #[arg(value_parser = between(Duration::from_secs(1), Duration::from_secs(600)))]
    pub(crate) patience: Duration,

    #[arg(hide = true, value_name = "COMMAND", value_parser = missing_separator)]
    _command_without_separator: Vec<String>,

    /// The program that performs one operation, and its arguments
    #[arg(last = true, required_unless_present = "example", value_hint = ValueHint::CommandName)]
    pub(crate) command: Vec<OsString>,
}

impl CheckAppArgs {
    /// The operation's command line, for display.
    pub(crate) fn command_line(&self) -> String {
        shell_words(&self.command)
    }
}

fn missing_separator(program: &str) -> Result<String, String> {
    Err(format!(
        "put -- before your program, and quotes around the commands of --setup and --serve: \
         locklab check-app --setup 'CMD' -- {program} …"
    ))
}

//! The flags of `locklab check-app`.

use std::{ffi::OsString, path::PathBuf};

use clap::{ArgMatches, Args, Command, FromArgMatches, ValueEnum, ValueHint, parser::ValueSource};
use locklab_parsers::number;
use tokio::time::Duration;

use crate::{
    app::{
        model::{
            coverage::Shard,
            replay_flag::Replay,
            verdict::{LockFault, Verdict},
        },
        project::{database_kind::DatabaseKind, jobs::Jobs, stub_reply::StubReply},
    },
    engine::{flags::between, isolation::settings::IsolationArgs},
};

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
/// Locklab starts an embedded database and Redis, runs two operations at once, and pauses them
/// between their SQL statements, Redis commands and outside calls. If the outcome is one that no
/// serial order gives, that is a race. To try it, run `locklab check-app --example django`.
///
/// With --record, the operations are the requests that you make in a browser, or that COMMAND
/// makes. Otherwise, COMMAND is the operation, such as a purchase, and exits with 0 only if it
/// succeeded. Without either, Locklab checks every pair of the operations in locklab.toml, which
/// --init writes. A flag replaces that file's value, or adds to its list. If COMMAND is the
/// operation, that file applies too, except for `serve`, `worker`, `record` and its operations.
///
/// Your commands must connect to the servers in DATABASE_URL and REDIS_URL, and send outside calls
/// to STUB_URL and mail to STUB_SMTP_PORT. They also get PORT, APP_URL and BUYER (1 or 2). A COMMAND
/// that ignores BUYER tests a double click. The same servers are in DB_URL, DB_CONNECTION, DB_HOST,
/// DB_PORT, DB_DATABASE, DB_NAME, DB_USERNAME, DB_USER, DB_PASSWORD and DB_PASS; in the HOST, PORT,
/// USER and PASSWORD variables that begin with DATABASE, POSTGRES and MYSQL; in DATABASE_NAME and
/// the usual variables of libpq, the mysql client, their Docker images and Spring Boot; and in
/// REDIS_HOST, REDIS_PORT and REDIS_PASSWORD. Any other variable with the URL of a database or of
/// Redis is replaced too. To see them all, pass --setup env.
///
/// Your commands are isolated: they reach no other server, and can download nothing. Where the
/// system does not allow that, as on macOS, they run only if you agree, or pass --no-isolate.
#[derive(Debug, Clone, Args)]
pub struct CheckAppArgs {
    // First, because clap removes each value that it has read.
    #[command(flatten)]
    pub(crate) given: GivenFlags,

    /// Write a small shop with a race into a new folder, and print the command that checks it
    #[arg(long, value_name = "FRAMEWORK", ignore_case = true, conflicts_with_all = ["command", "setup", "serve"])]
    pub(crate) example: Option<Framework>,

    /// Write locklab.toml for the project in this folder. It knows Django, FastAPI, Flask, Rails,
    /// Laravel, Node, Spring Boot and Go, and writes a template for any other
    #[arg(long, conflicts_with_all = ["command", "example"])]
    pub(crate) init: bool,

    /// Record the requests of your browser, or of COMMAND, and check each one that changes
    /// something. It needs only --setup and --serve
    #[arg(long, conflicts_with_all = ["example", "init", "replay", "prepare", "idempotent", "shard"])]
    pub(crate) record: bool,

    /// The port of APP_URL during a recording, for a client that has one built in
    #[arg(long, value_name = "PORT", value_parser = number::between::<u16>(1, u16::MAX))]
    pub(crate) record_port: Option<u16>,

    /// Record COMMAND twice at once, with BUYER=1 and BUYER=2, and also check their requests against
    /// each other
    #[arg(long)]
    pub(crate) lockstep: bool,

    /// Folders that your application writes, separated by commas. Locklab restores them for each
    /// run, and leaves them as they were
    #[arg(long, value_name = "FOLDERS", value_delimiter = ',', value_hint = ValueHint::DirPath)]
    pub(crate) files: Vec<PathBuf>,

    /// Run your commands in a copy-on-write view of the project, in which they can remove a folder of
    /// --files, or rename a file into it
    #[arg(long)]
    pub(crate) overlay: bool,

    /// A shell command that creates the tables and the seed data, such as one unit of a product. It
    /// may take 10 minutes, or --patience if that is longer. It runs once in a check
    #[arg(long, value_name = "CMD")]
    #[arg(value_hint = ValueHint::CommandString)]
    pub(crate) setup: Option<OsString>,

    /// A shell command that runs your application in the foreground, on 127.0.0.1:$PORT. Locklab
    /// starts it twice, and COMMAND sends a request to $APP_URL
    #[arg(long, value_name = "CMD", value_hint = ValueHint::CommandString)]
    pub(crate) serve: Option<OsString>,

    /// A shell command that runs your queue's worker in the foreground. Locklab starts it twice, and
    /// pauses its jobs as it does operations
    #[arg(long, value_name = "CMD", value_hint = ValueHint::CommandString)]
    pub(crate) worker: Option<OsString>,

    /// A shell command that runs before each operation, and is never paused: a login, for example.
    /// The operation gets its cookies, and the last line of its output as $TOKEN
    #[arg(long, value_name = "CMD", value_hint = ValueHint::CommandString)]
    pub(crate) prepare: Option<OsString>,

    /// Also check that running the operation twice equals running it once, even if the first run
    /// crashes or loses a reply, and that it reports no success after a database error
    #[arg(long)]
    pub(crate) idempotent: bool,

    /// Check only these operations of locklab.toml, or these recorded routes, such as 'POST
    /// /orders/*/pay' or 'POST /graphql refundOrder'. Separate them by commas
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    pub(crate) only: Vec<String>,

    /// The database to start. It must be installed
    #[arg(long, value_name = "DATABASE", ignore_case = true, default_value = "postgres")]
    pub(crate) db: DatabaseKind,

    /// Use this disposable server instead of starting one, such as postgres://user:password@host.
    /// Locklab creates a database with a random name on it, and drops it at the end
    #[arg(long, value_name = "URL", env = "LOCKLAB_DB_SERVER", hide_env_values = true)]
    pub(crate) db_server: Option<String>,

    #[command(flatten)]
    pub(crate) isolation: IsolationArgs,

    /// Make Locklab's Redis answer at this port of localhost, for an application whose address is
    /// fixed. It needs isolation, which hides your own Redis
    #[arg(long, value_name = "PORT", value_parser = number::between::<u16>(1, u16::MAX))]
    pub(crate) redis_port: Option<u16>,

    /// Load no hooks into your commands. Source lines then need the stack trace of an injected error
    #[arg(long)]
    pub(crate) no_hooks: bool,

    /// Tables, columns, Redis keys or outside calls not to compare, separated by commas: an audit
    /// log, a view counter, '*.updated_at' in every table, 'stats:*', 'POST /metrics' or email
    #[arg(long, value_name = "TABLE[.COLUMN]", value_delimiter = ',')]
    pub(crate) ignore: Vec<String>,

    /// A query that must return no rows after a run, such as 'SELECT * FROM products WHERE stock <
    /// 0'. It also finds code that oversells without concurrency. You can repeat this flag
    #[arg(long, value_name = "SQL")]
    pub(crate) invariant: Vec<String>,

    /// What STUB_URL answers to a request, such as 'GET /rates {"eur": 1.1}'. A status may come
    /// before the JSON, and * stands for a segment of the path. You can repeat this flag
    #[arg(long, value_name = "METHOD PATH JSON")]
    pub(crate) stub_reply: Vec<StubReply>,

    /// Fail on warnings and notes, and do not pass with a gap, such as a schedule with one pause that did not run
    #[arg(long)]
    pub(crate) strict: bool,

    /// Verdicts that are only warnings, separated by commas
    #[arg(long, value_name = "VERDICTS", ignore_case = true, value_delimiter = ',')]
    pub(crate) allow: Vec<Verdict>,

    /// Faults of your locks whose experiments must finish and pass, separated by commas.
    /// `lease-expired` fails the check only if it is listed
    #[arg(long, value_name = "FAULTS", ignore_case = true, value_delimiter = ',')]
    pub(crate) require: Vec<LockFault>,

    /// Add the findings and unraced pairs to locklab-accepted.toml, so that only new ones fail later checks
    #[arg(long, conflicts_with = "replay")]
    pub(crate) accept: bool,

    /// Also print each finding's whole schedule, and everything about the scope of the check
    #[arg(long)]
    pub(crate) details: bool,

    /// Run only this schedule, from an earlier report. If your statements have changed so that it
    /// no longer applies, Locklab searches all schedules
    #[arg(long, value_name = "SCHEDULE")]
    pub(crate) replay: Option<Replay>,

    /// The most schedules to run for each pair of operations, not counting those that only swap A
    /// and B. Without this flag, every schedule with one pause runs, and then others until 150 have
    /// run
    #[arg(long, value_name = "N", default_value_t = 150, hide_default_value = true)]
    #[arg(value_parser = number::between::<u16>(1, 10_000))]
    pub(crate) budget: u16,

    /// End the check after this time, counted from when your application is ready, or from the end
    /// of the recording. A recording's default is 5m, and `none` sets no limit. Redis locks get
    /// extra time
    #[arg(long, value_name = "DURATION")]
    #[arg(value_parser = time_limit)]
    pub(crate) time: Option<TimeLimit>,

    /// How many schedules run at once, each with its own servers and copies of your application.
    /// In a recording, each is from a different pair. The copies share your files. `auto` goes by
    /// cores and memory
    #[arg(long, value_name = "N", default_value = "1")]
    pub(crate) jobs: Jobs,

    /// Run one part of the schedules, such as 2/4. All parts together miss none
    #[arg(long, value_name = "N/COUNT", value_parser = shard, conflicts_with = "replay")]
    pub(crate) shard: Option<Shard>,

    /// How long Locklab waits for your application to start, and for each run to end
    #[arg(long, value_name = "DURATION", default_value = "60s")]
    #[arg(value_parser = between(Duration::from_secs(1), Duration::from_secs(600)))]
    pub(crate) patience: Duration,

    /// Write the runs to this file, for Locklab's own tests. The secrets of requests are not masked
    #[arg(long, hide = true, value_name = "FILE", conflicts_with = "db_server")]
    pub(crate) save_runs: Option<PathBuf>,

    /// Search every pair of a recording, for Locklab's own tests of its selection
    #[arg(long, hide = true)]
    pub(crate) every_pair: bool,

    #[arg(hide = true, value_name = "COMMAND", value_parser = missing_separator)]
    _command_without_separator: Vec<String>,

    /// The program that performs one operation, and its arguments. With --record, the client that
    /// uses your application at $APP_URL
    #[arg(last = true, value_hint = ValueHint::CommandName)]
    pub(crate) command: Vec<OsString>,
}

impl CheckAppArgs {
    /// Whether the user's commands run. `--init` and `--example` only write files.
    #[must_use]
    pub fn runs_commands(&self) -> bool {
        !self.init && self.example.is_none()
    }

    /// Whether COMMAND is the operation, and not the client of a recording.
    pub(crate) fn is_single_command(&self) -> bool {
        !self.command.is_empty() && !self.record
    }
}

/// The flags on the command line. Unlike their defaults, these override `locklab.toml`.
#[derive(Debug, Clone)]
pub(crate) struct GivenFlags(Vec<String>);

impl GivenFlags {
    pub(crate) fn has(&self, id: &str) -> bool {
        self.0.iter().any(|it| it == id)
    }
}

impl FromArgMatches for GivenFlags {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let is_given = |id: &&str| matches.value_source(id) == Some(ValueSource::CommandLine);
        Ok(Self(matches.ids().map(|id| id.as_str()).filter(is_given).map(str::to_owned).collect()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        self.0.extend(Self::from_arg_matches(matches)?.0);
        Ok(())
    }
}

impl Args for GivenFlags {
    fn augment_args(command: Command) -> Command {
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        command
    }
}

fn shard(text: &str) -> Result<Shard, &'static str> {
    let parts = text.split_once('/');
    let shard = parts.and_then(|(number, count)| {
        Some(Shard { number: number.trim().parse().ok()?, count: count.trim().parse().ok()? })
    });
    shard
        .filter(|it| (1..=it.count).contains(&it.number))
        .ok_or("expected a number from 1 to the count of shards, and that count, such as 2/4")
}

fn missing_separator(program: &str) -> Result<String, String> {
    Err(format!(
        "put -- before your program, and quotes around the commands of --setup and --serve: \
         locklab check-app --setup 'CMD' -- {program} …"
    ))
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct TimeLimit(pub Option<Duration>);

fn time_limit(text: &str) -> Result<TimeLimit, String> {
    if text.eq_ignore_ascii_case("none") {
        return Ok(TimeLimit(None));
    }
    let duration = between(Duration::from_secs(1), Duration::from_secs(86_400))(text);
    duration.map(|limit| TimeLimit(Some(limit))).map_err(|error| format!("{error}, or none"))
}

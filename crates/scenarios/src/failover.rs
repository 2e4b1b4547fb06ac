//! `locklab failover`: kills the primary of a replicated server while a buyer holds a lock, and
//! promotes a replica. Each experiment has a control.
//!
//! With a lock, the stock is in a PostgreSQL server that stays up, so that its ledger can be
//! audited. The servers are embedded, because they are killed on purpose. Purchases use the same
//! code path as in `locklab serve`.

mod buyer_pair;
mod cluster;
mod postgres;
mod primary_timeline;
mod quorum_leader;
mod redis_sentinel;
mod redlock;
mod sentinel_deployment;
mod split_brain;

use parking_lot::Mutex;

use super::{
    Progress, ScenarioError,
    harness::{part_runner::run_parts, teardown},
};
use locklab_cli::{Config, FailoverArgs, FailoverPart};
use locklab_embedded::Embedded;
use locklab_lab_report::{LabReport, server_versions};
use locklab_report::{Part, Report};
use locklab_shop::backends::version::ServerVersion;

/// The conditions of one run of a part.
pub struct Context<'a> {
    config: &'a Config,
    /// Holds the stock while other servers fail over.
    postgres: &'a Embedded,
    /// The versions of all servers that any part has used.
    servers: &'a Mutex<Vec<ServerVersion>>,
}

/// Runs the selected parts.
pub async fn run(config: &Config, args: &FailoverArgs) -> Result<LabReport, ScenarioError> {
    let mut report = Report::new("failover");
    let servers = Mutex::default();
    let progress = Progress::spinner("Starting PostgreSQL");
    let postgres = locklab_embedded::postgres::start().await?;
    drop(progress);
    let context = Context { config, postgres: &postgres, servers: &servers };
    let run_one = async |name, part: &mut Part| run_part(&context, name, part).await;
    report.parts = run_parts(config, (&args.parts, args.runs), title, run_one).await?;
    teardown::run(postgres.stop()).await;
    report.servers = server_versions(servers.into_inner());
    Ok(report.into())
}

/// Runs one part once.
async fn run_part(
    context: &Context<'_>,
    name: FailoverPart,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    match name {
        FailoverPart::LostLock => redis_sentinel::lost(context, part).await,
        FailoverPart::Wait => redis_sentinel::wait(context, part).await,
        FailoverPart::WaitLost => redis_sentinel::wait_lost(context, part).await,
        FailoverPart::Watchdog => redis_sentinel::watchdog(context, part).await,
        FailoverPart::Fenced => redis_sentinel::fenced(context, part).await,
        FailoverPart::Split => split_brain::split(context, part).await,
        FailoverPart::Cluster => cluster::cluster(context, part).await,
        FailoverPart::Redlock => redlock::redlock(context, part).await,
        FailoverPart::Quorum => quorum_leader::quorum(context, part).await,
        FailoverPart::Atomic => redis_sentinel::sale(context, part).await,
        FailoverPart::Postgres => postgres::sale(context, part).await,
        FailoverPart::PostgresLock => postgres::locks(context, part).await,
    }
}

fn title(name: FailoverPart) -> &'static str {
    match name {
        FailoverPart::LostLock => "Redis failover before the lock is replicated",
        FailoverPart::Wait => "Redis failover with WAIT 1",
        FailoverPart::WaitLost => {
            "Redis failover with WAIT 1, losing the acknowledging replica too"
        }
        FailoverPart::Watchdog => "Lock renewal after a Redis failover",
        FailoverPart::Fenced => "Fencing token rollback after a Redis failover",
        FailoverPart::Split => "Split brain: two Redis primaries accept writes",
        FailoverPart::Cluster => "Redis Cluster failover of the node that has the lock",
        FailoverPart::Redlock => "Failover of one of three Redlock nodes",
        FailoverPart::Quorum => "Leader failure in etcd and ZooKeeper",
        FailoverPart::Atomic => "Redis failover after a confirmed sale",
        FailoverPart::Postgres => "PostgreSQL failover after a confirmed sale",
        FailoverPart::PostgresLock => "PostgreSQL failover while a lock is held",
    }
}

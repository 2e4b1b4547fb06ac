//! `locklab anomaly`: reproduces known locking anomalies of SQL databases on a real server, each
//! with a control that shows the correct usage.
//!
//! Each step waits until the database reports the expected lock wait, so runs are deterministic.

mod databases;
mod late_advisory_lock;
mod lost_get_lock;
mod purchase_checks;
mod scratch_tables;
mod skip_locked_miscount;
mod stale_snapshot;
mod stranded_advisory_lock;

use self::{databases::Databases, scratch_tables::Ledger};
use crate::{Progress, ScenarioError};
use locklab_cli::{AnomalyArgs, AnomalyName, Config, EXIT_USAGE};
use locklab_locks::clients::sql::Dialect;
use locklab_report::{Part, Report};

pub async fn run(config: &Config, args: &AnomalyArgs) -> Result<Report, ScenarioError> {
    let progress = Progress::bar(args.names.len() as u64, "Starting the databases");
    let databases = Databases::new(config);
    let mut report = Report::new("anomaly");
    for &name in &args.names {
        if config.stop.is_cancelled() {
            break;
        }
        let mut part = Part::new(title(name));
        let label = title(name).split(':').next().unwrap_or_default();
        progress.set_message(format!("Reproducing `{label}`"));
        match reproduce(name, &databases, &mut part).await {
            Err(error) if error.exit() == EXIT_USAGE => return Err(error),
            Err(error) => part.unknown("the scenario runs to completion", error),
            Ok(()) => {}
        }
        report.parts.push(part);
        progress.tick();
    }
    report.servers = databases.close().await;
    Ok(report)
}

async fn reproduce(
    name: AnomalyName,
    databases: &Databases,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let dialect = match name {
        AnomalyName::StrandedAdvisoryLock => {
            return stranded_advisory_lock::reproduce(databases, part).await;
        }
        AnomalyName::LostGetLock | AnomalyName::StaleSnapshot => Dialect::MySql,
        AnomalyName::SkipLockedMiscount | AnomalyName::LateAdvisoryLock => Dialect::Postgres,
    };
    let url = databases.url(dialect).await?;
    let ledger = Ledger::create(databases.connect(dialect, url).await?).await?;
    let result = async {
        match name {
            AnomalyName::LostGetLock => lost_get_lock::reproduce(databases, &ledger, part).await,
            AnomalyName::StaleSnapshot => stale_snapshot::reproduce(&ledger, part).await,
            AnomalyName::SkipLockedMiscount => skip_locked_miscount::reproduce(&ledger, part).await,
            AnomalyName::LateAdvisoryLock | AnomalyName::StrandedAdvisoryLock => {
                late_advisory_lock::reproduce(&ledger, part).await
            }
        }
    };
    let result = databases.config.stop.run_until_cancelled(result).await;
    // The tables are dropped even after an error or a signal, and the user is told if they are left
    // behind.
    let dropped = ledger.drop_tables().await;
    result.unwrap_or(Ok(())).and(dropped)
}

fn title(name: AnomalyName) -> &'static str {
    match name {
        AnomalyName::StrandedAdvisoryLock => {
            "stranded-advisory-lock: a PostgreSQL advisory lock leaks behind PgBouncer"
        }
        AnomalyName::LostGetLock => {
            "lost-get-lock: the connection that holds a MySQL GET_LOCK is killed"
        }
        AnomalyName::SkipLockedMiscount => {
            "skip-locked-miscount: a count with SKIP LOCKED misses locked rows"
        }
        AnomalyName::StaleSnapshot => {
            "stale-snapshot: MySQL reads a stale snapshot after a lock wait"
        }
        AnomalyName::LateAdvisoryLock => {
            "late-advisory-lock: PostgreSQL takes the snapshot before it grants the lock"
        }
    }
}

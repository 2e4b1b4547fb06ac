//! `locklab anomaly`: reproduces known locking anomalies on a real SQL database or Redis, each
//! with a control that shows the correct usage.
//!
//! Each step waits until the server reports the expected lock wait, so runs are deterministic.

mod databases;
mod double_booking;
mod expired_permit;
mod late_advisory_lock;
mod leaked_permit;
mod lost_get_lock;
mod nested_acquire;
mod private_redis;
mod purchase_checks;
mod scratch_tables;
mod skip_locked_miscount;
mod stale_snapshot;
mod starved_writer;
mod stranded_advisory_lock;

use self::{databases::Databases, private_redis::PrivateRedis, scratch_tables::Ledger};
use crate::{Progress, ScenarioError, harness::settings::Settings};
use locklab_cli::{Anomaly, Config, EXIT_USAGE};
use locklab_lab_report::{LabReport, server_versions};
use locklab_locks::clients::sql::Dialect;
use locklab_report::{Claim, Part, Report};

pub async fn run(config: &Config, names: Vec<Anomaly>) -> Result<LabReport, ScenarioError> {
    let progress = Progress::bar(names.len() as u64, "Starting the databases");
    let databases = Databases::new(config);
    let mut report = Report::new("anomaly");
    for name in names {
        if config.stop.is_cancelled() {
            break;
        }
        let label = locklab_cli::name(&name);
        let mut part = Part::named(&label, title(name));
        progress.set_message(format!("Reproducing `{label}`"));
        let settings = Settings::default();
        match settings.record(reproduce(name, &databases, &mut part)).await {
            Err(error) if error.exit() == EXIT_USAGE => return Err(error),
            Err(error) => part.unknown(Claim::completed(), error),
            Ok(()) => {}
        }
        settings.show(&mut part);
        report.parts.push(part);
        progress.tick();
    }
    report.servers = server_versions(databases.close().await);
    Ok(report.into())
}

async fn reproduce(
    name: Anomaly,
    databases: &Databases,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    match name {
        Anomaly::StrandedAdvisoryLock => stranded_advisory_lock::reproduce(databases, part).await,
        Anomaly::LostGetLock => {
            let run =
                async |ledger: &Ledger| lost_get_lock::reproduce(databases, ledger, part).await;
            with_ledger(databases, Dialect::MySql, run).await
        }
        Anomaly::SkipLockedMiscount => {
            let run = async |ledger: &Ledger| skip_locked_miscount::reproduce(ledger, part).await;
            with_ledger(databases, Dialect::Postgres, run).await
        }
        Anomaly::StaleSnapshot => {
            let run = async |ledger: &Ledger| stale_snapshot::reproduce(ledger, part).await;
            with_ledger(databases, Dialect::MySql, run).await
        }
        Anomaly::LateAdvisoryLock => {
            let run = async |ledger: &Ledger| late_advisory_lock::reproduce(ledger, part).await;
            with_ledger(databases, Dialect::Postgres, run).await
        }
        Anomaly::DoubleBooking => {
            let run = async |ledger: &Ledger| double_booking::reproduce(ledger, part).await;
            with_ledger(databases, Dialect::Postgres, run).await
        }
        Anomaly::LeakedPermit => with_redis(databases, part, leaked_permit::reproduce).await,
        Anomaly::ExpiredPermit => with_redis(databases, part, expired_permit::reproduce).await,
        Anomaly::StarvedWriter => with_redis(databases, part, starved_writer::reproduce).await,
        Anomaly::NestedAcquire => with_redis(databases, part, nested_acquire::reproduce).await,
    }
}

/// These anomalies leak permits on purpose, so they never use the configured Redis.
async fn with_redis(
    databases: &Databases,
    part: &mut Part,
    run: impl AsyncFnOnce(&PrivateRedis, &mut Part) -> Result<(), ScenarioError>,
) -> Result<(), ScenarioError> {
    let redis = PrivateRedis::start().await?;
    let result = databases.config.stop.run_until_cancelled(Box::pin(run(&redis, part))).await;
    databases.record(redis.stop().await);
    result.unwrap_or(Ok(()))
}

async fn with_ledger(
    databases: &Databases,
    dialect: Dialect,
    run: impl AsyncFnOnce(&Ledger) -> Result<(), ScenarioError>,
) -> Result<(), ScenarioError> {
    let url = databases.url(dialect).await?;
    let ledger = Ledger::create(databases.connect(dialect, url).await?).await?;
    let result = databases.config.stop.run_until_cancelled(Box::pin(run(&ledger))).await;
    // The tables are dropped even after an error or a signal, and the user is told if they are left
    // behind.
    let dropped = ledger.drop_tables().await;
    result.unwrap_or(Ok(())).and(dropped)
}

fn title(name: Anomaly) -> &'static str {
    match name {
        Anomaly::StrandedAdvisoryLock => "a PostgreSQL advisory lock leaks behind PgBouncer",
        Anomaly::LostGetLock => "the connection that holds a MySQL GET_LOCK is killed",
        Anomaly::SkipLockedMiscount => "a count with SKIP LOCKED misses locked rows",
        Anomaly::StaleSnapshot => "MySQL reads a stale snapshot after a lock wait",
        Anomaly::LateAdvisoryLock => "PostgreSQL takes the snapshot before it grants the lock",
        Anomaly::DoubleBooking => "FOR UPDATE locks only rows that exist",
        Anomaly::LeakedPermit => "a counter loses a permit when a worker crashes",
        Anomaly::ExpiredPermit => "a permit expires during a slow call",
        Anomaly::StarvedWriter => "overlapping readers keep a writer out",
        Anomaly::NestedAcquire => "a lock holder waits for itself",
    }
}

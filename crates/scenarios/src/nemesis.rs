//! `locklab nemesis`: a chaos test. Clients buy over HTTP from two Locklab servers under every
//! strategy, while faults are injected one at a time. The responses are reconciled with the ledger.
//!
//! Each product is on sale during one fault only, and is checked once the fault has healed and its
//! purchases have ended. `nemesis/faults.rs` defines which guarantees hold during which fault.

mod answer;
mod checks;
mod faults;
mod http_buyer;
mod lagging_replica;
mod ledger_rows;
mod reconcile;
mod report;
mod testbed;
mod workload;

use std::sync::Arc;

use futures_util::future::{join_all, try_join_all};
use rand::{RngExt, SeedableRng, rngs::SmallRng};
use tokio::{
    task::JoinSet,
    time::{self, Duration, Instant, MissedTickBehavior},
};
use tokio_util::sync::CancellationToken;

use self::{
    checks::{Record, reaudit, settle},
    faults::{COVERAGE_FAULTS, ScheduledFault, draw, may_stick},
    http_buyer::{Buyer, LONG_WORK, TTL},
    testbed::Testbed,
    workload::{StrategyProducts, Workload},
};
use crate::{Progress, STEP_TIMEOUT, ScenarioError, harness::teardown, until};
use locklab_cli::{Config, FaultName, NemesisArgs, each_once};
use locklab_lab_report::{LabReport, server_versions};
use locklab_report::{
    Claim, Part, Report, counted,
    timeline::{Shade, Span},
};
use locklab_shop::measure::clock;

/// A fault, and each strategy's recovery time.
pub struct Phase {
    scheduled: ScheduledFault,
    /// From the beginning of the fault to its end.
    span: Span,
    /// For each strategy, the time from the end of the fault to its first sale of a purchase that
    /// began afterwards. `None` if there was none in time.
    recoveries: Vec<Option<Duration>>,
    /// Whether all Locklab servers became ready again.
    is_healthy: bool,
}

/// Runs the workload, and injects one fault after another.
pub async fn run(config: &Config, args: &NemesisArgs) -> Result<LabReport, ScenarioError> {
    let progress = Progress::spinner("Starting the backends and Locklab instances");
    let (mut testbed, absent) =
        Testbed::open(config, &each_once(&args.lock), &args.faults()).await?;
    let workload = Arc::clone(&testbed.workload);
    let servers = server_versions(std::mem::take(&mut testbed.versions));
    let strategies = counted(workload.strategies.len() as u64, "strategy", "strategies");
    let clients = counted(args.buyers.into(), "client", "clients");
    let mut part = Part::new(
        "chaos",
        format!(
            "Chaos test of {strategies}, with {clients} per strategy. It uses {} Locklab \
             instances, and runs for {:?}",
            testbed::LOCKLABS,
            args.duration
        ),
    );
    for (_, reason) in absent {
        part.unknown(Claim::new("backends-available", "every backend is available"), reason);
    }
    let available =
        workload.strategies.iter().map(|products| testbed.until_available(products.lock));
    for error in join_all(available).await.into_iter().filter_map(Result::err) {
        part.unknown(Claim::new("strategies-available", "every strategy is available"), error);
    }
    renew(&workload, None).await?;
    let stop = CancellationToken::new();
    let mut buyers = spawn_buyers(args, &workload, &stop);
    let record = |products: &StrategyProducts| Record { lock: products.lock, ..Record::default() };
    let mut records: Vec<Record> = workload.strategies.iter().map(record).collect();
    let mut phases = Vec::new();
    let deadline = Instant::now() + args.duration;
    let mut result = Ok(());
    config.stop.run_until_cancelled(wait_for_recovery(&workload)).await;
    let (faults, min) = injectable_faults(args, &testbed, &mut part);
    for scheduled in draw(args.seed, faults.clone(), TTL) {
        if Instant::now() >= deadline && phases.len() >= min {
            break;
        }
        progress.set_message(format!(
            "Injecting fault {}: {}",
            phases.len() + 1,
            scheduled.name.name()
        ));
        let phase = async {
            // Audit earlier products first, because the fault may destroy their ledger.
            renew(&workload, Some(scheduled.name)).await?;
            settle(&workload, &mut records).await?;
            if COVERAGE_FAULTS.contains(&scheduled.name) {
                wait_for_work_in_progress(&workload, scheduled.victim).await;
            }
            let from_ns = clock::now_ns();
            testbed.inject(&scheduled).await?;
            let span = Span { from_ns, until_ns: clock::now_ns(), shade: Shade::Overlap };
            let (recoveries, is_healthy) =
                tokio::join!(wait_for_recovery(&workload), testbed.is_healthy());
            Ok::<_, ScenarioError>(Phase { scheduled, span, recoveries, is_healthy })
        };
        match config.stop.run_until_cancelled(phase).await {
            Some(Ok(phase)) => phases.push(phase),
            Some(Err(error)) => {
                result = Err(error);
                break;
            }
            None => break,
        }
    }
    stop.cancel();
    // After a signal or an error, servers may be paused, so only products already audited are
    // shown.
    if result.is_ok() && !config.stop.is_cancelled() {
        progress.set_message("Waiting for in-flight purchases");
        let settled = async {
            time::timeout(STEP_TIMEOUT, async { while buyers.join_next().await.is_some() {} })
                .await
                .ok();
            renew(&workload, None).await?;
            settle(&workload, &mut records).await?;
            reaudit(&workload, &mut records).await
        };
        result = config.stop.run_until_cancelled(settled).await.unwrap_or(Ok(()));
        teardown::run(testbed.close()).await;
    }
    let is_complete = result.is_ok() && !config.stop.is_cancelled();
    if let Err(error) = result {
        part.unknown(Claim::completed(), error);
    }
    let mut report = Report { seed: Some(args.seed), servers, ..Report::new("nemesis") };
    report::write_report(&mut part, &workload, &records, &phases, &faults, is_complete);
    workload.settings.show(&mut part);
    report.parts.push(part);
    report.answer = Some(answer::answer(&report, &records, phases.len()));
    Ok(report.into())
}

/// The faults that can be injected here, and how many must occur: all that the user selected.
fn injectable_faults(
    args: &NemesisArgs,
    testbed: &Testbed,
    part: &mut Part,
) -> (Vec<FaultName>, usize) {
    let mut faults = args.faults();
    faults.retain(|name| {
        let reason = testbed.unavailable_reason(*name);
        if let Some((why, is_defect)) = reason
            && (is_defect || args.names_faults())
        {
            part.unknown(
                Claim::new("faults-injectable", "every fault can be injected"),
                format!("cannot inject `{}`: {why}", name.name()),
            );
        }
        reason.is_none()
    });
    let min = if args.names_faults() { faults.len() } else { 0 };
    (faults, min)
}

/// Starts the clients, which run until `stop` is cancelled.
fn spawn_buyers(
    args: &NemesisArgs,
    workload: &Arc<Workload>,
    stop: &CancellationToken,
) -> JoinSet<()> {
    let mut buyers = JoinSet::new();
    let mut rng = SmallRng::seed_from_u64(args.seed);
    let all = workload.strategies.len() as u32 * args.buyers;
    for index in
        (0..workload.strategies.len()).flat_map(|index| (0..args.buyers).map(move |_| index))
    {
        let interval = args.rate.map(|rate| {
            let mut interval = time::interval(Duration::from_secs(all.into()) / rate);
            interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
            interval
        });
        let buyer = Buyer::new(workload, index, rng.random());
        buyers.spawn(buyer.buy(interval, stop.clone()));
    }
    buyers
}

/// Puts a new product on sale under every strategy.
async fn renew(workload: &Workload, fault: Option<FaultName>) -> Result<(), ScenarioError> {
    let renewals = workload.strategies.iter().map(async |products| {
        // A product that a client resets meanwhile still belongs to the previous fault.
        while !workload.renew(products, &products.batch(), fault).await? {}
        Ok::<_, ScenarioError>(())
    });
    let renewed = time::timeout(STEP_TIMEOUT, try_join_all(renewals)).await;
    let timed_out =
        |_| ScenarioError::NotMeasured("timed out creating a new product with /reset".to_owned());
    renewed.map_err(timed_out)?.map(drop)
}

/// Waits until slow purchases are in the middle of their work on the instance that a fault will
/// hit. Only a fault that begins then makes a lock expire, or loses the reply to a write.
async fn wait_for_work_in_progress(workload: &Workload, victim: usize) {
    *workload.only_server.lock() = Some(victim);
    // After a slow sale, the other clients have queued, and one of them is next.
    wait_for_recovery(workload).await;
    time::sleep(LONG_WORK / 2).await;
    *workload.only_server.lock() = None;
}

/// Waits until every strategy has made a sale, except those whose lock may leak. Returns the
/// recovery times.
async fn wait_for_recovery(workload: &Workload) -> Vec<Option<Duration>> {
    for products in &workload.strategies {
        *products.healed.lock() = Some((Instant::now(), None));
    }
    let recovery =
        |products: &StrategyProducts| products.healed.lock().and_then(|(_, recovery)| recovery);
    let sells = |products: &StrategyProducts| {
        recovery(products).is_some() || may_stick(products.lock.definition())
    };
    // A strategy that times out here has no recovery time.
    until("every strategy makes a sale", async || workload.strategies.iter().all(sells)).await.ok();
    workload.strategies.iter().map(recovery).collect()
}

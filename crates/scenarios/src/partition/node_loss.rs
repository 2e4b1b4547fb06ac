//! A minority or a majority of the Redlock nodes fails while purchases run, and then recovers.

use std::sync::Arc;

use futures_util::future::try_join_all;
use serde_json::json;
use strum::VariantArray;
use tokio::time::{Duration, Instant};

use super::{
    Context,
    testbed::{NODE_TIMEOUT, Testbed},
    workload::{Attempt, Clients, sold},
};
use crate::{FinalState, Progress, ScenarioError, StallMonitor, harness::schedule::Schedule};
use locklab_cli::FailureMode;
use locklab_locks::{
    lock::Votes,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_report::{Claim, Part};
use locklab_shop::{
    measure::clock::millis, outcome::Outcome, product::Product, strategy::StrategyId,
};

/// How many nodes are a minority and a majority of five.
const MINORITY: usize = 2;
const MAJORITY: usize = 3;

/// What was observed during the outage.
struct Outage {
    /// Purchases that began after the nodes failed. If those were a majority, the purchases also
    /// ended before the recovery.
    attempts: Vec<Attempt>,
    /// The time from bringing a majority back to the end of the first sale.
    recovery: Duration,
    final_state: FinalState,
    schedule: Schedule,
}

/// Two of five nodes fail, and purchases continue. In the control, three fail, and nothing is sold.
pub async fn minority(
    context: &Context<'_>,
    testbed: &mut Testbed,
    how: FailureMode,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let progress = Progress::spinner(format!("Selling with {MINORITY} of 5 nodes {}", state(how)));
    let observed = run_outage(context, testbed, how, MINORITY, part).await?;
    let sales = sold(&observed.attempts).count();
    let claim = Claim::new(
        id("available", how),
        format!("purchases continue with 2 of 5 nodes {}", state(how)),
    );
    part.check(claim, outcomes(&observed.attempts), sales > 0);
    if sales > 0 {
        let expected = Votes { granted: MAJORITY, refused: 0, failed: MINORITY };
        let as_expected = sold(&observed.attempts).filter(|it| it.votes == Some(expected)).count();
        let claim =
            Claim::new("votes", "for every sale, 3 nodes granted the lock and 2 nodes failed");
        part.check(
            claim,
            format!("this was true for {as_expected} of {sales} sales"),
            as_expected == sales,
        );
    }
    let is_exact = observed.final_state.is_exact(context.args.purchases);
    part.check(
        Claim::new("sold-once", "every unit is sold exactly once"),
        observed.final_state.numbers(),
        is_exact,
    );

    progress.set_message(format!("Running the control with {MAJORITY} of 5 nodes {}", state(how)));
    let control = run_outage(context, testbed, how, MAJORITY, part).await?;
    let claim = Claim::control(
        id("control-no-sales", how),
        format!("nothing is sold with 3 of 5 nodes {}", state(how)),
    );
    part.check(claim, outcomes(&control.attempts), sold(&control.attempts).count() == 0);
    Ok(())
}

/// Three of five nodes fail, and recover.
pub async fn majority(
    context: &Context<'_>,
    testbed: &mut Testbed,
    how: FailureMode,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let delay = context.args.restart_delay;
    let _progress = Progress::spinner(format!("Selling with {MAJORITY} of 5 nodes {}", state(how)));
    let observed = run_outage(context, testbed, how, MAJORITY, part).await?;
    let is_met = observed.attempts.iter().all(|it| it.outcome == Outcome::Unavailable);
    let claim = Claim::new(
        id("unavailable", how),
        format!("every purchase is `unavailable` with 3 of 5 nodes {}", state(how)),
    );
    if sold(&observed.attempts).count() == 0 {
        observed.schedule.check(part, claim, outcomes(&observed.attempts), is_met);
    } else {
        part.check(claim, outcomes(&observed.attempts), false);
    }
    let ms = millis(observed.recovery);
    let name = format!("time to first sale after {} nodes recover", state(how));
    part.measure(id("recovery-time", how), name, "ms", vec![ms]);
    if how == FailureMode::Kill {
        let claim = Claim::new(
            "restart-delay",
            format!("restarted nodes do not vote for {} ms", delay.as_millis()),
        );
        let text = format!("the first sale came after {ms:.0} ms");
        part.check(claim, text, observed.recovery >= delay);
    }
    let is_exact = observed.final_state.is_exact(context.args.purchases);
    let claim = Claim::new("sold-once", "after recovery, every unit is sold exactly once");
    part.check(claim, observed.final_state.numbers(), is_exact);
    Ok(())
}

/// Sells a product until it is sold out, while `unavailable` nodes fail and recover. Adds the
/// records to the part.
async fn run_outage(
    context: &Context<'_>,
    testbed: &mut Testbed,
    how: FailureMode,
    unavailable: usize,
    part: &mut Part,
) -> Result<Outage, ScenarioError> {
    let args = context.args;
    let lock = StrategyId::Redlock;
    let product = Product::default();
    let shops: Vec<_> = testbed.labs.iter().map(|lab| Arc::clone(lab.shop())).collect();
    shops[0].reset(&product, args.purchases, Some(lock)).await?;
    let retry = || {
        let base = Duration::from_millis(10);
        let cap = Duration::from_millis(100);
        RetryOptions { policy: RetryPolicy::Jitter, base, cap, ..RetryOptions::default() }
    };
    let monitor = StallMonitor::start();
    let mut clients = Clients::send(&shops, args, lock, retry).await?;
    try_join_all(testbed.nodes[..unavailable].iter_mut().map(|node| node.take_down(how))).await?;
    let failed_at = clients.fault_injected();
    let attempts = if unavailable == MAJORITY {
        clients.attempts_since(failed_at).await?
    } else {
        clients.until_sold_out().await?.into_iter().filter(|it| it.began >= failed_at).collect()
    };
    let healed = Instant::now();
    try_join_all(testbed.nodes[..unavailable].iter_mut().map(|node| node.recover(how))).await?;
    let mut recovery = Duration::ZERO;
    if unavailable == MAJORITY {
        let first =
            |all: &[Attempt]| sold(all).filter(|it| it.began >= failed_at).map(|it| it.ended).min();
        recovery = clients.until("sales resume", first).await?.duration_since(healed);
        clients.until_sold_out().await?;
    }
    testbed.until_all_up().await?;
    let final_state = FinalState::of_all(&testbed.labs, &product, lock).await?;
    final_state.show(part, json!({ "away": unavailable, "how": past(how) }));
    Ok(Outage { attempts, recovery, final_state, schedule: monitor.schedule(NODE_TIMEOUT) })
}

/// How many purchases had each outcome, in words.
pub fn outcomes(attempts: &[Attempt]) -> String {
    let count = |outcome| attempts.iter().filter(|it| it.outcome == outcome).count();
    let counts = Outcome::VARIANTS.iter().map(|&outcome| (outcome, count(outcome)));
    let counts = counts.filter(|(_, count)| *count > 0);
    let descriptions = counts.map(|(outcome, count)| format!("{count} {}", <&str>::from(outcome)));
    descriptions.collect::<Vec<_>>().join(", ")
}

/// The id of a check or a figure that exists for each failure mode.
pub fn id(prefix: &str, how: FailureMode) -> String {
    format!("{prefix}.{}", locklab_cli::name(&how))
}

/// The state of the failed nodes, for reports.
pub fn state(how: FailureMode) -> &'static str {
    match how {
        FailureMode::Stop => "paused",
        FailureMode::Kill => "killed",
        FailureMode::Cut => "partitioned",
    }
}

/// The value of `how` in JSON evidence, which must stay stable.
pub fn past(how: FailureMode) -> &'static str {
    match how {
        FailureMode::Stop => "stopped",
        FailureMode::Kill => "killed",
        FailureMode::Cut => "cut off",
    }
}

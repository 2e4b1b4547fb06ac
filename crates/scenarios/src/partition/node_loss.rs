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
use crate::{Progress, Recorded, ScenarioError, StallMonitor, harness::schedule::Schedule};
use locklab_cli::How;
use locklab_locks::{
    lock::Votes,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_report::Part;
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
    tried: Vec<Attempt>,
    /// The time from bringing a majority back to the end of the first sale.
    recovery: Duration,
    recorded: Recorded,
    schedule: Schedule,
}

/// Two of five nodes fail, and purchases continue. In the control, three fail, and nothing is sold.
pub async fn minority(
    context: &Context<'_>,
    testbed: &mut Testbed,
    how: How,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let progress = Progress::spinner(format!("Selling with {MINORITY} of 5 nodes {}", state(how)));
    let seen = go_away(context, testbed, how, MINORITY, part).await?;
    let sales = sold(&seen.tried).count();
    let claim = format!("purchases continue with 2 of 5 nodes {}", state(how));
    part.check(claim, outcomes(&seen.tried), sales > 0);
    if sales > 0 {
        let expected = Votes { granted: MAJORITY, refused: 0, failed: MINORITY };
        let as_expected = sold(&seen.tried).filter(|it| it.votes == Some(expected)).count();
        let claim = "for every sale, 3 nodes granted the lock and 2 nodes failed";
        part.check(
            claim,
            format!("this was true for {as_expected} of {sales} sales"),
            as_expected == sales,
        );
    }
    let is_exact = seen.recorded.is_exact(context.args.purchases);
    part.check("every unit is sold exactly once", seen.recorded.numbers(), is_exact);

    progress.say(format!("Running the control with {MAJORITY} of 5 nodes {}", state(how)));
    let control = go_away(context, testbed, how, MAJORITY, part).await?;
    let claim = format!("control: nothing is sold with 3 of 5 nodes {}", state(how));
    part.check(claim, outcomes(&control.tried), sold(&control.tried).count() == 0);
    Ok(())
}

/// Three of five nodes fail, and recover.
pub async fn majority(
    context: &Context<'_>,
    testbed: &mut Testbed,
    how: How,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let delay = context.args.restart_delay;
    let _progress = Progress::spinner(format!("Selling with {MAJORITY} of 5 nodes {}", state(how)));
    let seen = go_away(context, testbed, how, MAJORITY, part).await?;
    let is_met = seen.tried.iter().all(|it| it.outcome == Outcome::Unavailable);
    let claim = format!("every purchase is `unavailable` with 3 of 5 nodes {}", state(how));
    if sold(&seen.tried).count() == 0 {
        seen.schedule.check(part, claim, outcomes(&seen.tried), is_met);
    } else {
        part.check(claim, outcomes(&seen.tried), false);
    }
    let ms = millis(seen.recovery);
    let name = format!("time to first sale after {} nodes recover", state(how));
    part.measure(name, "ms", vec![ms]);
    if how == How::Kill {
        let claim = format!("restarted nodes do not vote for {} ms", delay.as_millis());
        let text = format!("the first sale came after {ms:.0} ms");
        part.check(claim, text, seen.recovery >= delay);
    }
    let is_exact = seen.recorded.is_exact(context.args.purchases);
    let claim = "after recovery, every unit is sold exactly once";
    part.check(claim, seen.recorded.numbers(), is_exact);
    Ok(())
}

/// Sells a product until it is sold out, while `away` nodes fail and recover. Adds the records to
/// the part.
async fn go_away(
    context: &Context<'_>,
    testbed: &mut Testbed,
    how: How,
    away: usize,
    part: &mut Part,
) -> Result<Outage, ScenarioError> {
    let (args, lock, product) = (context.args, StrategyId::Redlock, Product::default());
    let shops: Vec<_> = testbed.labs.iter().map(|lab| Arc::clone(lab.shop())).collect();
    shops[0].reset(&product, args.purchases, Some(lock)).await?;
    let patience = || {
        let (base, cap) = (Duration::from_millis(10), Duration::from_millis(100));
        RetryOptions { policy: RetryPolicy::Jitter, base, cap, ..RetryOptions::default() }
    };
    let monitor = StallMonitor::start();
    let mut clients = Clients::send(&shops, args, lock, patience).await?;
    try_join_all(testbed.nodes[..away].iter_mut().map(|node| node.go(how))).await?;
    let broken = clients.fault_injected();
    let tried = if away == MAJORITY {
        clients.tried_since(broken).await?
    } else {
        clients.leave().await?.into_iter().filter(|it| it.began >= broken).collect()
    };
    let healed = Instant::now();
    try_join_all(testbed.nodes[..away].iter_mut().map(|node| node.come_back(how))).await?;
    let mut recovery = Duration::ZERO;
    if away == MAJORITY {
        let first =
            |all: &[Attempt]| sold(all).filter(|it| it.began >= broken).map(|it| it.ended).min();
        recovery = clients.until("sales resume", first).await?.duration_since(healed);
        clients.leave().await?;
    }
    testbed.until_back().await?;
    let recorded = Recorded::of_all(&testbed.labs, &product, lock).await?;
    recorded.show(part, json!({ "away": away, "how": past(how) }));
    Ok(Outage { tried, recovery, recorded, schedule: monitor.schedule(NODE_TIMEOUT) })
}

/// How many purchases had each outcome, in words.
pub fn outcomes(attempts: &[Attempt]) -> String {
    let count = |outcome| attempts.iter().filter(|it| it.outcome == outcome).count();
    let counts = Outcome::VARIANTS.iter().map(|&outcome| (outcome, count(outcome)));
    let counts = counts.filter(|(_, count)| *count > 0);
    let told = counts.map(|(outcome, count)| format!("{count} {}", <&str>::from(outcome)));
    told.collect::<Vec<_>>().join(", ")
}

/// The state of the failed nodes, for reports.
pub fn state(how: How) -> &'static str {
    match how {
        How::Stop => "paused",
        How::Kill => "killed",
        How::Cut => "partitioned",
    }
}

/// The value of `how` in JSON evidence, which must stay stable.
pub fn past(how: How) -> &'static str {
    match how {
        How::Stop => "stopped",
        How::Kill => "killed",
        How::Cut => "cut off",
    }
}

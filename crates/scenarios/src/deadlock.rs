//! `locklab deadlock`: processes acquire two locks each, in orders that cause a circular wait. With
//! `--mitigate`, they acquire them in sorted order, which prevents it.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use tokio::time::Duration;

use super::{
    FinalState, Harness, RunContext, ScenarioError, StallMonitor,
    harness::{
        self,
        final_state::{buyer_names, describe_outcome},
        holder_process,
        race::{
            self, RACES_MAX,
            buyer_plan::{Plan, shuffled},
        },
        schedule::Schedule,
    },
};
use locklab_cli::{DeadlockArgs, each_once};
use locklab_lab_report::{LabReport, Run, RunEntry};
use locklab_locks::{
    fault::{Action, Fault},
    step::Step,
};
use locklab_report::{Claim, Part, Picture, counted};
use locklab_shop::{
    order::Order,
    outcome::Outcome,
    product::{Item, Product},
    stock::ledger::Tally,
    strategy::{Expected, Family, StrategyId},
};

/// A pause before each lock, so that every process has its first lock when it asks for the second.
const PAUSE: Duration = Duration::from_millis(100);
/// The retry delay.
const BASE: Duration = Duration::from_millis(50);
/// How long the work takes when a process has both locks.
const WORK: Duration = Duration::from_millis(50);
/// How long the processes wait: a number of TTLs, plus slack. Leases that expire together may
/// deadlock again, more than once.
const WAIT: (u32, Duration) = (5, Duration::from_secs(2));
const RECORDS: u32 = 1_000;

/// What resolves the deadlock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DeadlockBreaker {
    /// There is no lock wait, and so no deadlock.
    Nothing,
    /// A lease expires, or a process gives up.
    Lease,
    /// The database detects the deadlock, and rolls back one transaction.
    Database,
}

impl DeadlockBreaker {
    fn of(strategy: StrategyId) -> Self {
        let definition = strategy.definition();
        match (definition.family(), definition.expected) {
            // Each process finds a free unit.
            _ if definition.locks_units() => Self::Nothing,
            (Family::LockFree, _) if definition.locks_rows() => Self::Database,
            (Family::LockFree, _) | (_, Expected::Oversells | Expected::ExactOnOneServer) => {
                Self::Nothing
            }
            _ => Self::Lease,
        }
    }
}

pub async fn run(context: &RunContext, args: &DeadlockArgs) -> Result<LabReport, ScenarioError> {
    let locks = each_once(&args.lock);
    let order = match args.processes {
        _ if args.mitigate => "in sorted order",
        0..=2 => "in opposite order",
        _ => "in cyclic order",
    };
    let seed = args.run.seed;
    let settings = ("deadlock", RECORDS, Some(seed));
    context
        .run_per_strategy(settings, &locks, async |harness, lock, progress| {
            let name = lock.name();
            let DeadlockArgs { processes, ttl, .. } = *args;
            let title = format!(
                "{processes} processes each need two products. They lock the products {order}"
            );
            let mut part = Part::of_strategy(name, format!("{title}. The lock TTL is {ttl:?}"));
            let mut runs = Vec::new();
            if !harness.allows_ttl(
                lock,
                ttl,
                &mut part,
                Claim::new("finished", "every process finishes or times out"),
            ) {
                return (part, runs);
            }
            for number in 1..=args.run.runs {
                progress.set_message(format!("Locking {order} with `{name}`, run {number}"));
                let seed = seed.wrapping_add(u64::from(number) - 1);
                let run = run_cycle(harness, args, (lock, number), seed, &mut part).await;
                let Some(run) = run.transpose() else { break };
                runs.extend(part.known(run));
            }
            let entries = runs.iter().flat_map(|run: &Run| &run.entries);
            let elapsed = entries.map(|entry| entry.duration_ms).collect();
            part.measure("latency", "purchase latency, including timeouts", "ms", elapsed);
            let slowest = runs.iter().filter_map(|run| {
                run.entries.iter().map(|entry| entry.duration_ms).reduce(f64::max)
            });
            let lesson = match DeadlockBreaker::of(lock) {
                DeadlockBreaker::Lease if !args.mitigate => "deadlocked, and finished after {}",
                DeadlockBreaker::Database if !args.mitigate => "deadlock detected, finished in {}",
                _ => "no deadlock, finished in {}",
            };
            part.waited(
                "max-latency",
                "latency of the slowest purchase",
                lesson,
                slowest.collect(),
            );
            (part, runs)
        })
        .await
}

/// `None`: the scenario was stopped before a race had finished.
async fn run_cycle(
    harness: &Harness,
    args: &DeadlockArgs,
    (lock, number): (StrategyId, u32),
    seed: u64,
    part: &mut Part,
) -> Result<Option<Run>, ScenarioError> {
    // A lease that expires during the pause is gone before all processes request their second lock.
    let is_hopeless = lock.definition().expected == Expected::ExactWithinTtl && args.ttl <= PAUSE;
    let mut last = None;
    for races in 1..=RACES_MAX {
        harness.announce_race(lock, races);
        let monitor = StallMonitor::start();
        let raced = harness.until_stopped(run_buyers(harness, args, lock, seed)).await;
        let Some((entries, all)) = raced.transpose()? else { break };
        let conditions = json!({
            "run": number, "race": races, "lock": lock.name(), "sorted": args.mitigate,
        });
        all.iter().for_each(|final_state| final_state.show(part, &conditions));
        let is_conclusive = inconclusive_reason(args, lock, &entries, is_cycle(&all)).is_none();
        last = Some((races, entries, all, monitor.schedule(margin(args, lock))));
        if args.mitigate || is_hopeless || is_conclusive {
            break;
        }
    }
    let Some((races, entries, all, schedule)) = last else { return Ok(None) };
    if number == 1 {
        for (index, final_state) in all.iter().enumerate() {
            part.pictures.extend(final_state.timeline(buyer_names(&entries)).map(
                |mut timeline| {
                    timeline.title = format!("Product {index}: {}", timeline.title);
                    Picture::Timeline(timeline)
                },
            ));
        }
    }
    judge(part, args, lock, &entries, is_cycle(&all), schedule);
    let held = all.iter().flat_map(FinalState::held_ms).collect();
    part.measure("hold-time", format!("run {number}: lock hold time"), "ms", held);
    let is_ok = all.iter().all(|final_state| final_state.verdict.ok);
    let tally = sum_tallies(all.iter().map(|final_state| final_state.tally));
    let sold = tally.sold;
    let successes = entries.iter().filter(|entry| entry.success).count();
    let confirmed = counted(successes as u64, "purchase was", "purchases were");
    let units = counted(sold.max(0) as u64, "unit was", "units were");
    let observed = format!("{confirmed} confirmed, and {units} sold");
    // Strategies without exclusion may oversell, which other scenarios show.
    if !matches!(lock.definition().expected, Expected::Oversells | Expected::ExactOnOneServer) {
        let claim = Claim::new(
            "all-or-nothing",
            "a confirmed purchase gets both products, and a failed purchase gets nothing",
        );
        part.check(claim, observed, is_ok && sold == 2 * successes as i64);
    }
    let audits: Vec<Value> = all.iter().map(FinalState::audit).collect();
    let run = Run::new(lock.name(), &tally, json!({ "ok": is_ok, "products": audits }), entries);
    Ok(Some(Run { run: number, races, processes: args.processes, retry: "fixed", ..run }))
}

/// The numbers of several products, added up.
fn sum_tallies(tallies: impl Iterator<Item = Tally>) -> Tally {
    tallies.fold(Tally { initial: 0, stock: 0, sold: 0 }, |sum, it| Tally {
        initial: sum.initial + it.initial,
        stock: sum.stock + it.stock,
        sold: sum.sold + it.sold,
    })
}

/// Runs one purchase per process. Returns the purchases and each product's history.
async fn run_buyers(
    harness: &Harness,
    args: &DeadlockArgs,
    lock: StrategyId,
    seed: u64,
) -> Result<(Vec<RunEntry>, Vec<FinalState>), ScenarioError> {
    let base = harness::product("deadlock", lock)?;
    // In a cluster, products in one order must share the prefix before the colon.
    let names = (0..args.processes).map(|index| harness::parse_product(&format!("{base}:{index}")));
    let products = names.collect::<Result<Vec<Product>, _>>()?;
    for product in &products {
        harness.reset_stock(product, args.processes.into(), lock).await?;
    }
    let plans = shuffled(args.processes, seed, |buyer| plan(args, lock, &products, buyer));
    let entries = race::run(harness, plans, args.processes).await?.entries;
    let mut all = Vec::new();
    for product in &products {
        all.push(FinalState::of(&harness.lab, product, lock).await?);
    }
    Ok((entries, all))
}

/// The delay that a race tolerates.
fn margin(args: &DeadlockArgs, lock: StrategyId) -> Duration {
    match DeadlockBreaker::of(lock) {
        // A process may hold its first lock while all the others take their turns.
        DeadlockBreaker::Lease if args.mitigate => {
            args.ttl.saturating_sub(args.processes * (2 * PAUSE + WORK + BASE))
        }
        DeadlockBreaker::Lease => PAUSE.min(args.ttl.saturating_sub(PAUSE)),
        DeadlockBreaker::Nothing | DeadlockBreaker::Database => PAUSE,
    }
}

/// How the race missed its schedule, if it did.
fn inconclusive_reason(
    args: &DeadlockArgs,
    lock: StrategyId,
    entries: &[RunEntry],
    is_cycle: bool,
) -> Option<&'static str> {
    let all_sold = entries.iter().all(|entry| entry.success);
    let has_ttl_violation = entries.iter().any(|entry| entry.ttl_violated);
    let has_given_up = entries.iter().any(|entry| entry.outcome == Outcome::Busy);
    match (args.mitigate, DeadlockBreaker::of(lock)) {
        (true, DeadlockBreaker::Lease) if !is_cycle && has_ttl_violation => {
            Some("Locks expired before the work finished. Raise --ttl")
        }
        (true, DeadlockBreaker::Lease) if !is_cycle && has_given_up => {
            Some("No deadlock formed, but not every process bought. To wait longer, raise --ttl")
        }
        (true, DeadlockBreaker::Lease) if !is_cycle && !all_sold => {
            Some("No deadlock formed, but not every process bought")
        }
        (false, DeadlockBreaker::Lease) if !is_cycle && has_ttl_violation => {
            Some("The recorded leases show no circular wait, and a lock expired. Raise --ttl")
        }
        (false, DeadlockBreaker::Lease) if !is_cycle => {
            Some("The recorded leases show no circular wait")
        }
        (false, DeadlockBreaker::Database) if all_sold && rolled_back(entries) == 0 => {
            Some("Every transaction committed, so no deadlock formed")
        }
        _ => None,
    }
}

fn rolled_back(entries: &[RunEntry]) -> usize {
    let is_undone = |entry: &&RunEntry| entry.retries > 0 || entry.outcome == Outcome::Conflict;
    entries.iter().filter(is_undone).count()
}

/// The order of a buyer: its own product, and that of its neighbour.
fn plan(args: &DeadlockArgs, lock: StrategyId, products: &[Product], buyer: u32) -> Plan {
    let index = buyer as usize;
    let two = [&products[index], &products[(index + 1) % products.len()]];
    let mut items = two.map(|product| Item { product: product.clone(), quantity: 1 }).to_vec();
    if args.mitigate {
        items.sort_by(|one, other| one.product.cmp(&other.product));
    }
    let ttl = args.ttl;
    let retry = holder_process::fixed_retry(BASE, WAIT.0 * args.ttl + WAIT.1);
    let order = Order::of(lock, products[index].clone());
    let mut plan = Plan::new(buyer, Order { items, delay: WORK, ttl, patience: retry, ..order });
    let step = holder_process::first_supported_step(
        lock,
        &[Step::Acquire, Step::LockRow, Step::Read, Step::Take],
    );
    plan.faults.extend(step.map(|step| Fault { action: Action::Pause(PAUSE), step }));
    plan
}

/// Whether the recorded leases show a circular wait.
fn is_cycle(all: &[FinalState]) -> bool {
    let first: Vec<_> = all.iter().filter_map(FinalState::first_lease).collect();
    first.len() == all.len() && leases_overlap(&first)
}

/// Whether each process got one lock, and all these locks were still held when the last process
/// asked for its second.
fn leases_overlap(first: &[(&str, u64, u64)]) -> bool {
    let owners: BTreeSet<&str> = first.iter().map(|(order_id, ..)| *order_id).collect();
    let granted_ns = first.iter().map(|(_, from_ns, _)| *from_ns).max().unwrap_or_default();
    let requested_ns = granted_ns + PAUSE.as_nanos() as u64;
    owners.len() == first.len() && first.iter().all(|(.., until_ns)| *until_ns > requested_ns)
}

fn judge(
    part: &mut Part,
    args: &DeadlockArgs,
    lock: StrategyId,
    entries: &[RunEntry],
    is_cycle: bool,
    schedule: Schedule,
) {
    let observed = entries.iter().map(|entry| {
        format!(
            "Buyer {} {} after {:.0} ms",
            entry.buyer + 1,
            describe_outcome(entry.outcome),
            entry.duration_ms
        )
    });
    let mut observed = observed.collect::<Vec<_>>().join(". ");
    let breaker = DeadlockBreaker::of(lock);
    let claim = match breaker {
        _ if args.mitigate => {
            Claim::new("no-deadlock", "there is no deadlock, and every process gets both products")
        }
        DeadlockBreaker::Nothing => {
            Claim::new("no-waiting", "every process gets both products without waiting for a lock")
        }
        DeadlockBreaker::Lease => Claim::new(
            "deadlocked",
            "the processes stay deadlocked until a lock expires or a process times out",
        ),
        DeadlockBreaker::Database => Claim::new(
            "deadlock-detected",
            "the database detects the deadlock, and rolls back one transaction",
        ),
    };
    let undecided = entries.iter().find(|entry| !entry.outcome.is_decided());
    let error = undecided.map(|entry| entry.error.clone().unwrap_or_default());
    if let Some(error) = error {
        return part.unknown(claim, format!("{observed}. {error}"));
    }
    if let Some(reason) = inconclusive_reason(args, lock, entries, is_cycle) {
        return schedule.check(part, claim, format!("{observed}. {reason}"), false);
    }
    let all_sold = entries.iter().all(|entry| entry.success);
    let rolled_back = rolled_back(entries);
    if breaker == DeadlockBreaker::Database {
        let purchases = counted(rolled_back as u64, "purchase was", "purchases were");
        observed += &format!(". {purchases} rolled back");
    }
    // No lease expires before this, since none was granted before the first process began. A
    // process that began later is blocked for less than a TTL.
    let began_ns = entries.iter().map(|entry| entry.began_ns).min().unwrap_or_default();
    let expiry_ns = began_ns + args.ttl.as_nanos() as u64;
    let is_met = match (breaker, args.mitigate) {
        (DeadlockBreaker::Nothing, _) => all_sold,
        (DeadlockBreaker::Lease, true) => all_sold && !is_cycle,
        (DeadlockBreaker::Lease, false) => entries.iter().all(|entry| entry.ended_ns >= expiry_ns),
        (DeadlockBreaker::Database, true) => all_sold && rolled_back == 0,
        (DeadlockBreaker::Database, false) => rolled_back > 0,
    };
    part.check(claim, observed, is_met);
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Without a lock, both buyers read that there are 2 units, and write that there is 1.
    #[test]
    fn lost_updates_are_summed_over_products() {
        let all = sum_tallies([Tally { initial: 2, stock: 1, sold: 2 }; 2].into_iter());
        assert_eq!((all.initial, all.stock, all.sold, all.lost_updates()), (4, 2, 4, 2));
    }

    #[test]
    fn circular_wait_needs_overlapping_leases() {
        // Each lease is its owner, its beginning and its end, in ms.
        let is_cycle = |leases: [(&'static str, u64, u64); 2]| {
            leases_overlap(
                &leases.map(|(id, from, until)| (id, from * 1_000_000, until * 1_000_000)),
            )
        };
        assert!(is_cycle([("a", 100, 1_100), ("b", 110, 1_110)]));
        assert!(!is_cycle([("a", 100, 350), ("a", 200, 350)]), "one has both");
        assert!(!is_cycle([("a", 100, 150), ("b", 110, 160)]), "they end before");
        assert!(!is_cycle([("a", 100, 300), ("b", 310, 500)]), "one after the other");
    }
}

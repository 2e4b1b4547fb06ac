//! `locklab crash`: kills the lock holder's process, or lets its work outlast the TTL. The report
//! shows the effect on the next buyer.

use std::collections::BTreeMap;

use locklab_locks::{fault::PAUSE_MAX, step::Step, wait::RetryOptions};
use nix::sys::signal::Signal;
use serde_json::json;
use tokio::time::Duration;

use super::{
    Harness, Recorded, RunContext, ScenarioError,
    harness::{
        expected_result::{Promise, judge, until_judged},
        final_state::ending,
        holder_process::{self, Holder},
        race::{self, Race, buyer_plan::Plan},
    },
};
use locklab_cli::{CrashArgs, each_once};
use locklab_report::{
    Part, Picture, Report, Run, RunEntry, counted,
    timeline::{EXPIRY, Mark, Shade},
};
use locklab_shop::{
    order::Order,
    outcome::Outcome,
    strategy::{Expected, Family, StrategyId, server::Backend},
};

/// Units on sale when the holder is killed, as in the PHP lab.
const UNITS: u64 = 5;
/// The next buyer's retry delay.
const BASE: Duration = Duration::from_millis(10);
/// How much longer than the TTL the next buyer waits, because sessions expire late.
const SLACK: Duration = Duration::from_secs(15);
/// How much later than the holder the next buyer comes.
const LATER: Duration = Duration::from_millis(100);
/// How many records are kept of a product.
const RECORDS: u32 = 100;

/// What releases the lock of a crashed holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Frees {
    /// Nothing: this strategy excludes no other process.
    Nobody,
    /// The server detects the closed connection.
    Connection,
    /// The holder's session times out.
    Session,
    /// The holder's lease expires.
    Ttl,
}

impl Frees {
    fn of(strategy: StrategyId) -> Self {
        let row = strategy.row();
        match row.expected {
            Expected::Oversells | Expected::ExactOnOneServer => Self::Nobody,
            Expected::ExactWhileConnected => Self::Connection,
            _ if row.family == Family::LockFree && row.locks_rows() => Self::Connection,
            _ if row.steps.contains(&Step::Enqueue) => Self::Session,
            _ if row.family == Family::LockFree => Self::Nobody,
            _ if row.backend == Backend::ZooKeeper => Self::Session,
            _ => Self::Ttl,
        }
    }
}

pub async fn run(context: &RunContext, args: &CrashArgs) -> Result<Report, ScenarioError> {
    let CrashArgs { ttl, work, ttl_edge, .. } = *args;
    let asked = ("crash", RECORDS, Some(args.run.seed));
    context
        .show_each(asked, &each_once(&args.lock), async |harness, lock, progress| {
            let name = lock.row().name;
            let what = if ttl_edge { "Slowing down" } else { "Killing" };
            progress.say(format!("{what} a buyer that uses `{name}`"));
            let title = match ttl_edge {
                true => {
                    format!("{name}: the first buyer works for {work:?}. The lock TTL is {ttl:?}")
                }
                false => format!(
                    "{name}: the first buyer is killed just before it writes the stock. The lock \
                     TTL is {ttl:?}"
                ),
            };
            let (mut part, mut runs) = (Part::new(title), Vec::new());
            if !harness.allows(lock, &mut part, "the next buyer is served") {
                return (part, runs);
            }
            if ttl_edge {
                runs = outlast(harness, args, lock, &mut part).await;
            } else {
                let mut blocked = Vec::new();
                for run in 1..=args.run.runs {
                    let killed = kill(harness, ttl, lock, run, &mut part);
                    let Some(killed) = harness.until_stopped(killed).await else { break };
                    blocked.extend(part.known(killed).flatten());
                }
                let lesson = "the next buyer waited {}";
                part.waited(
                    "time from the kill until the next buyer has the lock",
                    lesson,
                    blocked,
                );
            }
            (part, runs)
        })
        .await
}

/// Kills the process of a holder just before it writes. Returns how long the next buyer waited, in
/// ms, if it was served at all.
async fn kill(
    harness: &Harness,
    ttl: Duration,
    lock: StrategyId,
    run: u32,
    part: &mut Part,
) -> Result<Option<f64>, ScenarioError> {
    let product = harness.put_on_sale("crash", lock, UNITS).await?;
    let plan = |buyer, wait| {
        let patience = holder_process::asking(BASE, wait);
        Plan::new(buyer, Order { ttl, patience, ..Order::of(lock, product.clone()) })
    };
    let step =
        holder_process::first_of(lock, &[Step::BeforeWrite, Step::Take]).unwrap_or(Step::Write);
    // The holder uses the default retry options: it may wait for a connection, or in a queue.
    let mut dead = plan(0, Duration::ZERO);
    dead.order.patience = RetryOptions::default();
    let dead_id = dead.order.id.as_str().to_owned();
    let mut dead = Holder::start(harness, dead, step, PAUSE_MAX).await?;
    let before = holder_process::buy(harness, plan(1, Duration::ZERO)).await?;
    let killed_ns = dead.signal(Signal::SIGKILL)?;
    let at_once = holder_process::buy(harness, plan(2, Duration::ZERO)).await?;
    let next = holder_process::buy(harness, plan(3, ttl + SLACK)).await?;
    let began_ns = dead.began_ns;
    dead.end().await?;
    let recorded = Recorded::of(&harness.lab, &product, lock).await?;
    let has_ns = next.began_ns + (next.wait_ms * 1e6) as u64;
    let killed =
        Killed { lock, ttl, dead_id, began_ns, killed_ns, has_ns, before, at_once, next, recorded };
    killed.judge_wait(part);
    killed.judge_sales(part);
    if run == 1 {
        part.pictures.extend(killed.picture());
    }
    let (name, buyers) = (lock.row().name, killed.buyers());
    let conditions = json!({ "run": run, "lock": name, "killed_ns": killed_ns, "buyers": buyers });
    killed.recorded.show(part, conditions);
    Ok(killed.next.success.then(|| killed.blocked_ms()))
}

/// The name of the holder that was killed, in the picture.
const DEAD: &str = "first buyer";

/// A holder that was killed, and the buyers who came before and after.
struct Killed {
    lock: StrategyId,
    ttl: Duration,
    dead_id: String,
    /// When the holder was started, in nanoseconds by the machine's clock.
    began_ns: u64,
    killed_ns: u64,
    /// When the next buyer had the lock, in nanoseconds by the machine's clock.
    has_ns: u64,
    /// The buyer who came while the holder lived.
    before: RunEntry,
    /// The buyer who came just after the kill, and did not wait.
    at_once: RunEntry,
    /// The buyer who came after that, and waited.
    next: RunEntry,
    recorded: Recorded,
}

impl Killed {
    fn blocked_ms(&self) -> f64 {
        self.has_ns.saturating_sub(self.killed_ns) as f64 / 1e6
    }

    /// Checks when the lock became free.
    fn judge_wait(&self, part: &mut Part) {
        let Self { ttl, before, at_once, next, .. } = self;
        let blocked_ms = self.blocked_ms();
        let seen = format!(
            "the second buyer arrived before the crash and {}. The third buyer arrived right after \
             the crash and {}. The next buyer kept retrying, and {} after {blocked_ms:.0} ms",
            outcome(before),
            outcome(at_once),
            outcome(next)
        );
        let (is_served, kept_out) = (next.success, !before.success);
        let frees = Frees::of(self.lock);
        // The lease was granted after the holder had begun, so it lasts at least this long.
        let over_ns = self.began_ns + ttl.as_nanos() as u64;
        let early = || [before, at_once].into_iter().filter(|entry| entry.success);
        let were_blocked = early().count() == 0;
        let (claim, is_met) = match frees {
            Frees::Nobody => {
                ("the killed process blocks no other buyer", before.success && at_once.success)
            }
            Frees::Connection => (
                "the lock is released as soon as the killed buyer's connection closes, before the \
                 TTL expires",
                kept_out,
            ),
            Frees::Session => {
                ("the next buyer is served once the killed buyer's session expires", were_blocked)
            }
            Frees::Ttl => (
                "the next buyer is served only after the killed buyer's lock expires",
                were_blocked && self.has_ns >= over_ns,
            ),
        };
        let is_met = is_met && is_served;
        let too_short = match frees {
            Frees::Connection if is_met && blocked_ms >= ttl.as_secs_f64() * 1e3 => {
                "The TTL may have expired before the connection closed"
            }
            Frees::Session | Frees::Ttl
                if !were_blocked && early().all(|entry| entry.ended_ns > over_ns) =>
            {
                "The lock may have expired before the other buyers arrived"
            }
            _ if were_blocked && next.outcome == Outcome::Lost => {
                "The next buyer's own lease expired"
            }
            _ => return part.check(claim, seen, is_met),
        };
        part.unknown(claim, format!("{seen}. {too_short}. Raise --ttl"));
    }

    /// Checks that the units sold match the confirmed purchases.
    fn judge_sales(&self, part: &mut Part) {
        let Self { before, at_once, next, recorded, .. } = self;
        let told = [before, at_once, next].into_iter().filter(|entry| entry.success).count();
        let confirmed = counted(told as u64, "purchase was", "purchases were");
        let seen = format!("{confirmed} confirmed. {}", recorded.numbers());
        let (is_ok, sold) = (recorded.verdict.ok, recorded.tally.sold - told as i64);
        if self.lock.row().steps.contains(&Step::Enqueue) {
            // The ticket of the dead holder is still in the queue, and may be served.
            let claim = "the killed buyer's order is processed at most once";
            part.check(claim, seen, is_ok && (0..=1).contains(&sold));
        } else {
            let claim = "no unit is sold to the killed buyer";
            part.check(claim, seen, is_ok && sold == 0);
        }
    }

    /// The name of each buyer, by its order.
    fn buyers(&self) -> BTreeMap<&str, &'static str> {
        BTreeMap::from([
            (&*self.dead_id, DEAD),
            (&self.before.order_id, "second buyer"),
            (&self.at_once.order_id, "third buyer"),
            (&self.next.order_id, "next buyer"),
        ])
    }

    /// A timeline of who held the lock, with the kill.
    fn picture(&self) -> Option<Picture> {
        let (killed_ns, has_ns) = (self.killed_ns, self.has_ns);
        let buyers = self.buyers();
        let mut timeline =
            self.recorded.timeline(|id| buyers.get(id).copied().map(str::to_owned))?;
        // The kill may come before all events: under `queue`, the holder died while it waited, and
        // was served later.
        timeline.from_ns = timeline.from_ns.min(killed_ns);
        // When the server has freed the lock, if that was not by its TTL. The history knows only
        // when the holder last read.
        let freed_ns = match Frees::of(self.lock) {
            Frees::Connection => Some(killed_ns),
            Frees::Session if self.lock.row().family == Family::Lock => Some(has_ns),
            _ => None,
        };
        for lane in timeline.lanes.iter_mut().filter(|lane| lane.name == DEAD) {
            if let Some(freed_ns) = freed_ns {
                for held in lane.spans.iter_mut().filter(|it| it.shade == Shade::Granted) {
                    held.until_ns = freed_ns.max(held.from_ns);
                }
                lane.marks.retain(|mark| mark.letter != EXPIRY);
            }
            lane.marks.push(Mark { at_ns: killed_ns, letter: 'K' });
        }
        if freed_ns.is_some() {
            let spans = timeline.lanes.iter().flat_map(|lane| &lane.spans);
            timeline.until_ns = spans.map(|span| span.until_ns).fold(has_ns, u64::max);
            timeline.letters.retain(|(letter, _)| *letter != EXPIRY);
        }
        timeline.letters.push(('K', "killed"));
        Some(Picture::Timeline(timeline))
    }
}

fn outcome(entry: &RunEntry) -> &'static str {
    ending(entry.outcome)
}

/// Runs a holder and the next buyer in separate processes. Returns their purchases and the history.
async fn meet(harness: &Harness, race: &Race) -> Result<(Vec<RunEntry>, Recorded), ScenarioError> {
    let product = harness.put_on_sale(race.scenario, race.lock, race.units).await?;
    let patience = RetryOptions::default();
    let holder = Plan::new(0, Order { patience, ..race.order(&product) });
    let next = Plan { after: LATER, ..Plan::new(1, race.order(&product)) };
    let entries = race::run(harness, vec![holder, next], race.processes).await?;
    let recorded = Recorded::of(&harness.lab, &product, race.lock).await?;
    Ok((entries, recorded))
}

/// The names of a holder and of the next buyer, by their orders.
fn names(entries: &[RunEntry]) -> BTreeMap<&str, &'static str> {
    entries.iter().map(|entry| entry.order_id.as_str()).zip(["first buyer", "next buyer"]).collect()
}

/// A holder works for longer than its lease lasts, while a buyer in another process waits.
async fn outlast(
    harness: &Harness,
    args: &CrashArgs,
    lock: StrategyId,
    part: &mut Part,
) -> Vec<Run> {
    let CrashArgs { ttl, work, .. } = *args;
    let patience = holder_process::asking(LATER, ttl + work + SLACK);
    let (scenario, units, buyers, processes) = ("crash", 1, 2, 2);
    let race = Race { scenario, lock, units, buyers, processes, work, ttl, patience };
    let promise = Promise::listed(&race);
    let mut runs = Vec::new();
    for number in 1..=args.run.runs {
        // On a busy machine, the next buyer may come in only after the holder has written.
        let met = until_judged(&race, promise, async |races| {
            let (entries, recorded) = meet(harness, &race).await?;
            let (name, buyers) = (lock.row().name, names(&entries));
            let conditions =
                json!({ "run": number, "race": races, "lock": name, "buyers": buyers });
            recorded.show(part, conditions);
            Ok((entries, recorded))
        });
        let Some(met) = harness.until_stopped(met).await else { break };
        let Some((races, entries, recorded)) = part.known(met) else { continue };
        if runs.is_empty() {
            let buyers = names(&entries);
            let name = |id: &str| buyers.get(id).copied().map(str::to_owned);
            part.pictures.extend(recorded.timeline(name).map(Picture::Timeline));
        }
        let run = recorded.run(entries);
        runs.push(Run { run: number, races, processes: 2, retry: "fixed", ..run });
    }
    if runs.is_empty() {
        return runs;
    }
    judge(part, promise, &race, &runs);
    let holders = || runs.iter().filter_map(|run| run.entries.first());
    let ends = holders().map(outcome).collect::<Vec<_>>().join(", then ");
    let late = runs.iter().filter(|run| run.entries.iter().any(|entry| entry.ttl_violated)).count();
    let all = runs.len();
    let expired = match (late, all) {
        (0, _) => "No lock expired mid-work".to_owned(),
        (_, 1) => "A lock expired mid-work".to_owned(),
        _ => format!("A lock expired mid-work in {late} of {all} runs"),
    };
    let seen = format!("the first buyer {ends}. {expired}");
    if promise == Promise::Oversell && Frees::of(lock) == Frees::Ttl {
        part.check("the first buyer keeps working after its lock expires", seen, late == all);
    } else if lock.row().expected == Expected::ExactAlways && work > ttl {
        let is_refused = holders().all(|entry| !entry.success || !entry.ttl_violated);
        part.check("a buyer whose lock has expired cannot complete its purchase", seen, is_refused);
    }
    runs
}

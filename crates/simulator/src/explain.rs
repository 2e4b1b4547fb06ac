//! Shrinks a failing seed to a minimal schedule, and explains what happened.

use std::{collections::BTreeSet, error::Error, fmt::Write};

use locklab_locks::fault::Action;
use locklab_report::{Timeline, timeline::from_history};

use crate::{
    schedule::{Case, Event, Plan},
    simulation::{Mistake, Seen, play},
};

/// Shrinks a plan to what its violations need. Returns the removed parts.
///
/// # Errors
/// The simulation could not be set up.
pub fn shrink(
    case: &Case,
    seed: u64,
    mistake: Option<Mistake>,
) -> Result<BTreeSet<usize>, Box<dyn Error>> {
    let (plan, mut left_out) = (case.plan(seed), BTreeSet::new());
    for part in plan.parts() {
        left_out.insert(part);
        let seen = play(case, &plan.without(&left_out), seed, mistake, false)?;
        if seen.findings.is_empty() {
            left_out.remove(&part);
        }
    }
    Ok(left_out)
}

/// Explains a seed: the verdict, the violations, the events, the lock timeline and the replay
/// command.
///
/// # Errors
/// The simulation could not be set up.
pub fn tell(
    case: &Case,
    seed: u64,
    left_out: &BTreeSet<usize>,
    mistake: Option<Mistake>,
) -> Result<String, Box<dyn Error>> {
    let plan = case.plan(seed).without(left_out);
    let seen = play(case, &plan, seed, mistake, false)?;
    let verdict = if seen.findings.is_empty() { "PASS" } else { "FAIL" };
    let mut story = format!("{verdict}: {case}, seed {seed}\n\n");
    match &seen.findings[..] {
        [] => story.push_str("  No invariant was violated.\n"),
        findings => findings.iter().try_for_each(|it| writeln!(story, "  {it}"))?,
    }
    writeln!(story, "\n  Initial stock: {}", plan.units)?;
    let events = plan.events.iter().map(|(at_ms, event)| (*at_ms, describe(*event)));
    let mut happened: Vec<(u64, String)> = events.chain(buyers(&plan, &seen)).collect();
    happened.sort();
    for (at_ms, what) in happened {
        writeln!(story, "  {at_ms:>6} ms  {what}")?;
    }
    if let Some(timeline) = timeline(case, seed, left_out, mistake)? {
        write!(story, "\n  {}:\n{timeline}", timeline.title)?;
    }
    write!(story, "\n\n  To replay: {}\n", command(case, seed, left_out))?;
    Ok(story)
}

/// Returns the lock timeline of a seed. `None` if no buyer has a lane, or if recording changes what
/// happens, as it can because a reset waits for records.
///
/// # Errors
/// The simulation could not be set up.
pub fn timeline(
    case: &Case,
    seed: u64,
    left_out: &BTreeSet<usize>,
    mistake: Option<Mistake>,
) -> Result<Option<Timeline>, Box<dyn Error>> {
    let plan = case.plan(seed).without(left_out);
    let seen = play(case, &plan, seed, mistake, false)?;
    let recorded = play(case, &plan, seed, mistake, true)?;
    let record = recorded.record.filter(|_| recorded.events == seen.events);
    Ok(record.and_then(|(evidence, orders)| {
        from_history::timeline(&evidence.tally, &evidence.history, |order| {
            let number = orders.iter().position(|it| it == order)?;
            Some(format!("buyer {}", number + 1))
        })
    }))
}

/// Describes each buyer's arrival, behavior and outcome.
fn buyers(plan: &Plan, seen: &Seen) -> impl Iterator<Item = (u64, String)> {
    plan.buyers.iter().zip(&seen.told).enumerate().map(|(number, (buyer, told))| {
        let (number, process, policy) = (number + 1, buyer.process + 1, buyer.policy.name());
        let fate = match buyer.fault {
            Some(fault) if matches!(fault.action, Action::Pause(_)) => {
                format!(", paused at {}", fault.step.name())
            }
            Some(fault) => format!(", {fault}"),
            None => String::new(),
        };
        let told = told.as_deref().unwrap_or("disconnected before the response");
        let work = buyer.work;
        let how = format!("retry={policy}, work {work:?}{fate}");
        (buyer.comes_ms, format!("buyer {number} calls process {process} ({how}) → {told}"))
    })
}

fn describe(event: Event) -> String {
    match event {
        Event::Cut(process, server, length_ms) => {
            let process = process + 1;
            format!("process {process} is partitioned from server {server} for {length_ms} ms")
        }
        Event::Lose(process, server, is_done) => {
            let what = if is_done { "the reply to the next" } else { "the next" };
            format!("{what} command from process {} to server {server} is lost", process + 1)
        }
        Event::Deafen(server) => {
            format!("server {server} drops its pub/sub connections")
        }
        Event::Step(server, by_ms) => format!("the clock of server {server} jumps by {by_ms} ms"),
        Event::Restart(server) => format!("server {server} restarts with its keys"),
        Event::Forget(server, None) => format!("server {server} restarts without its keys"),
        Event::Forget(server, Some(ago_ms)) => {
            format!("server {server} fails over to a replica that lags by {ago_ms} ms")
        }
        Event::Reset => "the product is reset".to_owned(),
    }
}

/// The command that replays a seed.
fn command(case: &Case, seed: u64, left_out: &BTreeSet<usize>) -> String {
    let name = case.strategy.row().name;
    let mut command = format!("cargo run --package locklab-simulator -- {name} --seed {seed}");
    if !case.troubles.is_empty() {
        let troubles: Vec<&str> = case.troubles.iter().map(Into::into).collect();
        command += &format!(" --with {}", troubles.join(","));
    }
    if case.processes != 2 {
        command += &format!(" --processes {}", case.processes);
    }
    if case.is_hasty {
        command += " --hasty";
    }
    if !left_out.is_empty() {
        let parts: Vec<String> = left_out.iter().map(usize::to_string).collect();
        command += &format!(" --without {}", parts.join(","));
    }
    command
}

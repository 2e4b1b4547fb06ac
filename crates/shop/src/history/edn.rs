//! Exports a history in Jepsen's EDN format, for external checkers: Knossos, Elle, Porcupine.
//!
//! Each line is one operation map, in time order. An `:invoke` is followed by at most one
//! completion of the same process: `:ok`, `:fail` (certainly no effect) or `:info` (unknown).
//! `:time` is in nanoseconds since the first event. `:order`, `:server` and `:clock` say where an
//! operation comes from; checkers ignore them.
//!
//! A history can be checked against three models. Filter by `:f` before checking:
//!
//! | `:f` | `:value` | model |
//! |---|---|---|
//! | `:purchase` | `[quantity stock-left]`, before `:ok` `[quantity nil]` | an inventory |
//! | `:acquire`, `:release` | the fencing token or `nil` | a mutex, as the lock service promised it |
//! | `:read`, `:write` | the stock | a register that begins at the stock of the reset |
//!
//! - An order has one process for its purchase, and one on each server for its steps. After an
//!   `:info`, or when two operations would overlap, the next operation gets a new process.
//! - Only locks that promised exclusion appear as `:acquire` and `:release`. If the release of a
//!   lease was not confirmed (the lease expired, its holder crashed, or it was handed over), a
//!   separate process releases it with an `:info`: from then on, the lock may be free.
//! - A release that found its lease gone is a `:fail`.
//! - A write whose reply was lost is an `:info` that begins just after the read before it, because
//!   the history does not have the time at which such a write was sent. If the reply to an atomic
//!   step was lost, its value is unknown: it is a `:purchase` with `:info`, but no `:write`, and a
//!   comment in the export says that the register is incomplete.
//! - Under SKIP LOCKED, the stock counts as if units were sold in their order, so it fits neither
//!   the inventory nor the register. A comment in the export says so.
//! - An operation is left out if the history no longer has its invocation.
//! - Times of different clocks cannot be compared. If there are several clocks, a comment in the
//!   export says so.

use std::fmt::Write;

use crate::{
    history::{
        EventKind, Record,
        lease::HeldLease,
        trace::{End, Origin, Trace, TracedEvent, Traces, last_read},
    },
    outcome::Outcome,
    strategy::StrategyId,
};
use locklab_locks::step::Step;

/// How an operation completed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Completion {
    Ok,
    Fail,
    Info,
}

/// An operation: what was requested, and how and when it completed, if that is known.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Operation<'a> {
    origin: Origin<'a>,
    began_ns: u64,
    ended: Option<(u64, Completion)>,
    f: &'static str,
    input: String,
    output: String,
    error: Option<&'static str>,
}

/// The history of a product in Jepsen's format.
#[must_use]
pub fn edn(history: &[Record]) -> String {
    let traces = Traces::new(history);
    let mut steps = Vec::new();
    let mut standalone = Vec::new();
    let mut unseen_writes = 0;
    for trace in traces.iter() {
        standalone.extend(purchase(trace));
        steps.extend(failed_acquire(trace));
        for lane in trace.lanes() {
            steps.extend(lane.iter().filter_map(access));
            steps.extend(unconfirmed_write(trace, lane));
        }
        let read = trace.lanes().any(|lane| last_read(lane, u64::MAX).is_some());
        unseen_writes += usize::from(trace.may_have_sold() && !read);
    }
    add_lease_operations(&traces, &mut steps, &mut standalone);
    let mut processes = sequences(steps);
    processes.extend(standalone.into_iter().map(|op| vec![op]));
    for op in processes.iter_mut().flatten() {
        op.began_ns = traces.since_first(op.origin.clock, op.began_ns);
        let ended = |at_ns| traces.since_first(op.origin.clock, at_ns).max(op.began_ns);
        op.ended = op.ended.map(|(at_ns, completion)| (ended(at_ns), completion));
    }
    // Processes are numbered by their first operation, so that a reader finds them in that order.
    processes.sort_unstable_by_key(|ops| (ops[0].began_ns, ops[0].clone()));
    let mut text = warnings(traces.clocks().count(), unseen_writes);
    let locks_units =
        |lock: &str| lock.parse().is_ok_and(|it: StrategyId| it.definition().locks_units());
    if history.iter().any(|record| locks_units(&record.lock)) {
        text.insert_str(0, "; SKIP LOCKED: units sell in any order, so the stock is no register\n");
    }
    write(&mut text, &processes);
    text
}

/// The purchase, as its client observed it.
fn purchase<'a>(trace: &Trace<'a>) -> Option<Operation<'a>> {
    let (invoked, quantity) = trace.invoked()?;
    let ended = trace.ended().filter(|traced| traced.origin.clock == invoked.origin.clock);
    let (completion, error) = match trace.end() {
        End::Sold => (Completion::Ok, None),
        End::Fail(outcome) => (Completion::Fail, Some(outcome.into())),
        End::Unknown(step) => (Completion::Info, Some(step.name())),
        // Not used: without an event that ended the order, the operation has no completion.
        End::Open => (Completion::Info, None),
    };
    let left = trace.sales().next().map_or_else(nil, |sale| sale.stock.to_string());
    Some(Operation {
        origin: invoked.origin,
        began_ns: invoked.event.at_ns,
        ended: ended.map(|traced| (traced.event.at_ns, completion)),
        f: "purchase",
        input: format!("[{quantity} nil]"),
        output: format!("[{quantity} {left}]"),
        error,
    })
}

/// An acquire that was rejected, or whose reply was lost.
fn failed_acquire<'a>(trace: &Trace<'a>) -> Option<Operation<'a>> {
    let completion = match trace.end() {
        End::Fail(Outcome::Busy) => Completion::Fail,
        End::Unknown(Step::Acquire | Step::BetweenSetnxAndExpire) => Completion::Info,
        _ => return None,
    };
    let (invoked, _) = trace.invoked()?;
    let ended = trace.ended()?;
    (invoked.origin == ended.origin).then(|| Operation {
        ended: Some((ended.event.at_ns, completion)),
        ..op(invoked.origin, "acquire", invoked.event.at_ns)
    })
}

/// A read or a write that was answered.
fn access<'a>(&TracedEvent { origin, event, .. }: &TracedEvent<'a>) -> Option<Operation<'a>> {
    let ended = Some((event.at_ns, Completion::Ok));
    match event.kind {
        EventKind::Read { since_ns, stock, .. } => {
            Some(Operation { ended, output: stock.to_string(), ..op(origin, "read", since_ns) })
        }
        EventKind::Written { since_ns, stock, .. } => {
            let input = stock.to_string();
            let output = stock.to_string();
            Some(Operation { ended, input, output, ..op(origin, "write", since_ns) })
        }
        _ => None,
    }
}

/// A write that may have been sent after the last read of a lane, and was never answered.
fn unconfirmed_write<'a>(trace: &Trace<'a>, lane: &[TracedEvent<'a>]) -> Option<Operation<'a>> {
    let (_, quantity) = trace.invoked().filter(|_| trace.may_have_sold())?;
    let quantity = i64::from(quantity);
    let read = last_read(lane, u64::MAX)?;
    let origin = lane.first()?.origin;
    let lost = lane.iter().find(|traced| matches!(traced.event.kind, EventKind::Unknown { .. }));
    let ended = lost.map(|traced| (traced.event.at_ns, Completion::Info));
    let input = read.stock.saturating_sub(quantity).to_string();
    // A request that reads that there are too few units does not write.
    (read.stock >= quantity).then(|| Operation {
        ended,
        input,
        ..op(origin, "write", read.at_ns.saturating_add(1))
    })
}

/// Adds the acquires and releases of all leases. A release that was never sent, or that had no
/// effect, goes to `standalone`, so that it gets a separate process.
fn add_lease_operations<'a>(
    traces: &Traces<'a>,
    steps: &mut Vec<Operation<'a>>,
    standalone: &mut Vec<Operation<'a>>,
) {
    let mut leases: Vec<HeldLease<'_>> = traces.exclusive_leases().collect();
    let sort_key = |it: &HeldLease<'a>| (it.origin.clock, it.token, it.at_ns, it.origin.order_id);
    leases.sort_unstable_by_key(sort_key);
    for (at, lease) in leases.iter().enumerate() {
        let origin = lease.origin;
        let token = lease.fencing_token.map_or_else(nil, |token| token.to_string());
        // If several orders had the same lease, the first acquired it and the last released it,
        // unless the history has a release for each.
        let hands_over = |one: &HeldLease<'_>, next: &HeldLease<'_>| {
            let same = (one.origin.clock, one.token) == (next.origin.clock, next.token);
            same && one.released.is_none()
        };
        let received = at.checked_sub(1).is_some_and(|before| hands_over(&leases[before], lease));
        let handed_over = leases.get(at + 1).is_some_and(|next| hands_over(lease, next));
        if !received {
            let ended = Some((lease.at_ns, Completion::Ok));
            let output = token.clone();
            steps.push(Operation { ended, output, ..op(origin, "acquire", lease.since_ns) });
        }
        let mut confirmed = false;
        if let Some(released) = lease.released {
            let completion = match released.how {
                "released" => Completion::Ok,
                "expired" | "stolen" => Completion::Fail,
                _ => Completion::Info,
            };
            confirmed = completion != Completion::Fail && released.since_ns <= lease.stood_until();
            let input = token.clone();
            let output = token.clone();
            let ended = Some((released.at_ns, completion));
            let release = op(origin, "release", released.since_ns);
            steps.push(Operation { ended, input, output, ..release });
        }
        if !confirmed && !handed_over {
            let end_ns = lease.stood_until();
            let ended = Some((end_ns, Completion::Info));
            standalone.push(Operation { ended, input: token, ..op(origin, "release", end_ns) });
        }
    }
}

fn op<'a>(origin: Origin<'a>, f: &'static str, began_ns: u64) -> Operation<'a> {
    Operation { origin, began_ns, ended: None, f, input: nil(), output: nil(), error: None }
}

fn nil() -> String {
    "nil".to_owned()
}

/// Distributes steps to processes. A process gets the next step of an order if the step before is
/// known to have ended by then.
fn sequences(mut steps: Vec<Operation<'_>>) -> Vec<Vec<Operation<'_>>> {
    steps.sort_unstable();
    let follows = |one: &Operation<'_>, next: &Operation<'_>| {
        let known = one.ended.filter(|(_, completion)| *completion != Completion::Info);
        one.origin == next.origin && known.is_some_and(|(at_ns, _)| at_ns < next.began_ns)
    };
    steps.chunk_by(follows).map(<[_]>::to_vec).collect()
}

/// Comments that say what this export cannot be used for.
fn warnings(clocks: usize, unseen_writes: usize) -> String {
    let mut text = String::new();
    if clocks > 1 {
        text.push_str("; several clocks: only times of the same :clock can be compared\n");
    }
    if unseen_writes > 0 {
        text.push_str("; lost replies: the stock may have become what no :write here says\n");
    }
    text
}

/// Writes each operation as an invocation and a completion.
fn write(text: &mut String, processes: &[Vec<Operation<'_>>]) {
    let mut lines = Vec::new();
    for (process, ops) in processes.iter().enumerate() {
        for op in ops {
            lines.push((op.began_ns, false, process, op, "invoke", &op.input));
            if let Some((at_ns, completion)) = op.ended {
                let (name, value) = match completion {
                    Completion::Ok => ("ok", &op.output),
                    Completion::Fail => ("fail", &op.input),
                    Completion::Info => ("info", &op.input),
                };
                lines.push((at_ns, true, process, op, name, value));
            }
        }
    }
    // If operations begin and end in the same nanosecond, they may overlap: invocations come first.
    lines.sort_unstable_by_key(|&(at_ns, completes, process, ..)| (at_ns, completes, process));
    for (index, (time, completes, process, op, name, value)) in lines.into_iter().enumerate() {
        let error = op.error.filter(|_| completes);
        let error = error.map_or_else(String::new, |error| format!(", :error :{error}"));
        let Origin { order_id, server, clock, .. } = op.origin;
        // Writing into a string cannot fail.
        let _ = writeln!(
            text,
            "{{:index {index}, :type :{name}, :process {process}, :f :{}, :value {value}, \
             :time {time}{error}, :order {}, :server {}, :clock {}}}",
            op.f,
            string(order_id),
            string(server),
            string(clock)
        );
    }
}

/// A string in EDN, on one line.
fn string(text: &str) -> String {
    let text = text.replace('\\', r"\\").replace('"', "\\\"");
    format!("\"{}\"", text.replace('\n', r"\n").replace('\r', r"\r").replace('\t', r"\t"))
}

#[cfg(test)]
mod tests;

//! Human-readable audit findings. Their number is capped for readability, and their order does not
//! depend on the order of the records.

use crate::history::trace::{Origin, Traces};

/// How many findings of one kind are listed one by one.
pub(super) const EXAMPLES_MAX: usize = 5;
/// How many characters of an id are shown: enough to find the order again.
const NAME_CHARS: usize = 8;

/// The findings so far, grouped by kind.
#[derive(Debug, Default)]
pub(super) struct Findings {
    lines: Vec<String>,
}

impl Findings {
    /// Adds findings of one kind, and lists the first [`EXAMPLES_MAX`] of them.
    pub(super) fn add(&mut self, kind: &str, lines: impl IntoIterator<Item = String>) {
        let mut lines = lines.into_iter();
        let examples: Vec<String> = lines.by_ref().take(EXAMPLES_MAX).collect();
        let count = (examples.len() + lines.count()) as u64;
        self.add_examples(kind, examples, count);
    }

    /// Adds `count` findings of one kind, of which `examples` are listed.
    pub(super) fn add_examples(&mut self, kind: &str, examples: Vec<String>, count: u64) {
        let more = count - examples.len() as u64;
        self.lines.extend(examples.into_iter().map(|line| format!("{kind}: {line}")));
        if more > 0 {
            self.lines.push(format!("{kind}: the audit found {more} more of this kind"));
        }
    }

    /// Whether nothing has been found so far.
    pub(super) fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// All findings, one a line.
    pub(super) fn lines(self) -> Vec<String> {
        self.lines
    }
}

/// The id of an order, as evidence shows it: `3f2a9c01…`.
pub(super) fn short(order_id: &str) -> String {
    match order_id.char_indices().nth(NAME_CHARS) {
        Some((end, _)) => format!("{}…", &order_id[..end]),
        None => order_id.to_owned(),
    }
}

/// Identifies a request in evidence.
pub(super) fn describe_order(Origin { order_id, server, lock, .. }: Origin<'_>) -> String {
    format!("order {} (server {server}, lock={lock})", short(order_id))
}

/// A time, as evidence shows it: milliseconds since the first event of its clock.
pub(super) fn ms(traces: &Traces<'_>, clock: &str, at_ns: u64) -> String {
    let since_us = traces.since_first(clock, at_ns) / 1_000;
    format!("{}.{:03} ms", since_us / 1_000, since_us % 1_000)
}

/// `1 unit`, `2 units`.
pub(super) fn units(count: i64) -> String {
    if count == 1 { "1 unit".to_owned() } else { format!("{count} units") }
}

/// `1 unit was sold`, `2 units were sold`.
pub(super) fn units_sold(count: i64) -> String {
    format!("{} {} sold", units(count), if count == 1 { "was" } else { "were" })
}

//! A schedule of two buyers, and its text for `--replay`.

use std::{convert::Infallible, fmt, str::FromStr};

use serde::Serialize;

use crate::engine::scheduler::{Change, Deviation, Schedule, StepId};

/// One of the two copies of the operation.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::Display, strum::EnumString,
)]
pub(crate) enum Buyer {
    A,
    B,
}

impl Buyer {
    pub(crate) const BOTH: [Self; 2] = [Self::A, Self::B];

    pub(crate) fn other(self) -> Self {
        if self == Self::A { Self::B } else { Self::A }
    }
}

/// A buyer is paused before this statement, until the other one ends, waits or is paused too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Pause {
    pub buyer: Buyer,
    pub label: u32,
    /// How often the buyer has sent the statement before.
    pub occurrence: usize,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Plan {
    /// The buyers, in the order in which they start.
    pub order: Vec<Buyer>,
    pub pauses: Vec<Pause>,
}

impl Plan {
    pub(crate) fn serial(order: &[Buyer]) -> Self {
        Self { order: order.to_vec(), pauses: Vec::new() }
    }

    pub(crate) fn with(&self, pause: Pause) -> Self {
        Self { order: self.order.clone(), pauses: [&self.pauses[..], &[pause]].concat() }
    }

    pub(crate) fn schedule(&self) -> Schedule<u32, Infallible> {
        let deviation = |&Pause { buyer, label, occurrence }: &Pause| {
            let actor = usize::from(buyer != self.order[0]);
            let change = Change::Switch { to: 1 - actor, until: None };
            Deviation { before: StepId { actor, label, occurrence }, change }
        };
        Schedule {
            actors: self.order.len(),
            deviations: self.pauses.iter().map(deviation).collect(),
        }
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |it: &Pause| format!("{}:{:08x}.{}", it.buyer, it.label, it.occurrence + 1);
        f.write_str(&self.pauses.iter().map(text).collect::<Vec<_>>().join(","))
    }
}

impl FromStr for Plan {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let pause = |text: &str| {
            let (buyer, statement) = text.split_once(':')?;
            let (label, number) =
                statement.split_once('.').filter(|(label, _)| label.len() == 8)?;
            Some(Pause {
                buyer: buyer.parse().ok()?,
                label: u32::from_str_radix(label, 16).ok()?,
                occurrence: number.parse::<usize>().ok()?.checked_sub(1)?,
            })
        };
        let pauses: Vec<Pause> =
            text.split(',').map(pause).collect::<Option<_>>().unwrap_or_default();
        let first = match pauses[..] {
            [only] => only.buyer,
            [first, second] if first.buyer != second.buyer => first.buyer,
            _ => {
                return Err("expected a schedule from a report of check-app, such as A:5e1f09c2.1");
            }
        };
        Ok(Self { order: vec![first, first.other()], pauses })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_printed_schedule_is_read_back() {
        for text in ["A:0000beef.1", "B:ffffffff.12,A:00000000.1"] {
            let plan: Plan = text.parse().unwrap();
            assert_eq!(plan.to_string(), text);
            assert_eq!(plan.order[0].to_string(), text[..1]);
        }
    }

    #[test]
    fn a_damaged_schedule_is_rejected() {
        for text in [
            "",
            "A:beef.1",
            "C:0000beef.1",
            "A:0000beef.0",
            "A:0000beef.1,",
            "A:0000beef.1,A:0000beef.2",
        ] {
            assert!(text.parse::<Plan>().is_err(), "{text}");
        }
    }
}

//! Describes a timeline as a chronological event log.

use super::{ITEM, Lane, Mark, Shade, Timeline};
use crate::sentence::sentence;
use locklab_shop::mistake::Mistake;

/// How a timeline shows the moment at which a purchase misuses its lock.
pub(super) struct MistakeMark {
    pub mistake: Mistake,
    pub letter: char,
    /// For the chart and its legend.
    pub label: &'static str,
    /// For the event log.
    predicate: &'static str,
}

pub(super) static MISTAKE_MARKS: [MistakeMark; 5] = [
    MistakeMark {
        mistake: Mistake::FailOpen,
        letter: 'O',
        label: "skips the lock",
        predicate: "fails to acquire the lock, but continues",
    },
    MistakeMark {
        mistake: Mistake::ReadBeforeLock,
        letter: 'L',
        label: "locks after reading",
        predicate: "keeps its earlier read, and acquires the lock",
    },
    MistakeMark {
        mistake: Mistake::EarlyRelease,
        letter: 'U',
        label: "unlocks early",
        predicate: "has not written yet, but releases the lock",
    },
    MistakeMark {
        mistake: Mistake::WrongKey,
        letter: 'B',
        label: "locks the buyer",
        predicate: "acquires its own lock instead of the product's lock",
    },
    MistakeMark {
        mistake: Mistake::GetThenSet,
        letter: 'G',
        label: "SET without NX",
        predicate: "saw a free lock with GET, and now sets the lock",
    },
];

impl Timeline {
    /// The events of all lanes in chronological order: nanoseconds since the start of the timeline,
    /// and a description.
    #[must_use]
    pub fn moments(&self) -> Vec<(u64, String)> {
        let mut moments: Vec<(u64, String)> = Vec::new();
        for (number, lane) in self.lanes.iter().enumerate() {
            let begins = lane.spans.iter().filter(|span| span.shade == Shade::Believed);
            if !lane.spans.iter().any(|span| span.shade == Shade::Believed) {
                // This lane has no lease: it is a server, a fault or an atomic sale.
                moments.extend(lane.spans.iter().filter_map(|span| {
                    let (_, meaning) = self.legend.iter().find(|(it, _)| *it == span.shade)?;
                    Some((span.from_ns, event(&lane.name, meaning)))
                }));
            }
            let (name, item) = split(&lane.name);
            let who = noun_phrase(name);
            let on = item_phrase("on", item);
            let of = item_phrase("of", item);
            moments.extend(begins.map(|span| {
                let mut granted = lane.spans.iter().filter(|other| other.shade == Shade::Granted);
                let has_lock = granted.any(|other| other.from_ns == span.from_ns);
                let mut marks = lane.marks.iter().filter(|mark| mark.at_ns == span.from_ns);
                let what = match marks.find_map(|mark| self.mistake(mark)) {
                    Some(mistake) => mistake.predicate,
                    None if has_lock => "acquires the lock",
                    None => "starts its purchase without a lock",
                };
                let others = self.concurrent_holders(number, span.from_ns);
                let others = match others {
                    0 => String::new(),
                    1 => " while another purchase is still running".to_owned(),
                    many => format!(" while {many} other purchases are still running"),
                };
                (span.from_ns, sentence(&format!("{who} {what}{on}{others}")))
            }));
            let reads = lane.marks.iter().filter(|mark| mark.letter.is_ascii_digit());
            moments.extend(reads.map(|mark| {
                let units = if mark.letter == '1' { "unit" } else { "units" };
                (mark.at_ns, sentence(&format!("{who} sees {} {units}{of} in stock", mark.letter)))
            }));
            moments.extend(lane.marks.iter().filter_map(|mark| {
                if mark.letter.is_ascii_digit() || self.mistake(mark).is_some() {
                    return None;
                }
                let (_, meaning) =
                    self.letters.iter().find(|(letter, _)| *letter == mark.letter)?;
                Some((mark.at_ns, event(&lane.name, meaning)))
            }));
        }
        moments.sort();
        for (at_ns, _) in &mut moments {
            *at_ns = at_ns.saturating_sub(self.from_ns);
        }
        moments
    }

    /// The mistake that a mark stands for. Other timelines may use its letter for something else.
    fn mistake(&self, mark: &Mark) -> Option<&'static MistakeMark> {
        let mistake = MISTAKE_MARKS.iter().find(|it| it.letter == mark.letter)?;
        self.letters.contains(&(mistake.letter, mistake.label)).then_some(mistake)
    }

    /// How many other lanes of the same item hold the lock at an instant, only believe to hold it,
    /// or work without one.
    fn concurrent_holders(&self, lane: usize, at_ns: u64) -> usize {
        let (_, item) = split(&self.lanes[lane].name);
        let is_at_work = |other: &Lane| {
            let mut spans = other.spans.iter().filter(|span| span.shade == Shade::Believed);
            spans.any(|span| span.from_ns <= at_ns && at_ns < span.until_ns)
        };
        let others = self.lanes.iter().enumerate().filter(|(number, _)| *number != lane);
        others.filter(|(_, other)| split(&other.name).1 == item && is_at_work(other)).count()
    }
}

/// Splits the name of a lane into its buyer and, for a cart, its item.
fn split(lane: &str) -> (&str, Option<&str>) {
    lane.split_once(ITEM).map_or((lane, None), |(name, item)| (name, Some(item)))
}

/// Names an item after a preposition, as in " on item A". Empty if there is no item.
fn item_phrase(preposition: &str, item: Option<&str>) -> String {
    item.map(|item| format!(" {preposition} item {item}")).unwrap_or_default()
}

/// A name as a sentence uses it: "buyer 1", "the next buyer" or "order 3f2a9c01…".
pub fn noun_phrase(name: &str) -> String {
    if name.ends_with('…') {
        format!("order {name}")
    } else if name.ends_with("buyer") || ["primary", "replica"].contains(&name) {
        format!("the {name}")
    } else {
        name.to_owned()
    }
}

/// Describes an event as a sentence, given its label in the legend. An unknown label is quoted.
fn event(lane: &str, label: &str) -> String {
    let (name, item) = split(lane);
    let who = noun_phrase(name);
    let on = item_phrase("on", item);
    let of = item_phrase("of", item);
    sentence(&match label {
        "waiting" => format!("{who} starts waiting for the lock{on}"),
        "TTL expires" => format!("{who}'s lock{on} expires"),
        "sold" => format!("{who} completes its purchase{of}"),
        "oversold" => format!("{who} completes its purchase{of} and oversells the product"),
        "write rejected" => format!("the data store rejects the stale write from {who}"),
        "atomic operation" => format!("{who} sends its purchase{of} to the data store"),
        "holds the row lock" => format!("{who} acquires the row lock{on}"),
        "killed" | "paused" | "partitioned" | "selling" => format!("{who} is {label}"),
        "resumes" | "resumed" => format!("{who} resumes"),
        "gives up" => format!("{who} gives up"),
        "deletes the lock" | "leaves the lock" => format!("{who} {label} that another buyer holds"),
        "resigned" => format!("{who} resigns"),
        "primary" => format!("{who} now accepts writes"),
        "fault active" => "a fault is injected".to_owned(),
        _ => return format!("{lane}: {label}"),
    })
}

#[cfg(test)]
mod tests {
    use super::{
        super::{SOLD, Span},
        *,
    };

    #[test]
    fn the_second_holder_is_seen_to_come_in() {
        let span = |from_ns, until_ns, shade| Span { from_ns, until_ns, shade };
        let lane = |name: &str, spans, at_ns| Lane {
            name: name.to_owned(),
            spans,
            marks: vec![Mark { at_ns, letter: SOLD }],
        };
        let first = vec![span(10, 30, Shade::Believed), span(10, 20, Shade::Granted)];
        let second = vec![span(20, 40, Shade::Believed), span(20, 40, Shade::Granted)];
        let letters = vec![(SOLD, "sold")];
        let lanes = vec![lane("buyer 1", first, 29), lane("next buyer", second, 39)];
        let timeline = Timeline { from_ns: 10, letters, lanes, ..Timeline::default() };
        let expected = [
            (0, "Buyer 1 acquires the lock."),
            (10, "The next buyer acquires the lock while another purchase is still running."),
            (19, "Buyer 1 completes its purchase."),
            (29, "The next buyer completes its purchase."),
        ];
        let expected = expected.map(|(after_ns, what)| (after_ns, what.to_owned()));
        assert_eq!(timeline.moments(), expected);
    }

    #[test]
    fn events_name_their_buyer_and_item() {
        assert_eq!(event("buyer 0, item A", "TTL expires"), "Buyer 0's lock on item A expires.");
        assert_eq!(event("3f2a9c01…", "sold"), "Order 3f2a9c01… completes its purchase.");
        assert_eq!(event("redis 1", "restarts"), "redis 1: restarts");
    }
}

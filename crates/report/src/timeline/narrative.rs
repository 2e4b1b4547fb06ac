//! Describes a timeline as a chronological event log.

use super::{Lane, Mark, Meaning, Shade, Timeline, meaning::LogEntry};
use crate::sentence::sentence_keeping;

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
                    Some((span.from_ns, self.event(lane, *meaning)?))
                }));
            }
            moments.extend(begins.map(|span| {
                let mut granted = lane.spans.iter().filter(|other| other.shade == Shade::Granted);
                let has_lock = granted.any(|other| other.from_ns == span.from_ns);
                let mut marks = lane.marks.iter().filter(|mark| mark.at_ns == span.from_ns);
                let what = match marks.find_map(|mark| self.mistake(mark)) {
                    Some(predicate) => predicate,
                    None if has_lock => "acquires the lock",
                    None => "starts its purchase without a lock",
                };
                let others = match self.concurrent_holders(number, span.from_ns) {
                    0 => String::new(),
                    1 => " while another purchase is still running".to_owned(),
                    many => format!(" while {many} other purchases are still running"),
                };
                (span.from_ns, self.sentence(lane, &format!("{{who}} {what}{{on}}{others}")))
            }));
            moments.extend(lane.marks.iter().filter_map(|mark| {
                let text = match mark.letter {
                    '1' => self.sentence(lane, "{who} sees 1 unit{of} in stock"),
                    units @ '0'..='9' => {
                        self.sentence(lane, &format!("{{who}} sees {units} units{{of}} in stock"))
                    }
                    _ => self.event(lane, self.meaning(mark)?)?,
                };
                Some((mark.at_ns, text))
            }));
        }
        moments.sort();
        for (at_ns, _) in &mut moments {
            *at_ns = at_ns.saturating_sub(self.from_ns);
        }
        moments
    }

    /// The time in the event log of an instant this long after the start of the timeline.
    #[must_use]
    pub fn log_time(&self, after_ns: u64) -> String {
        let start_ns = self.origin_ns.map_or(0, |origin_ns| self.from_ns.saturating_sub(origin_ns));
        let micros = start_ns.saturating_add(after_ns) / 1_000;
        format!("{}.{:03} ms", micros / 1_000, micros % 1_000)
    }

    fn meaning(&self, mark: &Mark) -> Option<Meaning> {
        self.letters.iter().find(|(letter, _)| *letter == mark.letter).map(|(_, meaning)| *meaning)
    }

    /// What a purchase does in place of acquiring its lock, if the mark stands for a mistake.
    fn mistake(&self, mark: &Mark) -> Option<&'static str> {
        match self.meaning(mark)?.log_entry {
            LogEntry::Mistake(predicate) => Some(predicate),
            _ => None,
        }
    }

    /// `None` for a mistake, which is part of the sentence about its span.
    fn event(&self, lane: &Lane, meaning: Meaning) -> Option<String> {
        match meaning.log_entry {
            LogEntry::Label => Some(format!("{}: {meaning}", lane.name)),
            LogEntry::Event(template) => Some(self.sentence(lane, template)),
            LogEntry::Mistake(_) => None,
        }
    }

    /// Fills in the placeholders of [`Meaning::event`].
    fn sentence(&self, lane: &Lane, template: &str) -> String {
        let who = noun_phrase(lane.cart_line.as_ref().map_or(&lane.name, |line| &line.buyer));
        let item = |preposition: &str| {
            lane.item().map(|item| format!(" {preposition} item {item}")).unwrap_or_default()
        };
        let text = template.replace("{on}", &item("on")).replace("{of}", &item("of"));
        sentence_keeping(&self.identifiers, &text.replace("{who}", &who))
    }

    /// How many other lanes of the same item hold the lock at an instant, only believe to hold it,
    /// or work without one.
    fn concurrent_holders(&self, lane: usize, at_ns: u64) -> usize {
        let item = self.lanes[lane].item();
        let is_at_work = |other: &Lane| {
            let mut spans = other.spans.iter().filter(|span| span.shade == Shade::Believed);
            spans.any(|span| span.from_ns <= at_ns && at_ns < span.until_ns)
        };
        let others = self.lanes.iter().enumerate().filter(|(number, _)| *number != lane);
        others.filter(|(_, other)| other.item() == item && is_at_work(other)).count()
    }
}

/// A name as a sentence uses it: "buyer 1", "the next buyer" or "order 3f2a9c01…".
#[must_use]
pub fn noun_phrase(name: &str) -> String {
    if name.ends_with('…') {
        format!("order {name}")
    } else if name.ends_with("buyer") || ["primary", "replica"].contains(&name) {
        format!("the {name}")
    } else {
        name.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::{
        super::{SOLD, Span},
        *,
    };

    const SALE: Meaning = Meaning::event("sold", "{who} completes its purchase{of}");

    #[test]
    fn the_second_holder_is_seen_to_come_in() {
        let span = |from_ns, until_ns, shade| Span { from_ns, until_ns, shade };
        let lane = |name, spans, at_ns| Lane::new(name, spans, vec![Mark { at_ns, letter: SOLD }]);
        let first = vec![span(10, 30, Shade::Believed), span(10, 20, Shade::Granted)];
        let second = vec![span(20, 40, Shade::Believed), span(20, 40, Shade::Granted)];
        let letters = vec![(SOLD, SALE)];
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
        let timeline = Timeline { identifiers: vec!["etcd"], ..Timeline::default() };
        let lane = |name: &str| Lane::new(name, Vec::new(), Vec::new());
        for (lane, meaning, expected) in [
            (lane("buyer 0").for_item("A"), Meaning::EXPIRY, "Buyer 0's lock on item A expires."),
            (lane("3f2a9c01…"), SALE, "Order 3f2a9c01… completes its purchase."),
            (lane("etcd 1"), Meaning::KILLED, "etcd 1 is killed."),
            (lane("redis 1"), Meaning::label("restarts"), "redis 1: restarts"),
        ] {
            assert_eq!(timeline.event(&lane, meaning).unwrap(), expected);
        }
    }
}

//! Describes a timeline as a chronological event log.

use super::{Lane, Shade, Timeline};

impl Timeline {
    /// The events of all lanes in chronological order: nanoseconds since the start of the timeline,
    /// and a description.
    #[must_use]
    pub fn moments(&self) -> Vec<(u64, String)> {
        let mut moments: Vec<(u64, String)> = Vec::new();
        for (number, lane) in self.lanes.iter().enumerate() {
            let begins = lane.spans.iter().filter(|span| span.shade == Shade::Believed);
            if !lane.spans.iter().any(|span| span.shade == Shade::Believed) {
                // This lane is a server or a fault, not a buyer. The legend describes it.
                moments.extend(lane.spans.iter().filter_map(|span| {
                    let (_, meaning) = self.legend.iter().find(|(it, _)| *it == span.shade)?;
                    Some((span.from_ns, format!("{}: {meaning}", lane.name)))
                }));
            }
            moments.extend(begins.map(|span| {
                let mut granted = lane.spans.iter().filter(|other| other.shade == Shade::Granted);
                let has_lock = granted.any(|other| other.from_ns == span.from_ns);
                let what = if has_lock { "acquires the lock" } else { "starts without a lock" };
                let others = self.at_work(number, span.from_ns);
                let others = match others {
                    0 => String::new(),
                    1 => ", while another purchase is still running".to_owned(),
                    many => format!(", while {many} other purchases are still running"),
                };
                (span.from_ns, format!("{} {what}{others}", lane.name))
            }));
            let seen = lane.marks.iter().filter(|mark| mark.letter.is_ascii_digit());
            moments.extend(seen.map(|mark| {
                (mark.at_ns, format!("{} reads the stock: {} left", lane.name, mark.letter))
            }));
            moments.extend(lane.marks.iter().filter_map(|mark| {
                if mark.letter.is_ascii_digit() {
                    return None;
                }
                let (_, meaning) =
                    self.letters.iter().find(|(letter, _)| *letter == mark.letter)?;
                Some((mark.at_ns, format!("{}: {meaning}", lane.name)))
            }));
        }
        moments.sort();
        for (at_ns, _) in &mut moments {
            *at_ns = at_ns.saturating_sub(self.from_ns);
        }
        moments
    }

    /// How many other lanes hold the lock at an instant, only believe to hold it, or work without
    /// one.
    fn at_work(&self, lane: usize, at_ns: u64) -> usize {
        let is_at_work = |other: &Lane| {
            let mut spans = other.spans.iter().filter(|span| span.shade == Shade::Believed);
            spans.any(|span| span.from_ns <= at_ns && at_ns < span.until_ns)
        };
        let others = self.lanes.iter().enumerate().filter(|(number, _)| *number != lane);
        others.filter(|(_, other)| is_at_work(other)).count()
    }
}

#[cfg(test)]
mod tests {
    use super::{
        super::{Mark, SOLD, Span},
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
        let (letters, lanes) =
            (vec![(SOLD, "sold")], vec![lane("a", first, 29), lane("b", second, 39)]);
        let timeline = Timeline { from_ns: 10, letters, lanes, ..Timeline::default() };
        let expected = [
            (0, "a acquires the lock"),
            (10, "b acquires the lock, while another purchase is still running"),
            (19, "a: sold"),
            (29, "b: sold"),
        ];
        let expected = expected.map(|(after_ns, what)| (after_ns, what.to_owned()));
        assert_eq!(timeline.moments(), expected);
    }
}

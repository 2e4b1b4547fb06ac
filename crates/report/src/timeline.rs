//! Timelines of who held a lock or role, and their text rendering.

mod meaning;
mod narrative;

use std::{
    collections::BTreeSet,
    fmt::{self, Display},
};

use serde::Serialize;

pub use self::{meaning::Meaning, narrative::noun_phrase};
use super::{
    summary::short,
    word_wrap::{WIDTH, line_width, wrap_list},
};

/// The letter for a sale.
pub const SOLD: char = 'W';
/// The letter for a write that oversold.
pub const TOO_MUCH: char = 'X';
/// The letter for a stale write that the store rejected, because it had seen a newer holder.
pub const REFUSED: char = 'F';
/// The letter for a purchase that found no stock. Other digits are the stock that one read.
pub const SOLD_OUT: char = '0';
/// The letter for a TTL expiry.
pub const EXPIRY: char = 'T';
/// The letter for a killed process.
pub const KILLED: char = 'K';
/// The letters for SIGSTOP and SIGCONT. Charts draw such a pair as one span.
pub const PAUSED: char = 'S';
pub(crate) const RESUMED: char = 'C';
/// The letter for the start of a wait, which lasts until the lane's next span. Text omits it.
pub const WAITING: char = '.';
/// How many characters of a name are shown at the full width.
const NAME_MAX: usize = 30;

/// How many lanes are drawn in text.
const LANES_MAX: usize = 12;

/// Several lanes over the same time range.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Timeline {
    /// The title of the picture.
    pub title: String,
    /// When the picture begins, in nanoseconds by the machine's clock.
    pub from_ns: u64,
    /// When the picture ends, in nanoseconds by the machine's clock.
    pub until_ns: u64,
    /// The instant from which the event log counts, if that is not the start of the picture. An
    /// audit's findings count from there too.
    #[serde(skip)]
    pub origin_ns: Option<u64>,
    /// The shades, the darkest first, and what each means.
    pub legend: Vec<(Shade, Meaning)>,
    /// The letters of marks, and what each means.
    pub letters: Vec<(char, Meaning)>,
    /// The lanes, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The names that keep their case at the start of a sentence.
    #[serde(skip)]
    pub identifiers: Vec<&'static str>,
}

/// What one buyer, process or server did.
#[derive(Debug, Clone, Serialize)]
pub struct Lane {
    /// The name of the buyer, process or server.
    pub name: String,
    /// The times during which it held something.
    pub spans: Vec<Span>,
    /// The instants at which something happened to it.
    pub marks: Vec<Mark>,
    #[serde(skip)]
    cart_line: Option<CartLine>,
}

/// The buyer and the item of a lane that shows one item of a cart.
#[derive(Debug, Clone)]
struct CartLine {
    buyer: String,
    item: String,
}

impl Lane {
    /// A lane with these spans and marks.
    pub fn new(name: impl Into<String>, spans: Vec<Span>, marks: Vec<Mark>) -> Self {
        Self { name: name.into(), spans, marks, cart_line: None }
    }

    /// A buyer's lane as that of one item of its cart.
    #[must_use]
    pub fn for_item(self, item: &str) -> Self {
        let name = format!("{}, item {item}", self.name);
        let cart_line = Some(CartLine { buyer: self.name, item: item.to_owned() });
        Self { name, cart_line, ..self }
    }

    fn item(&self) -> Option<&str> {
        self.cart_line.as_ref().map(|line| line.item.as_str())
    }
}

/// A time interval in a lane.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct Span {
    /// When it begins, in nanoseconds by the machine's clock.
    pub from_ns: u64,
    /// When it ends, in nanoseconds by the machine's clock.
    pub until_ns: u64,
    /// What was held during this time.
    pub shade: Shade,
}

/// An instant in a lane at which something happened.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct Mark {
    /// When it happened, in nanoseconds by the machine's clock.
    pub at_ns: u64,
    /// The letter that says what happened.
    pub letter: char,
}

/// What was held during a span, or what a server was. A later shade is drawn over an earlier one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Shade {
    /// The holder assumed that it still had the lock.
    Believed,
    /// The lock service had granted the lock.
    Granted,
    /// Two holders had the lock at the same time: mutual exclusion was violated.
    Overlap,
    /// The server was the primary.
    Primary,
}

impl Shade {
    /// The character with which this shade is drawn in text.
    #[must_use]
    pub fn letter(self) -> char {
        match self {
            Self::Believed => '░',
            Self::Granted => '█',
            Self::Overlap => '▓',
            Self::Primary => '═',
        }
    }
}

impl Timeline {
    /// Leaves out everything after an instant.
    pub fn cut(&mut self, at_ns: u64) {
        self.until_ns = self.until_ns.min(at_ns);
        for lane in &mut self.lanes {
            lane.marks.retain(|mark| mark.at_ns <= at_ns);
            lane.spans.retain(|span| span.from_ns <= at_ns);
            for span in &mut lane.spans {
                span.until_ns = span.until_ns.min(at_ns);
            }
        }
        let has = |letter| {
            let mut marks = self.lanes.iter().flat_map(|lane| &lane.marks);
            marks.any(|mark| mark.letter == letter)
        };
        self.letters.retain(|(letter, _)| has(*letter));
    }
}

/// Formats a duration in milliseconds, or in seconds from one second on.
pub fn duration(ns: u64) -> String {
    match ns as f64 / 1e6 {
        ms if ms < 1_000.0 => format!("{} ms", short(ms)),
        ms => format!("{} s", short(ms / 1e3)),
    }
}

impl Display for Timeline {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.lanes.iter().map(|lane| lane.name.chars().count()).max().unwrap_or(0);
        let names = names.min(NAME_MAX * line_width(f) / WIDTH);
        let columns = line_width(f) - (names + 5);
        let all = self.until_ns.saturating_sub(self.from_ns).max(1);
        let column = |at_ns: u64| {
            let since = at_ns.clamp(self.from_ns, self.until_ns) - self.from_ns;
            let column = u128::from(since) * columns as u128 / u128::from(all);
            (column as usize).min(columns - 1)
        };
        let mut shown = BTreeSet::new();
        for Lane { name, spans, marks, .. } in self.lanes.iter().take(LANES_MAX) {
            let mut cells = vec![' '; columns];
            let mut spans = spans.clone();
            spans.sort_by_key(|span| span.shade);
            for span in spans {
                cells[column(span.from_ns)..=column(span.until_ns)].fill(span.shade.letter());
            }
            let marks = marks.iter().filter(|mark| mark.letter != WAITING);
            // Event marks are drawn over stock readings.
            let (reads, others): (Vec<&Mark>, Vec<&Mark>) =
                marks.partition(|mark| mark.letter.is_ascii_digit());
            for mark in reads.into_iter().chain(others) {
                cells[column(mark.at_ns)] = mark.letter;
            }
            writeln!(f, "  {name:>names$.names$} |{}|", cells.iter().collect::<String>())?;
            shown.extend(cells);
        }
        let more = self.lanes.len().saturating_sub(LANES_MAX);
        if more > 0 {
            writeln!(f, "  {:>names$}  and {more} more", "")?;
        }
        let end = match all as f64 / 1e6 {
            ms if ms < 1_000.0 => format!("{ms:.1} ms"),
            ms => format!("{:.1} s", ms / 1e3),
        };
        let width = columns.saturating_sub(1);
        writeln!(f, "  {:>names$}  0{:>width$}", "", end)?;
        let shades = self.legend.iter().map(|(shade, text)| (shade.letter(), text));
        // A letter that others cover needs no explanation. One number explains the others.
        let number = shown.iter().rev().find(|letter| letter.is_ascii_digit());
        let letters = self.letters.iter().filter_map(|(letter, text)| {
            let reads = if letter.is_ascii_digit() { number } else { shown.get(letter) };
            Some((*reads?, text))
        });
        let legend: Vec<String> =
            shades.chain(letters).map(|(letter, text)| format!("{letter} {text}")).collect();
        let indent = names + 4;
        write!(f, "{:indent$}", "")?;
        wrap_list(f, indent, &legend)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn granted_spans_cover_believed_spans() {
        let span = |from_ns, until_ns, shade| Span { from_ns, until_ns, shade };
        let lane = Lane::new(
            "p1",
            vec![span(0, 100, Shade::Granted), span(0, 150, Shade::Believed)],
            vec![Mark { at_ns: 199, letter: 'K' }],
        );
        let legend = vec![
            (Shade::Granted, Meaning::label("granted")),
            (Shade::Believed, Meaning::label("only believed")),
        ];
        let letters = vec![('K', Meaning::label("killed"))];
        let lanes = vec![lane];
        let timeline = Timeline { until_ns: 200, legend, letters, lanes, ..Timeline::default() };
        let text = timeline.to_string();
        let lane = text.lines().next().unwrap();
        let count = |letter| lane.chars().filter(|it| *it == letter).count();
        assert_eq!(lane.chars().count(), WIDTH, "{text}");
        assert!(count('█') > count('░') && count('░') > 10 && count('K') == 1, "{text}");
        assert!(text.lines().all(|line| line.chars().count() <= WIDTH), "{text}");
    }

    #[test]
    fn a_legend_breaks_only_between_its_entries() {
        let legend = vec![
            (Shade::Overlap, Meaning::label("concurrent purchases")),
            (Shade::Granted, Meaning::label("holds the lock")),
            (Shade::Believed, Meaning::label("lock expired, still running")),
        ];
        let timeline = Timeline { until_ns: 9, legend, ..Timeline::default() };
        for width in 40..=WIDTH {
            let text = format!("{timeline:width$}");
            assert!(text.lines().all(|line| line.chars().count() <= width), "{text}");
            for (shade, meaning) in &timeline.legend {
                assert!(text.contains(&format!("{} {meaning}", shade.letter())), "{text}");
            }
        }
    }

    #[test]
    fn long_names_are_cut() {
        let lane = Lane::new("long".repeat(50), Vec::new(), Vec::new());
        let legend = vec![(Shade::Overlap, Meaning::label("two at once"))];
        let lanes = vec![lane];
        let timeline = Timeline { until_ns: 9, legend, lanes, ..Timeline::default() };
        let text = timeline.to_string();
        assert!(text.lines().all(|line| line.chars().count() <= WIDTH), "{text}");
    }
}

//! The generated values of a pattern, and their one-to-one renaming.

use std::collections::{BTreeMap, BTreeSet};

/// A random word of this length does not repeat by chance.
const UNIQUE_LENGTH: usize = 8;
/// A longer value may encode data, such as a session.
const OPAQUE_LENGTH: usize = 128;

/// A variable at a place in a row.
#[derive(Debug, Clone, Copy)]
pub(super) struct Occurrence {
    pub variable: usize,
    /// The same for this place in every row of the table.
    place: usize,
}

#[derive(Debug, Clone)]
struct Variable {
    /// Its value in each run.
    samples: Vec<String>,
    is_in_key: bool,
    occurrences: usize,
}

impl Variable {
    /// How much it grew from the first run to each other one, if it is an integer.
    fn increments(&self) -> Option<Vec<i128>> {
        let numbers: Vec<i128> =
            self.samples.iter().map(|it| it.parse().ok()).collect::<Option<_>>()?;
        Some(numbers.iter().map(|it| it.wrapping_sub(numbers[0])).collect())
    }
}

/// Values that are equal in every run are one variable.
#[derive(Debug, Clone, Default)]
pub(super) struct Variables {
    all: Vec<Variable>,
    by_samples: BTreeMap<Vec<String>, usize>,
    places: BTreeMap<String, usize>,
    /// Whether each one identifies something. Others, such as durations, match any value.
    is_identifier: Vec<bool>,
}

impl Variables {
    pub(super) fn add(&mut self, samples: &[&str], place: String, is_in_key: bool) -> Occurrence {
        let samples: Vec<String> = samples.iter().map(|it| (*it).to_owned()).collect();
        let variable = *self.by_samples.entry(samples.clone()).or_insert_with(|| {
            self.all.push(Variable { samples, is_in_key, occurrences: 0 });
            self.all.len() - 1
        });
        self.all[variable].is_in_key |= is_in_key;
        self.all[variable].occurrences += 1;
        let next = self.places.len();
        Occurrence { variable, place: *self.places.entry(place).or_insert(next) }
    }

    /// An identifier is a key, a long word, or a number that grows as a key does.
    pub(super) fn find_identifiers(&mut self) {
        let keys = self.all.iter().filter(|it| it.is_in_key);
        let increments: BTreeSet<Vec<i128>> = keys.filter_map(Variable::increments).collect();
        let is_identifier = |it: &Variable| {
            let is_long_word =
                it.samples.iter().all(|it| it.len() >= UNIQUE_LENGTH && !is_fraction(it));
            let grows_like_key = it.increments().is_some_and(|it| increments.contains(&it));
            it.is_in_key || is_long_word || grows_like_key
        };
        self.is_identifier = self.all.iter().map(is_identifier).collect();
    }

    pub(super) fn is_identifier(&self, variable: usize) -> bool {
        self.is_identifier.get(variable).is_some_and(|it| *it)
    }

    /// Whether a wrong value of it could be noticed.
    pub(super) fn is_compared(&self, variable: usize) -> bool {
        let Variable { samples, occurrences, .. } = &self.all[variable];
        self.is_identifier(variable) && (*occurrences > 1 || samples[0].len() <= OPAQUE_LENGTH)
    }

    /// Whether it must equal a value elsewhere, as a foreign key must.
    pub(super) fn is_tied(&self, variable: usize) -> bool {
        self.is_identifier(variable) && self.all[variable].occurrences > 1
    }

    /// Whether a key has repeated between runs, so that chance and not a sequence chooses it.
    pub(super) fn has_random_key(&self) -> bool {
        let is_unordered = |it: Vec<i128>| !it.is_sorted_by(|one, next| one < next);
        let is_short = |it: &&Variable| it.samples[0].len() < UNIQUE_LENGTH;
        let mut keys = self.all.iter().filter(|it| it.is_in_key).filter(is_short);
        keys.any(|it| it.increments().is_none_or(is_unordered))
    }

    fn always_differ(&self, one: usize, other: usize) -> bool {
        self.all[one].samples.iter().zip(&self.all[other].samples).all(|(one, other)| one != other)
    }
}

fn is_fraction(text: &str) -> bool {
    text.contains('.') && text.parse::<f64>().is_ok()
}

/// The values that the variables have in the run that is being compared.
#[derive(Default)]
pub(super) struct Renaming {
    values: BTreeMap<usize, String>,
    /// The variables that have each value at each place.
    holders: BTreeMap<(usize, String), Vec<usize>>,
    /// What [`Self::undo`] takes back, each with whether it gave the variable its value.
    trail: Vec<(Occurrence, String, bool)>,
}

impl Renaming {
    /// False if the variable has another value, or if it shares this one with a different variable.
    pub(super) fn bind(&mut self, variables: &Variables, at: Occurrence, value: &str) -> bool {
        if !variables.is_identifier(at.variable) {
            return true;
        }
        let known = self.values.get(&at.variable);
        let holders = self.holders.entry((at.place, value.to_owned())).or_default();
        if known.is_some_and(|it| it != value)
            || holders.iter().any(|other| variables.always_differ(at.variable, *other))
        {
            return false;
        }
        if !holders.contains(&at.variable) {
            holders.push(at.variable);
            let is_new = self.values.insert(at.variable, value.to_owned()).is_none();
            self.trail.push((at, value.to_owned(), is_new));
        }
        true
    }

    pub(super) fn value(&self, variable: usize) -> Option<&str> {
        self.values.get(&variable).map(String::as_str)
    }

    pub(super) fn mark(&self) -> usize {
        self.trail.len()
    }

    pub(super) fn undo(&mut self, mark: usize) {
        for (at, value, is_new) in self.trail.drain(mark..).rev() {
            self.holders.entry((at.place, value)).or_default().pop();
            if is_new {
                self.values.remove(&at.variable);
            }
        }
    }
}

//! The constant parts of a value that cannot be split into the same words in every run: a binary
//! value, or a text with a part of varying form.

use std::{
    collections::BTreeSet,
    ops::{Range, RangeInclusive},
};

use crate::app::model::encoding;

/// The longest varying part that may be a time or an id. A longer one may hide data.
const HOLE_MAX: usize = 48;
/// Two values agree again after a hole once this many bytes are equal.
const ANCHOR: usize = 4;
/// A text with less in common has no outline.
const TEXT_MIN: usize = 32;

#[derive(Debug, Clone)]
pub(super) struct Outline {
    /// Each constant part, after the possible lengths of the hole before it.
    parts: Vec<(RangeInclusive<usize>, Vec<u8>)>,
    has_long_hole: bool,
}

fn bytes(text: &str) -> Vec<u8> {
    encoding::binary(text).unwrap_or_else(|| text.as_bytes().to_vec())
}

impl Outline {
    /// `None` unless all values are binary, and have a structure. A UUID is an id instead.
    pub(super) fn of_binary(texts: &[&str]) -> Option<Self> {
        let values: Vec<Vec<u8>> =
            texts.iter().map(|text| encoding::binary(text)).collect::<Option<_>>()?;
        let is_uuid = |value: &Vec<u8>| value.len() == 16 && value[8] >> 6 == 0b10;
        let outline = Self::learn(&values, false);
        let is_structured = 4 * outline.constant_length() >= values[0].len().max(ANCHOR);
        (is_structured && !values.iter().all(is_uuid)).then_some(outline)
    }

    pub(super) fn of_text(texts: &[&str]) -> Option<Self> {
        let values: Vec<Vec<u8>> = texts.iter().map(|text| bytes(text)).collect();
        let outline = Self::learn(&values, true);
        (outline.constant_length() >= TEXT_MIN.max(values[0].len() / 2)).then_some(outline)
    }

    fn learn(values: &[Vec<u8>], is_text: bool) -> Self {
        let first = &values[0];
        let is_aligned = !is_text && values.iter().all(|value| value.len() == first.len());
        let mut holes = Vec::new();
        for other in &values[1..] {
            if is_aligned {
                let differing = (0..first.len()).filter(|at| first[*at] != other[*at]);
                holes.extend(differing.map(|at| (at..at + 1, 1)));
            } else {
                holes.extend(differences(first, other));
            }
        }
        // The leading digits of a time are equal only for a while, so a hole covers whole words.
        let is_word =
            |byte: &&u8| is_text && (byte.is_ascii_alphanumeric() || b"+-./:_".contains(byte));
        for (hole, _) in &mut holes {
            hole.start -=
                first[..hole.start].iter().rev().take(HOLE_MAX).take_while(is_word).count();
            hole.end += first[hole.end..].iter().take(HOLE_MAX).take_while(is_word).count();
        }
        holes.sort_by_key(|(hole, _)| hole.start);
        holes.dedup_by(|(hole, length), (earlier, longest)| {
            let is_adjacent = hole.start <= earlier.end;
            if is_adjacent {
                earlier.end = earlier.end.max(hole.end);
                *longest = (*longest).max(*length);
            }
            is_adjacent
        });

        let mut outline = Self { parts: Vec::new(), has_long_hole: false };
        let mut lengths = 0..=0;
        let mut start = 0;
        for (hole, other_length) in holes {
            outline.parts.push((lengths, first[start..hole.start].to_vec()));
            let longest = hole.len().max(other_length);
            outline.has_long_hole |= longest > HOLE_MAX;
            lengths = if is_aligned { longest..=longest } else { 0..=2 * longest + 2 * ANCHOR };
            start = hole.end;
        }
        outline.parts.push((lengths, first[start..].to_vec()));
        outline
    }

    fn constant_length(&self) -> usize {
        self.parts.iter().map(|(_, part)| part.len()).sum()
    }

    pub(super) fn is_compared(&self) -> bool {
        !self.has_long_hole
    }

    /// What a value has in place of the first part that it lacks, and that part, both for display.
    pub(super) fn mismatch(&self, text: &str) -> Option<[String; 2]> {
        let value = bytes(text);
        let mut ends = BTreeSet::from([0]);
        for (index, (lengths, part)) in self.parts.iter().enumerate() {
            let starts =
                ends.iter().flat_map(|end| lengths.clone().map(move |length| end + length));
            let rests = || starts.clone().filter_map(|start| value.get(start..));
            let is_last = index + 1 == self.parts.len();
            let matching = rests()
                .filter(|rest| rest.starts_with(part) && (!is_last || rest.len() == part.len()));
            let next: BTreeSet<usize> =
                matching.map(|rest| value.len() - rest.len() + part.len()).collect();
            if next.is_empty() {
                let nearest =
                    rests().rev().max_by_key(|rest| shared_length(rest, part)).unwrap_or_default();
                let shown =
                    if is_last { nearest } else { &nearest[..nearest.len().min(part.len())] };
                let lead = if index == 0 { "" } else { "…" };
                return Some(
                    [shown, part].map(|bytes| format!("{lead}{}", encoding::readable(bytes))),
                );
            }
            ends = next;
        }
        None
    }
}

fn shared_length(one: &[u8], other: &[u8]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// The ranges of `first` that `other` lacks, each with the length of what it has there. Unlike a
/// full diff, this takes linear time: if the two do not agree again soon, the rest is one hole.
fn differences(first: &[u8], other: &[u8]) -> Vec<(Range<usize>, usize)> {
    let mut holes = Vec::new();
    let mut own = first;
    let mut rest = other;
    loop {
        let shared = shared_length(own, rest);
        own = &own[shared..];
        rest = &rest[shared..];
        if own.is_empty() && rest.is_empty() {
            return holes;
        }
        let agree = |&(skipped, other_skipped): &(usize, usize)| {
            own.get(skipped..skipped + ANCHOR).is_some_and(|anchor| {
                rest.get(other_skipped..).is_some_and(|rest| rest.starts_with(anchor))
            })
        };
        let mut skips = (1..=2 * HOLE_MAX)
            .flat_map(|sum| (0..=sum).map(move |skipped| (skipped, sum - skipped)));
        let (skipped, other_skipped) = skips.find(agree).unwrap_or_else(|| {
            let suffix = own
                .iter()
                .rev()
                .zip(rest.iter().rev())
                .take_while(|(one, other)| one == other)
                .count();
            (own.len() - suffix, rest.len() - suffix)
        });
        let start = first.len() - own.len();
        holes.push((start..start + skipped, other_skipped));
        own = &own[skipped..];
        rest = &rest[other_skipped..];
    }
}

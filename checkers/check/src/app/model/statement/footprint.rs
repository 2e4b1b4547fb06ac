//! The read and write sets of a step, which tell whether its order relative to another one matters.

use std::collections::{BTreeMap, BTreeSet};

/// A set with more keys than this stands for every key.
const KEYS_MAX: usize = 200;

/// Resources, such as tables, each with the keys that are used. No keys means that they are unknown.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct AccessSet(BTreeMap<String, BTreeSet<String>>);

impl AccessSet {
    pub(crate) fn insert(&mut self, resource: &str, keys: &BTreeSet<String>) {
        match self.0.get_mut(resource) {
            None => drop(self.0.insert(resource.to_owned(), keys.clone())),
            Some(known) if keys.is_empty() || known.len() + keys.len() > KEYS_MAX => known.clear(),
            Some(known) if known.is_empty() => {}
            Some(known) => known.extend(keys.iter().cloned()),
        }
    }

    pub(crate) fn resources(&self) -> impl Iterator<Item = &String> {
        self.0.keys()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn extend(&mut self, other: &Self) {
        other.0.iter().for_each(|(resource, keys)| self.insert(resource, keys));
    }

    /// The keys of both, for each resource that both have.
    pub(crate) fn shared_resources<'a>(
        &'a self,
        other: &'a Self,
    ) -> impl Iterator<Item = (&'a BTreeSet<String>, &'a BTreeSet<String>)> {
        self.0.iter().filter_map(|(resource, own)| Some((own, other.0.get(resource)?)))
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Footprint {
    pub reads: AccessSet,
    /// Includes what is locked.
    pub writes: AccessSet,
    /// Whether the step may use anything else, as a trigger or a stored function may.
    pub is_unknown: bool,
}

impl Footprint {
    pub(crate) fn extend(&mut self, other: &Self) {
        self.reads.extend(&other.reads);
        self.writes.extend(&other.writes);
        self.is_unknown |= other.is_unknown;
    }
}

//! The values by which the two workers name themselves in rows, as in a column `locked_by`. The
//! workers are interchangeable, so the second one's name counts as the first one's.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter,
};

use crate::app::{
    judge::{comparison::record::Record, outcome::Run},
    model::clock,
};

/// A table and a column.
type Place = (String, String);

/// The first worker's value for each value of the second one.
#[derive(Debug, Clone, Default)]
pub(crate) struct WorkerNames(BTreeMap<(Place, String), String>);

impl WorkerNames {
    /// Finds the columns that have one value whenever the first worker runs all jobs, and one other
    /// value when the second one does.
    pub(crate) fn learn(serial: &[Run], swapped: &Run) -> Self {
        let usual = values(serial.iter());
        let is_everywhere = |place: &Place| {
            serial.iter().filter(|run| values(iter::once(*run)).contains_key(place)).count() > 1
        };
        let name = |(place, own): (Place, BTreeSet<String>)| {
            let first = usual
                .get(&place)
                .filter(|first| first.len() == 1 && own.len() == 1 && is_everywhere(&place))?;
            let is_sent = swapped
                .steps
                .iter()
                .any(|step| step.slot.is_worker() && step.statement.writes_table(&place.0));
            (*first != own && is_sent)
                .then_some(((place, own.first()?.clone()), first.first()?.clone()))
        };
        Self(values(iter::once(swapped)).into_iter().filter_map(name).collect())
    }

    pub(crate) fn rename(&self, records: &mut [Record]) {
        for ((place, second), first) in &self.0 {
            let cells = records
                .iter_mut()
                .filter(|record| record.name == place.0)
                .filter_map(|record| record.fields.get_mut(&place.1));
            cells
                .filter(|cell| cell.as_str() == Some(second))
                .for_each(|cell| *cell = first.clone().into());
        }
    }
}

/// The texts in each column of the changed rows, without times.
fn values<'a>(runs: impl Iterator<Item = &'a Run>) -> BTreeMap<Place, BTreeSet<String>> {
    let mut values: BTreeMap<Place, BTreeSet<String>> = BTreeMap::new();
    for run in runs {
        for record in run.outcome.effects() {
            let texts =
                record.fields().filter_map(|(column, value)| Some((column, value.as_str()?)));
            for (column, text) in
                texts.filter(|(_, text)| clock::offset(text, run.outcome.clock).is_none())
            {
                values
                    .entry((record.name.clone(), column.clone()))
                    .or_default()
                    .insert(text.to_owned());
            }
        }
    }
    values
}

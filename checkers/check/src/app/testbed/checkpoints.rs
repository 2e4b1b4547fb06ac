//! The states that a recording has passed through. Each can be made the seed again.
//!
//! A checkpoint holds only the rows that differ from the checkpoint before it, so a recording costs
//! what it changes, whatever its length.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    rc::Rc,
    sync::Arc,
};

use crate::app::{
    model::table::Table,
    project::recorded_request::CheckpointId,
    testbed::{
        database::{
            schema::Schema, store::HighWaterMarks, undo_rows::RowDelta, views::ViewChecksums,
        },
        files::FileSnapshot,
        redis_dump::RedisDump,
    },
};

/// The bytes of the rows and the Redis values of all checkpoints.
const SIZE_MAX: usize = 256 << 20;

#[derive(Clone, Default)]
pub(super) struct Checkpoint {
    /// For each store, the changes since the checkpoint before.
    pub(super) rows: Vec<RowDelta>,
    /// That of each store. Checkpoints that need no rebuild between them share it.
    pub(super) schemas: Rc<[Schema]>,
    /// Why its state cannot be brought back.
    pub(super) loss: Option<String>,
    pub(super) views: ViewChecksums,
    pub(super) keys: RedisDump,
    pub(super) files: FileSnapshot,
    /// The bytes that it does not share with the checkpoint before.
    size: usize,
}

#[derive(Clone, Default)]
pub(crate) struct Checkpoints {
    pub(super) kept: BTreeMap<CheckpointId, Checkpoint>,
    /// The present state, while the recording goes on.
    pub(super) present: Checkpoint,
    /// The one that is the seed, after the recording.
    pub(super) current: Option<CheckpointId>,
    /// Every row of each store in the latest state, unless there are too many. A comparison with them
    /// shows what has bypassed the undo log.
    pub(super) contents: Option<Rc<Vec<RowDelta>>>,
    pub(super) sequences: Vec<HighWaterMarks>,
    /// Whether the schema has changed since the setup.
    pub(super) has_migrated: bool,
    /// The materialized views that some checkpoint lacks the rows of.
    pub unrestored_views: BTreeSet<String>,
}

impl Checkpoints {
    /// Keeps the state that the testbed saw when it last advanced, in place of the `replaced` one.
    pub(crate) fn keep(&mut self, replaced: Option<CheckpointId>) -> CheckpointId {
        let checkpoint =
            Checkpoint { rows: mem::take(&mut self.present.rows), ..self.present.clone() };
        let id = CheckpointId(self.kept.keys().next_back().map_or(0, |last| last.0 + 1));
        self.kept.insert(id, checkpoint);
        self.measure(id);
        if let Some((replaced, mut old)) = replaced.and_then(|id| self.kept.remove_entry(&id))
            && let Some((&next_id, next)) = self.kept.range_mut(replaced..).next()
        {
            old.rows.iter_mut().zip(&next.rows).for_each(|(rows, later)| rows.add(later, 1));
            next.rows = old.rows;
            self.measure(next_id);
        }
        id
    }

    fn measure(&mut self, id: CheckpointId) {
        let mut checkpoints = self.kept.range_mut(..=id).map(|(_, checkpoint)| checkpoint);
        if let Some(own) = checkpoints.next_back() {
            let keys =
                checkpoints.next_back().map_or(0, |before| own.keys.size_beyond(&before.keys));
            own.size = keys + own.rows.iter().map(RowDelta::size).sum::<usize>();
        }
    }

    pub(crate) fn is_full(&self) -> bool {
        let kept: usize = self.kept.values().map(|checkpoint| checkpoint.size).sum();
        kept + self.present.rows.iter().map(RowDelta::size).sum::<usize>() > SIZE_MAX
    }

    /// Why a checkpoint cannot be restored.
    pub(crate) fn loss(&self, id: CheckpointId) -> Option<String> {
        let checkpoint = self.kept.get(&id)?;
        let is_latest = Rc::ptr_eq(&checkpoint.schemas, &self.present.schemas);
        let mut schemas =
            checkpoint.schemas.iter().chain(&*self.present.schemas).filter(|_| !is_latest);
        let dump_error = schemas.find_map(Schema::dump_error);
        checkpoint
            .loss
            .clone()
            .or_else(|| Some(format!("a later migration cannot be undone: {}", dump_error?)))
    }

    /// The tables of every schema, the latest first.
    pub(crate) fn tables(&self) -> Vec<Arc<Table>> {
        let schemas = self.kept.values().rev().flat_map(|checkpoint| &*checkpoint.schemas);
        let mut names = BTreeSet::new();
        schemas
            .flat_map(Schema::tables)
            .filter(|table| names.insert(&table.name))
            .cloned()
            .collect()
    }

    /// The changes to one store that lead from one checkpoint to another.
    pub(super) fn path(&self, store: usize, from: CheckpointId, to: CheckpointId) -> RowDelta {
        let mut path = RowDelta::default();
        let between = self
            .kept
            .range(from.min(to)..=from.max(to))
            .skip(1)
            .filter_map(|(_, checkpoint)| checkpoint.rows.get(store));
        between.for_each(|delta| path.add(delta, if from < to { 1 } else { -1 }));
        path
    }
}

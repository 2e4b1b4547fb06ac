//! Follows the states of a recording, and makes one of them the seed of the testbed.

use std::{iter, rc::Rc};

use futures_util::future::{join_all, try_join_all};

use crate::{
    app::{
        model::{ids::Slot, statement::dialect::Dialect},
        project::recorded_request::CheckpointId,
        proxy::direct_access::Bypass,
        testbed::{
            checkpoints::{Checkpoint, Checkpoints},
            database::{
                schema::Schema,
                seed_rows::READ_MAX,
                store::{HighWaterMarks, Store},
                undo_rows::RowDelta,
            },
            servers::Testbed,
        },
    },
    engine::inconclusive::{Fallible, inconclusive},
};

impl Testbed<'_> {
    /// Saves what a client may destroy behind the undo log.
    pub(crate) async fn begin_recording(&mut self) -> Fallible<()> {
        self.take_bypass();
        self.checkpoints.sequences.resize_with(self.stores.len(), HighWaterMarks::default);
        self.checkpoints.present.schemas = self.save_schemas().await;
        self.checkpoints.contents = self.read_contents().await?.map(Rc::new);
        self.note_views().await?;
        self.context.files.borrow_mut().begin_recording();
        self.gate().begin_recording(Slot::A);
        Ok(())
    }

    async fn save_schemas(&mut self) -> Rc<[Schema]> {
        join_all(self.stores.iter_mut().map(Store::save_schema)).await.into()
    }

    async fn read_contents(&mut self) -> Fallible<Option<Vec<RowDelta>>> {
        Ok(try_join_all(self.stores.iter_mut().map(Store::read_seed)).await?.into_iter().collect())
    }

    /// Closes Locklab's own connections, if a statement waits for that.
    pub(crate) fn release_databases(&mut self) {
        if self.gate().borrow().direct.needs_exclusive_database {
            self.gate().update_direct(|direct| {
                direct.needs_exclusive_database = false;
                direct.bypass = direct.bypass.max(Bypass::Rows);
            });
            self.stores.iter_mut().for_each(Store::release);
        }
    }

    /// Makes the present state the seed, during a recording.
    pub(crate) async fn advance(&mut self, reads_files: bool) -> Fallible<()> {
        self.checkpoints.present.rows.resize_with(self.stores.len(), RowDelta::default);
        self.probe_logs().await;
        let bypass = self.take_bypass();
        if bypass > Bypass::None {
            self.follow_bypass(bypass).await.map_err(|failure| failure.explain(|reason| format!("cannot follow a migration or a TRUNCATE: {reason}. Check that the client and the application end their transactions")))?;
            self.note_views().await?;
        }
        let Checkpoints { present, contents, .. } = &mut self.checkpoints;
        for (number, store) in self.stores.iter_mut().enumerate() {
            let delta = store.adopt_changes().await?;
            present.rows[number].add(&delta, 1);
            if let Some(contents) = contents {
                Rc::make_mut(contents)[number].add(&delta, 1);
            }
        }
        if let Some(redis) = &mut self.redis {
            present.keys = redis.dump().await?;
        }
        if reads_files {
            present.files = self.context.files.borrow_mut().snapshot()?;
        }
        Ok(())
    }

    /// Marks the undo logs for repair if a program has damaged one, or has ended Locklab's session,
    /// by whichever statement. Returns whether a log was emptied.
    pub(crate) async fn probe_logs(&mut self) -> bool {
        let probes = join_all(self.stores.iter_mut().map(Store::was_log_emptied)).await;
        if !probes.iter().all(|probe| matches!(probe, Ok(false))) {
            self.gate().update_direct(|direct| direct.bypass = direct.bypass.max(Bypass::Schema));
        }
        probes.iter().any(|probe| matches!(probe, Ok(true)))
    }

    /// Notes how far the sequences have come, before a client sets them back.
    pub(crate) async fn mark_sequences(&mut self) -> Fallible<()> {
        for (store, marks) in self.stores.iter_mut().zip(&mut self.checkpoints.sequences) {
            store.mark_sequences(marks).await?;
        }
        Ok(())
    }

    pub(crate) async fn was_migrated(&mut self) -> Fallible<bool> {
        Ok(try_join_all(self.stores.iter_mut().map(Store::was_migrated)).await?.contains(&true))
    }

    /// Repairs the undo log, and finds the changed rows by a scan instead.
    async fn follow_bypass(&mut self, bypass: Bypass) -> Fallible<()> {
        let contents = self.checkpoints.contents.as_ref();
        let can_scan =
            contents.is_some_and(|contents| contents.iter().all(|rows| rows.size() <= READ_MAX));
        // PostgreSQL's triggers miss no row while the schema is intact.
        let must_scan =
            bypass == Bypass::Certain && self.context.project.db.dialect() == Dialect::Mysql;
        if self.was_migrated().await? {
            try_join_all(self.stores.iter_mut().map(Store::restart_log)).await?;
            self.describe().await?;
            self.adopt_schemas().await;
        } else if must_scan || can_scan && bypass >= Bypass::Rows {
            try_join_all(self.stores.iter_mut().map(Store::clear_log)).await?;
        } else {
            return Ok(());
        }
        let scanned = self.read_contents().await?;
        let Checkpoints { kept, present, contents, .. } = &mut self.checkpoints;
        match (contents.as_mut(), scanned) {
            (Some(known), Some(scanned)) => {
                for ((known, mut delta), rows) in
                    Rc::make_mut(known).iter_mut().zip(scanned).zip(&mut present.rows)
                {
                    delta.add(known, -1);
                    known.add(&delta, 1);
                    rows.add(&delta, 1);
                }
            }
            (_, scanned) => {
                *contents = scanned.map(Rc::new);
                let loss = format!(
                    "a later migration or TRUNCATE cannot be undone, because the database has more than {} MiB of rows. Use a smaller seed",
                    READ_MAX >> 20
                );
                kept.values_mut().for_each(|checkpoint| checkpoint.loss = Some(loss.clone()));
            }
        }
        Ok(())
    }

    /// A suite that migrates before each test comes back to the same schema, which is saved once.
    async fn adopt_schemas(&mut self) {
        let Checkpoints { kept, present, .. } = &self.checkpoints;
        let known = iter::once(present)
            .chain(kept.values())
            .map(|checkpoint| &checkpoint.schemas)
            .find(|schemas| {
                self.stores
                    .iter()
                    .zip(schemas.iter())
                    .all(|(store, schema)| store.has_schema(schema))
            });
        let schemas = match known.cloned() {
            Some(known) => known,
            None => self.save_schemas().await,
        };
        let Checkpoints { kept, present, has_migrated, .. } = &mut self.checkpoints;
        *has_migrated |= !Rc::ptr_eq(&schemas, &present.schemas);
        for checkpoint in
            kept.values_mut().filter(|checkpoint| !Rc::ptr_eq(&checkpoint.schemas, &schemas))
        {
            if schemas.iter().zip(&*checkpoint.schemas).all(|(new, old)| new.extends(old)) {
                checkpoint.schemas = Rc::clone(&schemas);
            }
        }
        present.schemas = schemas;
    }

    /// Keeps the last state of a recording, from which the others can be reached.
    pub(crate) async fn end_recording(&mut self) -> Fallible<()> {
        self.gate().end_run();
        self.advance(true).await?;
        self.raise_sequences().await?;
        self.checkpoints.current = Some(self.checkpoints.keep(None));
        let has_exited = |slot: &Slot| {
            self.processes[*slot].as_ref().is_some_and(|process| process.status().is_some())
        };
        // The processes that got no request may know only the old schema, or have failed without it.
        let idle = [Slot::B, Slot::Worker1, Slot::Worker2];
        if self.checkpoints.has_migrated || idle.iter().any(has_exited) {
            self.stop(&idle).await?;
        }
        if !self.checkpoints.has_migrated {
            self.checkpoints.contents = None;
        }
        Ok(())
    }

    /// Takes over the checkpoints of the testbed that has just ended a recording. The rows are compared,
    /// because each application may have written others when it started.
    pub(crate) async fn adopt_recording(&mut self, source: &mut Self) -> Fallible<()> {
        self.checkpoints = source.checkpoints.clone();
        self.gate().add_background(&source.gate().borrow().background);
        if let Some(last) = self.checkpoints.current.filter(|_| self.checkpoints.has_migrated) {
            return self.rebuild(last).await;
        }
        for (store, source) in self.stores.iter_mut().zip(&mut source.stores) {
            store.copy_from(source).await?;
        }
        self.raise_sequences().await
    }

    /// Makes a checkpoint the seed. The next reset brings its keys and its files back.
    pub(crate) async fn go_to(
        &mut self,
        target: CheckpointId,
        is_ignored: &dyn Fn(&str) -> bool,
    ) -> Fallible<()> {
        let Checkpoints { kept, current, .. } = &self.checkpoints;
        if *current == Some(target) {
            return Ok(());
        }
        if let Some(loss) = self.checkpoints.loss(target) {
            return inconclusive(loss);
        }
        match current.filter(|current| Rc::ptr_eq(&kept[current].schemas, &kept[&target].schemas)) {
            Some(current) => {
                for (number, store) in self.stores.iter_mut().enumerate() {
                    store
                        .shift_seed(&self.checkpoints.path(number, current, target), is_ignored)
                        .await?;
                }
            }
            None => Box::pin(self.rebuild(target)).await?,
        }
        self.checkpoints.current = Some(target);
        let Checkpoint { keys, files, .. } = &self.checkpoints.kept[&target];
        self.file_seed = files.clone();
        if let Some(redis) = &mut self.redis {
            redis.load(keys).await?;
        }
        for store in &mut self.stores {
            store.restore(is_ignored).await?;
            store.order_rows().await?;
        }
        self.restore_views(target).await
    }

    async fn note_views(&mut self) -> Fallible<()> {
        let checksums = try_join_all(self.stores.iter_mut().map(Store::view_checksums)).await?;
        self.checkpoints.present.views = checksums.into_iter().flatten().collect();
        Ok(())
    }

    async fn restore_views(&mut self, target: CheckpointId) -> Fallible<()> {
        let Checkpoints { kept, unrestored_views, .. } = &mut self.checkpoints;
        for store in &mut self.stores {
            unrestored_views.extend(store.restore_views(&kept[&target].views).await?);
        }
        Ok(())
    }

    /// Creates the schema and the rows of a checkpoint. The processes restart, because they cache the schema.
    async fn rebuild(&mut self, target: CheckpointId) -> Fallible<()> {
        self.stop_all().await?;
        // After a failure, the database is in no checkpoint's state.
        self.checkpoints.current = None;
        let Checkpoints { kept, contents, .. } = &self.checkpoints;
        let Some((contents, last)) = contents.as_ref().zip(kept.keys().next_back()) else {
            return inconclusive("the migrated database has too many rows to copy");
        };
        for (number, store) in self.stores.iter_mut().enumerate() {
            let mut rows = contents[number].clone();
            rows.add(&self.checkpoints.path(number, *last, target), 1);
            store.rebuild(&kept[&target].schemas[number], rows).await.map_err(|failure| {
                failure.explain(|reason| {
                    format!("a migration cannot be undone: {reason}. Let the setup migrate instead")
                })
            })?;
        }
        self.checkpoints.current = Some(target);
        self.describe().await?;
        self.raise_sequences().await
    }
}

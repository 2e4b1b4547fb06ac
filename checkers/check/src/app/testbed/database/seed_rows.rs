//! Changes which rows are a store's seed, as a recording passes from one state to the next.

use std::{collections::BTreeSet, iter, mem, sync::Arc};

use crate::{
    app::{
        model::table::{Row, Table},
        testbed::database::{
            driver::{self, REQUEST_MAX},
            store::Store,
            undo_rows::{ROW_OVERHEAD, RowDelta},
        },
    },
    engine::inconclusive::{Fallible, inconclusive},
};

/// The bytes of the rows that are read at once: of a whole database, and of its undo log.
pub(crate) const READ_MAX: usize = 128 << 20;
const LOG_MAX: usize = 192 << 20;
/// From this many bytes on, rows are written in bulk, and not through the undo log.
const BULK_MIN: usize = 256 << 10;

impl Store {
    /// How many entries the undo log has, and their bytes.
    pub(crate) async fn log_size(&mut self) -> Fallible<[usize; 2]> {
        self.database.complete_log(&self.tables).await?;
        let sql = format!("SELECT count(*), sum(octet_length(image)) FROM {}", self.database.log());
        let sizes = self.database.connection().texts(&sql).await?.pop().unwrap_or_default();
        Ok(sizes.map(|size| size.parse().unwrap_or(0)))
    }

    /// Makes the present rows the seed, and returns how that has changed.
    pub(crate) async fn adopt_changes(&mut self) -> Fallible<RowDelta> {
        let [entries, bytes] = self.log_size().await?;
        if entries == 0 {
            return Ok(RowDelta::default());
        }
        let (delta, ids) = self.read_log().await?;
        if bytes + entries * ROW_OVERHEAD < BULK_MIN {
            self.shift_in_log(&delta).await?;
            self.compact_log().await?;
        } else {
            self.delete_entries(&ids).await?;
            self.reload_seed(self.relations(&delta)).await?;
        }
        Ok(delta)
    }

    /// The sum of the entries, and their ids as literals.
    async fn read_log(&mut self) -> Fallible<(RowDelta, Vec<String>)> {
        let id = self.database.queries().log_id;
        let sql = format!(
            "SELECT {id}, relation, delta, image FROM {} WHERE relation >= 0",
            self.database.log()
        );
        let mut delta = RowDelta::default();
        let mut ids = Vec::new();
        let mut size = 0;
        let mut is_readable = true;
        let add = |row: Row| {
            let Some((id, table, count, image)) = log_entry(&row, &self.tables) else {
                is_readable = false;
                return false;
            };
            delta.add_row(&table.name, image.into(), count);
            ids.push(format!("'{id}'"));
            size += image.len() + ROW_OVERHEAD;
            size <= LOG_MAX
        };
        self.database.connection().scan(&sql, add).await?;

        if !is_readable {
            return inconclusive(format!(
                "an entry of the undo log cannot be read, so a recorded state would be wrong. Check that nothing else writes to {}",
                self.database.log()
            ));
        }
        if size > LOG_MAX {
            return inconclusive(format!(
                "more than {} MiB of rows were written at once, which a recording cannot restore. Let the setup load them, or record with less data",
                LOG_MAX >> 20
            ));
        }
        Ok((delta, ids))
    }

    /// Every row of the seed. `None` if there are too many.
    pub(crate) async fn read_seed(&mut self) -> Fallible<Option<RowDelta>> {
        // One snapshot, because a background job may write meanwhile.
        self.execute(self.database.queries().begin_snapshot).await?;
        let mut rows = self.read_rows(0..self.tables.len()).await?;
        if let Some(rows) = &mut rows {
            rows.add(&self.read_log().await?.0, -1);
        }
        self.execute("COMMIT").await?;
        Ok(rows)
    }

    /// `None` if there are too many.
    async fn read_rows(
        &mut self,
        relations: impl IntoIterator<Item = usize>,
    ) -> Fallible<Option<RowDelta>> {
        let mut rows = RowDelta::default();
        for table in relations
            .into_iter()
            .map(|relation| &self.tables[relation])
            .filter(|table| !table.is_view)
        {
            let sql = format!(
                "{} LIMIT {}",
                self.database.select_images(table),
                READ_MAX / ROW_OVERHEAD + 1
            );
            let mut size = rows.size();
            let add = |row: Row| {
                for image in row.into_iter().flatten() {
                    size += image.len() + ROW_OVERHEAD;
                    rows.add_row(&table.name, image.into(), 1);
                }
                size <= READ_MAX
            };
            self.database.connection().scan(&sql, add).await?;
            if size > READ_MAX {
                return Ok(None);
            }
        }
        Ok(Some(rows))
    }

    /// Makes the present rows the seed, whatever the undo log says.
    pub(crate) async fn clear_log(&mut self) -> Fallible<()> {
        self.execute(&format!("DELETE FROM {}", self.database.log())).await?;
        self.reload_seed(
            (0..self.tables.len()).filter(|relation| !self.tables[*relation].is_view).collect(),
        )
        .await
    }

    /// Makes the present rows of another store its seed.
    pub(crate) async fn copy_from(&mut self, source: &mut Self) -> Fallible<()> {
        let layout = |table: &Arc<Table>| (table.name.clone(), table.columns.clone());
        if !self.tables.iter().map(layout).eq(source.tables.iter().map(layout)) {
            return inconclusive("its tables differ");
        }
        self.adopt_changes().await?;
        let mut different = Vec::new();
        for relation in 0..self.tables.len() {
            if self.checksum(relation).await? != source.checksum(relation).await? {
                different.push(relation);
            }
        }
        let Some((mut delta, own)) =
            source.read_rows(different.clone()).await?.zip(self.read_rows(different).await?)
        else {
            return inconclusive("it has too many rows to copy");
        };
        delta.add(&own, -1);
        self.shift_seed(&delta, &|_| true).await
    }

    /// Changes the seed. The rows follow with the next restore, at the latest.
    pub(crate) async fn shift_seed(
        &mut self,
        delta: &RowDelta,
        is_ignored: &dyn Fn(&str) -> bool,
    ) -> Fallible<()> {
        if delta.size() < BULK_MIN {
            return self.shift_in_log(delta).await;
        }
        self.restore(is_ignored).await?;
        let relations = self.relations(delta);
        for &relation in &relations {
            let table = Arc::clone(&self.tables[relation]);
            // Deleting first frees the unique keys.
            for is_insert in [false, true] {
                let rows = delta.rows(&table).filter(|(_, count)| (*count > 0) == is_insert);
                let mut images = rows
                    .flat_map(|(image, count)| iter::repeat_n(image, count.unsigned_abs() as usize))
                    .peekable();
                while images.peek().is_some() {
                    let mut size = 0;
                    let batch = Vec::from_iter(iter::from_fn(|| {
                        images
                            .next_if(|_| size < REQUEST_MAX)
                            .inspect(|image| size += image.len() + ROW_OVERHEAD)
                    }));
                    for sql in self.database.write_rows(relation, &table, &batch, is_insert) {
                        self.execute(&sql).await?;
                    }
                }
            }
            self.execute(&format!(
                "DELETE FROM {} WHERE relation = {relation}",
                self.database.log()
            ))
            .await?;
        }
        self.reload_seed(relations).await
    }

    async fn shift_in_log(&mut self, delta: &RowDelta) -> Fallible<()> {
        let mut statements = Vec::new();
        for (relation, table) in self.tables.iter().enumerate() {
            for (image, count) in delta.rows(table) {
                self.shifted.insert(relation);
                statements.extend(self.database.shift_seed(relation, image, count));
            }
        }
        for sql in driver::transaction(&statements) {
            self.execute(&sql).await?;
        }
        Ok(())
    }

    fn relations(&self, delta: &RowDelta) -> BTreeSet<usize> {
        (0..self.tables.len())
            .filter(|relation| delta.rows(&self.tables[*relation]).next().is_some())
            .collect()
    }

    async fn reload_seed(&mut self, relations: BTreeSet<usize>) -> Fallible<()> {
        self.shifted.extend(&relations);
        self.database.reload_seed(&self.tables, &relations).await
    }

    pub(super) async fn checksum(&mut self, relation: usize) -> Fallible<Vec<Row>> {
        let images = self.database.select_images(&self.tables[relation]);
        let hash = self.database.queries().checksum;
        let sql = format!(
            "WITH locklab_rows (image) AS ({images}) SELECT count(*), sum({hash}(image)) FROM locklab_rows"
        );
        self.database.connection().query(&sql).await
    }

    /// Puts the restored rows of a shifted seed into the order that they have at every visit.
    pub(crate) async fn order_rows(&mut self) -> Fallible<()> {
        self.database.order_rows(&self.tables, &mem::take(&mut self.shifted)).await
    }
}

/// The id, the table, the count and the row image of an entry of the undo log.
fn log_entry<'a>(
    row: &'a Row,
    tables: &'a [Arc<Table>],
) -> Option<(&'a str, &'a Table, i64, &'a str)> {
    let [Some(id), Some(relation), Some(count), Some(image)] = &row[..] else { return None };
    Some((id, tables.get(relation.parse::<usize>().ok()?)?, count.parse().ok()?, image))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_needs_a_known_table_a_count_and_an_image() {
        let tables = [Arc::new(Table::with_key("orders", &["id"]))];
        let count = |relation, delta, image: Option<&str>| {
            let row =
                [Some("7"), Some(relation), Some(delta), image].map(|it| it.map(str::to_owned));
            log_entry(&row.into(), &tables).map(|(_, _, count, _)| count)
        };
        assert_eq!(count("0", "-1", Some("(1)")), Some(-1));
        assert_eq!(count("1", "-1", Some("(1)")), None);
        assert_eq!(count("0", "x", Some("(1)")), None);
        assert_eq!(count("0", "-1", None), None);
    }
}

//! A schema that a store had during a recording, and how it is brought back after a migration.

use std::{collections::BTreeSet, sync::Arc};

use crate::{
    app::{
        model::table::Table,
        testbed::database::{driver::Definition, store::Store, undo_rows::RowDelta, views},
    },
    engine::inconclusive::{Fallible, Inconclusive},
};

pub(crate) struct Schema {
    tables: Vec<Arc<Table>>,
    /// Each object and its definition, without those of the undo log.
    objects: BTreeSet<[String; 2]>,
    /// The error matters only if a migration makes the dump necessary.
    dump: Result<Vec<Definition>, String>,
}

impl Schema {
    pub(crate) fn tables(&self) -> &[Arc<Table>] {
        &self.tables
    }

    pub(crate) fn dump_error(&self) -> Option<&String> {
        self.dump.as_ref().err()
    }

    /// Whether it only adds objects that leave the tables of `older` as they were. The states of
    /// that schema then need no rebuild.
    pub(crate) fn extends(&self, older: &Self) -> bool {
        let old_tables = BTreeSet::from_iter(
            older.tables.iter().map(|table| table.quoted.replace(['"', '`'], "")),
        );
        let alters_old_table = |[object, definition]: &[String; 2]| {
            let (kind, name) = object.split_once(' ').unwrap_or_default();
            let (parent, _) = name.rsplit_once('.').unwrap_or_default();
            let owner = match (kind, definition.split_once(" ON ")) {
                ("schema" | "sequence" | "routine" | "value" | "view", _) => return false,
                ("index" | "trigger", Some((_, rest))) => {
                    rest.split(' ').next().unwrap_or_default().to_owned()
                }
                ("index", None) => parent.rsplit_once('.').unwrap_or_default().0.to_owned(),
                ("trigger", None) => format!("{parent}.{definition}"),
                _ => parent.to_owned(),
            };
            let suffix = format!(".{}", owner.replace('"', ""));
            old_tables.iter().any(|table| format!(".{table}").ends_with(&suffix))
        };
        older.tables.iter().all(|table| self.tables.contains(table))
            && self.objects.is_superset(&older.objects)
            && !self.objects.difference(&older.objects).any(alters_old_table)
    }
}

impl Store {
    fn own_objects(&self) -> BTreeSet<[String; 2]> {
        self.schema
            .iter()
            .filter(|[object, _]| !object.contains(".locklab_undo"))
            .cloned()
            .collect()
    }

    pub(crate) fn has_schema(&self, schema: &Schema) -> bool {
        self.tables == schema.tables && self.own_objects() == schema.objects
    }

    pub(crate) async fn save_schema(&mut self) -> Schema {
        let dump = self.database.dump_schema().await.map_err(|Inconclusive { reason, .. }| reason);
        Schema { tables: self.tables.clone(), objects: self.own_objects(), dump }
    }

    /// Lets another session drop the database.
    pub(crate) fn release(&mut self) {
        self.database.release();
    }

    /// Whether a migration has changed a table, or damaged the undo log.
    pub(crate) async fn was_migrated(&mut self) -> Fallible<bool> {
        self.database.reconnect().await?;
        Ok(self.has_changed_schema().await?
            || self.was_log_emptied().await.unwrap_or(true)
            || self.list_tables().await? != self.tables)
    }

    /// A suite that empties every table that it finds also empties the undo log, and the table with
    /// one row beside it. Fails if the log or the connection is gone.
    pub(crate) async fn was_log_emptied(&mut self) -> Fallible<bool> {
        let probe = format!("SELECT 1 FROM {}_canary", self.database.log());
        Ok(self.database.connection().query(&probe).await?.is_empty())
    }

    /// Gives the present tables a new undo log, and makes their rows the seed.
    pub(crate) async fn restart_log(&mut self) -> Fallible<()> {
        self.database.stop_log().await?;
        self.tables = self.list_tables().await?;
        self.shifted.clear();
        self.track(true).await
    }

    /// Replaces every object and every row.
    pub(crate) async fn rebuild(&mut self, schema: &Schema, mut rows: RowDelta) -> Fallible<()> {
        self.database
            .load_schema(schema.dump.as_ref().map_err(|reason| Inconclusive::new(reason.clone()))?)
            .await?;
        // A materialized view counts as a table only once it has been filled.
        self.refresh_views(schema).await?;
        self.restart_log().await?;
        // An extension brings rows of its own.
        rows.add(&self.read_seed().await?.unwrap_or_default(), -1);
        self.shift_seed(&rows, &|_| false).await?;
        self.restore(&|_| false).await?;
        self.refresh_views(schema).await?;
        Ok(())
    }

    async fn refresh_views(&mut self, schema: &Schema) -> Fallible<()> {
        if schema.tables.iter().all(|table| !table.is_view) {
            return Ok(());
        }
        for [view] in self.select(views::IN_ORDER).await? {
            if schema.tables.iter().any(|table| table.quoted == view) {
                self.execute(&format!("REFRESH MATERIALIZED VIEW {view}")).await?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn only_objects_of_new_tables_extend_a_schema() {
        let schema = |objects: &[[&str; 2]]| Schema {
            tables: vec![Arc::new(Table {
                quoted: "shop.\"Order\"".to_owned(),
                ..Table::with_key("Order", &["id"])
            })],
            objects: objects.iter().map(|object| object.map(str::to_owned)).collect(),
            dump: Ok(Vec::new()),
        };
        for object in [
            ["index one", "CREATE UNIQUE INDEX one ON shop.\"Order\" USING btree (id)"],
            ["constraint \"Order\".positive", "CHECK (id > 0)"],
            ["index shop.Order.one.1", "UNIQUE id"],
            ["trigger shop.audit", "Order"],
        ] {
            assert!(!schema(&[object]).extends(&schema(&[])), "{object:?}");
            let [name, definition] = object.map(|text| text.replace("Order", "BackOrder"));
            let extended = schema(&[[&name, &definition]]);
            assert!(
                extended.extends(&schema(&[])) && !schema(&[]).extends(&extended),
                "{object:?}"
            );
        }
    }
}

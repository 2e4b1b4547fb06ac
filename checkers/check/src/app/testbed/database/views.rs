//! Materialized views, which have no undo log. Only a refresh can bring back what one held.

use std::collections::BTreeMap;

use crate::{
    app::{model::table::Row, testbed::database::store::Store},
    engine::inconclusive::Fallible,
};

/// By the name of the view.
pub(crate) type ViewChecksums = BTreeMap<String, Vec<Row>>;

impl Store {
    pub(crate) async fn view_checksums(&mut self) -> Fallible<ViewChecksums> {
        let mut checksums = ViewChecksums::new();
        for relation in self.views().await? {
            checksums.insert(self.tables[relation].name.clone(), self.checksum(relation).await?);
        }
        Ok(checksums)
    }

    /// Refreshes each view that differs from its checksum. Returns those that still do.
    pub(crate) async fn restore_views(&mut self, wanted: &ViewChecksums) -> Fallible<Vec<String>> {
        let mut unrestored = Vec::new();
        for relation in self.views().await? {
            let view = self.tables[relation].clone();
            let Some(checksum) = wanted.get(&view.name) else { continue };
            if self.checksum(relation).await? == *checksum {
                continue;
            }
            self.execute(&format!("REFRESH MATERIALIZED VIEW {}", view.quoted)).await?;
            if self.checksum(relation).await? != *checksum {
                unrestored.push(view.name.clone());
            }
        }
        Ok(unrestored)
    }

    /// The indexes of the views among the tables.
    async fn views(&mut self) -> Fallible<Vec<usize>> {
        if self.tables.iter().all(|table| !table.is_view) {
            return Ok(Vec::new());
        }
        let names = self.select(IN_ORDER).await?;
        let index = |[name]: [String; 1]| self.tables.iter().position(|table| table.quoted == name);
        Ok(names.into_iter().filter_map(index).collect())
    }
}

/// The views in the order of their creation, which is that of their dependencies.
pub(super) const IN_ORDER: &str = "SELECT format('%s.%I', relnamespace::regnamespace, relname) \
    FROM pg_class WHERE relkind = 'm' ORDER BY oid";

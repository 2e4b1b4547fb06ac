//! What the schema says about the names in a statement. All names are in lower case.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Catalog {
    pub tables: BTreeSet<String>,
    /// Views, partitioned tables, tables with policies, and stored routines: their names hide the
    /// tables that they use.
    pub indirect: BTreeSet<String>,
    /// The stored routines that may write.
    pub routines: BTreeSet<String>,
    /// The procedures that may commit. In MySQL, that is each one that writes outside a transaction.
    pub committing: BTreeSet<String>,
    /// The stored routines with several statements that update, delete or lock rows.
    #[serde(default)]
    pub compound: BTreeSet<String>,
    /// The stored routines that send notifications, and the tables whose triggers do.
    #[serde(default)]
    pub notifying: BTreeSet<String>,
    /// The stored routines that do what the undo log would miss, and the tables whose writes call one.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub unlogged: BTreeSet<String>,
    /// The tables with a trigger, a rule, or a constraint or default that calls a stored routine.
    pub triggered: BTreeSet<String>,
    /// The deferrable triggers of each table, quoted for SQL.
    #[serde(default)]
    pub deferred: BTreeMap<String, BTreeSet<String>>,
    /// The unique indexes of each table, as the number and the name of each column: `1:shop,3:sku`.
    #[serde(default)]
    pub unique: BTreeMap<String, BTreeSet<String>>,
    /// The tables whose changes a foreign key may cascade.
    pub cascading: BTreeSet<String>,
    /// The tables that a foreign key connects with each table, in either direction.
    pub neighbours: BTreeMap<String, BTreeSet<String>>,
    /// Whether operations may change the schema, so that catalog queries matter.
    pub is_mutable: bool,
}

impl Catalog {
    /// Adds whatever reaches an unlogged routine. Each definition is a name, and the text that it runs.
    pub(crate) fn add_unlogged_callers(&mut self, definitions: &[[String; 2]]) {
        loop {
            let known = self.unlogged.len();
            for [name, text] in definitions {
                let mut words =
                    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
                if words.any(|word| self.unlogged.contains(&word.to_lowercase())) {
                    self.unlogged.insert(name.to_lowercase());
                }
            }
            if self.unlogged.len() == known {
                return;
            }
        }
    }

    /// Adds a row of a database's catalog query.
    pub(crate) fn add(&mut self, property: &str, name: &str, other: &str) {
        let name = name.to_lowercase();
        match property {
            "indirect" => drop(self.indirect.insert(name)),
            "routine" => drop(self.routines.insert(name)),
            "committing" => drop(self.committing.insert(name)),
            "compound" => drop(self.compound.insert(name)),
            "notifying" => drop(self.notifying.insert(name)),
            "triggered" => drop(self.triggered.insert(name)),
            "deferred" => drop(self.deferred.entry(name).or_default().insert(other.to_owned())),
            "unique" => drop(self.unique.entry(name).or_default().insert(other.to_owned())),
            "cascading" => drop(self.cascading.insert(name)),
            _ => {
                let other = other.to_lowercase();
                self.neighbours.entry(other.clone()).or_default().insert(name.clone());
                self.neighbours.entry(name).or_default().insert(other);
            }
        }
    }
}

//! Tables that are private to one run, so that it leaves none in a database that had none.
//!
//! Statements are written for the shared tables, such as `locklab_products`. A client with private
//! tables sends them with other names, such as `locklab_run_1a2b3c4d_products`.

use std::sync::{
    OnceLock,
    atomic::{AtomicBool, Ordering},
};

use super::tables::Tables;

/// What the names of all shared tables, indexes and constraints begin with.
const SHARED: &str = "locklab_";

/// The names of a run's tables, and whether it uses them.
#[derive(Debug)]
pub(super) struct PrivateTables {
    tables: &'static Tables,
    prefix: String,
    /// Decided at the first connection, and for good: a server may create the shared tables later.
    is_used: OnceLock<bool>,
    /// Whether the tables have existed. They are not created again, because the run drops them.
    have_existed: AtomicBool,
}

impl PrivateTables {
    pub fn new(tables: &'static Tables, run: u32) -> Self {
        let prefix = format!("{SHARED}run_{run:08x}_");
        Self { tables, prefix, is_used: OnceLock::new(), have_existed: AtomicBool::new(false) }
    }

    /// Uses the private tables if another process of the run has created them, or if the shared ones
    /// are absent. `existing` has the names in the database.
    pub fn choose<'a>(&self, mut existing: impl Iterator<Item = &'a str> + Clone) {
        let is_shared = |name| self.tables.tables.iter().any(|table| table.name == name);
        self.is_used.get_or_init(|| {
            existing.clone().any(|name| name.starts_with(&self.prefix)) || !existing.any(is_shared)
        });
    }

    pub fn is_used(&self) -> bool {
        self.is_used.get() == Some(&true)
    }

    pub fn have_existed(&self) -> bool {
        self.have_existed.load(Ordering::SeqCst)
    }

    pub fn set_have_existed(&self) {
        self.have_existed.store(true, Ordering::SeqCst);
    }

    /// `sql` with the private names. An index's name begins with that of its table.
    pub fn rename(&self, sql: &str) -> String {
        let mut parts = sql.split(SHARED);
        let mut renamed = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let mut names = self.tables.tables.iter().map(|it| &it.name).chain(self.tables.checks);
            let is_ours = names.any(|name| part.starts_with(&name[SHARED.len()..]));
            renamed.extend([if is_ours { &self.prefix } else { SHARED }, part]);
        }
        renamed
    }

    /// The statement that drops them.
    pub fn drop_sql(&self) -> String {
        let names: Vec<&str> = self.tables.tables.iter().map(|table| table.name).collect();
        self.rename(&format!("DROP TABLE IF EXISTS {}", names.join(", ")))
    }
}

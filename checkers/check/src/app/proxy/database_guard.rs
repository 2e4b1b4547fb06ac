//! Keeps the user's commands out of the other databases on the server of `--db-server`.
//!
//! It guards against mistakes, such as a fixed name in a dump or in the settings.
//! checkers/docs/check-app-security.md says what it cannot see.

mod references;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, sync::Arc};

use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::sync::SetOnce;

use self::references::{Access, Effect};
use crate::{
    app::model::statement::dialect::Dialect,
    engine::inconclusive::{Fallible, Inconclusive},
};

const FIX: &str = "Take the database's name from DATABASE_URL or DB_NAME, and remove any fixed name \
    from your settings and SQL files. Or omit --db-server, and Locklab starts a server of its own";

/// Lists the server's databases.
pub(crate) type Inventory =
    Box<dyn Fn() -> BoxFuture<'static, Fallible<Vec<String>>> + Send + Sync>;

/// Which databases of one server belong to the check.
pub(crate) struct DatabaseGuard {
    dialect: Dialect,
    /// The one in the URL of `--db-server`.
    url_database: String,
    inventory: Inventory,
    /// Those that Locklab or a command has created, or has tried to.
    owned: Mutex<BTreeSet<String>>,
    foreign: Mutex<BTreeSet<String>>,
    /// The roles that a command has created, or has tried to.
    roles: Mutex<BTreeSet<String>>,
    refusal: SetOnce<String>,
}

/// Why a login or a statement must not reach the server.
#[derive(Debug)]
pub(super) struct Refusal(pub String);

impl DatabaseGuard {
    pub(crate) fn new(dialect: Dialect, url_database: String, inventory: Inventory) -> Self {
        Self {
            dialect,
            url_database,
            inventory,
            owned: Mutex::default(),
            foreign: Mutex::default(),
            roles: Mutex::default(),
            refusal: SetOnce::new(),
        }
    }

    /// Protects every database that exists and is not the check's.
    pub(crate) async fn refresh(&self) -> Fallible<()> {
        let names = (self.inventory)().await?;
        let owned = self.owned();
        *self.foreign.lock() = names.into_iter().filter(|name| !owned.contains(name)).collect();
        Ok(())
    }

    pub(crate) fn owned(&self) -> BTreeSet<String> {
        self.owned.lock().clone()
    }

    pub(crate) fn own(&self, name: &str) {
        self.owned.lock().insert(name.to_owned());
    }

    pub(crate) fn release(&self, name: &str) {
        self.owned.lock().remove(name);
    }

    /// Waits for the first refusal.
    pub(crate) async fn refusal(&self) -> Inconclusive {
        Inconclusive::new(self.refusal.wait().await.clone())
    }

    fn refuse(&self, reason: String) -> Refusal {
        self.refusal.set(reason.clone()).ok();
        Refusal(reason)
    }

    fn is_owned(&self, name: &str) -> bool {
        self.owned.lock().contains(name)
    }

    fn is_foreign(&self, name: &str) -> bool {
        !self.is_owned(name) && self.foreign.lock().iter().any(|other| self.is_same(name, other))
    }

    /// Tools connect to these to look for a database, or to create one.
    fn is_readable(&self, name: &str) -> bool {
        name == self.url_database || self.is_system(name)
    }

    /// Whether the role is the check's own, which it becomes by being created.
    fn claim_role(&self, name: &str, access: Access) -> bool {
        let mut roles = self.roles.lock();
        if access == Access::Create {
            roles.insert(name.to_owned());
        }
        roles.contains(name)
    }

    fn is_system(&self, name: &str) -> bool {
        let system: &[&str] = match self.dialect {
            Dialect::Postgres => &["postgres", "template1"],
            Dialect::Mysql => &["information_schema", "mysql", "performance_schema", "sys"],
        };
        system.iter().any(|other| self.is_same(name, other))
    }

    /// MySQL may be configured to ignore case.
    fn is_same(&self, name: &str, other: &str) -> bool {
        name == other
            || self.dialect == Dialect::Mysql && name.to_lowercase() == other.to_lowercase()
    }
}

/// Checks what one connection sends.
pub(super) struct ConnectionGuard {
    server: Arc<DatabaseGuard>,
    /// For example, "the setup".
    client: &'static str,
    /// Its current database, if that may only be read.
    read_only: Option<String>,
    /// Such a database that its last request began in or passed through.
    last_read_only: Option<String>,
}

impl ConnectionGuard {
    pub(super) fn new(server: Arc<DatabaseGuard>, client: &'static str) -> Self {
        Self { server, client, read_only: None, last_read_only: None }
    }

    pub(super) fn is_read_only(&self) -> bool {
        self.read_only.is_some()
    }

    /// Checks a login, or a change of the current database.
    pub(super) async fn enter(&mut self, name: &str) -> Result<(), Refusal> {
        self.last_read_only.clone_from(&self.read_only);
        self.admit(name, Access::Use).await
    }

    /// Checks one or more statements. Returns whether the server must run them in read-only mode,
    /// because a query may call a function that writes.
    pub(super) async fn check(&mut self, sql: &str) -> Result<bool, Refusal> {
        self.last_read_only.clone_from(&self.read_only);
        let mut needs_writes = false;
        for statement in references::of(sql, self.server.dialect) {
            let is_own_role =
                statement.role.is_some_and(|(name, access)| self.server.claim_role(&name, access));
            let writes = statement.effect == Effect::Write && !is_own_role;
            if let Some(name) = self.read_only.as_ref().filter(|_| writes) {
                return Err(self.refuse(name, Access::Write));
            }
            for (name, access) in &statement.databases {
                self.admit(name, *access).await?;
            }
            needs_writes |= statement.effect != Effect::Read;
        }
        Ok(self.is_read_only() && !needs_writes)
    }

    /// Notes that the server has rejected the last request, so its `USE` may not have run.
    pub(super) fn record_error(&mut self, is_read_only_violation: bool) {
        self.read_only = self.read_only.take().or(self.last_read_only.take());
        if let Some(name) = self.read_only.as_ref().filter(|_| is_read_only_violation) {
            self.refuse(name, Access::Write);
        }
    }

    async fn admit(&mut self, name: &str, access: Access) -> Result<(), Refusal> {
        let server = &self.server;
        let is_known = name.is_empty() || server.is_owned(name) || server.is_foreign(name);
        // Another client of the server may have created it since the check began.
        if !is_known && !matches!(access, Access::Read | Access::Write) {
            server.refresh().await.map_err(|Inconclusive { reason, .. }| server.refuse(reason))?;
        }
        match (access, server.is_foreign(name)) {
            (Access::Create | Access::Replace, false) => server.own(name),
            (Access::Use, false) => self.read_only = None,
            // The server does not create a database that exists.
            (_, false) | (Access::Create, true) => {}
            (Access::Read, true) if server.is_readable(name) => {}
            // `mysqldump --routines` locks `mysql.proc`.
            (Access::Lock, true) if server.is_system(name) => {}
            (Access::Use, true) if server.is_readable(name) => {
                self.read_only = Some(name.to_owned());
                self.last_read_only.clone_from(&self.read_only);
            }
            (_, true) => return Err(self.refuse(name, access)),
        }
        Ok(())
    }

    fn refuse(&self, name: &str, access: Access) -> Refusal {
        self.server.refuse(format!(
            "{} tried to {access} the database `{name}` on the server of --db-server. Locklab \
             refused that, because the check did not create this database. {FIX}",
            self.client
        ))
    }
}

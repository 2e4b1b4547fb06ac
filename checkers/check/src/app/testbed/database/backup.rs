//! Copies the check's databases on the user's server, whose files Locklab cannot copy. The copies are
//! databases of the check too, and are dropped with the others.

mod mysql;
mod postgres;

use std::collections::BTreeSet;

use super::{connection::Connection, external::ExternalServer};
use crate::{
    app::model::{login::Login, statement::dialect::Dialect},
    engine::inconclusive::Fallible,
};

pub(crate) struct Backup {
    /// The login of the setup, with the names of its databases.
    login: Login,
    /// The databases that hold the backup.
    holders: BTreeSet<String>,
    contents: Contents,
}

enum Contents {
    Postgres(Vec<postgres::Template>),
    Mysql(mysql::Dump),
}

impl ExternalServer {
    /// Copies the database of `login`, and those that the setup has created beside it.
    pub(crate) async fn back_up(&self, login: &Login) -> Fallible<Backup> {
        let mut holders = BTreeSet::new();
        let mut new_holder = || {
            let name = self.new_name();
            holders.insert(name.clone());
            name
        };
        let mut connection = self.open_for_copying().await?;
        let contents = match self.dialect {
            Dialect::Postgres => {
                Contents::Postgres(postgres::back_up(&mut connection, login, new_holder).await?)
            }
            Dialect::Mysql => {
                Contents::Mysql(mysql::back_up(&mut connection, login, new_holder()).await?)
            }
        };
        Ok(Backup { login: login.clone(), holders, contents })
    }

    /// Creates the databases of a backup, which must not exist. The main one gets this `name`.
    pub(crate) async fn restore(&self, backup: &Backup, name: &str) -> Fallible<Login> {
        let Login { database: main, created, .. } = &backup.login;
        created.iter().map(String::as_str).chain([name]).for_each(|name| self.guard.own(name));
        let mut connection = self.open_for_copying().await?;
        match &backup.contents {
            Contents::Postgres(templates) => {
                postgres::restore(&mut connection, templates, main, name).await?;
            }
            Contents::Mysql(dump) => {
                self.guard.own(&format!("{name}_undo"));
                mysql::restore(&mut connection, dump, main, name).await?;
            }
        }
        Ok(Login { database: name.to_owned(), ..backup.login.clone() })
    }

    /// Drops every database of the check that does not hold this backup.
    pub(crate) async fn drop_all_but(&self, backup: &Backup) -> Fallible<()> {
        for name in self.guard.owned().difference(&backup.holders) {
            self.drop_one(name).await?;
        }
        Ok(())
    }

    async fn open_for_copying(&self) -> Fallible<Connection> {
        match self.dialect {
            Dialect::Postgres => self.open().await,
            Dialect::Mysql => {
                super::mysql::connect(&self.login.url("mysql", self.address, "")).await
            }
        }
    }
}

//! Saves what the setup has stored, and brings it back, so that the setup runs only once.

use std::rc::Rc;

use tokio::time::Instant;

use crate::{
    app::{
        model::{ids::Slot, statement::dialect::Dialect},
        testbed::{
            database::{server::Server, templates::Templates},
            seed::{RedisContents, Seed, SeedCache},
            servers::Testbed,
        },
        waits,
    },
    engine::inconclusive::{Fallible, inconclusive},
};

impl Testbed<'_> {
    pub(super) async fn save_seed(&mut self, cache: Option<&SeedCache>) -> Fallible<()> {
        let mut contents = RedisContents::default();
        if let Some(redis) = &mut self.redis {
            contents.keys = redis.dump().await?;
            contents.functions = redis.dump_functions().await;
        }
        if let Some(server) = self.server.take() {
            self.seed = Some(Rc::new(Seed::save(server, contents, cache).await?));
            return self.restart_server().await;
        }
        let mut seed = Seed::without_server(contents);
        if let Some(server) = &self.context.external {
            seed.set_backup(server.back_up(&self.commands.environment.login).await);
        }
        self.seed = Some(Rc::new(seed));
        Ok(())
    }

    /// Whether it still has the undo log, although that has turned out not to suffice.
    pub(crate) fn needs_copies(&self) -> bool {
        self.has_undo_log && self.context.copy_reason().is_some()
    }

    /// Returns to the end of the setup. From then on, each run gets a copy of the database. The
    /// proxies and the passwords stay, because the setup may have stored them.
    pub(crate) async fn switch_to_copies(&mut self) -> Fallible<()> {
        let reason = self.context.copy_reason().unwrap_or_default();
        self.context.notify_once(&format!(
            "Starting over, with a fresh copy of the database for each run: {reason}."
        ));
        self.gate().end_run();
        self.kill(&Slot::ALL).await;
        self.await_closed_connections(&Slot::ALL, Instant::now() + waits::DISCONNECT).await?;
        // These sessions end with their database, which the run may have left unusable.
        self.gate().take_closed();
        self.gate().recover();
        self.gate().set_rewrite(None);
        self.commands.hooks = None;
        self.sequence_targets.clear();
        self.has_undo_log = false;
        self.is_used = false;

        self.restart_server().await?;
        if let Some((redis, seed)) = self.redis.as_mut().zip(self.seed.as_ref()) {
            redis.load(&seed.redis.keys).await?;
        }
        self.context.files.borrow_mut().begin_run(Some(&self.files_after_setup))?;
        self.start_application().await
    }

    /// Replaces the database with a copy of the seed.
    pub(super) async fn restart_server(&mut self) -> Fallible<()> {
        let Some(seed) = self.seed.clone() else {
            return inconclusive("there is no copy of the seed");
        };
        self.stores.clear();
        if let Some(server) = &self.context.external {
            let backup = seed.backup()?;
            let name = &self.commands.environment.login.database;
            // A run may create databases too. Those of other jobs are still in use.
            if self.context.project.jobs == 1 || self.has_named_databases() {
                server.drop_all_but(backup).await?;
            } else {
                server.drop_database(name).await?;
            }
            return server.restore(backup, name).await.map(drop);
        }

        // Copying a template database is faster than starting a server.
        let dialect = self.commands.project.db.dialect();
        let had_templates = self.templates.is_some();
        if let Some(templates) = &mut self.templates
            && templates.restore().await.unwrap_or(false)
        {
            return Ok(());
        }

        self.templates = None;
        self.server = None;
        let server = Server::start_from(dialect, &seed.database()).await?;
        let address = server.process.address();
        self.use_server(server);

        // Templates that have failed once would fail in every run.
        self.may_use_templates &= !had_templates;
        let needs_templates = dialect == Dialect::Postgres && !self.has_undo_log;
        if needs_templates && self.may_use_templates {
            self.templates =
                Templates::create(&self.commands.environment.login, address).await.ok();
        }
        Ok(())
    }
}

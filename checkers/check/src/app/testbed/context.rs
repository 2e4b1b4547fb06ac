//! What every part of one check shares.

use std::{
    cell::{Cell, OnceCell, RefCell},
    collections::BTreeSet,
    net::SocketAddr,
};

use tokio::time::{self, Duration, Instant};

use crate::{
    app::{
        project::settings::Project,
        proxy::{redis_port::RedisRouter, socket_owner::Gates},
        testbed::{database::external::ExternalServer, files::Files, hooks::Hooks},
    },
    engine::inconclusive::{Fallible, inconclusive},
};

pub(crate) struct Context<'a> {
    pub project: &'a Project,
    /// The server of `--db-server`.
    pub external: Option<ExternalServer>,
    /// The value of `APP_URL` for every command, if there is a recording.
    pub public_address: Option<SocketAddr>,
    /// The folders of `files`.
    pub files: RefCell<Files>,
    pub gates: Gates,
    pub redis_router: RedisRouter,
    hooks: OnceCell<Option<Hooks>>,
    progress: &'a dyn Fn(String),
    notice: &'a dyn Fn(&str),
    /// Why the seed is restored from a copy of the server, and not through the undo log.
    copy_reason: RefCell<Option<String>>,
    /// When `--time` is up.
    deadline: Cell<Option<Instant>>,
    /// The two parts of the progress line.
    step: RefCell<String>,
    status: RefCell<String>,
    notified: RefCell<BTreeSet<String>>,
}

impl<'a> Context<'a> {
    pub(crate) fn new(
        project: &'a Project,
        progress: &'a dyn Fn(String),
        notice: &'a dyn Fn(&str),
    ) -> Self {
        Self {
            project,
            external: None,
            public_address: None,
            files: RefCell::default(),
            gates: Gates::default(),
            redis_router: RedisRouter::default(),
            hooks: OnceCell::new(),
            progress,
            notice,
            copy_reason: RefCell::default(),
            deadline: Cell::default(),
            step: RefCell::default(),
            status: RefCell::default(),
            notified: RefCell::default(),
        }
    }

    /// Installs them on the first call. They need `/proc`, to find the sender of a statement.
    pub(crate) fn hooks(&self) -> Option<&Hooks> {
        let install = || {
            let installed =
                (self.project.has_hooks && cfg!(target_os = "linux")).then(Hooks::install)?;
            let warn = |error| {
                self.notify(&format!("Findings may lack source lines, because the hooks cannot be installed: {error}. Set TMPDIR to another folder."));
            };
            installed.map_err(warn).ok()
        };
        self.hooks.get_or_init(install).as_ref()
    }

    /// Prints a line that stays, unlike the progress.
    pub(crate) fn notify(&self, text: &str) {
        (self.notice)(&self.project.secrets.mask_message(text));
    }

    pub(crate) fn notify_once(&self, text: &str) {
        if self.notified.borrow_mut().insert(text.to_owned()) {
            self.notify(text);
        }
    }

    pub(crate) fn progress(&self, step: impl Into<String>) {
        self.step.replace(step.into());
        self.show_progress();
    }

    pub(crate) fn set_status(&self, status: String) {
        self.status.replace(status);
        self.show_progress();
    }

    fn show_progress(&self) {
        let line = format!("{}{}", self.step.borrow(), self.status.borrow());
        (self.progress)(self.project.secrets.mask_variables(&line));
    }

    /// Starts the time of `--time`, unless the check has started over.
    pub(crate) fn start_clock(&self) {
        self.deadline
            .set(self.deadline.get().or_else(|| Some(Instant::now() + self.project.time?)));
    }

    pub(crate) fn restart_clock(&self) {
        self.deadline.take();
        self.start_clock();
    }

    /// Runs a start-up, which does not count towards `--time`.
    pub(crate) async fn off_the_clock<T>(&self, work: impl Future<Output = T>) -> T {
        let started = Instant::now();
        let result = work.await;
        self.extend_time(started.elapsed());
        result
    }

    pub(crate) fn extend_time(&self, extra: Duration) {
        self.deadline.set(self.deadline().map(|deadline| deadline + extra));
    }

    pub(crate) fn deadline(&self) -> Option<Instant> {
        self.deadline.get()
    }

    pub(crate) fn is_time_up(&self) -> bool {
        self.deadline().is_some_and(|deadline| deadline <= Instant::now())
    }

    /// `None` if the time is up first.
    pub(crate) async fn within_time<T>(&self, work: impl Future<Output = T>) -> Option<T> {
        match self.deadline() {
            _ if self.is_time_up() => None,
            Some(deadline) => time::timeout_at(deadline, work).await.ok(),
            None => Some(work.await),
        }
    }

    pub(crate) fn copy_reason(&self) -> Option<String> {
        self.copy_reason.borrow().clone()
    }

    /// Makes the check start over, and restore from a copy, unless there is a recording,
    /// whose checkpoints need the undo log.
    pub(crate) fn require_copy<T>(&self, reason: impl Into<String>) -> Fallible<T> {
        let reason = reason.into();
        if self.project.recording.is_some() {
            return inconclusive(format!(
                "a recording cannot restore the database, because {reason}. Check this operation without --record"
            ));
        }
        self.copy_reason.replace(Some(reason.clone()));
        inconclusive(reason)
    }
}

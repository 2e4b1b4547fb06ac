//! Work that an application does outside of a request. It is waited for, or else there is no verdict.

use std::collections::BTreeSet;

use tokio::time::{Duration, Instant};

use crate::{
    app::{
        model::{
            history::History,
            statement::{
                parsed::{Label, is_redis_update},
                sql_facts::Kind,
            },
        },
        project::ignored_data::Ignored,
        proxy::idle_log::IdleStatement,
        testbed::servers::Testbed,
        waits,
    },
    engine::{
        inconclusive::{Fallible, inconclusive},
        redis_command,
    },
};

#[derive(Debug, Clone, Default)]
pub(crate) struct Background {
    /// Whether the application writes after its response.
    lingers: bool,
    /// The label of each operation's background work that is one statement, and thus needs no schedule.
    atomic: BTreeSet<Label>,
    /// Whether the last check failed for a write that a longer wait might cover.
    pub was_late: bool,
    /// The tables that have had such a write.
    written_late: BTreeSet<String>,
    /// In a recording, those that have had one after the longer wait too. They are not compared.
    pub late_tables: BTreeSet<String>,
}

impl Background {
    /// Learns what the applications repeat on their own, after a watched run. Returns how long
    /// they went on after their response.
    pub(crate) fn learn(
        &mut self,
        testbed: &Testbed<'_>,
        ignored: &Ignored,
        run: &History,
    ) -> Fallible<Duration> {
        let goes_on = |it: &IdleStatement| {
            it.is_periodic()
                && Instant::now() - it.last_at
                    <= 2 * it.period.unwrap_or_default() + waits::LINGER_MARGIN
        };
        let periodic = {
            let log = &testbed.gate().borrow().application_idle.0;
            log.iter().filter(|(_, it)| goes_on(it)).map(|(label, _)| *label).collect()
        };
        testbed.gate().add_background(&periodic);
        let delay = {
            let traffic = testbed.gate().borrow();
            let log = &traffic.application_idle.0;
            let late: Vec<_> =
                log.iter().filter(|(label, _)| !traffic.background.contains(label)).collect();
            if let [(label, _)] = late[..] {
                self.atomic.insert(*label);
            }
            let sets_key = |idle: &IdleStatement| {
                idle.statement
                    .commands
                    .iter()
                    .any(|(name, _)| is_redis_update(name) || redis_command::is_delete(name))
            };
            let writes =
                late.iter().filter(|(_, it)| is_compared_write(it, ignored) || sets_key(it));
            let delays = writes.flat_map(|(_, it)| &it.sent_at).filter_map(|(slot, at)| {
                Some(at.saturating_duration_since(run.endings.get(&slot.role())?.at?))
            });
            delays.max()
        };
        self.lingers |= delay.is_some();
        self.reject_consumer(testbed, ignored)?;
        testbed.gate().forget_idle_statements();
        Ok(delay.map_or(Duration::ZERO, |it| it.mul_f64(1.1) + waits::LINGER_MARGIN))
    }

    pub(crate) fn extend(&mut self, other: &Self) {
        self.lingers |= other.lingers;
        self.atomic.extend(&other.atomic);
        self.late_tables.extend(other.late_tables.iter().cloned());
    }

    /// Fails if work has escaped the schedules since the last call.
    pub(crate) fn check(&mut self, testbed: &Testbed<'_>, ignored: &Ignored) -> Fallible<()> {
        self.reject_consumer(testbed, ignored)?;
        let late = {
            let traffic = testbed.gate().borrow();
            let log = traffic
                .application_idle
                .0
                .iter()
                .filter(|(label, _)| !traffic.background.contains(label));
            let is_atomic = log.clone().all(|(label, _)| self.atomic.contains(label));
            let late = log
                .filter(|(_, it)| !is_atomic && it.results > 0 && is_compared_write(it, ignored));
            late.map(|(_, it)| it.statement.clone()).collect::<Vec<_>>()
        };
        testbed.gate().forget_idle_statements();
        let Some(statement) = late.first().map(|first| &first.text) else { return Ok(()) };
        let tables: BTreeSet<String> = late.iter().filter_map(|it| it.target.clone()).collect();
        if testbed.context.project.recording.is_some() && !self.written_late.is_empty() {
            self.late_tables.extend(&tables | &self.written_late);
        }
        self.written_late.extend(tables);
        self.was_late = true;
        inconclusive(format!(
            "the application ran `{statement}` after its operation had ended, so the result would \
             depend on timing. If a queue runs that work, pass the queue's worker with --worker. If \
             it does not matter, pass --ignore with its table"
        ))
    }

    fn reject_consumer(&self, testbed: &Testbed<'_>, ignored: &Ignored) -> Fallible<()> {
        let traffic = testbed.gate().borrow();
        let log = &traffic.application_idle.0;
        let is_poll = |label: &Label| traffic.background.contains(label);
        let has_late_work = self.lingers
            || log.iter().any(|(label, it)| !is_poll(label) && it.has_changed_something());
        let has_found_job = |it: &IdleStatement| {
            it.has_been_empty && it.results > 0 && (it.statement.may_change() || has_late_work)
        };
        // Such a write may arrive in the state of another request, which lacks its row.
        let late_tables = ignored.background();
        let is_late_write = |it: &IdleStatement| {
            it.statement.target.as_ref().is_some_and(|it| late_tables.contains(it))
        };
        match log
            .iter()
            .find(|(label, it)| is_poll(label) && !is_late_write(it) && has_found_job(it))
        {
            Some((_, poll)) => inconclusive(format!(
                "the application takes jobs from a queue in the background, with `{}`, so the result \
                 would depend on timing. Pass the command that runs those jobs with --worker. If \
                 that is the command of --serve, pass it to both",
                poll.statement.text
            )),
            None => Ok(()),
        }
    }
}

fn is_compared_write(idle: &IdleStatement, ignored: &Ignored) -> bool {
    let statement = &idle.statement;
    match statement.kind {
        Kind::Write => {
            statement.may_change()
                && !statement.target.as_ref().is_some_and(|it| ignored.has_word(it))
        }
        _ => statement.call_name().is_some_and(|name| !ignored.has(name)),
    }
}

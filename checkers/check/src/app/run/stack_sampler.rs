//! Asks the sender of each held statement for its stacks.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use nix::unistd::Pid;
use tokio::time::{self, Instant};

use crate::{
    app::{
        model::{stack::Sample, step::StepIndex},
        proxy::socket_owner,
        testbed::hooks::Hooks,
        waits,
    },
    engine::process_group::Process,
};

const SAMPLES_MAX: usize = 500;
/// A process that is found asleep this often in a row will not answer before its driver returns.
const ASLEEP_MIN: usize = 3;

#[derive(Debug, Default)]
pub(crate) struct StackSampler {
    samples: Vec<Sample>,
    /// The process behind each port, if it can be sampled.
    senders: BTreeMap<u16, Option<Pid>>,
    /// The steps at which each process has not answered yet.
    pending: BTreeMap<Pid, Vec<StepIndex>>,
    spent: Duration,
}

impl StackSampler {
    /// One of `programs` has sent the step from this port. Returns how long it took.
    pub(super) async fn sample(
        &mut self,
        hooks: &Hooks,
        programs: &[&Process],
        port: u16,
        step: StepIndex,
    ) -> Duration {
        let started = Instant::now();
        if self.samples.len() < SAMPLES_MAX
            && self.spent < waits::SAMPLING
            && let Some(sender) =
                *self.senders.entry(port).or_insert_with(|| sender(programs, port))
            && !self.request(hooks, programs, sender, Some(step)).await
        {
            self.pending.entry(sender).or_default().push(step);
        }
        self.spent += started.elapsed();
        started.elapsed()
    }

    /// Adds a sample of each idle process among `programs`, which shows its background threads.
    pub(crate) async fn finish(mut self, hooks: &Hooks, programs: &[&Process]) -> Vec<Sample> {
        for sender in BTreeSet::from_iter(self.senders.values().flatten().copied()) {
            self.take_late_answer(hooks, sender);
            let program = programs.iter().find(|program| program.ids().contains(&sender.as_raw()));
            if let Some(program) = program.filter(|_| Hooks::is_handled(sender)) {
                self.request(hooks, &[program], sender, None).await;
            }
        }
        self.samples
    }

    /// Returns whether the process has answered.
    async fn request(
        &mut self,
        hooks: &Hooks,
        programs: &[&Process],
        process: Pid,
        step: Option<StepIndex>,
    ) -> bool {
        let is_asleep = || programs.iter().all(|program| program.is_asleep());
        let deadline = Instant::now() + waits::BEFORE_SAMPLE;
        while !is_asleep() && Instant::now() < deadline {
            time::sleep(waits::FIRST_TICK).await;
        }
        self.take_late_answer(hooks, process);
        Hooks::request_dump(process);
        let deadline = Instant::now() + waits::SAMPLE;
        let mut asleep = 0;
        while asleep < ASLEEP_MIN && Instant::now() < deadline {
            time::sleep(waits::FIRST_TICK).await;
            asleep = if is_asleep() { asleep + 1 } else { 0 };
            if let Some(dump) = hooks.take_dump(process) {
                self.pending.remove(&process);
                self.samples.push(Sample { process: process.as_raw(), step, dump });
                return true;
            }
        }
        false
    }

    /// A driver in C defers the handler until it returns. By then, other threads have moved on.
    /// So have all calls of a Node process that answers late.
    fn take_late_answer(&mut self, hooks: &Hooks, process: Pid) {
        let Some(mut dump) = hooks.take_dump(process) else { return };
        dump.stacks.truncate(usize::from(!dump.has_async_calls()));
        for step in self.pending.remove(&process).unwrap_or_default() {
            self.samples.push(Sample {
                process: process.as_raw(),
                step: Some(step),
                dump: dump.clone(),
            });
        }
    }
}

/// `None` if it has no handler, or if a fork has left the socket in several processes.
fn sender(programs: &[&Process], port: u16) -> Option<Pid> {
    let leaders = programs.iter().filter_map(|program| program.ids().first().copied());
    let mut owners = leaders
        .flat_map(|leader| socket_owner::owners(leader, port))
        .filter(|owner| Hooks::is_handled(*owner));
    owners.next().filter(|_| owners.next().is_none())
}

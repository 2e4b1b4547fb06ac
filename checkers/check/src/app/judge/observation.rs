//! Reads from the steps and the output of a run how each operation fared.

use std::{
    collections::{BTreeMap, BTreeSet},
    slice,
};

use serde_json::{Map, Value};

use crate::{
    app::{
        judge::{
            comparison::{
                key_records,
                record::{self, Record, Source},
            },
            contention,
            generated::{self, Generated},
            outcome::{Outcome, Run, UnhandledError},
            queue_keys,
            refusal::{self, Refusals},
            side_effects, stack_trace,
            success::{self, Success},
            worker_names::WorkerNames,
        },
        model::{
            exit::Exit,
            history::{Ending, FinalState, History},
            ids::{Role, Slot},
            plan::Plan,
            rpc,
            statement::{
                parsed::MESSAGE_COMMANDS,
                reply::{Conflict, Reply},
                sql_facts::Kind,
            },
            step::{Step, StepIndex},
        },
        project::{ignored_data::Ignored, operation_pair::OperationPair},
    },
    engine::redis_command,
};

/// The signals by which a program crashes: ILL, TRAP, ABRT, BUS, FPE and SEGV. A shell adds 128.
const CRASH_SIGNALS: [i32; 6] = [4, 5, 6, 7, 8, 11];

/// Derives outcomes, with what the serial runs of a pair have taught.
#[derive(Clone)]
pub(crate) struct Observer {
    pub ignored: Ignored,
    /// Which responses of A and of B are successes.
    successes: [Success; 2],
    refusals: [Refusals; 2],
    pub generated: Generated,
    pub worker_names: WorkerNames,
    /// The Redis keys that every serial run reads.
    read_keys: BTreeSet<Vec<u8>>,
}

impl Observer {
    pub(crate) fn new(operations: &OperationPair<'_>, ignored: &Ignored, serial: &[Run]) -> Self {
        let successes = Role::OPERATIONS.map(|role| {
            let roles =
                if operations.has_one_operation() { &Role::OPERATIONS[..] } else { &[role] };
            Success::learn(operations.get(role), roles, serial, ignored)
        });

        let generated = Generated::learn(&Vec::from_iter(serial));
        let samples = Role::OPERATIONS.map(|role| {
            let success = &successes[usize::from(role == Role::B)];
            let mut runs = Vec::from_iter(serial.iter().filter(|run| {
                success::only_response(run, role).is_some() && success.is_met(run, role)
            }));
            runs.sort_by_key(|run| run.plan.order.first() != Some(&role));
            Vec::from_iter(
                runs.into_iter().map(|run| refusal::behavior(run, role, ignored, &generated)),
            )
        });
        let refusals = Role::OPERATIONS.map(|role| {
            let [own, other] =
                [role, role.other()].map(|it| &samples[usize::from(it == Role::B)][..]);
            let twins = if operations.has_one_operation() { other } else { &[] };
            Refusals::learn(operations.get(role), &[own, twins].concat())
        });
        Self {
            ignored: ignored.clone(),
            successes,
            refusals,
            generated,
            worker_names: WorkerNames::default(),
            read_keys: queue_keys::read_keys(serial),
        }
    }

    /// The orders that must run again, because a word of their only run decides an outcome, and may
    /// be random.
    pub(crate) fn orders_to_repeat(&self, serial: &[Run]) -> Vec<Plan> {
        let has_error = |run: &Run| {
            run.exchanges.iter().any(|it| rpc::internal_error(&it.body, &|_| false).is_some())
        };
        let depends_on_words = self.refusals.iter().any(|it| it.depends_on_words);
        let is_unproven = |run: &&Run| {
            self.generated.has_unproven_name(run)
                || (depends_on_words || has_error(run)) && self.generated.has_unproven_text(run)
        };
        let single = serial.iter().filter(|run| !generated::is_repeated(run, serial.iter()));
        single.filter(is_unproven).map(|run| run.plan.clone()).collect()
    }

    pub(super) fn success(&self, role: Role) -> &Success {
        &self.successes[usize::from(role == Role::B)]
    }

    fn has_succeeded(&self, run: &History, role: Role) -> bool {
        let refusals = |role: Role| &self.refusals[usize::from(role == Role::B)];
        let has_worked = |role: Role| {
            self.success(role).is_met(run, role)
                && !refusals(role).is_refused(run, role, &self.ignored, &self.generated)
        };
        let says_no = |role: Role| refusals(role).has_refusal_reply(run, role, &self.generated);
        // If both give the reply of the second one, it may only be a count that both have raised.
        has_worked(role) && (!says_no(role) || says_no(role.other()))
    }

    pub(crate) fn observe(&self, history: History) -> Run {
        let mut run = Run { history, outcome: Outcome::default() };
        self.update(&mut run);
        run
    }

    /// Derives the outcome of a run again, after more has been learned.
    pub(crate) fn update(&self, run: &mut Run) {
        let ignored = &self.ignored;
        let FinalState { clock, changes, calls, violation, keys, expired_keys, .. } = &run.state;
        let data = Vec::from_iter(queue_keys::other_changes(run, &self.read_keys));
        let members = Vec::from_iter(run.steps.iter().flat_map(Step::random_members));
        let key_records = data.iter().flat_map(|it| key_records::of(it, &members)).collect();
        // Without a queue, every key is compared, and only a published message is not.
        let compares_all_keys = run.state.key_changes.is_some() && run.state.queue_keys.is_empty();
        let is_compared = |step: &Step| {
            let is_data =
                compares_all_keys || data.iter().any(|it| step.statement.keys.contains(&it.key.1));
            let publishes =
                step.statement.commands.iter().any(|(name, _)| name.ends_with("PUBLISH"));
            step.statement.kind == Kind::Redis && is_data && !publishes
        };

        let mut outcome = Outcome {
            clock: *clock,
            records: [
                record::of_rows(changes, ignored),
                record::of_calls(calls, ignored),
                key_records,
            ]
            .concat(),
            keys: keys
                .iter()
                .map(|(key, value)| (key.clone(), record::normalized(value)))
                .collect(),
            violation: violation.clone(),
            messages: run
                .steps
                .iter()
                .filter(|step| !is_compared(step))
                .filter_map(|step| message(run, step))
                .collect(),
            random_members: members.iter().map(|it| (*it).to_owned()).collect(),
            has_expired_lease: has_shared_lease(run, expired_keys),

            ..Outcome::default()
        };
        self.generated.mask_names(&mut outcome.records);
        for (&role, ending) in &run.endings {
            if self.has_succeeded(run, role) {
                outcome.succeeded.insert(role);
                outcome.records.push(reply(run, role, ending));
            } else {
                let status =
                    run.exchanges_of(role).next_back().and_then(|exchange| exchange.status);
                outcome.refusals.insert(role, (status, ending.exit));
            }
            if contention::has_skipped_turn(run, role) {
                outcome.skipped.insert(role);
            }
            if run.steps_of(role).any(Step::may_report_conflict) {
                outcome.contended.insert(role);
            }
            let in_body = || {
                (!outcome.succeeded.contains(&role))
                    .then(|| error_in_body(run, role, &self.generated))?
            };
            if let Some(error) = unhandled_error(run, role, ending).or_else(in_body) {
                if contention::has_given_up_waiting(run, role) {
                    outcome.timed_out.insert(role);
                } else {
                    outcome.errors.insert(role, error);
                }
            }
        }
        let records = outcome.records.iter_mut().map(|record| &mut record.fields);
        records
            .chain(outcome.keys.values_mut())
            .for_each(|value| record::erase_ports(value, &run.state.ports));
        self.worker_names.rename(&mut outcome.records);
        let uncompared = (0..run.steps.len()).map(StepIndex);
        let uncompared = Vec::from_iter(uncompared.filter(|it| !is_compared(&run.steps[*it])));
        run.outcome = outcome;
        run.outcome.side_effects = uncompared
            .into_iter()
            .filter_map(|step| side_effects::of(run, step, ignored))
            .collect();
        run.outcome.has_deadlock = run.conflicts().contains(&Conflict::Deadlock);
    }
}

/// A step as a record, if its effect shows in neither the rows, the outside calls nor the keys.
fn message(run: &Run, step: &Step) -> Option<Record> {
    let statement = &step.statement;
    let (name, values): (String, &[String]) = match statement.kind {
        _ if step.is_poll || step.reply.is_error() => return None,
        Kind::Call if step.reply == Reply::Done => {
            (statement.call_name()?.to_owned(), slice::from_ref(&statement.text))
        }
        Kind::Redis => {
            let is_message = |name: &str| match step.slot.is_worker() {
                // A worker's library keeps its books with the other commands, at its own pace.
                true => name.ends_with("PUBLISH"),
                false => {
                    MESSAGE_COMMANDS.contains(&name)
                        || redis_command::is_script(name) && !step.reply.is_empty()
                }
            };
            let (name, _) = statement.commands.iter().find(|(name, _)| is_message(name))?;
            // The arguments of a script are mostly tokens.
            match statement.is_script() {
                true => ("a Redis script".to_owned(), &[]),
                false => (name.clone(), &statement.clauses.values),
            }
        }
        _ if run.is_rolled_back(step) => return None,
        _ if statement.facts.notifies => ("NOTIFY".to_owned(), &statement.clauses.values),
        _ if statement.may_notify && !step.is_void_write() => ("NOTIFY".to_owned(), &[]),
        _ => return None,
    };
    let values = values.iter().map(|value| record::parse(value)).collect();
    Some(Record::new(Source::Call, &name, Map::from_iter([("values".to_owned(), values)])))
}

/// The response to an operation's last request, or else its standard output.
fn reply(run: &Run, role: Role, ending: &Ending) -> Record {
    let mut fields = Map::new();
    let body = match run.exchanges_of(role).next_back() {
        Some(exchange) => {
            fields.insert(
                "status".to_owned(),
                Value::String(exchange.status.unwrap_or_default().to_string()),
            );
            fields.extend(
                exchange.location.as_deref().map(|it| ("location".to_owned(), record::parse(it))),
            );
            String::from_utf8_lossy(&exchange.body).into_owned()
        }
        None => ending.stdout.clone(),
    };
    fields.insert("body".to_owned(), record::parse(body.trim()));
    Record::new(Source::Reply, role.letter(), fields)
}

fn unhandled_error(run: &Run, role: Role, ending: &Ending) -> Option<UnhandledError> {
    if run.exchanges_of(role).any(|it| it.status == Some(500)) {
        return Some(UnhandledError::ServerError);
    }
    if run.exchanges_of(role).any(|it| it.is_dropped) {
        return Some(UnhandledError::Disconnect);
    }
    let signal = match ending.exit? {
        Exit::Code(0) => return None,
        Exit::Code(code) => Some(code - 128).filter(|signal| CRASH_SIGNALS.contains(signal)),
        Exit::Signal(signal) => Some(signal),
    };
    let exception = stack_trace::uncaught_exception(&ending.stdout, &ending.stderr);
    exception.map(UnhandledError::Exception).or(signal.map(UnhandledError::Signal))
}

/// The crash that a response reports without a 500.
fn error_in_body(run: &Run, role: Role, generated: &Generated) -> Option<UnhandledError> {
    let responses =
        || run.exchanges_of(role).filter(|it| it.is_ok() || !it.rpc_errors().is_empty());
    let is_relayed = |step: &Step| {
        responses().any(|it| step.reply.is_quoted_in(&String::from_utf8_lossy(&it.body)))
    };
    if run.steps_of(role).any(is_relayed) {
        return Some(UnhandledError::Relayed);
    }
    let is_generated = |word: &str| generated.has_word(run, word);
    responses()
        .find_map(|it| rpc::internal_error(&it.body, &is_generated))
        .map(UnhandledError::Internal)
}

/// Whether one of these keys is a lock that two actors tried to take.
fn has_shared_lease(run: &Run, expired: &BTreeSet<Vec<u8>>) -> bool {
    let mut takers: BTreeMap<&Vec<u8>, BTreeSet<Slot>> = BTreeMap::new();
    for step in
        run.steps.iter().filter(|it| it.statement.is_redis_claim() || it.statement.is_script())
    {
        for (_, key) in step.statement.commands.iter().filter(|(_, key)| expired.contains(key)) {
            takers.entry(key).or_default().insert(step.slot);
        }
    }
    takers.values().any(|slots| slots.len() > 1)
}

//! Recognizes the steps that are side effects: notifications, messages, increments and scripts.

use std::collections::BTreeMap;

use crate::{
    app::{
        judge::outcome::{Run, SideEffect},
        model::{
            redis_key,
            statement::parsed::MESSAGE_COMMANDS,
            step::{Step, StepIndex},
        },
        project::ignored_data::Ignored,
    },
    engine::redis_command,
};

/// That of one step. The commands of a `MULTI` share their values, and so count as one effect.
pub(super) fn of(run: &Run, index: StepIndex, ignored: &Ignored) -> Option<SideEffect> {
    let step = &run.steps[index];
    let statement = &step.statement;
    if step.is_poll || step.reply.is_error() || step.is_aborted_transaction() {
        return None;
    }
    let effect = |name: String, may_enqueue| SideEffect {
        name,
        step: index,
        values: statement.clauses.values.clone(),
        may_enqueue,
    };
    if statement.facts.notifies || statement.may_notify && !step.is_void_write() {
        return (!run.is_rolled_back(step)).then(|| effect("NOTIFY".to_owned(), true));
    }

    let own = || run.steps.iter().enumerate().filter(|(_, it)| it.slot == step.slot);
    // A script on a key that its sender also reads or releases belongs to a cache or a lock.
    let is_only_use = || {
        own().all(|(other, it)| {
            other == index.0
                || it.reply.is_error()
                || it.statement.keys.is_disjoint(&statement.keys)
        })
    };
    // A counter of attempts also counts a refusal, and each retry.
    let may_count_attempts = || {
        let is_earlier_try = |(other, it): (usize, &Step)| {
            other < index.0 && it.statement.label() == statement.label()
        };
        !run.outcome.succeeded.contains(&step.role())
            || own().any(|(_, it)| it.is_refused_lock())
            || run.outcome.contended.contains(&step.role()) && own().any(is_earlier_try)
    };
    let commands = statement.commands.iter().filter(|(_, key)| !ignored.has_key(key));
    let effects = commands.filter_map(|(command, key)| {
        let named = |command: &str| format!("{command} {}", redis_key::pattern(key));
        match command.as_str() {
            "PUBLISH" | "SPUBLISH" => Some((named(command), false)),
            _ if step.slot.is_worker() => None,
            // A client first sends a script, and later only its hash.
            _ if redis_command::is_script(command) => {
                (step.has_effect() && is_only_use()).then(|| (named("EVAL"), true))
            }
            _ if redis_key::is_increment(command) => {
                (!may_count_attempts()).then(|| (named(command), false))
            }
            _ => MESSAGE_COMMANDS.contains(&command.as_str()).then(|| (named(command), true)),
        }
    });
    let effects = BTreeMap::from_iter(effects);
    let may_enqueue = effects.values().all(|it| *it);
    (!effects.is_empty())
        .then(|| effect(Vec::from_iter(effects.into_keys()).join(" + "), may_enqueue))
}

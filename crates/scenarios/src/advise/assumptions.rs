//! What `locklab advise` assumes where neither a flag nor the dialogue has answered a question.

use std::mem::discriminant;

use super::{
    case::{Case, Flag, in_units},
    decision::Decision,
    workload::Workload,
};
use locklab_shop::strategy::server::Backend;

/// Adds a sentence for each default that the advice rests on. `given` are the user's answers.
pub fn with_assumptions(decision: Decision, given: &[Flag], workload: &Workload) -> Decision {
    let Decision { case, steps, inputs, advice, .. } = &decision;
    let is_given = |flag: &Flag| match flag {
        Flag::Have(backend) => !case.servers.is_empty() && case.lists(*backend),
        _ => given.iter().any(|it| discriminant(it) == discriminant(flag)),
    };
    let mut flags: Vec<Flag> = steps.iter().flat_map(|(_, it)| it.flags).copied().collect();
    // Advice to move the stock does not ask when the work runs, but that work may be a payment.
    let is_asked = flags.iter().any(|it| matches!(it, Flag::WorkWhen(_) | Flag::LocalWork));
    if !is_asked && !case.is_job() && !case.local_work {
        flags.push(Flag::WorkWhen(case.work_when));
    }
    let assumed = flags.iter().filter(|flag| !is_given(flag));
    let mut assumptions: Vec<String> = assumed.filter_map(|flag| sentence(*flag, case)).collect();

    let defaults = inputs.iter().filter(|input| !input.is_given);
    let mut figures: Vec<String> =
        defaults.map(|input| format!("--{} {}", input.name, input.value)).collect();
    // An atomic update asks for no figures, but shows a limit for `--work`.
    if inputs.is_empty() && advice.limit.is_some() && workload.buyers.is_none() {
        figures.push(format!("--buyers {}", case.buyers));
    }
    if !figures.is_empty() {
        assumptions.push(format!("Defaults: `{}`.", figures.join(" ")));
    }
    Decision { assumptions, ..decision }
}

/// What the default of a flag means. `None` for flags that have no default.
fn sentence(flag: Flag, case: &Case) -> Option<String> {
    let text = match flag {
        Flag::Change(_) | Flag::LocalWork | Flag::Holders => return None,
        Flag::Have(Backend::Postgres) => "You run PostgreSQL (`--have`).",
        Flag::Have(Backend::Redis) => "You run Redis (`--have`).",
        Flag::Have(_) => return None,
        Flag::WorkWhen(_) if case.work.is_zero() => {
            "No payment comes before the sale. If one does, add `--work-when before-sale`."
        }
        Flag::WorkWhen(_) => {
            let (number, unit) = in_units(case.work);
            return Some(format!(
                "Your {number} {unit} of work runs after the sale. If it is a payment, add \
                 `--work-when before-sale`: that changes the advice."
            ));
        }
        Flag::DoubleSale(_) => "A duplicate run does damage (`--double-sale`).",
        Flag::Processes(_) => "Several processes run the code (`--processes`).",
        Flag::Target(_) => "The job calls an external API (`--target`).",
        Flag::Failover(_) => "Redis does not fail over (`--failover`).",
    };
    Some(text.to_owned())
}

//! What `locklab advise` assumes where neither a flag nor the dialogue has answered a question.

use super::{
    case::{Case, Setting, in_units},
    decision::Decision,
    questions::WORK,
    workload::{Figure, Workload},
};
use locklab_shop::strategy::server::Backend;

/// Adds a sentence for each default that the advice rests on. `given` are the user's answers.
pub fn with_assumptions(decision: Decision, given: &[Setting], workload: &Workload) -> Decision {
    let Decision { case, steps, inputs, advice, .. } = &decision;
    let is_given = |setting: Setting| match setting {
        Setting::Have(backend) => !case.servers.is_empty() && case.lists(backend),
        _ => given.iter().any(|it| it.is_like(setting)),
    };
    // Each setting, with the flag that changes it.
    let mut settings: Vec<(Setting, &str)> = (steps.iter())
        .flat_map(|&(question, answer)| answer.settings.iter().map(move |it| (*it, question.flag)))
        .collect();
    // Advice to move the stock does not ask when the work runs, but that work may be a payment.
    let is_asked = settings.iter().any(|(_, flag)| *flag == WORK.flag);
    if !is_asked && case.is_stock() && !case.local_work {
        settings.push((Setting::WorkWhen(case.work_when), WORK.flag));
    }
    let assumed = settings.into_iter().filter(|(setting, _)| !is_given(*setting));
    let mut assumptions: Vec<String> =
        assumed.filter_map(|(setting, flag)| sentence(setting, flag, case)).collect();

    let defaults = inputs.iter().filter(|input| !input.is_given);
    let mut figures: Vec<String> =
        defaults.map(|input| format!("--{} {}", input.flag, input.value)).collect();
    // An atomic update asks for no figures, but shows a limit for `--work`.
    if inputs.is_empty() && advice.limit.is_some() && workload.buyers.is_none() {
        figures.push(format!("--{} {}", Figure::Buyers.flag(), case.buyers));
    }
    if !figures.is_empty() {
        assumptions.push(format!("Defaults: `{}`.", figures.join(" ")));
    }
    Decision { assumptions, ..decision }
}

/// What a default means, and the flag that changes it. `None` for settings that have no default.
fn sentence(setting: Setting, flag: &str, case: &Case) -> Option<String> {
    let text = match setting {
        Setting::Change(_)
        | Setting::LocalWork
        | Setting::Holders
        | Setting::Booking
        | Setting::Cache
        | Setting::Payout => {
            return None;
        }
        Setting::Have(Backend::Postgres) => "You run PostgreSQL",
        Setting::Have(Backend::Redis) => "You run Redis",
        Setting::Have(_) => return None,
        Setting::WorkWhen(_) => return Some(no_payment(case)),
        Setting::Conflict(_) => "Rows conflict if their dates overlap",
        Setting::DoubleSale(_) => "A duplicate run does damage",
        Setting::Processes(_) => "Several processes run the code",
        Setting::Target(_) => "The job calls an external API",
        Setting::Failover(_) => "Redis does not fail over",
    };
    Some(format!("{text} (`--{flag}`)."))
}

fn no_payment(case: &Case) -> String {
    if case.work.is_zero() {
        return "No payment comes before the sale. If one does, add `--between payment`."
            .to_owned();
    }
    let (number, unit) = in_units(case.work);
    format!(
        "Your {number} {unit} of work runs after the sale. If it is a payment, add `--between \
         payment`: that changes the advice."
    )
}

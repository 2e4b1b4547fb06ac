//! Finds an owner token that is unique on one machine only. Every container numbers its processes
//! from 1, so workers there share such a token, and no schedule on this machine shows that.

use nix::sys::utsname;
use tokio::time::Instant;

use crate::{
    engine::{inconclusive::Fallible, redis_command},
    lock::{
        properties::Violation,
        schedule_result::Run,
        trial::Trial,
        trial_run::{Case, Context},
        worker_history::{Fault, Phase},
    },
};

/// With more digits beside the process id, a token may have a host's address or id.
const DIGITS_MAX: usize = 3;
const PLACEHOLDER: &str = "<pid>";
const FIX: &str = "Use a random token, which is new for each acquire.";

/// The mistake of two workers in a row whose tokens differ only in their process ids.
pub(crate) async fn shared_in_containers(context: &Context<'_>) -> Fallible<Option<Run>> {
    let mut case = Case::start(context, true).await?;
    let first = token_form(&mut case).await?;
    let Some(form) = first.iter().find(|part| part.contains(PLACEHOLDER)) else { return Ok(None) };
    if first.iter().any(|part| may_name_host(part)) || token_form(&mut case).await? != first {
        return Ok(None);
    }
    let detail = format!(
        "the owner tokens of two workers differ only in the process id (`{form}`). In containers, \
         workers have the same process id, so a late release deletes the next holder's lock"
    );
    Ok(Some(Run {
        violation: Some(Violation::new(Trial::LateRelease, detail, FIX, Instant::now())),
        workers: case.histories(),
        ..Run::default()
    }))
}

/// Runs a worker, and returns what identifies it, with a placeholder for its process id: the
/// arguments of its release, or else the lock's value, which the client may compare itself.
async fn token_form(case: &mut Case<'_>) -> Fallible<Vec<String>> {
    let worker = case.holder(Fault::None).await?;
    let process_ids = worker.process.ids();
    let values = case.lock_keys().await?;
    worker.run_to_completion().await?;

    let arguments = worker.get(|history| {
        let steps = history.steps_in(Phase::Release).filter(|step| step.was_executed());
        // A client sends a script at first, and later only its hash.
        let arguments = steps.flat_map(|step| {
            step.arguments.iter().skip(redis_command::is_script(&step.name).into())
        });
        Vec::from_iter(arguments.map(|it| without_ids(&String::from_utf8_lossy(it), &process_ids)))
    });
    Ok(match arguments.iter().any(|it| it.contains(PLACEHOLDER)) {
        true => arguments,
        false => values.iter().map(|key| without_ids(&key.content, &process_ids)).collect(),
    })
}

fn without_ids(text: &str, process_ids: &[i32]) -> String {
    let is_separator = |it: char| !it.is_ascii_digit();
    let part = |part: &str| {
        let number = part.trim_end_matches(is_separator);
        match number.parse().is_ok_and(|id| process_ids.contains(&id)) {
            true => format!("{PLACEHOLDER}{}", &part[number.len()..]),
            false => part.to_owned(),
        }
    };
    text.split_inclusive(is_separator).map(part).collect()
}

/// Whether a part of a token may differ between hosts, although it is constant on this one.
fn may_name_host(part: &str) -> bool {
    let system = utsname::uname().ok();
    let mut name = system.iter().filter_map(|it| it.nodename().to_str()?.split('.').next());
    let has_address =
        part.contains(PLACEHOLDER) && part.matches(char::is_numeric).count() > DIGITS_MAX;
    has_address || name.any(|name| part.to_lowercase().contains(&name.to_lowercase()))
}

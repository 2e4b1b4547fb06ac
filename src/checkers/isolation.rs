//! Isolates a checker's process. Where the system denies that, nothing runs unless the user agrees.

use std::{
    env,
    io::{self, IsTerminal, Write},
    path::Path,
};

use super::ci_output::CiOutput;
use locklab_check::{Isolation, Unavailable};
use locklab_scenarios::ScenarioError;

/// `isolation` is the setting of the subcommand `name`, or what is wrong with it. The error is the
/// exit code, whose cause has been reported.
pub fn enter(
    name: &str,
    junit: Option<&Path>,
    isolation: Result<Isolation, String>,
) -> Result<(), u8> {
    let entered = isolation.map_err(ScenarioError::Usage).and_then(|it| enter_or_ask(name, it));
    let Err(error) = entered else { return Ok(()) };
    let reported = CiOutput::start(name, junit).and_then(|ci| ci.finish(Err(error)));
    Err(reported.unwrap_or_else(|error| {
        writeln!(io::stderr(), "locklab: {error}").ok();
        error.exit()
    }))
}

fn enter_or_ask(name: &str, isolation: Isolation) -> Result<(), ScenarioError> {
    let Err(Unavailable { cause, may_ask }) = isolation.enter() else { return Ok(()) };
    let message = format!(
        "cannot isolate your code: {cause}.\n\
         Without isolation, code that ignores Locklab's variables, such as REDIS_URL, changes your \
         real servers.\n\
         If yours uses them, pass --no-isolate right after `locklab {name}`. For every check on this \
         machine, run `export LOCKLAB_ISOLATE=false`."
    );
    if !may_ask || !io::stdin().is_terminal() || !io::stderr().is_terminal() || is_ci() {
        return Err(ScenarioError::NotMeasured(message));
    }
    write!(io::stderr(), "locklab: {message}\nRun it without isolation this time? [y/N] ")?;
    let mut answer = String::new();
    io::stdin().read_line(&mut answer).ok();
    if ["y", "yes"].contains(&answer.trim().to_lowercase().as_str()) {
        return Ok(());
    }
    Err(ScenarioError::NotMeasured("no command was run".to_owned()))
}

/// Whether a CI system runs this process. Some allocate a terminal, but are not interactive.
fn is_ci() -> bool {
    let is_set = |name| env::var(name).is_ok_and(|it| !["", "0", "false"].contains(&it.as_str()));
    ["CI", "BUILD_NUMBER", "TEAMCITY_VERSION", "TF_BUILD"].into_iter().any(is_set)
}

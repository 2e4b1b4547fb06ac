//! Fits a trial's usual fix, which assumes one string key, to the commands that the worker sent.

use crate::engine::redis_command;
use crate::lock::{
    lock_profile::Profile,
    properties::Violation,
    trial::Trial,
    worker_history::{Phase, Step},
};

pub(crate) const DEADLINE_PER_PERMIT: &str = "Give each permit its own deadline, and remove expired \
    permits in the script that acquires. A TTL on a key that holders share fits only one of them. \
    For an example, run `locklab check --example python --holders 3`.";

/// The fix for a violation. One that names its own cause is kept.
pub(crate) fn fix(violation: &Violation, profile: &Profile, holders: u8) -> String {
    let trial = violation.trial;
    if violation.fix != trial.fix() {
        return violation.fix.clone();
    }
    let acquire = profile.executed(&profile.acquire);
    let is_string = profile.kinds.iter().all(|kind| kind == "string");
    // A semaphore of several keys is a lock per permit.
    let shares_key = holders > 1 && !(is_string && profile.keys.len() > 1);
    let is_script = |step: &&Step| redis_command::is_script(&step.name);
    let is_ranked =
        acquire.len() == 1 || acquire.iter().any(|step| step.text.to_uppercase().contains("RANK "));
    let fitting = match trial {
        Trial::Race | Trial::Handover
            if !is_string && is_ranked && acquire.iter().any(|step| step.sends_time()) =>
        {
            "Do not rank holders by a time that the client has read: a delayed command gets ahead \
             of those that have already entered. Count the holders with ZCARD instead, in the Lua \
             script that adds the new one."
        }
        Trial::Race | Trial::Handover if acquire.len() > 1 && (shares_key || !is_string) => {
            return format!(
                "Run {} in one Lua script, so that no other worker can act between the check and \
                 the write.",
                profile.commands(Phase::Acquire)
            );
        }
        Trial::Race if acquire.len() == 1 => {
            "Decide by the reply of the acquire alone, and do not let it depend on anything that \
             the client has read earlier."
        }
        Trial::Held if holders > 1 => {
            "Count the holders of one shared key, and enter only if fewer than the limit held a \
             permit before this worker."
        }
        Trial::Crash if shares_key => DEADLINE_PER_PERMIT,
        Trial::Crash if !is_string => "Set the TTL in the Lua script that creates the key.",
        Trial::LateRelease if shares_key => {
            "Store each permit under a random token, and release only that token, as with ZREM. A \
             count or a position does not tell whose permit it is."
        }
        Trial::LateRelease if profile.executed(&profile.release).iter().any(is_script) => {
            "Make sure that the release script compares a random token, which is new for each \
             acquire, also after waiting."
        }
        Trial::LateRenewal if shares_key => {
            "Renew a permit only if it still exists, in one atomic command such as `ZADD XX`."
        }
        _ => trial.fix(),
    };
    fitting.to_owned()
}

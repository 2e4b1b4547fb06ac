//! Tells the user when a failed "lock" behaves like a semaphore or a rate limiter.
//!
//! The hint follows from what the worker does, whatever the flags are. So following it never leads
//! to another hint that points back.

use crate::lock::{
    args::HOLDERS_MAX,
    properties::Violation,
    quota::Rate,
    trial_run::{Case, Context},
    worker_history::Step,
};

/// Replaces the fix of each failed prerequisite that another flag may explain.
pub(crate) async fn add(context: &Context<'_>, violations: Vec<&mut Violation>) {
    let releases = context.profile.release.iter().any(Step::mutates);
    let suggests_semaphore = violations.iter().any(|it| it.suggests_semaphore);
    if violations.is_empty() || context.profile.keys.is_empty() || releases && !suggests_semaphore {
        return;
    }
    let counted = async { Case::start(context, true).await?.count_permits(HOLDERS_MAX + 1).await };
    let admitted = counted.await.ok().flatten();
    for violation in violations {
        let fix = &violation.fix;
        violation.fix = match admitted {
            Some(calls @ 2..) if !releases => {
                let window = context.profile.ttl.filter(|_| !context.profile.has_timestamps);
                let rate = window.map(|window| Rate { calls, window }.flag());
                let rate = rate.filter(|flag| Rate::parse(flag).is_ok());
                format!(
                    "It admits {calls} workers and never releases, like a rate limiter. If it is \
                     one, check it with --rate {}. Otherwise, release before exiting.",
                    rate.unwrap_or_else(|| format!("{calls}/WINDOW"))
                )
            }
            Some(_) if !releases => continue,
            _ if !violation.suggests_semaphore => continue,
            None if !releases => {
                format!("If this is a rate limiter, pass its limit with --rate. Otherwise: {fix}")
            }
            Some(permits) if permits > context.args.holders => format!(
                "It admits {permits} holders and refuses the next, like a semaphore. If that is \
                 intended, check it with --holders {permits}."
            ),
            _ if context.args.holders > 1 => continue,
            _ => format!(
                "If this is a semaphore, pass its number of permits with --holders. Otherwise: {fix}"
            ),
        };
    }
}

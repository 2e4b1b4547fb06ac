//! Words the question that decides a possible race.

use crate::app::{
    judge::ambiguity::Ambiguity,
    project::settings::Project,
    report::{content::Question, lock_wording},
};

pub(super) fn of(ambiguity: &Ambiguity, project: &Project) -> Question {
    match ambiguity {
        Ambiguity::GuardOrCache { key, .. } => {
            let key = (0, key.clone());
            let name = lock_wording::key(&key, project);
            Question {
                text: format!("Is the Redis key {name} a guard or a cache?"),
                if_broken: "If it guards against a second use, this is a bug, because both operations got past it: use `SET NX`, and stop if that returns nil.".to_owned(),
                if_correct: format!(
                    "If it is a cache, this is harmless: run once with --accept. To leave the key out of the check, pass {}.",
                    lock_wording::ignore_flag(&key, project)
                ),
            }
        }
        Ambiguity::RepeatedEffect { .. } => Question {
            text: "May this side effect happen twice?".to_owned(),
            if_broken: "If each one causes work, such as an email or a payment, this is a bug: claim the work with one atomic write, and send it only if that write succeeded.".to_owned(),
            if_correct: "If its receiver is idempotent, or it is only a statistic, this is harmless: run once with --accept.".to_owned(),
        },
        Ambiguity::SplitWork { .. } => {
            let fix = if project.db.is_sql() {
                "take all items in one transaction, and roll back if one is gone"
            } else {
                "check and take all items in one Lua script"
            };
            Question {
                text: "May two operations each do a part of this work?".to_owned(),
                if_broken: format!(
                    "If an operation needs all of its items, as a booking of two seats does, this is a bug, because each got only some: {fix}."
                ),
                if_correct: "If they may share the items, as two batch jobs do, this is harmless: run once with --accept.".to_owned(),
            }
        }
    }
}

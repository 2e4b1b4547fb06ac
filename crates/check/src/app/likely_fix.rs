//! Guesses the fix for a finding from its statements.

use crate::app::{
    baseline::Verdict,
    gate::Step,
    run::Run,
    statement::{Kind, Statement},
};

/// `opener` is the last statement before the first pause.
pub(crate) fn of(verdict: Verdict, run: &Run, opener: Option<&Step>) -> &'static str {
    match (verdict, opener) {
        (Verdict::Deadlock, _) => {
            "Lock rows in the same order in every transaction, such as by id, and retry a \
             transaction that fails with a deadlock."
        }
        (Verdict::LeaseExpired, _) => {
            "A longer TTL only makes this rarer. Let the database decide: put the condition in the \
             `UPDATE`, or lock the row with `FOR UPDATE`."
        }
        (Verdict::Leftover, _) => {
            "Do all writes of the operation in one transaction, and roll it back when the operation \
             fails."
        }
        (Verdict::Race | Verdict::Invariant, Some(opener)) => of_race(run, opener),
        (Verdict::Race | Verdict::Invariant, None) => {
            "Check the condition before the write, or add a `CHECK` constraint."
        }
    }
}

fn of_race(run: &Run, opener: &Step) -> &'static str {
    // A lock on another table does not explain this race.
    let is_related = |step: &&Step| {
        let tables = [&step.statement.tables, &opener.statement.tables];
        tables.iter().any(|it| it.is_empty()) || !tables[0].is_disjoint(tables[1])
    };
    let any = |matches: &dyn Fn(&Step) -> bool| run.steps.iter().filter(is_related).any(matches);
    let paused = run.plan.pauses.first().and_then(|pause| run.step_at(*pause));
    let updates_row = |step: &Step| {
        step.statement.normalized.starts_with("update ")
            && !step.statement.tables.is_disjoint(&opener.statement.tables)
    };
    let is_false =
        |step: &Step| ["(f)", "('f')", "(false)", "(0)"].contains(&step.reply.summary.as_str());
    if is_unlock(&opener.statement) && paused.is_some_and(|it| it.in_transaction) {
        "The lock is released before `COMMIT`. Commit first, then release the lock."
    } else if is_unlock(&opener.statement) {
        "The lock is released before the last write. Hold it until that write is committed."
    } else if opener.statement.kind == Kind::Redis {
        "Redis is read in one command and written in another. Use one command, such as `SET key \
         token NX PX ttl`, or a Lua script."
    } else if any(&|it| it.statement.has("pg_advisory_xact_lock") && !it.in_transaction) {
        "Outside a transaction, `pg_advisory_xact_lock` is released at once. Call it after `BEGIN`."
    } else if any(&|it| is_try_lock(&it.statement) && is_false(it)) {
        "The lock was not acquired, but the operation went on. Check the result of the lock call."
    } else if any(&|it| it.statement.has("for update") && !it.in_transaction) {
        "Outside a transaction, `FOR UPDATE` is released at once. Put the read and the write into \
         one transaction."
    } else if any(&|it| updates_row(it) && it.statement.has("and") && it.reply.written == Some(0)) {
        "The `UPDATE` changed no row, but the operation went on. Check the row count."
    } else if any(&|it| it.statement.has("for update") && it.reply.summary == "no rows") {
        "`FOR UPDATE` locks only rows that exist. Add a unique or an exclusion constraint, or lock a \
         parent row."
    } else if any(&|it| it.in_transaction && is_lock(&it.statement)) {
        "The operation takes a lock, but uses a value or a snapshot from before. Lock first, then \
         read."
    } else if any(&updates_row) || opener.statement.is_opaque {
        "Put the condition in the `UPDATE`, such as `WHERE stock > 0`, and check the row count. Or \
         read the row with `FOR UPDATE`, in the same transaction as the write."
    } else {
        "Both read the same rows, and then each inserted one. Add a unique or an exclusion \
         constraint, lock a parent row, or use `SERIALIZABLE` and retry."
    }
}

fn is_unlock(statement: &Statement) -> bool {
    let commands = ["redis del", "redis unlink", "redis eval"];
    let text = statement.normalized.to_lowercase();
    commands.iter().any(|it| text.starts_with(it))
        || statement.has("pg_advisory_unlock")
        || statement.has("release_lock")
}

fn is_try_lock(statement: &Statement) -> bool {
    statement.normalized.contains("pg_try_advisory") || statement.has("get_lock")
}

fn is_lock(statement: &Statement) -> bool {
    statement.has("for update")
        || statement.has("get_lock")
        || statement.normalized.contains("_advisory_")
}

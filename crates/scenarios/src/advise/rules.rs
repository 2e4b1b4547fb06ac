//! The detailed report's verdict on each strategy: whether it fits a use case, and why.

use super::{
    case::{Case, Change},
    decision::Decision,
};
use locklab_cli::{DoubleSale, ProcessCount, Target};
use locklab_locks::{lease::renewal::HOLD_TTLS_MAX, step::Step};
use locklab_shop::{
    registry::Definition,
    strategy::{
        Expected, Family, StrategyId,
        server::{Backend, Store},
    },
};

/// Why a strategy fits a case, or why it does not.
pub type Fit = Result<String, String>;

/// Whether a strategy needs a lock service.
pub fn is_lock(strategy: StrategyId) -> bool {
    let definition = strategy.definition();
    definition.family() == Family::Lock && definition.expected != Expected::ExactOnOneServer
}

/// The rulings on all strategies. Those that fit come first: the recommended one, then those that
/// need no lock service.
pub fn assessments(decision: &Decision) -> Vec<(StrategyId, Fit)> {
    let case = &decision.case;
    let rule = |row| assessment(case, row).and_then(|reason| after_failover(case, row, reason));
    let mut assessments: Vec<_> =
        StrategyId::built_in().map(|id| (id, rule(id.definition()))).collect();
    assessments.sort_by_key(|(id, assessment)| match assessment {
        Err(_) => (3, false),
        Ok(_) if decision.advice.strategy == Some(*id) => (0, false),
        // For a row, the lock that also locks the row comes first.
        Ok(_) if is_lock(*id) => (2, case.change != Change::Row || !id.definition().locks_rows()),
        Ok(_) => (1, !is_atomic(id.definition())),
    });
    assessments
}

fn is_atomic(strategy: &Definition) -> bool {
    strategy.steps.contains(&Step::Take)
}

/// Whether the protected resource can reject a stale write.
pub fn checks_tokens(case: &Case) -> bool {
    !case.is_job() || case.target != Target::Api
}

fn assessment(case: &Case, strategy: &Definition) -> Fit {
    if matches!(strategy.expected, Expected::Oversells | Expected::OversellsOrSticks) {
        return Err("It is unsafe, and can oversell.".to_owned());
    }
    if let Some(holders) = case.holders {
        return Err(format!("It is not a semaphore, so it cannot admit {holders} at once."));
    }
    let guards_a_row = strategy.backend == Backend::Redis && strategy.store != Store::Redis;
    if guards_a_row && case.is_job() && strategy.expected != Expected::ExactInLayers {
        return Err("Here, it is the same as the `safe` lock.".to_owned());
    }
    if case.is_booking {
        return Err("It protects the stock in an existing row, not a new booking.".to_owned());
    }
    if case.calls_service() && strategy.locks_units() {
        return Err("A rollback would free the unit, but not undo the external call.".to_owned());
    }
    if case.calls_service() && !is_atomic(strategy) {
        return Err(
            "Requests would make the external call one at a time, or would repeat it.".to_owned()
        );
    }
    if strategy.expected == Expected::ExactOnOneServer {
        return match case.processes {
            ProcessCount::Many => Err("Other processes ignore the mutex.".to_owned()),
            ProcessCount::One if case.is_job() && case.is_duplicate_harmful() => {
                Err("A retry after a crash repeats the job.".to_owned())
            }
            ProcessCount::One => Ok("It needs no server, and you run only one process.".to_owned()),
        };
    }
    if let Some(missing) = missing_backend(case, strategy) {
        let missing = <&str>::from(missing);
        return Err(format!("It needs {missing}. If you run that too, add it with --backend."));
    }
    match strategy.family() {
        Family::LockFree => without_lease(case, strategy).map(str::to_owned).map_err(str::to_owned),
        Family::Lock => with_lease(case, strategy),
    }
}

/// Amends the ruling on a strategy that fits, if a failover can lose the latest writes.
fn after_failover(case: &Case, strategy: &Definition, reason: String) -> Fit {
    // A mutex is in the process, and the database behind `layered` is safe without its lock.
    let needs_no_redis = [Expected::ExactOnOneServer, Expected::ExactInLayers];
    let is_in_redis =
        strategy.backend == Backend::Redis && !needs_no_redis.contains(&strategy.expected);
    if !case.must_survive_failover() || !is_in_redis && case.is_job() {
        return Ok(reason);
    }
    match is_in_redis {
        true => {
            Err("A Redis failover can lose the latest writes, and no setting prevents that."
                .to_owned())
        }
        false => Ok(format!("{reason} The database must replicate synchronously.")),
    }
}

fn missing_backend(case: &Case, strategy: &Definition) -> Option<Backend> {
    // A lock can protect anything, so it needs only its lock service.
    let needs_store = strategy.family() == Family::LockFree || strategy.store != Store::Redis;
    let store = needs_store.then(|| Backend::from(strategy.store));
    [strategy.backend].into_iter().chain(store).find(|backend| !case.has(*backend))
}

fn without_lease(case: &Case, strategy: &Definition) -> Result<&'static str, &'static str> {
    if case.is_job() {
        Err("It protects only stock.")
    } else if case.change == Change::Row && strategy.store == Store::Redis {
        Err("It protects keys in Redis, but your row is in a database.")
    } else if is_atomic(strategy) && case.local_work {
        Err("It sells in one step, so your logic cannot run between the check and the sale.")
    } else if is_atomic(strategy) {
        Ok("It checks and updates the stock in one step, so requests do their work in parallel.")
    } else if strategy.locks_units() {
        Ok("With a row for each unit, `SKIP LOCKED` lets requests do their work in parallel. Each \
            occupies a connection.")
    } else if strategy.locks_rows() {
        Ok("The lock and the write share a transaction. Each waiter occupies a connection.")
    } else if strategy.steps.contains(&Step::Enqueue) {
        Ok("One consumer serves all requests in order. Writes from a stale consumer are rejected.")
    } else {
        Ok("On a conflict, the request retries. Under contention, most work is repeated.")
    }
}

fn with_lease(case: &Case, strategy: &Definition) -> Fit {
    let ttl = case.ttl;
    let worst = case.worst;
    match strategy.expected {
        Expected::ExactInLayers if case.is_job() => {
            return Err("Its row lock protects only stock. Here, it is no better than the \
                `safe` lock."
                .to_owned());
        }
        Expected::ExactInLayers => {
            return Ok(
                "If its Redis lock fails, the row lock and a CHECK constraint still prevent an \
                 oversell."
                    .to_owned(),
            );
        }
        Expected::ExactAlways if checks_tokens(case) => {
            return Ok("Storage that checks the fencing token rejects stale writes.".to_owned());
        }
        _ => {}
    }
    // From here on, nothing rejects a stale write. What matters is when one can occur.
    let is_fixed = !strategy.renews_leases;
    if is_fixed && worst >= ttl {
        return Err(format!("Its TTL is only {ttl:?}, but the work can take {worst:?}."));
    }
    let overlap = match strategy.expected {
        Expected::ExactWhileConnected => "Two processes can hold the lock if a connection drops",
        _ if is_fixed => "Two processes can hold the lock after a pause longer than the TTL",
        _ => "Two processes can hold the lock after a pause that outlasts the lease or session",
    };
    let longest = ttl * HOLD_TTLS_MAX;
    let cap = match is_fixed || worst < longest {
        true => String::new(),
        false => format!(
            " Locklab renews a lock for at most {HOLD_TTLS_MAX} TTLs ({longest:?}), and then \
             cancels the work. Raise --ttl."
        ),
    };
    match case.double_sale {
        DoubleSale::Annoying => Ok(format!("{overlap}, which is harmless here.{cap}")),
        _ if checks_tokens(case) => {
            Err(format!("{overlap}. Your case needs fencing tokens or a row lock."))
        }
        DoubleSale::Forbidden => Err(format!("{overlap}, and nothing rejects the stale write.")),
    }
}

#[cfg(test)]
mod tests;

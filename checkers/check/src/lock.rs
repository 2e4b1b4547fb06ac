//! `locklab check`: tests the Redis lock of any program by fault injection.
//!
//! The program under test, the *worker*, acquires its lock once, calls `GET $LOCKLAB/read` and
//! `GET $LOCKLAB/write`, releases the lock and exits. It is in its critical section from the first
//! call, whose reply Locklab delays, to the second. It reaches an embedded Redis through a relay that
//! can hold each command, so every interleaving is forced and none is left to chance.
//!
//! The *search* runs *schedules*, each with its own Redis and workers, and discovers the worker's
//! steps as it goes. Three properties judge every run: exclusion, ownership and progress. A *trial*
//! is the label of a kind of mistake, or a *limit*: a fault that a correct lock may not withstand.
//!
//! A rate limiter (`--rate`) has the same workers, and schedules and trials of its own.
//!
//! # Invariants
//!
//! - A verdict rests on recorded events, never on silence. Anything else is "not measured".
//! - A schedule that the workers did not follow has not passed, and a finding is replayed.
//! - Workers are untrusted: every wait has a deadline, every buffer a limit, and no process
//!   outlives the run.

mod advice;
mod args;
mod clock_keys;
mod deviations;
mod evidence;
mod examples;
mod keyspace_observer;
mod kind_hint;
mod last_millisecond;
mod limit_trials;
mod lock_profile;
mod owner_token;
mod parallelism;
mod profiling_run;
mod progress_probe;
mod properties;
mod quota;
mod rate;
mod redis_proxy;
mod refusal_hints;
mod report_card;
mod runner;
mod schedule_result;
mod schedule_run;
mod scheduled_workers;
mod search;
mod search_results;
mod timed_run;
mod trial;
mod trial_run;
mod worker;
mod worker_endpoint;
mod worker_history;

pub use self::{
    args::CheckArgs,
    examples::{EXAMPLES, SEMAPHORE_EXAMPLES},
    report_card::unchecked_report,
    runner::run,
};

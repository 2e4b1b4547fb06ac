//! Locklab's checkers, which run the user's own code under schedules that they choose.
//!
//! [`run`] is `locklab check`, which tests a Redis lock by fault injection. [`app`] is `locklab
//! check-app`, which finds races in a whole application. Both are built on one engine, and neither
//! imports the other.

pub mod app;
mod engine;
mod lock;

pub use self::{
    engine::isolation::settings::{Isolation, Unavailable},
    lock::{CheckArgs, EXAMPLES, SEMAPHORE_EXAMPLES, run, unchecked_report},
};

//! The interface of the whole program, with the lab's and the checkers' subcommands.
#![allow(clippy::expect_used, clippy::panic, clippy::unwrap_used, missing_docs)]

mod durations;
mod flag_checks;
mod help;
mod messages;

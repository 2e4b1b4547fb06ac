//! The integration tests of `locklab check` and `check-app`. The programs that they check are in
//! `checkers/fixtures/locks/` and `checkers/fixtures/apps/`.
#![allow(clippy::expect_used, clippy::panic, clippy::unwrap_used, missing_docs)]
#![cfg_attr(
    not(feature = "slow-tests"),
    allow(unused, reason = "only slow tests use some helpers")
)]

mod check;
mod check_app;
mod support;

//! The `locklab` program: [`program`] runs each subcommand. The handler of `/purchase` is in
//! `crates/api`, and the pages are in `crates/server`.
//!
//! Locklab sells limited stock under the lock that each request specifies, and detects overselling
//! from recorded evidence. `crates/README.md` has the map of the packages, the path of a
//! request, and the invariants.

mod checkers;
pub mod program;

pub use locklab_server::{http, lab};
pub use locklab_shop::registry;

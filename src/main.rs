//! The binary's entry point and allocator. Everything else is in `program.rs`.

use std::process::ExitCode;

use mimalloc::MiMalloc;

/// A purchase takes less CPU time than with glibc's allocator.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

fn main() -> ExitCode {
    locklab::program::run()
}

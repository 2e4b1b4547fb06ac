//! The binary's entry point and allocator settings. Everything else is in `program.rs`.

use std::process::ExitCode;

use mimalloc::MiMalloc;
#[cfg(target_os = "linux")]
use nix::sys::prctl;

/// A purchase takes less CPU time than with glibc's allocator.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

fn main() -> ExitCode {
    disable_huge_pages();
    locklab::program::run()
}

/// Disables transparent huge pages, here and in child processes. The allocator requests them, but
/// they add 17 MB to an idle server and do not make purchases cheaper.
fn disable_huge_pages() {
    // An old kernel may reject this, which is harmless.
    #[cfg(target_os = "linux")]
    prctl::set_thp_disable(true).ok();
}

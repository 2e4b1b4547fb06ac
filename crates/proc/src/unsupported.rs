//! The fallback for systems without `/proc`, where every statistic is unknown.

use std::{collections::HashSet, time::Duration};

use nix::{sys::signal::Signal, unistd::Pid};

use crate::{CpuTicks, RunQueues, TcpSocket};

/// Makes functions with the names and types of those in `linux.rs`, which say that they know
/// nothing.
macro_rules! unknown {
    ($($name:ident($($of:ty),*) -> $known:ty;)*) => {
        $(
            /// Not known here.
            #[must_use]
            pub fn $name($(_: $of),*) -> $known {
                <$known>::default()
            }
        )*
    };
}

unknown! {
    cpu(Pid) -> Option<Duration>;
    children(Pid) -> Vec<Pid>;
    run_queues(Pid) -> RunQueues;
    memory(Pid) -> Option<u64>;
    files(Pid) -> Option<usize>;
    peers(Pid) -> Option<Vec<u16>>;
    socket_inodes(Pid) -> Option<HashSet<u64>>;
    tcp_sockets(Pid) -> Vec<TcpSocket>;
    is_stopped(Pid) -> bool;
    ignores(Signal) -> bool;
    handles(Pid, Signal) -> bool;
    cpu_ticks() -> Option<CpuTicks>;
    processor() -> Option<String>;
    memory_mib() -> Option<u64>;
    available_memory() -> Option<u64>;
    boot_id() -> Option<String>;
}

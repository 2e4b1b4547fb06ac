//! Process and machine statistics from `/proc`, and the revision of the build. On other systems
//! than Linux, every statistic is unknown.

#[cfg(target_os = "linux")]
mod open_file;
#[cfg_attr(target_os = "linux", path = "linux.rs")]
#[cfg_attr(not(target_os = "linux"), path = "unsupported.rs")]
mod platform;
pub mod revision;

#[cfg(target_os = "linux")]
pub use open_file::may_be_open;
pub use platform::*;

/// A TCP socket of IPv4 or IPv6.
#[derive(Debug, Clone, Copy)]
pub struct TcpSocket {
    pub local_port: u16,
    pub remote_port: u16,
    pub is_listening: bool,
    pub inode: u64,
}

/// Clock ticks, summed over all cores.
#[derive(Debug, Clone, Copy)]
pub struct CpuTicks {
    pub idle: u64,
    pub total: u64,
}

//! The flags passed to a child server process that shares its port with other processes.

use std::net::SocketAddr;

use clap::Args;

use super::parsers::address;

/// The flags of a server process that shares its port with others.
#[derive(Debug, Clone, Args)]
pub struct MemberArgs {
    /// The process number, which appears in each log line
    #[arg(long)]
    pub number: u16,

    /// The address that only this process listens on
    #[arg(long, value_parser = address)]
    pub own: SocketAddr,

    /// The supervisor's address
    #[arg(long, value_parser = address)]
    pub supervisor: SocketAddr,
}

//! The port at which a recording's clients reach the application.

use std::net::{Ipv4Addr, SocketAddr};

use tokio::net::TcpListener;

use crate::{
    app::testbed::app_ports,
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive},
        isolation,
    },
};

/// How many random ports are tried. One that is free inside the isolation may be in use outside.
const ATTEMPTS: usize = 20;

pub(crate) async fn open(port: Option<u16>) -> Fallible<(SocketAddr, Vec<TcpListener>)> {
    if let Some(port) = port {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let listeners = isolation::listen_on_both_sides(address).await.map_err(|error| {
            Inconclusive::new(format!("cannot listen on {address}: {error}. Stop the server that uses this port, or pass another --record-port"))
        })?;
        return Ok((address, listeners));
    }
    for _ in 0..ATTEMPTS {
        let address = app_ports::reserve_port()?;
        if let Ok(listeners) = isolation::listen_on_both_sides(address).await {
            return Ok((address, listeners));
        }
    }
    inconclusive("there is no free port for the recording. Pass one with --record-port")
}

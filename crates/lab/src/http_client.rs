//! A minimal HTTP client, for requests to Locklab servers and to a trace collector.

use std::{
    net::{IpAddr, Ipv4Addr, SocketAddr},
    pin::Pin,
};

use http_body_util::{BodyExt, Full};
use hyper::{
    Method, Request, Response, StatusCode,
    body::Bytes,
    client::conn::http1::{self, SendRequest},
    header,
};
use hyper_util::rt::TokioIo;
use locklab_locks::error::Cause;
use serde_json::Value;
use tokio::{
    net::{TcpStream, ToSocketAddrs},
    time::{self, Duration},
};

/// The task that carries the bytes of a connection.
type Driver = http1::Connection<TokioIo<TcpStream>, Full<Bytes>>;

/// A keep-alive connection for sequential requests.
pub struct Connection {
    sender: SendRequest<Full<Bytes>>,
    /// `None` after the server has closed the connection.
    driver: Option<Pin<Box<Driver>>>,
}

impl Connection {
    /// Connects to a server.
    ///
    /// # Errors
    /// No server could be reached at this address.
    pub async fn open(address: impl ToSocketAddrs) -> Result<Self, Cause> {
        let stream = TokioIo::new(TcpStream::connect(address).await?);
        let (sender, driver) = http1::handshake(stream).await?;
        Ok(Self { sender, driver: Some(Box::pin(driver)) })
    }

    /// Sends a request, and gives the whole reply. The URI of the request is only a path, and its
    /// headers must name the host.
    ///
    /// # Errors
    /// The server has closed the connection, or its response is not HTTP.
    ///
    /// # Cancellation
    /// After the future was dropped, the connection can no longer be used.
    pub async fn send(&mut self, request: Request<Bytes>) -> Result<Response<Bytes>, Cause> {
        let driver = self.driver.as_mut().ok_or("the server closed the connection")?;
        let exchange = async {
            let response = self.sender.send_request(request.map(Full::new)).await?;
            let (head, body) = response.into_parts();
            Ok::<_, hyper::Error>(Response::from_parts(head, body.collect().await?.to_bytes()))
        };
        let mut exchange = std::pin::pin!(exchange);
        tokio::select! {
            response = &mut exchange => Ok(response?),
            closed = driver => {
                self.driver = None;
                closed?;
                Ok(exchange.await?)
            }
        }
    }
}

/// Sends a request over a new connection, and gives the whole reply. The URI of the request is only
/// a path, and its headers must name the host.
///
/// # Errors
/// The server does not respond, or its response is not HTTP.
///
/// # Cancellation
/// Dropping the future closes the connection.
pub async fn send(
    address: impl ToSocketAddrs,
    request: Request<Bytes>,
) -> Result<Response<Bytes>, Cause> {
    Connection::open(address).await?.send(request).await
}

/// Sends a request without a body. Returns the status and the body of the reply.
///
/// # Errors
/// The server does not respond, or its response is not HTTP.
pub async fn ask(
    address: SocketAddr,
    method: Method,
    path: &str,
) -> Result<(StatusCode, Bytes), Cause> {
    let request = Request::builder().method(method).uri(path);
    let request = request.header(header::HOST, address.to_string()).body(Bytes::new())?;
    let (head, body) = send(address, request).await?.into_parts();
    Ok((head.status, body))
}

/// A server that takes longer to answer `/readyz` does not count as ready.
const TIMEOUT: Duration = Duration::from_secs(2);

/// Checks that the server which listens on `listen` is ready.
///
/// # Errors
/// The server does not respond, or reports that it is not ready, and why.
pub async fn check(listen: SocketAddr) -> Result<(), Cause> {
    let result = time::timeout(TIMEOUT, ask(connect_address(listen), Method::GET, "/readyz")).await;
    let response = result.map_err(|_| {
        format!("cannot reach Locklab at {listen}: request timed out after {TIMEOUT:?}")
    })?;
    let (status, body) = response.map_err(|error| {
        format!(
            "cannot reach Locklab at {listen}: {error}. Start Locklab on that address. If \
             Locklab runs on another address, pass that address with --listen"
        )
    })?;
    if status.is_success() {
        Ok(())
    } else {
        let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
        let reason = problem["detail"].as_str().unwrap_or("no reason given");
        Err(format!("Locklab at {listen} is not ready. /readyz answered {status}: {reason}").into())
    }
}

/// The address at which this machine reaches a server that listens on `listen`. For a wildcard
/// address, that is loopback.
#[must_use]
pub fn connect_address(listen: SocketAddr) -> SocketAddr {
    let ip =
        if listen.ip().is_unspecified() { IpAddr::V4(Ipv4Addr::LOCALHOST) } else { listen.ip() };
    SocketAddr::new(ip, listen.port())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wildcard_addresses_map_to_loopback() {
        for (listen, reached) in [
            ("0.0.0.0:80", "127.0.0.1:80"),
            ("[::]:80", "127.0.0.1:80"),
            ("[::1]:80", "[::1]:80"),
            ("192.0.2.1:80", "192.0.2.1:80"),
        ] {
            assert_eq!(connect_address(listen.parse().unwrap()).to_string(), reached);
        }
    }
}

//! Proxies requests that concern all server processes to the supervisor. The kernel assigns
//! connections to processes, so a client's next request may reach a different one.

use std::net::SocketAddr;

use axum::{
    body::Body,
    extract::Request,
    http::{Uri, header::CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use futures_util::StreamExt;
use hyper::client::conn::http1;
use hyper_util::rt::TokioIo;
use tokio::{
    net::TcpStream,
    time::{self, Duration},
};
use tokio_util::sync::CancellationToken;

use locklab_api::{middleware::security, response::problem::Problem};
use locklab_locks::error::Cause;

/// Route prefixes that cover all servers on the shared port, and one server on its own port.
const SHARED_PORT_ROUTES: [&str; 8] =
    ["/races", "/live", "/events", "/problems", "/servers", "/targets", "/metrics", "/bottleneck"];
/// The query with which the supervisor asks a server about its own locks.
pub const PROCESS_SCOPE: &str = "scope=process";
/// The timeout for the supervisor's response headers, longer than the request body timeout. The
/// kernel still accepts connections for a paused supervisor.
const FORWARD_TIMEOUT: Duration = Duration::from_secs(15);

/// The requests that a port leaves to the supervisor at this address.
#[derive(Clone, Copy)]
pub enum Forwarding {
    /// The process has no supervisor.
    None,
    /// The own port of a process has the metrics of that process.
    OwnPort(SocketAddr),
    SharedPort(SocketAddr),
}

impl Forwarding {
    pub fn supervisor_for(self, uri: &Uri) -> Option<SocketAddr> {
        match self {
            Self::None => None,
            Self::OwnPort(supervisor) => is_about_shared_state(uri).then_some(supervisor),
            Self::SharedPort(supervisor) => is_supervisor_route(uri).then_some(supervisor),
        }
    }
}

/// Whether a request is about something that all servers share, and that no single one knows.
fn is_about_shared_state(uri: &Uri) -> bool {
    let has = |pair| uri.query().is_some_and(|query| query.split('&').any(|it| it == pair));
    match uri.path() {
        "/latency" | "/products" => true,
        "/locks" => !has(PROCESS_SCOPE),
        "/events" => has("page=locks"),
        _ => false,
    }
}

/// Whether a request to the shared port is about all servers together.
fn is_supervisor_route(uri: &Uri) -> bool {
    let is_below = |route: &&str| {
        let rest = uri.path().strip_prefix(*route);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    uri.path() == "/" || SHARED_PORT_ROUTES.iter().any(is_below) || is_about_shared_state(uri)
}

/// Forwards a request to the supervisor. Forwarded live-update streams end when `stop` is
/// cancelled.
pub async fn to_supervisor(
    supervisor: SocketAddr,
    stop: &CancellationToken,
    request: Request,
) -> Response {
    let reply = time::timeout(FORWARD_TIMEOUT, send(supervisor, request)).await;
    let reply = reply.unwrap_or_else(|_| Err("timed out".into()));
    let reply = reply.unwrap_or_else(|error| {
        let detail = format!("the supervisor process is not responding: {error}");
        let mut reply = Problem::draining(detail).into_response();
        // The supervisor adds these headers to its own replies.
        security::protect(&mut reply);
        reply
    });
    let is_stream = reply.headers().get(CONTENT_TYPE).is_some_and(|it| it == "text/event-stream");
    if !is_stream {
        return reply;
    }
    // The supervisor may outlive this server, whose shutdown would otherwise wait for the stream.
    reply.map(|body| {
        let parts = body.into_data_stream().take_until(stop.clone().cancelled_owned());
        Body::from_stream(parts)
    })
}

/// Forwards a request and streams the response, since live-update streams never end.
async fn send(supervisor: SocketAddr, request: Request) -> Result<Response, Cause> {
    let stream = TokioIo::new(TcpStream::connect(supervisor).await?);
    let (mut sender, connection) = http1::handshake::<_, Body>(stream).await?;
    // It ends with the reply, or when the client hangs up.
    tokio::spawn(connection);
    Ok(sender.send_request(request).await?.map(Body::new))
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use axum::http::{StatusCode, header::X_CONTENT_TYPE_OPTIONS};
    use tokio::net::TcpListener;

    use super::*;

    /// The security headers are set even though no route produced this response.
    #[tokio::test]
    async fn forwarding_error_has_security_headers() {
        let closed_port = SocketAddr::from((Ipv4Addr::LOCALHOST, 1));
        let reply =
            to_supervisor(closed_port, &CancellationToken::new(), Request::new(Body::empty()))
                .await;
        assert_eq!(reply.status(), StatusCode::SERVICE_UNAVAILABLE);
        assert_eq!(reply.headers()[X_CONTENT_TYPE_OPTIONS], "nosniff");
    }

    #[tokio::test(start_paused = true)]
    async fn paused_supervisor_times_out() {
        let silent = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let address = silent.local_addr().unwrap();
        let stop = CancellationToken::new();
        let forwarded = to_supervisor(address, &stop, Request::new(Body::empty()));
        let reply =
            time::timeout(FORWARD_TIMEOUT * 2, forwarded).await.expect("the wait is bounded");
        assert_eq!(reply.status(), StatusCode::SERVICE_UNAVAILABLE);
    }

    #[test]
    fn shop_requests_are_not_forwarded() {
        let supervisor = SocketAddr::from((Ipv4Addr::LOCALHOST, 1));
        let ports = [Forwarding::SharedPort(supervisor), Forwarding::OwnPort(supervisor)];
        for (uris, expected) in [
            (["/locks", "/locks?product=p", "/products", "/events?page=locks"], [true, true]),
            (["/?lock=safe", "/races/1/events", "/metrics", "/events?page=live"], [true, false]),
            (["/purchase?lock=safe", "/livez", "/racesx", "/locks?scope=process"], [false, false]),
        ] {
            for uri in uris {
                let forwarded = ports.map(|it| it.supervisor_for(&uri.parse().unwrap()).is_some());
                assert_eq!(forwarded, expected, "{uri}");
            }
        }
    }
}

//! Proxies requests that concern all server processes to the supervisor. The kernel assigns
//! connections to processes, so a client's next request may reach a different one.

use std::net::SocketAddr;

use axum::{
    body::{Body, Bytes},
    extract::Request,
    http::{Method, StatusCode, Uri, header::CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use futures_util::{StreamExt, stream::FuturesUnordered};
use hyper::client::conn::http1;
use hyper_util::rt::TokioIo;
use tokio::{
    net::TcpStream,
    time::{self, Duration},
};
use tokio_util::sync::CancellationToken;

use crate::http::multi_process::{Fleet, Member, ProcessState};
use locklab_api::{middleware::security, request::params::read_bytes, response::problem::Problem};
use locklab_lab::http_client;
use locklab_locks::error::Cause;

/// Route prefixes that cover all servers.
const SUPERVISOR_ROUTES: [&str; 9] = [
    "/races",
    "/live",
    "/events",
    "/problems",
    "/servers",
    "/targets",
    "/metrics",
    "/latency",
    "/bottleneck",
];
/// The live-update stream of the locks page. Each server knows only its own orders.
const PER_PROCESS_QUERY: &str = "page=locks";
/// The timeout for the supervisor's response headers, longer than the request body timeout. The
/// kernel still accepts connections for a paused supervisor.
const FORWARD_TIMEOUT: Duration = Duration::from_secs(15);
/// The timeout per server in a broadcast.
const BROADCAST_TIMEOUT: Duration = Duration::from_secs(10);

/// The requests that a port leaves to the supervisor at this address.
#[derive(Clone, Copy)]
pub enum Forwarding {
    /// The process has no supervisor.
    None,
    /// The own port of a process answers for that process, but only the supervisor has relays.
    OwnPort(SocketAddr),
    SharedPort(SocketAddr),
}

impl Forwarding {
    pub fn supervisor_for(self, method: &Method, uri: &Uri) -> Option<SocketAddr> {
        match self {
            Self::None => None,
            Self::OwnPort(supervisor) => (uri.path() == "/latency").then_some(supervisor),
            Self::SharedPort(supervisor) => is_supervisor_route(method, uri).then_some(supervisor),
        }
    }
}

/// Whether a request is about all servers together, or about an order that any of them may have.
fn is_supervisor_route(method: &Method, uri: &Uri) -> bool {
    let is_below = |route: &&str| {
        let rest = uri.path().strip_prefix(*route);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let is_per_process = uri.query().is_some_and(|query| query.contains(PER_PROCESS_QUERY));
    let ends_lease = method == Method::POST && uri.path() == "/locks";
    ends_lease || uri.path() == "/" || SUPERVISOR_ROUTES.iter().any(is_below) && !is_per_process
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

/// Broadcasts a request to all servers, and returns the response of the one that can handle it.
pub async fn broadcast(fleet: &Fleet, request: Request) -> Response {
    let (parts, body) = request.into_parts();
    let body = match read_bytes(body).await {
        Ok(body) => Bytes::from(body),
        Err(problem) => return problem.into_response(),
    };
    let send_to = |member: Member| {
        let request = Request::from_parts(parts.clone(), Body::from(body.clone()));
        async move {
            let reply = send(http_client::connect_address(member.address), request);
            let reply = (member.does() == ProcessState::Serves)
                .then(|| time::timeout(BROADCAST_TIMEOUT, reply));
            reply?.await.ok()?.ok()
        }
    };
    let mut pending: FuturesUnordered<_> = fleet.members().into_iter().map(send_to).collect();
    let detail = "a server process is not responding, and it may hold this lease. GET /servers \
                  shows the state of each process";
    let mut failed = None;
    let mut unknown = None;
    while let Some(reply) = pending.next().await {
        match reply {
            None => failed = Some(Problem::silent(detail).into_response()),
            Some(reply) if reply.status() == StatusCode::NOT_FOUND => unknown = Some(reply),
            Some(reply) if reply.status().is_server_error() => failed = Some(reply),
            Some(reply) => return reply,
        }
    }
    failed.or(unknown).unwrap_or_else(|| Problem::silent(detail).into_response())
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

    use axum::http::header::X_CONTENT_TYPE_OPTIONS;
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
        let forwarded = |uri: &str| is_supervisor_route(&Method::GET, &uri.parse().unwrap());
        for uri in ["/", "/?lock=safe", "/races/1/events", "/metrics", "/events?page=live"] {
            assert!(forwarded(uri), "{uri}");
        }
        for uri in ["/purchase?lock=safe", "/livez", "/racesx", "/events?page=locks", "/locks"] {
            assert!(!forwarded(uri), "{uri}");
        }
        assert!(is_supervisor_route(&Method::POST, &"/locks?product=p".parse().unwrap()));
    }
}

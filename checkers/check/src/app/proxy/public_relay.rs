//! The one address at which clients reach the application during a recording, and at which the
//! application reaches itself afterwards.

use std::{convert::Infallible, io, net::SocketAddr, sync::Arc};

use http_body_util::{BodyExt, Full, combinators::UnsyncBoxBody};
use hyper::{
    Request, Response, StatusCode,
    body::{Bytes, Incoming},
    header, server,
    service::service_fn,
    upgrade,
};
use hyper_util::rt::TokioIo;
use tokio::{
    net::{TcpListener, TcpStream},
    sync::{mpsc, oneshot},
    task::JoinSet,
};
use tokio_util::sync::CancellationToken;

use crate::app::{
    model::ids::Slot,
    project::secrets::Priority,
    proxy::{gate::Gate, http, socket_owner},
};

/// Further connections wait in the listener's backlog.
const CONNECTIONS_MAX: usize = 400;

pub(crate) type RelayedResponse = Response<UnsyncBoxBody<Bytes, hyper::Error>>;

/// A request that waits for its turn. Its body has not been read.
pub(crate) struct Arrival {
    pub request: Request<Incoming>,
    /// The port of its client.
    pub port: u16,
    pub reply: oneshot::Sender<io::Result<RelayedResponse>>,
}

impl Arrival {
    /// Sends it to an application without recording it.
    pub(crate) async fn pass(self, app: SocketAddr) {
        self.reply.send(pass(app, self.request, CancellationToken::new()).await).ok();
    }
}

/// The gate of a testbed, and its applications of A and B.
pub(crate) type Upstream = (Gate, [SocketAddr; 2]);

#[derive(Clone)]
struct Route {
    /// The first one serves the recording.
    upstreams: Arc<[Upstream]>,
    arrivals: mpsc::Sender<Arrival>,
    /// Cancelled when the recording ends.
    ended: CancellationToken,
}

/// Dropping it closes its listeners and its connections.
pub(crate) struct PublicRelay {
    pub arrivals: mpsc::Receiver<Arrival>,
    ended: CancellationToken,
    _listeners: JoinSet<()>,
}

impl PublicRelay {
    pub(crate) fn start(listeners: Vec<TcpListener>, upstreams: Arc<[Upstream]>) -> Self {
        let (sender, arrivals) = mpsc::channel(2 * CONNECTIONS_MAX);
        let route = Route { upstreams, arrivals: sender, ended: CancellationToken::new() };
        let listeners =
            listeners.into_iter().map(|listener| listen(listener, route.clone())).collect();
        Self { arrivals, ended: route.ended, _listeners: listeners }
    }

    /// Closes every connection. From now on, only the application itself gets through, because a
    /// browser that is still open would disturb the runs.
    pub(crate) fn end_recording(&mut self) {
        self.ended.cancel();
        self.arrivals.close();
    }
}

async fn listen(listener: TcpListener, route: Route) {
    let mut connections = JoinSet::new();
    while let Ok((client, address)) = listener.accept().await {
        while connections.try_join_next().is_some() {}
        connections.spawn(serve(client, address.port(), route.clone()));
        if connections.len() == CONNECTIONS_MAX {
            connections.join_next().await;
        }
    }
}

async fn serve(client: TcpStream, port: u16, route: Route) {
    client.set_nodelay(true).ok();
    let closed =
        if route.ended.is_cancelled() { CancellationToken::new() } else { route.ended.clone() };
    let service = service_fn(|request| async {
        let response = route.relay(request, port).await;
        Ok::<_, Infallible>(response.unwrap_or_else(|error| {
            own_response(
                StatusCode::BAD_GATEWAY,
                &format!("The application did not respond: {error}"),
            )
        }))
    });
    let connection = server::conn::http1::Builder::new()
        .preserve_header_case(true)
        .serve_connection(TokioIo::new(client), service)
        .with_upgrades();
    closed.run_until_cancelled(connection).await;
}

impl Route {
    async fn relay(&self, request: Request<Incoming>, port: u16) -> io::Result<RelayedResponse> {
        if self.ended.is_cancelled() {
            let own_app = self.upstreams.iter().find_map(|(gate, apps)| {
                let owner = socket_owner::slot(gate, port)?;
                Some(apps[usize::from(owner == Slot::B)])
            });
            return match own_app {
                Some(app) => pass(app, request, CancellationToken::new()).await,
                None => Ok(own_response(
                    StatusCode::SERVICE_UNAVAILABLE,
                    "The recording has ended. Locklab is checking its requests.",
                )),
            };
        }
        let (gate, [app, _]) = &self.upstreams[0];
        if is_stream(&request) {
            gate.secrets().add_request(request.uri(), request.headers(), &[], Priority::Low);
            return pass(*app, request, self.ended.clone()).await;
        }
        let (reply, response) = oneshot::channel();
        self.arrivals.send(Arrival { request, port, reply }).await.ok();
        response.await.map_err(io::Error::other)?
    }
}

fn is_stream(request: &Request<Incoming>) -> bool {
    let headers = request.headers();
    let has = |name, text: &str| {
        headers
            .get(name)
            .and_then(|value| value.to_str().ok())
            .is_some_and(|value| value.to_lowercase().contains(text))
    };

    request.method().is_safe()
        && (has(header::UPGRADE, "websocket") || has(header::ACCEPT, "text/event-stream"))
}

/// `closed` ends the tunnel of a WebSocket.
async fn pass(
    app: SocketAddr,
    mut request: Request<Incoming>,
    closed: CancellationToken,
) -> io::Result<RelayedResponse> {
    let client_side = upgrade::on(&mut request);
    let mut response = http::exchange_with(app, request).await?;
    if response.status() == StatusCode::SWITCHING_PROTOCOLS {
        tokio::spawn(
            closed.run_until_cancelled_owned(http::tunnel(client_side, upgrade::on(&mut response))),
        );
    }
    Ok(response.map(BodyExt::boxed_unsync))
}

fn own_response(status: StatusCode, text: &str) -> RelayedResponse {
    let body = Full::new(Bytes::from(format!("{text}\n"))).map_err(|never| match never {});
    let mut response = Response::new(body.boxed_unsync());
    *response.status_mut() = status;
    response.headers_mut().insert(
        header::CONTENT_TYPE,
        header::HeaderValue::from_static("text/plain; charset=utf-8"),
    );
    response
}

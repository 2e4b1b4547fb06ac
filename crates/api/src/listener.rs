//! The accept loop, with what `axum::serve` lacks: a connection limit, eviction of idle
//! connections, and timeouts for slow clients.
//!
//! # Shutdown
//!
//! Shutdown has three phases, and a cancellation token starts each:
//!
//! 1. The caller cancels `stop`. The listener accepts its backlog, and closes. Every response from
//!    then on has `Connection: close`, so active clients disconnect by themselves.
//! 2. `close_idle` follows after a grace period for requests in transit. Idle connections close at
//!    once, and the others after their response.
//! 3. `close_all` follows at the drain deadline, and drops the remaining connections without a
//!    response. Each connection watches its own child of that token, which an eviction cancels too.

mod connection_table;
mod oversized_head;

use std::{
    convert::Infallible,
    iter,
    net::SocketAddr,
    pin::{Pin, pin},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    task::{Context, Poll},
};

use futures_util::{FutureExt, future::Either};
use hyper::{
    Request, Response,
    body::{Body, Frame, Incoming, SizeHint},
    header::{CONNECTION, HeaderName, HeaderValue},
    server::conn::http1,
    service::service_fn,
};
use hyper_util::rt::TokioIo;
use nix::sys::resource::{Resource, getrlimit, setrlimit};
use tokio::{
    net::{TcpListener, TcpStream},
    time::{self, Duration, Instant},
};
use tokio_io_timeout::TimeoutStream;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use self::{
    connection_table::{ConnectionTable, Slot},
    oversized_head::{ClientStream, HEAD_MAX},
};
use crate::{
    request::client::{CONNECTIONS_MAX, Client},
    service::{PROBE_PATHS, Service},
};

/// The listen backlog, which the operating system may reduce. A client that finds it full waits for
/// a second or more before it connects again.
pub const BACKLOG: u32 = CONNECTIONS_MAX as u32;
/// The most extra connections above the limit, for health checks and rejections.
const OVERFLOW_CONNECTIONS_MAX: usize = 256;
/// The timeout for the headers of its first request.
const FIRST_HEADER_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for the headers of later requests. It also closes idle connections.
const HEADER_TIMEOUT: Duration = Duration::from_secs(60);
/// Announces [`HEADER_TIMEOUT`], so that a client's pool can retire an idle connection before a
/// request races its closing.
const KEEP_ALIVE: (HeaderName, HeaderValue) =
    (HeaderName::from_static("keep-alive"), HeaderValue::from_static("timeout=60"));
/// How long a client may stop reading. What was sent to it waits in memory meanwhile.
const WRITE_TIMEOUT: Duration = Duration::from_secs(20);
/// The backoff after a failed `accept`, such as when file descriptors have run out.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(10);
/// How long idle connections stay open on shutdown, so that a request in transit does not hit a
/// closed connection.
const SHUTDOWN_GRACE: Duration = Duration::from_millis(500);

/// Serves until `stop` is cancelled, then drains connections for at most `drain` and closes the
/// rest. Returns whether all drained in time, and the drain deadline.
///
/// # Cancellation
/// Dropping the future closes the listener. Open connections go on in their own tasks.
pub async fn serve(
    listener: TcpListener,
    service: Service,
    stop: &CancellationToken,
    drain: Duration,
) -> (bool, Instant) {
    let connections = Arc::new(Connections::new(stop.clone()));
    let mut accept_errors = LogThrottle::default();
    loop {
        let accept = async {
            connections.table.wait_for_room().await;
            listener.accept().await
        };
        let Some(accepted) = stop.run_until_cancelled(accept).await else { break };
        match accepted {
            Ok(client) => connections.spawn_connection(&service, client),
            Err(error) => {
                if accept_errors.allows(Instant::now()) {
                    tracing::warn!(%error, "cannot accept connections");
                }
                connections.table.evict_idle();
                time::sleep(ACCEPT_BACKOFF).await;
            }
        }
    }
    for client in drain_backlog(listener) {
        connections.spawn_connection(&service, client);
    }
    connections.drain(drain).await
}

/// Allows one log line a second. Without file descriptors, each eviction lets one `accept` succeed,
/// and the next fails again.
#[derive(Default)]
struct LogThrottle {
    logged_at: Option<Instant>,
}

impl LogThrottle {
    fn allows(&mut self, now: Instant) -> bool {
        let is_due = self.logged_at.is_none_or(|last| now - last >= Duration::from_secs(1));
        if is_due {
            self.logged_at = Some(now);
        }
        is_due
    }
}

/// Accepts the connections in the backlog, which the kernel would reset, and closes the listener.
fn drain_backlog(listener: TcpListener) -> impl Iterator<Item = (TcpStream, SocketAddr)> {
    // Calls `accept` directly: tokio may not have seen the readiness event yet.
    let listener = listener.into_std().ok();
    let accept = move || {
        let (stream, address) = listener.as_ref()?.accept().ok()?;
        stream.set_nonblocking(true).ok()?;
        Some((TcpStream::from_std(stream).ok()?, address))
    };
    // Bounded, so that this ends even if clients keep connecting.
    iter::from_fn(accept).take(CONNECTIONS_MAX)
}

struct Connections {
    table: Arc<ConnectionTable>,
    /// One task per connection.
    tasks: TaskTracker,
    // The three phases of a shutdown: see the top of this file.
    stop: CancellationToken,
    close_idle: CancellationToken,
    close_all: CancellationToken,
}

impl Connections {
    /// Starts with no connections. Clients may use three quarters of the files that this process
    /// may open. The rest is for overflow connections, and for connections to the backends.
    fn new(stop: CancellationToken) -> Self {
        let file_limit = raise_file_limit().unwrap_or(usize::MAX);
        let max = CONNECTIONS_MAX.min(file_limit / 4 * 3);
        let table = ConnectionTable::new(max, OVERFLOW_CONNECTIONS_MAX.min(file_limit / 8));
        let close_idle = CancellationToken::new();
        let close_all = CancellationToken::new();
        let tasks = TaskTracker::new();
        Self { table, tasks, stop, close_idle, close_all }
    }

    /// Runs the last two phases of a shutdown. Returns what [`serve`] does.
    async fn drain(&self, timeout: Duration) -> (bool, Instant) {
        let deadline = Instant::now() + timeout;
        self.tasks.close();
        time::timeout(SHUTDOWN_GRACE.min(timeout / 2), self.tasks.wait()).await.ok();
        self.close_idle.cancel();
        let finished = time::timeout_at(deadline, self.tasks.wait()).await.is_ok();
        self.close_all.cancel();
        (finished, deadline)
    }

    /// Spawns a task for a connection.
    fn spawn_connection(
        self: &Arc<Self>,
        service: &Service,
        (stream, address): (TcpStream, SocketAddr),
    ) {
        // This fails only if the client has already disconnected, which the connection notices too.
        stream.set_nodelay(true).ok();
        let permit = self.admit();
        let service = service.clone();
        let task_permit = Arc::clone(&permit);
        let answer = move |mut request: Request<Incoming>, is_overflow| {
            request.extensions_mut().insert(Client { address: address.ip(), is_overflow });
            service.clone().answer(request.map(axum::body::Body::new))
        };
        let service = service_fn(move |request: Request<Incoming>| {
            let is_overflow = permit.slot.is_overflow();
            let response = if is_overflow && !PROBE_PATHS.contains(&request.uri().path()) {
                let permit = Arc::clone(&permit);
                let answer = answer.clone();
                // Boxed, so that other requests need no room for it.
                Either::Right(Box::pin(async move {
                    answer(request, !permit.slot.promote().await).await
                }))
            } else {
                Either::Left(answer(request, is_overflow))
            };
            Arc::clone(&permit).serve(response)
        });
        let mut stream = TimeoutStream::new(stream);
        stream.set_write_timeout(Some(WRITE_TIMEOUT));
        let mut stream = ClientStream::new(Box::pin(stream));
        let close_idle = self.close_idle.clone();
        self.tasks.spawn(async move {
            let mut http = http1::Builder::new();
            // hyper would set a timer for each request. `ConnectionPermit::wait_for_header_timeout`
            // takes its place.
            http.header_read_timeout(None::<Duration>)
                .max_buf_size(HEAD_MAX)
                .max_header_size(HEAD_MAX);
            let result = async {
                let result = {
                    let mut serving =
                        pin!(http.serve_connection(TokioIo::new(&mut stream), service));
                    tokio::select! {
                        // Poll the connection first: during shutdown, hyper does not read a pending
                        // request.
                        biased;
                        result = serving.as_mut() => result,
                        () = close_idle.cancelled() => {
                            serving.as_mut().graceful_shutdown();
                            serving.await
                        }
                    }
                };
                // An error only says that the client has gone.
                stream.finish().await.ok();
                result
            };
            tokio::select! {
                // This comes first. After `close_all`, purchases are abandoned, and their handlers
                // would reply that the server stops. Without this order, some clients would get
                // that reply and others none.
                biased;
                () = task_permit.slot.connection.close_signal.cancelled() => {}
                // Client disconnects are normal. The purchase continues in its own task.
                result = result => if let Err(error) = result {
                    tracing::debug!(%error, "connection");
                },
                () = task_permit.wait_for_header_timeout() => {}
            }
        });
    }

    fn admit(self: &Arc<Self>) -> Arc<ConnectionPermit> {
        Arc::new(ConnectionPermit {
            slot: self.table.insert(self.close_all.child_token()),
            has_request: AtomicBool::new(false),
            connections: Arc::clone(self),
        })
    }
}

/// What a connection's task shares with its requests.
struct ConnectionPermit {
    slot: Slot,
    /// Whether the client has ever sent the headers of a request.
    has_request: AtomicBool,
    connections: Arc<Connections>,
}

impl ConnectionPermit {
    /// Resolves when the header timeout is exceeded. It checks every ten seconds, so a client may
    /// get that much longer.
    async fn wait_for_header_timeout(&self) {
        loop {
            time::sleep(FIRST_HEADER_TIMEOUT).await;
            if !self.has_request.load(Ordering::Relaxed) || self.slot.idle_time() >= HEADER_TIMEOUT
            {
                return;
            }
        }
    }

    /// Serves one request. The connection is idle again once the response is sent.
    fn serve<B: Body>(
        self: Arc<Self>,
        response: impl Future<Output = Response<B>>,
    ) -> impl Future<Output = Result<Response<GuardedBody<B>>, Infallible>> {
        self.has_request.store(true, Ordering::Relaxed);
        self.slot.set_busy();
        let guard = RequestGuard(self);
        // An async function would store `response` twice, as argument and as awaited future. That
        // costs memory for every connection, and a copy for every request.
        response.map(|mut response| {
            let headers = response.headers_mut();
            let (keep_alive, timeout) = KEEP_ALIVE;
            if guard.0.connections.stop.is_cancelled() {
                headers.insert(CONNECTION, HeaderValue::from_static("close"));
            }
            if headers.get(CONNECTION).is_some_and(|value| value == "close") {
                // A response that the supervisor made has the header already.
                headers.remove(keep_alive);
            } else {
                headers.insert(keep_alive, timeout);
            }
            Ok(response.map(|body| GuardedBody {
                is_empty: body.is_end_stream(),
                body,
                _guard: guard,
            }))
        })
    }
}

/// Marks the connection as busy until it is dropped.
struct RequestGuard(Arc<ConnectionPermit>);

impl Drop for RequestGuard {
    fn drop(&mut self) {
        self.0.slot.set_idle();
    }
}

/// The body of a reply. The connection is busy until hyper drops it.
struct GuardedBody<B> {
    body: B,
    is_empty: bool,
    _guard: RequestGuard,
}

impl<B: Body + Unpin> Body for GuardedBody<B> {
    type Data = B::Data;
    type Error = B::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<B::Data>, B::Error>>> {
        Pin::new(&mut self.body).poll_frame(cx)
    }

    /// Never reports the last chunk. hyper would drop the body as soon as it has that chunk, and a
    /// slow client may take minutes to read a long one.
    fn is_end_stream(&self) -> bool {
        self.is_empty
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

/// The open file limit, after raising it as far as needed and allowed: shells set it to about a
/// thousand.
fn raise_file_limit() -> Option<usize> {
    let (soft_limit, hard_limit) = getrlimit(Resource::RLIMIT_NOFILE).ok()?;
    let target = soft_limit.max(hard_limit.min(2 * CONNECTIONS_MAX as u64));
    let is_raised = setrlimit(Resource::RLIMIT_NOFILE, target, hard_limit).is_ok();
    usize::try_from(if is_raised { target } else { soft_limit }).ok()
}

#[cfg(test)]
mod tests {
    use http_body_util::BodyExt;

    use super::*;

    #[test]
    fn accept_errors_are_logged_once_a_second() {
        let start = Instant::now();
        let mut throttle = LogThrottle::default();
        let logged = (0..250).filter(|error| throttle.allows(start + ACCEPT_BACKOFF * *error));
        assert_eq!(logged.collect::<Vec<u32>>(), [0, 100, 200]);
    }

    #[test]
    fn keep_alive_announces_the_idle_timeout() {
        let (_, announced) = KEEP_ALIVE;
        assert_eq!(announced, format!("timeout={}", HEADER_TIMEOUT.as_secs()));
    }

    /// A connection becomes evictable only after its response is sent.
    #[tokio::test(start_paused = true)]
    async fn served_connection_can_be_evicted() {
        let connections = Arc::new(Connections::new(CancellationToken::new()));
        let permit = connections.admit();
        let response = Arc::clone(&permit).serve(async { Response::new("sold".to_owned()) }).await;
        let mut body = response.unwrap().into_body();
        assert!(body.frame().await.is_some());
        assert!(!body.is_end_stream(), "hyper would drop it before it was sent");
        time::advance(WRITE_TIMEOUT).await;
        assert!(!connections.table.evict_idle());
        drop(body);
        time::advance(WRITE_TIMEOUT).await;
        assert!(connections.table.evict_idle());
        assert!(permit.slot.connection.close_signal.is_cancelled());
    }
}

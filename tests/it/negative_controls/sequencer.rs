//! A load balancer for two servers, which decides whether purchases overlap.

use std::sync::Arc;

use axum::{
    Router,
    body::Bytes,
    http::{HeaderMap, Method, StatusCode, Uri, header},
};
use tokio::{
    sync::{Mutex, Notify},
    task::JoinHandle,
    time::{self, Duration},
};

use crate::support::{held_purchase::hold_at, locklab_server::Server, proxy::listen};

const HOLD_TIMEOUT: Duration = Duration::from_secs(60);

struct Request {
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
}

type Response = (StatusCode, HeaderMap, Bytes);

/// Sends purchases to the servers in turn, one at a time. All other requests go to the first.
pub struct Sequencer {
    pub url: String,
    task: JoinHandle<()>,
}

struct State {
    servers: [Server; 2],
    /// Whether the second purchase runs while the first is between its read and its write.
    forces_overlap: bool,
    /// The number of purchases so far. Its lock is the turn.
    purchases: Mutex<usize>,
    second_ended: Notify,
}

impl Sequencer {
    pub async fn start(servers: [Server; 2], forces_overlap: bool) -> Self {
        let listener = listen().await;
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (purchases, second_ended) = Default::default();
        let state = Arc::new(State { servers, forces_overlap, purchases, second_ended });
        let forward = move |method, uri, headers, body| async move {
            state.forward(&Request { method, uri, headers, body }).await
        };
        let router = Router::new().fallback(forward);
        let task = tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        Self { url, task }
    }
}

impl Drop for Sequencer {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl State {
    async fn forward(&self, request: &Request) -> Response {
        let Request { uri, .. } = request;
        let first = &self.servers[0];
        if uri.path() != "/purchase" {
            return request.send(first, &uri.to_string()).await;
        }
        let mut turn = self.purchases.lock().await;
        let number = *turn;
        *turn += 1;
        if self.forces_overlap && number == 0 {
            let path = format!("/purchase?{}&{}", uri.query().unwrap_or_default(), hold_at("work"));
            let resume = async {
                time::timeout(HOLD_TIMEOUT, until_held(first))
                    .await
                    .expect("the first purchase is held");
                drop(turn);
                self.second_ended.notified().await;
                first.end_pauses();
            };
            return tokio::join!(request.send(first, &path), resume).0;
        }
        let response = request.send(&self.servers[number % 2], &uri.to_string()).await;
        self.second_ended.notify_one();
        response
    }
}

impl Request {
    async fn send(&self, server: &Server, path: &str) -> Response {
        let request = server.request(self.method.clone(), path).headers(self.headers.clone());
        let response = request.body(self.body.clone()).send().await.unwrap();
        let mut headers = response.headers().clone();
        headers.remove(header::TRANSFER_ENCODING);
        (response.status(), headers, response.bytes().await.unwrap())
    }
}

/// The future of `until` is not `Send`, which that of a handler must be.
async fn until_held(server: &Server) {
    while server.metric("locklab_faults_active{fault=\"pause\"}").await == 0.0 {
        time::sleep(Duration::from_millis(5)).await;
    }
}

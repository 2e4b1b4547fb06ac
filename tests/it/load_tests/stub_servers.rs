//! Stub servers whose responses the test chooses, so that a verdict does not depend on timing.

use std::{future, sync::Arc, time::Duration};

use axum::{
    Router,
    http::{HeaderMap, StatusCode, Uri},
};
use parking_lot::Mutex;
use serde_json::Value;
use tokio::{net::TcpListener, time};

use crate::support::polling::until;

/// How a stub responds to a purchase.
#[derive(Clone, Copy)]
pub enum Purchase {
    /// With its JSON, like to any request.
    Normal,
    /// The same, after so many ms.
    Slow(u64),
    /// With 200 and this body.
    Body(&'static str),
    /// With 503, as if its store were down.
    Unavailable,
    /// With 503, and so to all later requests.
    Outage,
    /// With 500.
    Error,
    /// Never.
    Silent,
}

pub struct Behaviour {
    /// The response to each purchase, by its number from 0.
    pub purchase: fn(usize) -> Purchase,
    /// The delay of every response.
    pub latency: Duration,
    /// The `Keep-Alive` header.
    pub keep_alive: &'static str,
    /// Paths that return 404.
    pub missing: &'static [&'static str],
}

impl Default for Behaviour {
    fn default() -> Self {
        Self {
            purchase: |_| Purchase::Normal,
            latency: Duration::ZERO,
            keep_alive: "timeout=60",
            missing: &[],
        }
    }
}

#[derive(Clone, Debug)]
pub struct Request {
    pub path: String,
    pub headers: HeaderMap,
    pub body: String,
}

#[derive(Default)]
struct State {
    requests: Vec<Request>,
    purchases: usize,
    is_down: bool,
}

/// Responds to every request with the same JSON, in which `{request}` stands for the request's
/// number. `/metrics` returns the JSON's member `metrics`.
pub struct Stub {
    pub url: String,
    state: Arc<Mutex<State>>,
}

impl Stub {
    pub async fn start(response: &Value) -> Self {
        Self::with(response, Behaviour::default()).await
    }

    pub async fn with_purchases(response: &Value, purchase: fn(usize) -> Purchase) -> Self {
        Self::with(response, Behaviour { purchase, ..Behaviour::default() }).await
    }

    pub async fn with(answer: &Value, behaviour: Behaviour) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let stub = Self { url, state: Arc::default() };
        let state = Arc::clone(&stub.state);
        let metrics = answer["metrics"].as_str().unwrap_or_default().to_owned();
        let template = answer.to_string();
        let Behaviour { purchase, latency, keep_alive, missing } = behaviour;
        let respond = move |uri: Uri, headers: HeaderMap, body: String| async move {
            let is_crash = body.contains("crash@");
            let request = Request { path: uri.path().to_owned(), headers, body };
            let (number, response) = state.lock().receive(request, purchase);
            let usual = if uri.path() == "/metrics" { &*metrics } else { &*template };
            time::sleep(latency).await;
            let (status, body) = match response {
                _ if missing.contains(&uri.path()) => (StatusCode::NOT_FOUND, "{}"),
                Purchase::Normal if is_crash => (StatusCode::INTERNAL_SERVER_ERROR, usual),
                Purchase::Normal => (StatusCode::OK, usual),
                Purchase::Slow(ms) => {
                    time::sleep(Duration::from_millis(ms)).await;
                    (StatusCode::OK, usual)
                }
                Purchase::Body(body) => (StatusCode::OK, body),
                Purchase::Unavailable | Purchase::Outage => {
                    (StatusCode::SERVICE_UNAVAILABLE, r#"{"outcome": "unavailable"}"#)
                }
                Purchase::Error => (StatusCode::INTERNAL_SERVER_ERROR, "{}"),
                Purchase::Silent => future::pending().await,
            };
            let headers = [("content-type", "application/json"), ("keep-alive", keep_alive)];
            (status, headers, body.replace("{request}", &number.to_string()))
        };
        let router = Router::new().fallback(respond);
        tokio::spawn(async move { axum::serve(listener, router).await });
        stub
    }

    pub fn requests(&self) -> Vec<Request> {
        self.state.lock().requests.clone()
    }

    /// The bodies of the purchases so far.
    pub fn purchases(&self) -> Vec<Value> {
        let purchases = self.requests().into_iter().filter(|it| it.path == "/purchase");
        purchases.map(|it| serde_json::from_str(&it.body).unwrap()).collect()
    }

    pub async fn first_purchase(&self) {
        until("a purchase arrives", async || self.state.lock().purchases > 0).await;
    }
}

impl State {
    /// Records a request, and returns its number and its response.
    fn receive(&mut self, request: Request, purchase: fn(usize) -> Purchase) -> (usize, Purchase) {
        let response = if self.is_down {
            Purchase::Outage
        } else if request.path == "/purchase" {
            self.purchases += 1;
            purchase(self.purchases - 1)
        } else {
            Purchase::Normal
        };
        self.is_down = matches!(response, Purchase::Outage);
        self.requests.push(request);
        (self.requests.len(), response)
    }
}

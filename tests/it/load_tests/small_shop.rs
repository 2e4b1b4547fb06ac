//! A shop that has none of Locklab's routes, with or without a race, for `your-endpoint-test.js`.

use std::{
    collections::{HashMap, HashSet},
    io,
    sync::Arc,
};

use axum::body::{Body, to_bytes};
use hyper::{HeaderMap, Request, Response, body::Incoming, server::conn::http1, service};
use hyper_util::rt::TokioIo;
use parking_lot::Mutex;
use tokio::{net::TcpListener, sync::Barrier, time::timeout};

use crate::support::timeouts::DEADLINE;

/// The purchases of one race.
pub const CLIENTS: usize = 5;
/// The sales that `/sales` counts before the first race.
const EARLIER_SALES: usize = 100;

#[derive(Clone, Copy)]
pub struct Design {
    /// Whether each purchase acts on the stock that it read before any other one wrote.
    pub is_racy: bool,
    pub stock: i64,
    /// The statuses of a sale and of a rejection. A redirect leads to `/thanks` or `/cart`.
    pub statuses: [u16; 2],
    /// Only so many purchases reach the stock. The others get this status.
    pub admits: (usize, u16),
    /// Only so many purchases get a response. The connections of the others are closed.
    pub responds_to: usize,
    /// Whether `/sales` shows only one more sale per request, like a queue that is worked off.
    pub decides_later: bool,
    /// Whether a response that is repeated for an idempotency key says so in a header.
    pub marks_replays: bool,
    /// The last so many purchases get the status of a rejection, with an error in the body.
    pub deadlocks: usize,
}

pub const CORRECT: Design = Design {
    is_racy: false,
    stock: 2,
    statuses: [201, 409],
    admits: (CLIENTS, 429),
    responds_to: CLIENTS,
    decides_later: false,
    marks_replays: false,
    deadlocks: 0,
};

#[derive(Clone, Debug)]
pub struct Purchase {
    /// The path and the query.
    pub target: String,
    pub headers: HeaderMap,
    pub body: String,
    pub reused_connection: bool,
}

impl Purchase {
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(|value| value.to_str().unwrap())
    }
}

#[derive(Default)]
struct State {
    stock: i64,
    /// The purchases since the last restock.
    purchases: Vec<Purchase>,
    decided: usize,
    sales: usize,
    visible_sales: usize,
    /// Whether the purchase with this idempotency key sold.
    keys: HashMap<String, bool>,
}

pub struct Shop {
    pub url: String,
    design: Design,
    state: Mutex<State>,
    all_have_read: Barrier,
}

impl Shop {
    pub async fn start(design: Design) -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let shop = Arc::new(Self {
            url: format!("http://{}", listener.local_addr().unwrap()),
            design,
            state: Mutex::new(State { stock: design.stock, ..State::default() }),
            all_have_read: Barrier::new(design.admits.0),
        });
        let serving = Arc::clone(&shop);
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let shop = Arc::clone(&serving);
                let is_used = Mutex::new(false);
                let service = service::service_fn(move |request| {
                    let is_reused = std::mem::replace(&mut *is_used.lock(), true);
                    Arc::clone(&shop).respond(request, is_reused)
                });
                tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
            }
        });
        shop
    }

    pub fn purchases(&self) -> Vec<Purchase> {
        self.state.lock().purchases.clone()
    }

    pub fn sales(&self) -> usize {
        self.state.lock().sales
    }

    /// Resets all but the idempotency keys.
    pub fn restock(&self) {
        let mut state = self.state.lock();
        let keys = std::mem::take(&mut state.keys);
        *state = State { stock: self.design.stock, keys, ..State::default() };
    }

    /// An error closes the connection without a response.
    async fn respond(
        self: Arc<Self>,
        request: Request<Incoming>,
        reused_connection: bool,
    ) -> io::Result<Response<String>> {
        let (parts, body) = request.into_parts();
        if parts.uri.path() != "/buy" {
            return Ok(self.page(parts.uri.path(), &parts.headers));
        }
        let body = to_bytes(Body::new(body), usize::MAX).await.unwrap();
        let body = String::from_utf8(body.into()).unwrap();
        let target = parts.uri.to_string();
        self.buy(Purchase { target, headers: parts.headers, body, reused_connection }).await
    }

    fn page(&self, path: &str, headers: &HeaderMap) -> Response<String> {
        let mut state = self.state.lock();
        let step = if self.design.decides_later { 1 } else { CLIENTS };
        if path == "/sales" {
            state.visible_sales = state.sales.min(state.visible_sales + step);
        }
        let total = EARLIER_SALES + state.visible_sales;
        let (status, body) = match path {
            "/sales" => (200, format!(r#"{{"orders": {{"total": {total}}}}}"#)),
            "/orders" if headers.contains_key("x-admin") => {
                (200, format!("{:?}", vec![0; state.sales]))
            }
            "/orders" => (401, String::new()),
            "/stock" => (200, state.stock.to_string()),
            // A counter that loses updates, as the stock does.
            "/stock-taken" => (200, (self.design.stock - state.stock).to_string()),
            "/all-products" => (200, (10 * state.sales).to_string()),
            "/fragile" if state.purchases.is_empty() => (200, "0".to_owned()),
            "/fragile" => (503, String::new()),
            _ => (404, String::new()),
        };
        Response::builder().status(status).header("set-cookie", "session=guest").body(body).unwrap()
    }

    async fn buy(&self, purchase: Purchase) -> io::Result<Response<String>> {
        let key = purchase.header("idempotency-key").map(str::to_owned);
        let read = {
            let mut state = self.state.lock();
            state.purchases.push(purchase);
            // A purchase that was resent comes after the race.
            if state.purchases.len() > CLIENTS {
                return Ok(self.receipt(false, false));
            }
            if let Some(&sold) = key.as_ref().and_then(|key| state.keys.get(key)) {
                return Ok(self.receipt(sold, self.design.marks_replays));
            }
            let (admitted, status) = self.design.admits;
            if state.purchases.len() > admitted {
                return Ok(Response::builder().status(status).body(String::new()).unwrap());
            }
            state.stock
        };
        timeout(DEADLINE, self.all_have_read.wait()).await.unwrap();
        let mut state = self.state.lock();
        let sessions: HashSet<_> = state.purchases.iter().map(|it| it.header("cookie")).collect();
        let is_one_session = sessions.len() == 1 && sessions.contains(&Some("session=alice"));
        // Like PHP, the shop serializes the requests of a session.
        let stock = if self.design.is_racy && !is_one_session { read } else { state.stock };
        let sold = stock > 0;
        if sold {
            state.stock = stock - 1;
            state.sales += 1;
        }
        state.keys.extend(key.map(|key| (key, sold)));
        state.decided += 1;
        if state.decided > self.design.responds_to {
            return Err(io::ErrorKind::ConnectionAborted.into());
        }
        let receipt = self.receipt(sold, false);
        if state.decided + self.design.deadlocks > CLIENTS {
            return Ok(
                receipt.map(|_| format!("PDO::exec: deadlock 1213 in {:016x}", state.decided))
            );
        }
        Ok(receipt)
    }

    fn receipt(&self, sold: bool, is_replay: bool) -> Response<String> {
        let status = self.design.statuses[usize::from(!sold)];
        let mut response = Response::builder().status(status);
        if (300..400).contains(&status) {
            response = response.header("location", if sold { "/thanks" } else { "/cart" });
        }
        if is_replay {
            response = response.header("idempotent-replayed", "true");
        }
        response.body(if sold { "ordered" } else { "sold out" }.to_owned()).unwrap()
    }
}

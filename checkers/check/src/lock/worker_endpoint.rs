//! `$LOCKLAB/read` and `$LOCKLAB/write`, by which a worker reports its critical section.

use std::{convert::Infallible, future};

use hyper::{
    Request, Response, StatusCode, Uri, body::Incoming, server::conn::http1, service::service_fn,
};
use hyper_util::rt::TokioIo;
use tokio::{net::TcpListener, task::JoinSet, time::Instant};

use crate::{
    engine::text::shorten,
    lock::worker_history::{Fault, History, SharedHistory},
};

const CONNECTIONS_MAX: usize = 8;

/// Serves one worker until the future is dropped. `prefix` is the random path in its `$LOCKLAB`.
pub(crate) async fn serve(listener: TcpListener, prefix: String, history: SharedHistory) {
    let mut connections = JoinSet::new();
    loop {
        let stream = match listener.accept().await {
            Ok((stream, _)) => stream,
            Err(error) => return history.send_modify(|it| it.violate(error.to_string())),
        };
        while connections.try_join_next().is_some() {}
        if connections.len() == CONNECTIONS_MAX {
            let limit = "Locklab serves at most 8 HTTP connections of a worker at once";
            history.send_modify(|it| it.reached_limit = Some(limit));
            connections.join_next().await;
        }
        let prefix = prefix.clone();
        let history = history.clone();
        let service = service_fn(move |request: Request<Incoming>| {
            respond(request.uri().clone(), prefix.clone(), history.clone())
        });
        connections.spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
    }
}

/// A worker always gets 200, because HTTP clients differ in how they treat errors.
async fn respond(
    uri: Uri,
    prefix: String,
    history: SharedHistory,
) -> Result<Response<String>, Infallible> {
    let mut response = Response::new(String::new());
    match uri.path().strip_prefix(&prefix) {
        Some("/read") => {
            history.send_modify(|it| enter(it, uri.query().unwrap_or_default()));
            let _work = Work(&history);
            history.subscribe().wait_for(|it| it.is_work_done).await.ok();
        }
        Some("/write") => {
            history.send_modify(write);
            history.subscribe().wait_for(|it| it.wrote.is_some()).await.ok();
            if history.borrow().fault == Fault::DelayWrite {
                future::pending::<()>().await;
            }
        }
        Some(other) => history.send_modify(|it| {
            let path = shorten(other, 40);
            it.violate(format!("the worker called $LOCKLAB{path} instead of /read or /write"));
        }),
        None => *response.status_mut() = StatusCode::NOT_FOUND,
    }
    Ok(response)
}

fn enter(history: &mut History, query: &str) {
    if history.called_read.is_some() {
        return history.violate(
            "the worker called /read twice. Each run of the worker must acquire the lock only \
             once",
        );
    }
    history.called_read = Some(Instant::now());
    history.entered = history.called_read.filter(|_| !history.is_call_held());
    if let Some(token) = query.split('&').find_map(|pair| pair.strip_prefix("token=")) {
        history.token = token.parse().ok();
        if history.token.is_none() {
            let token = shorten(token, 40);
            history.violate(format!("the fencing token {token:?} is not an unsigned integer"));
        }
    }
}

fn write(history: &mut History) {
    match (history.called_read, history.called_write) {
        (Some(_), None) => {
            history.called_write = Some(Instant::now());
            history.wrote = history.called_write.filter(|_| !history.is_call_held());
        }
        (Some(_), Some(_)) => history.violate("the worker called /write twice"),
        (None, _) => history.violate("the worker called /write before /read"),
    }
}

/// A pending `/read`. Hyper drops it when the worker disconnects.
struct Work<'a>(&'a SharedHistory);

impl Drop for Work<'_> {
    fn drop(&mut self) {
        self.0.send_modify(|it| it.cancelled = (!it.is_work_done).then(Instant::now));
    }
}

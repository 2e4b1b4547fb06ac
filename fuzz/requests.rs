//! Whole HTTP requests, to a server with an embedded Redis. Whatever a client sends, the server must
//! not fail. The first line of an input is the method and the path, the second line is a header,
//! and the rest is the body.
#![no_main]

use std::{sync::LazyLock, time::Duration};

use axum::{
    body::{self, Body},
    http::{Request, StatusCode},
};
use clap::Parser;
use libfuzzer_sys::fuzz_target;
use locklab::{http::Service, lab::HttpLab};
use locklab_cli::Cli;
use tokio::{runtime::Runtime, time};
use tokio_util::sync::CancellationToken;

/// Longer replies are not waited for: their client hangs up.
const PATIENCE: Duration = Duration::from_millis(100);
const REPLY_MAX: usize = 64 << 20;

static SERVER: LazyLock<(Runtime, HttpLab, Service)> = LazyLock::new(|| {
    let runtime = Runtime::new().expect("a runtime");
    let config = Cli::parse_from(["locklab", "--allowed-hosts", "host"]).config;
    let lab = runtime.block_on(HttpLab::open(&config, CancellationToken::new())).expect("a lab");
    let service = lab.service();
    (runtime, lab, service)
});

fn request(input: &str) -> Option<Request<Body>> {
    let mut parts = input.splitn(3, '\n');
    let (method, path) = parts.next()?.split_once(' ')?;
    let (name, value) = parts.next()?.split_once(": ")?;
    let body = parts.next().unwrap_or_default().to_owned();
    let request = Request::builder().method(method).uri(path).header("host", "host");
    request.header(name, value).body(body.into()).ok()
}

fuzz_target!(|input: &str| {
    let Some(request) = request(input) else { return };
    let (runtime, _, service) = &*SERVER;
    runtime.block_on(async {
        let reply = time::timeout(PATIENCE, service.clone().answer(request)).await;
        let Ok(reply) = reply else { return };
        if reply.status() == StatusCode::INTERNAL_SERVER_ERROR {
            let body = body::to_bytes(reply.into_body(), REPLY_MAX).await.unwrap_or_default();
            let problem = String::from_utf8_lossy(&body);
            // A client that asks for a crash gets one.
            assert!(problem.contains("crashed"), "{problem}");
        }
    });
});

//! Relays an operation's HTTP requests to its application, to see their statuses and replies.

use std::{error::Error, io, net::SocketAddr, sync::Arc};

use http_body_util::BodyExt;
use hyper::{
    HeaderMap, Request, Response, StatusCode,
    body::{Body, Bytes, Frame, Incoming},
    client,
    header::{self, HeaderName, HeaderValue},
    server,
    service::service_fn,
    upgrade::{self, OnUpgrade},
};
use hyper_util::rt::TokioIo;
use parking_lot::Mutex;
use tokio::{io::copy_bidirectional, net::TcpStream};

use crate::{
    app::{
        model::{
            clock,
            exchange::{BODY_MAX, Exchange},
            ids::Slot,
            rpc,
        },
        project::secrets::Priority,
        proxy::{gate::Gate, secret_scan, session::Session},
    },
    engine::{resp::Closed, text::shorten},
};

pub(super) async fn relay(
    client: TcpStream,
    app: SocketAddr,
    session: &Session,
) -> Result<(), Closed> {
    let slot = session.slot.ok_or(Closed::Disconnected)?;
    let own = client.local_addr().map_err(|_| Closed::Disconnected)?;
    client.set_nodelay(true).ok();
    let service = service_fn(|mut request: Request<_>| async move {
        // The application knows only its own address, and checks the origin against it.
        for name in [header::HOST, header::ORIGIN, header::REFERER] {
            replace_address(request.headers_mut(), name, own, app);
        }
        let client_side = upgrade::on(&mut request);
        let request = secret_scan::attach(request, session.gate.secrets());
        let mut response = send(session.gate.clone(), slot, app, request).await?;
        if response.status() == StatusCode::SWITCHING_PROTOCOLS {
            tokio::spawn(tunnel(client_side, upgrade::on(&mut response)));
        }
        replace_address(response.headers_mut(), header::LOCATION, app, own);
        io::Result::Ok(response)
    });
    let mut connection = server::conn::http1::Builder::new();
    connection.preserve_header_case(true).half_close(true);
    connection.serve_connection(TokioIo::new(client), service).with_upgrades().await.ok();
    Ok(())
}

/// Sends a request as it is, on a connection of its own.
pub(super) async fn exchange_with<B>(
    app: SocketAddr,
    request: Request<B>,
) -> io::Result<Response<Incoming>>
where
    B: Body<Data = Bytes, Error: Into<Box<dyn Error + Send + Sync>>> + Send + 'static,
{
    let stream = TcpStream::connect(app).await?;
    stream.set_nodelay(true).ok();
    let mut builder = client::conn::http1::Builder::new();
    let handshake = builder.preserve_header_case(true).handshake(TokioIo::new(stream)).await;
    let (mut sender, connection) = handshake.map_err(io::Error::other)?;
    // It ends with the response's body.
    tokio::spawn(connection.with_upgrades());
    sender.send_request(request).await.map_err(io::Error::other)
}

/// Carries another protocol, such as WebSocket, until both sides have closed.
pub(super) async fn tunnel(client: OnUpgrade, app: OnUpgrade) {
    if let (Ok(client), Ok(app)) = tokio::join!(client, app) {
        copy_bidirectional(&mut TokioIo::new(client), &mut TokioIo::new(app)).await.ok();
    }
}

fn replace_address(headers: &mut HeaderMap, name: HeaderName, old: SocketAddr, new: SocketAddr) {
    let value = headers.get(&name).and_then(|it| it.to_str().ok());
    let value =
        value.map(|it| it.replace(&format!(":{}", old.port()), &format!(":{}", new.port())));
    if let Some(value) = value.and_then(|it| HeaderValue::from_str(&it).ok()) {
        headers.insert(name, value);
    }
}

/// Sends a request to the application of a slot. The response is recorded as its body is read.
pub(crate) async fn send<B>(
    gate: Gate,
    slot: Slot,
    app: SocketAddr,
    mut request: Request<B>,
) -> io::Result<Response<impl Body<Data = Bytes, Error = hyper::Error> + use<B>>>
where
    B: Body<Data = Bytes, Error: Into<Box<dyn Error + Send + Sync>>> + Send + 'static,
{
    let path = request.uri().path().to_owned();
    let headers = request.headers_mut();
    // A compressed reply could not be compared.
    headers.remove(header::ACCEPT_ENCODING);
    headers.remove(header::EXPECT);
    // Nor could a reply over HTTP/2, which Java's client offers with every request.
    if headers.remove("http2-settings").is_some() {
        headers.remove(header::UPGRADE);
        headers.remove(header::CONNECTION);
    }
    let is_upgrade = headers.contains_key(header::UPGRADE);
    add_cookies(&gate, slot, &path, headers);
    gate.secrets().add_request(request.uri(), request.headers(), &[], Priority::Low);
    let has_graphql_type = |headers: &HeaderMap| {
        texts(headers, header::CONTENT_TYPE).any(|name| name.starts_with("application/graphql"))
    };
    let is_graphql = has_graphql_type(request.headers())
        || request.uri().query().is_some_and(|query| rpc::is_graphql(query.as_bytes()));
    let line = shorten(&format!("{} {}", request.method(), request.uri()), 200);
    let exchange = Exchange {
        slot,
        request: line,
        status: None,
        location: None,
        is_dropped: false,
        is_graphql,
        sets_cookie: false,
        body: Vec::new(),
    };
    // A handshake says nothing about the operation, so its command's output is compared instead.
    let ticket = if is_upgrade { None } else { gate.begin_exchange(exchange) };
    let sent = Arc::new(Mutex::new(Vec::new()));
    let copy = Arc::clone(&sent);
    let keep_start = move |frame: &Frame<Bytes>| {
        let data = frame.data_ref().map_or(&[][..], |it| it);
        let start = &mut *copy.lock();
        start.extend_from_slice(&data[..data.len().min(rpc::REQUEST_MAX - start.len())]);
    };
    let response = exchange_with(app, request.map(|body| body.inspect_frame(keep_start)))
        .await
        .inspect_err(|_| gate.update_exchange(ticket, |exchange| exchange.is_dropped = true))?;
    gate.update_exchange(ticket, |exchange| {
        let location = response.headers().get(header::LOCATION);
        exchange.location =
            location.map(|value| String::from_utf8_lossy(value.as_bytes()).into_owned());
        exchange.is_graphql |=
            has_graphql_type(response.headers()) || rpc::is_graphql(&sent.lock());
        exchange.sets_cookie = texts(response.headers(), header::SET_COOKIE).any(is_new_cookie);
        exchange.status = Some(response.status().as_u16());
    });
    gate.update_cookies(slot, |jar| {
        for cookie in texts(response.headers(), header::SET_COOKIE) {
            jar.store(cookie, &path, clock::unix_now());
        }
    });
    let keep = move |frame: Frame<Bytes>| {
        let data = frame.data_ref().map_or(&[][..], |it| it);
        gate.update_exchange(ticket, |Exchange { body, .. }| {
            body.extend(data.iter().take(BODY_MAX - body.len()));
        });
        frame
    };
    Ok(response.map(|body| body.map_frame(keep)))
}

fn is_new_cookie(header: &str) -> bool {
    cookie::Cookie::parse(header).is_ok_and(|cookie| {
        let has_passed = || {
            cookie
                .expires_datetime()
                .is_some_and(|at| (at.unix_timestamp() as f64) < clock::unix_now())
        };
        let is_expired = cookie.max_age().map_or_else(has_passed, |age| !age.is_positive());
        !is_expired && !cookie.value_trimmed().is_empty()
    })
}

fn add_cookies(gate: &Gate, slot: Slot, path: &str, headers: &mut HeaderMap) {
    let own = texts(headers, header::COOKIE).collect::<Vec<_>>().join("; ");
    let all = gate.borrow().clients[slot].cookies.header(path, &own, clock::unix_now());
    if let Some(value) = all.and_then(|all| HeaderValue::from_str(&all).ok()) {
        headers.insert(header::COOKIE, value);
    }
}

fn texts(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    headers.get_all(name).into_iter().filter_map(|value| str::from_utf8(value.as_bytes()).ok())
}

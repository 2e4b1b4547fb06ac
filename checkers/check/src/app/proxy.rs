//! The proxies between the user's programs and the test servers, and the stand-ins for outside
//! services. Each protocol has its own file.

mod cookie_jar;
pub(crate) mod database_guard;
pub(crate) mod direct_access;
pub mod fuzzing;
pub(crate) mod gate;
pub(crate) mod http;
pub(crate) mod idle_log;
mod mysql;
mod mysql_packets;
mod postgres;
mod postgres_messages;
mod postgres_values;
pub(crate) mod public_relay;
mod redis;
pub(crate) mod redis_port;
mod secret_scan;
mod session;
mod smtp;
mod socket;
pub(crate) mod socket_owner;
mod statement_cache;
pub(crate) mod stub;
mod trigger_filter;

use std::{
    net::{Ipv4Addr, SocketAddr},
    sync::Arc,
};

use tokio::{
    net::{TcpListener, TcpStream},
    sync::mpsc,
    task::JoinSet,
};

use self::{redis_port::RedisRouter, socket::Peer};
use crate::app::{project::stub_reply::StubReply, proxy::socket_owner::Gates};
use crate::{
    app::{
        model::{ids::Slot, statement::dialect::Dialect},
        project::prerequisites::{self, Package},
        proxy::{gate::Gate, session::Session},
    },
    engine::{inconclusive::Fallible, resp::Closed},
};

const CONNECTIONS_MAX: usize = 150;
const NO_SQL: &str =
    "connected to an SQL database, but `db` is redis. Pass --db postgres or --db mysql";

#[derive(Clone)]
pub(crate) struct RedisServer {
    pub address: SocketAddr,
    /// Present if the proxy logs in for its clients.
    pub password: Option<String>,
}

#[derive(Clone)]
pub(crate) enum Protocol {
    Sql(Dialect),
    /// `None` if Redis is not installed.
    Redis(Option<RedisServer>, RedisRouter),
    /// To the application at this address.
    Http(SocketAddr),
    Stub(Arc<[StubReply]>, Gates),
    Smtp(Gates),
}

/// Starts a proxy in `tasks`, and returns its address. `slot` is `None` for the setup.
pub(crate) async fn start(
    tasks: &mut JoinSet<()>,
    protocol: Protocol,
    gate: &Gate,
    slot: Option<Slot>,
) -> Fallible<SocketAddr> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let address = listener.local_addr()?;
    let gate = gate.clone();
    let (sender, mut routed) = mpsc::channel(1);
    if let Protocol::Redis(_, router) = &protocol {
        router.add_proxy(address, sender);
    }
    tasks.spawn(async move {
        let mut connections = JoinSet::new();
        loop {
            let accepted = tokio::select! {
                accepted = listener.accept() => accepted,
                Some(accepted) = routed.recv() => Ok(accepted),
            };
            while connections.try_join_next().is_some() {}
            let caller = match (&protocol, &accepted) {
                (Protocol::Stub(_, gates) | Protocol::Smtp(gates), Ok((_, peer))) => {
                    gates.owner(peer.port())
                }
                _ => None,
            };
            let session = match caller {
                Some((gate, slot)) => Session::open(gate, Some(slot)),
                None => Session::open(gate.clone(), slot),
            };
            match accepted {
                Ok(_) if connections.len() == CONNECTIONS_MAX => {
                    session.gate.record_violation(&format!(
                        "opened more than {CONNECTIONS_MAX} connections. Reduce its pool size"
                    ));
                }
                Ok((client, _)) => {
                    connections.spawn(serve(client, protocol.clone(), session));
                }
                Err(error) => {
                    return session.gate.record_violation(&format!("cannot connect: {error}"));
                }
            }
        }
    });
    Ok(address)
}

async fn serve(client: TcpStream, protocol: Protocol, mut session: Session) {
    session.client_port = client.peer_addr().ok().map(|address| address.port());
    if let Err(Closed::Unsupported(description)) = relay(client, protocol, &mut session).await {
        session.gate.record_violation(&description);
    }
}

async fn relay(client: TcpStream, protocol: Protocol, session: &mut Session) -> Result<(), Closed> {
    let connect = async |server: SocketAddr| {
        let unreachable = |error| Closed::Unsupported(format!("cannot reach its server: {error}"));
        TcpStream::connect(server).await.map_err(unreachable)
    };
    match protocol {
        Protocol::Sql(dialect) => {
            session.count_login(true);
            let server =
                session.database_server().ok_or_else(|| Closed::Unsupported(NO_SQL.to_owned()))?;
            let server = Peer::new(connect(server).await?);
            match dialect {
                Dialect::Postgres => postgres::relay(Peer::new(client), server, session).await,
                Dialect::Mysql => mysql::relay(Peer::new(client), server, session).await,
            }
        }
        Protocol::Redis(Some(RedisServer { address, password }), _) => {
            redis::relay(client, connect(address).await?, password, session).await
        }
        Protocol::Redis(None, _) => Err(Closed::Unsupported(format!(
            "connected to Redis, which is not installed. {}",
            prerequisites::hint(&[Package::Redis])
        ))),
        Protocol::Http(app) => http::relay(client, app, session).await,
        Protocol::Stub(replies, _) => stub::serve(client, &replies, session).await,
        Protocol::Smtp(_) => smtp::serve(Peer::new(client), session).await,
    }
}

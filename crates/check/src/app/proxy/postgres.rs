//! Relays a PostgreSQL connection. A step ends at `Query`, `Sync` or `Flush`.

use std::mem;

use super::{
    Framing, MESSAGE_MAX, Peer, oversized,
    postgres_messages::{
        self as messages, Requests, Responses, message, message_length, startup_length,
    },
};
use crate::{
    app::{
        args::Dialect,
        gate::{Session, SessionId},
        statement::{Reply, Statement},
    },
    engine::resp::{Closed, TLS_HANDSHAKE},
};

/// The message that ends an exchange.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Until {
    /// `ReadyForQuery`, after `Query`.
    Query,
    /// `ReadyForQuery`, after `Sync`.
    Sync,
    /// The answer to this many `Execute` messages, or an error, after `Flush`.
    Executed(usize),
}

struct Relay<'a> {
    client: Peer,
    server: Peer,
    session: &'a mut Session,
    /// After an error, the server discards messages until `Sync`.
    is_discarding: bool,
    in_transaction: bool,
    /// The reply that the client has not seen yet.
    held: Vec<u8>,
}

pub(super) async fn relay(client: Peer, server: Peer, session: &mut Session) -> Result<(), Closed> {
    let mut relay = Relay {
        client,
        server,
        session,
        is_discarding: false,
        in_transaction: false,
        held: Vec::new(),
    };
    relay.log_in().await?;
    let mut requests = Requests::default();
    let mut pending = Vec::new();
    let mut batch = Vec::new();
    loop {
        let request = tokio::select! {
            request = relay.client.next(message_length) => request?,
            notice = relay.server.next(message_length) => {
                let notice = notice?;
                relay.track(&notice);
                relay.client.send(&notice).await;
                continue;
            }
        };
        batch.extend(requests.read(&request));
        match request[0] {
            b'Q' | b'F' | b'S' | b'H' => {
                relay.forward(&mem::take(&mut pending), &request, &mem::take(&mut batch)).await?;
            }
            b'X' => return Ok(()),
            // The rest of a `COPY` that has failed.
            b'd' | b'c' | b'f' => relay.server.send(&request).await,
            _ if pending.len() > MESSAGE_MAX => return Err(oversized()),
            _ => pending.extend(request),
        }
    }
}

impl Relay<'_> {
    async fn log_in(&mut self) -> Result<(), Closed> {
        let length: Framing = |buffer| match buffer.first() {
            Some(&TLS_HANDSHAKE) => Some(1),
            _ => startup_length(buffer),
        };
        let mut startup = self.client.next(length).await;
        let mut wants_tls = false;
        while startup.as_ref().is_ok_and(|it| messages::requests_encryption(it)) {
            wants_tls = true;
            self.client.send(b"N").await;
            startup = self.client.next(length).await;
        }
        let is_handshake = startup.as_ref().is_ok_and(|it| it.len() == 1);
        if is_handshake || wants_tls && startup.is_err() {
            self.session.record_refused_plaintext();
            return Ok(());
        }
        self.server.send(&startup?).await;
        loop {
            let response = self.server.next(message_length).await?;
            self.client.send(&response).await;
            match response[..] {
                // Every request but AuthenticationOk and AuthenticationSASLFinal gets an answer.
                [b'R', _, _, _, _, _, _, _, request, ..] if ![0, 12].contains(&request) => {
                    let answer = self.client.next(message_length).await?;
                    self.server.send(&answer).await;
                }
                [b'K', ..] => {
                    let id = messages::process_id(&response).ok_or(Closed::Disconnected)?;
                    self.session.identify(SessionId::Sql(id));
                }
                [b'Z', ..] => {
                    self.session.record_login();
                    return Ok(());
                }
                _ => {}
            }
        }
    }

    /// Forwards the `pending` messages and the one that ends them. They execute `batch`.
    async fn forward(
        &mut self,
        pending: &[u8],
        last: &[u8],
        batch: &[(String, Vec<String>)],
    ) -> Result<(), Closed> {
        let request = [pending, last].concat();
        let until = match last[0] {
            b'S' => Until::Sync,
            b'H' if batch.is_empty() || self.is_discarding => {
                self.server.send(&request).await;
                return Ok(());
            }
            b'H' => Until::Executed(batch.len()),
            _ => Until::Query,
        };
        let mut statement = self.session.parse(batch, Dialect::Postgres);
        // After a flushed statement outside a transaction, `Sync` commits.
        if batch.is_empty() && self.session.in_transaction() && !self.in_transaction {
            statement = statement.map(|_| Statement::implicit_commit());
        }
        let is_split = statement.as_ref().is_some_and(|it| it.can_race_itself)
            && !self.session.in_transaction()
            && !self.is_discarding;
        let is_step = self.session.hold(statement).await;
        let reply = match until {
            Until::Query if is_step && is_split => {
                self.exchange(&message(b'Q', b"BEGIN\0"), until, b"CZ").await?;
                let reply = self.exchange(&request, until, b"Z").await?;
                self.hold_commit(reply).await;
                self.exchange(&message(b'Q', b"COMMIT\0"), until, b"C").await?
            }
            Until::Sync if is_step && is_split => {
                let flushed = [pending, &message(b'H', b"")].concat();
                let reply = self.exchange(&flushed, Until::Executed(batch.len()), b"").await?;
                self.hold_commit(reply).await;
                self.exchange(last, until, b"").await?
            }
            _ => self.exchange(&request, until, b"").await?,
        };
        let is_open = self.in_transaction || matches!(until, Until::Executed(_));
        self.session.finish(reply, is_open).await;
        self.client.send(&mem::take(&mut self.held)).await;
        Ok(())
    }

    async fn hold_commit(&mut self, reply: Reply) {
        self.session.finish(reply, true).await;
        self.session.hold(Some(Statement::implicit_commit())).await;
    }

    /// Sends a request, and holds its responses, except those with a tag in `hidden`.
    async fn exchange(
        &mut self,
        request: &[u8],
        until: Until,
        hidden: &[u8],
    ) -> Result<Reply, Closed> {
        let mut responses = Responses::default();
        // A long pipeline is answered while it is still being written.
        let mut unsent = request;
        loop {
            let response = self.server.next_while_sending(message_length, &mut unsent).await?;
            let tag = response[0];
            self.track(&response);
            responses.read(&response);
            if !hidden.contains(&tag) {
                self.client.append(&mut self.held, &response).await;
            }
            let is_last = match until {
                Until::Executed(count) => tag == b'E' || responses.completed >= count,
                Until::Query | Until::Sync => tag == b'Z',
            };
            if is_last {
                self.server.send(unsent).await;
                return Ok(responses.reply);
            }
            if tag == b'G' {
                self.server.send(mem::take(&mut unsent)).await;
                self.copy_in(until).await?;
            }
        }
    }

    /// Forwards the data of `COPY FROM STDIN`.
    async fn copy_in(&mut self, until: Until) -> Result<(), Closed> {
        self.client.send(&mem::take(&mut self.held)).await;
        let mut has_ended = false;
        loop {
            let request = self.client.next(message_length).await?;
            self.server.send(&request).await;
            has_ended |= matches!(request[0], b'c' | b'f');
            // The server ignores a `Sync` that came before the data, so the client sends another.
            if has_ended && (until != Until::Sync || request[0] == b'S') {
                return Ok(());
            }
        }
    }

    fn track(&mut self, response: &[u8]) {
        match response[0] {
            b'E' => self.is_discarding = true,
            b'Z' => {
                self.is_discarding = false;
                self.in_transaction = response.last() != Some(&b'I');
            }
            _ => {}
        }
    }
}

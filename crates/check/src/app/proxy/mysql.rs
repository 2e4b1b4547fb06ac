//! Relays a MySQL or MariaDB connection. Each query, and each execution of a prepared statement,
//! is a step.

use std::mem;

use super::{
    Peer,
    mysql_packets::{
        self as packets, AUTOCOMMIT, CHANGE_USER, CLOSE, ERROR, HEADER, IN_TRANSACTION, OK, QUERY,
        QUIT, Requests, Responses, SEND_LONG_DATA, packet_length,
    },
};
use crate::{
    app::{
        args::Dialect,
        gate::{Session, SessionId},
        statement::{Conflict, Kind, Reply, Statement},
    },
    engine::resp::Closed,
};

struct Relay<'a> {
    client: Peer,
    server: Peer,
    session: &'a mut Session,
    requests: Requests,
    /// The low byte of the server's status flags.
    status: u8,
    /// The reply that the client has not seen yet.
    held: Vec<u8>,
}

pub(super) async fn relay(client: Peer, server: Peer, session: &mut Session) -> Result<(), Closed> {
    let requests = Requests::default();
    let mut relay =
        Relay { client, server, session, requests, status: AUTOCOMMIT, held: Vec::new() };
    relay.log_in().await?;
    loop {
        let request = tokio::select! {
            request = relay.client.next(packet_length) => request?,
            // An idle connection only gets the reason why it is closed.
            reason = relay.server.next(packet_length) => {
                relay.client.send(&reason?).await;
                continue;
            }
        };
        match request.get(HEADER).copied().unwrap_or(QUIT) {
            QUIT | SEND_LONG_DATA => relay.server.send(&request).await,
            CLOSE => {
                relay.requests.read(&request[HEADER..]);
                relay.server.send(&request).await;
            }
            CHANGE_USER => {
                relay.authenticate(&request).await?;
                relay.status = AUTOCOMMIT;
                relay.session.finish(Reply::default(), false).await;
            }
            command => relay.forward(command, &request).await?,
        }
    }
}

impl Relay<'_> {
    async fn log_in(&mut self) -> Result<(), Closed> {
        let mut greeting = self.server.next(packet_length).await?;
        let id = packets::edit_greeting(&mut greeting);
        self.client.send(&greeting).await;
        self.session.identify(SessionId::Sql(id.ok_or(Closed::Disconnected)?));
        let mut login = self.client.next(packet_length).await.unwrap_or_default();
        if packets::edit_login(&mut login).is_none() {
            self.session.record_refused_plaintext();
            return Err(Closed::Disconnected);
        }
        self.authenticate(&login).await
    }

    /// Forwards packets both ways, until the server accepts or rejects the client.
    async fn authenticate(&mut self, login: &[u8]) -> Result<(), Closed> {
        self.server.send(login).await;
        loop {
            tokio::select! {
                request = self.client.next(packet_length) => self.server.send(&request?).await,
                response = self.server.next(packet_length) => {
                    let response = response?;
                    self.client.send(&response).await;
                    match response.get(HEADER) {
                        Some(&OK) => break,
                        Some(&ERROR) => return Err(Closed::Disconnected),
                        _ => {}
                    }
                }
            }
        }
        self.session.record_login();
        Ok(())
    }

    async fn forward(&mut self, command: u8, request: &[u8]) -> Result<(), Closed> {
        let batch = Vec::from_iter(self.requests.read(&request[HEADER..]));
        let statement = self.session.parse(&batch, Dialect::Mysql);
        let is = |test: fn(&Statement) -> bool| statement.as_ref().is_some_and(test);
        let is_autocommit = self.status & (AUTOCOMMIT | IN_TRANSACTION) == AUTOCOMMIT;
        let is_split = is_autocommit && is(|it| it.can_race_itself);
        let has_row_count = is(|it| it.kind != Kind::End);
        let is_truncate = is(|it| it.normalized.starts_with("truncate ") && !it.tables.is_empty());
        let is_step = self.session.hold(statement).await;
        if is_step && is_truncate {
            let description = "ran TRUNCATE, which Locklab cannot undo in MySQL. Use DELETE";
            return Err(Closed::Unsupported(description.to_owned()));
        }
        let reply = if is_step && is_split {
            self.exchange_and_commit(command, request).await?
        } else {
            self.exchange(command, request, false).await?
        };
        let reply = if has_row_count || reply.is_error { reply } else { Reply::default() };
        self.session.finish(reply, self.status & IN_TRANSACTION != 0).await;
        self.client.send(&mem::take(&mut self.held)).await;
        Ok(())
    }

    /// Runs a statement in a transaction that the client does not see, whose commit is a step.
    async fn exchange_and_commit(&mut self, command: u8, request: &[u8]) -> Result<Reply, Closed> {
        self.exchange(QUERY, &packets::query("BEGIN"), false).await?;
        self.held.clear();
        let reply = self.exchange(command, request, true).await?;
        let held = mem::take(&mut self.held);
        self.session.finish(reply, true).await;
        self.session.hold(Some(Statement::implicit_commit())).await;
        let commit = self.exchange(QUERY, &packets::query("COMMIT"), false).await?;
        if commit.is_error {
            return Ok(commit);
        }
        self.held = held;
        Ok(Reply::default())
    }

    /// Sends a command, and holds its responses.
    async fn exchange(
        &mut self,
        command: u8,
        request: &[u8],
        hides_transaction: bool,
    ) -> Result<Reply, Closed> {
        self.server.send(request).await;
        let mut responses = Responses::to(command);
        let mut is_last = false;
        while !is_last {
            let mut response = self.server.next(packet_length).await?;
            is_last = responses.read(&response[HEADER..]);
            if let Some((status, at)) = responses.status.take() {
                self.status = status;
                if hides_transaction {
                    response[HEADER + at] &= !IN_TRANSACTION;
                }
            }
            self.client.append(&mut self.held, &response).await;
        }
        // An error has no status flags, and a deadlock rolls the transaction back.
        if responses.reply.conflict == Some(Conflict::Deadlock) {
            self.status &= !IN_TRANSACTION;
        }
        self.requests.record(&request[HEADER..], &responses);
        Ok(responses.reply)
    }
}

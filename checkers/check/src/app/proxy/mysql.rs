//! Relays a MySQL or MariaDB connection. Each statement is a step, also if several arrive at once.

use std::mem;

use crate::{
    app::{
        model::{
            statement::{
                dialect::Dialect,
                parsed::{Query, Statement},
                reply::{Conflict, Reply},
                sql_facts::{Interior, Kind, Verb},
                sql_tokenizer::Sql,
            },
            step::{REJECTION, SessionId, Tampering},
        },
        proxy::{
            database_guard::{ConnectionGuard, Refusal},
            gate::Rewrite,
            mysql_packets as packets,
            mysql_packets::{
                AUTOCOMMIT, CHANGE_USER, CLOSE, ERROR, EXECUTE, HEADER, IN_TRANSACTION, INIT_DB,
                MORE_RESULTS, MULTI_STATEMENTS, OK, PREPARE, QUERY, QUIT, RESET_CONNECTION,
                Requests, Responses, SEND_LONG_DATA, packet_length,
            },
            session::Session,
            socket::{Peer, SPLIT_MAX},
        },
    },
    engine::resp::Closed,
};

/// How the status flags of a reply are changed for the client.
#[derive(Clone, Copy, Default)]
struct Flags {
    set: u8,
    cleared: u8,
}

struct Relay<'a> {
    client: Peer,
    server: Peer,
    session: &'a mut Session,
    guard: Option<ConnectionGuard>,
    /// Whether Locklab has put the session in read-only mode.
    is_read_only: bool,
    /// Whether the trial of a fix has set the isolation level of the next transaction.
    is_serializable: bool,
    requests: Requests,
    /// The low byte of the server's status flags.
    status: u8,
    capabilities: u32,
    /// Whether `LOCK TABLES` is in force, which a transaction would end.
    has_table_locks: bool,
    /// The `ROW_COUNT()` of the client's last statement. `None` stands for -1.
    row_count: Option<u64>,
    /// Whether a statement of Locklab's has overwritten that on the server.
    has_lost_row_count: bool,
    /// The sequence number of the next packet for the client.
    sequence: u8,
    /// The reply that the client has not seen yet.
    held: Vec<u8>,
}

pub(super) async fn relay(client: Peer, server: Peer, session: &mut Session) -> Result<(), Closed> {
    let mut relay = Relay {
        client,
        server,
        guard: session.guard(),
        is_read_only: false,
        is_serializable: false,
        session,
        requests: Requests::default(),
        status: AUTOCOMMIT,
        capabilities: 0,
        has_table_locks: false,
        row_count: Some(0),
        has_lost_row_count: false,
        sequence: 0,
        held: Vec::new(),
    };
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
                relay.session.finish(Reply::default(), false).await?;
            }
            command => relay.forward(command, request).await?,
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
        let Some(capabilities) = packets::edit_login(&mut login) else {
            self.session.gate.record_refused_plaintext();
            return Err(Closed::Disconnected);
        };
        self.capabilities = capabilities;
        self.authenticate(&login).await
    }

    /// Forwards packets both ways, until the server accepts or rejects the client.
    async fn authenticate(&mut self, login: &[u8]) -> Result<(), Closed> {
        let database = packets::database(login, self.capabilities).unwrap_or_default();
        if let Some(guard) = &mut self.guard
            && let Err(refusal) = guard.enter(&database).await
        {
            self.sequence = login[HEADER - 1].wrapping_add(1);
            return self.refuse(refusal).await;
        }
        self.is_read_only = false;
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

    async fn refuse(&mut self, Refusal(reason): Refusal) -> Result<(), Closed> {
        self.client.send(&packets::access_denied(&reason, self.sequence)).await;
        Err(Closed::Disconnected)
    }

    /// Checks a command with the guard, and puts the session in the mode that it needs.
    async fn admit(&mut self, request: &[u8], executed: Option<&Query>) -> Result<(), Closed> {
        let Some(guard) = &mut self.guard else { return Ok(()) };
        let needs_read_only = match (request[HEADER], executed) {
            (INIT_DB, _) => guard.enter(&packets::argument(request)).await.map(|()| false),
            (QUERY | PREPARE, _) => guard.check(&packets::argument(request)).await,
            (EXECUTE, Some((sql, _))) => guard.check(sql).await,
            (RESET_CONNECTION, _) => Ok(false),
            _ => return Ok(()),
        };
        match needs_read_only {
            Err(refusal) => self.refuse(refusal).await,
            Ok(is_read_only) if is_read_only == self.is_read_only => Ok(()),
            Ok(is_read_only) => {
                self.is_read_only = is_read_only;
                let mode = if is_read_only { "ONLY" } else { "WRITE" };
                self.run_unseen(&format!("SET SESSION TRANSACTION READ {mode}")).await.map(drop)
            }
        }
    }

    /// Leaves the session's own level alone, so that the application needs no restart after a trial.
    async fn update_next_isolation(&mut self) -> Result<(), Closed> {
        let is_tried = self.session.rewrite() == Some(Rewrite::Serializable);
        let was_tried = mem::replace(&mut self.is_serializable, is_tried);
        if is_tried {
            self.run_unseen("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE").await?;
        } else if was_tried {
            // It discards a level that no transaction has used.
            self.run_unseen("COMMIT").await?;
        }
        Ok(())
    }

    async fn forward(&mut self, command: u8, mut request: Vec<u8>) -> Result<(), Closed> {
        let rewrite = |text| self.session.rewritten(text, Dialect::Mysql);
        if let Some(text) = packets::text(&request).and_then(rewrite) {
            request = packets::command(command, &text);
        }
        self.sequence = 0;
        packets::renumber(&mut request, &mut self.sequence);
        let batch = Vec::from_iter(self.requests.read(&request[HEADER..]));
        self.admit(&request, batch.first()).await?;
        let mut statement = self.session.parse(&batch, Dialect::Mysql);
        let is_script = statement.as_ref().is_some_and(|it| it.interior == Interior::Closed)
            && command == QUERY
            && self.capabilities & MULTI_STATEMENTS != 0
            && statement.as_ref().is_some_and(|it| self.session.may_split(it));
        let script = packets::text(&request).filter(|_| is_script).and_then(|text| {
            let parts = Sql::parse(str::from_utf8(text).ok()?, Dialect::Mysql).statements()?;
            (2..=SPLIT_MAX).contains(&parts.len()).then_some(parts)
        });
        let Some(parts) = script else {
            self.forward_step(&request, statement, Flags::default()).await?;
            self.client.send(&mem::take(&mut self.held)).await;
            return Ok(());
        };
        for (index, text) in parts.iter().enumerate() {
            let part = self.session.parse(&[((*text).to_owned(), Vec::new())], Dialect::Mysql);
            let part = part.map(|it| it.in_batch(&mut statement));
            let set = if index + 1 < parts.len() { MORE_RESULTS } else { 0 };
            let request = packets::command(QUERY, text);
            if !self.forward_step(&request, part, Flags { set, cleared: 0 }).await? {
                break;
            }
        }
        self.client.send(&mem::take(&mut self.held)).await;
        Ok(())
    }

    /// Forwards one step, and returns whether it succeeded. If it can race itself outside a
    /// transaction, its commit is another.
    async fn forward_step(
        &mut self,
        request: &[u8],
        statement: Option<Statement>,
        flags: Flags,
    ) -> Result<bool, Closed> {
        let kind = statement.as_ref().map_or(Kind::Incidental, |it| it.kind);
        let interior = statement.as_ref().map_or(Interior::Atomic, |it| it.interior);
        let reads_row_count = statement.as_ref().is_some_and(|it| it.facts.reads_row_count);
        if let Some(statement) = &statement {
            let verb = statement.facts.verb;
            let unlocks = verb == Verb::Unlock || statement.opens_transaction();
            self.has_table_locks = verb == Verb::Lock || self.has_table_locks && !unlocks;
        }
        let can_race_itself = matches!(interior, Interior::CheckedWrite | Interior::HiddenCheck)
            && self.status & (AUTOCOMMIT | IN_TRANSACTION) == AUTOCOMMIT
            && !self.has_table_locks;
        self.session.hold(statement).await?;
        if kind >= Kind::Begin && self.status & IN_TRANSACTION == 0 {
            self.update_next_isolation().await?;
        }
        let is_rejected = self.session.must(Tampering::Reject);
        let is_split = can_race_itself && !is_rejected && self.session.is_pausable();
        if is_split {
            self.run_unseen("BEGIN").await?;
        }
        if reads_row_count && self.has_lost_row_count {
            for statement in row_count_statements(self.row_count) {
                self.run_unseen(&statement).await?;
            }
        }
        let reply = if is_rejected {
            let signal = format!("SIGNAL SQLSTATE 'HY000' SET MESSAGE_TEXT = '{REJECTION}'");
            self.exchange(&packets::command(QUERY, &signal), flags).await?
        } else if is_split {
            return self.exchange_and_commit(request, interior, flags).await;
        } else {
            self.exchange(request, flags).await?
        };
        let has_succeeded = !reply.is_error();
        let reply = if kind == Kind::End && has_succeeded { Reply::Done } else { reply };
        self.session.finish(reply, self.status & IN_TRANSACTION != 0).await?;
        Ok(has_succeeded)
    }

    /// Runs a statement in the transaction that the client does not see, whose commit is a step.
    async fn exchange_and_commit(
        &mut self,
        request: &[u8],
        interior: Interior,
        flags: Flags,
    ) -> Result<bool, Closed> {
        let reply = self.exchange(request, Flags { cleared: IN_TRANSACTION, ..flags }).await?;
        let has_succeeded = !reply.is_error();
        self.session.finish(reply, true).await?;
        self.session.hold(Some(Statement::implicit_commit(interior))).await?;
        // InnoDB defers no check to the commit, so only a broken server rejects it.
        if self.run_unseen("COMMIT").await?.is_error() {
            return Err(Closed::Disconnected);
        }
        self.session.finish(Reply::Done, false).await?;
        Ok(has_succeeded)
    }

    async fn run_unseen(&mut self, statement: &str) -> Result<Reply, Closed> {
        let held = mem::take(&mut self.held);
        let (sequence, row_count) = (self.sequence, self.row_count);
        let reply = self.exchange(&packets::command(QUERY, statement), Flags::default()).await;
        self.held = held;
        self.sequence = sequence;
        self.row_count = row_count;
        self.has_lost_row_count = true;
        reply
    }

    /// Sends a command, and holds its responses.
    async fn exchange(&mut self, request: &[u8], flags: Flags) -> Result<Reply, Closed> {
        self.server.send(request).await;
        let mut responses = Responses::to(request[HEADER]);
        let mut is_last = false;
        while !is_last {
            let mut response = self.server.next(packet_length).await?;
            is_last = responses.read(&response[HEADER..]);
            if let Some(guard) = self.guard.as_mut().filter(|_| responses.reply.is_error()) {
                guard.record_error(packets::is_read_only_violation(&response));
            }
            if let Some((status, at)) = responses.status.take() {
                self.status = status;
                response[HEADER + at] = status & !flags.cleared | flags.set;
            }
            packets::renumber(&mut response, &mut self.sequence);
            self.client.append(&mut self.held, &response).await;
            if mem::take(&mut responses.wants_file) {
                self.forward_file().await?;
            }
        }
        // An error has no status flags, and a deadlock rolls the transaction back.
        if responses.reply.conflict() == Some(Conflict::Deadlock) {
            self.status &= !IN_TRANSACTION;
        }
        if [QUERY, EXECUTE].contains(&request[HEADER]) {
            self.row_count = responses.row_count;
            self.has_lost_row_count = false;
        }
        self.requests.record(&request[HEADER..], &responses);
        Ok(responses.reply)
    }

    /// Forwards the file of `LOAD DATA LOCAL`, which ends with an empty packet.
    async fn forward_file(&mut self) -> Result<(), Closed> {
        self.client.send(&mem::take(&mut self.held)).await;
        loop {
            let mut packet = self.client.next(packet_length).await?;
            packets::renumber(&mut packet, &mut self.sequence);
            self.server.send(&packet).await;
            if packet.len() == HEADER {
                return Ok(());
            }
        }
    }
}

/// Statements after which `ROW_COUNT()` has this value. MySQL cannot set it, and replacing the call
/// would miss prepared statements, so that many rows go into a temporary table.
fn row_count_statements(count: Option<u64>) -> Vec<String> {
    let Some(count) = count else { return vec!["SELECT 1".to_owned()] };
    let ten = ["SELECT 0"; 10].join(" UNION ALL ");
    let digits = 0..=count.checked_ilog10().unwrap_or(0);
    let tables: Vec<String> = digits.map(|digit| format!("({ten}) AS t{digit}")).collect();
    vec![
        "CREATE TEMPORARY TABLE IF NOT EXISTS locklab_row_count (n tinyint)".to_owned(),
        format!("INSERT INTO locklab_row_count SELECT 0 FROM {} LIMIT {count}", tables.join(", ")),
    ]
}

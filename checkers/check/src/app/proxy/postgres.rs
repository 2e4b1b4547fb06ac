//! Relays a PostgreSQL connection. Each statement is a step, also if several arrive at once.

use std::{
    collections::{BTreeSet, VecDeque},
    mem, slice,
};

use crate::{
    app::{
        model::{
            statement::{
                dialect::Dialect,
                parsed::{Query, Statement},
                reply::Reply,
                sql_facts::{Interior, Kind},
                sql_tokenizer::Sql,
            },
            step::{REJECTION, SessionId, Tampering},
        },
        proxy::{
            database_guard::{ConnectionGuard, Refusal},
            gate::Rewrite,
            postgres_messages as messages,
            postgres_messages::{
                Requests, Responses, message, message_length, query, startup_length,
            },
            session::Session,
            socket::{Framing, MESSAGE_MAX, Peer, SPLIT_MAX, oversized},
        },
    },
    engine::resp::{Closed, TLS_HANDSHAKE},
};

/// The messages of the extended protocol since the last `Sync` or `Flush`.
#[derive(Default)]
struct Pipeline {
    bytes: Vec<u8>,
    /// The statements that they execute.
    batch: Vec<Query>,
    /// The offset after each `Execute`.
    ends: Vec<usize>,
}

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
    guard: Option<ConnectionGuard>,
    /// Whether a read-only session may write at present, to create or drop a database.
    is_unlocked: bool,
    /// Whether the trial of a fix has changed the default isolation level.
    is_serializable: bool,
    /// For each `Parse` that has no answer yet, whether Locklab added it.
    own_parses: VecDeque<bool>,
    /// After an error, the server discards messages until `Sync`.
    is_discarding: bool,
    in_transaction: bool,
    /// The transaction status of the last `ReadyForQuery`.
    status: u8,
    /// The user's deferred triggers that the open transaction may have queued.
    deferred: BTreeSet<String>,
    /// The reply that the client has not seen yet.
    held: Vec<u8>,
    requests: Requests,
}

pub(super) async fn relay(client: Peer, server: Peer, session: &mut Session) -> Result<(), Closed> {
    let mut relay = Relay {
        client,
        server,
        guard: session.guard(),
        is_unlocked: false,
        is_serializable: false,
        own_parses: VecDeque::new(),
        session,
        is_discarding: false,
        in_transaction: false,
        status: b'I',
        deferred: BTreeSet::new(),
        held: Vec::new(),
        requests: Requests::default(),
    };
    relay.log_in().await?;

    let mut pipeline = Pipeline::default();
    loop {
        let request = tokio::select! {
            request = relay.client.next(message_length) => request?,
            notice = relay.server.next(message_length) => {
                let notice = notice?;
                relay.track(&notice);
                if !relay.answers_own_parse(notice[0]) {
                    relay.client.send(&notice).await;
                }
                continue;
            }
        };
        let rewrite = |text: &[u8]| relay.session.rewritten(text, Dialect::Postgres);
        let mut request = messages::with_text(&request, rewrite).unwrap_or(request);
        if let Some([parse, bind]) = relay.requests.rebind(&request, rewrite) {
            relay.requests.read(&parse);
            pipeline.bytes.extend(parse);
            relay.own_parses.push_back(true);
            request = bind;
        } else if request[0] == b'P' {
            relay.own_parses.push_back(false);
        }
        let executed = relay.requests.read(&request);
        // `Requests` remembers only so many texts, so a statement is also checked when it is parsed.
        if relay.guard.is_some()
            && let Some(text) = messages::parsed_text(&request)
        {
            relay.check(&text).await?;
        }
        pipeline.batch.extend(executed);
        match request[0] {
            b'Q' | b'F' | b'S' | b'H' => relay.forward(&mem::take(&mut pipeline), &request).await?,
            b'X' => return Ok(()),
            // The rest of a `COPY` that has failed.
            b'd' | b'c' | b'f' => relay.server.send(&request).await,
            _ if pipeline.bytes.len() > MESSAGE_MAX => return Err(oversized()),
            tag => {
                pipeline.bytes.extend(request);
                pipeline.ends.extend((tag == b'E').then_some(pipeline.bytes.len()));
            }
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
            self.session.gate.record_refused_plaintext();
            return Ok(());
        }
        let mut startup = startup?;
        if let Some((guard, name)) = self.guard.as_mut().zip(messages::startup_database(&startup)) {
            if let Err(refusal) = guard.enter(&name).await {
                return self.refuse(refusal).await;
            }
            if guard.is_read_only() {
                startup = messages::read_only_startup(&startup);
            }
        }
        self.server.send(&startup).await;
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

    async fn refuse<T>(&mut self, Refusal(reason): Refusal) -> Result<T, Closed> {
        self.client.send(&messages::fatal_error(&reason)).await;
        Err(Closed::Disconnected)
    }

    /// Returns whether a read-only session must be unlocked for this SQL.
    async fn check(&mut self, sql: &str) -> Result<bool, Closed> {
        let Some(guard) = &mut self.guard else { return Ok(false) };
        match guard.check(sql).await {
            Ok(stays_read_only) => Ok(guard.is_read_only() && !stays_read_only),
            Err(refusal) => self.refuse(refusal).await,
        }
    }

    /// Checks statements with the guard, and puts the session in the mode that they need.
    async fn admit(&mut self, batch: &[Query]) -> Result<(), Closed> {
        let mut unlocks = false;
        for (sql, _) in batch {
            unlocks |= self.check(sql).await?;
        }
        if unlocks != self.is_unlocked
            && !batch.is_empty()
            && !self.in_transaction
            && !self.is_discarding
        {
            self.is_unlocked = unlocks;
            let set =
                messages::execute(&format!("SET default_transaction_read_only = {}", !unlocks));
            self.exchange(&[set, message(b'S', b"")].concat(), Until::Sync, b"123CSZ").await?;
        }
        Ok(())
    }

    /// Forwards a pipeline and the message that ends it.
    async fn forward(&mut self, pipeline: &Pipeline, last: &[u8]) -> Result<(), Closed> {
        let Pipeline { bytes, batch, .. } = pipeline;
        self.admit(batch).await?;
        self.update_default_isolation().await?;
        let until = match last[0] {
            b'S' => Until::Sync,
            b'H' if batch.is_empty() || self.is_discarding => {
                self.server.send(&[bytes, last].concat()).await;
                return Ok(());
            }
            b'H' => Until::Executed(batch.len()),
            _ => Until::Query,
        };
        let mut statement = self.session.parse(batch, Dialect::Postgres);
        // After a flushed statement outside a transaction, `Sync` commits.
        if batch.is_empty() && self.session.in_transaction() && !self.in_transaction {
            statement = statement.map(|_| Statement::implicit_commit(Interior::CheckedWrite));
        }
        let can_split = |it: &&Statement| !self.is_discarding && self.session.may_split(it);
        let interior = statement.as_ref().filter(can_split).map(|it| it.interior);
        let is_begin = statement.as_ref().is_some_and(|it| it.kind == Kind::Begin);
        let is_script = interior == Some(Interior::Closed) && bytes.is_empty() && last[0] == b'Q';
        let script = is_script.then(|| str::from_utf8(last.get(5..last.len() - 1)?).ok()).flatten();
        let script = script.and_then(|text| Sql::parse(text, Dialect::Postgres).statements());
        match (interior, until, script) {
            (_, _, Some(parts)) if (2..=SPLIT_MAX).contains(&parts.len()) => {
                self.forward_script(&parts, statement).await?;
            }
            (Some(Interior::Closed), Until::Sync, _) if (2..=SPLIT_MAX).contains(&batch.len()) => {
                self.forward_pipeline(pipeline, statement).await?;
            }
            _ => self.forward_whole(pipeline, last, until, statement).await?,
        }
        // A `BEGIN` may name its own level.
        if self.is_serializable
            && is_begin
            && self.in_transaction
            && !matches!(until, Until::Executed(_))
        {
            let set = query("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");
            self.exchange(&set, Until::Query, b"CEZ").await?;
        }
        if !self.session.in_transaction() {
            self.deferred.clear();
        }
        // After an error, the server has skipped the rest.
        if last[0] != b'H' {
            self.own_parses.clear();
        }
        self.client.send(&mem::take(&mut self.held)).await;
        Ok(())
    }

    /// Waits until a statement may be sent. Before a commit, the user's deferred triggers run as a step
    /// of their own, so that a pause can come between their checks and the commit.
    ///
    /// Returns false if they failed. Their error then answers the commit, which must not be sent.
    async fn hold(&mut self, statement: Option<Statement>) -> Result<bool, Closed> {
        let is_commit = statement.as_ref().is_some_and(Statement::is_commit);
        let is_alive = self.status != b'E' && !self.is_discarding;
        if is_commit && is_alive && self.session.is_scheduled() && !self.deferred.is_empty() {
            let names = Vec::from_iter(mem::take(&mut self.deferred)).join(", ");
            let execute = messages::execute(&format!("SET CONSTRAINTS {names} IMMEDIATE"));
            self.session.hold(Some(Statement::deferred_triggers())).await?;
            let request = [execute, message(b'H', b"")].concat();
            let reply = self.exchange(&request, Until::Executed(1), b"123CN").await?;
            let has_failed = reply.is_error();
            if has_failed {
                self.exchange(&message(b'S', b""), Until::Sync, b"Z").await?;
                self.exchange(&query("ROLLBACK"), Until::Query, b"CNZ").await?;
            }
            self.session.finish(reply, !has_failed).await?;
            if has_failed {
                return Ok(false);
            }
        }
        self.deferred.extend(statement.iter().flat_map(|it| self.session.deferred_triggers(it)));
        self.session.hold(statement).await?;
        Ok(true)
    }

    /// Ends the answer to a commit whose deferred triggers have failed.
    fn end_failed_commit(&mut self, until: Until) {
        if !matches!(until, Until::Executed(_)) {
            self.held.extend(message(b'Z', &[self.status]));
        }
    }

    /// Forwards one step. If it can race itself outside a transaction, its commit is another.
    async fn forward_whole(
        &mut self,
        pipeline: &Pipeline,
        last: &[u8],
        until: Until,
        statement: Option<Statement>,
    ) -> Result<(), Closed> {
        let interior = statement.as_ref().map_or(Interior::Atomic, |it| it.interior);
        let can_race_itself = matches!(interior, Interior::CheckedWrite | Interior::HiddenCheck)
            && !self.session.in_transaction()
            && !self.is_discarding;
        if !self.hold(statement).await? {
            self.end_failed_commit(until);
            return Ok(());
        }
        let is_split = can_race_itself && self.session.is_pausable();
        let request = [&pipeline.bytes, last].concat();
        let reply = match until {
            Until::Query if is_split => {
                self.exchange(&query("BEGIN"), until, b"CZ").await?;
                let reply = self.exchange_step(&request, until, b"Z").await?;
                if !self.hold_commit(reply, interior).await? {
                    self.end_failed_commit(until);
                    return Ok(());
                }
                self.exchange(&query("COMMIT"), until, b"C").await?
            }
            Until::Sync if is_split => {
                let flushed = [pipeline.bytes.as_slice(), &message(b'H', b"")].concat();
                let executed = Until::Executed(pipeline.batch.len());
                let reply = self.exchange_step(&flushed, executed, b"").await?;
                if !self.hold_commit(reply, interior).await? {
                    self.end_failed_commit(until);
                    return Ok(());
                }
                self.exchange(last, until, b"").await?
            }
            _ => self.exchange_step(&request, until, b"").await?,
        };
        let is_open = self.in_transaction || matches!(until, Until::Executed(_));
        self.session.finish(reply, is_open).await
    }

    async fn hold_commit(&mut self, reply: Reply, interior: Interior) -> Result<bool, Closed> {
        self.session.finish(reply, true).await?;
        self.hold(Some(Statement::implicit_commit(interior))).await
    }

    /// Sends the statements of one `Query` one by one, in the transaction that the server would
    /// open for them.
    async fn forward_script(
        &mut self,
        parts: &[&str],
        mut whole: Option<Statement>,
    ) -> Result<(), Closed> {
        let mut is_implicit = false;
        for part in parts {
            let statement = self.part(&((*part).to_owned(), Vec::new()), &mut whole);
            let is_control = statement.opens_transaction() || statement.ends_transaction();
            if !self.hold(Some(statement)).await? {
                self.end_failed_commit(Until::Query);
                return Ok(());
            }
            if !self.in_transaction && !is_control {
                self.exchange(&query("BEGIN"), Until::Query, b"CZ").await?;
                is_implicit = true;
            }
            // `BEGIN` would warn of the transaction that the client has not opened.
            let hidden: &[u8] = if is_implicit && is_control { b"NZ" } else { b"Z" };
            is_implicit &= !is_control;
            let reply = self.exchange_step(&query(part), Until::Query, hidden).await?;
            let has_failed = reply.is_error();
            self.session.finish(reply, self.in_transaction).await?;
            if has_failed {
                break;
            }
        }
        if is_implicit && self.hold(Some(Statement::implicit_commit(Interior::HiddenCheck))).await?
        {
            let reply = self.exchange(&query("COMMIT"), Until::Query, b"CZ").await?;
            self.session.finish(reply, false).await?;
        }
        self.held.extend(message(b'Z', &[self.status]));
        Ok(())
    }

    /// Flushes after each `Execute`. As without that, only `Sync` commits.
    async fn forward_pipeline(
        &mut self,
        pipeline: &Pipeline,
        mut whole: Option<Statement>,
    ) -> Result<(), Closed> {
        let mut is_explicit = self.in_transaction;
        let mut sent = 0;
        for (part, end) in pipeline.batch.iter().zip(&pipeline.ends) {
            let statement = self.part(part, &mut whole);
            let is_open = !statement.ends_transaction();
            is_explicit = is_open && (is_explicit || statement.opens_transaction());
            if !self.hold(Some(statement)).await? {
                self.end_failed_commit(Until::Sync);
                return Ok(());
            }
            let request = [&pipeline.bytes[sent..*end], &message(b'H', b"")].concat();
            sent = *end;
            let reply = self.exchange_step(&request, Until::Executed(1), b"").await?;
            self.session.finish(reply, is_open).await?;
            if self.is_discarding {
                break;
            }
        }
        if !is_explicit
            && !self.hold(Some(Statement::implicit_commit(Interior::HiddenCheck))).await?
        {
            self.end_failed_commit(Until::Sync);
            return Ok(());
        }
        let rest = [&pipeline.bytes[sent..], &message(b'S', b"")].concat();
        let reply = self.exchange(&rest, Until::Sync, b"").await?;
        self.session.finish(reply, self.in_transaction).await
    }

    fn part(&self, part: &Query, whole: &mut Option<Statement>) -> Statement {
        let statement = self.session.parse(slice::from_ref(part), Dialect::Postgres);
        statement.unwrap_or_default().in_batch(whole)
    }

    /// Makes `SERIALIZABLE` the default while that is tried as a fix, and restores the client's level
    /// afterwards, so that the application needs no restart.
    async fn update_default_isolation(&mut self) -> Result<(), Closed> {
        const RAISE: &str = "SELECT \
            set_config('locklab.isolation', current_setting('default_transaction_isolation'), false), \
            set_config('default_transaction_isolation', 'serializable', false)";
        const RESTORE: &str = "SELECT \
            set_config('default_transaction_isolation', current_setting('locklab.isolation'), false)";
        let is_tried = self.session.rewrite() == Some(Rewrite::Serializable);
        let is_idle = !(self.in_transaction || self.session.in_transaction() || self.is_discarding);
        if is_idle && mem::replace(&mut self.is_serializable, is_tried) != is_tried {
            let set = messages::execute(if is_tried { RAISE } else { RESTORE });
            self.exchange(&[set, message(b'S', b"")].concat(), Until::Sync, b"123CDEZ").await?;
        }
        Ok(())
    }

    /// Like [`Self::exchange`], for the step that was just released.
    async fn exchange_step(
        &mut self,
        request: &[u8],
        until: Until,
        hidden: &[u8],
    ) -> Result<Reply, Closed> {
        if !self.session.must(Tampering::Reject) {
            return self.exchange(request, until, hidden).await;
        }
        // The server's own error leaves the connection in the state that the client expects.
        let invalid = format!("SELECT {REJECTION}");
        let request = match until {
            Until::Query => query(&invalid),
            Until::Sync => [messages::parse(&invalid), message(b'S', b"")].concat(),
            Until::Executed(_) => [messages::parse(&invalid), message(b'H', b"")].concat(),
        };
        self.exchange(&request, until, hidden).await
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
            if !hidden.contains(&tag) && !self.answers_own_parse(tag) {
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

    /// Whether a response is a `ParseComplete` that the client does not expect.
    fn answers_own_parse(&mut self, tag: u8) -> bool {
        tag == b'1' && self.own_parses.pop_front() == Some(true)
    }

    fn track(&mut self, response: &[u8]) {
        self.requests.read_response(response);
        match response[0] {
            b'E' => {
                self.is_discarding = true;
                if let Some(guard) = &mut self.guard {
                    guard.record_error(messages::is_read_only_violation(response));
                }
            }
            b'Z' => {
                self.is_discarding = false;
                self.status = response.last().copied().unwrap_or_default();
                self.in_transaction = self.status != b'I';
            }
            _ => {}
        }
    }
}

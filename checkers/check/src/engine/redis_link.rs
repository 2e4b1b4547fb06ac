//! A client's connection to Redis through a proxy: pairs commands with their replies, and tells
//! which commands are steps.

pub(crate) mod missing_command;

use std::collections::BTreeSet;

use redis::Value;
use tokio::{
    net::TcpStream,
    time::{self, Duration},
};

use crate::engine::{
    redis_command::Command,
    resp::{self, Closed, Connection, Frame},
};

/// Bounds a command that never ends, such as a looping script.
pub(crate) const REPLY_TIMEOUT: Duration = Duration::from_secs(10);
/// Commands that are not steps.
const SETUP: [&str; 19] = [
    "AUTH",
    "CLIENT",
    "CLUSTER",
    "COMMAND",
    "CONFIG",
    "ECHO",
    "FUNCTION",
    "HELLO",
    "INFO",
    "MODULE",
    "MULTI",
    "PING",
    "QUIT",
    "READONLY",
    "READWRITE",
    "ROLE",
    "SCRIPT",
    "SELECT",
    "SENTINEL",
];
const BLOCKING: [&str; 12] = [
    "BLMOVE",
    "BLMPOP",
    "BLPOP",
    "BRPOP",
    "BRPOPLPUSH",
    "BZMPOP",
    "BZPOPMAX",
    "BZPOPMIN",
    "WAIT",
    "WAITAOF",
    "XREAD",
    "XREADGROUP",
];

/// Whether Redis may delay its reply to a command of this name.
pub(crate) fn is_blocking(name: &str) -> bool {
    BLOCKING.contains(&name)
}

pub(crate) struct Link {
    pub client: Connection,
    pub server: Connection,
    is_subscribed: bool,
    /// The commands since `MULTI`, as one step.
    transaction: Option<Command>,
    /// The commands that the scripts of this connection call.
    scripted: BTreeSet<String>,
}

impl Link {
    pub(crate) fn new(client: TcpStream, server: TcpStream) -> Self {
        let client = Connection::new(client);
        let server = Connection::new(server);
        Self { client, server, is_subscribed: false, transaction: None, scripted: BTreeSet::new() }
    }

    /// Accepts commands and replies of up to this many bytes.
    pub(crate) fn with_limit(mut self, limit: usize) -> Self {
        self.client.limit = limit;
        self.server.limit = limit;
        self
    }

    pub(crate) fn in_transaction(&self) -> bool {
        self.transaction.is_some()
    }

    /// Whether Redis confirms a command with messages. In a transaction, it replies `QUEUED` instead.
    pub(crate) fn is_subscription(&self, command: &Command) -> bool {
        command.name.ends_with("SUBSCRIBE") && !self.in_transaction()
    }

    /// Sends a command whose confirmations are forwarded like messages.
    pub(crate) async fn subscribe(&mut self, command: &[u8]) {
        self.is_subscribed = true;
        self.server.send(command).await;
    }

    /// The step that a command is, if any. Commands in a transaction are only queued.
    pub(crate) fn step(&mut self, command: Command) -> Option<Command> {
        match (command.name.as_str(), &mut self.transaction) {
            ("MULTI", None) => self.transaction = Some(command),
            ("DISCARD", _) => self.transaction = None,
            ("EXEC", Some(_)) => return self.transaction.take().map(Command::executed),
            (_, Some(transaction)) => transaction.queue(command),
            (name, None) => return (!SETUP.contains(&name)).then_some(command),
        }
        None
    }

    /// Sends a command to Redis, and returns the reply.
    pub(crate) async fn exchange(
        &mut self,
        command: &[u8],
        is_blocking: bool,
    ) -> Result<Frame, Closed> {
        self.server.send(command).await;
        if is_blocking {
            return self.await_reply(true).await;
        }
        time::timeout(REPLY_TIMEOUT, self.await_reply(false)).await.map_err(|_| {
            Closed::Unsupported("sent a command that Redis did not answer in time".to_owned())
        })?
    }

    /// Sends a command of the proxy's own. The client gets only the messages before its reply.
    pub(crate) async fn query(&mut self, command: &[u8]) -> Result<Value, Closed> {
        self.server.send(command).await;
        loop {
            let frame = self.server.next(resp::reply).await?;
            if !self.is_push(&frame.value) {
                return Ok(frame.value);
            }
            self.client.send(&frame.bytes).await;
        }
    }

    /// The reply to the pending command. Its bytes include the messages that came before it.
    async fn await_reply(&mut self, is_blocking: bool) -> Result<Frame, Closed> {
        let mut bytes = Vec::new();
        while bytes.len() < self.server.limit {
            // A dead client's BLPOP must not consume the element that wakes another one.
            if is_blocking && self.client.is_eof {
                return Err(Closed::Disconnected);
            }
            tokio::select! {
                frame = self.server.next(resp::reply) => {
                    let frame = frame?;
                    bytes.extend(frame.bytes);
                    if !self.is_push(&frame.value) {
                        return Ok(Frame { bytes, value: frame.value });
                    }
                }
                filled = self.client.fill(), if is_blocking => filled?,
            }
        }
        Err(resp::oversized(self.server.limit))
    }

    fn is_push(&self, value: &Value) -> bool {
        let is_kind = |kind: &String| kind.ends_with("message") || kind.ends_with("subscribe");
        match value {
            Value::Push { .. } => true,
            Value::Array(_) => {
                self.is_subscribed && resp::words(value).first().is_some_and(is_kind)
            }
            _ => false,
        }
    }
}

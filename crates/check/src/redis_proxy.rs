//! The proxy between one worker and Redis: records each command, and injects the worker's fault.
//!
//! Commands are forwarded one at a time, also from a pipeline, and the keyspace stays locked from
//! a step to the snapshot after it. So every change is attributed to the command that caused it.

use std::{io, net::SocketAddr, sync::Arc};

use redis::Value;
use tokio::{
    net::{TcpListener, TcpSocket, TcpStream},
    sync::Mutex,
    task::JoinSet,
    time::{self, Duration, Instant},
};

use crate::{
    keyspace_observer::Keyspace,
    resp::{self, BUFFER_MAX, Closed, Connection, Frame},
    worker_history::{Fault, History, Phase, Reply, Shared, Step},
};

/// Bounds a command that never ends, such as a looping script: its step holds the keyspace lock.
const REPLY_TIMEOUT: Duration = Duration::from_secs(10);
/// Commands that are not steps.
const SETUP: [&str; 11] = [
    "AUTH", "CLIENT", "COMMAND", "CONFIG", "ECHO", "HELLO", "INFO", "PING", "QUIT", "SCRIPT",
    "SELECT",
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
const CONNECTIONS_MAX: usize = 64;
const STEPS_MAX: usize = 10_000;
/// After this many steps or connections, each further one is delayed, so that a worker that
/// retries without backoff cannot starve the other cases.
const THROTTLE_AFTER: usize = 100;
const THROTTLE: Duration = Duration::from_millis(20);
/// How many changed keys are recorded per step.
const EFFECTS_MAX: usize = 16;

/// Serves a worker's connections until the future is dropped.
pub(crate) async fn serve(
    mut listener: TcpListener,
    keyspace: Arc<Mutex<Keyspace>>,
    history: Shared,
) {
    let mut connections = JoinSet::new();
    loop {
        let client;
        (listener, client) = match accept(listener, &history).await {
            Ok(accepted) => accepted,
            Err(error) => return history.send_modify(|it| it.violate(error.to_string())),
        };
        while connections.try_join_next().is_some() {}
        let mut is_admitted = false;
        history.send_modify(|it| is_admitted = admit(it));
        if is_admitted {
            let (keyspace, history) = (Arc::clone(&keyspace), history.clone());
            connections.spawn(async move {
                let closed = Relay::run(client, &keyspace, &history).await;
                history.send_modify(|it| {
                    it.open -= 1;
                    if let Err(Closed::Unsupported(what)) = closed {
                        it.violate(format!("the worker {what}"));
                    }
                });
            });
        }
        if history.borrow().connects > THROTTLE_AFTER {
            time::sleep(THROTTLE).await;
        }
    }
}

/// Waits for the next connection, and closes the port for as long as Redis is to be down.
///
/// Accepting and closing connections is no substitute for refusing them: ioredis then never fails
/// a command that was in flight, so its caller's error handling would go untested.
async fn accept(
    mut listener: TcpListener,
    history: &Shared,
) -> io::Result<(TcpListener, TcpStream)> {
    let mut changes = history.subscribe();
    loop {
        tokio::select! {
            biased;
            _ = changes.wait_for(|it| it.is_refused) => {}
            accepted = listener.accept() => return Ok((listener, accepted?.0)),
        }
        let address = listener.local_addr()?;
        drop(listener);
        // A bound socket keeps the port from other programs. Only on Linux does it also refuse.
        let reserved = if cfg!(target_os = "linux") { Some(rebind(address).await?) } else { None };
        changes.wait_for(|it| !it.is_refused).await.ok();
        let socket = if let Some(socket) = reserved { socket } else { rebind(address).await? };
        listener = socket.listen(CONNECTIONS_MAX as u32)?;
    }
}

/// Binds the address of a closed listener. A worker that is being spawned keeps a copy of that
/// listener open until its `exec`.
async fn rebind(address: SocketAddr) -> io::Result<TcpSocket> {
    let (socket, deadline) = (TcpSocket::new_v4()?, Instant::now() + REPLY_TIMEOUT);
    socket.set_reuseaddr(true)?;
    loop {
        match socket.bind(address) {
            Err(_) if Instant::now() < deadline => time::sleep(THROTTLE).await,
            bound => return bound.map(|()| socket),
        }
    }
}

fn admit(history: &mut History) -> bool {
    history.connects += 1;
    (history.last_sent, history.last_heard) = (Instant::now(), Instant::now());
    if history.fault == Fault::Down {
        history.inject_outage();
    } else if history.open == CONNECTIONS_MAX {
        history.violate(format!("the worker opened more than {CONNECTIONS_MAX} connections"));
    } else {
        history.open += 1;
        return true;
    }
    false
}

struct Relay<'a> {
    client: Connection,
    server: Connection,
    keyspace: &'a Mutex<Keyspace>,
    history: &'a Shared,
    is_subscribed: bool,
}

impl<'a> Relay<'a> {
    async fn run(
        client: TcpStream,
        keyspace: &'a Mutex<Keyspace>,
        history: &'a Shared,
    ) -> Result<(), Closed> {
        let address = keyspace.lock().await.address;
        let server = TcpStream::connect(address).await.map_err(|error| {
            Closed::Unsupported(format!(
                "could not be connected to the temporary Redis server: {error}"
            ))
        })?;
        let (client, server) = (Connection::new(client), Connection::new(server));
        let mut relay = Self { client, server, keyspace, history, is_subscribed: false };
        loop {
            tokio::select! {
                push = relay.server.next(resp::reply) => {
                    relay.pass_partition().await?;
                    relay.client.send(&push?.bytes).await;
                }
                command = relay.client.next(resp::command) => relay.forward(&command?).await?,
            }
        }
    }

    /// Waits while the worker is partitioned. A delayed command is delivered afterwards even if its
    /// sender has given up, as a delayed packet is.
    async fn pass_partition(&mut self) -> Result<(), Closed> {
        let mut changes = self.history.subscribe();
        while changes.borrow_and_update().fault == Fault::Partition {
            tokio::select! {
                _ = changes.changed() => {}
                filled = self.client.fill(), if !self.client.is_eof => {
                    filled?;
                    self.history.send_modify(|it| {
                        it.last_sent = Instant::now();
                        it.timed_out |= self.client.is_eof;
                    });
                }
            }
        }
        if changes.borrow().fault == Fault::Down { Err(Closed::Disconnected) } else { Ok(()) }
    }

    async fn forward(&mut self, command: &Frame) -> Result<(), Closed> {
        let words = resp::words(&command.value);
        // Redis does not answer an empty command.
        let Some(name) = words.first().filter(|_| command.value != Value::Nil) else {
            return Ok(());
        };
        let name = name.to_uppercase();
        check_supported(&name, &words)?;
        let is_subscription = name.ends_with("SUBSCRIBE");
        let is_blocking = BLOCKING.contains(&name.as_str());
        let mut step = Ok(None);
        self.history.send_modify(|it| {
            it.last_sent = Instant::now();
            it.is_subscribed |= is_subscription;
            if !is_subscription && !SETUP.contains(&name.as_str()) {
                step = record(it, &name, &command.value, is_blocking).map(Some);
            }
        });
        let step = step?;
        if step.is_some_and(|(index, _)| index > THROTTLE_AFTER) {
            time::sleep(THROTTLE).await;
        }
        self.pass_partition().await?;
        if is_subscription {
            // Its confirmations are forwarded like messages.
            self.is_subscribed = true;
            self.server.send(&command.bytes).await;
            return Ok(());
        }

        let keyspace = self.keyspace;
        let locked =
            if step.is_some() && !is_blocking { Some(keyspace.lock().await) } else { None };
        let sent = Instant::now();
        self.server.send(&command.bytes).await;
        let reply = if is_blocking {
            self.await_reply(true).await?
        } else {
            time::timeout(REPLY_TIMEOUT, self.await_reply(false)).await.map_err(|_| {
                Closed::Unsupported(format!("sent {name}, which Redis did not answer in time"))
            })??
        };
        let text = resp::words(&reply.value).join(" ");
        let is_error = matches!(reply.value, Value::ServerError(_));
        let effects = match locked {
            Some(mut keyspace) => keyspace.observe(sent).await,
            None => Ok(Vec::new()),
        };
        let mut is_dropped = false;
        self.history.send_modify(|it| {
            let mut effects = effects.unwrap_or_else(|error| {
                it.violate(error.0);
                Vec::new()
            });
            effects.truncate(EFFECTS_MAX);
            it.last_heard = Instant::now();
            if is_error && !text.starts_with("NOSCRIPT") && name != "CLIENT" {
                it.last_error = Some(text.clone());
            }
            let Some((index, number)) = step else { return };
            it.steps[index].reply = Some(Reply { at: Instant::now(), text, is_error, effects });
            is_dropped = it.fault == Fault::DropReply(number);
            if is_dropped {
                it.inject(Fault::None, 'E', "the reply is lost: the connection is closed");
            }
        });
        if is_dropped {
            return Err(Closed::Disconnected);
        }
        self.pass_partition().await?;
        self.client.send(&reply.bytes).await;
        Ok(())
    }

    /// The reply to the pending command. Its bytes include the messages that came before it.
    async fn await_reply(&mut self, is_blocking: bool) -> Result<Frame, Closed> {
        let mut bytes = Vec::new();
        while bytes.len() < BUFFER_MAX {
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
        Err(resp::oversized())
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

fn check_supported(name: &str, words: &[String]) -> Result<(), Closed> {
    let is_muting = words.get(1).is_some_and(|it| it.eq_ignore_ascii_case("REPLY"));
    let what = match name {
        "CLUSTER" => "uses Redis Cluster",
        "SENTINEL" => "uses Redis Sentinel",
        "MONITOR" | "PSYNC" | "SYNC" | "REPLICAOF" | "SLAVEOF" | "SHUTDOWN" => {
            &format!("sent {name}")
        }
        "CLIENT" if is_muting => "sent CLIENT REPLY",
        _ => return Ok(()),
    };
    Err(Closed::Unsupported(format!(
        "{what}, which is not supported. Connect to REDIS_URL with an ordinary single-server client"
    )))
}

/// Records a step and injects the fault that waits for it. Returns its index among all steps, and
/// its number within its phase.
fn record(
    history: &mut History,
    name: &str,
    command: &Value,
    is_blocking: bool,
) -> Result<(usize, usize), Closed> {
    let (index, phase) = (history.steps.len(), history.phase());
    if index == STEPS_MAX {
        return Err(Closed::Unsupported(format!("sent more than {STEPS_MAX} commands")));
    }
    let number = history.steps_in(phase).count();
    let step = Step {
        phase,
        name: name.to_owned(),
        text: resp::words(command).join(" "),
        arguments: resp::arguments(command),
        prepared: history.last_heard,
        arrived: Instant::now(),
        is_blocking,
        reply: None,
    };
    let is_renewal = phase == Phase::Work && step.mentions(&history.named_keys);
    history.steps.push(step);
    match history.fault {
        fault if fault == Fault::Delay(phase, number) => {
            history.inject(Fault::Partition, 'H', "its next command is held back");
        }
        Fault::DownAtFirstStep => history.inject_outage(),
        Fault::DropRenewal if is_renewal => {
            history.inject(Fault::None, 'E', "the connection is closed");
            return Err(Closed::Disconnected);
        }
        _ => {}
    }
    Ok((index, number))
}

//! The proxy between one worker and Redis: records each command, holds it for the scheduler, and
//! injects faults.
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
    engine::{
        inconclusive::Inconclusive,
        redis_command::Command,
        redis_link::{self, Link, REPLY_TIMEOUT},
        resp::{self, Closed, Frame},
        text::shorten,
    },
    lock::{
        keyspace_observer::{Changes, Keyspace},
        last_millisecond,
        worker_history::{Delivery, Fault, History, Phase, Reply, SharedHistory, Step},
    },
};

const LOADING: &str = "LOADING Redis is loading the dataset in memory";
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
    history: SharedHistory,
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
            let keyspace = Arc::clone(&keyspace);
            let history = history.clone();
            connections.spawn(async move {
                let closed = Relay::run(client, &keyspace, &history).await;
                history.send_modify(|it| {
                    it.open -= 1;
                    if let Err(Closed::Unsupported(description)) = closed {
                        it.violate(format!("the worker {description}"));
                    }
                });
            });
        }
        if history.borrow().connects > THROTTLE_AFTER {
            let limit = "Locklab delays each of a worker's connections after its 100th by 20 ms";
            history.send_modify(|it| it.reached_limit = Some(limit));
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
    history: &SharedHistory,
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
    let socket = TcpSocket::new_v4()?;
    let deadline = Instant::now() + REPLY_TIMEOUT;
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
    history.last_sent = Instant::now();
    history.last_received = history.last_sent;
    if history.fault == Fault::Down {
        return false;
    }
    if history.open == CONNECTIONS_MAX {
        history.violate(format!("the worker opened more than {CONNECTIONS_MAX} connections"));
        return false;
    }
    history.open += 1;
    true
}

struct Relay<'a> {
    link: Link,
    /// The commands of the open transaction, from `MULTI` on.
    queued: Vec<Vec<u8>>,
    keyspace: &'a Mutex<Keyspace>,
    history: &'a SharedHistory,
}

impl<'a> Relay<'a> {
    async fn run(
        client: TcpStream,
        keyspace: &'a Mutex<Keyspace>,
        history: &'a SharedHistory,
    ) -> Result<(), Closed> {
        let address = keyspace.lock().await.address;
        let server = TcpStream::connect(address).await.map_err(|error| {
            Closed::Unsupported(format!(
                "could not be connected to the embedded Redis server: {error}"
            ))
        })?;
        let mut relay =
            Self { link: Link::new(client, server), queued: Vec::new(), keyspace, history };
        loop {
            tokio::select! {
                push = relay.link.server.next(resp::reply) => {
                    relay.await_partition_heal().await?;
                    relay.link.client.send(&push?.bytes).await;
                }
                command = relay.link.client.next(resp::command) => relay.forward(&command?).await?,
            }
        }
    }

    /// Waits while the worker is partitioned. A delayed command is delivered afterwards even if its
    /// sender has given up, as a delayed packet is.
    async fn await_partition_heal(&mut self) -> Result<(), Closed> {
        let mut changes = self.history.subscribe();
        while changes.borrow_and_update().fault == Fault::Partition {
            tokio::select! {
                _ = changes.changed() => {}
                filled = self.link.client.fill(), if !self.link.client.is_eof => {
                    filled?;
                    self.history.send_modify(|it| it.last_sent = Instant::now());
                }
            }
        }
        if changes.borrow().fault == Fault::Down { Err(Closed::Disconnected) } else { Ok(()) }
    }

    async fn forward(&mut self, frame: &Frame) -> Result<(), Closed> {
        // Redis does not answer an empty command.
        let Some(command) = Command::parse(&frame.value) else { return Ok(()) };
        command.check_supported()?;
        let is_subscription = self.link.is_subscription(&command);
        self.history.send_modify(|it| {
            it.last_sent = Instant::now();
            it.is_subscribed |= is_subscription;
            it.probed_for = command.probes_for().or(it.probed_for);
        });
        if is_subscription {
            self.await_partition_heal().await?;
            self.link.subscribe(&frame.bytes).await;
            return Ok(());
        }
        let is_client_command = command.name == "CLIENT";
        let Some(command) = self.link.step(command) else {
            self.await_partition_heal().await?;
            let reply = self.link.exchange(&frame.bytes, false).await?;
            self.link.require_known(&frame.value, &reply.value).await?;
            let is_setup = !self.link.in_transaction();
            if is_setup {
                self.queued.clear();
            } else if self.queued.iter().map(Vec::len).sum::<usize>() < resp::BUFFER_MAX {
                self.queued.push(frame.bytes.clone());
            } else {
                return Err(resp::oversized(resp::BUFFER_MAX));
            }
            let mut is_delayed = false;
            self.history.send_modify(|it| {
                is_delayed = is_setup && it.fault == Fault::DelaySetupReply(it.setup_commands);
                it.setup_commands += usize::from(is_setup);
                it.last_received = Instant::now();
                if matches!(reply.value, Value::ServerError(_)) && !is_client_command {
                    it.last_error = Some(resp::words(&reply.value).join(" "));
                }
            });
            if is_delayed {
                self.await_client_timeout().await?;
            }
            self.link.client.send(&reply.bytes).await;
            return Ok(());
        };
        let mut index = Ok(0);
        self.history.send_modify(|it| index = record(it, command));
        let index = index?;
        let delivered = self.deliver(index, frame).await;
        self.queued.clear();
        self.history.send_modify(|it| it.steps[index].is_settled = true);
        delivered
    }

    /// Holds a step until its delivery is decided, and carries that out.
    async fn deliver(&mut self, index: usize, frame: &Frame) -> Result<(), Closed> {
        if index > THROTTLE_AFTER {
            time::sleep(THROTTLE).await;
        }
        self.history.subscribe().wait_for(|it| it.steps[index].delivery.is_some()).await.ok();
        self.await_partition_heal().await?;
        let (step, fault) = {
            let history = self.history.borrow();
            (history.steps[index].clone(), history.fault)
        };
        let bytes = match (step.delivery, fault) {
            (Some(Delivery::Drop), _) => return Err(Closed::Disconnected),
            (Some(Delivery::Reject(error)), _) => self.reject(index, &step, error).await?,
            (_, Fault::Loading) => self.reject(index, &step, LOADING).await?,
            _ => self.execute(index, &step, frame).await?,
        };
        if step.delivery == Some(Delivery::LoseReply) && !bytes.starts_with(b"-NOSCRIPT") {
            let note = "the reply is lost: the connection is closed";
            self.history.send_modify(|it| it.inject(Fault::None, 'E', note));
            return Err(Closed::Disconnected);
        }
        if step.delivery == Some(Delivery::DelayReply) {
            self.await_client_timeout().await?;
        }
        self.await_partition_heal().await?;
        self.link.client.send(&bytes).await;
        Ok(())
    }

    /// Waits until the worker sends more on this connection, or closes it.
    async fn await_client_timeout(&mut self) -> Result<(), Closed> {
        self.history.send_modify(|it| it.note('E', "the reply is delayed past its timeout"));
        if self.link.client.is_eof { Ok(()) } else { self.link.client.fill().await }
    }

    /// Answers a step in place of Redis, and returns the reply.
    async fn reject(&mut self, index: usize, step: &Step, error: &str) -> Result<Vec<u8>, Closed> {
        let mut text = error.to_owned();
        if step.name == "EXEC" {
            self.link.exchange(b"DISCARD\r\n", false).await?;
            text = format!("EXECABORT Transaction discarded because of: {error}");
        }
        let bytes = format!("-{text}\r\n").into_bytes();
        let text = shorten(&text, 60);
        let reply = Reply {
            at: Instant::now(),
            text,
            is_error: true,
            is_real: false,
            changes: Changes::default(),
        };
        self.history.send_modify(|it| {
            it.last_received = reply.at;
            it.steps[index].reply = Some(reply);
        });
        Ok(bytes)
    }

    /// Executes a step, records its effects, and returns the reply.
    async fn execute(
        &mut self,
        index: usize,
        step: &Step,
        frame: &Frame,
    ) -> Result<Vec<u8>, Closed> {
        let unobservable = |Inconclusive { reason, .. }| {
            Closed::Unsupported(format!("cannot be observed: {reason}"))
        };
        let shared = self.keyspace;
        let sent;
        let is_unobserved = step.is_blocking || self.history.borrow().is_simultaneous;
        let (reply, mut keyspace) = if is_unobserved {
            let reply = self.link.exchange(&frame.bytes, step.is_blocking).await?;
            sent = Instant::now();
            (reply, shared.lock().await)
        } else {
            let mut keyspace = shared.lock().await;
            keyspace.is_watched |= step.name == "WATCH";
            keyspace.unpin().await.map_err(unobservable)?;
            sent = Instant::now();
            let is_parked = |id: &_| keyspace.keys.get(id).is_some_and(last_millisecond::is_parked);
            let reply = match keyspace.expiring.clone().filter(is_parked) {
                Some(key) => {
                    let Self { link, queued, .. } = self;
                    last_millisecond::exchange(link, &mut keyspace, &key, queued, &frame.bytes)
                        .await?
                }
                None => self.link.exchange(&frame.bytes, false).await?,
            };
            (reply, keyspace)
        };
        let changes = keyspace.observe(sent).await;
        let text = resp::words(&reply.value).join(" ");
        let is_error = matches!(reply.value, Value::ServerError(_));
        self.history.send_modify(|it| {
            let mut changes = changes.unwrap_or_else(|error| {
                it.violate(error.reason);
                Changes::default()
            });
            let Changes { effects, added, removed, cut, contents } = &mut changes;
            if effects.len() > EFFECTS_MAX {
                effects.sort_by_key(|(key, _)| !it.named_keys.contains(key));
                effects.truncate(EFFECTS_MAX);
                for entries in [added, removed] {
                    entries.retain(|(key, _)| effects.iter().any(|(kept, _)| kept == key));
                }
                cut.retain(|key| effects.iter().any(|(kept, _)| kept == key));
                contents.retain(|(key, _)| effects.iter().any(|(kept, _)| kept == key));
                keyspace.gaps.insert("only 16 of the keys that one command changed were judged");
            }
            it.last_received = Instant::now();
            if is_error && !text.starts_with("NOSCRIPT") {
                it.last_error = Some(text.clone());
            }
            it.steps[index].reply =
                Some(Reply { at: it.last_received, text, is_error, is_real: true, changes });
        });
        self.link.require_known(&frame.value, &reply.value).await?;
        Ok(reply.bytes)
    }
}

/// Records a step, and returns its index. Decides its delivery, unless the scheduler will.
fn record(history: &mut History, command: Command) -> Result<usize, Closed> {
    let index = history.steps.len();
    if index == STEPS_MAX {
        return Err(Closed::Unsupported(format!("sent more than {STEPS_MAX} commands")));
    }
    let phase = history.phase();
    let mut step = Step {
        phase,
        label: command.label(&history.named_keys),
        is_blocking: redis_link::is_blocking(&command.name),
        name: command.name,
        text: command.text,
        arguments: command.arguments,
        prepared: history.last_received,
        arrived: Instant::now(),
        delivery: None,
        is_settled: false,
        reply: None,
    };
    if !history.is_scheduled {
        step.delivery = Some(match history.fault {
            Fault::DropReply(number)
                if number == history.steps.iter().filter(|it| it.was_executed()).count() =>
            {
                Delivery::LoseReply
            }
            Fault::DropRenewal if phase == Phase::Work && step.mentions(&history.named_keys) => {
                history.inject(Fault::None, 'E', "the connection is closed");
                Delivery::Drop
            }
            _ => Delivery::Execute,
        });
    }
    history.steps.push(step);
    Ok(index)
}

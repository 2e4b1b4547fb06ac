//! An in-process fake Redis with its own clock. It implements the commands that Locklab's clients
//! send, and runs their Lua scripts. A test compares its replies with those of a real Redis.

mod commands;
pub mod data;
mod lua;
pub mod resp;

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use locklab_locks::random::RandomSource;

use self::{
    data::Data,
    resp::{OK, Reply},
};

/// A unique connection id.
pub type Connection = u64;

/// The simulation's start, as Unix time in ms.
const EPOCH_MS: u64 = 1_800_000_000_000;

/// The state that scripts can access too: keys, pub/sub and server info.
#[derive(Debug, Clone, Default)]
pub struct Store {
    data: Data,
    /// More lines for the reply to INFO.
    pub about: String,
    run_id: String,
    started_ms: u64,
    /// The subscribers of each channel.
    channels: BTreeMap<String, BTreeSet<Connection>>,
    /// Published messages that await delivery.
    messages: Vec<(Connection, Reply)>,
}

/// An injected bug in what a client sends.
#[derive(Debug, Clone, Copy)]
pub enum Mutation {
    /// Replaces the first text with the second in scripts.
    Script(&'static str, &'static str),
    /// In the named command, replaces the second word with the third, or removes it if the third is
    /// empty.
    Word(&'static str, &'static str, &'static str),
}

/// A test hook that runs before each command outside a transaction.
pub type Before = Box<dyn FnMut(&mut Store, &[String]) + Send>;

/// One server.
#[derive(Default)]
pub struct Server {
    /// Sees each command, and may change the store.
    pub before: Option<Before>,
    /// The injected client bug, if any.
    pub mutation: Option<Mutation>,
    store: Store,
    scripts: BTreeMap<String, String>,
    sessions: BTreeMap<Connection, Session>,
    /// How often the server was started.
    starts: u64,
    /// The clock offset, in ms.
    ahead_ms: i64,
    /// The clock drift, in ms per second.
    drift_per_mille: i64,
}

/// The state of a connection.
#[derive(Debug, Default)]
struct Session {
    /// The commands of an open transaction.
    queued: Option<Vec<Vec<String>>>,
    /// Keys, and the last change of each when it was watched.
    watched: Vec<(String, u64)>,
}

fn text(text: impl Into<String>) -> Reply {
    Reply::Text(text.into())
}

impl Store {
    /// Executes a command that a script may call, too.
    pub fn run(&mut self, args: &[String]) -> Reply {
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        match args[..] {
            ["TIME"] => {
                let seconds = self.data.now_ms / 1_000;
                let ms = self.data.now_ms % 1_000;
                Reply::List(vec![text(seconds.to_string()), text((ms * 1_000).to_string())])
            }
            ["INFO", ..] => text(self.info()),
            ["PUBLISH", channel, message] => {
                let listeners = self.channels.get(channel).cloned().unwrap_or_default();
                for &listener in &listeners {
                    let args = ["message", channel, message].map(text);
                    self.messages.push((listener, Reply::List(args.into())));
                }
                Reply::Number(listeners.len() as i64)
            }
            _ => commands::run(&mut self.data, &args).unwrap_or_else(Reply::Error),
        }
    }

    fn info(&self) -> String {
        let Self { about, run_id, started_ms, data, .. } = self;
        let uptime = data.now_ms.saturating_sub(*started_ms) / 1_000;
        format!(
            "run_id:{run_id}\r\nuptime_in_seconds:{uptime}\r\nevicted_keys:0\r\n\
             maxmemory_policy:noeviction\r\n{about}"
        )
    }
}

impl Server {
    /// A new server with this clock offset in ms, and drift in ms per second.
    #[must_use]
    pub fn new(number: usize, ahead_ms: i64, drift_per_mille: i64) -> Self {
        let mut server = Self { ahead_ms, drift_per_mille, ..Self::default() };
        server.store.run_id = format!("{number:08x}{:032}", 0);
        server
    }

    /// A new server whose clock has a random offset, and drifts by up to 5 ms per second.
    pub(crate) fn drifting(number: usize, source: &RandomSource) -> Self {
        let draw = || i64::from(source.draw::<u16>());
        Self::new(number, draw(), draw() % 11 - 5)
    }

    /// Advances the clock to this simulation time.
    pub fn tick(&mut self, now_ms: u64) {
        let drift_ms = now_ms as i64 * self.drift_per_mille / 1_000;
        self.store.data.now_ms =
            (EPOCH_MS + now_ms).saturating_add_signed(drift_ms + self.ahead_ms);
    }

    /// Sets the clock forward, or back.
    pub fn step(&mut self, by_ms: i64) {
        self.ahead_ms += by_ms;
    }

    /// Restarts the server with these keys: its own, none, or those of the promoted replica.
    pub fn restart(&mut self, mut persisted: Data) {
        self.starts += 1;
        let run_id = format!("{}{:032}", &self.store.run_id[..8], self.starts);
        let about = mem::take(&mut self.store.about);
        let started_ms = self.store.data.now_ms;
        persisted.now_ms = started_ms;
        self.store = Store { data: persisted, about, run_id, started_ms, ..Store::default() };
        self.scripts.clear();
        self.sessions.clear();
    }

    /// All keys, as they are now.
    pub fn data(&mut self) -> &mut Data {
        &mut self.store.data
    }

    /// The string value of a key.
    pub fn text(&mut self, key: &str) -> Option<String> {
        self.store.data.read::<String>(key).ok()?.cloned()
    }

    /// A field of a hash.
    pub fn field(&mut self, key: &str, field: &str) -> Option<String> {
        let fields = self.store.data.read::<BTreeMap<String, String>>(key).ok()??;
        fields.get(field).cloned()
    }

    /// Removes a closed connection.
    pub fn leave(&mut self, connection: Connection) {
        self.sessions.remove(&connection);
        for listeners in self.store.channels.values_mut() {
            listeners.remove(&connection);
        }
    }

    /// The subscribed connections.
    #[must_use]
    pub fn listeners(&self) -> BTreeSet<Connection> {
        self.store.channels.values().flatten().copied().collect()
    }

    /// Sets extra lines for the reply to INFO.
    pub fn tell(&mut self, about: &str) {
        about.clone_into(&mut self.store.about);
    }

    /// Executes a connection's command. Returns the replies, and the messages for subscribers.
    pub fn answer(
        &mut self,
        connection: Connection,
        mut command: Vec<String>,
    ) -> (Vec<Reply>, Vec<(Connection, Reply)>) {
        if let Some(Mutation::Word(name, right, wrong)) = self.mutation
            && command.first().is_some_and(|it| it == name)
        {
            command.iter_mut().filter(|word| *word == right).for_each(|it| wrong.clone_into(it));
            command.retain(|word| !word.is_empty());
        }
        if let Some(before) = &mut self.before {
            before(&mut self.store, &command);
        }
        let session = self.sessions.entry(connection).or_default();
        let replies = match (command.first().map_or("", |name| name), &mut session.queued) {
            ("MULTI", queued @ None) => {
                *queued = Some(Vec::new());
                vec![OK]
            }
            ("EXEC", Some(commands)) => {
                let commands = mem::take(commands);
                let watched = mem::take(&mut session.watched);
                session.queued = None;
                let data = &mut self.store.data;
                let is_unmodified =
                    watched.iter().all(|(key, last)| data.last_change(key) == *last);
                let results =
                    is_unmodified.then(|| commands.iter().flat_map(|it| self.run(0, it)).collect());
                vec![results.map_or(Reply::NoList, Reply::List)]
            }
            (_, Some(commands)) => {
                commands.push(command);
                vec![Reply::Status("QUEUED".into())]
            }
            ("WATCH", None) => {
                let data = &mut self.store.data;
                let keys = command.into_iter().skip(1);
                session.watched.extend(keys.map(|key| {
                    let last = data.last_change(&key);
                    (key, last)
                }));
                vec![OK]
            }
            ("UNWATCH", None) => {
                session.watched.clear();
                vec![OK]
            }
            _ => self.run(connection, &command),
        };
        (replies, mem::take(&mut self.store.messages))
    }

    /// Executes a command. One with several channels has several replies.
    fn run(&mut self, connection: Connection, command: &[String]) -> Vec<Reply> {
        let args: Vec<&str> = command.iter().map(String::as_str).collect();
        let channels = &mut self.store.channels;
        let subscription_count = |channels: &BTreeMap<String, BTreeSet<Connection>>| {
            let all = channels.values().filter(|listeners| listeners.contains(&connection));
            Reply::Number(all.count() as i64)
        };
        vec![match args[..] {
            ["PING"] if subscription_count(channels) != Reply::Number(0) => {
                Reply::List(vec![text("pong"), text("")])
            }
            ["PING"] => Reply::Status("PONG".into()),
            ["CLIENT" | "DEBUG", ..] => OK,
            ["SUBSCRIBE" | "UNSUBSCRIBE", ref names @ ..] => {
                let confirmation = |name: &&str| {
                    let listeners = channels.entry((*name).to_owned()).or_default();
                    if args[0] == "SUBSCRIBE" {
                        listeners.insert(connection);
                    } else {
                        listeners.remove(&connection);
                    }
                    let kind = text(args[0].to_lowercase());
                    Reply::List(vec![kind, text(*name), subscription_count(channels)])
                };
                return names.iter().map(confirmation).collect();
            }
            ["PUBSUB", "NUMSUB", channel] => {
                let listeners = channels.get(channel).map_or(0, BTreeSet::len);
                Reply::List(vec![text(channel), Reply::Number(listeners as i64)])
            }
            ["SCRIPT", "LOAD", code] => {
                let hash = redis::Script::new(code).get_hash().to_owned();
                let code = match self.mutation {
                    Some(Mutation::Script(right, wrong)) => code.replace(right, wrong),
                    _ => code.to_owned(),
                };
                self.scripts.insert(hash.clone(), code);
                text(hash)
            }
            ["EVALSHA", hash, keys, ..] => match (self.scripts.get(hash), keys.parse::<usize>()) {
                (Some(code), Ok(keys)) if keys + 3 <= command.len() => {
                    let (keys, rest) = command[3..].split_at(keys);
                    lua::run(&mut self.store, code, keys, rest)
                }
                (None, _) => {
                    let message = "NOSCRIPT No matching script. Please use EVAL.";
                    Reply::Error(message.to_owned())
                }
                _ => {
                    let message = "ERR Number of keys can't be greater than number of args";
                    Reply::Error(message.to_owned())
                }
            },
            _ => self.store.run(command),
        }]
    }
}

//! Records the commands that a Redis receives from all clients.

use futures_util::future::join_all;
use redis::aio::MultiplexedConnection;
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines},
    net::TcpStream,
};

use crate::support::redis_server::Redis;

/// A `MONITOR` connection.
pub struct Monitor(Lines<BufReader<TcpStream>>);

impl Monitor {
    pub async fn start(redis: &Redis) -> Self {
        let address = redis.url().trim_start_matches("redis://").to_owned();
        let mut socket = TcpStream::connect(address).await.unwrap();
        socket.write_all(b"MONITOR\r\n").await.unwrap();
        let mut lines = BufReader::new(socket).lines();
        assert_eq!(lines.next_line().await.unwrap().as_deref(), Some("+OK"));
        Self(lines)
    }

    /// The commands since the last call that mention a product's lock, including those in scripts.
    pub async fn lock_commands(&mut self, redis: &Redis, product: &str) -> Vec<String> {
        let key = format!("\"lock:{product}\"");
        let mut commands = self.commands(redis).await;
        commands.retain(|line| line.contains(&key));
        commands
    }

    /// The keys and channels used since the last call. Scripts must use only their declared keys.
    pub async fn names(&mut self, redis: &Redis) -> Vec<String> {
        let connection = redis.connect().await;
        let mut names = Vec::new();
        let mut declared = Vec::new();
        for batch in self.commands(redis).await.chunks(100) {
            let keys = batch.iter().map(|line| keys(connection.clone(), words(line)));
            for (line, keys) in batch.iter().zip(join_all(keys).await) {
                if line.contains(" lua] ") {
                    let undeclared = keys.iter().find(|key| !declared.contains(*key));
                    assert_eq!(undeclared, None, "given: {declared:?}, but: {line}");
                } else {
                    declared.clone_from(&keys);
                }
                let words = words(line);
                names.extend(keys);
                names.extend(match &*words[0].to_uppercase() {
                    "PUBLISH" => words[1..2].to_vec(),
                    "SUBSCRIBE" | "UNSUBSCRIBE" => words[1..].to_vec(),
                    "PUBSUB" => words[2..].to_vec(),
                    _ => Vec::new(),
                });
            }
        }
        names
    }

    /// All commands since the last call.
    pub async fn commands(&mut self, redis: &Redis) -> Vec<String> {
        let mut commands = Vec::new();
        let () = redis.send(&["ECHO", "so far"]).await;
        loop {
            let line = self.0.next_line().await.unwrap().unwrap();
            if line.contains("\"so far\"") {
                return commands;
            }
            commands.push(line);
        }
    }
}

/// The words of a command, as a monitor quotes them.
pub fn words(line: &str) -> Vec<String> {
    let (_, quoted) = line.split_once("] ").unwrap();
    let words = serde_json::Deserializer::from_str(quoted).into_iter();
    words.map(|word| word.unwrap_or_else(|error| panic!("{error}: {line}"))).collect()
}

/// Which of the words are keys, as Redis itself says.
async fn keys(mut redis: MultiplexedConnection, words: Vec<String>) -> Vec<String> {
    if words.len() == 1 {
        return Vec::new();
    }
    let result = redis::cmd("COMMAND").arg("GETKEYS").arg(&words).query_async(&mut redis).await;
    result.unwrap_or_else(|error: redis::RedisError| {
        assert!(error.to_string().contains("no key arguments"), "{error}: {words:?}");
        Vec::new()
    })
}

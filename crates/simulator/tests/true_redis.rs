//! Differential tests: the fake Redis must reply like a real one.
#![allow(clippy::expect_used, clippy::unwrap_used, reason = "these are tests")]

#[path = "../../locks/tests/own_redis/mod.rs"]
mod own_redis;

use locklab_simulator::fake_redis::{Server, resp::Reply};
use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::IndexedRandom};
use redis::{AsyncConnectionConfig, RedisResult, Value, aio::MultiplexedConnection};

use self::own_redis::Redis;

const COMMANDS: usize = 100_000;
/// How many commands are sent together.
const PIPELINE_SIZE: usize = 1_000;

/// Everything that our clients send about keys. `K` stands for a key, `F` for a field or an item,
/// `N` for a number, `L` for a long time.
const COMMAND_TEMPLATES: [&str; 36] = [
    "GET K",
    "SET K N",
    "SET K F",
    "SET K F NX PX L",
    "SET K F XX",
    "SETNX K N",
    "PSETEX K L F",
    "INCR K",
    "INCRBY K N",
    "DECR K",
    "DECRBY K N",
    "DEL K",
    "DEL K K",
    "EXISTS K",
    "PEXPIRE K L",
    "PEXPIRE K 0",
    "PTTL K",
    "HGET K F",
    "HMGET K F F",
    "HSET K F N",
    "HSET K F F F N",
    "HINCRBY K F N",
    "LLEN K",
    "LINDEX K N",
    "LRANGE K N N",
    "RPUSH K F F",
    "LPOP K",
    "LTRIM K N N",
    "LREM K 1 F",
    "ZADD K N F",
    "ZREM K F",
    "ZCARD K",
    "ZSCORE K F",
    "ZRANGE K N N",
    "ZRANGE K N N WITHSCORES",
    "PUBLISH K F",
];

/// Calls a command from a script, which passes the answer on, or looks into it.
const SCRIPTS: [&str; 3] = [
    "return redis.call(unpack(ARGV))",
    "return redis.pcall(unpack(ARGV))",
    "local is_done, reply = pcall(redis.call, unpack(ARGV))
    return {tostring(is_done), type(reply), reply, 1.9}",
];

fn random_command(rng: &mut SmallRng) -> Vec<String> {
    let template = COMMAND_TEMPLATES.choose(rng).unwrap();
    let words = template.split(' ').map(|word| match word {
        "K" => format!("key{}", rng.random_range(0..12)),
        "F" => (*["a", "b", "c", "7", ""].choose(rng).unwrap()).to_owned(),
        "N" => rng.random_range(-4..=9).to_string(),
        "L" => "9000000000000".to_owned(),
        word => word.to_owned(),
    });
    let words: Vec<String> = words.collect();
    if rng.random_ratio(1, 4) {
        let script = redis::Script::new(SCRIPTS.choose(rng).unwrap());
        let call = ["EVALSHA", script.get_hash(), "0"].map(str::to_owned);
        return call.into_iter().chain(words).collect();
    }
    words
}

/// An answer as text. How long a key lives depends on the moment, and an error ends with its place
/// in a script.
fn normalize(reply: &RedisResult<Value>) -> String {
    let text = format!("{reply:?}");
    let text = text.split(" script: ").next().unwrap().trim_end_matches(')').to_owned();
    if text.contains("int(8999999") || text.contains("int(9000000000000") {
        "long".to_owned()
    } else {
        text
    }
}

/// The client's default timeouts of a second or less expire on a busy machine.
async fn connect(client: &redis::Client) -> MultiplexedConnection {
    let timeout = Some(std::time::Duration::from_secs(45));
    let config =
        AsyncConnectionConfig::new().set_connection_timeout(timeout).set_response_timeout(timeout);
    client.get_multiplexed_async_connection_with_config(&config).await.unwrap()
}

#[tokio::test]
async fn replies_match_real_redis() {
    let real = Redis::start().await;
    let client = redis::Client::open(real.url.as_str()).unwrap();
    let mut connection = connect(&client).await;
    let mut fake = Server::new(0, 0, 0);
    let mut rng = SmallRng::seed_from_u64(1);
    fake.tick(0);
    let mut answer = |words: &[String]| {
        let (replies, _) = fake.answer(1, words.to_vec());
        let mut bytes = Vec::new();
        replies.iter().for_each(|reply: &Reply| reply.write(&mut bytes));
        redis::parse_redis_value(&bytes).unwrap().extract_error()
    };
    for script in SCRIPTS {
        let words = ["SCRIPT", "LOAD", script];
        let hash: String = real.send(&words).await;
        assert_eq!(answer(&words.map(str::to_owned)).unwrap(), Value::BulkString(hash.into()));
    }
    for _ in 0..COMMANDS / PIPELINE_SIZE {
        let commands: Vec<Vec<String>> =
            (0..PIPELINE_SIZE).map(|_| random_command(&mut rng)).collect();
        let mut pipe = redis::pipe();
        for words in &commands {
            pipe.cmd(&words[0]).arg(&words[1..]);
        }
        let pipe = pipe.ignore_errors();
        let replies: Vec<RedisResult<Value>> = pipe.query_async(&mut connection).await.unwrap();
        for (words, reply) in commands.iter().zip(&replies) {
            assert_eq!(normalize(&answer(words)), normalize(reply), "{words:?}");
        }
    }
}

/// A client that watches a key learns of each change to it, and of no other.
#[tokio::test]
async fn watch_matches_real_redis() {
    let real = Redis::start().await;
    let client = redis::Client::open(real.url.as_str()).unwrap();
    let mut watching = connect(&client).await;
    let mut other = connect(&client).await;
    let mut fake = Server::new(0, 0, 0);
    let mut rng = SmallRng::seed_from_u64(2);
    fake.tick(0);
    let mut changed = 0;
    for _ in 0..3_000 {
        let between = random_command(&mut rng);
        let mut sent = Vec::new();
        for words in [&["WATCH", "key1", "key2"][..], &["MULTI"], &["INCR", "count"], &["EXEC"]] {
            if words[0] == "MULTI" {
                let _: RedisResult<Value> =
                    redis::cmd(&between[0]).arg(&between[1..]).query_async(&mut other).await;
                fake.answer(2, between.clone());
            }
            let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
            let reply: RedisResult<Value> =
                redis::cmd(&words[0]).arg(&words[1..]).query_async(&mut watching).await;
            sent.push((reply.unwrap() == Value::Nil, fake.answer(1, words).0));
        }
        let (is_changed, replies) = sent.pop().unwrap();
        assert_eq!(replies == [Reply::NoList], is_changed, "{between:?}");
        changed += u32::from(is_changed);
    }
    assert!(changed > 100, "{changed}");
}

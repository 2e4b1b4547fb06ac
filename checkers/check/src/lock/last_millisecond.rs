//! Executes a worker's command in the last millisecond of a key, when `TTL` and `PTTL` are 0.
//!
//! The key is *parked*: its expiry is decades away. One pipeline moves the expiry to the next
//! millisecond, keeps Redis busy until that begins, runs the command, and parks the key again. So
//! the millisecond lasts for any number of commands. If Redis' clock shows that an attempt missed
//! it, the attempt is rolled back before the worker sees a reply.

use redis::{Value, aio::MultiplexedConnection};
use tokio::time::Duration;

use crate::{
    engine::{
        inconclusive::Fallible,
        redis_command::KeyId,
        redis_link::Link,
        resp::{Closed, Frame},
    },
    lock::keyspace_observer::{Key, Keyspace},
};

/// The expiry of a parked key, in ms: the year 2200.
const PARKED_UNTIL: i64 = 7_258_118_400_000;
/// No limiter sets a longer TTL.
const PARKED_MIN: Duration = Duration::from_secs(100 * 365 * 86_400);
const ATTEMPTS_MAX: usize = 100;
/// Since Redis 7.2, the clock is frozen during a script. So the wait is several short ones.
const WAITS: usize = 12;

/// Begins each of the scripts below, which return a time in ms.
const PRELUDE: &str = "redis.call('SELECT', ARGV[1])
    local function now()
      local time = redis.call('TIME')
      return time[1] * 1000 + math.floor(time[2] / 1000)
    end";
/// Returns nil if the millisecond began before `PEXPIREAT`, which then deletes the key.
const ARM: &str = "local at = now() + 1 redis.call('PEXPIREAT', KEYS[1], at)
    return redis.call('EXISTS', KEYS[1]) == 1 and at";
const WAIT: &str =
    "for _ = 1, 150 do if redis.call('PTTL', KEYS[1]) <= 0 then break end end return now()";
/// A few more milliseconds are no new window: a limiter may round a TTL of 0 up.
const PARK: &str = "local left = redis.call('PTTL', KEYS[1])
    if left >= 0 and left <= 20 then redis.call('PEXPIREAT', KEYS[1], ARGV[2]) end return now()";

/// Returns the database, name, TTL and dump of each key.
const BACKUP: &str = "local rows = {}
    for db = 0, 15 do
      redis.call('SELECT', db)
      for _, key in ipairs(redis.call('KEYS', '*')) do
        local left, dump = redis.call('PTTL', key), redis.call('DUMP', key)
        if dump then rows[#rows + 1] = {db, key, left == -1 and 0 or math.max(left, 1), dump} end
      end
    end
    return rows";

type Backup = Vec<(u8, Vec<u8>, i64, Vec<u8>)>;

pub(crate) fn is_parked(key: &Key) -> bool {
    key.ttl.is_some_and(|ttl| ttl > PARKED_MIN)
}

/// Keeps a key from expiring. Returns whether it still existed.
pub(crate) async fn park(keyspace: &mut Keyspace, (db, name): &KeyId) -> Fallible<bool> {
    let mut pipeline = redis::pipe();
    pipeline.cmd("SELECT").arg(*db).ignore().cmd("PEXPIREAT").arg(name).arg(PARKED_UNTIL);
    let (exists,) = pipeline.query_async(&mut keyspace.connection).await?;
    Ok(exists)
}

/// Like [`Link::exchange`], in the last millisecond of `key`. For an `EXEC`, `queued` has the
/// commands from `MULTI` on.
pub(crate) async fn exchange(
    link: &mut Link,
    keyspace: &mut Keyspace,
    key: &KeyId,
    queued: &[Vec<u8>],
    command: &[u8],
) -> Result<Frame, Closed> {
    let unobservable =
        |error: redis::RedisError| Closed::Unsupported(format!("cannot be observed: {error}"));
    if !queued.is_empty() {
        // The scripts must not become part of the transaction.
        link.exchange(b"DISCARD\r\n", false).await?;
    }
    let connection = &mut keyspace.connection;
    let backup: Backup = redis::cmd("EVAL")
        .arg(BACKUP)
        .arg(0)
        .query_async(connection)
        .await
        .map_err(unobservable)?;
    let mut pipeline = vec![script(ARM, key)];
    pipeline.extend(vec![script(WAIT, key); WAITS]);
    pipeline.extend_from_slice(queued);
    pipeline.extend([command.to_vec(), script(PARK, key)]);
    for _ in 0..ATTEMPTS_MAX {
        let mut replies = send(link, &pipeline).await?;
        let reply = replies.remove(pipeline.len() - 2);
        let times = [0, WAITS, replies.len() - 1].map(|index| &replies[index].value);
        if matches!(times[0], Value::Int(_)) && times == [times[0]; 3] {
            return Ok(reply);
        }
        restore(connection, &backup).await.map_err(unobservable)?;
    }
    keyspace.gaps.insert("a command took too long to run in the last millisecond of a key");
    send(link, queued).await?;
    link.exchange(command, false).await
}

fn script(body: &str, (db, name): &KeyId) -> Vec<u8> {
    let mut command = redis::cmd("EVAL");
    command.arg(format!("{PRELUDE} {body}")).arg(1).arg(name).arg(*db).arg(PARKED_UNTIL);
    command.get_packed_command()
}

/// Sends the commands in one write, so that Redis runs them back to back.
async fn send(link: &mut Link, commands: &[Vec<u8>]) -> Result<Vec<Frame>, Closed> {
    link.server.send(&commands.concat()).await;
    let mut replies = Vec::new();
    for _ in commands {
        replies.push(link.exchange(&[], false).await?);
    }
    Ok(replies)
}

async fn restore(
    connection: &mut MultiplexedConnection,
    backup: &Backup,
) -> redis::RedisResult<()> {
    let mut pipeline = redis::pipe();
    pipeline.cmd("FLUSHALL");
    for (db, name, ttl, dump) in backup {
        pipeline.cmd("SELECT").arg(*db).cmd("RESTORE").arg(name).arg(*ttl).arg(dump);
    }
    pipeline.exec_async(connection).await
}

#[cfg(test)]
mod tests {
    use locklab_embedded::redis::{ask, start};

    use super::*;

    #[tokio::test]
    async fn an_attempt_that_deletes_the_key_has_no_time() {
        let server = start().await.unwrap();
        for (now, expected) in [(PARKED_UNTIL - 1, Some(PARKED_UNTIL)), (1, None)] {
            let () = ask(&server, &["SET", "calls", "1"]).await.unwrap();
            let script = format!("local function now() return {now} end {ARM}");
            let at: Option<i64> = ask(&server, &["EVAL", &script, "1", "calls"]).await.unwrap();
            assert_eq!(at, expected);
        }
    }
}

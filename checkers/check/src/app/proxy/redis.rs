//! Relays a Redis connection. Each command that reads or writes keys is a step.

use redis::{InfoDict, Value};
use tokio::{
    net::TcpStream,
    time::{self, Duration},
};

use crate::{
    app::{
        model::{
            statement::{parsed::Statement, reply::Reply},
            step::{REJECTION, SessionId, Tampering},
        },
        proxy::session::Session,
    },
    engine::{
        redis_command::Command,
        redis_link::{self, Link},
        resp::{self, Closed},
    },
};

const EMPTY_FETCH: &[u8] = b"BLPOP locklab:no-job 0.01\r\n";
/// Redis's own limit for a string, and room for the rest of its command.
const FRAME_MAX: usize = 513 << 20;

pub(super) async fn relay(
    client: TcpStream,
    server: TcpStream,
    password: Option<String>,
    session: &mut Session,
) -> Result<(), Closed> {
    session.identify(SessionId::Redis(server.local_addr().map_err(|_| Closed::Disconnected)?));
    let mut link = Link::new(client, server).with_limit(FRAME_MAX);
    if let Some(password) = password {
        link.exchange(&redis::cmd("AUTH").arg(password).get_packed_command(), false).await?;
    }

    loop {
        let frame = tokio::select! {
            push = link.server.next(resp::reply) => {
                link.client.send(&push?.bytes).await;
                continue;
            }
            frame = link.client.next(resp::command) => frame?,
        };
        // Redis does not answer an empty command.
        let Some(command) = Command::parse(&frame.value) else { continue };
        command.check_supported()?;
        if link.is_subscription(&command) {
            link.subscribe(&frame.bytes).await;
            continue;
        }
        let is_blocking = redis_link::is_blocking(&command.name);
        if command.name == "SELECT" {
            let number = command.arguments.first().and_then(|it| str::from_utf8(it).ok());
            session.database = number.and_then(|it| it.parse().ok()).unwrap_or_default();
        }
        let is_exec = command.name == "EXEC";
        let statement = link.step(command).map(|it| Statement::redis(&it));
        let worker = session.slot.filter(|slot| slot.is_worker());
        let worker_script = worker.zip(statement.as_ref().and_then(|it| it.script_hash.clone()));
        if let Some(reply) = worker_script
            .as_ref()
            .and_then(|(slot, script)| session.gate.empty_reply(*slot, script))
        {
            link.client.send(&reply).await;
            continue;
        }
        // `INFO` would be queued in a transaction, and other clients write during a blocking command.
        let is_measurable = !is_exec && !is_blocking && worker.is_none();
        let may_write = statement.as_ref().is_some_and(Statement::may_change);
        let is_fetch = is_blocking && statement.is_some() && worker.is_some();
        match blocking_timeout(&frame.value).filter(|_| is_fetch) {
            None => session.hold(statement).await?,
            Some(timeout) => {
                let Ok(held) = time::timeout(timeout, session.hold(statement)).await else {
                    // The worker expects a reply by now, and Redis has the right one for its protocol.
                    session.withdraw();
                    let response = link.exchange(EMPTY_FETCH, true).await?;
                    link.client.send(&response.bytes).await;
                    continue;
                };
                held?;
            }
        }
        if session.must(Tampering::Reject) {
            if is_exec {
                link.exchange(b"DISCARD\r\n", false).await?;
            }
            session.finish(Reply::error(REJECTION, None), false).await?;
            // For the code ERR, phpredis would return false, and throw nothing.
            link.client.send(format!("-REJECTED {REJECTION}\r\n").as_bytes()).await;
            continue;
        }
        let is_measured = is_measurable && may_write && session.is_pausable();
        let before = if is_measured { write_count(&mut link).await? } else { None };
        let response = link.exchange(&frame.bytes, is_blocking).await?;
        link.require_known(&frame.value, &response.value).await?;
        if before.is_some() {
            session.record_write(write_count(&mut link).await? != before);
        }

        let summary = resp::words(&response.value).join(" ");
        let is_error = matches!(response.value, Value::ServerError(_));
        if response.bytes.starts_with(b"-NOAUTH") {
            session.gate.record_missing_password();
        }
        let reply = if is_error { Reply::error(&summary, None) } else { Reply::Value(summary) };
        if let Some((_, script)) = worker_script.filter(|_| reply.is_empty()) {
            session.gate.keep_empty_reply(&script, &response.bytes);
        }
        session.finish(reply, false).await?;
        link.client.send(&response.bytes).await;
    }
}

/// How long a blocking command waits for an element. `None` if it waits forever.
fn blocking_timeout(command: &Value) -> Option<Duration> {
    let Value::Array(items) = command else { return None };
    let word = |item: &Value| match item {
        Value::BulkString(bytes) => Some(str::from_utf8(bytes).ok()?.to_uppercase()),
        _ => None,
    };
    let number = |item: &Value| word(item)?.parse::<f64>().ok();
    let seconds = match word(items.first()?)?.as_str() {
        "WAIT" | "WAITAOF" => return None,
        "BLMPOP" | "BZMPOP" => number(items.get(1)?)?,
        "XREAD" | "XREADGROUP" => {
            let mut rest = items.iter().skip_while(|item| word(item).as_deref() != Some("BLOCK"));
            number(rest.nth(1)?)? / 1_000.0
        }
        _ => number(items.last()?)?,
    };
    Duration::try_from_secs_f64(seconds).ok().filter(|timeout| !timeout.is_zero())
}

/// How many changes the server has made. Only this tells whether a script has written.
async fn write_count(link: &mut Link) -> Result<Option<u64>, Closed> {
    let info = link.query(b"INFO persistence\r\n").await?;
    let info = redis::from_redis_value::<InfoDict>(info).ok();
    Ok(info.and_then(|info| info.get("rdb_changes_since_last_save")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_blocking_command_has_its_timeout_elsewhere() {
        for (command, seconds) in [
            ("BRPOP a b 2", Some(2.0)),
            ("BZPOPMIN a 0", None),
            ("blmpop 0.5 1 a LEFT", Some(0.5)),
            ("XREADGROUP GROUP g c block 1500 STREAMS s >", Some(1.5)),
            ("XREAD STREAMS s 0", None),
        ] {
            let words = command.split(' ').map(|word| Value::BulkString(word.into()));
            let timeout = blocking_timeout(&Value::Array(words.collect()));
            assert_eq!(timeout, seconds.map(Duration::from_secs_f64), "{command}");
        }
    }
}

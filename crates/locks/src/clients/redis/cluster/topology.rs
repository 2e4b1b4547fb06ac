//! Cluster topology discovery (`CLUSTER SLOTS`), and parsing of MOVED, ASK and TRYAGAIN replies.

use std::ops::RangeInclusive;

use futures_util::{StreamExt, stream::FuturesUnordered};
use redis::{
    FromRedisValue, InfoDict, ParsingError, RedisError, RedisResult, ServerError, ServerErrorKind,
    Value,
};
use tokio::time::{self, Duration, Instant};

use crate::clients::redis::{
    connector::{Connector, Host},
    handshake::ConnectError,
};

/// The timeout of a topology query, unless the command timeout is longer.
const TIMEOUT: Duration = Duration::from_millis(500);
/// How long to wait for other nodes after the first reply, so that a hung node cannot block the
/// refresh.
const STRAGGLER_TIMEOUT: Duration = Duration::from_millis(200);

pub(in crate::clients::redis) struct Topology {
    /// Whether the node is in touch with most primaries, and the number of the latest failover that
    /// it knows of. Of two nodes, the one with the higher rank knows better.
    pub(in crate::clients::redis) rank: (bool, u64),
    pub(in crate::clients::redis) ranges: Vec<Range>,
}

/// Slots that follow each other, and the nodes that have them, the primary first.
pub(in crate::clients::redis) struct Range {
    pub(in crate::clients::redis) slots: RangeInclusive<u16>,
    pub(in crate::clients::redis) hosts: Vec<Host>,
}

impl FromRedisValue for Range {
    fn from_redis_value(value: Value) -> Result<Self, ParsingError> {
        let mut parts = Vec::<Value>::from_redis_value(value)?.into_iter();
        let first = u16::from_redis_value(parts.next().unwrap_or_default())?;
        let last = u16::from_redis_value(parts.next().unwrap_or_default())?;
        let mut hosts = Vec::new();
        for node in parts {
            let mut parts = Vec::<Value>::from_redis_value(node)?.into_iter();
            let host = Option::<String>::from_redis_value(parts.next().unwrap_or_default())?;
            let port = u16::from_redis_value(parts.next().unwrap_or_default())?;
            hosts.push((host.unwrap_or_default(), port));
        }
        Ok(Self { slots: first..=last, hosts })
    }
}

/// Queries the topology from the connected node, whose host is `queried_host`.
pub(in crate::clients::redis) async fn fetch_topology(
    connector: &Connector,
    queried_host: &str,
) -> Result<Topology, ConnectError> {
    let mut link = connector.link().await?;
    let mut pipeline = redis::pipe();
    pipeline.cmd("CLUSTER").arg("INFO").cmd("CLUSTER").arg("SLOTS");
    let reply: (InfoDict, Vec<Range>) = pipeline.query_async(&mut link.connection).await?;
    let (info, mut ranges) = reply;
    for (host, _) in ranges.iter_mut().flat_map(|range| range.hosts.iter_mut()) {
        *host = resolve_host(host, queried_host);
    }
    let is_ok = info.get::<String>("cluster_state").is_some_and(|state| state == "ok");
    let epoch = info.get::<u64>("cluster_current_epoch").unwrap_or_default();
    Ok(Topology { rank: (is_ok, epoch), ranges })
}

/// Waits for the answers of several nodes, and gives that of the one which knows of the latest
/// failover: another may have been cut off. Takes half of the time that a connection may take, so
/// that others can be asked if none of these answers.
pub(in crate::clients::redis) async fn latest(
    mut queries: FuturesUnordered<impl Future<Output = Result<Topology, ConnectError>>>,
    timeout: Duration,
) -> Result<Topology, ConnectError> {
    let mut latest = None::<Topology>;
    let mut until = Instant::now() + (timeout / 2).max(TIMEOUT);
    let mut failure = ConnectError::Away("all nodes timed out on CLUSTER SLOTS".into());
    while let Ok(Some(reply)) = time::timeout_at(until, queries.next()).await {
        match reply {
            Ok(reply) => {
                until = until.min(Instant::now() + STRAGGLER_TIMEOUT);
                if latest.as_ref().is_none_or(|before| before.rank < reply.rank) {
                    latest = Some(reply);
                }
            }
            // A rejection says what to do.
            Err(reason) if !matches!(failure, ConnectError::Refused(_)) => failure = reason,
            Err(_) => {}
        }
    }
    latest.ok_or(failure)
}

/// The host that a node reports. An unknown host is the node's own, `queried_host`.
fn resolve_host(host: &str, queried_host: &str) -> String {
    if ["", "?"].contains(&host) { queried_host } else { host }.to_owned()
}

/// Where a command has to be sent instead. Nothing of it was carried out.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::clients::redis) enum Redirect {
    /// To the node that has the slot now.
    Moved(u16, Host),
    /// To the node that will have the slot: this time, and after ASKING.
    Ask(u16, Host),
    /// To the same node, when its keys are together again.
    TryAgain,
}

impl Redirect {
    /// Parses the last of these replies. `queried_host` is the host that sent it.
    pub(in crate::clients::redis) fn of(
        replies: &RedisResult<Vec<Value>>,
        queried_host: &Host,
    ) -> Option<Self> {
        match replies {
            Ok(replies) => match replies.last()? {
                Value::ServerError(reply) => Self::of_reply(reply, queried_host),
                _ => None,
            },
            Err(error) => Self::of_error(error, queried_host),
        }
    }

    pub(in crate::clients::redis) fn of_error(
        error: &RedisError,
        queried_host: &Host,
    ) -> Option<Self> {
        let replies = error.clone().into_server_errors()?;
        replies.iter().find_map(|(_, reply)| Self::of_reply(reply, queried_host))
    }

    fn of_reply(reply: &ServerError, queried_host: &Host) -> Option<Self> {
        let target = || -> Option<(u16, Host)> {
            let (slot, address) = reply.details()?.split_once(' ')?;
            let (host, port) = address.rsplit_once(':')?;
            Some((slot.parse().ok()?, (resolve_host(host, &queried_host.0), port.parse().ok()?)))
        };
        match reply.kind()? {
            ServerErrorKind::Moved => target().map(|(slot, host)| Self::Moved(slot, host)),
            ServerErrorKind::Ask => target().map(|(slot, host)| Self::Ask(slot, host)),
            ServerErrorKind::TryAgain => Some(Self::TryAgain),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// This is how Redis 7 answers, with the names of hosts at the end.
    #[test]
    fn ranges_are_read() {
        let text = |text: &str| Value::BulkString(text.as_bytes().to_vec());
        let node = |host, port| Value::Array(vec![host, Value::Int(port), text("0f"), text("")]);
        let nodes = [node(text("10.0.0.1"), 1), node(Value::Nil, 2)];
        let range = [vec![Value::Int(0), Value::Int(5_460)], nodes.to_vec()].concat();
        let Range { slots, hosts } = Range::from_redis_value(Value::Array(range)).unwrap();
        assert_eq!(slots, 0..=5_460);
        assert_eq!(hosts, [("10.0.0.1".to_owned(), 1), (String::new(), 2)]);
    }

    #[test]
    fn redirects_are_read() {
        let queried_host = ("a".to_owned(), 1);
        let of = |reply: &str| {
            let reply = redis::parse_redis_value(format!("-{reply}\r\n").as_bytes()).unwrap();
            Redirect::of(&Ok(vec![reply]), &queried_host)
        };
        let host = |host: &str, port| (host.to_owned(), port);
        assert_eq!(of("MOVED 3999 10.0.0.1:7"), Some(Redirect::Moved(3_999, host("10.0.0.1", 7))));
        assert_eq!(of("MOVED 3999 :7"), Some(Redirect::Moved(3_999, host("a", 7))));
        assert_eq!(of("ASK 0 ::1:7"), Some(Redirect::Ask(0, host("::1", 7))));
        assert_eq!(of("TRYAGAIN Multiple keys request"), Some(Redirect::TryAgain));
        assert_eq!(of("ERR the stock is no number"), None);
    }
}

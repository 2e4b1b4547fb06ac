//! Routes each command to the cluster node that owns its slot, and follows redirects.
//!
//! After MOVED, ASK or TRYAGAIN the command was not executed, so it is retried. A command whose
//! reply was lost is never retried.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use redis::{
    Cmd, ErrorKind, Pipeline, RedisError, RedisFuture, RedisResult, Value, aio::ConnectionLike,
};
use tokio::time::{self, Duration, Instant};

use super::{Cluster, Node, slots, topology::Redirect};
use crate::{
    clients::{
        metrics::Op,
        redis::{
            RedisClient, Reply,
            connection::{ClientRef, DedicatedConnection},
            connector::RedisConnection,
            errors,
            request::Request,
            timed_connection::TimedConnection,
        },
    },
    error::BackendError,
    wait::stopwatch::Wait,
};

/// How many redirects are followed without a delay.
const IMMEDIATE_TRIES: u32 = 2;
/// The retry delay while a slot is migrating.
const REDIRECT_DELAY: Duration = Duration::from_millis(10);

impl RedisClient {
    /// Whether the keys are spread over the nodes of a cluster.
    #[must_use]
    pub fn is_cluster(&self) -> bool {
        self.cluster.is_some()
    }

    /// Whether one command, script or transaction can be about all of these names. In a cluster,
    /// this is so if the names are alike up to their first colon.
    #[must_use]
    pub fn can_join<'a>(&self, names: impl IntoIterator<Item = &'a str>) -> bool {
        if !self.is_cluster() {
            return true;
        }
        let mut hash_slots = names.into_iter().map(slots::of_name);
        let first = hash_slots.next();
        hash_slots.all(|slot| Some(slot) == first)
    }

    pub(in crate::clients::redis) fn primary(
        &self,
        cluster: &Cluster,
        slot: u16,
    ) -> Result<Arc<Node>, BackendError> {
        cluster.owner(slot).ok_or_else(|| {
            // The supervisor knows more: perhaps no node accepts our login.
            let reason = format!("slot {slot} has no primary ({})", self.client_state.reason());
            self.client_state.unavailable(reason)
        })
    }

    /// Carries out a request at the nodes that have its keys. If it `is_dedicated`, the connection
    /// that it had to itself is given as well.
    pub(in crate::clients::redis) fn route<'a>(
        &'a self,
        cluster: &'a Cluster,
        op: Op,
        request: Request<'a>,
        is_dedicated: bool,
    ) -> BoxFuture<'a, Result<(Value, Option<DedicatedConnection<'static>>), BackendError>> {
        Box::pin(async move {
            let started = Instant::now();
            let own = None;
            let node = None;
            let unsent = None;
            let mut route =
                Route { entry_client: self, cluster, op, started, is_dedicated, own, node, unsent };
            let reply = request.send_through(&mut route).await;
            Ok((route.record_reply(reply)?, route.own))
        })
    }
}

/// The routing state of one request. Acts as a connection for redis-rs.
struct Route<'a> {
    entry_client: &'a RedisClient,
    cluster: &'a Cluster,
    op: Op,
    started: Instant,
    /// Whether each command has a connection to itself.
    is_dedicated: bool,
    /// That connection, after the command.
    own: Option<DedicatedConnection<'static>>,
    /// The node that was tried last.
    node: Option<Arc<Node>>,
    /// Why the last command was not sent.
    unsent: Option<BackendError>,
}

impl Route<'_> {
    /// Records the request's outcome on the node that was tried last.
    fn record_reply(&mut self, reply: RedisResult<Value>) -> Reply {
        let result = match (self.unsent.take(), &self.node) {
            (Some(error), _) => Err(error),
            (None, Some(node)) => node.client.record_reply(self.op, self.started, reply),
            (None, None) => self.entry_client.record_reply(self.op, self.started, reply),
        };
        // An error from a healthy node is transient, and needs no slot map refresh.
        let is_healthy = |node: &Arc<Node>| node.client.health().is_up();
        if result.as_ref().is_err_and(BackendError::is_outage)
            && !self.node.as_ref().is_some_and(is_healthy)
        {
            self.cluster.request_refresh();
        }
        result
    }

    /// Sends a packet to the node that has this slot, or, without a slot, to the node that was
    /// tried last. Follows redirects until the command timeout.
    async fn send(&mut self, slot: Option<u16>, packet: Packet<'_>) -> RedisResult<Vec<Value>> {
        let deadline = Instant::now() + self.entry_client.manager.connector.timeout;
        let mut tries = 0;
        let mut next = None;
        loop {
            let is_asking = next.is_some();
            let node = match (next.take(), slot) {
                (Some(node), _) => Ok(node),
                (None, Some(slot)) => self.entry_client.primary(self.cluster, slot),
                (None, None) => {
                    let none = || {
                        self.entry_client
                            .client_state
                            .unavailable("the command's hash slot is unknown")
                    };
                    self.node.clone().ok_or_else(none)
                }
            };
            let node = node.map_err(|error| self.fail_unsent(error))?;
            let replies = self.send_to_node(&node, packet, is_asking).await;
            let Some(redirect) = Redirect::of(&replies, &node.host) else { return replies };
            if Instant::now() >= deadline {
                return replies;
            }
            tries += 1;
            let mut is_moving = tries > IMMEDIATE_TRIES;
            match redirect {
                Redirect::Moved(slot, host) => self.cluster.follow(slot, host),
                Redirect::Ask(slot, host) => next = Some(self.cluster.node(host, slot)),
                Redirect::TryAgain => is_moving = true,
            }
            if is_moving {
                Wait::Backend.label(time::sleep(REDIRECT_DELAY)).await;
            }
        }
    }

    /// Sends a packet to a node, once.
    async fn send_to_node(
        &mut self,
        node: &Arc<Node>,
        packet: Packet<'_>,
        is_asking: bool,
    ) -> RedisResult<Vec<Value>> {
        self.node = Some(Arc::clone(node));
        self.own = None;
        let mut own = None;
        let mut shared = None;
        let link: &mut RedisConnection = if self.is_dedicated {
            let checked_out = ClientRef::Node(Arc::clone(node)).dedicated_connection().await;
            &mut own.insert(checked_out.map_err(|error| self.fail_unsent(error))?).conn
        } else {
            let connected = node.client.get_connection(self.op, self.started).await;
            shared.insert(connected.map_err(|error| self.fail_unsent(error))?).link()
        };
        // If this future is dropped, the reply is still pending, and must not reach the next user.
        link.in_doubt = self.is_dedicated;
        let replies = packet.exchange(&mut link.connection, is_asking).await;
        link.in_doubt = errors::is_reply_lost(&replies);
        self.own = own;
        replies
    }

    /// Keeps the reason why a command was not sent. redis-rs only needs some error.
    fn fail_unsent(&mut self, error: BackendError) -> RedisError {
        self.unsent = Some(error);
        RedisError::from((ErrorKind::Client, "the command was not sent"))
    }
}

impl ConnectionLike for Route<'_> {
    fn req_packed_command<'a>(&'a mut self, command: &'a Cmd) -> RedisFuture<'a, Value> {
        Box::pin(async move {
            let replies = self.send(slots::of_command(command), Packet::Command(command)).await;
            Ok(replies?.pop().unwrap_or_default())
        })
    }

    fn req_packed_commands<'a>(
        &'a mut self,
        pipeline: &'a Pipeline,
        _: usize,
        count: usize,
    ) -> RedisFuture<'a, Vec<Value>> {
        Box::pin(async move {
            if pipeline.is_transaction() {
                let slot = pipeline.cmd_iter().find_map(slots::of_command);
                return self.send(slot, Packet::Transaction(pipeline)).await;
            }
            let mut replies = Vec::with_capacity(count);
            for command in pipeline.cmd_iter() {
                let slot = slots::of_command(command);
                match self.send(slot, Packet::Command(command)).await {
                    Ok(reply) => replies.extend(reply),
                    Err(error) => {
                        if !replies.is_empty() {
                            // The commands before it have had their effect.
                            self.unsent = self.unsent.take().map(BackendError::into_unknown);
                        }
                        return Err(error);
                    }
                }
            }
            Ok(replies)
        })
    }

    fn get_db(&self) -> i64 {
        0
    }
}

/// What a node has to carry out together.
#[derive(Clone, Copy)]
enum Packet<'a> {
    Command(&'a Cmd),
    Transaction(&'a Pipeline),
}

impl Packet<'_> {
    /// Sends the packet. The last reply returned is that of the packet. `is_asking`: the node does
    /// not have the slot yet, but the one that has it has sent us here. ASKING applies to the next
    /// command on the connection, so both are sent together, with no other command in between.
    async fn exchange(
        self,
        conn: &mut TimedConnection,
        is_asking: bool,
    ) -> RedisResult<Vec<Value>> {
        let mut asking = redis::pipe();
        let replies = match (self, is_asking) {
            (Self::Command(command), false) => {
                return Ok(vec![conn.send_packed_command(command).await?]);
            }
            (Self::Command(command), true) => {
                asking.cmd("ASKING").add_command(command.clone());
                return conn.send_packed_commands(&asking, 1, 1).await;
            }
            (Self::Transaction(pipeline), false) => {
                conn.send_packed_commands(pipeline, pipeline.len() + 1, 1).await?
            }
            (Self::Transaction(pipeline), true) => {
                asking.cmd("ASKING").cmd("MULTI");
                for command in pipeline.cmd_iter() {
                    asking.add_command(command.clone());
                }
                asking.cmd("EXEC");
                // All replies are read: EXEC does not say why a command before it was rejected.
                conn.send_packed_commands(&asking, 0, asking.len()).await?
            }
        };
        // redis-rs cannot parse a single error in place of all replies.
        replies.into_iter().map(Value::extract_error).collect()
    }
}

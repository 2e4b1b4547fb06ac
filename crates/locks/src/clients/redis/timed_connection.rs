//! A connection whose response timeout is a [`backend_timeout`], instead of that of redis-rs.

use std::{io, pin::pin};

use redis::{
    Cmd, Pipeline, RedisFuture, RedisResult, Value,
    aio::{ConnectionLike, MultiplexedConnection},
};
use tokio::time::{Duration, error::Elapsed};

use crate::{clients::backend_timeout::backend_timeout, wait::stopwatch::Wait};

#[derive(Clone)]
pub(super) struct TimedConnection {
    /// Has no response timeout of its own.
    pub(super) inner: MultiplexedConnection,
    pub(super) response_timeout: Duration,
}

impl TimedConnection {
    pub(super) async fn send_packed_command(&mut self, command: &Cmd) -> RedisResult<Value> {
        // Pinned, so that it is not copied into the timeout.
        let reply = pin!(self.inner.send_packed_command(command));
        let reply = Wait::Backend.label(reply);
        backend_timeout(self.response_timeout, reply).await.unwrap_or_else(timed_out)
    }

    pub(super) async fn send_packed_commands(
        &mut self,
        pipeline: &Pipeline,
        skipped: usize,
        count: usize,
    ) -> RedisResult<Vec<Value>> {
        let replies = pin!(self.inner.send_packed_commands(pipeline, skipped, count));
        let replies = Wait::Backend.label(replies);
        backend_timeout(self.response_timeout, replies).await.unwrap_or_else(timed_out)
    }
}

fn timed_out<T>(elapsed: Elapsed) -> RedisResult<T> {
    Err(io::Error::from(elapsed).into())
}

impl ConnectionLike for TimedConnection {
    fn req_packed_command<'a>(&'a mut self, command: &'a Cmd) -> RedisFuture<'a, Value> {
        Box::pin(self.send_packed_command(command))
    }

    fn req_packed_commands<'a>(
        &'a mut self,
        pipeline: &'a Pipeline,
        skipped: usize,
        count: usize,
    ) -> RedisFuture<'a, Vec<Value>> {
        Box::pin(self.send_packed_commands(pipeline, skipped, count))
    }

    fn get_db(&self) -> i64 {
        self.inner.get_db()
    }
}

//! Sends commands, pipelines and script calls (`EVALSHA`, with a reload after `NOSCRIPT`).

use redis::{
    Cmd, ErrorKind, Pipeline, RedisError, RedisFuture, RedisResult, Script, ServerErrorKind,
    ToRedisArgs, Value, aio::ConnectionLike,
};

use super::{cluster::slots, timed_connection::TimedConnection};

/// The maximum number of attempts for a script that keeps failing with `NOSCRIPT`.
const NOSCRIPT_ATTEMPTS_MAX: u32 = 10;
/// What a server answers that does not know a script.
const NO_SCRIPT: ErrorKind = ErrorKind::Server(ServerErrorKind::NoScript);

#[derive(Clone, Copy)]
pub(super) enum Request<'a> {
    Command(&'a Cmd),
    /// In a cluster, the commands may span several slots, unless they are a transaction. They are
    /// sent sequentially there, because each may have to go to a different node.
    Pipeline(&'a Pipeline),
    Script(&'a ScriptCall<'a>),
}

impl Request<'_> {
    /// Whether the request has to go to the server that has its keys.
    pub(super) fn has_keys(self) -> bool {
        !matches!(self, Self::Command(command) if slots::of_command(command).is_none())
    }

    /// Sends the request to a server that has all of its keys.
    pub(super) async fn send(self, conn: &mut TimedConnection) -> RedisResult<Value> {
        match self {
            Self::Command(command) => send_command(conn, command).await,
            Self::Pipeline(pipeline) => pipeline.query_async(&mut Pipelined(conn)).await,
            Self::Script(call) => {
                let reply = send_command(conn, &call.command).await;
                call.retry_on_noscript(conn, reply).await
            }
        }
    }

    /// Sends the request over what only looks like a connection.
    pub(super) async fn send_through(self, route: &mut impl ConnectionLike) -> RedisResult<Value> {
        match self {
            Self::Command(command) => command.query_async(route).await,
            Self::Pipeline(pipeline) => pipeline.query_async(route).await,
            Self::Script(call) => {
                let reply = call.command.query_async(route).await;
                call.retry_on_noscript(route, reply).await
            }
        }
    }
}

/// Sends a command. `query_async` of redis-rs does the same, but puts its future into a box, and
/// nearly all who send a command are in a box already.
async fn send_command(conn: &mut TimedConnection, command: &Cmd) -> RedisResult<Value> {
    conn.send_packed_command(command).await?.extract_error()
}

/// A connection for pipelines that preserves an error reply to EXEC, which means that nothing was
/// executed. redis-rs would report it as a parse error, with an unknown outcome.
struct Pipelined<'a>(&'a mut TimedConnection);

impl ConnectionLike for Pipelined<'_> {
    fn req_packed_command<'a>(&'a mut self, command: &'a Cmd) -> RedisFuture<'a, Value> {
        self.0.req_packed_command(command)
    }

    fn req_packed_commands<'a>(
        &'a mut self,
        pipeline: &'a Pipeline,
        skipped: usize,
        count: usize,
    ) -> RedisFuture<'a, Vec<Value>> {
        Box::pin(async move {
            let replies = self.0.send_packed_commands(pipeline, skipped, count).await?;
            match &replies[..] {
                [Value::ServerError(error)] if pipeline.is_transaction() => {
                    Err(RedisError::from(error.clone()))
                }
                _ => Ok(replies),
            }
        })
    }

    fn get_db(&self) -> i64 {
        self.0.get_db()
    }
}

/// A call of a script. Every argument is written straight into the command, while redis-rs's own
/// `ScriptInvocation` makes two copies of each.
pub struct ScriptCall<'a> {
    script: &'a Script,
    command: Cmd,
}

impl<'a> ScriptCall<'a> {
    /// Begins a call with so many keys, which have to be its first arguments.
    #[must_use]
    pub fn of(script: &'a Script, keys: usize) -> Self {
        // Room for a few short arguments, so that the command does not grow with each of them.
        let mut command = Cmd::with_capacity(12, 256);
        command.arg("EVALSHA").arg(script.get_hash()).arg(keys);
        Self { script, command }
    }

    /// A call that was written already: `EVALSHA` with the hash of this script, and all arguments.
    #[must_use]
    pub fn written(script: &'a Script, command: Cmd) -> Self {
        Self { script, command }
    }

    /// Adds a key, or another argument.
    pub fn arg(&mut self, arg: impl ToRedisArgs) -> &mut Self {
        self.command.arg(arg);
        self
    }

    /// The first reply, unless the server lacks the script: then loads it, and retries.
    async fn retry_on_noscript(
        &self,
        conn: &mut impl ConnectionLike,
        mut reply: RedisResult<Value>,
    ) -> RedisResult<Value> {
        for _ in 1..NOSCRIPT_ATTEMPTS_MAX {
            // If the script cannot be loaded, the first error has the cause, and is returned.
            if !reply.as_ref().is_err_and(|error| error.kind() == NO_SCRIPT) {
                break;
            }
            reply = Box::pin(self.send_with_script(conn)).await;
        }
        reply
    }

    /// Sends the script and the call in one write: a single server executes them back to back, and
    /// has no time to drop the script in between.
    ///
    /// A user who may not load scripts can still call one that another client has loaded. So the
    /// call's reply counts, even if the load failed.
    async fn send_with_script(&self, conn: &mut impl ConnectionLike) -> RedisResult<Value> {
        let mut both = redis::pipe();
        both.load_script(self.script).add_command(self.command.clone()).ignore_errors();
        let (loaded, reply): (RedisResult<()>, RedisResult<Value>) = both.query_async(conn).await?;
        match (loaded, reply) {
            (Err(reason), Err(error)) if error.kind() == NO_SCRIPT => Err(reason),
            (_, reply) => reply,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::future;

    use super::*;

    const UNKNOWN: &str = "-NOSCRIPT No matching script.";

    /// A server that does not know the script at first, and does not let us load it. It gives this
    /// reply to the second call.
    struct Strict(&'static str);

    fn reply(line: &str) -> RedisResult<Value> {
        redis::parse_redis_value(format!("{line}\r\n").as_bytes())
    }

    impl ConnectionLike for Strict {
        fn req_packed_command<'a>(&'a mut self, _: &'a Cmd) -> RedisFuture<'a, Value> {
            Box::pin(future::ready(reply(UNKNOWN)))
        }

        fn req_packed_commands<'a>(
            &'a mut self,
            _: &'a Pipeline,
            _: usize,
            _: usize,
        ) -> RedisFuture<'a, Vec<Value>> {
            let replies = ["-NOPERM this user may not load scripts", self.0].map(reply);
            let replies: RedisResult<Vec<Value>> = replies.into_iter().collect();
            Box::pin(future::ready(replies))
        }

        fn get_db(&self) -> i64 {
            0
        }
    }

    /// A lock that was taken must not be reported as a command that was rejected.
    #[tokio::test]
    async fn call_succeeds_if_only_script_load_fails() {
        let script = Script::new("return 1");
        let call = ScriptCall::of(&script, 0);
        let request = Request::Script(&call);
        let executed = request.send_through(&mut Strict(":1")).await;
        assert_eq!(executed.unwrap(), Value::Int(1), "another client has loaded it");
        let refused = request.send_through(&mut Strict(UNKNOWN)).await.unwrap_err();
        assert_eq!(refused.code(), Some("NOPERM"), "this says what to do");
    }
}

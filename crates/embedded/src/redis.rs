//! An embedded Redis or Valkey server.

use std::{
    fs, io,
    net::{Ipv4Addr, SocketAddr},
};

use redis::AsyncConnectionConfig;
use tokio::time::Duration;

use super::{
    Embedded, EmbeddedError, SOCKET_PATH_MAX, StopMode, folder, free_address, on_free_ports,
    programs, random_token,
};

/// The programs that can serve as Redis.
const PROGRAMS: [&str; 2] = ["redis-server", "valkey-server"];
/// The most memory that an embedded Redis uses. Beyond it, Redis rejects writes: it must neither
/// evict a lock nor use up the machine's memory.
const MEMORY_MAX: &str = "512mb";

/// The connect and response timeout. The library's default of 500 ms is too short on a busy
/// machine.
const CLIENT_TIMEOUT: Option<Duration> = Some(Duration::from_secs(10));

/// The name of the configuration file.
const CONFIG: &str = "redis.conf";
/// The name of the Unix socket.
const SOCKET: &str = "redis.sock";

const MISSING: &str = "Redis is not installed. Install it (Debian, Ubuntu: apt-get install \
    redis-server; macOS: brew install redis)";

/// The address and the password of an embedded Redis, and how it is started.
#[derive(Clone)]
pub struct RedisSpec {
    /// The address on which it will listen.
    pub address: SocketAddr,
    /// The password for clients. Other users of this machine can reach the port too.
    pub password: String,
    /// Words before the command of the server, such as `env` with its arguments.
    pub through: Vec<String>,
    /// Whether clients on this machine may use the command DEBUG.
    pub allows_debug: bool,
}

impl RedisSpec {
    /// A free loopback port, with a new password.
    ///
    /// # Errors
    /// The operating system has no free port.
    pub fn free() -> Result<Self, EmbeddedError> {
        Ok(Self::at(free_address(PROGRAMS[0])?, Vec::new()))
    }

    /// This address, with a new password.
    #[must_use]
    pub fn at(address: SocketAddr, through: Vec<String>) -> Self {
        Self { address, password: random_token(), through, allows_debug: false }
    }

    /// Another free loopback port, with the same password: for a replica.
    ///
    /// # Errors
    /// The operating system has no free port.
    pub fn beside(&self) -> Result<Self, EmbeddedError> {
        Ok(Self { address: free_address(PROGRAMS[0])?, ..self.clone() })
    }

    /// The URL for clients. `address` may also be that of a proxy in front of the server.
    #[must_use]
    pub fn url(&self, address: SocketAddr) -> String {
        // With an empty user name, redis-cli would not log in, so the URL names the default user.
        format!("redis://default:{}@{address}", self.password)
    }
}

/// The program that serves as Redis here.
pub(super) fn program() -> Result<&'static str, EmbeddedError> {
    let program = programs::search(&PROGRAMS, Vec::new()).next().map(|program| program.name);
    program.ok_or(EmbeddedError::NotInstalled(MISSING))
}

/// The product and version of the server that would be started.
#[must_use]
pub fn installed_version() -> Option<String> {
    programs::version(program().ok()?)
}

/// The major version of a program, if it tells one. A Redis does not start with a setting that it
/// does not know yet.
pub(super) fn major_version(program: &str) -> Option<u32> {
    let version = programs::version(program)?;
    version.split([' ', '.']).nth(1)?.parse().ok()
}

/// Starts a Redis without persistence, on a free loopback port, and waits until it answers.
///
/// # Errors
/// No Redis is installed, or it did not start.
pub async fn start() -> Result<Embedded, EmbeddedError> {
    on_free_ports(|| async { start_at(&RedisSpec::free()?).await }).await
}

/// Starts a Redis with the same spec, on another free loopback port, and also returns its spec. If
/// the port is taken before the Redis listens there, it tries another.
///
/// # Errors
/// No Redis is installed, or it did not start.
pub async fn start_beside(spec: &RedisSpec) -> Result<(Embedded, RedisSpec), EmbeddedError> {
    // In a box, because the compiler gives up on futures that are nested too deeply.
    on_free_ports(|| Box::pin(start_beside_once(spec))).await
}

async fn start_beside_once(spec: &RedisSpec) -> Result<(Embedded, RedisSpec), EmbeddedError> {
    let spec = spec.beside()?;
    Ok((start_at(&spec).await?, spec))
}

/// Starts a Redis without persistence at this address, and waits until it answers.
///
/// # Errors
/// No Redis is installed, or it did not start.
pub async fn start_at(spec: &RedisSpec) -> Result<Embedded, EmbeddedError> {
    start_with(spec, &[]).await
}

/// Starts a Redis in the way of [`start_at`], with more arguments.
pub(super) async fn start_with(spec: &RedisSpec, more: &[&str]) -> Result<Embedded, EmbeddedError> {
    let program = program()?;
    let RedisSpec { address, password, through, allows_debug } = spec;
    let folder = folder(program)?;
    let ip = address.ip().to_string();
    let port = address.port().to_string();
    let path = folder.path().display().to_string();
    // The password goes into a file, because every user can read the arguments of a program.
    let settings = folder.path().join(CONFIG);
    // Primaries and replicas share the password.
    let written = fs::write(&settings, format!("requirepass {password}\nmasterauth {password}\n"));
    written.map_err(|source| EmbeddedError::Start { program, source })?;
    // Other addresses than this one are only used within a private network.
    let protected = if address.ip() == Ipv4Addr::LOCALHOST { "yes" } else { "no" };
    let arguments = [
        ["--bind", &ip],
        ["--port", &port],
        ["--protected-mode", protected],
        ["--save", ""],
        ["--appendonly", "no"],
        // By default, a primary waits for five seconds whether more replicas come.
        ["--repl-diskless-sync-delay", "0"],
        ["--maxmemory", MEMORY_MAX],
        ["--maxmemory-policy", "noeviction"],
        ["--dir", &path],
        // Redis 7 expands a path with `[`, `*` or `?` as a glob, and starts without a password if
        // nothing matches. A name relative to `--dir` has no such characters.
        ["--include", CONFIG],
    ];
    let socket = format!("{path}/{SOCKET}");
    let socket = (socket.len() <= SOCKET_PATH_MAX).then_some(["--unixsocket", &socket]);
    // Since version 7.0, Redis rejects DEBUG unless a setting allows it.
    let is_setting_needed = *allows_debug && major_version(program).is_some_and(|it| it >= 7);
    let debug = is_setting_needed.then_some(["--enable-debug-command", "local"]);
    let settings = settings.display().to_string();
    let own = [program, &settings]
        .into_iter()
        .chain(arguments.into_iter().chain(socket).chain(debug).flatten())
        .chain(more.iter().copied())
        .map(str::to_owned);
    let command: Vec<String> = through.iter().cloned().chain(own).collect();
    let url = spec.url(*address);
    let redis =
        Embedded::spawn([], program, *address, url, StopMode::Kill, folder, &command).await?;
    redis.with_version(programs::version(program)).wait_until_ready(is_own_server).await
}

/// The URL of the server's Unix socket, by which Locklab and its child processes connect. Only this
/// user can open the folder of the socket. The server listens on its port too, because `redis-cli
/// -u` takes no socket, and because scenarios put a proxy in front of the port.
#[must_use]
pub fn socket(server: &Embedded) -> String {
    let path = server.folder.path().join(SOCKET);
    match url::Url::from_file_path(&path) {
        // A list of URLs is separated by commas.
        Ok(url) if path.exists() => {
            format!("unix://{}?pass={}", url.path().replace(',', "%2C"), server.password())
        }
        _ => server.url(),
    }
}

/// Sends one command to a server, and returns its reply.
///
/// # Errors
/// The server rejected the command, or did not respond.
pub async fn ask<T: redis::FromRedisValue>(server: &Embedded, args: &[&str]) -> io::Result<T> {
    let reply = async {
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(CLIENT_TIMEOUT)
            .set_response_timeout(CLIENT_TIMEOUT);
        let client = redis::Client::open(server.url())?;
        let mut conn = client.get_multiplexed_async_connection_with_config(&config).await?;
        redis::Cmd::new().arg(args).query_async(&mut conn).await
    };
    reply.await.map_err(|error: redis::RedisError| io::Error::other(error))
}

/// Whether a server takes writes. This one changes nothing.
pub async fn takes_writes(server: &Embedded) -> bool {
    let result = ask::<Option<String>>(server, &["SET", "locklab:nobody", "", "XX"]).await;
    result.is_ok()
}

/// Whether the server that answers is the one that was started: another program may have taken its
/// port. Only the right server has this process id.
pub(super) async fn is_own_server(server: &Embedded) -> bool {
    let info = ask::<redis::InfoDict>(server, &["INFO", "server"]).await;
    let pid = info.ok().and_then(|info| info.get::<i32>("process_id"));
    pid == Some(server.server.as_raw())
}

//! An embedded Sentinel deployment: a Redis primary, two replicas, and three Sentinels that promote
//! a replica when the primary fails.

use std::{collections::HashMap, fs, io, net::SocketAddr};

use futures_util::future::try_join_all;

use super::{
    Embedded, EmbeddedError, StopMode, folder, free_address, on_free_ports, programs,
    redis::{self, RedisSpec, ask, is_own_server, program},
};

/// How many servers have the data, the primary included.
const SERVERS: usize = 3;
/// How many Sentinels there are. Two of them have to agree.
const SENTINELS: usize = 3;
/// The name of the configuration file of a Sentinel.
const CONFIG: &str = "sentinel.conf";
/// The name that the Sentinels have for these servers.
const SERVICE: &str = "locklab";
/// For how long the primary may be silent before the Sentinels replace it, in ms.
const DOWN_AFTER_MS: &str = "1000";
/// How long a failover may take before it is tried again, in ms. After as long, Sentinels correct
/// replicas that follow another address than that of the primary.
const FAILOVER_MS: &str = "10000";

/// The servers, and how clients find the primary.
pub struct SentinelGroup {
    /// The primary, its replicas, and then the Sentinels.
    pub servers: Vec<Embedded>,
    /// The URL that names the Sentinels.
    pub url: String,
}

/// Starts a primary, its replicas and the Sentinels on free loopback ports.
///
/// # Errors
/// No Redis is installed, or a server did not start.
pub async fn start() -> Result<SentinelGroup, EmbeddedError> {
    // In a box, because the compiler gives up on futures that are nested too deeply.
    on_free_ports(|| Box::pin(start_once())).await
}

async fn start_once() -> Result<SentinelGroup, EmbeddedError> {
    let spec = RedisSpec::free()?;
    let mut servers = vec![redis::start_at(&spec).await?];
    for _ in 1..SERVERS {
        let replica = redis::start_at(&spec.beside()?).await?;
        let followed = follow(&replica, spec.address).await;
        followed.map_err(|source| EmbeddedError::Start { program: replica.program(), source })?;
        // A replica without the data could become the primary, and all products would be gone.
        servers.push(replica.wait_until_ready(has_data).await?);
    }
    let SentinelGroup { servers: sentinels, url } = watch(&spec).await?;
    servers.extend(sentinels);
    Ok(SentinelGroup { servers, url })
}

/// Whether a replica has all data of its primary.
pub async fn has_data(replica: &Embedded) -> bool {
    let info = ask::<::redis::InfoDict>(replica, &["INFO", "replication"]).await.ok();
    info.and_then(|info| info.get("master_link_status")).is_some_and(|it: String| it == "up")
}

/// Makes a server the replica of the one at this address, which may be that of a proxy.
///
/// # Errors
/// The server rejected the command, or did not respond.
pub async fn follow(replica: &Embedded, primary: SocketAddr) -> io::Result<()> {
    let ip = primary.ip().to_string();
    let port = primary.port().to_string();
    ask(replica, &["REPLICAOF", &ip, &port]).await
}

/// Starts the Sentinels of a primary, whose replicas they learn from it. Returns only them.
///
/// # Errors
/// No Redis is installed, or a Sentinel did not start.
pub async fn watch(primary: &RedisSpec) -> Result<SentinelGroup, EmbeddedError> {
    let watch = (0..SENTINELS).map(|_| on_free_ports(|| sentinel(primary)));
    let servers = try_join_all(watch).await?;
    let hosts: Vec<String> = servers.iter().map(|it| it.address().to_string()).collect();
    let password = primary.password.as_str();
    let hosts = hosts.join(",");
    let url = format!("redis+sentinel://default:{password}@{hosts}/{SERVICE}");
    Ok(SentinelGroup { servers, url })
}

/// What a Sentinel knows of the primary, by the names of the fields.
///
/// # Errors
/// The Sentinel did not answer.
pub async fn about(sentinel: &Embedded) -> io::Result<HashMap<String, String>> {
    ask(sentinel, &["SENTINEL", "MASTER", SERVICE]).await
}

/// Changes a setting of a Sentinel.
///
/// # Errors
/// The Sentinel rejected the command, or did not respond.
pub async fn set(sentinel: &Embedded, setting: &str, to: &str) -> io::Result<()> {
    ask(sentinel, &["SENTINEL", "SET", SERVICE, setting, to]).await
}

/// Has a Sentinel make a replica the primary, although nothing is wrong with the present one.
///
/// # Errors
/// The Sentinel rejected the command, as it does while a failover is in progress, or did not
/// respond.
pub async fn fail_over(sentinel: &Embedded) -> io::Result<()> {
    ask(sentinel, &["SENTINEL", "FAILOVER", SERVICE]).await
}

/// Starts a Sentinel that watches this primary.
async fn sentinel(primary: &RedisSpec) -> Result<Embedded, EmbeddedError> {
    let program = program()?;
    let address = free_address(program)?;
    let folder = folder(program)?;
    // A Sentinel needs a file for its state. The settings are in another one, which is included by
    // a relative name because Redis may expand the absolute path as a glob.
    let state = folder.path().join("state.conf");
    let password = primary.password.as_str();
    let port = primary.address.port();
    // Sentinels use the password that they require when they talk to each other. A setting of its
    // own for that would need Redis 6.2.
    let text = format!(
        "bind 127.0.0.1\nport {}\nrequirepass {password}\n\
         sentinel monitor {SERVICE} 127.0.0.1 {port} 2\n\
         sentinel auth-pass {SERVICE} {password}\n\
         sentinel down-after-milliseconds {SERVICE} {DOWN_AFTER_MS}\n\
         sentinel failover-timeout {SERVICE} {FAILOVER_MS}\n",
        address.port(),
    );
    let written = fs::write(folder.path().join(CONFIG), text).and_then(|()| fs::write(&state, ""));
    written.map_err(|source| EmbeddedError::Start { program, source })?;
    let url = RedisSpec { address, ..primary.clone() }.url(address);
    // As an argument, the directory needs no quoting.
    let [state, directory] =
        [state.as_path(), folder.path()].map(|path| path.display().to_string());
    let args = [program, &state, "--sentinel", "--dir", &directory, "--include", CONFIG]
        .map(str::to_owned);
    let sentinel =
        Embedded::spawn([], program, address, url, StopMode::Kill, folder, &args).await?;
    sentinel.with_version(programs::version(program)).wait_until_ready(is_own_server).await
}

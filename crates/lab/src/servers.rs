//! Backend setup: connects to the configured servers, or starts embedded ones. If a backend is
//! missing, the strategies that need it are unavailable, and report why. Only the Redis that holds
//! the stock is required.

use std::{io, path::PathBuf, sync::Arc};

use futures_util::future::try_join_all;

use super::error::LabError;
use crate::{Lab, latency::AddedLatency};
use locklab_cli::{Config, Embed, Secret};
use locklab_embedded::{Embedded, EmbeddedError, sentinel::SentinelGroup};
use locklab_locks::clients::{
    etcd::EtcdClient,
    metrics::BackendKind,
    redis::{RedisClient, RedisOptions},
    redlock::{self, InvalidNodes, RedlockClient, RedlockOptions},
    sql::{Dialect, Requirements, SqlClient, SqlOptions},
    zookeeper::ZooKeeperClient,
};
use locklab_shop::{
    backends::{Backends, Database, redis_acl},
    metrics::exporter::Exporter,
    stock::sql::tables,
    strategy::server::Backend,
};

/// How many nodes an embedded Redlock has.
const REDLOCK_NODES: usize = 5;

/// How many members an embedded etcd or ZooKeeper has: with three, one may fail.
#[cfg(any(feature = "etcd", feature = "zookeeper"))]
const QUORUM_SERVERS: usize = 3;

/// A client, or why there is none and what to do; and the address of its server.
type Connected<T> = (Result<Arc<T>, String>, Endpoint);

/// The address of a server, or of several.
#[derive(Default)]
struct Endpoint {
    /// The address to be shown.
    display_url: String,
    /// The address to connect to, with its password.
    url: String,
    /// The embedded servers, if these are any.
    embedded: Vec<Arc<Embedded>>,
}

impl Endpoint {
    /// The address of embedded servers.
    fn of(embedded: Vec<Embedded>, url_of: impl Fn(&Embedded) -> String) -> Self {
        let urls: Vec<String> = embedded.iter().map(url_of).collect();
        let embedded = embedded.into_iter().map(Arc::new).collect();
        Self { display_url: urls.join(","), url: urls.join(","), embedded }
    }

    /// The address of embedded Redis servers. People see URLs with ports, while Locklab connects
    /// through Unix sockets.
    fn of_redis(servers: Vec<Embedded>) -> Self {
        let sockets: Vec<String> = servers.iter().map(locklab_embedded::redis::socket).collect();
        Self { url: sockets.join(","), ..Self::of(servers, Embedded::url) }
    }

    /// The same servers, through the relays of `--latency` if that applies to them.
    fn relayed(self, backend: Backend, latency: &AddedLatency) -> Result<Self, LabError> {
        // The address that is shown for an embedded server is complete, and no Unix socket.
        let uses_tcp = latency.applies_to(backend) && !self.embedded.is_empty();
        let url =
            latency.redirect(backend, if uses_tcp { &self.display_url } else { &self.url })?;
        Ok(Self { url, ..self })
    }

    /// The address of an embedded Redis that has replicas.
    fn of_sentinel_group(SentinelGroup { servers, url }: SentinelGroup) -> Self {
        let embedded = servers.into_iter().map(Arc::new).collect();
        Self { display_url: url.clone(), url, embedded }
    }

    /// The address of servers that the configuration names, if it names any. Passwords are not
    /// shown.
    fn named(urls: &[Secret]) -> Option<Self> {
        let (display_url, exposed): (Vec<_>, Vec<_>) =
            urls.iter().map(|url| (url.redacted_url(), url.expose())).unzip();
        let endpoint = Self {
            display_url: display_url.join(","),
            url: exposed.join(","),
            embedded: Vec::new(),
        };
        (!urls.is_empty()).then_some(endpoint)
    }
}

/// The address of embedded servers, or why they did not start, which is logged. `flag` selects
/// external servers instead.
fn started(
    config: &Config,
    flag: &str,
    started: Result<Endpoint, EmbeddedError>,
) -> Result<Endpoint, String> {
    started.map_err(|error| {
        let reason = match config.uses_url_flags() {
            true => format!("{error}. To use a running server instead, set {flag}"),
            false => error.to_string(),
        };
        tracing::warn!(reason, "could not start an embedded server");
        reason
    })
}

/// All servers, and their addresses.
pub(super) struct Servers {
    pub(super) backends: Backends,
    /// The address of each kind of server, to be shown.
    pub(super) display_addresses: Vec<(Backend, String)>,
    /// Environment variables for a process that uses the same servers. They may hold passwords.
    pub(super) child_env: Vec<(&'static str, String)>,
    /// The embedded servers, that of the stock first.
    pub(super) embedded: Vec<(Backend, Arc<Embedded>)>,
}

impl Lab {
    /// The product and version of the embedded servers of this kind; `None` if there are none.
    #[must_use]
    pub fn embedded_version(&self, backend: Backend) -> Option<&str> {
        let (_, server) = self.embedded.iter().find(|(of, _)| *of == backend)?;
        Some(server.version().unwrap_or(server.program()))
    }

    /// Saves a text with the passwords of the embedded servers, in a private file that is deleted
    /// with them. `None` if there are no such servers.
    #[must_use]
    pub fn save_passwords(&self, text: &str) -> Option<io::Result<PathBuf>> {
        let (_, server) = self.embedded.first()?;
        Some(server.write_private_file("urls.txt", text))
    }
}

/// Connects to every configured server, and starts embedded ones where the configuration says so.
///
/// # Errors
/// The configuration is not valid, or the embedded Redis did not start.
pub(super) async fn open(
    config: &Config,
    exporter: &Exporter,
    latency: &AddedLatency,
) -> Result<Servers, LabError> {
    let (redis, redis_endpoint) = redis(config, exporter, latency).await?;
    let others = tokio::try_join!(
        redlock(config, exporter, latency),
        etcd(config, exporter, latency),
        zookeeper(config, exporter, latency),
        database(config, exporter, latency, Dialect::Postgres),
        database(config, exporter, latency, Dialect::MySql),
    )?;
    let ((redlock, nodes), (etcd, members), (zookeeper, ensemble), postgres, mysql) = others;
    let mut display_addresses = Vec::new();
    let mut child_env = Vec::new();
    let mut embedded = Vec::new();
    for (backend, variable, endpoint) in [
        (Backend::Redis, "REDIS_URL", redis_endpoint),
        (Backend::Redlock, "REDLOCK_URLS", nodes),
        (Backend::Etcd, "ETCD_ENDPOINTS", members),
        (Backend::ZooKeeper, "ZOOKEEPER_HOSTS", ensemble),
        (Backend::Postgres, "POSTGRES_URL", postgres.1),
        (Backend::MySql, "MYSQL_URL", mysql.1),
    ] {
        if !endpoint.url.is_empty() {
            display_addresses.push((backend, endpoint.display_url));
            child_env.push((variable, endpoint.url));
        }
        embedded.extend(endpoint.embedded.into_iter().map(|server| (backend, server)));
    }
    let postgres = postgres.0;
    let mysql = mysql.0;
    // A scenario passes the servers that it has started by URL.
    let is_private = |backend: &Backend| {
        !config.uses_url_flags() || embedded.iter().any(|(it, _)| it == backend)
    };
    let private =
        display_addresses.iter().map(|(backend, _)| *backend).filter(is_private).collect();
    let lock_prefix = config.lock_prefix.clone();
    let backends =
        Backends { redis, redlock, etcd, zookeeper, postgres, mysql, private, lock_prefix };
    Ok(Servers { backends, display_addresses, child_env, embedded })
}

/// Connects to the Redis of the stock, or starts an embedded one.
async fn redis(
    config: &Config,
    exporter: &Exporter,
    latency: &AddedLatency,
) -> Result<(Arc<RedisClient>, Endpoint), LabError> {
    let endpoint = match Endpoint::named(config.redis_url.as_slice()) {
        Some(endpoint) => endpoint,
        None => match config.embedded_redis().ok_or(LabError::Embed)? {
            Embed::Sentinel => {
                Endpoint::of_sentinel_group(locklab_embedded::sentinel::start().await?)
            }
            Embed::Cluster => {
                Endpoint::of_sentinel_group(locklab_embedded::cluster::start().await?)
            }
            _ => Endpoint::of_redis(vec![locklab_embedded::redis::start().await?]),
        },
    };
    let endpoint = endpoint.relayed(Backend::Redis, latency)?;
    let options = RedisOptions {
        url: endpoint.url.clone(),
        tls: config.tls_files(Backend::Redis),
        mode: config.redis.redis_mode.into(),
        pool_size: config.redis.redis_pool_size,
        rights: redis_acl::REDIS,
        wishes: redis_acl::OPTIONAL_COMMANDS,
        timeout: config.command_timeout,
        prefix: config.redis_prefix.clone(),
        acks: config.redis.acks(),
    };
    let client =
        RedisClient::connect(&options, exporter.backend(BackendKind::Redis, "redis")).await?;
    Ok((Arc::new(client), endpoint))
}

/// Connects to the nodes of Redlock, or starts embedded ones if the configuration asks for them.
async fn redlock(
    config: &Config,
    exporter: &Exporter,
    latency: &AddedLatency,
) -> Result<Connected<RedlockClient>, LabError> {
    let endpoint = match Endpoint::named(&config.redlock_urls) {
        Some(endpoint) => Ok(endpoint),
        None if config.embeds(Embed::Redlock) => {
            let nodes = (0..REDLOCK_NODES).map(|_| locklab_embedded::redis::start());
            let nodes = try_join_all(nodes).await.map(Endpoint::of_redis);
            started(config, "--redlock-urls (REDLOCK_URLS)", nodes)
        }
        None => Err("Redlock is not configured. Restart with --embed redlock, or set \
            --redlock-urls (REDLOCK_URLS)"
            .to_owned()),
    };
    let endpoint = match endpoint {
        Ok(endpoint) => endpoint.relayed(Backend::Redlock, latency)?,
        Err(reason) => {
            redlock::declare(exporter.registry());
            return Ok((Err(reason), Endpoint::default()));
        }
    };
    let options = RedlockOptions {
        urls: endpoint.url.split(',').map(str::to_owned).collect(),
        tls: config.tls_files(Backend::Redlock),
        timeout: config.redlock_timeout,
        restart_delay: config.redlock_restart_delay,
        are_new: !endpoint.embedded.is_empty() || config.redlock_new,
        prefix: config.redis_prefix.clone(),
    };
    match RedlockClient::connect(&options, &exporter.shared_registry()).await {
        Ok(nodes) => Ok((Ok(Arc::new(nodes)), endpoint)),
        // All other strategies can be used.
        Err(error @ InvalidNodes::Twice(_)) => {
            redlock::declare(exporter.registry());
            Ok((Err(format!("--redlock-urls: {error}")), Endpoint::default()))
        }
        Err(error) => Err(LabError::RedlockUrls(error)),
    }
}

/// Connects to the etcd cluster, or starts an embedded one if the configuration asks for it.
#[cfg(feature = "etcd")]
async fn etcd(
    config: &Config,
    exporter: &Exporter,
    latency: &AddedLatency,
) -> Result<Connected<EtcdClient>, LabError> {
    let endpoint = match Endpoint::named(&config.etcd_endpoints) {
        Some(endpoint) => Ok(endpoint),
        None if config.embeds(Embed::Etcd) => {
            let start = async {
                let members = locklab_embedded::etcd::start(QUORUM_SERVERS).await?;
                let login = locklab_embedded::etcd::close(&members).await?;
                Ok(Endpoint::of(members, |member| format!("http://{login}@{}", member.address())))
            };
            started(config, "--etcd-endpoints (ETCD_ENDPOINTS)", start.await)
        }
        None => Err("etcd is not configured. Restart with --embed etcd, or set --etcd-endpoints \
            (ETCD_ENDPOINTS)"
            .to_owned()),
    };
    let endpoint = match endpoint {
        Ok(endpoint) => endpoint.relayed(Backend::Etcd, latency)?,
        Err(reason) => return Ok((Err(reason), Endpoint::default())),
    };
    let user_file = config.etcd_user_file.as_ref().filter(|_| config.is_external(Backend::Etcd));
    let options = locklab_locks::clients::etcd::EtcdOptions {
        endpoints: endpoint.url.split(',').map(str::to_owned).collect(),
        user_file: user_file.map(Into::into),
        tls: config.tls_files(Backend::Etcd),
        timeout: config.etcd_timeout,
    };
    let client = EtcdClient::connect(&options, exporter.backend(BackendKind::Etcd, "etcd")).await;
    Ok((Ok(Arc::new(client.map_err(LabError::EtcdEndpoints)?)), endpoint))
}

#[cfg(not(feature = "etcd"))]
async fn etcd(
    config: &Config,
    _: &Exporter,
    _: &AddedLatency,
) -> Result<Connected<EtcdClient>, LabError> {
    let is_requested = !config.etcd_endpoints.is_empty() || config.embeds(Embed::Etcd);
    Ok((Err(not_compiled_in("etcd", is_requested)), Endpoint::default()))
}

/// Why there is no client, if this program was built without it. It is also logged if the backend
/// was requested.
#[cfg(not(all(feature = "etcd", feature = "zookeeper")))]
fn not_compiled_in(server: &str, is_requested: bool) -> String {
    let reason = format!(
        "this binary was built without {server} support. Run `make build` in the Locklab \
         repository, and restart"
    );
    if is_requested {
        tracing::warn!("{reason}");
    }
    reason
}

/// Connects to the ZooKeeper ensemble, or starts an embedded one if the configuration asks for it.
#[cfg(feature = "zookeeper")]
async fn zookeeper(
    config: &Config,
    exporter: &Exporter,
    latency: &AddedLatency,
) -> Result<Connected<ZooKeeperClient>, LabError> {
    use locklab_locks::clients::zookeeper::{Hosts, ZooKeeperOptions};
    let endpoint = match &config.zookeeper_hosts {
        Some(hosts) => {
            let url = hosts.expose().to_owned();
            Ok(Endpoint {
                display_url: url.parse::<Hosts>()?.to_string(),
                url,
                embedded: Vec::new(),
            })
        }
        None if config.embeds(Embed::Zookeeper) => {
            let start = async {
                let servers = locklab_embedded::zookeeper::start(QUORUM_SERVERS).await?;
                let login = locklab_embedded::zookeeper::close(&servers).await?;
                let endpoint = Endpoint::of(servers, |server| server.address().to_string());
                // ZooKeeper's clients take the login once, before all hosts.
                let url = format!("{login}@{}", endpoint.url);
                Ok(Endpoint { display_url: url.clone(), url, ..endpoint })
            };
            started(config, "--zookeeper-hosts (ZOOKEEPER_HOSTS)", start.await)
        }
        None => Err("ZooKeeper is not configured. Restart with --embed zookeeper, or set \
            --zookeeper-hosts (ZOOKEEPER_HOSTS)"
            .to_owned()),
    };
    let endpoint = match endpoint {
        Ok(endpoint) => endpoint.relayed(Backend::ZooKeeper, latency)?,
        Err(reason) => return Ok((Err(reason), Endpoint::default())),
    };
    let hosts = endpoint.url.parse::<Hosts>()?;
    let tls = config.tls_files(Backend::ZooKeeper);
    if hosts.is_tls {
        tls.check()?;
    }
    let options = ZooKeeperOptions {
        hosts,
        tls,
        timeout: config.zookeeper_timeout,
        session_timeout: config.zookeeper_session_timeout,
    };
    options.check_encryption()?;
    let metrics = exporter.backend(BackendKind::ZooKeeper, "zookeeper");
    Ok((Ok(Arc::new(ZooKeeperClient::connect(options, metrics).await)), endpoint))
}

#[cfg(not(feature = "zookeeper"))]
async fn zookeeper(
    config: &Config,
    _: &Exporter,
    _: &AddedLatency,
) -> Result<Connected<ZooKeeperClient>, LabError> {
    let is_requested = config.zookeeper_hosts.is_some() || config.embeds(Embed::Zookeeper);
    Ok((Err(not_compiled_in("ZooKeeper", is_requested)), Endpoint::default()))
}

/// Connects two pools to a database, or to an embedded one if the configuration asks for it. The
/// sessions of the second pool hold locks.
async fn database(
    config: &Config,
    exporter: &Exporter,
    latency: &AddedLatency,
    dialect: Dialect,
) -> Result<(Result<Database, String>, Endpoint), LabError> {
    let args = &config.databases;
    let name = <&str>::from(dialect);
    let (product, url, pool_size, backend, locks) = match dialect {
        Dialect::Postgres => (
            "PostgreSQL",
            &args.postgres_url,
            args.postgres_pool_size,
            Backend::Postgres,
            "postgres-locks",
        ),
        Dialect::MySql => {
            ("MySQL", &args.mysql_url, args.mysql_pool_size, Backend::MySql, "mysql-locks")
        }
    };
    let flag = format!("--{name}-url ({}_URL)", name.to_uppercase());
    let endpoint = match Endpoint::named(url.as_slice()) {
        Some(endpoint) => Ok(endpoint),
        None if config.embeds(Embed::of(backend)) => {
            let server = match dialect {
                Dialect::Postgres => locklab_embedded::postgres::start().await,
                Dialect::MySql => locklab_embedded::mysql::start().await,
            };
            started(config, &flag, server.map(|server| Endpoint::of(vec![server], Embedded::url)))
        }
        None => {
            Err(format!("{product} is not configured. Restart with --embed {name}, or set {flag}"))
        }
    };
    let endpoint = match endpoint {
        Ok(endpoint) => endpoint.relayed(backend, latency)?,
        Err(reason) => return Ok((Err(reason), Endpoint::default())),
    };
    // An embedded server ends with its tables.
    let run = config.run().filter(|_| endpoint.embedded.is_empty());
    let connect = async |kind, name, needs| {
        let options =
            SqlOptions { url: endpoint.url.clone(), pool_size, timeout: args.sql_timeout, needs };
        let metrics = exporter.backend(kind, name);
        let client = SqlClient::connect_for_run(dialect, &options, metrics, run).await;
        let client = client.map(|it| it.with_waiter_limit(config.has_waiter_limit()));
        client.map(Arc::new).map_err(|error| match dialect {
            Dialect::Postgres => LabError::PostgresUrl(error),
            Dialect::MySql => LabError::MySqlUrl(error),
        })
    };
    let database = Database {
        stock: connect(BackendKind::SqlStock, name, Requirements::Tables(tables::of(dialect)))
            .await?,
        locks: connect(BackendKind::SqlLocks, locks, Requirements::Locks).await?,
    };
    Ok((Ok(database), endpoint))
}

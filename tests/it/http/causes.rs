//! Each cause of a failed purchase, on each backend: its outcome, `contended`, and the cause that
//! its error names. Above 64 clients, purchases pass further queues.

use futures_util::future::join_all;
use locklab_shop::strategy::server::Backend;
use zookeeper_client::{Acl, Acls, CreateMode, Permission};

use crate::support::{
    backends::Backends,
    etcd_server::Etcd,
    held_purchase::hold_at,
    locklab_server::{Reply, Server},
    polling::until,
    proxy::Proxy,
    raw_client::raise_file_limit,
    timeouts::SHORT_TIMEOUT,
    zookeeper_server::session,
};

const FEW: usize = 4;
const MANY: usize = 100;
/// The connections that Redis transactions can use, and the fewest that new purchases get of them.
const TRANSACTION_POOL: (u32, u32) = (1_024, 1_008);
/// How many connections open at once. On a busy machine, all of them would outlast the timeout.
const CONNECTING_MAX: u32 = 64;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Cause {
    /// By another process, so that this one has no holder to see.
    HeldLock,
    Stall,
    ClosedPort,
    WrongPassword,
    /// Of holders of other products.
    FullPool,
}

/// A backend with one cause, and a Locklab in front of it.
#[derive(Debug, Clone, Copy)]
struct Cell {
    backend: Backend,
    cause: Cause,
    has_relay: bool,
}

impl Cell {
    /// The strategies and retry policies that wait in different queues.
    fn purchases(self) -> &'static [(&'static str, &'static str)] {
        match self.backend {
            Backend::Redis if self.cause == Cause::FullPool => &[("optimistic", "none")],
            Backend::Redis => &[("safe", "notify"), ("safe", "fifo")],
            Backend::Redlock => &[("redlock", "notify"), ("redlock", "fifo")],
            Backend::Etcd => &[("etcd", "notify"), ("etcd", "fifo")],
            Backend::ZooKeeper => &[("zookeeper", "notify"), ("zookeeper", "fifo")],
            Backend::Postgres => &[
                ("postgres-advisory", "notify"),
                ("postgres-advisory", "fifo"),
                ("postgres-row", "none"),
            ],
            Backend::MySql => &[("mysql-lock", "notify"), ("mysql-row", "none")],
        }
    }

    /// What every error must say.
    fn evidence(self) -> &'static str {
        match (self.cause, self.backend) {
            (Cause::HeldLock, _) => "",
            (Cause::FullPool, _) => "the connection pool is exhausted",
            (Cause::Stall, backend) => backend.into(),
            (Cause::ClosedPort, _) if self.has_relay => "Connection refused",
            (Cause::ClosedPort, Backend::ZooKeeper) => "no server has accepted a session",
            (Cause::ClosedPort, _) => "Connection refused",
            (Cause::WrongPassword, Backend::Redis | Backend::Redlock) => "WRONGPASS",
            (Cause::WrongPassword, Backend::ZooKeeper) => "not authorized",
            (Cause::WrongPassword, _) => "password",
        }
    }

    fn assert_reply(self, reply: &Reply, case: &str) {
        let text = &reply.text;
        let is_busy = matches!(self.cause, Cause::HeldLock | Cause::FullPool);
        assert_eq!(reply.outcome(), if is_busy { "busy" } else { "unavailable" }, "{case}: {text}");
        let is_contended = reply.json["contended"] == true;
        assert_eq!(is_contended, self.cause == Cause::HeldLock, "{case}: {text}");
        assert!(text.contains(self.evidence()), "{case}: {text}");
        for (words, cause) in [
            ("exhausted", Cause::FullPool),
            ("Failed to acquire lock", Cause::HeldLock),
            ("waiting for the row", Cause::HeldLock),
            ("Connection refused", Cause::ClosedPort),
        ] {
            assert!(!text.contains(words) || self.cause == cause, "{case}: {text}");
        }
        assert!(!text.contains("fewer clients"), "{case}: {text}");
    }

    /// Starts the server. For a stall, it also returns the proxies in front of the backend.
    async fn start(self, backends: &Backends) -> (Server, Vec<Proxy>) {
        let mut proxies = Vec::new();
        let mut closed_port = 0;
        let route = async |backend, address: &str| match self.cause {
            _ if backend != self.backend => address.to_owned(),
            Cause::Stall => {
                proxies.push(Proxy::start(address).await);
                proxies[proxies.len() - 1].address.clone()
            }
            Cause::ClosedPort => {
                closed_port += 1;
                format!("127.0.0.1:{closed_port}")
            }
            Cause::WrongPassword => format!("shop:wrong@{address}"),
            Cause::HeldLock | Cause::FullPool => address.to_owned(),
        };
        let name = <&str>::from(self.backend);
        let mut flags = backends.flags_through(route).await;
        flags.retain(|it| it.starts_with("--redis-url") || it.starts_with(&format!("--{name}-")));
        for flag in &mut flags {
            // The URL of a database already has a user.
            if let Some((scheme, rest)) = flag.split_once("://")
                && let Some((_, server)) = rest.split_once("@shop:wrong@")
            {
                *flag = format!("{scheme}://shop:wrong@{server}");
            }
        }
        let timeout = match self.backend {
            Backend::Redis => "command",
            Backend::Postgres | Backend::MySql => "sql",
            _ => name,
        };
        let has_timeouts = match self.cause {
            Cause::HeldLock => false,
            Cause::FullPool => self.backend == Backend::Redis,
            _ => true,
        };
        flags.extend(has_timeouts.then(|| format!("--{timeout}-timeout={SHORT_TIMEOUT}")));
        flags.extend(self.has_relay.then(|| format!("--latency={name}=1ms")));
        if self.cause == Cause::FullPool {
            flags.extend(["--postgres-pool-size=2", "--mysql-pool-size=2"].map(str::to_owned));
        }
        let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
        (Server::start_async(&flags).await, proxies)
    }

    async fn assert(self, backends: &Backends, client_counts: &[usize]) {
        let (server, proxies) = self.start(backends).await;
        let other = (self.cause == Cause::HeldLock).then(|| backends.server(&[]));
        for &(lock, retry) in self.purchases() {
            let path = |product: &str| format!("/purchase?product={product}&lock={lock}&ttl=60s");
            let is_reachable = !matches!(self.cause, Cause::ClosedPort | Cause::WrongPassword);
            for &clients in client_counts {
                let product = &format!("{lock}-{retry}-{clients}");
                // The stock may be in the backend that is down.
                server.post(&format!("/reset?product={product}&stock=999")).await;
                if is_reachable {
                    server.wait_until_available(lock).await;
                    server.reset_for(lock, product, 999).await;
                    server.wait_for_sale(&path(product)).await;
                }
                let mut holder = None;
                if let Some(other) = &other {
                    holder = Some(other.hold(&path(product), "work").await);
                } else if self.cause == Cause::FullPool {
                    self.fill_pool(&server, lock).await;
                }
                proxies.iter().for_each(|proxy| proxy.hold_at(""));
                let wait = if self.cause == Cause::Stall { "500ms" } else { "2s" };
                let query = format!("product={product}&lock={lock}&retry={retry}&wait={wait}");
                for reply in server.race(clients, &query).await {
                    self.assert_reply(&reply, &format!("{self:?}, {clients} clients, {query}"));
                }
                proxies.iter().for_each(Proxy::cut);
                if let Some(holder) = holder {
                    holder.resume().await;
                }
                server.in_lockstep(0, 0, server.wait_until_idle()).await;
            }
        }
    }

    /// Starts purchases of other products that keep every connection.
    async fn fill_pool(self, server: &Server, lock: &str) {
        let (products, holders, held) = match self.backend {
            Backend::Redis => (1, TRANSACTION_POOL.0, TRANSACTION_POOL.1),
            _ => (2, 2, 2),
        };
        for product in 0..products {
            server.reset_for(lock, &format!("other{product}"), 1).await;
        }
        let mut purchases = Vec::new();
        for count in 1..=holders {
            let order = format!("product=other{}&lock={lock}&ttl=60s&wait=60s", count % products);
            purchases.push(server.begin(&format!("/purchase?{order}&{}", hold_at("work"))));
            if count % CONNECTING_MAX == 0 || count == holders {
                until("they have the connections", async || {
                    let paused = server.metric("locklab_faults_active{fault=\"pause\"}").await;
                    paused >= f64::from(count.min(held))
                })
                .await;
            }
        }
        // Those that find the pool full give up after the timeout.
        until("all have arrived", async || {
            let unfinished = purchases.iter().filter(|it| !it.is_finished()).count();
            server.in_flight().await == unfinished as f64
        })
        .await;
    }
}

/// Gives etcd and ZooKeeper a user. The other backends reject one that they do not know.
async fn require_password(backends: &mut Backends, backend: Backend) {
    if backend == Backend::Etcd {
        backends.etcd = Etcd::start(1).await;
        let mut etcd = backends.etcd.connect().await;
        for user in ["root", "shop"] {
            etcd.role_add(user).await.unwrap();
            etcd.user_add(user, "right", None).await.unwrap();
            etcd.user_grant_role(user, user).await.unwrap();
        }
        etcd.auth_enable().await.unwrap();
    } else if backend == Backend::ZooKeeper {
        backends.zookeeper.hosts += "-private";
        let (address, root) = backends.zookeeper.hosts.split_once('/').unwrap();
        let owner = session(address, Some("shop:right")).await;
        let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
        owner.create(&format!("/{root}"), &[], &open).await.unwrap();
        let may_create = [Acl::new_const(Permission::CREATE, "auth", "")];
        let closed = CreateMode::Persistent.with_acls(Acls::new(&may_create));
        owner.create(&format!("/{root}/locklab"), &[], &closed).await.unwrap();
    }
}

async fn backends_of(backend: Backend) -> Backends {
    match backend {
        Backend::Redis | Backend::Redlock => Backends::with_redlock().await,
        Backend::Etcd => Backends::with_etcd().await,
        Backend::ZooKeeper => Backends::with_zookeeper().await,
        Backend::Postgres => Backends::with_postgres().await,
        Backend::MySql => Backends::with_mysql().await,
    }
}

async fn assert_cells(backend: Backend, cause: Cause, has_relay: bool, client_counts: &[usize]) {
    let mut backends = backends_of(backend).await;
    if cause == Cause::WrongPassword {
        require_password(&mut backends, backend).await;
    }
    Cell { backend, cause, has_relay }.assert(&backends, client_counts).await;
}

#[tokio::test]
async fn a_sample_of_causes_is_named() {
    raise_file_limit();
    join_all([
        assert_cells(Backend::Etcd, Cause::Stall, false, &[MANY]),
        assert_cells(Backend::Postgres, Cause::FullPool, false, &[FEW]),
        assert_cells(Backend::MySql, Cause::ClosedPort, true, &[FEW]),
    ])
    .await;
}

/// Another process holds two locks, and their first waiters take both connections of the pool.
#[tokio::test]
#[ignore = "slow"]
async fn a_pool_full_of_waiters_is_not_blamed_for_their_lock() {
    let backends = Backends::with_postgres().await;
    let other = backends.server(&[]);
    let server = backends.server(&["--postgres-pool-size=2"]);
    let cell = Cell { backend: Backend::Postgres, cause: Cause::HeldLock, has_relay: false };
    let waiters = "SELECT count(*) FROM pg_stat_activity \
                   WHERE wait_event_type = 'Lock' AND datname = current_database()";
    for &(lock, retry) in cell.purchases() {
        let query = |product| format!("product={product}&lock={lock}&retry={retry}&ttl=60s");
        for product in ["p", "q"] {
            other.reset_for(lock, product, 9).await;
            other.begin(&format!("/purchase?{}&{}", query(product), hold_at("work")));
        }
        other.wait_for_paused(2).await;
        for product in ["p", "q"] {
            server.begin(&format!("/purchase?{}&wait=60s", query(product)));
        }
        let is_pool_full = async || backends.postgres.fetch::<i64>(waiters).await == 2;
        until("both wait in the database", is_pool_full).await;
        for reply in server.race(FEW, &format!("{}&wait=100ms", query("p"))).await {
            cell.assert_reply(&reply, &query("p"));
        }
        other.in_lockstep(0, 0, other.wait_until_idle()).await;
        server.wait_until_idle().await;
    }
}

mod every_cause {
    use super::{Backend, Cause, FEW, MANY, assert_cells, raise_file_limit};

    async fn assert_every_cause(backend: Backend) {
        raise_file_limit();
        let has_pool = matches!(backend, Backend::Redis | Backend::Postgres | Backend::MySql);
        let causes = [Cause::HeldLock, Cause::Stall, Cause::ClosedPort, Cause::WrongPassword];
        for cause in causes.into_iter().chain(has_pool.then_some(Cause::FullPool)) {
            for has_relay in [false, true] {
                assert_cells(backend, cause, has_relay, &[FEW, MANY]).await;
            }
        }
    }

    #[tokio::test]
    #[ignore = "slow"]
    async fn is_named_for_redis() {
        assert_every_cause(Backend::Redis).await;
    }

    #[tokio::test]
    #[ignore = "slow"]
    async fn is_named_for_redlock() {
        assert_every_cause(Backend::Redlock).await;
    }

    #[tokio::test]
    #[ignore = "slow"]
    async fn is_named_for_etcd() {
        assert_every_cause(Backend::Etcd).await;
    }

    #[tokio::test]
    #[ignore = "slow"]
    async fn is_named_for_zookeeper() {
        assert_every_cause(Backend::ZooKeeper).await;
    }

    #[tokio::test]
    #[ignore = "slow"]
    async fn is_named_for_postgres() {
        assert_every_cause(Backend::Postgres).await;
    }

    #[tokio::test]
    #[ignore = "slow"]
    async fn is_named_for_mysql() {
        assert_every_cause(Backend::MySql).await;
    }
}

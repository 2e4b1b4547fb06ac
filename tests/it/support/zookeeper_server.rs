//! A real ZooKeeper with fault injection. It needs a JVM, so tests that inject no faults share one,
//! each under its own root so that products do not collide.

use locklab_embedded::Embedded;
use locklab_locks::{
    clients::{
        metrics::BackendKind,
        tls::TlsFiles,
        zookeeper::{ZooKeeperClient, ZooKeeperOptions},
    },
    token::OwnerToken,
};
use locklab_shop::metrics::exporter::Exporter;
use std::sync::{Arc, LazyLock};

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    sync::OnceCell,
    time::timeout,
};
use zookeeper_client::{Acls, Client, CreateMode, Error};

use crate::support::{
    backends::Backends,
    polling::until,
    proxy::PROXY_RUNTIME,
    redis_server::Redis,
    server_pool::start_detached,
    timeouts::{BACKEND_TIMEOUT, DEADLINE},
};

/// The one that is shared.
static SHARED: LazyLock<Embedded> = LazyLock::new(|| start_detached(start));

/// One server behaves like three, and starts faster.
async fn start() -> Embedded {
    let servers = locklab_embedded::zookeeper::start(1).await;
    servers.expect("the tests need a real ZooKeeper; `make install-test` installs it").remove(0)
}

/// Opens a session, optionally as `user:password`. It runs on a separate runtime, so that its
/// heartbeats continue while the test blocks.
pub async fn session(address: &str, login: Option<&str>) -> Client {
    let mut connector = Client::connector().with_session_timeout(BACKEND_TIMEOUT);
    if let Some(login) = login {
        connector = connector.with_auth("digest", login.as_bytes());
    }
    let address = address.to_owned();
    PROXY_RUNTIME.spawn(async move { connector.connect(&address).await }).await.unwrap().unwrap()
}

/// A ZooKeeper, and a root in it.
#[derive(Clone)]
pub struct ZooKeeper {
    /// The connect string, as a flag value.
    pub hosts: String,
    /// Keeps a dedicated server alive.
    _server: Option<Arc<Embedded>>,
    client: Arc<OnceCell<Client>>,
}

impl ZooKeeper {
    /// A unique root on the shared server.
    pub fn shared() -> Self {
        let hosts = format!("{}/{}", SHARED.address(), OwnerToken::random().as_str());
        Self { hosts, _server: None, client: Arc::default() }
    }

    /// A dedicated server, which a test may reconfigure.
    pub async fn start() -> Self {
        let server = start().await;
        let hosts = server.address().to_string();
        Self { hosts, _server: Some(Arc::new(server)), client: Arc::default() }
    }

    /// None, for a test that needs none.
    pub fn absent() -> Self {
        Self { hosts: String::new(), _server: None, client: Arc::default() }
    }

    /// Where the server is, without the root.
    pub fn address(&self) -> &str {
        self.hosts.split('/').next().unwrap()
    }

    /// Opens the client that Locklab's strategies use.
    pub async fn open(&self, metrics: &Exporter) -> Result<Arc<ZooKeeperClient>, String> {
        let options = ZooKeeperOptions {
            hosts: self.hosts.parse().map_err(|_| "this test needs none")?,
            tls: TlsFiles::default(),
            timeout: BACKEND_TIMEOUT,
            session_timeout: BACKEND_TIMEOUT,
        };
        let client =
            ZooKeeperClient::connect(options, metrics.backend(BackendKind::ZooKeeper, "zookeeper"))
                .await;
        let up = timeout(DEADLINE, client.health().until(true)).await;
        up.expect("ZooKeeper answers");
        Ok(Arc::new(client))
    }

    async fn connect(&self) -> Client {
        let client = session(self.address(), None).await;
        let Some((_, root)) = self.hosts.split_once('/') else { return client };
        let root = format!("/{root}");
        let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
        client.mkdir(&root, &options).await.unwrap();
        client.chroot(root).unwrap()
    }

    /// A session of our own.
    pub async fn client(&self) -> &Client {
        self.client.get_or_init(|| self.connect()).await
    }

    /// The nodes of those who hold or want the product's lock, the oldest first.
    pub async fn nodes(&self, product: &str) -> Vec<String> {
        if self.hosts.is_empty() {
            return Vec::new();
        }
        let mut client = self.client().await.clone();
        let parent = format!("/locklab/{product}");
        let mut names: Vec<String> = Vec::new();
        until("it is known who holds the lock", async || {
            let listed = client.list_children(&parent).await;
            match listed {
                Ok(listed) => names = listed,
                Err(Error::NoNode) => {}
                // Without a reply, the lock may be held. The session may have expired.
                Err(_) => {
                    client = self.connect().await;
                    return false;
                }
            }
            true
        })
        .await;
        names.sort_by_key(|name| name.rsplit(['-', '_']).next().unwrap().to_owned());
        names
    }

    /// Makes a node of a contender by hand.
    pub async fn contend(&self, product: &str, prefix: &str) -> String {
        let client = self.client().await;
        let parent = format!("/locklab/{product}");
        let parents = CreateMode::Container;
        let node = CreateMode::EphemeralSequential;
        client.mkdir(&parent, &parents.with_acls(Acls::anyone_all())).await.unwrap();
        let path = format!("{parent}/{prefix}");
        let created = client.create(&path, &[], &node.with_acls(Acls::anyone_all())).await;
        format!("{path}{}", created.unwrap().1)
    }

    /// What the server says to one of its four letter words.
    pub async fn four_letter_word(&self, word: &str) -> String {
        let mut socket = TcpStream::connect(self.address()).await.unwrap();
        socket.write_all(word.as_bytes()).await.unwrap();
        let mut reply = String::new();
        socket.read_to_string(&mut reply).await.unwrap();
        reply
    }
}

/// A Redis, and a ZooKeeper that may be broken.
pub async fn with_dedicated_zookeeper() -> Backends {
    Backends { zookeeper: ZooKeeper::start().await, ..Backends::redis_only(Redis::start().await) }
}

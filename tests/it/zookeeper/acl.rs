//! An externally managed ZooKeeper: ACLs, read-only mode, and servers that are not one ensemble.

use std::{fmt::Write, fs};

use locklab_locks::clients::{
    metrics::{BackendKind, BackendMetrics},
    status::ServerStatus,
    tls::TlsFiles,
    zookeeper::{ZooKeeperClient, ZooKeeperOptions},
};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    process::Command,
    time::{self, Duration, Instant},
};
use zookeeper_client::{Acl, Acls, CreateMode, Error, Permission};

use crate::support::{
    backends::Backends,
    locklab_server::{Reply, Server},
    polling::until,
    port::Port,
    proxy::listen,
    redis_server::Redis,
    timeouts::{BACKEND_TIMEOUT, SHORT_TIMEOUT},
    zookeeper_server::{ZooKeeper, session},
};

const BUY: &str = "/purchase?product=p&lock=zookeeper&ttl=60s";

fn server(redis: &Redis, hosts: &str) -> Server {
    redis.server(&["--zookeeper-hosts", hosts])
}

/// A server that cannot use ZooKeeper, and waits for the timeout when it starts.
fn rejected_server(redis: &Redis, hosts: &str) -> Server {
    redis.server(&["--zookeeper-hosts", hosts, "--zookeeper-timeout", SHORT_TIMEOUT])
}

/// The right that docs/servers.md names is enough: to create nodes below /locklab. Who has it not
/// is told so, and what its owner has created is no other client's to delete.
#[tokio::test]
#[ignore = "slow"]
async fn documented_acl_is_sufficient() {
    let redis = Redis::start().await;
    let zookeeper = ZooKeeper::shared();
    let (address, root) = zookeeper.hosts.split_once('/').unwrap();
    let owner = session(address, Some("shop:p@ss/w")).await;
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    owner.create(&format!("/{root}"), &[], &open).await.unwrap();
    let may_create = [Acl::new_const(Permission::CREATE, "auth", "")];
    let closed = CreateMode::Persistent.with_acls(Acls::new(&may_create));
    owner.create(&format!("/{root}/locklab"), &[], &closed).await.unwrap();

    for unauthorized in [zookeeper.hosts.clone(), format!("shop:hunter2@{}", zookeeper.hosts)] {
        let unauthorized = rejected_server(&redis, &unauthorized);
        until("the reason gives the error and its fix", async || {
            let reason = unauthorized.unavailable_reason("zookeeper").await;
            reason.contains("not authorized") && reason.contains("setAcl /locklab")
        })
        .await;
        unauthorized
            .post("/purchase?lock=zookeeper")
            .await
            .with_status(503)
            .assert_outcome("unavailable");
    }

    let mut backends = Backends::redis_only(redis);
    backends.zookeeper.hosts = format!("shop:p%40ss%2Fw@{}", zookeeper.hosts);
    let shop = backends.server(&[]);
    shop.reset("p", 9).await;
    shop.wait_until_available("zookeeper").await;
    let holder = shop.hold(BUY, "work").await;
    let waiter = shop.begin(&format!("{BUY}&retry=notify&wait=60s"));
    let unauthorized = session(address, None).await;
    let parent = format!("/{root}/locklab/p");
    let nodes = async || unauthorized.list_children(&parent).await.unwrap();
    until("the waiter is in the queue", async || nodes().await.len() == 2).await;
    for node in nodes().await {
        assert_eq!(
            unauthorized.delete(&format!("{parent}/{node}"), None).await,
            Err(Error::NoAuth)
        );
    }
    holder.resume().await.assert_outcome("sold");
    Reply::to(waiter).await.assert_outcome("sold");
    let holder = format!("{BUY}&fault=crash@work");
    assert_eq!(shop.post(&holder).await.outcome(), "error");
    shop.reset("p", 1).await;
    assert_eq!(shop.post(BUY).await.outcome(), "sold", "a reset forgets the holder");
}

/// The ensemble belongs to others, who have created a node for our locks: a client that has that
/// node may sell, although it may create nothing beside it. A client that has none is told that it
/// may not.
#[tokio::test]
#[ignore = "slow"]
async fn root_created_by_another_user_works() {
    let redis = Redis::start().await;
    let zookeeper = ZooKeeper::shared();
    let owner = zookeeper.client().await;
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    owner.mkdir("/tenants/shop", &open).await.unwrap();
    let may_read = [Acl::new_const(Permission::READ, "world", "anyone")];
    owner.set_acl("/tenants", &may_read, None).await.unwrap();

    let shop = server(&redis, &format!("{}/tenants/shop", zookeeper.hosts));
    shop.wait_until_available("zookeeper").await;
    shop.reset("p", 1).await;
    shop.post(BUY).await.assert_outcome("sold");
    let missing_root = rejected_server(&redis, &format!("{}/tenants/nobody", zookeeper.hosts));
    missing_root.wait_for_reason("zookeeper", "not authorized").await;
}

/// An operator cleans up, and deletes the node below which all locks are. It is made again, so that
/// selling goes on without a restart.
#[tokio::test]
async fn deleted_root_is_recreated() {
    let backends = Backends::with_zookeeper().await;
    let (address, root) = backends.zookeeper.hosts.split_once('/').unwrap();
    let shop = backends.server(&[]);
    shop.reset("p", 9).await;
    shop.post(BUY).await.assert_outcome("sold");
    let owner = session(address, None).await;
    for node in ["/locklab/p", "/locklab", ""] {
        let deleted = owner.delete(&format!("/{root}{node}"), None).await;
        // ZooKeeper deletes some of them itself when they are empty.
        assert!(matches!(deleted, Ok(()) | Err(Error::NoNode)), "{deleted:?}");
    }
    shop.wait_for_sale(BUY).await;
}

/// Another user has created the node of one product. Its buyers are told whose it is, and those of
/// other products get their locks: the ensemble is well.
#[tokio::test]
async fn product_node_of_another_user_is_reported() {
    let redis = Redis::start().await;
    let zookeeper = ZooKeeper::shared();
    let (address, root) = zookeeper.hosts.split_once('/').unwrap();
    let other = session(address, Some("other:secret")).await;
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    other.mkdir(&format!("/{root}/locklab"), &open).await.unwrap();
    let theirs = [
        Acl::new_const(Permission::ALL, "auth", ""),
        Acl::new_const(Permission::READ, "world", "anyone"),
    ];
    let closed = CreateMode::Persistent.with_acls(Acls::new(&theirs));
    other.create(&format!("/{root}/locklab/p"), &[], &closed).await.unwrap();

    let shop = server(&redis, &zookeeper.hosts);
    shop.wait_until_available("zookeeper").await;
    shop.reset_each(&["p", "q"], 1).await;
    // So many outages would open the circuit.
    for _ in 0..20 {
        let reply = shop.post(BUY).await.with_status(500).assert_outcome("error");
        assert!(reply.text.contains("/locklab/p belongs to another user"), "{}", reply.text);
    }
    shop.post("/purchase?product=q&lock=zookeeper").await.assert_outcome("sold");
}

/// One of three servers whose others are gone, set up to be read nevertheless: a lock has to be
/// written, so nothing is sold there.
#[tokio::test]
#[ignore = "slow"]
async fn read_only_server_grants_no_lock() {
    let reserved = [(); 7].map(|()| Port::take());
    let ports = reserved.each_ref().map(Port::number);
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().display();
    let mut config = format!(
        "tickTime=500\ninitLimit=10\nsyncLimit=5\ndataDir={data}\nclientPort={}\n\
         clientPortAddress=127.0.0.1\nadmin.enableServer=false\n\
         4lw.commands.whitelist=isro\n",
        ports[0]
    );
    for (peer, id) in ports[1..].chunks(2).zip(1..) {
        writeln!(config, "server.{id}=127.0.0.1:{}:{}", peer[0], peer[1]).unwrap();
    }
    let path = folder.path().join("zoo.cfg");
    fs::write(&path, config).unwrap();
    fs::write(folder.path().join("myid"), "1").unwrap();
    let log = fs::File::create(folder.path().join("log")).unwrap();
    let _server = Command::new("java")
        .args(["-Xmx64m", "-Dreadonlymode.enabled=true", "-cp"])
        .arg("/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar")
        .arg("org.apache.zookeeper.server.quorum.QuorumPeerMain")
        .arg(path)
        .stderr(log)
        .kill_on_drop(true)
        .spawn()
        .unwrap();
    let address = format!("127.0.0.1:{}", ports[0]);
    until("it says that it may only be read", async || {
        let Ok(mut socket) = TcpStream::connect(&address).await else { return false };
        let mut answer = String::new();
        socket.write_all(b"isro").await.is_ok()
            && socket.read_to_string(&mut answer).await.is_ok()
            && answer == "ro"
    })
    .await;

    let redis = Redis::start().await;
    let shop = rejected_server(&redis, &address);
    shop.reset("p", 9).await;
    shop.wait_for_reason("zookeeper", "majority").await;
    shop.post(BUY).await.with_status(503).assert_outcome("unavailable");
    assert_eq!(shop.audit("p").await["sold"], 0);
}

/// Two servers that know nothing of each other are named as if they were an ensemble. Both would
/// grant the same lock, so nothing is sold.
#[tokio::test]
#[ignore = "slow"]
async fn servers_outside_one_ensemble_are_rejected() {
    let redis = Redis::start().await;
    let other = ZooKeeper::start().await;
    let hosts = format!("{},{}", ZooKeeper::shared().address(), other.address());
    let shop = rejected_server(&redis, &hosts);
    shop.wait_for_reason("zookeeper", "standalone").await;
    shop.post("/purchase?lock=zookeeper").await.with_status(503).assert_outcome("unavailable");
}

/// One of the servers runs alone, and the other one is silent. Nothing is granted before the first
/// has said so, nor because the second says nothing.
#[tokio::test]
#[ignore = "slow"]
async fn standalone_server_grants_nothing_beside_a_silent_one() {
    let silent = listen().await;
    let zookeeper = ZooKeeper::shared();
    let hosts = format!("{},{}", zookeeper.address(), silent.local_addr().unwrap());
    let options = ZooKeeperOptions {
        hosts: hosts.parse().unwrap(),
        tls: TlsFiles::default(),
        timeout: Duration::from_secs(2),
        session_timeout: BACKEND_TIMEOUT,
    };
    let first_status = async {
        let metrics = BackendMetrics::noop(BackendKind::ZooKeeper, "zookeeper");
        let client = ZooKeeperClient::connect(options, metrics).await;
        let is_known = async || !matches!(client.health().status(), ServerStatus::Away(_));
        until("the status is known", is_known).await;
        (client.health().status(), client)
    };
    // The client waits only a second for the answer to `srvr`, so measure how long answers take.
    let mut slowest = Duration::ZERO;
    let mut start = Instant::now();
    let measure = async {
        loop {
            time::sleep(Duration::from_millis(50)).await;
            zookeeper.four_letter_word("srvr").await;
            slowest = slowest.max(start.elapsed());
            start = Instant::now();
        }
    };
    let (first_status, client) = tokio::select! {
        biased;
        () = measure => unreachable!(),
        known = first_status => known,
    };
    let is_rejected = |status: &ServerStatus| matches!(status, ServerStatus::Unfit(reason) if reason.contains("standalone"));
    let has_stalled = slowest.max(start.elapsed()) > Duration::from_millis(300);
    assert!(is_rejected(&first_status) || has_stalled, "{first_status:?}");
    until("the server is rejected", async || is_rejected(&client.health().status())).await;
}

//! Connecting to a Redis Cluster: TLS, a minimal ACL, and replica acknowledgements.

use futures_util::future::join_all;
use locklab_shop::registry::Definition;
use nix::sys::signal::{self, Signal};
use tempfile::TempDir;

use crate::support::{
    certificates::{Authority, Certificate},
    cpu_budget::{Share, reserve},
    locklab_server::Server,
    polling::until,
    port::Port,
    redis_acl::{documented_acl, exercise_strategy},
    redis_cluster::{EMBED, Nodes, single_node_cluster},
    redis_server::{acl_denials, redis_strategies},
    repository,
    standalone_redis::StandaloneRedis,
};

/// Two primaries that speak TLS with clients and with each other, at ports of their own.
struct TlsCluster {
    /// They also answer without TLS, to a client that asks what they know.
    nodes: Nodes,
    /// Where they speak TLS.
    hosts: String,
    _running: Vec<(StandaloneRedis, TempDir, [Port; 2])>,
}

impl TlsCluster {
    async fn start(authority: &Authority, certificate: &Certificate) -> Self {
        let password = "PASSWORD".to_owned();
        let mut running = Vec::new();
        let mut ports = Vec::new();
        for _ in 0..2 {
            let reserved = [(); 2].map(|()| Port::take());
            let [tls, bus] = reserved.each_ref().map(|port| port.number().to_string());
            let folder = tempfile::tempdir().unwrap();
            let ca = authority.ca();
            let settings = [
                ["--dir", folder.path().to_str().unwrap()],
                ["--requirepass", &password],
                ["--cluster-enabled", "yes"],
                ["--cluster-port", &bus],
                ["--tls-port", &tls],
                ["--tls-cluster", "yes"],
                ["--tls-cert-file", &certificate.cert],
                ["--tls-key-file", &certificate.key],
                ["--tls-ca-cert-file", &ca],
            ];
            running.push((StandaloneRedis::start(settings.as_flattened()), folder, reserved));
            ports.push([tls, bus]);
        }
        let host =
            |(own, ..): &(StandaloneRedis, _, _)| own.url.trim_start_matches("redis://").to_owned();
        let nodes = Nodes { password, hosts: running.iter().map(host).collect() };
        let [first, second] = &nodes.hosts[..] else { panic!("two nodes") };
        for (host, epoch, begin, end) in [(first, "1", "0", "8191"), (second, "2", "8192", "16383")]
        {
            let answers = async || nodes.try_send::<String>(host, &["PING"]).await.is_ok();
            until("the node answers", answers).await;
            let () = nodes.send(host, &["CLUSTER", "SET-CONFIG-EPOCH", epoch]).await;
            let () = nodes.send(host, &["CLUSTER", "ADDSLOTSRANGE", begin, end]).await;
        }
        let [tls, bus] = &ports[0];
        let () = nodes.send(second, &["CLUSTER", "MEET", "127.0.0.1", tls, bus]).await;
        for host in &nodes.hosts {
            until("the nodes are a cluster", async || {
                let info: String = nodes.send(host, &["CLUSTER", "INFO"]).await;
                let known: String = nodes.send(host, &["CLUSTER", "NODES"]).await;
                let is_known = |host: &String| known.contains(&format!(" {host}@"));
                info.contains("cluster_state:ok") && nodes.hosts.iter().all(is_known)
            })
            .await;
        }
        let hosts: Vec<String> = ports.iter().map(|[tls, _]| format!("127.0.0.1:{tls}")).collect();
        Self { nodes, hosts: hosts.join(","), _running: running }
    }

    /// Another client has the lock of a product, and gives it back: a buyer who waits is told.
    async fn wakes_a_waiter(&self, server: &Server, product: &str) {
        let (_, host) = self.nodes.locate(product).await;
        let lock = format!("lock:{{{product}}}");
        let channel = format!("released:{{{product}}}");
        let () = self.nodes.send(&host, &["SET", &lock, "a stranger"]).await;
        let release = async {
            until("the buyer listens", async || self.nodes.subscriber_count(&channel).await == 1)
                .await;
            let _: u64 = self.nodes.send(&host, &["DEL", &lock]).await;
            let _: u64 = self.nodes.send(&host, &["PUBLISH", &channel, ""]).await;
        };
        // Without a message, the next look would be after a minute.
        let waiting = "lock=safe&retry=notify&cap=60s&wait=50s";
        let path = format!("/purchase?product={product}&{waiting}");
        server.post_while(&path, release).await.assert_outcome("sold");
    }
}

/// Over TLS, with certificates on both sides, everything is sold at both nodes, and waiters are
/// woken. No node is asked in another way.
#[tokio::test]
#[ignore = "slow"]
async fn everything_works_over_tls() {
    let authority = Authority::new();
    let certificate = authority.sign("127.0.0.1");
    let cluster = TlsCluster::start(&authority, &certificate).await;
    let url = format!("redis+cluster://:{}@{}?tls", cluster.nodes.password, cluster.hosts);
    let server = Server::start(&[
        "--redis-url",
        &url,
        "--redis-tls-ca",
        &authority.ca(),
        "--redis-tls-cert",
        &certificate.cert,
        "--redis-tls-key",
        &certificate.key,
    ]);
    // These are at different nodes.
    for tag in ["a", "b"] {
        for Definition { name, .. } in redis_strategies() {
            let product = format!("{tag}:{name}");
            server.reset(&product, 9).await;
            let buy = format!("/purchase?product={product}&lock={name}");
            server.wait_for_sale(&buy).await;
        }
        server.reset(tag, 9).await;
        cluster.wakes_a_waiter(&server, tag).await;
    }
    for host in &cluster.nodes.hosts {
        until("no client but this test comes without TLS", async || {
            let clients: String = cluster.nodes.send(host, &["CLIENT", "LIST"]).await;
            clients.matches(&format!(" laddr={host} ")).count() == 1
        })
        .await;
    }
    // The control: the system does not trust our CA.
    let untrusting = Server::start(&["--redis-url", &url]);
    let reason = "signed by an unknown CA";
    untrusting.wait_for_reason("safe", reason).await;
}

/// Managed clusters name their nodes by address, and all nodes show a certificate for the name that
/// people put into the URL.
#[tokio::test]
#[ignore = "slow"]
async fn certificate_for_the_urls_host_is_accepted() {
    let authority = Authority::new();
    let certificate = authority.sign("localhost");
    let cluster = TlsCluster::start(&authority, &certificate).await;
    let start = |hosts: &str| {
        let url = format!("redis+cluster://:{}@{hosts}?tls", cluster.nodes.password);
        let files = ["--redis-tls-ca", &authority.ca(), "--redis-tls-cert", &certificate.cert];
        let url = ["--redis-url", &url];
        let key = ["--redis-tls-key", &certificate.key];
        Server::start(&[&url[..], &files, &key].concat())
    };
    let server = start(&cluster.hosts.replace("127.0.0.1", "localhost"));
    // These are at different nodes.
    for product in ["a", "b"] {
        server.reset(product, 9).await;
        server.wait_for_sale(&format!("/purchase?product={product}&lock=safe")).await;
    }
    // The control: the URL does not name the host that this certificate is for.
    start(&cluster.hosts).wait_for_reason("safe", "does not match the host").await;
}

/// A cluster in which no slots move, as a serverless one, need not know the command that follows
/// them.
#[tokio::test]
async fn cluster_without_the_asking_command_works() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().to_str().unwrap();
    let (node, _bus) =
        single_node_cluster(&["--dir", path, "--rename-command", "ASKING", ""]).await;
    let url = node.url.replace("redis://", "redis+cluster://");
    Server::start(&["--redis-url", &url]).wait_until_available("safe").await;
    // Only that of a Valkey 9 may have more databases.
    let other = format!("{url}/1");
    Server::start(&["--redis-url", &other]).wait_for_reason("safe", "use database 0").await;
}

/// The rights that deploy/redis-acl.txt names for a cluster, beside those for one Redis.
fn cluster_permissions() -> Vec<String> {
    let page = repository::read("deploy/redis-acl.txt");
    let (_, rest) = page.split_once("the user also needs").unwrap();
    let (named, _) = rest.split_once('.').unwrap();
    let named = named.split('`').filter_map(|word| word.strip_prefix('+'));
    named.map(str::to_owned).collect()
}

/// A user who may do what the document says, and no more, can use every strategy. If a right for
/// clusters is missing, it is said which.
#[tokio::test]
#[ignore = "slow"]
async fn documented_acl_is_sufficient() {
    let _cpu = reserve(Share::Core).await;
    let host = Server::start(&EMBED);
    let more = cluster_permissions();
    assert_eq!(more.len(), 3, "{more:?}");
    let nodes = Nodes::without_failover(&host).await;
    let send_to_all = async |line: &str| {
        let words: Vec<&str> = line.split(' ').collect();
        join_all(nodes.hosts.iter().map(|node| nodes.send::<()>(node, &words))).await;
    };
    for line in documented_acl() {
        send_to_all(&line).await;
    }
    send_to_all(&format!("ACL SETUSER shop +{}", more.join(" +"))).await;
    let url = format!("redis+cluster://shop:PASSWORD@{}", nodes.hosts.join(","));
    let arguments = ["--redis-url", &url, "--redis-prefix", "shop:"];
    let server = Server::start(&arguments);
    join_all(redis_strategies().map(|strategy| exercise_strategy(&server, strategy))).await;
    for node in &nodes.hosts {
        assert_eq!(acl_denials(nodes.send(node, &["ACL", "LOG"]).await), [], "{node}");
    }
    for permission in &more {
        send_to_all(&format!("ACL SETUSER shop -{permission}")).await;
        let restricted = Server::start(&arguments);
        let named = format!("'{permission}'");
        restricted.wait_for_reason("safe", &named).await;
        send_to_all(&format!("ACL SETUSER shop +{permission}")).await;
    }
}

/// A sale is confirmed by a replica of the node that has the product: while that one hangs, no
/// client is told of a sale there, and products of other nodes are sold.
#[tokio::test]
#[ignore = "slow"]
async fn sale_waits_for_the_owning_nodes_replica() {
    let host = Server::start(&EMBED);
    let nodes = Nodes::without_failover(&host).await;
    let acked = ["--redis-replicas-acked", "1", "--redis-ack-timeout", "1s"];
    let server = Server::start(&[&["--redis-url", &host.redis], &acked[..]].concat());
    // A lock, a script and a transaction.
    let strategies = ["safe", "atomic", "optimistic"];
    let buy = async |tag: &str, lock: &str| {
        server.post(&format!("/purchase?product={tag}:{lock}&lock={lock}")).await
    };
    let all_sell = async |tag: &str| {
        for lock in strategies {
            until(lock, async || buy(tag, lock).await.json["outcome"] == "sold").await;
        }
    };
    for tag in ["a", "c"] {
        for lock in strategies {
            server.reset(&format!("{tag}:{lock}"), 1_000).await;
        }
    }
    // The second one is at the node that tells of releases.
    for (tag, other) in [("a", "c"), ("c", "a")] {
        all_sell(tag).await;
        let (_, primary) = nodes.locate(tag).await;
        let replica = nodes.process(&nodes.replica(&primary).await).await;
        signal::kill(replica, Signal::SIGSTOP).unwrap();
        for lock in strategies {
            buy(tag, lock).await.assert_unavailable();
        }
        all_sell(other).await;
        signal::kill(replica, Signal::SIGCONT).unwrap();
        all_sell(tag).await;
        let audit = server.audit(&format!("{tag}:safe")).await;
        assert_eq!(audit["ok"], true, "{audit}");
    }
}

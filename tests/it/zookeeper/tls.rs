//! ZooKeeper over TLS, including the common certificate errors.

use std::{cell::RefCell, fs, net::SocketAddr, process::Stdio};

use tempfile::TempDir;
use tokio::{
    net::TcpStream,
    process::{Child, Command},
};

use crate::support::{
    binary::refused,
    certificates::{Authority, Signed, troubles_are_named},
    locklab_server::{Server, until},
    proxy::{Port, Proxy},
    standalone_redis::Own,
    timeouts::{MEDIUM_TIMEOUT, SHORT_TIMEOUT},
};

/// The server, and what its own list of libraries leaves out of those that speak TLS. With all of
/// the folder, Java would look through hundreds of them for each start.
const LIBRARIES: [&str; 5] = [
    "zookeeper",
    "netty-codec",
    "netty-resolver",
    "netty-transport-native-unix-common",
    "slf4j-simple",
];

/// A ZooKeeper that takes only clients with a certificate; killed when dropped.
struct Secured {
    _process: Child,
    _data: TempDir,
}

impl Secured {
    async fn start(authority: &Authority, shown: &Signed, address: SocketAddr) -> Self {
        let data = TempDir::new().unwrap();
        let path = |name: &str| data.path().join(name).display().to_string();
        let shown = [&shown.key, &shown.cert].map(|file| fs::read_to_string(file).unwrap());
        fs::write(path("shown.pem"), shown.concat()).unwrap();
        let config = format!(
            "tickTime=500\ndataDir={}\nadmin.enableServer=false\nsecureClientPort={}\n\
             secureClientPortAddress=127.0.0.1\n\
             serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n\
             ssl.keyStore.location={}\nssl.trustStore.location={}\nssl.clientAuth=need\n",
            data.path().display(),
            address.port(),
            path("shown.pem"),
            authority.ca()
        );
        fs::write(path("zoo.cfg"), config).unwrap();
        let libraries = LIBRARIES.map(|library| format!("/usr/share/java/{library}.jar"));
        let process = Command::new("java")
            .args(["-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"])
            .args(["-cp", &libraries.join(":")])
            .args(["org.apache.zookeeper.server.quorum.QuorumPeerMain", &path("zoo.cfg")])
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .unwrap();
        until("it listens", async || TcpStream::connect(address).await.is_ok()).await;
        Self { _process: process, _data: data }
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn zookeeper_with_tls() {
    let (ours, kept) = (Authority::new(), Port::take());
    let address = SocketAddr::from(([127, 0, 0, 1], kept.number()));
    let (good, client) = (ours.sign("127.0.0.1"), ours.sign("shop"));
    let _zookeeper = Secured::start(&ours, &good, address).await;
    let proxy = Proxy::start(&address.to_string()).await;
    let hosts = format!("tls://{}", proxy.address);
    let known = [
        ["--zookeeper-tls-ca", &ours.ca()],
        ["--zookeeper-tls-cert", &client.cert],
        ["--zookeeper-tls-key", &client.key],
        // A TLS error is reported once the session has expired.
        ["--zookeeper-session-timeout", MEDIUM_TIMEOUT],
        ["--zookeeper-hosts", &hosts],
    ];
    let server = Server::start(&known.concat());
    server.offers("zookeeper").await;
    // Any TLS server can fail the handshake, and Redis starts much faster than a JVM.
    let stand_in = RefCell::new(None);
    let show = async |signed: &Signed| {
        let mut target = address.to_string();
        if signed.cert != good.cert {
            let port = Port::take();
            target = format!("127.0.0.1:{}", port.number());
            let settings = [
                ["--tls-port", &port.number().to_string()],
                ["--tls-cert-file", &signed.cert],
                ["--tls-key-file", &signed.key],
                ["--tls-auth-clients", "no"],
            ];
            stand_in.replace(Some((Own::start(settings.as_flattened()), port)));
        }
        proxy.lead_to(&target);
        proxy.disconnect();
    };
    troubles_are_named(&server, "zookeeper", &ours, show).await;

    // Somebody may renew our certificate, and fail. It is needed for the next connection.
    let cert = fs::read(&client.cert).unwrap();
    fs::remove_file(&client.cert).unwrap();
    show(&good).await;
    server.says_against("zookeeper", &client.cert).await;
    fs::write(&client.cert, cert).unwrap();
    server.offers("zookeeper").await;

    let missing = ["--zookeeper-hosts", &hosts, "--zookeeper-tls-ca", "/nowhere.pem"];
    assert!(refused(&missing).contains("/nowhere.pem"));

    let flags = ["--zookeeper-tls-ca", &ours.ca(), "--zookeeper-hosts", &hosts];
    let stranger = Server::start(&[&flags[..], &["--zookeeper-timeout", SHORT_TIMEOUT]].concat());
    stranger.says_against("zookeeper", "requires a client certificate").await;
}

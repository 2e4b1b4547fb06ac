//! etcd over TLS, including the common certificate errors.

use std::{
    fs,
    net::SocketAddr,
    process::{Child, Command, Stdio},
};

use parking_lot::Mutex;
use tempfile::TempDir;

use crate::support::{
    certificates::{Authority, Signed, troubles_are_named},
    locklab_server::Server,
    proxy::{Port, Proxy, listen},
    timeouts::SHORT_TIMEOUT,
};

/// An etcd of one member that takes only clients with a certificate; killed when dropped.
struct Secured {
    process: Child,
    _data: TempDir,
    _peer: Port,
}

impl Secured {
    fn start(authority: &Authority, shown: &Signed, address: SocketAddr) -> Self {
        let (data, kept) = (TempDir::new().unwrap(), Port::take());
        let peer = format!("http://127.0.0.1:{}", kept.number());
        let client = format!("https://{address}");
        let process = Command::new("etcd")
            .args(["--data-dir", &data.path().display().to_string(), "--name", "secured"])
            .args(["--listen-client-urls", &client, "--advertise-client-urls", &client])
            .args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer])
            .args(["--initial-cluster", &format!("secured={peer}")])
            .args(["--cert-file", &shown.cert, "--key-file", &shown.key])
            .args(["--trusted-ca-file", &authority.ca(), "--client-cert-auth"])
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        Self { process, _data: data, _peer: kept }
    }
}

impl Drop for Secured {
    fn drop(&mut self) {
        self.process.kill().ok();
        self.process.wait().ok();
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn etcd_with_tls() {
    let ours = Authority::new();
    let (shown, client) = (ours.sign("localhost"), ours.sign("shop"));
    let copy = |signed: &Signed| {
        fs::copy(&signed.cert, &shown.cert).unwrap();
        fs::copy(&signed.key, &shown.key).unwrap();
    };
    copy(&ours.sign("127.0.0.1"));
    let kept = Port::take();
    let address = SocketAddr::from(([127, 0, 0, 1], kept.number()));
    let etcd = Mutex::new(Some(Secured::start(&ours, &shown, address)));
    let url = format!("https://{address}");
    let known = [
        ["--etcd-tls-ca", &ours.ca()],
        ["--etcd-tls-cert", &client.cert],
        ["--etcd-tls-key", &client.key],
        ["--etcd-endpoints", &url],
    ];
    let server = Server::start(&known.concat());
    server.offers("etcd").await;
    // Connections outlive the certificate that they were made with.
    let show = async |signed: &Signed| {
        copy(signed);
        drop(etcd.lock().take());
        *etcd.lock() = Some(Secured::start(&ours, &shown, address));
    };
    troubles_are_named(&server, "etcd", &ours, show).await;
    for (url, what) in [
        (url.clone(), "requires a client certificate"),
        (url.replace("https:", "http:"), "the server requires TLS"),
    ] {
        let flags = ["--etcd-tls-ca", &ours.ca(), "--etcd-endpoints", &url];
        let server = Server::start(&flags);
        server.says_against("etcd", what).await;
    }
}

/// A load balancer without a member behind it takes our connection, and nobody answers the greeting
/// of TLS. That is given up, and the next connection leads to a member.
#[tokio::test]
async fn unanswered_tls_handshake_times_out() {
    let (ours, kept) = (Authority::new(), Port::take());
    let (shown, client) = (ours.sign("127.0.0.1"), ours.sign("shop"));
    let address = SocketAddr::from(([127, 0, 0, 1], kept.number()));
    let _etcd = Secured::start(&ours, &shown, address);
    let nobody = listen().await;
    let balancer = Proxy::start(&nobody.local_addr().unwrap().to_string()).await;
    let url = format!("https://{}", balancer.address);
    let flags = [
        ["--etcd-tls-ca", &ours.ca()],
        ["--etcd-tls-cert", &client.cert],
        ["--etcd-tls-key", &client.key],
        ["--etcd-timeout", SHORT_TIMEOUT],
        ["--etcd-endpoints", &url],
    ];
    // It has tried to connect when it has started.
    let server = Server::start(&flags.concat());
    balancer.lead_to(&address.to_string());
    server.offers("etcd").await;
}

//! An externally managed etcd: authentication, an exceeded space quota, and endpoints of different
//! clusters.

use std::fs;

use etcd_client::{
    AlarmAction, AlarmOptions, AlarmType, Client, ConnectOptions, Permission, PermissionType,
    RoleRevokePermissionOptions,
};
use tempfile::NamedTempFile;
use tokio::time::{self, Duration, Instant};

use crate::support::{
    backends::Backends,
    etcd_server::Etcd,
    locklab_server::{Reply, Server},
    polling::until,
    redis_server::Redis,
};

const BUY: &str = "/purchase?product=p&lock=etcd&ttl=60s";
/// A purchase whose lease is renewed every four seconds.
const RENEWED_BUY: &str = "/purchase?product=p&lock=etcd&ttl=12s";
/// Each character of it means something in a URL.
const PASSWORD: &str = "p@ss:w/rd";

/// An etcd with a user who may do nothing, and a connection of its owner.
async fn with_users() -> (Backends, Client) {
    let backends =
        Backends { etcd: Etcd::start(1).await, ..Backends::redis_only(Redis::start().await) };
    let mut etcd = backends.etcd.connect().await;
    for (user, password, role) in [("root", "owner", "root"), ("shop", PASSWORD, "locks")] {
        etcd.role_add(role).await.unwrap();
        etcd.user_add(user, password, None).await.unwrap();
        etcd.user_grant_role(user, role).await.unwrap();
    }
    etcd.auth_enable().await.unwrap();
    let options = ConnectOptions::new().with_user("root", "owner").with_auto_token_refresh(true);
    let owner = Client::connect([backends.etcd.endpoints()], Some(options)).await.unwrap();
    (backends, owner)
}

fn server(backends: &Backends, user: &str, arguments: &[&str]) -> Server {
    let members = backends.etcd.endpoints().replace("http://", &format!("http://{user}"));
    backends.redis.server(&[&["--etcd-endpoints", &members], arguments].concat())
}

/// Waits for a reason, with which purchases are refused, too.
async fn wait_for_reason(server: &Server, words: &[&str]) {
    let is_reported = async || {
        let reason = server.unavailable_reason("etcd").await;
        words.iter().all(|words| reason.contains(words))
    };
    until(&format!("the reason says {words:?}"), is_reported).await;
    let reply =
        server.post("/purchase?lock=etcd").await.with_status(503).assert_outcome("unavailable");
    assert!(!reply.header("retry-after").is_empty());
    assert!(reply.text.contains(words[0]), "{}", reply.text);
}

/// Waits for the next renewal of a lease.
async fn until_renewed(server: &Server) {
    let renewals = async || server.lock_total("etcd", "renewals", "renewed").await;
    let before = renewals().await;
    until("the lease is renewed", async || renewals().await > before).await;
}

/// A client that names no user, or a wrong password, is told so, in the words of etcd; and is not
/// asked again and again for a password that is wrong.
#[tokio::test]
#[ignore = "slow"]
async fn authentication_failure_is_reported() {
    let (backends, _owner) = with_users().await;
    let anonymous = server(&backends, "", &[]);
    wait_for_reason(&anonymous, &["user name is empty", "http://user:password@host:port"]).await;
    assert_eq!(anonymous.get("/readyz").await.status, 200, "the stock is there");
    drop(anonymous);

    let before = backends.etcd.calls("Authenticate").await;
    let start = Instant::now();
    let wrong_password = server(&backends, "shop:hunter2@", &[]);
    wait_for_reason(&wrong_password, &["authentication failed, invalid user ID or password"]).await;
    time::sleep(Duration::from_secs(2)).await;
    let attempts = backends.etcd.calls("Authenticate").await - before;
    // The pauses between them grow. Without, there would be ten a second.
    let max = 2.0 + start.elapsed().as_secs_f64();
    assert!((1.0..=max).contains(&attempts), "{attempts} logins with a wrong password");
}

/// The permission that docs/servers.md names is enough, and less is not. Tokens that are revoked
/// cost nothing, and a new password is found in the file.
#[tokio::test]
#[ignore = "slow"]
async fn documented_permissions_are_minimal_and_sufficient() {
    let (backends, mut owner) = with_users().await;
    let file = NamedTempFile::new().unwrap();
    fs::write(file.path(), format!("shop:{PASSWORD}\n")).unwrap();
    let path = file.path().display().to_string();
    let server = server(&backends, "", &["--etcd-user-file", &path]);
    let grant = "etcdctl role grant-permission ROLE --prefix=true readwrite locklab/";
    wait_for_reason(&server, &["permission denied", grant]).await;
    let permit = async |owner: &mut Client, kind| {
        let permission = Permission::new(kind, "locklab/").with_prefix();
        owner.role_grant_permission("locks", permission).await.unwrap();
    };
    permit(&mut owner, PermissionType::Read).await;
    wait_for_reason(&server, &["permission denied", grant]).await;
    permit(&mut owner, PermissionType::Readwrite).await;
    server.wait_until_available("etcd").await;

    server.reset("p", 100).await;
    assert_eq!(server.post(BUY).await.outcome(), "sold");
    // One holds it until it has been renewed, one stands in the queue; then a reset takes it from a
    // holder.
    let holder = server.hold(RENEWED_BUY, "work").await;
    let waiter = server.begin(&format!("{BUY}&retry=notify&wait=60s"));
    server.wait_for_waiters("etcd", 1).await;
    until_renewed(&server).await;
    holder.resume().await.assert_outcome("sold");
    Reply::to(waiter).await.assert_outcome("sold");
    let holder = server.hold(BUY, "work").await;
    server.post(BUY).await.assert_outcome("busy");
    server.reset("p", 100).await;
    assert_eq!(server.post(BUY).await.outcome(), "sold", "a reset forgets the holder");
    holder.resume().await;

    for _ in 0..3 {
        // That ends every token of the user.
        owner.user_change_password("shop", PASSWORD).await.unwrap();
        server.post(BUY).await.assert_outcome("sold");
    }
    owner.user_change_password("shop", "another").await.unwrap();
    wait_for_reason(&server, &["authentication failed"]).await;
    fs::write(file.path(), "shop:another").unwrap();
    server.wait_for_sale(BUY).await;

    let options = RoleRevokePermissionOptions::new().with_prefix();
    owner.role_revoke_permission("locks", "locklab/", Some(options)).await.unwrap();
    wait_for_reason(&server, &["permission denied", grant]).await;
}

/// Without space, etcd grants no lease: no instance sells, and everybody is told what to do. A
/// client that holds the lock already finishes, and gives it back.
#[tokio::test]
#[ignore = "slow"]
async fn exceeded_space_quota_is_reported() {
    let backends =
        Backends { etcd: Etcd::start(1).await, ..Backends::redis_only(Redis::start().await) };
    let server = server(&backends, "", &[]);
    server.reset("p", 9).await;
    let mut etcd = backends.etcd.connect().await;
    let mut alarm = AlarmOptions::new();
    alarm.with_member(etcd.member_list().await.unwrap().members()[0].id());
    let holder = server.hold(RENEWED_BUY, "work").await;
    etcd.alarm(AlarmAction::Activate, AlarmType::Nospace, Some(alarm.clone())).await.unwrap();
    // Another product: a purchase that finds the lock taken requests no lease.
    server.post("/purchase?lock=etcd").await;
    wait_for_reason(&server, &["database space exceeded", "etcdctl alarm disarm"]).await;
    until_renewed(&server).await;
    holder.resume().await.assert_outcome("sold");
    until("it was given back", async || backends.etcd.keys("p").await.is_empty()).await;
    etcd.alarm(AlarmAction::Deactivate, AlarmType::Nospace, Some(alarm)).await.unwrap();
    server.wait_for_sale(BUY).await;
    server.wait_until_available("etcd").await;
}

/// Two etcds that know nothing of each other are named as if they were members of one cluster. Both
/// would grant the same lock, so nothing is sold.
#[tokio::test]
async fn endpoints_of_different_clusters_are_rejected() {
    let redis = Redis::start().await;
    let one = Etcd::pooled().await;
    let other = Etcd::pooled().await;
    let members = [one.endpoints(), other.endpoints()].join(",");
    let server = redis.server(&["--etcd-endpoints", &members]);
    wait_for_reason(&server, &["List only members of one cluster"]).await;
}

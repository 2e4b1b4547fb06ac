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
    backends::Farm,
    etcd_server::Etcd,
    locklab_server::{Reply, Server, until},
    redis_server::Redis,
};

const BUY: &str = "/purchase?product=p&lock=etcd&ttl=60s";
/// A purchase whose lease is renewed every four seconds.
const RENEWED_BUY: &str = "/purchase?product=p&lock=etcd&ttl=12s";
/// Each character of it means something in a URL.
const PASSWORD: &str = "p@ss:w/rd";

/// An etcd with a user who may do nothing, and a connection of its owner.
async fn with_users() -> (Farm, Client) {
    let farm = Farm { etcd: Etcd::start(1).await, ..Farm::bare(Redis::start().await) };
    let mut etcd = farm.etcd.connect().await;
    for (user, password, role) in [("root", "owner", "root"), ("shop", PASSWORD, "locks")] {
        etcd.role_add(role).await.unwrap();
        etcd.user_add(user, password, None).await.unwrap();
        etcd.user_grant_role(user, role).await.unwrap();
    }
    etcd.auth_enable().await.unwrap();
    let options = ConnectOptions::new().with_user("root", "owner").with_auto_token_refresh(true);
    let owner = Client::connect([farm.etcd.endpoints()], Some(options)).await.unwrap();
    (farm, owner)
}

fn server(farm: &Farm, user: &str, arguments: &[&str]) -> Server {
    let members = farm.etcd.endpoints().replace("http://", &format!("http://{user}"));
    farm.redis.server(&[&["--etcd-endpoints", &members], arguments].concat())
}

/// Waits for a reason, with which purchases are refused, too.
async fn until_said(server: &Server, words: &[&str]) {
    let is_said = async || {
        let reason = server.reason_against("etcd").await;
        words.iter().all(|words| reason.contains(words))
    };
    until(&format!("the reason says {words:?}"), is_said).await;
    let reply = server.post("/purchase?lock=etcd").await.with_status(503).ended("unavailable");
    assert!(!reply.header("retry-after").is_empty());
    assert!(reply.text.contains(words[0]), "{}", reply.text);
}

/// Waits for the next renewal of a lease.
async fn until_renewed(server: &Server) {
    let renewals = async || server.lock_total("etcd", "renewals", "renewed").await;
    let before = renewals().await;
    until("the lease is renewed", async || renewals().await > before).await;
}

/// Whoever names no user, or a wrong password, is told so, in the words of etcd; and is not asked
/// again and again for a password that is wrong.
#[tokio::test]
async fn authentication_failure_is_reported() {
    let (farm, _owner) = with_users().await;
    let nobody = server(&farm, "", &[]);
    until_said(&nobody, &["user name is empty", "http://user:password@host:port"]).await;
    assert_eq!(nobody.get("/readyz").await.status, 200, "the stock is there");
    drop(nobody);

    let (before, began) = (farm.etcd.calls("Authenticate").await, Instant::now());
    let mistaken = server(&farm, "shop:hunter2@", &[]);
    until_said(&mistaken, &["authentication failed, invalid user ID or password"]).await;
    time::sleep(Duration::from_secs(2)).await;
    let tried = farm.etcd.calls("Authenticate").await - before;
    // The pauses between them grow. Without, there would be ten a second.
    let most = 2.0 + began.elapsed().as_secs_f64();
    assert!((1.0..=most).contains(&tried), "{tried} logins with a wrong password");
}

/// The permission that docs/servers.md names is enough, and less is not. Tokens that are revoked
/// cost nothing, and a new password is found in the file.
#[tokio::test]
#[ignore = "slow"]
async fn documented_permissions_are_minimal_and_sufficient() {
    let (farm, mut owner) = with_users().await;
    let file = NamedTempFile::new().unwrap();
    fs::write(file.path(), format!("shop:{PASSWORD}\n")).unwrap();
    let path = file.path().display().to_string();
    let server = server(&farm, "", &["--etcd-user-file", &path]);
    let grant = "etcdctl role grant-permission ROLE --prefix=true readwrite locklab/";
    until_said(&server, &["permission denied", grant]).await;
    let permit = async |owner: &mut Client, kind| {
        let permission = Permission::new(kind, "locklab/").with_prefix();
        owner.role_grant_permission("locks", permission).await.unwrap();
    };
    permit(&mut owner, PermissionType::Read).await;
    until_said(&server, &["permission denied", grant]).await;
    permit(&mut owner, PermissionType::Readwrite).await;
    server.offers("etcd").await;

    server.reset("p", 100).await;
    assert_eq!(server.post(BUY).await.outcome(), "sold");
    // One holds it until it has been renewed, one stands in the queue; then a reset takes it from a
    // holder.
    let holder = server.hold(RENEWED_BUY, "work").await;
    let waiter = server.begin(&format!("{BUY}&retry=notify&wait=60s"));
    server.has_waiters("etcd", 1).await;
    until_renewed(&server).await;
    holder.resume().await.ended("sold");
    Reply::to(waiter).await.ended("sold");
    let holder = server.hold(BUY, "work").await;
    server.post(BUY).await.ended("busy");
    server.reset("p", 100).await;
    assert_eq!(server.post(BUY).await.outcome(), "sold", "a reset forgets the holder");
    holder.resume().await;

    for _ in 0..3 {
        // That ends every token of the user.
        owner.user_change_password("shop", PASSWORD).await.unwrap();
        server.post(BUY).await.ended("sold");
    }
    owner.user_change_password("shop", "another").await.unwrap();
    until_said(&server, &["authentication failed"]).await;
    fs::write(file.path(), "shop:another").unwrap();
    server.sells(BUY).await;

    let options = RoleRevokePermissionOptions::new().with_prefix();
    owner.role_revoke_permission("locks", "locklab/", Some(options)).await.unwrap();
    until_said(&server, &["permission denied", grant]).await;
}

/// Without space, etcd grants no lease: nobody sells, and everybody is told what to do. Whoever
/// holds the lock already finishes, and gives it back.
#[tokio::test]
#[ignore = "slow"]
async fn exceeded_space_quota_is_reported() {
    let farm = Farm { etcd: Etcd::start(1).await, ..Farm::bare(Redis::start().await) };
    let server = server(&farm, "", &[]);
    server.reset("p", 9).await;
    let mut etcd = farm.etcd.connect().await;
    let mut alarm = AlarmOptions::new();
    alarm.with_member(etcd.member_list().await.unwrap().members()[0].id());
    let holder = server.hold(RENEWED_BUY, "work").await;
    etcd.alarm(AlarmAction::Activate, AlarmType::Nospace, Some(alarm.clone())).await.unwrap();
    // Another product: a purchase that finds the lock taken requests no lease.
    server.post("/purchase?lock=etcd").await;
    until_said(&server, &["database space exceeded", "etcdctl alarm disarm"]).await;
    until_renewed(&server).await;
    holder.resume().await.ended("sold");
    until("it was given back", async || farm.etcd.keys("p").await.is_empty()).await;
    etcd.alarm(AlarmAction::Deactivate, AlarmType::Nospace, Some(alarm)).await.unwrap();
    server.sells(BUY).await;
    server.offers("etcd").await;
}

/// Two etcds that know nothing of each other are named as if they were members of one cluster. Both
/// would grant the same lock, so nobody is sold anything.
#[tokio::test]
async fn endpoints_of_different_clusters_are_rejected() {
    let (redis, one, other) = (Redis::start().await, Etcd::lent().await, Etcd::lent().await);
    let members = [one.endpoints(), other.endpoints()].join(",");
    let server = redis.server(&["--etcd-endpoints", &members]);
    until_said(&server, &["List only members of one cluster"]).await;
}

//! An embedded etcd cluster of one or more members.

use std::io;

use etcd_client::{AlarmAction, AlarmOptions, AlarmType, Client, ConnectOptions, Permission};
use futures_util::future::{join_all, try_join_all};
use tokio::time;

use super::{
    Embedded, EmbeddedError, PROBE_TIMEOUT, StopMode, folder, free_address, on_free_ports,
    programs, random_token,
};

const PROGRAM: &str = "etcd";
/// The name of the user of an embedded cluster, and of the role with its rights.
const USER: &str = "locklab";

const MISSING: &str = "etcd is not installed. Install it (Debian, Ubuntu: apt-get install \
    etcd-server; macOS: brew install etcd)";

/// Starts a cluster of `members` members on free loopback ports, in temporary folders, and waits
/// until every member answers.
///
/// # Errors
/// etcd is not installed, or did not start.
pub async fn start(members: usize) -> Result<Vec<Embedded>, EmbeddedError> {
    if !programs::is_installed(PROGRAM) {
        return Err(EmbeddedError::NotInstalled(MISSING));
    }
    on_free_ports(|| start_once(members)).await
}

async fn start_once(members: usize) -> Result<Vec<Embedded>, EmbeddedError> {
    // The names of the members contain a random token, so that no other cluster has them.
    let token = random_token();
    let mut addresses = Vec::with_capacity(members);
    for member in 0..members {
        let name = format!("{token}-{member}");
        addresses.push((name, free_address(PROGRAM)?, free_address(PROGRAM)?));
    }
    let cluster: Vec<String> =
        addresses.iter().map(|(name, _, peer)| format!("{name}=http://{peer}")).collect();
    let cluster = cluster.join(",");
    let spawned = addresses.iter().map(|(name, address, peer)| {
        let cluster = cluster.clone();
        let token = token.as_str();
        async move {
            let folder = folder(PROGRAM)?;
            let data = folder.path().join("data").display().to_string();
            let client = format!("http://{address}");
            let peer = format!("http://{peer}");
            let arguments = [
                ["--name", name],
                ["--data-dir", &data],
                ["--listen-client-urls", &client],
                ["--advertise-client-urls", &client],
                ["--listen-peer-urls", &peer],
                ["--initial-advertise-peer-urls", &peer],
                ["--initial-cluster", &cluster],
                ["--initial-cluster-token", token],
                // The passwords are random, so they need no slow hash.
                ["--bcrypt-cost", "4"],
                // Every purchase leaves two obsolete revisions. By default, they stay until the
                // quota is exhausted.
                ["--auto-compaction-retention", "1m"],
            ];
            let command = [PROGRAM].into_iter().chain(arguments.into_iter().flatten());
            let command: Vec<_> = command.map(str::to_owned).collect();
            // By default, it logs each request that takes longer than 100 ms. On a busy machine,
            // these can be most of them, for as long as it runs.
            let variables = [("ETCD_LOG_LEVEL", "error".to_owned())];
            Embedded::spawn(variables, PROGRAM, *address, client, StopMode::Kill, folder, &command)
                .await
        }
    });
    let spawned = try_join_all(spawned).await?;
    // Waits for all members, even if one fails: dropping the others would end them too early to say
    // why.
    let wait_until_ready = spawned.into_iter().zip(&addresses).map(|(member, (name, ..))| {
        let member = member.with_version(programs::version(PROGRAM));
        member.wait_until_ready(async move |member| is_own_server(member, name).await)
    });
    join_all(wait_until_ready).await.into_iter().collect()
}

/// Requires a login from clients of the cluster, because other users of this machine can reach its
/// ports. Returns the `user:password` of a user who may do what locks need, and nothing else.
///
/// # Errors
/// The cluster rejected a command, or did not respond.
pub async fn close(members: &[Embedded]) -> Result<String, EmbeddedError> {
    let password = random_token();
    let owner = random_token();
    let close = async {
        let urls: Vec<String> = members.iter().map(Embedded::url).collect();
        let mut client = Client::connect(urls, None).await?;
        for (user, password) in [("root", owner.as_str()), (USER, password.as_str())] {
            client.role_add(user).await?;
            client.user_add(user, password, None).await?;
            client.user_grant_role(user, user).await?;
        }
        let locks = Permission::read_write("locklab/").with_prefix();
        client.role_grant_permission(USER, locks).await?;
        client.auth_enable().await
    };
    let closed: Result<_, etcd_client::Error> = close.await;
    closed.map_err(|error| EmbeddedError::Start {
        program: PROGRAM,
        source: io::Error::other(error),
    })?;
    for member in members {
        member.root_password.get_or_init(|| owner.clone());
    }
    Ok(format!("{USER}:{password}"))
}

/// Connects to a member, as `root` if authentication is enabled: since etcd 3.5.28, `Status` and
/// `Alarm` require it.
async fn admin(member: &Embedded) -> Result<Client, etcd_client::Error> {
    let login = |password| ConnectOptions::new().with_user("root", password);
    Client::connect([member.url()], member.root_password.get().map(login)).await
}

/// Raises the alarm that a member raises when its space is used up, or clears it. While it is
/// raised, the cluster accepts no new data.
///
/// # Errors
/// The member rejected the command, or did not respond.
pub async fn alarm(member: &Embedded, is_raised: bool) -> io::Result<()> {
    let action = if is_raised { AlarmAction::Activate } else { AlarmAction::Deactivate };
    let alarm = async {
        let mut client = admin(member).await?;
        // A number that is no member's: only this function ends an alarm that it has raised.
        let mut options = AlarmOptions::new();
        options.with_member(1);
        client.alarm(action, AlarmType::Nospace, Some(options)).await
    };
    alarm.await.map(drop).map_err(io::Error::other)
}

/// Whether a member is the leader of its cluster.
pub async fn leads(member: &Embedded) -> bool {
    // The login needs a quorum, so it is under the timeout too.
    let status = time::timeout(PROBE_TIMEOUT, async { admin(member).await?.status().await }).await;
    status.is_ok_and(|status| {
        status.is_ok_and(|status| {
            status.header().is_some_and(|header| header.member_id() == status.leader())
        })
    })
}

/// Whether the member that answers is the one that was started: another program may have taken its
/// port. A member that answers a read knows a leader.
async fn is_own_server(member: &Embedded, name: &str) -> bool {
    let options = ConnectOptions::new().with_connect_timeout(PROBE_TIMEOUT);
    let Ok(mut client) = Client::connect([member.url()], Some(options)).await else { return false };
    let has_leader = client.get("locklab/", None).await.is_ok();
    let members = client.member_list().await;
    has_leader
        && members.is_ok_and(|list| list.members().iter().any(|member| member.name() == name))
}

//! An embedded ZooKeeper ensemble of one or more servers.

use std::net::SocketAddr;

use futures_util::future::{join_all, try_join_all};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time,
};

use zookeeper_client::{Acl, Client, Permission};

use super::{
    Embedded, EmbeddedError, PROBE_TIMEOUT, StopMode, folder, free_address, on_free_ports,
    programs::parse_version, random_token, zookeeper_installation::Installation,
};

const PROGRAM: &str = "java";
/// The class of the server.
const CLASS: &str = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
/// ZooKeeper's unit of time, in ms. A session lasts for at least 2 of them.
const TICK_TIME: u32 = 500;
/// The longest session, in ms, as with ZooKeeper's default tick. The shorter tick would lower it.
const SESSION_TIMEOUT_MAX: u32 = 40_000;
/// The settings of Logback, the logger in Apache's release. Without them, it logs every request.
const LOGBACK: &str = r#"<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%level %logger - %message%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
"#;

const MISSING: &str = "ZooKeeper is not installed. Install it (Debian, Ubuntu: apt-get install \
    zookeeper default-jre-headless; macOS: brew install zookeeper; elsewhere: install Java, and add \
    bin/ of Apache's binary release to PATH)";

/// Starts an ensemble of `servers` servers on free loopback ports, in temporary folders, and waits
/// until every one serves. A single server starts faster, because it has no leader to elect.
///
/// # Errors
/// ZooKeeper or Java is not installed, or a server did not start.
pub async fn start(servers: usize) -> Result<Vec<Embedded>, EmbeddedError> {
    let installation = Installation::find().ok_or(EmbeddedError::NotInstalled(MISSING))?;
    on_free_ports(|| start_once(&installation, servers)).await
}

async fn start_once(
    installation: &Installation,
    servers: usize,
) -> Result<Vec<Embedded>, EmbeddedError> {
    let addresses = (0..servers).map(|_| free_address(PROGRAM)).collect::<Result<Vec<_>, _>>()?;
    let mut peers = String::new();
    if servers > 1 {
        for id in 1..=servers {
            // One port for data, and one for the election of a leader.
            let peer = free_address(PROGRAM)?;
            let election = free_address(PROGRAM)?;
            peers += &format!("server.{id}={peer}:{}\n", election.port());
        }
    }
    let spawn =
        addresses.iter().zip(1..).map(|(address, id)| spawn(installation, *address, id, &peers));
    let spawned = try_join_all(spawn).await?;
    // Waits for all servers, even if one fails: dropping the others would end them too early to say
    // why.
    let serving = spawned.into_iter().map(|server| async move {
        let server = server.wait_until_ready(is_own_server).await?;
        let status = time::timeout(PROBE_TIMEOUT, four_letter_command(&server, "srvr")).await;
        let version = status.ok().and_then(|status| parse_version(&status.ok()?));
        Ok(server.with_version(version))
    });
    join_all(serving).await.into_iter().collect()
}

/// A text as a file of Java properties has it, which is in Latin-1.
fn escaped(text: &str) -> String {
    let units = text.encode_utf16().map(|unit| match u8::try_from(unit) {
        Ok(plain @ b' '..=b'~') if plain != b'\\' => char::from(plain).to_string(),
        _ => format!("\\u{unit:04x}"),
    });
    units.collect()
}

/// Starts one server of the ensemble. `peers` lists the addresses of all.
async fn spawn(
    installation: &Installation,
    address: SocketAddr,
    id: usize,
    peers: &str,
) -> Result<Embedded, EmbeddedError> {
    let folder = folder(PROGRAM)?;
    let data = folder.path().join("data");
    let config = folder.path().join("zoo.cfg");
    let logback = folder.path().join("logback.xml");
    let port = address.port();
    // All clients come from the same address, for which ZooKeeper would allow only 60 connections.
    // The limits for starting and for following the leader are long, because the machine may be
    // busy. Old logs are all that purchases leave behind, and are deleted every hour.
    let lines = format!(
        "tickTime={TICK_TIME}\n\
         maxSessionTimeout={SESSION_TIMEOUT_MAX}\n\
         initLimit=60\n\
         syncLimit=10\n\
         dataDir={}\n\
         clientPort={port}\n\
         clientPortAddress={}\n\
         maxClientCnxns=0\n\
         autopurge.purgeInterval=1\n\
         autopurge.snapRetainCount=3\n\
         admin.enableServer=false\n\
         4lw.commands.whitelist=conf,mntr,srvr,wchs\n\
         {peers}",
        escaped(&data.display().to_string()),
        address.ip()
    );
    let failed = |source| EmbeddedError::Start { program: PROGRAM, source };
    std::fs::create_dir(&data).map_err(failed)?;
    std::fs::write(data.join("myid"), id.to_string()).map_err(failed)?;
    std::fs::write(&config, lines).map_err(failed)?;
    std::fs::write(&logback, LOGBACK).map_err(failed)?;
    let command = [
        installation.java.as_str(),
        "-Xmx64m",
        // These options save memory and make the start faster, for a server with little to do.
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
        &format!("-Dlogback.configurationFile={}", logback.display()),
        "-cp",
        &installation.class_path,
        CLASS,
        &config.display().to_string(),
    ];
    let command = command.map(str::to_owned);
    let url = format!("zookeeper://{address}");
    Embedded::spawn([], PROGRAM, address, url, StopMode::Kill, folder, &command).await
}

/// Lets only a user with a password change the ensemble, because other users of this machine can
/// reach its ports. They can still connect, and see who wants which lock. Returns `user:password`.
///
/// # Errors
/// The ensemble rejected a command, or did not respond.
pub async fn close(servers: &[Embedded]) -> Result<String, EmbeddedError> {
    let login = format!("locklab:{}", random_token());
    let hosts: Vec<String> = servers.iter().map(|server| server.address.to_string()).collect();
    let close = async {
        let client = Client::connector().with_auth("digest", login.as_bytes());
        let client = client.connect(&hosts.join(",")).await?;
        for node in ["/zookeeper/quota", "/zookeeper", "/"] {
            client.set_acl(node, &[Acl::new_const(Permission::ALL, "auth", "")], None).await?;
        }
        Ok(())
    };
    let closed: Result<_, zookeeper_client::Error> = close.await;
    closed.map_err(|error| EmbeddedError::Start {
        program: PROGRAM,
        source: std::io::Error::other(error),
    })?;
    Ok(login)
}

/// Whether the server that answers is the one that was started: another program may have taken its
/// port. Only the right server has its data in our folder.
async fn is_own_server(server: &Embedded) -> bool {
    let data = server.folder.path().join("data").display().to_string();
    four_letter_command(server, "conf").await.is_ok_and(|reply| reply.contains(&data))
}

/// Whether a server is the leader of its ensemble.
pub async fn leads(server: &Embedded) -> bool {
    four_letter_command(server, "srvr").await.is_ok_and(|reply| reply.contains("Mode: leader"))
}

/// Whether one of these servers leads, and all the others are in sync with it.
pub async fn are_in_sync(servers: &[&Embedded]) -> bool {
    let replies = servers.iter().map(|server| four_letter_command(server, "mntr"));
    let Ok(replies) = try_join_all(replies).await else { return false };
    // A server that has just resumed may still report its old state.
    let followers = replies.iter().filter(|it| it.contains("zk_server_state\tfollower\n")).count();
    let synced = format!("zk_synced_followers\t{followers}\n");
    followers + 1 == servers.len() && replies.iter().any(|it| it.contains(&synced))
}

/// Sends a four-letter command to a server, and gives the answer.
async fn four_letter_command(server: &Embedded, command: &str) -> std::io::Result<String> {
    let mut socket = TcpStream::connect(server.address).await?;
    socket.write_all(command.as_bytes()).await?;
    let mut reply = String::new();
    socket.read_to_string(&mut reply).await?;
    Ok(reply)
}

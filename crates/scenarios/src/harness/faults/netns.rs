//! A network namespace for one server, connected to the host by a veth pair.
//!
//! An unnamed namespace exists as long as it contains a process: here, the server with its reaper,
//! and a shell. Both exit with this process, even after `kill -9`: the shell waits for EOF on a
//! pipe that this process holds. The namespace and its devices therefore never leak.

use std::{io, net::Ipv4Addr, process::Stdio};

use tokio::{
    io::{AsyncBufReadExt, BufReader},
    process::{Child, Command},
    time::{self, Duration},
};

use locklab_embedded::clean_env;

/// The first of the addresses that RFC 2544 reserves for testing networks.
const BASE_ADDRESS: u32 = u32::from_be_bytes([198, 18, 0, 0]);
/// The number of /30 subnets in that range. In each, the second address is the host's, and the
/// third is the server's.
const NETWORKS: u32 = 1 << 15;
/// How long one command may take.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(5);
/// The name of the device in the namespace.
const PEER_DEVICE: &str = "node";

/// A namespace with one address, which only this machine can reach.
#[derive(Debug)]
pub struct Namespace {
    /// The shell that keeps the namespace alive. It is killed on drop.
    anchor: Child,
    /// The address of the server in the namespace.
    pub address: Ipv4Addr,
}

impl Namespace {
    /// Creates a namespace and connects it. This needs root.
    pub async fn open() -> io::Result<Self> {
        let mut anchor = Command::from(clean_env::command("unshare"))
            .args(["--net", "sh", "-c", "echo; read -r _"])
            // Ctrl-C in a terminal only reaches this process, which ends the shell later.
            .process_group(0)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .map_err(|error| with_program("unshare", &error))?;
        let stdout = anchor.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
        let mut line = String::new();
        let mut stdout = BufReader::new(stdout);
        if time::timeout(COMMAND_TIMEOUT, stdout.read_line(&mut line)).await?? == 0 {
            let output = time::timeout(COMMAND_TIMEOUT, anchor.wait_with_output()).await??;
            let stderr = String::from_utf8_lossy(&output.stderr);
            let reason = match stderr.trim() {
                "" => output.status.to_string(),
                text if text.contains("not permitted") => {
                    format!("{text}. It requires root, with CAP_SYS_ADMIN")
                }
                text => text.to_owned(),
            };
            return Err(io::Error::other(format!("cannot create a network namespace: {reason}")));
        }
        let pid = anchor.id().ok_or(io::ErrorKind::NotFound)?.to_string();
        // Device names are unique, so the name reserves the subnet.
        let mut network = rand::random_range(0..NETWORKS);
        let device = loop {
            let device = format!("locklab{network}");
            let pair = ["link", "add", &device, "type", "veth", "peer", "name", PEER_DEVICE];
            match run("ip", &[&pair[..], &["netns", &pid]].concat()).await {
                Ok(()) => break device,
                Err(error) if error.to_string().contains("exists") => {
                    network = (network + 1) % NETWORKS;
                }
                Err(error) => return Err(error),
            }
        };
        let first = BASE_ADDRESS + 4 * network;
        let host_address = Ipv4Addr::from(first + 1);
        let address = Ipv4Addr::from(first + 2);
        let namespace = Self { anchor, address };
        run("ip", &["address", "add", &format!("{host_address}/30"), "dev", &device]).await?;
        run("ip", &["link", "set", "dev", &device, "up"]).await?;
        namespace.ip(&["address", "add", &format!("{address}/30"), "dev", PEER_DEVICE]).await?;
        namespace.ip(&["link", "set", "dev", "lo", "up"]).await?;
        namespace.connect(true).await?;
        Ok(namespace)
    }

    /// Takes the device in the namespace up or down. While it is down, everything that is sent in
    /// either direction is lost, and connections hang.
    pub async fn connect(&self, up: bool) -> io::Result<()> {
        let state = if up { "up" } else { "down" };
        self.ip(&["link", "set", "dev", PEER_DEVICE, state]).await
    }

    /// The command prefix that runs a program in the namespace.
    pub fn through(&self) -> Vec<String> {
        // If the shell has ended, this is 0, which no process has: then the command fails.
        let pid = self.anchor.id().unwrap_or_default();
        vec!["nsenter".to_owned(), format!("--net=/proc/{pid}/ns/net")]
    }

    async fn ip(&self, arguments: &[&str]) -> io::Result<()> {
        let through = self.through();
        let enter = through.get(1).map_or("", String::as_str);
        run("nsenter", &[&[enter, "ip"], arguments].concat()).await
    }
}

/// Runs a program, whose output only matters if it fails.
async fn run(program: &str, arguments: &[&str]) -> io::Result<()> {
    // A clean environment keeps the output in English, for callers that match on it.
    let mut command = Command::from(clean_env::command(program));
    command.args(arguments).stdin(Stdio::null()).kill_on_drop(true);
    let output = time::timeout(COMMAND_TIMEOUT, command.output()).await?;
    let output = output.map_err(|error| with_program(program, &error))?;
    if output.status.success() {
        return Ok(());
    }
    let stderr = String::from_utf8_lossy(&output.stderr);
    Err(io::Error::other(format!("{program} {}: {}", arguments.join(" "), stderr.trim())))
}

fn with_program(program: &str, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{program}: {error}"))
}

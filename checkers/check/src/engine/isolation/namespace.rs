//! Creates the namespaces, and sets up their loopback interface.

use std::{
    collections::BTreeSet,
    fs,
    io::{self, Read},
};

use nix::{
    libc,
    mount::{MsFlags, mount},
    sched::{CloneFlags, unshare},
    unistd::{getegid, geteuid},
};
use socket2::{Domain, Protocol, Socket, Type};

use super::failure::Failure;

/// With this, Ubuntu lets a process create a user namespace, but grants it nothing there.
const APPARMOR: &str = "/proc/sys/kernel/apparmor_restrict_unprivileged_userns";
const CONTAINER_ADVICE: &str = "A container needs the capabilities SYS_ADMIN and NET_ADMIN";
const CAP_NET_ADMIN: u64 = 1 << 12;
/// The index of the first interface of a new namespace.
const LOOPBACK: u32 = 1;

/// Gives the process its own mounts. A user who is not root gets the right to do so from a user
/// namespace, and keeps the same ids in it.
pub(super) fn enter_mount() -> Result<(), Failure> {
    let user = geteuid();
    let group = getegid();
    let denied = |error| {
        Failure::Unavailable(format!(
            "the system does not allow a new namespace ({error}). {CONTAINER_ADVICE}"
        ))
    };
    if user.is_root() && !has_net_admin() {
        // Found out first, because a network without its loopback interface cannot be left again.
        return Err(Failure::Unavailable(format!(
            "root may not set up a network. {CONTAINER_ADVICE}"
        )));
    } else if user.is_root() {
        unshare(CloneFlags::CLONE_NEWNS).map_err(denied)?;
    } else if fs::read_to_string(APPARMOR).is_ok_and(|it| it.trim() == "1") {
        return Err(Failure::Unavailable(
            "AppArmor restricts user namespaces. To allow them, run `sudo sysctl \
             kernel.apparmor_restrict_unprivileged_userns=0`"
                .to_owned(),
        ));
    } else {
        unshare(CloneFlags::CLONE_NEWUSER | CloneFlags::CLONE_NEWNS).map_err(denied)?;
        fs::write("/proc/self/setgroups", "deny")
            .and_then(|()| fs::write("/proc/self/uid_map", format!("{user} {user} 1")))
            .and_then(|()| fs::write("/proc/self/gid_map", format!("{group} {group} 1")))
            .map_err(|error| Failure::Incomplete(format!("cannot keep the user's id: {error}")))?;
    }
    // Otherwise, what is mounted here would also show outside.
    let flags = MsFlags::MS_REC | MsFlags::MS_SLAVE;
    mount(None::<&str>, "/", None::<&str>, flags, None::<&str>).map_err(denied)
}

/// True if that is unknown.
fn has_net_admin() -> bool {
    locklab_proc::capabilities().is_none_or(|mask| mask & CAP_NET_ADMIN != 0)
}

/// Moves this thread, and those that it starts, into an empty network. There, the kernel assigns
/// none of the `outside_ports`, so that no server of Locklab's is taken for a service of the user's.
pub(super) fn enter_network(outside_ports: &BTreeSet<u16>) -> io::Result<()> {
    unshare(CloneFlags::CLONE_NEWNET)?;
    let ports = Vec::from_iter(outside_ports.iter().map(u16::to_string)).join(",");
    // A container may have made the file read-only.
    fs::write("/proc/sys/net/ipv4/ip_local_reserved_ports", ports).ok();
    let protocol = Protocol::from(libc::NETLINK_ROUTE);
    let socket = Socket::new(Domain::from(libc::AF_NETLINK), Type::RAW, Some(protocol))?;
    let up = libc::IFF_UP as u32;
    // `ip link set lo up`: an `ifinfomsg`.
    request(&socket, libc::RTM_NEWLINK, 0, &[0, LOOPBACK, up, up].map(u32::to_ne_bytes).concat())?;
    // `ip route add local default dev lo`: an `rtmsg` and its interface. Every address then refuses
    // with a packet, which tells what a command tried to reach.
    let route = [
        &[libc::AF_INET as u8, 0, 0, 0][..],
        &[libc::RT_TABLE_LOCAL, libc::RTPROT_BOOT, libc::RT_SCOPE_HOST, libc::RTN_LOCAL],
        &[0; 4],
        &8_u16.to_ne_bytes(),
        &libc::RTA_OIF.to_ne_bytes(),
        &LOOPBACK.to_ne_bytes(),
    ];
    request(&socket, libc::RTM_NEWROUTE, libc::NLM_F_CREATE, &route.concat()).ok();
    Ok(())
}

/// Sends one netlink message, and waits for its acknowledgement.
fn request(mut socket: &Socket, kind: u16, flags: i32, body: &[u8]) -> io::Result<()> {
    const HEADER: usize = 16;
    let length = (HEADER + body.len()) as u32;
    let flags = (libc::NLM_F_REQUEST | libc::NLM_F_ACK | flags) as u16;
    let header = [&length.to_ne_bytes()[..], &kind.to_ne_bytes(), &flags.to_ne_bytes(), &[0; 8]];
    socket.send(&[&header.concat(), body].concat())?;
    let mut reply = [0; 256];
    let length = socket.read(&mut reply)?;
    let code = reply[..length].get(HEADER..).and_then(<[u8]>::first_chunk);
    match i32::from_ne_bytes(*code.ok_or(io::ErrorKind::UnexpectedEof)?) {
        0 => Ok(()),
        code => Err(io::Error::from_raw_os_error(-code)),
    }
}

//! Reads process and machine statistics from Linux's `/proc`.

use std::{collections::HashSet, time::Duration};

use nix::{sys::signal::Signal, unistd::Pid};
use procfs::{
    CpuInfo, Current, Meminfo,
    process::{FDTarget, Process},
    sys::kernel::random,
    ticks_per_second,
};

/// The processor time that a process and its child processes have used so far. Children that have
/// ended count if the process has waited for them.
#[must_use]
pub fn cpu(pid: Pid) -> Option<Duration> {
    let stat = Process::new(pid.as_raw()).and_then(|process| process.stat()).ok()?;
    let tick = Duration::from_secs(1) / u32::try_from(ticks_per_second()).ok()?;
    let waited_for = u64::try_from(stat.cutime + stat.cstime).ok()?;
    let own = tick * u32::try_from(stat.utime + stat.stime + waited_for).ok()?;
    Some(own + children(pid).into_iter().filter_map(cpu).sum::<Duration>())
}

/// The child processes that are running.
#[must_use]
pub fn children(pid: Pid) -> Vec<Pid> {
    let main = Process::new(pid.as_raw()).and_then(|process| process.task_main_thread());
    let children = main.and_then(|main| main.children()).unwrap_or_default();
    children.into_iter().filter_map(|pid| i32::try_from(pid).ok()).map(Pid::from_raw).collect()
}

/// How much memory a process occupies (resident), in bytes.
#[must_use]
pub fn memory(pid: Pid) -> Option<u64> {
    let status = Process::new(pid.as_raw()).and_then(|process| process.status()).ok()?;
    Some(status.vmrss? << 10)
}

/// How many files a process has open. Each connection is one.
#[must_use]
pub fn files(pid: Pid) -> Option<usize> {
    Process::new(pid.as_raw()).and_then(|process| process.fd_count()).ok()
}

/// The port at the other end of each TCP connection that a process has over IPv4.
#[must_use]
pub fn peers(pid: Pid) -> Option<Vec<u16>> {
    let process = Process::new(pid.as_raw()).ok()?;
    let sockets = process.fd().ok()?.filter_map(|file| match file.ok()?.target {
        FDTarget::Socket(inode) => Some(inode),
        _ => None,
    });
    let sockets: HashSet<u64> = sockets.collect();
    // This lists the connections of all processes.
    let connections = process.tcp().ok()?.into_iter().filter(|it| sockets.contains(&it.inode));
    Some(connections.map(|it| it.remote_address.port()).collect())
}

/// Whether a signal has stopped every thread of a process.
#[must_use]
pub fn is_stopped(pid: Pid) -> bool {
    // Each thread stops when it is its turn to run. Until then, it still has something to do.
    let threads = Process::new(pid.as_raw()).and_then(|process| process.tasks());
    threads.is_ok_and(|mut threads| {
        threads.all(|thread| thread.and_then(|it| it.stat()).is_ok_and(|stat| stat.state == 'T'))
    })
}

/// Whether this process was told to ignore a signal, for example by `nohup`.
#[must_use]
pub fn ignores(signal: Signal) -> bool {
    let status = Process::myself().and_then(|process| process.status());
    status.is_ok_and(|status| status.sigign & (1 << (signal as u32 - 1)) != 0)
}

/// The model of the processor.
#[must_use]
pub fn processor() -> Option<String> {
    CpuInfo::current().ok()?.model_name(0).map(str::to_owned)
}

/// How much memory the machine has, in MiB.
#[must_use]
pub fn memory_mib() -> Option<u64> {
    Some(Meminfo::current().ok()?.mem_total >> 20)
}

/// An id that the machine gets anew at each start.
#[must_use]
pub fn boot_id() -> Option<String> {
    random::boot_id().ok()
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, TcpListener, TcpStream};

    use super::*;

    #[test]
    fn a_process_has_memory_files_and_connections() {
        let own_pid = Pid::this();
        let missing_pid = Pid::from_raw(i32::MAX);
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let client = TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let port = client.peer_addr().unwrap().port();
        assert!(peers(own_pid).unwrap().contains(&port));
        assert!(memory(own_pid).unwrap() > 1 << 20 && files(own_pid).unwrap() > 2);
        assert!(
            (memory(missing_pid), files(missing_pid), peers(missing_pid)) == (None, None, None)
        );
    }

    #[test]
    fn a_machine_has_memory_and_was_started() {
        assert!(memory_mib().unwrap() > 100);
        assert_eq!(boot_id().unwrap().len(), 36);
    }
}

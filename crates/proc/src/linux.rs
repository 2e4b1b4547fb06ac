//! Reads process and machine statistics from Linux's `/proc`.

use std::{
    collections::{HashMap, HashSet},
    io,
    path::PathBuf,
    time::Duration,
};

use nix::{libc, sys::signal::Signal, unistd::Pid};
use procfs::{
    CpuInfo, Current, CurrentSI, KernelStats, LockType, Meminfo,
    net::TcpState,
    process::{FDTarget, Process},
    sys::kernel::random,
    ticks_per_second,
};

use crate::{CpuTicks, RunQueue, RunQueues, TcpSocket};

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

/// The scheduler's statistics of a process and of its descendants.
#[must_use]
pub fn run_queues(pid: Pid) -> RunQueues {
    let mut all = HashMap::new();
    let mut processes = vec![pid.as_raw()];
    while let Some(process) = processes.pop() {
        for task in Process::new(process).and_then(|it| it.tasks()).into_iter().flatten().flatten()
        {
            processes.extend(task.children().into_iter().flatten().flat_map(i32::try_from));
            let Ok(stat) = task.schedstat() else { continue };
            let wait = Duration::from_nanos(stat.run_delay);
            let is_descendant = process != pid.as_raw();
            all.insert(task.tid, RunQueue { wait, turns: stat.pcount, is_descendant });
        }
    }
    RunQueues(all)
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

/// The port at the other end of each TCP connection that a process has.
#[must_use]
pub fn peers(pid: Pid) -> Option<Vec<u16>> {
    let inodes = socket_inodes(pid)?;
    let own = tcp_sockets(pid).into_iter().filter(|it| inodes.contains(&it.inode));
    Some(own.map(|it| it.remote_port).collect())
}

/// The inodes of the sockets that a process has open.
#[must_use]
pub fn socket_inodes(pid: Pid) -> Option<HashSet<u64>> {
    let files = Process::new(pid.as_raw()).and_then(|process| process.fd()).ok()?;
    let inodes = files.filter_map(|file| match file.ok()?.target {
        FDTarget::Socket(inode) => Some(inode),
        _ => None,
    });
    Some(inodes.collect())
}

/// The TCP sockets of all processes in the network namespace of this one.
#[must_use]
pub fn tcp_sockets(pid: Pid) -> Vec<TcpSocket> {
    let Ok(process) = Process::new(pid.as_raw()) else { return Vec::new() };
    let entries = [process.tcp(), process.tcp6()].into_iter().flatten().flatten();
    let sockets = entries.map(|entry| TcpSocket {
        local_port: entry.local_address.port(),
        remote_port: entry.remote_address.port(),
        is_listening: entry.state == TcpState::Listen,
        inode: entry.inode,
    });
    sockets.collect()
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
    status.is_ok_and(|status| contains(status.sigign, signal))
}

/// Whether a process has a handler for a signal.
#[must_use]
pub fn handles(pid: Pid, signal: Signal) -> bool {
    let status = Process::new(pid.as_raw()).and_then(|process| process.status());
    status.is_ok_and(|status| contains(status.sigcgt, signal))
}

fn contains(mask: u64, signal: Signal) -> bool {
    mask & (1 << (signal as u32 - 1)) != 0
}

/// The effective capabilities of this process, as a bit mask.
#[must_use]
pub fn capabilities() -> Option<u64> {
    Some(Process::myself().and_then(|process| process.status()).ok()?.capeff)
}

/// The mount points that this process sees.
///
/// # Errors
/// The kernel's table cannot be read.
pub fn mount_points() -> io::Result<Vec<PathBuf>> {
    let mounts = procfs::mounts().map_err(io::Error::other)?;
    // `procfs` decodes every escape but that of a space.
    Ok(mounts.iter().map(|mount| mount.fs_file.replace("\\040", " ").into()).collect())
}

/// The device and the inode of each file that has an `flock`.
#[must_use]
pub fn flocked_files() -> HashSet<(u64, u64)> {
    let locks = procfs::locks().into_iter().flatten().filter(|it| it.lock_type == LockType::FLock);
    locks.map(|it| (libc::makedev(it.devmaj, it.devmin), it.inode)).collect()
}

/// The ticks of all cores since the machine started.
#[must_use]
pub fn cpu_ticks() -> Option<CpuTicks> {
    let time = KernelStats::current().ok()?.total;
    // The time of guests is part of `user` and `nice`.
    let optional = [time.iowait, time.irq, time.softirq, time.steal].into_iter().flatten();
    let total = time.user + time.nice + time.system + time.idle + optional.sum::<u64>();
    Some(CpuTicks { idle: time.idle, total })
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

/// How much memory new programs can use without swapping, in bytes.
#[must_use]
pub fn available_memory() -> Option<u64> {
    Meminfo::current().ok()?.mem_available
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
        assert!(available_memory().unwrap() > 1 << 20);
        assert_eq!(boot_id().unwrap().len(), 36);
    }

    /// `procfs` rejects a whole file if it lacks a field, and the checkers would then go on without
    /// its values.
    #[test]
    fn the_tables_of_this_kernel_are_read() {
        let CpuTicks { idle, total } = cpu_ticks().unwrap();
        assert!(idle < total);
        assert!(run_queues(Pid::this()).0[&Pid::this().as_raw()].turns > 0);
        assert!(capabilities().is_some());
        // The standard library reports stack overflows from this signal.
        assert!(handles(Pid::this(), Signal::SIGSEGV) && !handles(Pid::this(), Signal::SIGKILL));
        assert!(mount_points().unwrap().contains(&PathBuf::from("/proc")));
    }
}

//! One deadline for every wait on a child process. Killing the child ends each wait for its exit,
//! its pipes and its sockets, so the test that started it fails and the other tests continue.

use std::{
    io::{self, Write},
    sync::Once,
    thread,
    time::Duration,
};

use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use procfs::{
    Current, Uptime,
    process::{Process, all_processes},
};

/// Far longer than any test takes: this is no assertion on speed.
const LIFETIME_MAX: Duration = Duration::from_secs(600);

/// Starts the thread that kills overdue children, once.
pub fn enforce() {
    static STARTED: Once = Once::new();
    STARTED.call_once(|| {
        thread::spawn(|| {
            loop {
                thread::sleep(Duration::from_secs(10));
                for child in children_older_than(LIFETIME_MAX) {
                    kill(&child);
                }
            }
        });
    });
}

/// Embedded servers are left out: tests share them, and each has a process group of its own.
fn children_older_than(age: Duration) -> Vec<Process> {
    let own = Process::myself().unwrap().stat().unwrap();
    let started_by = Uptime::current().unwrap().uptime_duration().saturating_sub(age);
    let started_by = started_by.as_secs() * procfs::ticks_per_second();
    let is_overdue = |process: &Process| {
        process.stat().is_ok_and(|stat| {
            let is_child = stat.ppid == own.pid && stat.pgrp == own.pgrp && stat.state != 'Z';
            is_child && stat.starttime <= started_by
        })
    };
    all_processes().unwrap().flatten().filter(is_overdue).collect()
}

fn kill(child: &Process) {
    let command = child.cmdline().unwrap_or_default().join(" ");
    // `eprintln!` would be captured for the test that happened to start this thread.
    writeln!(io::stderr(), "killed after {LIFETIME_MAX:?}: {command}").ok();
    signal::kill(Pid::from_raw(child.pid), Signal::SIGKILL).ok();
}

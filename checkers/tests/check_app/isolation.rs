//! `--isolate`, against listeners of the test's own.

use std::{
    fs::{self, Permissions},
    io::ErrorKind,
    net::TcpListener,
    os::unix::{fs::PermissionsExt, net::UnixListener, process::CommandExt},
};

use nix::unistd::{User, geteuid};

use crate::support::{
    binary::locklab,
    check_app_command::{check_app, run, shell},
    temp_project::TempProject,
};

/// Tries a port and a socket, says which of them it reached, and fails.
const PROBE: &str = "
import socket, sys
for family, address in (socket.AF_INET, ('127.0.0.1', int(sys.argv[1]))), (socket.AF_UNIX, sys.argv[2]):
    print(family.name, 'refused' if socket.socket(family).connect_ex(address) else 'reached')
sys.exit(1)";

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn commands_reach_only_the_ports_that_are_allowed() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    fs::set_permissions(folder, Permissions::from_mode(0o777)).unwrap();
    fs::write(folder.join("probe.py"), PROBE).unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let port = listener.local_addr().unwrap().port();
    let _socket = UnixListener::bind(folder.join("real")).unwrap();
    fs::set_permissions(folder.join("real"), Permissions::from_mode(0o777)).unwrap();
    let arguments = |flags: &str| format!("{flags} --setup 'python3 probe.py {port} real' -- true");

    let mut commands = vec![check_app(&arguments("--isolate"))];
    if geteuid().is_root() {
        // That user may be unable to read the folder of the build.
        fs::copy(locklab(), folder.join("locklab")).unwrap();
        let user = User::from_name("nobody").unwrap().unwrap();
        let mut command = shell(&format!("exec ./locklab check-app {}", arguments("--isolate")));
        command.uid(user.uid.as_raw()).gid(user.gid.as_raw()).env("PATH", "/usr/bin:/bin");
        commands.push(command);
    }
    for mut command in commands {
        command.current_dir(folder);
        let (code, output) = run(command).await;
        assert!(code == 2 && output.contains("AF_INET refused AF_UNIX refused"), "{output}");
        assert!(output.contains(&format!("refused a connection to 127.0.0.1:{port}.")), "{output}");
        assert_eq!(listener.accept().unwrap_err().kind(), ErrorKind::WouldBlock);
    }
    for (flags, expected) in [
        (format!("--isolate --allow-port {port}"), "AF_INET reached AF_UNIX refused"),
        (String::new(), "AF_INET reached AF_UNIX reached"),
    ] {
        let mut command = check_app(&arguments(&flags));
        command.current_dir(folder);
        let (_, output) = run(command).await;
        assert!(output.contains(expected), "{flags}: {output}");
        listener.accept().unwrap();
    }
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn a_single_command_gets_the_isolation_that_its_file_requires() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let project = TempProject::new(&[("probe.py", PROBE)]);
    let _socket = UnixListener::bind(project.path().join("real")).unwrap();
    let closed = "AF_INET refused AF_UNIX refused";
    let allowed = "AF_INET reached AF_UNIX refused";
    let open = "AF_INET reached AF_UNIX reached";
    for (start, flags, expected) in [
        (&b"isolate = true"[..], "", allowed),
        (b"isolate = true", "--no-isolate", open),
        (b"", "", open),
        (b"", "--isolate", closed),
        (b"unknown = 1\nstrict = 1\nserve = 'a\nisolate = true", "", allowed),
        (b"# caf\xe9\nisolate = true", "", allowed),
        (b"serve = '''a\nisolate\xc2\xa0= true", "", allowed),
        (b"[operations.a]\nrun = 'a'\nisolate = true", "", allowed),
        (b"unknown = 1\n# isolate = true\nisolate = false", "", open),
    ] {
        let file = [start, format!("\nallow-ports = [\n{port},\n]").as_bytes()].concat();
        fs::write(project.path().join("locklab.toml"), file).unwrap();
        let flags = format!("{flags} --db redis --setup 'python3 probe.py {port} real' -- true");
        let (_, output) = project.check(&flags).await;
        assert!(output.contains(expected), "{} {flags}: {output}", start.escape_ascii());
    }
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn unavailable_isolation_runs_nothing_and_replaces_the_junit_file() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("races.xml"), "an earlier pass").unwrap();
    // The limit applies only inside the new user namespace.
    let mut command = shell(
        "unshare --map-root-user sh -c 'echo 0 >/proc/sys/user/max_mnt_namespaces && \
         exec locklab check-app --isolate --junit races.xml --setup \"touch ran\" -- true'",
    );
    command.current_dir(&folder);
    let (code, output) = run(command).await;
    assert!(code == 2 && output.contains("pass --no-isolate"), "{output}");
    let junit = fs::read_to_string(folder.path().join("races.xml")).unwrap();
    assert!(junit.contains("<error") && junit.contains("cannot isolate"), "{junit}");
    assert!(!folder.path().join("ran").exists());
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn no_hint_lifts_isolation_for_a_command_that_has_not_logged_in() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let login = "psql -Xqc SELECT";
    let connection = format!("{login} -h 127.0.0.1 -p {port}");
    // To Locklab, any refused datagram is the lookup of a host name.
    let lookup = format!("bash -c \"echo >/dev/udp/127.0.0.1/{port}\"; false");
    for (command, flag) in [(connection, "--allow-port"), (lookup, "--no-isolate")] {
        for (flags, has_hint) in [
            (format!("--setup '{command}'"), false),
            (format!("--setup '{login}' --serve '{command}'"), false),
            (format!("--setup '{login}; {command}'"), true),
        ] {
            let (code, output) = run(check_app(&format!("--isolate {flags} -- true"))).await;
            assert!(code == 2 && output.contains(". Point "), "{output}");
            assert_eq!([flag, " real "].map(|it| output.contains(it)), [has_hint; 2], "{output}");
        }
    }
}

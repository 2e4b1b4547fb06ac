//! What happens where the system denies isolation.

use std::{
    fs::File,
    io::{Read, Write},
};

use nix::pty::openpty;

use crate::support::{binary, check_app_command::run, temp_project::TempProject};

const FILE: &str = "setup = 'touch ran; false'\n[operations.a]\nrun = 'true'";

/// Runs Locklab as the root of a container that lacks these capabilities.
fn without(capabilities: &str) -> String {
    format!("unshare --map-root-user setpriv --bounding-set {capabilities} locklab check-app")
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn either_missing_capability_gives_the_warning_that_names_both() {
    let project = TempProject::new(&[("locklab.toml", FILE)]);
    for capability in ["-sys_admin", "-net_admin"] {
        let (_, output) = run(project.shell(&without(capability))).await;
        assert!(output.contains("warning: Your commands are not isolated"), "{output}");
        assert!(output.contains("SYS_ADMIN and NET_ADMIN"), "{output}");
    }
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn a_person_at_a_terminal_is_asked_first_but_ci_is_not() {
    for (ci, answer, is_asked, goes_on) in
        [("", "\n", true, false), ("", "y\n", true, true), ("true", "n\n", false, true)]
    {
        let project = TempProject::new(&[("locklab.toml", FILE)]);
        let pty = openpty(None, None).unwrap();
        let mut terminal = File::from(pty.master);
        terminal.write_all(answer.as_bytes()).unwrap();
        let mut command = project.shell(&format!("{}; echo end >&2", without("-net_admin")));
        command.env("CI", ci).stdin(pty.slave.try_clone().unwrap()).stderr(pty.slave);
        binary::output(command).await;
        let mut screen = String::new();
        while !screen.ends_with("end\r\n") {
            let mut bytes = [0; 4096];
            let length = terminal.read(&mut bytes).unwrap();
            screen += &binary::text(&bytes[..length]);
        }
        assert_eq!(screen.contains("Run it anyway?"), is_asked, "{screen}");
        assert_eq!(!screen.contains("no command was run"), goes_on, "{screen}");
        assert!(goes_on || !project.path().join("ran").exists());
    }
}

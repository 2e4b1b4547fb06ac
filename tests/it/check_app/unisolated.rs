//! What happens where the system denies isolation.

use crate::support::{check_app_command::run, temp_project::TempProject};

const FILE: &str = "setup = 'touch ran; false'\n[operations.a]\nrun = 'true'";

/// Runs Locklab as the root of a container that lacks these capabilities.
fn without(capabilities: &str) -> String {
    format!("unshare --map-root-user setpriv --bounding-set {capabilities} locklab check-app")
}

#[tokio::test]
#[ignore = "slow"]
async fn either_missing_capability_gives_the_warning_that_names_both() {
    let project = TempProject::new(&[("locklab.toml", FILE)]);
    for capability in ["-sys_admin", "-net_admin"] {
        let (_, output) = run(project.shell(&without(capability))).await;
        assert!(output.contains("warning: Your commands are not isolated"), "{output}");
        assert!(output.contains("SYS_ADMIN and NET_ADMIN"), "{output}");
    }
}

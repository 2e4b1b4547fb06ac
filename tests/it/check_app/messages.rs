//! Errors name their real cause, and warnings appear only where they apply.

use crate::support::temp_project::TempProject;

#[tokio::test]
#[ignore = "slow"]
async fn a_stall_is_mentioned_only_after_a_missed_time_limit() {
    let stall = "kill -STOP $PPID; sleep 2; kill -CONT $PPID; sleep 1";
    let project = TempProject::new(&[]);
    let (_, output) = project.check(&format!("--setup '{stall}; exit 1' -- true")).await;
    assert!(output.contains("setup command failed") && !output.contains("stalled"), "{output}");
    let flags =
        format!("--patience 3s --setup 'psql -Xc \"\"' --serve '{stall}; sleep 60' -- true");
    let (_, output) = project.check(&flags).await;
    assert!(output.contains("did not listen") && output.contains("Locklab stalled"), "{output}");
}

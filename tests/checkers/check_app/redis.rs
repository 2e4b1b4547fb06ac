//! Redis as a data store.

use crate::support::check_app_command::{run, shell};

async fn without_password(flags: &str) -> (i32, String) {
    let check = format!("locklab check-app {flags} --record --budget 2 -- ../post.sh /buy");
    run(shell(&format!("cd redis && NO_PASSWORD=1 {check}"))).await
}

#[cfg(target_os = "linux")]
#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn an_isolated_client_needs_no_password() {
    let (code, output) = without_password("--isolate --details").await;
    assert!(code == 1 && output.contains("stock") && !output.contains("PostgreSQL"), "{output}");
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn another_client_is_told_where_the_password_is() {
    let (code, output) = without_password("--no-isolate").await;
    assert!(code == 2 && output.contains("REDIS_PASSWORD"), "{output}");
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn allow_cache_covers_a_lost_update_beside_sql() {
    let check = "locklab check-app --allow cache --record -- ../post.sh /score/assessment";
    let (code, output) = run(shell(&format!("cd verdicts && {check}"))).await;
    assert!(code == 0 && output.contains("No failure"), "{output}");
}

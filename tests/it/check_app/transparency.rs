//! Locklab's proxies, undo log and restores do not change what correct code does.

use crate::support::temp_project::{COUNTER, TempProject};

#[tokio::test]
#[ignore = "slow"]
async fn the_reset_of_a_pool_is_no_step() {
    let operation = "[operations.add]\nrun = '''psql -Xq -v ON_ERROR_STOP=1 -c 'UPDATE counters SET n = n + 1' \
        -c 'SELECT pg_advisory_unlock_all(); CLOSE ALL; UNLISTEN *; RESET ALL;' \
        -c 'ROLLBACK; RESET ALL; CLOSE ALL; SELECT pg_advisory_unlock_all(); DISCARD TEMP' '''";
    let project = TempProject::new(&[("locklab.toml", &format!("{COUNTER}{operation}"))]);
    project.assert_passes("--strict").await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_reset_that_releases_a_lock_is_a_step() {
    let script = r"SELECT pg_advisory_lock(1);
        SELECT n FROM counters \gset
        SELECT pg_advisory_unlock_all() \; CLOSE ALL \; RESET ALL;
        UPDATE counters SET n = :n + 1;";
    let file = format!("{COUNTER}[operations.add]\nrun = 'psql -Xqf add.sql'");
    let project = TempProject::new(&[("locklab.toml", &file), ("add.sql", script)]);
    let (code, output) = project.check("--details").await;
    assert!(code == 1 && output.contains("pg_advisory_unlock_all"), "{output}");
}

//! The image is built from the current sources, whatever its build cache holds.

use std::{
    fs::{self, File},
    process::Command,
    time::UNIX_EPOCH,
};

use crate::support::repository::read;

/// Cargo reuses an artifact that is newer than its inputs, and a checkout can be older than the
/// cache.
#[test]
fn every_build_input_is_touched() {
    let dockerfile = read("Dockerfile");
    let mut commands = dockerfile.lines().filter(|line| !line.starts_with('#'));
    let touch = commands.find(|line| line.contains("touch")).unwrap().trim_end_matches('\\');
    let checkout = tempfile::tempdir().unwrap();
    let inputs = ["src/lib.rs", "crates/shop/src/lib.rs", "build.rs", "docs/images/race.png"];
    let inputs = inputs.map(|path| checkout.path().join(path));
    for path in &inputs {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        File::create(path).unwrap().set_modified(UNIX_EPOCH).unwrap();
    }
    let status = Command::new("sh").args(["-c", touch]).current_dir(&checkout).status().unwrap();
    assert!(status.success());
    for path in &inputs {
        assert_ne!(fs::metadata(path).unwrap().modified().unwrap(), UNIX_EPOCH, "{path:?}");
    }
}

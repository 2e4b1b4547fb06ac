//! Finds ZooKeeper and a Java for it: Apache's binary release, Homebrew's package or Debian's.

use std::{
    fs,
    path::{Path, PathBuf},
};

use super::{clean_env, programs};

/// ZooKeeper's start script, as Apache and Homebrew name it. It only shows where the libraries
/// are: run itself, it would read the settings of the user's own server.
const LAUNCHERS: [&str; 2] = ["zkServer.sh", "zkServer"];
/// The folders of the libraries in those two packages, beside the folder of the script.
const LIBRARY_FOLDERS: [&str; 2] = ["lib", "libexec/lib"];
/// Debian's server, which names its own dependencies, and a logger that writes to standard error.
const DEBIAN_JARS: [&str; 2] =
    ["/usr/share/java/zookeeper.jar", "/usr/share/java/slf4j-simple.jar"];
/// Homebrew keeps its Java out of `PATH`. This leads there from its own folder in `PATH`.
const HOMEBREW_JAVA: &str = "../opt/openjdk/bin";

/// What starts a ZooKeeper.
pub(super) struct Installation {
    pub(super) java: String,
    pub(super) class_path: String,
}

impl Installation {
    /// The first ZooKeeper in `PATH`, or else Debian's.
    pub(super) fn find() -> Option<Self> {
        let path = clean_env::search_path();
        let mut launchers = path.iter().flat_map(|folder| LAUNCHERS.map(|name| folder.join(name)));
        let class_path = match launchers.find_map(|launcher| library_folder(&launcher)) {
            Some(folder) => folder.join("*").display().to_string(),
            None if DEBIAN_JARS.iter().all(|jar| Path::new(jar).exists()) => DEBIAN_JARS.join(":"),
            None => return None,
        };
        let fallbacks = path.iter().map(|folder| folder.join(HOMEBREW_JAVA)).collect();
        let java = programs::search(&["java"], fallbacks).next()?.path;
        Some(Self { java, class_path })
    }
}

/// The folder with the libraries of the package that a start script belongs to.
fn library_folder(launcher: &Path) -> Option<PathBuf> {
    let launcher = launcher.canonicalize().ok()?;
    let package = launcher.parent()?.parent()?;
    LIBRARY_FOLDERS.into_iter().map(|folder| package.join(folder)).find(|folder| {
        let files = fs::read_dir(folder).into_iter().flatten().flatten();
        files.map(|file| file.path()).any(|file| is_zookeeper_jar(&file))
    })
}

fn is_zookeeper_jar(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "jar")
        && file.file_name().is_some_and(|name| name.to_string_lossy().starts_with("zookeeper"))
}

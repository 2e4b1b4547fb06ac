//! The hooks with which Python, Ruby, PHP and Node write their stacks on a signal. They are loaded
//! through the environment, so the user's project stays unchanged.

use std::{
    fs::{self, DirBuilder, File, Permissions},
    io::{self, Read},
    os::unix::fs::{DirBuilderExt, PermissionsExt},
    path::{Path, PathBuf},
};

use nix::{
    sys::signal::{Signal, kill},
    unistd::Pid,
};
use tempfile::NamedTempFile;

use crate::app::{
    model::stack::{HOOK_FOLDER, StackDump},
    testbed::{environment, temp_folder::TempFolder},
};

/// A process without a hook ignores it, and servers leave it alone.
const SIGNAL: Signal = Signal::SIGURG;
const DUMP_MAX: u64 = 1 << 20;
const FILES: [(&str, &str); 7] = [
    ("stacks.cjs", include_str!("hooks/stacks.cjs")),
    ("sitecustomize.py", include_str!("hooks/sitecustomize.py")),
    ("stacks.rb", include_str!("hooks/stacks.rb")),
    ("stacks.php", include_str!("hooks/stacks.php")),
    ("prepend.php", include_str!("hooks/prepend.php")),
    ("router.php", include_str!("hooks/router.php")),
    ("bin/php", include_str!("hooks/php.sh")),
];

/// Tells the jobs apart, so that tracing slows down only the commands of one.
#[derive(Clone, Copy)]
pub(crate) struct TraceId(u64);

impl TraceId {
    pub(super) fn random() -> Self {
        Self(rand::random())
    }

    fn file_name(self) -> String {
        format!("trace-{:016x}", self.0)
    }
}

/// Dropping it removes its files.
pub(crate) struct Hooks {
    folder: TempFolder,
    /// What loads them into a command.
    variables: Vec<(String, String)>,
}

impl Hooks {
    pub(super) fn install() -> io::Result<Self> {
        let folder = tempfile::Builder::new()
            .prefix(HOOK_FOLDER)
            .permissions(Permissions::from_mode(0o700))
            .tempdir()
            .and_then(TempFolder::new)?;
        let root = fs::canonicalize(folder.path())?;
        // The variables have no way to quote a separator.
        let is_plain =
            |path: &&str| !path.contains(|it: char| it.is_whitespace() || ":\"$\\".contains(it));
        let path = root.to_str().filter(is_plain).ok_or_else(|| {
            io::Error::other("the path of the temporary folder has a space or a special character")
        })?;
        DirBuilder::new().mode(0o700).create(root.join("stacks"))?;
        fs::create_dir(root.join("bin"))?;
        let ini = format!(
            "locklab.auto_prepend_file = ${{auto_prepend_file}}\nauto_prepend_file = \"{path}/prepend.php\"\n"
        );
        // A command may switch to another user, and must still start.
        let publish =
            |name: &str| fs::set_permissions(root.join(name), Permissions::from_mode(0o755));
        for (name, text) in FILES.into_iter().chain([("locklab.ini", ini.as_str())]) {
            fs::write(root.join(name), text)?;
            publish(name)?;
        }
        ["bin", "."].into_iter().try_for_each(publish)?;
        Ok(Self { variables: variables(path), folder })
    }

    pub(super) fn variables(&self, id: TraceId) -> Vec<(String, String)> {
        let file = self.stacks_folder().join(id.file_name()).to_string_lossy().into_owned();
        self.variables.iter().cloned().chain([("LOCKLAB_TRACE_FILE".to_owned(), file)]).collect()
    }

    /// Node's hook follows asynchronous calls, which is slow, only until this file is dropped.
    pub(crate) fn start_tracing(&self, id: TraceId) -> io::Result<NamedTempFile> {
        let name = id.file_name();
        tempfile::Builder::new().prefix(&name).rand_bytes(0).tempfile_in(self.stacks_folder())
    }

    fn stacks_folder(&self) -> PathBuf {
        self.folder.path().join("stacks")
    }

    /// Whether a process may have one of the runtimes that the variables are for, also as a library.
    pub(crate) fn applies_to(process: i32) -> bool {
        let Ok(maps) = fs::read_to_string(format!("/proc/{process}/maps")) else { return true };
        ["node", "php", "py", "ruby"].iter().any(|runtime| maps.contains(runtime))
    }

    /// Whether a process is an interpreter in which a hook should answer.
    pub(crate) fn can_sample(process: i32) -> bool {
        let program = fs::read_link(format!("/proc/{process}/exe")).unwrap_or_default();
        let name = program.file_name().unwrap_or_default().to_string_lossy();
        ["node", "php", "python", "ruby"].iter().any(|runtime| name.starts_with(runtime))
    }

    /// Whether the process has a handler for the signal.
    pub(crate) fn is_handled(process: Pid) -> bool {
        locklab_proc::handles(process, SIGNAL)
    }

    pub(crate) fn request_dump(process: Pid) {
        // An error means that it has exited.
        kill(process, SIGNAL).ok();
    }

    /// What the process has written since the last call.
    pub(crate) fn take_dump(&self, process: Pid) -> Option<StackDump> {
        let path = self.stacks_folder().join(process.to_string());
        let mut bytes = Vec::new();
        let length = File::open(&path).ok()?.take(DUMP_MAX).read_to_end(&mut bytes).ok()?;
        fs::remove_file(path).ok()?;
        // A part of the stacks may lack the one that matters.
        ((length as u64) < DUMP_MAX).then(|| StackDump::parse(&String::from_utf8_lossy(&bytes)))
    }
}

/// Each keeps the user's own value.
fn variables(folder: &str) -> Vec<(String, String)> {
    let joined = |parts: [&str; 2], separator: &str| {
        Some(Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(separator))
    };
    let variables = [
        environment::extended("PYTHONPATH", |own| joined([folder, own.unwrap_or_default()], ":")),
        environment::extended("RUBYOPT", |own| {
            joined([&format!("-r{folder}/stacks.rb"), own.unwrap_or_default()], " ")
        }),
        // An empty entry stands for PHP's default folder.
        environment::extended("PHP_INI_SCAN_DIR", |own| {
            own.map_or_else(|| Some(format!(":{folder}")), |own| joined([own, folder], ":"))
        }),
        environment::extended("PATH", |own| {
            let has_php =
                |own: &&str| own.split(':').any(|entry| Path::new(entry).join("php").is_file());
            Some(format!("{folder}/bin:{}", own.filter(has_php)?))
        }),
        // Node's default of 10 frames often ends within the ORM.
        environment::extended("NODE_OPTIONS", |own| {
            joined(
                [
                    &format!("--stack-trace-limit=30 --require {folder}/stacks.cjs"),
                    own.unwrap_or_default(),
                ],
                " ",
            )
        }),
    ];
    variables.into_iter().flatten().collect()
}

//! A copy of what the setup stored, from which further testbeds start.

use std::{
    ffi::OsStr,
    fs::{self, DirBuilder, File},
    io::{self, BufReader, BufWriter, Read, Write},
    os::unix::fs::DirBuilderExt,
    path::{Path, PathBuf},
};

use sha2::{Digest, Sha256};

use crate::{
    app::{
        project::settings::Project,
        testbed::{
            database::{
                backup::Backup,
                server::{self, Server},
            },
            environment::{self, Environment},
            redis_dump::RedisDump,
            temp_folder::TempFolder,
        },
    },
    engine::inconclusive::{Fallible, Inconclusive, inconclusive},
};

const DATABASE: &str = "database";
const REDIS: &str = "redis.json";
const FUNCTIONS: &str = "functions";

pub(crate) struct Seed {
    /// Has the data of the embedded database, if there is one.
    folder: PathBuf,
    /// That of the databases on the user's server. Its error matters only once it is needed.
    backup: Result<Backup, String>,
    pub(super) redis: RedisContents,
    /// Whether an earlier check made it.
    pub is_reused: bool,
    _temporary: Option<TempFolder>,
}

#[derive(Default)]
pub(super) struct RedisContents {
    pub keys: RedisDump,
    /// The reply of `FUNCTION DUMP`.
    pub functions: Option<Vec<u8>>,
}

impl RedisContents {
    fn write(&self, folder: &Path) -> io::Result<()> {
        let mut file = BufWriter::new(File::create(folder.join(REDIS))?);
        serde_json::to_writer(&mut file, &self.keys)?;
        file.flush()?;
        self.functions.iter().try_for_each(|dump| fs::write(folder.join(FUNCTIONS), dump))
    }

    fn read(folder: &Path) -> io::Result<Self> {
        let keys = serde_json::from_reader(BufReader::new(File::open(folder.join(REDIS))?))?;
        Ok(Self { keys, functions: fs::read(folder.join(FUNCTIONS)).ok() })
    }
}

/// Where a project's seed is kept between checks.
pub(crate) struct SeedCache {
    /// The project's folder in the user's cache.
    home: PathBuf,
    /// The digest of everything that the seed depends on.
    key: String,
}

impl Seed {
    pub(super) fn without_server(redis: RedisContents) -> Self {
        Self {
            folder: PathBuf::new(),
            backup: Err("the seed is that of another server".to_owned()),
            redis,
            is_reused: false,
            _temporary: None,
        }
    }

    /// Stops the server, and saves the seed in the cache or else in a temporary folder.
    pub(super) async fn save(
        server: Server,
        redis: RedisContents,
        cache: Option<&SeedCache>,
    ) -> Fallible<Self> {
        let mut builder = tempfile::Builder::new();
        builder.prefix("locklab-");
        // A cache that cannot be written only makes the next check slower.
        let staged = cache.and_then(|cache| {
            DirBuilder::new().recursive(true).mode(0o700).create(&cache.home).ok()?;
            Some((builder.tempdir_in(&cache.home).ok()?, cache))
        });
        let (temporary, cache) = match staged {
            Some((folder, cache)) => (folder, Some(cache)),
            None => (builder.tempdir()?, None),
        };
        let temporary = TempFolder::new(temporary)?;
        server.save(&temporary.path().join(DATABASE)).await?;
        let published = cache.and_then(|cache| {
            redis.write(temporary.path()).and_then(|()| cache.publish(temporary.path())).ok()
        });
        let folder = published.unwrap_or_else(|| temporary.path().to_owned());
        Ok(Self { folder, _temporary: Some(temporary), ..Self::without_server(redis) })
    }

    pub(crate) fn database(&self) -> PathBuf {
        self.folder.join(DATABASE)
    }

    pub(super) fn set_backup(&mut self, backup: Fallible<Backup>) {
        self.backup = backup.map_err(|Inconclusive { reason, .. }| reason);
    }

    pub(super) fn backup(&self) -> Fallible<&Backup> {
        self.backup.as_ref().map_err(|cause| {
            Inconclusive::new(format!(
                "this check needs a copy of what the setup has stored, but the server of \
                 --db-server could not make one: {cause}. Omit --db-server, and Locklab starts a \
                 server of its own"
            ))
        })
    }

    /// Adds the way out of a damaged cache to the reason why a server did not start from it.
    pub(crate) fn explain(&self, error: Inconclusive) -> Inconclusive {
        match self.is_reused {
            true => error.explain(|cause| {
                format!("{cause}. To run the setup again, remove {}", self.folder.display())
            }),
            false => error,
        }
    }
}

impl SeedCache {
    /// `None` if the project has no `setup-inputs` or cannot use them, or the user has no cache.
    pub(crate) fn of(project: &Project) -> Fallible<Option<Self>> {
        let cache = environment::cache_folder().filter(|_| {
            !project.setup_inputs.is_empty() && project.seed_cache_obstacle().is_none()
        });
        let Some((cache, version)) = cache.zip(server::installed_version(project.db.dialect()))
        else {
            return Ok(None);
        };
        let mut key = Sha256::new();
        let databases =
            Vec::from_iter(Environment::new(project.db.dialect()).other_databases()).join(" ");
        let texts = [env!("CARGO_PKG_VERSION"), &version, &databases].map(OsStr::new);
        for text in texts.into_iter().chain(project.setup.as_deref()) {
            key.update(Sha256::digest(text.as_encoded_bytes()));
        }
        project
            .recording
            .iter()
            .filter_map(|recording| recording.port)
            .for_each(|port| key.update(port.to_be_bytes()));
        // Redis rejects the dump of a newer version.
        key.update(locklab_embedded::redis::installed_version().unwrap_or_default());
        for pattern in &project.setup_inputs {
            let files = files(pattern)?;
            if files.is_empty() {
                return inconclusive(format!(
                    "`{pattern}` in `setup-inputs` matches no file, so a change would go unnoticed. \
                     Correct it, or remove it"
                ));
            }
            for file in files {
                key.update(Sha256::digest(file.as_os_str().as_encoded_bytes()));
                let unreadable =
                    |it| Inconclusive::new(format!("cannot read {}: {it}", file.display()));
                key.update(digest(&file).map_err(unreadable)?);
            }
        }
        let name = Sha256::digest(fs::canonicalize(".")?.as_os_str().as_encoded_bytes());
        Ok(Some(Self {
            home: cache.join("locklab/seeds").join(hex::encode(&name[..16])),
            key: hex::encode(&key.finalize()[..16]),
        }))
    }

    pub(crate) fn find(&self) -> Option<Seed> {
        let folder = self.home.join(&self.key);
        let redis = RedisContents::read(&folder).ok()?;
        Some(Seed { folder, is_reused: true, ..Seed::without_server(redis) })
    }

    /// Moves a complete seed into place, and removes the project's outdated ones.
    fn publish(&self, staged: &Path) -> io::Result<PathBuf> {
        let folder = self.home.join(&self.key);
        fs::rename(staged, &folder)?;
        for entry in fs::read_dir(&self.home)?.flatten() {
            // Another check may be writing a staged folder, whose name is no key.
            if entry.file_name().len() == self.key.len() && entry.path() != folder {
                fs::remove_dir_all(entry.path()).ok();
            }
        }
        Ok(folder)
    }
}

/// The files that match, and those in the folders that do.
fn files(pattern: &glob::Pattern) -> Fallible<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in glob::glob(pattern.as_str())? {
        let path = path?;
        if path.is_dir() {
            let within = format!("{}/**/*", glob::Pattern::escape(&path.to_string_lossy()));
            files.extend(glob::glob(&within)?.collect::<Result<Vec<_>, _>>()?);
        }
        files.push(path);
    }
    // Python writes its bytecode while the setup runs.
    files.retain(|it| it.is_file() && it.extension().is_none_or(|it| it != "pyc"));
    Ok(files)
}

fn digest(path: &Path) -> io::Result<impl AsRef<[u8]> + use<>> {
    let mut file = File::open(path)?;
    let mut digest = Sha256::new();
    let mut buffer = vec![0; 1 << 16];
    loop {
        match file.read(&mut buffer)? {
            0 => return Ok(digest.finalize()),
            length => digest.update(&buffer[..length]),
        }
    }
}

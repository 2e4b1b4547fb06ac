//! A content-addressed store for the bytes of files. Versions of a file share their equal chunks,
//! so a growing log costs only its growth. A chunk is deleted with the last version that has it.

use std::{
    cell::{Cell, OnceCell, RefCell},
    collections::HashMap,
    fs::{self, File},
    io::{self, Read},
    os::unix::fs::FileExt,
    path::{Path, PathBuf},
    rc::{Rc, Weak},
};

use sha2::{Digest, Sha256};

use super::disk;

pub(super) const CHUNK_SIZE: u64 = 128 << 10;

pub(super) type Hash = [u8; 32];

/// How the bytes of a file stay available.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Retention {
    /// They do not. The file can only be compared.
    HashOnly,
    /// In the file itself, which never changes.
    Reference,
    Copy,
}

struct Location {
    file: PathBuf,
    offset: u64,
    is_owned: bool,
}

pub(super) struct Chunk {
    hash: Hash,
    length: u64,
    location: OnceCell<Location>,
    store: Rc<ChunkStore>,
}

pub(super) struct ChunkStore {
    folder: PathBuf,
    chunks: RefCell<HashMap<Hash, Weak<Chunk>>>,
    next_name: Cell<u64>,
    /// How many more bytes it may store.
    room: Cell<u64>,
}

impl ChunkStore {
    pub(super) fn new(folder: PathBuf, capacity: u64) -> Rc<Self> {
        Rc::new(Self {
            folder,
            chunks: RefCell::default(),
            next_name: 0.into(),
            room: capacity.into(),
        })
    }

    /// Splits the first `length` bytes of a file into chunks.
    pub(super) fn add(
        self: &Rc<Self>,
        path: &Path,
        length: u64,
        retention: Retention,
    ) -> io::Result<Vec<Rc<Chunk>>> {
        let mut file = File::open(path)?.take(length);
        let mut chunks = Vec::new();
        let mut bytes = Vec::with_capacity(length.min(CHUNK_SIZE) as usize);
        while file.by_ref().take(CHUNK_SIZE).read_to_end(&mut bytes)? > 0 {
            let chunk = self.intern(&bytes);
            if !chunk.is_stored() && retention != Retention::HashOnly {
                let offset = chunks.len() as u64 * CHUNK_SIZE;
                let location = match retention {
                    Retention::Copy => self.write(&bytes)?,
                    _ => Location { file: path.to_owned(), offset, is_owned: false },
                };
                chunk.location.set(location).ok();
            }
            chunks.push(chunk);
            if bytes.len() < CHUNK_SIZE as usize {
                break;
            }
            bytes.clear();
        }
        Ok(chunks)
    }

    fn intern(self: &Rc<Self>, bytes: &[u8]) -> Rc<Chunk> {
        let hash = Sha256::digest(bytes).into();
        let mut chunks = self.chunks.borrow_mut();
        chunks.get(&hash).and_then(Weak::upgrade).unwrap_or_else(|| {
            let length = bytes.len() as u64;
            let chunk =
                Rc::new(Chunk { hash, length, location: OnceCell::new(), store: Rc::clone(self) });
            chunks.insert(hash, Rc::downgrade(&chunk));
            chunk
        })
    }

    fn write(&self, bytes: &[u8]) -> io::Result<Location> {
        let room = self.room.get().checked_sub(bytes.len() as u64).ok_or_else(|| {
            io::Error::other(
                "the versions of its files need more than 4 GiB. Record a shorter journey, or name only the folders that requests read",
            )
        })?;
        let file = self.folder.join(self.next_name.replace(self.next_name.get() + 1).to_string());
        if let Err(error) = fs::create_dir_all(&self.folder).and_then(|()| fs::write(&file, bytes))
        {
            fs::remove_file(&file).ok();
            return Err(disk::at_target(&self.folder)(error));
        }
        self.room.set(room);
        Ok(Location { file, offset: 0, is_owned: true })
    }
}

impl Chunk {
    pub(super) fn is_stored(&self) -> bool {
        self.location.get().is_some()
    }

    pub(super) fn read(&self) -> io::Result<Vec<u8>> {
        let Location { file, offset, .. } =
            self.location.get().ok_or(io::ErrorKind::InvalidInput)?;
        let mut bytes = vec![0; self.length as usize];
        File::open(file)
            .and_then(|file| file.read_exact_at(&mut bytes, *offset))
            .map_err(disk::at(file))?;
        Ok(bytes)
    }
}

impl PartialEq for Chunk {
    fn eq(&self, other: &Self) -> bool {
        self.hash == other.hash
    }
}

impl Drop for Chunk {
    fn drop(&mut self) {
        self.store.chunks.borrow_mut().remove(&self.hash);
        if let Some(location) = self.location.get().filter(|location| location.is_owned) {
            fs::remove_file(&location.file).ok();
            self.store.room.set(self.store.room.get() + self.length);
        }
    }
}

pub(super) fn hashes(chunks: &[Rc<Chunk>]) -> Vec<Hash> {
    chunks.iter().map(|chunk| chunk.hash).collect()
}

pub(super) fn length(chunks: &[Rc<Chunk>]) -> u64 {
    chunks.iter().map(|chunk| chunk.length).sum()
}

/// Whether the file at `path`, which consists of `chunks`, begins with the bytes of `prefix`.
pub(super) fn starts_with(path: &Path, chunks: &[Rc<Chunk>], prefix: &[Rc<Chunk>]) -> bool {
    let Some((last, whole)) = prefix.split_last() else { return true };
    let mut bytes = vec![0; last.length as usize];
    chunks.starts_with(whole)
        && File::open(path).and_then(|file| file.read_exact_at(&mut bytes, length(whole))).is_ok()
        && Hash::from(Sha256::digest(bytes)) == last.hash
}

//! Only Linux has isolation, and so an overlay.

use std::{
    io,
    path::{Path, PathBuf},
};

pub(super) enum Overlay {}

impl Overlay {
    pub(super) fn mount(_: &Path, _: &[PathBuf], _: &Path) -> io::Result<Self> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(super) fn temp_folder(&self) -> PathBuf {
        match *self {}
    }

    pub(super) fn verify(&self) -> io::Result<()> {
        match *self {}
    }

    pub(super) fn close(self) -> io::Result<()> {
        match self {}
    }
}

//! Only Linux has isolation, and so an overlay.

use std::{io, path::PathBuf, rc::Rc};

use super::scope::Scope;

pub(super) enum Overlay {}

impl Overlay {
    pub(super) fn probe(_: &Rc<Scope>) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(super) fn mount(_: &Rc<Scope>) -> io::Result<Self> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(super) fn temp_folder(&self) -> PathBuf {
        match *self {}
    }

    pub(super) fn verify(&self) -> io::Result<()> {
        match *self {}
    }

    pub(super) fn unmount(&mut self, _: bool) -> io::Result<()> {
        match *self {}
    }

    pub(super) fn write_back(&self) -> io::Result<()> {
        match *self {}
    }
}

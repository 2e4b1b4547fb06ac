//! One folder of the project: its files without their comments, and commands that run in it.

use std::{
    fs,
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
};

use crate::{
    engine::flags::shell_words,
    engine::{dotenv, text_file},
};
use locklab_embedded::clean_env;

/// Dependencies, build output, and code that is not the application's.
const SKIPPED: &str = "__pycache__ build coverage dist doc docs e2e env example examples \
    node_modules site-packages target test testdata tests tmp vendor venv";
/// Bounds a search in a huge tree.
const FOLDERS_MAX: usize = 2_000;
const BLOCK_COMMENTS: [(&str, &str); 3] = [("<!--", "-->"), ("/*", "*/"), ("\"\"\"", "\"\"\"")];

/// Its path is relative to the working directory, and ends with a slash unless it is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Folder(pub String);

impl Folder {
    pub(super) fn path(&self, name: &str) -> PathBuf {
        Path::new(".").join(&self.0).join(name)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.path(name).exists()
    }

    pub(super) fn depth(&self) -> usize {
        self.0.matches('/').count()
    }

    /// The first of these names that exists.
    pub(super) fn first<'a>(&self, names: &[&'a str]) -> Option<&'a str> {
        names.iter().copied().find(|name| self.has(name))
    }

    /// A missing file is empty. Without its zero bytes, ASCII in UTF-16 without a byte order mark is
    /// ASCII.
    pub(super) fn read(&self, name: &str) -> String {
        let text = text_file::read(&format!("{}{name}", self.0));
        text.replace(['\0', '\u{feff}', '\u{fffd}'], "").replace("\r\n", "\n").replace('\r', "\n")
    }

    /// Like [`Self::read`], without comments.
    pub(super) fn code(&self, name: &str) -> String {
        without_comments(&self.read(name))
    }

    /// The value of a variable in the first of these files that sets it.
    pub(super) fn variable(&self, files: &[&str], name: &str) -> Option<String> {
        files.iter().find_map(|file| {
            let variables = dotenv::parse(&self.read(file));
            variables.into_iter().rfind(|(own, _)| own == name).map(|(_, value)| value)
        })
    }

    /// This folder and those up to `depth` levels below it, the nearest first. Links are not followed.
    pub(super) fn descendants(&self, depth: usize) -> Vec<Self> {
        let mut folders = vec![self.clone()];
        let mut next = 0;
        while let Some(folder) = folders.get(next).filter(|it| it.depth() < self.depth() + depth) {
            let is_own = |name: &String| !SKIPPED.split(' ').any(|skipped| skipped == name);
            let names = folder.entries(true).into_iter().filter(is_own);
            let children: Vec<Self> =
                names.map(|name| Self(format!("{}{name}/", folder.0))).collect();
            folders.extend(children);
            folders.truncate(FOLDERS_MAX);
            next += 1;
        }
        folders
    }

    /// The relative paths of the files up to `depth` folders below it whose name ends so.
    pub(super) fn files(&self, suffix: &str, depth: usize) -> Vec<String> {
        let mut files = Vec::new();
        for folder in self.descendants(depth) {
            let names = folder.entries(false).into_iter().filter(|name| name.ends_with(suffix));
            files.extend(names.map(|name| format!("{}{name}", &folder.0[self.0.len()..])));
        }
        files
    }

    /// The sorted names of its folders or of its files, except hidden ones.
    fn entries(&self, are_folders: bool) -> Vec<String> {
        let entries = fs::read_dir(self.path("")).into_iter().flatten().flatten();
        let entries =
            entries.filter(|it| it.file_type().is_ok_and(|it| it.is_dir() == are_folders));
        let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
        let mut names: Vec<String> = names
            .filter(|name| !name.starts_with('.') && !name.contains(char::is_control))
            .collect();
        names.sort();
        names
    }

    /// A shell command that runs `command` in this folder.
    pub(super) fn run(&self, command: &str) -> String {
        match self.0.trim_end_matches('/') {
            "" => command.to_owned(),
            path if path.starts_with('-') => {
                format!("cd {} && {command}", quoted(&format!("./{path}")))
            }
            path => format!("cd {} && {command}", quoted(path)),
        }
    }

    /// How to start a script of this folder. An archive may have lost its permissions.
    pub(super) fn script(&self, name: &str, interpreter: &str) -> String {
        let is_executable = self.path(name).metadata().is_ok_and(|it| it.mode() & 0o111 != 0);
        if is_executable { name.to_owned() } else { format!("{interpreter} {name}") }
    }
}

pub(super) fn quoted(word: &str) -> String {
    shell_words(&[word.into()])
}

pub(super) fn is_installed(program: &str) -> bool {
    clean_env::search_path().iter().any(|folder| folder.join(program).is_file())
}

/// Whether a text has this name as a whole word, in any case. `-` and `_` separate words too.
pub(super) fn has_word(text: &str, word: &str) -> bool {
    text.split(|it: char| !it.is_alphanumeric()).any(|own| own.eq_ignore_ascii_case(word))
}

/// Removes the comments of all the usual languages. One begins only after a space, so that URLs and
/// globs stay whole.
fn without_comments(text: &str) -> String {
    let mut code = String::new();
    let mut rest = text;
    while let Some(character) = rest.chars().next() {
        let may_begin = code.is_empty() || code.ends_with(char::is_whitespace);
        let block = BLOCK_COMMENTS.iter().find(|(open, _)| rest.starts_with(open));
        if let Some((open, close)) = block.filter(|(open, _)| may_begin || *open == "<!--") {
            rest = rest[open.len()..].split_once(close).map_or("", |(_, after)| after);
        } else if may_begin && (character == '#' || rest.starts_with("//")) {
            rest = &rest[rest.find('\n').unwrap_or(rest.len())..];
        } else {
            code.push(character);
            rest = &rest[character.len_utf8()..];
        }
    }
    code
}

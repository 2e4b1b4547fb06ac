//! Builds the import graph of a package's files from `use` items and inline paths.

use std::collections::{BTreeMap, BTreeSet};

use syn::{
    ItemMod, ItemUse, UseTree,
    visit::{self, Visit},
};

/// Every file, and the files that it imports. A parent that names its own child imports nothing.
pub type Imports = BTreeMap<String, BTreeSet<String>>;

/// Reads them from sources: the name and the text of each.
pub fn imports(sources: &[(String, String)]) -> Imports {
    let modules: BTreeMap<Vec<String>, &str> =
        sources.iter().map(|(file, _)| (module(file), file.as_str())).collect();
    let of = |(file, text): &(String, String)| {
        let module_path = module(file);
        let mut reader = Reader { module_path: module_path.clone(), paths: Vec::new() };
        reader.visit_file(&syn::parse_file(text).unwrap_or_else(|it| panic!("{file}: {it}")));
        let found = reader.paths.iter().filter_map(|path| {
            let longest = (2..=path.len())
                .rev()
                .find_map(|end| modules.get(&path[..end]).map(|file| (&path[..end], *file)));
            let (to, imported) = longest?;
            let is_own_child = to.len() == module_path.len() + 1 && to.starts_with(&module_path);
            (imported != file && !is_own_child).then(|| imported.to_owned())
        });
        (file.clone(), found.collect())
    };
    sources.iter().map(of).collect()
}

/// Files that import each other, each by way of the next; none if there are none.
pub fn find_cycle(imports: &Imports) -> Option<Vec<&str>> {
    let mut open = imports.clone();
    // A module that imports no remaining module is in no circle.
    while let Some(done) = open.iter().find(|(_, to)| to.is_empty()).map(|(file, _)| file.clone()) {
        open.remove(&done);
        open.values_mut().for_each(|to| to.retain(|it| *it != done));
    }
    let mut file = imports.get_key_value(open.keys().next()?)?.0.as_str();
    let mut cycle = Vec::new();
    while !cycle.contains(&file) {
        cycle.push(file);
        file = imports[file].iter().find(|to| open.contains_key(*to))?;
    }
    Some(cycle)
}

/// The path of a file's module, which begins with the folder of its package.
fn module(file: &str) -> Vec<String> {
    let (package, path) = file.split_once("src/").unwrap_or_default();
    let path = path.trim_end_matches(".rs");
    let is_root = matches!(path, "lib" | "main");
    let path = path.split('/').filter(|_| !is_root).map(str::to_owned);
    std::iter::once(package.to_owned()).chain(path).collect()
}

/// Gathers the paths that begin in the package itself, from its root.
struct Reader {
    module_path: Vec<String>,
    paths: Vec<Vec<String>>,
}

impl Reader {
    fn note(&mut self, path: &[String]) {
        let Some((first, rest)) = path.split_first() else { return };
        let mut from = match first.as_str() {
            "crate" => self.module_path[..1].to_vec(),
            "self" => self.module_path.clone(),
            "super" => self.module_path[..self.module_path.len().saturating_sub(1)].to_vec(),
            _ => return,
        };
        for segment in rest {
            match segment.as_str() {
                "super" => drop(from.pop()),
                "self" => {}
                name => from.push(name.to_owned()),
            }
        }
        self.paths.push(from);
    }

    fn note_tree(&mut self, before: &[String], tree: &UseTree) {
        let with = |name: &syn::Ident| [before, &[name.to_string()]].concat();
        match tree {
            UseTree::Path(path) => self.note_tree(&with(&path.ident), &path.tree),
            UseTree::Name(name) => self.note(&with(&name.ident)),
            UseTree::Rename(rename) => self.note(&with(&rename.ident)),
            UseTree::Glob(_) => self.note(before),
            UseTree::Group(group) => {
                group.items.iter().for_each(|tree| self.note_tree(before, tree));
            }
        }
    }
}

impl<'ast> Visit<'ast> for Reader {
    fn visit_item_use(&mut self, item: &'ast ItemUse) {
        // A hidden re-export only keeps a former path alive.
        let is_hidden = item.attrs.iter().any(|attr| {
            attr.path().is_ident("doc")
                && attr.parse_args::<syn::Ident>().is_ok_and(|it| it == "hidden")
        });
        if !is_hidden {
            self.note_tree(&[], &item.tree);
        }
    }

    /// `pub(in path)` imports nothing.
    fn visit_visibility(&mut self, _: &'ast syn::Visibility) {}

    fn visit_path(&mut self, path: &'ast syn::Path) {
        let names: Vec<String> = path.segments.iter().map(|it| it.ident.to_string()).collect();
        if names.len() > 1 {
            self.note(&names);
        }
        visit::visit_path(self, path);
    }

    fn visit_item_mod(&mut self, item: &'ast ItemMod) {
        self.module_path.push(item.ident.to_string());
        visit::visit_item_mod(self, item);
        self.module_path.pop();
    }
}

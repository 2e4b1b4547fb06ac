//! What a Locklab process tells the processes that it starts, besides its flags.

use std::env;

use strum::VariantArray;

use locklab_shop::strategy::server::Backend;

const EMBEDDED: &str = "LOCKLAB_PARENT_EMBEDDED";
const RUN: &str = "LOCKLAB_PARENT_RUN";

#[derive(Debug, Clone, Default)]
pub(crate) struct Inherited {
    /// Whether there is such a parent.
    pub is_child: bool,
    /// The backends whose URLs are those of embedded servers.
    pub embedded: Vec<Backend>,
    /// The id of a scenario's run, which names its private tables.
    pub run: Option<u32>,
}

impl Inherited {
    pub fn read(is_child: bool) -> Self {
        let names = env::var(EMBEDDED).unwrap_or_default();
        let is_named = |backend: &Backend| names.split(',').any(|it| it == <&str>::from(*backend));
        Self {
            is_child,
            embedded: Backend::VARIANTS.iter().copied().filter(is_named).collect(),
            run: env::var(RUN).ok().and_then(|it| it.parse().ok()),
        }
    }

    pub fn environment(&self) -> Vec<(&'static str, String)> {
        let names: Vec<&str> = self.embedded.iter().map(|it| <&str>::from(*it)).collect();
        let run = self.run.map(|it| it.to_string()).unwrap_or_default();
        vec![(EMBEDDED, names.join(",")), (RUN, run)]
    }
}

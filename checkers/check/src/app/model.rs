//! The data that all other folders share: statements, steps, plans, and the history of a run.
//! Nothing here uses a server, or decides a verdict.

pub(crate) mod behavior;
pub(crate) mod clock;
pub(crate) mod coverage;
pub(crate) mod encoding;
pub(crate) mod exchange;
pub(crate) mod exit;
pub(crate) mod graphql;
pub(crate) mod history;
pub(crate) mod ids;
pub(crate) mod key_forms;
pub(crate) mod lock_name;
pub(crate) mod lock_watch;
pub(crate) mod login;
pub(crate) mod multipart;
pub(crate) mod new_ids;
pub(crate) mod overlap;
pub(crate) mod plan;
pub(crate) mod redis_key;
pub(crate) mod replay_flag;
pub(crate) mod rpc;
pub(crate) mod stack;
pub(crate) mod statement;
pub(crate) mod step;
pub(crate) mod table;
pub(crate) mod tokens;
pub(crate) mod verdict;
pub(crate) mod word_lists;

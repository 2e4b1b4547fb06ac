//! The commands that a purchase sends, as the page of a race lists them.

/// A command and its purpose. `<names>` stand for values, and trailing arguments may be omitted.
pub type Command = (&'static str, &'static str);

pub(crate) const SET: Command =
    ("SET lock:item <token> NX PX <ttl>", "acquire the lock, if it is free");
pub(crate) const READ: Command = ("EVALSHA <read>", "GET the stock, then do the work");
pub(crate) const WRITE: Command = ("EVALSHA <write>", "write the stock that was read, minus 1");
pub(crate) const RELEASE: Command = ("EVALSHA <release>", "DEL the lock, if it is still ours");
pub(crate) const FENCE: Command = ("EVALSHA <fence>", "tell Redis to reject older tokens");
pub(crate) const FENCED_WRITE: Command =
    ("EVALSHA <write>", "write, unless Redis has seen a newer token");
pub(crate) const SELECT: Command = ("SELECT stock …", "read the stock, then do the work");
pub(crate) const LOCK_ROW: Command =
    ("SELECT … FOR UPDATE", "lock and read the row, then do the work");
pub(crate) const UPDATE: Command = ("UPDATE … SET stock = …", "write the new stock");
pub(crate) const BEGIN: Command = ("BEGIN", "start a transaction");
pub(crate) const COMMIT: Command = ("COMMIT", "release the row lock");

/// The commands of a row-lock strategy that skips its row lock.
pub const PLAIN_TRANSACTION: &[Command] =
    &[BEGIN, SELECT, UPDATE, ("COMMIT", "succeeds, even if the read was stale")];

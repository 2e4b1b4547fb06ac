//! Items that exist only so that programs written against earlier releases compile.

pub use crate::{
    LockBug as Blunder, explain as story, fake_redis as server, schedule as plan,
    schedule::FaultKind as Trouble,
};

//! What both checkers run on: the scheduler, the user's processes and their isolation, the masking
//! of secrets, and the Redis protocol. It knows nothing about locks or databases.

pub(crate) mod calendar;
pub(crate) mod dotenv;
pub(crate) mod flags;
pub(crate) mod inconclusive;
pub(crate) mod isolation;
pub(crate) mod process_group;
pub(crate) mod redis_command;
pub(crate) mod redis_link;
pub(crate) mod resp;
pub(crate) mod scheduler;
pub(crate) mod secrets;
pub(crate) mod text;
pub(crate) mod text_file;
pub(crate) mod timestamps;

//! Items that exist only so that programs written against earlier releases compile.

pub use crate::{
    clean_env as private, fake_clock as clock, pgbouncer::PoolMode as Lends,
    redis::RedisSpec as Place, sentinel::SentinelGroup as Watched,
};

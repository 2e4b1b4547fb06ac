//! Locklab's own connection to the private Redis: restores its keys, and sees what waits or expires.

use std::net::SocketAddr;

use redis::{AsyncConnectionConfig, InfoDict, aio::MultiplexedConnection, cmd};

use crate::engine::{
    inconclusive::{Measured, inconclusive},
    redis_link::REPLY_TIMEOUT,
};
use locklab_embedded::Embedded;

const SEED_MAX: usize = 256 << 20;
const DATABASES: u8 = 16;

pub(crate) struct RedisSeed {
    connection: MultiplexedConnection,
    /// The commands that bring the seed back.
    restore: redis::Pipeline,
    /// The server's counts of writes and of expired keys, after the last restore.
    counts: (u64, u64),
}

impl RedisSeed {
    /// Makes the present keys the seed.
    pub(crate) async fn save(server: &Embedded) -> Measured<Self> {
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(Some(REPLY_TIMEOUT))
            .set_response_timeout(Some(REPLY_TIMEOUT));
        let client = redis::Client::open(server.url())?;
        let mut connection = client.get_multiplexed_async_connection_with_config(&config).await?;
        let mut restore = redis::pipe();
        restore.cmd("FLUSHALL");
        let mut size = 0;
        for database in 0..DATABASES {
            cmd("SELECT").arg(database).exec_async(&mut connection).await?;
            restore.cmd("SELECT").arg(database);
            let keys: Vec<Vec<u8>> = cmd("KEYS").arg("*").query_async(&mut connection).await?;
            for key in keys {
                let mut read = redis::pipe();
                read.cmd("PTTL").arg(&key).cmd("DUMP").arg(&key);
                let (ttl, value): (i64, Option<Vec<u8>>) =
                    read.query_async(&mut connection).await?;
                let Some(value) = value else { continue };
                size += key.len() + value.len();
                if size > SEED_MAX {
                    return inconclusive("the setup stored more than 256 MiB in Redis. Store less");
                }
                restore.cmd("RESTORE").arg(key).arg(ttl.max(0)).arg(value).arg("REPLACE");
            }
        }
        let mut seed = Self { connection, restore, counts: (0, 0) };
        seed.counts = seed.read_counts().await?;
        Ok(seed)
    }

    pub(crate) async fn restore(&mut self) -> Measured<()> {
        if self.read_counts().await? != self.counts {
            self.restore.exec_async(&mut self.connection).await?;
            self.counts = self.read_counts().await?;
        }
        Ok(())
    }

    /// Whether a key has expired since the last restore.
    pub(crate) async fn has_expired_key(&mut self) -> Measured<bool> {
        Ok(self.read_counts().await?.1 > self.counts.1)
    }

    async fn read_counts(&mut self) -> Measured<(u64, u64)> {
        let info: InfoDict = cmd("INFO").query_async(&mut self.connection).await?;
        let count = |name| info.get(name).unwrap_or_default();
        Ok((count("rdb_changes_since_last_save"), count("expired_keys")))
    }

    /// Whether the server reports that this client is blocked, as in `BLPOP`.
    pub(crate) async fn is_waiting(&mut self, client: SocketAddr) -> Measured<bool> {
        let clients: String = cmd("CLIENT").arg("LIST").query_async(&mut self.connection).await?;
        let address = format!(" addr={client} ");
        let mut fields =
            clients.lines().filter(|it| it.contains(&address)).flat_map(|it| it.split(' '));
        Ok(fields.any(|field| field.strip_prefix("flags=").is_some_and(|it| it.contains('b'))))
    }
}

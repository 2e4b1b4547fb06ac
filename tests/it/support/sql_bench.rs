//! A shop in the test's process that sells from one database.

use std::sync::Arc;

use locklab_locks::clients::{
    metrics::BackendKind,
    redis::RedisMode,
    sql::{Dialect, Requirements, SqlClient, SqlOptions},
};
use locklab_shop::{stock::sql::tables, strategy::server::Store};
use sqlx::{Connection, Executor};
use tokio::{
    io,
    net::{TcpListener, TcpStream},
    time::Duration,
};

use crate::support::lock_harness::LockHarness;

pub const SQL_STORES: [Store; 2] = [Store::Postgres, Store::MySql];

impl LockHarness {
    /// A bench for all strategies that sell from this database.
    pub async fn for_store(store: Store) -> Self {
        let lock = if store == Store::MySql { "mysql-lock" } else { "postgres-advisory" };
        Self::new(lock, RedisMode::Multiplexed).await
    }

    /// Replaces the stock's SQL client for shops that are built from now on. Its connections pass
    /// through the test's own thread, so no reply can arrive within the poll that sent its request.
    pub async fn replace_sql_client(&mut self, pool_size: u32, timeout: Duration) {
        let Self { backends, clients, exporter, .. } = self;
        let (dialect, url, database) = if backends.mysql.url.is_empty() {
            (Dialect::Postgres, &backends.postgres.url, &mut clients.postgres)
        } else {
            (Dialect::MySql, &backends.mysql.url, &mut clients.mysql)
        };
        let address = url.split(['@', '/']).find(|part| part.contains("127.0.0.1:")).unwrap();
        let url = url.replace(address, &relay(address.to_owned()).await);
        let requirements = Requirements::Tables(tables::of(dialect));
        let options = SqlOptions { url, pool_size, timeout, needs: requirements };
        let metrics = exporter.backend(BackendKind::SqlStock, dialect.into());
        let client = SqlClient::connect(dialect, &options, metrics).await.unwrap();
        client.health().until(true).await;
        database.as_mut().unwrap().stock = Arc::new(client);
    }

    /// Runs `work` while another session keeps all product rows locked.
    pub async fn with_locked_rows<T>(&self, work: impl Future<Output = T>) -> T {
        let lock = "SELECT stock FROM locklab_products FOR UPDATE";
        if self.backends.mysql.url.is_empty() {
            let mut session = self.backends.postgres.connect().await;
            let mut transaction = session.begin().await.unwrap();
            transaction.execute(lock).await.unwrap();
            let result = work.await;
            transaction.rollback().await.unwrap();
            result
        } else {
            let mut session = self.backends.mysql.connect().await;
            let mut transaction = session.begin().await.unwrap();
            transaction.execute(lock).await.unwrap();
            let result = work.await;
            transaction.rollback().await.unwrap();
            result
        }
    }
}

/// Forwards connections to `upstream` on the current runtime. Returns its own address.
async fn relay(upstream: String) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let upstream = upstream.clone();
            tokio::spawn(async move {
                let mut server = TcpStream::connect(upstream).await?;
                client.set_nodelay(true)?;
                server.set_nodelay(true)?;
                io::copy_bidirectional(&mut client, &mut server).await
            });
        }
    });
    address
}

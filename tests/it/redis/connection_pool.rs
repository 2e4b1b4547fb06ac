//! A wait for a pooled connection is not reported as a failure of Redis.

use std::{pin::pin, time::Duration};

use futures_util::FutureExt;
use locklab_locks::clients::{
    metrics::{BackendKind, Op},
    redis::{RedisClient, RedisMode, RedisOptions},
};
use locklab_shop::metrics::exporter::Exporter;

use crate::support::{
    proxy::{Proxy, listen},
    redis_server::Redis,
};

#[tokio::test]
async fn a_full_pool_is_named_while_it_replaces_a_connection() {
    let redis = Redis::start().await;
    let proxy = Proxy::start(&redis.url()).await;
    let options = RedisOptions {
        mode: RedisMode::Pooled,
        pool_size: 1,
        timeout: Duration::from_secs(2),
        ..RedisOptions::new(proxy.url())
    };
    let metrics = Exporter::default().backend(BackendKind::Redis, "redis");
    let client = RedisClient::connect(&options, metrics).await.unwrap();
    let send = async |name| client.command::<()>(Op::Read, &redis::cmd(name)).await;

    proxy.hold_at("QUIT");
    let mut holder = pin!(send("QUIT"));
    tokio::select! {
        reply = &mut holder => panic!("the proxy holds the command: {reply:?}"),
        () = proxy.held() => {}
    }
    let mut waiter = pin!(send("PING"));
    assert!(waiter.as_mut().now_or_never().is_none());
    // Redis closes the only connection, and the next one is not ready when the wait ends.
    let silent = listen().await;
    proxy.set_upstream(&silent.local_addr().unwrap().to_string());
    proxy.pass();
    holder.await.unwrap();
    let error = waiter.await.unwrap_err();
    assert!(error.is_no_capacity(), "{error}");
}

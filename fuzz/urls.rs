//! Addresses of every kind of server. None is connected to.
#![no_main]

use std::{hint::black_box, time::Duration};

use libfuzzer_sys::fuzz_target;
use locklab_locks::clients::{
    etcd::EtcdOptions,
    redis,
    sql::{self, Dialect},
    tls::TlsFiles,
    zookeeper::Hosts,
};

fuzz_target!(|text: &str| {
    black_box(redis::is_url(text));
    black_box(sql::is_url(Dialect::Postgres, text));
    black_box(sql::is_url(Dialect::MySql, text));
    black_box(text.parse::<Hosts>().is_ok());
    let endpoints = text.split(',').map(str::to_owned).collect();
    let user_file = None;
    let tls = TlsFiles::default();
    let timeout = Duration::ZERO;
    black_box(EtcdOptions { endpoints, user_file, tls, timeout }.are_valid());
});

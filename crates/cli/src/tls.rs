//! TLS flags for backend connections.

use clap::Args;

use locklab_locks::clients::tls::TlsFiles;

/// Certificates and keys for connections with TLS.
#[derive(Debug, Clone, Args)]
pub struct TlsArgs {
    /// CA certificate (PEM) for verifying Redis servers and Redlock nodes. Their URLs must
    /// then use TLS. By default, Locklab uses the system's trusted CAs
    #[arg(long, env = "REDIS_TLS_CA", hide_short_help = true, value_name = "FILE")]
    redis_tls_ca: Option<String>,

    /// Client certificate (PEM) for Redis. Set this flag if Redis requires mutual TLS
    #[arg(long, env = "REDIS_TLS_CERT", hide_short_help = true, value_name = "FILE")]
    redis_tls_cert: Option<String>,

    /// Private key of the Redis client certificate. Set this flag if the --redis-tls-cert file does
    /// not contain the key
    #[arg(long, env = "REDIS_TLS_KEY", hide_short_help = true, value_name = "FILE")]
    redis_tls_key: Option<String>,

    /// CA certificate (PEM) for verifying etcd members, which must then have https:// URLs. By default, Locklab
    /// uses the system's trusted CAs
    #[arg(long, env = "ETCD_TLS_CA", hide_short_help = true, value_name = "FILE")]
    etcd_tls_ca: Option<String>,

    /// Client certificate (PEM) for etcd. Set this flag if etcd requires mutual TLS
    #[arg(long, env = "ETCD_TLS_CERT", hide_short_help = true, value_name = "FILE")]
    etcd_tls_cert: Option<String>,

    /// Private key of the etcd client certificate. Set this flag if the --etcd-tls-cert file does
    /// not contain the key
    #[arg(long, env = "ETCD_TLS_KEY", hide_short_help = true, value_name = "FILE")]
    etcd_tls_key: Option<String>,

    /// CA certificate (PEM) for verifying ZooKeeper servers, which must then have tls:// addresses. By default,
    /// Locklab uses the system's trusted CAs
    #[arg(long, env = "ZOOKEEPER_TLS_CA", hide_short_help = true, value_name = "FILE")]
    zookeeper_tls_ca: Option<String>,

    /// Client certificate (PEM) for ZooKeeper. Set this flag if ZooKeeper requires mutual TLS
    #[arg(long, env = "ZOOKEEPER_TLS_CERT", hide_short_help = true, value_name = "FILE")]
    zookeeper_tls_cert: Option<String>,

    /// Private key of the ZooKeeper client certificate. Set this flag if the --zookeeper-tls-cert
    /// file does not contain the key
    #[arg(long, env = "ZOOKEEPER_TLS_KEY", hide_short_help = true, value_name = "FILE")]
    zookeeper_tls_key: Option<String>,
}

impl TlsArgs {
    /// The files for Redis, and for the nodes of Redlock.
    #[must_use]
    pub fn redis(&self) -> TlsFiles {
        files([&self.redis_tls_ca, &self.redis_tls_cert, &self.redis_tls_key])
    }

    /// The files for etcd.
    #[must_use]
    pub fn etcd(&self) -> TlsFiles {
        files([&self.etcd_tls_ca, &self.etcd_tls_cert, &self.etcd_tls_key])
    }

    /// The files for ZooKeeper.
    #[must_use]
    pub fn zookeeper(&self) -> TlsFiles {
        files([&self.zookeeper_tls_ca, &self.zookeeper_tls_cert, &self.zookeeper_tls_key])
    }

    /// The environment variables that give these flags to a child process.
    pub(super) fn environment(&self) -> Vec<(&'static str, String)> {
        [
            ("REDIS_TLS_CA", &self.redis_tls_ca),
            ("REDIS_TLS_CERT", &self.redis_tls_cert),
            ("REDIS_TLS_KEY", &self.redis_tls_key),
            ("ETCD_TLS_CA", &self.etcd_tls_ca),
            ("ETCD_TLS_CERT", &self.etcd_tls_cert),
            ("ETCD_TLS_KEY", &self.etcd_tls_key),
            ("ZOOKEEPER_TLS_CA", &self.zookeeper_tls_ca),
            ("ZOOKEEPER_TLS_CERT", &self.zookeeper_tls_cert),
            ("ZOOKEEPER_TLS_KEY", &self.zookeeper_tls_key),
        ]
        .map(|(variable, file)| (variable, file.clone().unwrap_or_default()))
        .into()
    }
}

/// The files with these names. An empty name counts as missing, because deployments pass flags that
/// are not set as empty ones.
fn files(named: [&Option<String>; 3]) -> TlsFiles {
    let [ca, cert, key] =
        named.map(|file| file.as_ref().filter(|file| !file.is_empty()).map(Into::into));
    TlsFiles { ca, cert, key }
}

//! TLS settings for etcd, and direct connections that bypass gRPC to read a member's version or
//! diagnose a TLS failure.

use std::{fs, path::Path, sync::Arc};

use etcd_client::{Certificate, Identity, TlsOptions};
use futures_util::future::join_all;
use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt},
    net::TcpStream,
    time::{self, Duration},
};
use tokio_rustls::{
    TlsConnector,
    rustls::{ClientConfig, pki_types::ServerName},
};
use url::Url;

use crate::clients::tls::{self, InvalidFiles, TlsFiles};

/// The timeout for diagnosing a member.
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);

/// The most bytes that are read of a response to `GET /version`.
const RESPONSE_MAX: u64 = 4096;

/// The address and TLS settings of a member.
#[derive(Clone)]
pub(super) struct MemberAddress {
    host: String,
    port: u16,
    /// The configuration of TLS, if the member's URL asks for TLS.
    tls: Option<Arc<ClientConfig>>,
}

impl MemberAddress {
    /// Where a member listens, by its URL, which has a host.
    ///
    /// # Errors
    /// The URL asks for TLS, and one of the files cannot be read, or does not hold what it should.
    pub(super) fn of(url: &Url, files: &TlsFiles) -> Result<Self, InvalidFiles> {
        let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']).to_owned();
        let port = url.port_or_known_default().unwrap_or_default();
        let tls = match url.scheme() {
            "https" => {
                let mut config = files.read(false)?;
                // With this protocol, a member that accepts us confirms that immediately.
                Arc::make_mut(&mut config).alpn_protocols = vec![b"h2".to_vec()];
                Some(config)
            }
            _ => None,
        };
        Ok(Self { host, port, tls })
    }

    /// The member's version from `GET /version`, which needs no login.
    pub(super) async fn version(&self) -> Option<String> {
        let stream = TcpStream::connect((&*self.host, self.port)).await.ok()?;
        let Some(config) = &self.tls else { return get_version(stream).await };
        let mut config = ClientConfig::clone(config);
        config.alpn_protocols.clear();
        let server = ServerName::try_from(self.host.clone()).ok()?;
        get_version(TlsConnector::from(Arc::new(config)).connect(server, stream).await.ok()?).await
    }

    /// Diagnoses a TLS failure, and suggests a fix. `None` if TLS is not the cause.
    async fn diagnose_tls(&self) -> Option<String> {
        let stream = TcpStream::connect((&*self.host, self.port)).await.ok()?;
        let Some(config) = &self.tls else {
            let requires_tls = tls::server_speaks_tls(stream).await;
            return requires_tls.then(|| "the server requires TLS. Use https://".to_owned());
        };
        let server = ServerName::try_from(self.host.clone()).ok()?;
        let error = match TlsConnector::from(Arc::clone(config)).connect(server, stream).await {
            Err(error) => error,
            // The member accepts or rejects our certificate only after the handshake.
            Ok(mut stream) => stream.read_u8().await.err()?,
        };
        tls::explain(&error)
    }
}

/// Sends `GET /version`, whose response is such as `{"etcdserver":"3.5.30",…}`.
async fn get_version(mut stream: impl AsyncRead + AsyncWrite + Unpin) -> Option<String> {
    stream.write_all(b"GET /version HTTP/1.0\r\n\r\n").await.ok()?;
    stream.flush().await.ok()?;
    let mut response = Vec::new();
    // A connection that closes without TLS's close_notify has still delivered the response.
    stream.take(RESPONSE_MAX).read_to_end(&mut response).await.ok();
    let (_, rest) = str::from_utf8(&response).ok()?.split_once(r#""etcdserver":""#)?;
    Some(rest.split_once('"')?.0.to_owned())
}

/// The TLS error, if that is why no member responds. etcd's client does not always report it.
pub(super) async fn diagnose_tls(addresses: &[MemberAddress]) -> Option<String> {
    let probes =
        addresses.iter().map(|address| time::timeout(PROBE_TIMEOUT, address.diagnose_tls()));
    join_all(probes).await.into_iter().find_map(|found| found.ok().flatten())
}

/// The files of TLS, in the form in which etcd's client takes them.
///
/// # Errors
/// A file cannot be read.
pub(super) fn options(files: &TlsFiles) -> Result<TlsOptions, InvalidFiles> {
    let read = |path: &Path| {
        fs::read(path).map_err(|error| InvalidFiles(format!("{}: {error}", path.display())))
    };
    let mut options = match &files.ca {
        Some(ca) => TlsOptions::new().ca_certificate(Certificate::from_pem(read(ca)?)),
        None => TlsOptions::new().with_native_roots(),
    };
    if let Some(cert) = &files.cert {
        let key = files.key.as_ref().unwrap_or(cert);
        options = options.identity(Identity::from_pem(read(cert)?, read(key)?));
    }
    Ok(options)
}

//! TLS client configuration (trusted CAs and client certificates), and actionable messages for
//! handshake failures.

use std::{
    error::Error,
    fmt::Display,
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use tokio::io::{AsyncRead, AsyncWrite};
use tokio_rustls::{
    TlsConnector,
    rustls::{
        self, AlertDescription as Alert, CertificateError as Bad, ClientConfig, ConfigBuilder,
        DigitallySignedStruct, RootCertStore, SignatureScheme,
        client::{
            Resumption, WantsClientCert,
            danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
            verify_server_cert_signed_by_trust_anchor, verify_server_name,
        },
        crypto::{WebPkiSupportedAlgorithms, ring, verify_tls12_signature, verify_tls13_signature},
        pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime, pem::PemObject},
        server::ParsedCertificate,
    },
};

/// Paths of the TLS files, in PEM format.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TlsFiles {
    /// The certificate authorities (CAs) that may have signed the certificate of a server. They
    /// replace those that this system trusts.
    pub ca: Option<PathBuf>,
    /// Our own certificate, for servers that want one, with the certificates that lead to its CA.
    pub cert: Option<PathBuf>,
    /// The key of our certificate, if it is in another file.
    pub key: Option<PathBuf>,
}

/// The TLS files cannot be used. The message gives the file and the cause.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct InvalidFiles(pub(super) String);

impl From<InvalidFiles> for io::Error {
    fn from(error: InvalidFiles) -> Self {
        Self::other(error)
    }
}

impl TlsFiles {
    /// Whether no file is set. A client rejects files beside an address without TLS.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Whether the files can be used as they are now.
    ///
    /// # Errors
    /// A file cannot be read, or does not hold what it should.
    pub fn check(&self) -> Result<(), InvalidFiles> {
        self.read(false).map(|_| ())
    }

    /// How to connect to a server, by the files as they are now. `skip_verify` accepts every
    /// certificate.
    ///
    /// # Errors
    /// A file cannot be read, or does not hold what it should.
    pub(super) fn read(&self, skip_verify: bool) -> Result<Arc<ClientConfig>, InvalidFiles> {
        self.read_for(&[], skip_verify)
    }

    /// How to connect to servers that belong together. The certificate of each may be for its own
    /// host, or for one of these names.
    ///
    /// # Errors
    /// A file cannot be read, or does not hold what it should.
    pub(super) fn read_for(
        &self,
        names: &[ServerName<'static>],
        skip_verify: bool,
    ) -> Result<Arc<ClientConfig>, InvalidFiles> {
        // Another library in this program may have chosen another provider for itself.
        // rustls deprecates ring only for its lack of post-quantum key exchange. The alternative,
        // aws-lc-rs, has 257 C files to compile in the first build, and ring 17. Switch together
        // with the features of sqlx, etcd-client and rcgen, once rustls removes ring.
        #[allow(deprecated, reason = "not `expect`: rustls before 0.23.48 does not warn")]
        let provider = ring::default_provider();
        let algorithms = provider.signature_verification_algorithms;
        let unusable =
            |error: rustls::Error| InvalidFiles(format!("cannot configure TLS: {error}"));
        let config = ClientConfig::builder_with_provider(Arc::new(provider))
            .with_safe_default_protocol_versions()
            .map_err(unusable)?;
        let config = if names.is_empty() && !skip_verify {
            config.with_root_certificates(self.root_store()?)
        } else {
            let trust = match skip_verify {
                true => None,
                false => Some((self.root_store()?, names.to_vec())),
            };
            let verifier = CustomVerifier { algorithms, trust };
            config.dangerous().with_custom_certificate_verifier(Arc::new(verifier))
        };
        let mut config = match &self.cert {
            Some(cert) => self.with_client_cert(config, cert)?,
            None if self.key.is_some() => {
                return Err(InvalidFiles("tls-key requires tls-cert".to_owned()));
            }
            None => config.with_no_client_auth(),
        };
        // A server that resumes a session need not show its certificate, which may have expired
        // since.
        config.resumption = Resumption::disabled();
        Ok(Arc::new(config))
    }

    fn with_client_cert(
        &self,
        config: ConfigBuilder<ClientConfig, WantsClientCert>,
        cert: &Path,
    ) -> Result<ClientConfig, InvalidFiles> {
        let path = self.key.as_deref().unwrap_or(cert);
        let key = PrivateKeyDer::from_pem_file(path).map_err(|error| {
            InvalidFiles(format!("no private key in {}: {error}", path.display()))
        })?;
        let config = config.with_client_auth_cert(certificates(cert)?, key);
        config.map_err(|error| {
            let cert = cert.display();
            let key = path.display();
            InvalidFiles(format!("{cert} and {key} do not match: {error}"))
        })
    }

    fn root_store(&self) -> Result<RootCertStore, InvalidFiles> {
        let mut trusted = RootCertStore::empty();
        let Some(ca) = &self.ca else {
            // A certificate of the system that cannot be read is left out.
            trusted.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
            return Ok(trusted);
        };
        for authority in certificates(ca)? {
            trusted.add(authority).map_err(|error| {
                InvalidFiles(format!("{} contains no CA certificate: {error}", ca.display()))
            })?;
        }
        Ok(trusted)
    }
}

/// The certificates in a file, which holds at least one.
fn certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>, InvalidFiles> {
    let none =
        |why: &dyn Display| InvalidFiles(format!("no certificate in {}: {why}", path.display()));
    let all = CertificateDer::pem_file_iter(path).map_err(|error| none(&error))?;
    let all = all.collect::<Result<Vec<_>, _>>().map_err(|error| none(&error))?;
    if all.is_empty() { Err(none(&"expected PEM")) } else { Ok(all) }
}

/// Explains a TLS error, and suggests a fix. `None` for any other error.
pub(super) fn explain(error: &(dyn Error + 'static)) -> Option<String> {
    let error = tls_error(error)?;
    let advice = match error {
        rustls::Error::InvalidCertificate(bad) => match bad {
            Bad::UnknownIssuer | Bad::BadSignature => {
                "the server certificate is signed by an unknown CA. Specify that CA (tls-ca)"
            }
            Bad::Expired | Bad::ExpiredContext { .. } => {
                "the server certificate has expired. Renew it"
            }
            Bad::NotValidYet | Bad::NotValidYetContext { .. } => {
                "the server certificate is not valid yet. Check the clocks of both hosts"
            }
            Bad::NotValidForName | Bad::NotValidForNameContext { .. } => {
                "the server certificate does not match the host in the URL. Use a host name from \
                 the certificate, or add this host to the certificate (subjectAltName)"
            }
            // rustls has no variant of its own for this error.
            Bad::Other(other) if other.to_string().contains("CaUsedAsEndEntity") => {
                "the server presents a CA certificate instead of a server certificate. Sign a \
                 separate server certificate with that CA"
            }
            // What `openssl x509 -req` signs without extensions, before OpenSSL 3.2.
            Bad::Other(other) if other.to_string().contains("UnsupportedCertVersion") => {
                "the server certificate is X.509 version 1, but version 3 is required. Reissue it \
                 with extensions (openssl x509 -req -extfile FILE)"
            }
            _ => "the server certificate is invalid. Replace it",
        },
        rustls::Error::AlertReceived(alert) => match alert {
            Alert::CertificateRequired => {
                "the server requires a client certificate. Specify a certificate and its key \
                 (tls-cert, tls-key)"
            }
            Alert::HandshakeFailure | Alert::ProtocolVersion | Alert::InsufficientSecurity => {
                "the TLS handshake failed. Either the server supports no matching TLS version or \
                 cipher, or it requires a client certificate. Enable TLS 1.2 or 1.3 on the server, \
                 or specify a client certificate (tls-cert, tls-key)"
            }
            _ => {
                "the server requires a client certificate. The certificate was either missing or \
                 rejected. Specify an unexpired certificate from a CA that the server trusts \
                 (tls-cert, tls-key)"
            }
        },
        rustls::Error::InvalidMessage(_) => {
            "this port does not use TLS. Use the server's TLS port, or a URL without TLS"
        }
        _ => "the TLS handshake failed. Check the server log",
    };
    Some(format!("{advice} ({error})"))
}

/// Whether the other end of a new connection speaks TLS, even if it rejects us.
#[cfg_attr(
    not(any(feature = "etcd", feature = "redis")),
    expect(dead_code, reason = "the other clients have libraries that say so")
)]
pub(super) async fn server_speaks_tls(stream: impl AsyncRead + AsyncWrite + Unpin) -> bool {
    let (Ok(config), Ok(server_name)) =
        (TlsFiles::default().read(true), ServerName::try_from("localhost"))
    else {
        return false;
    };
    match TlsConnector::from(config).connect(server_name, stream).await {
        Ok(_) => true,
        Err(error) => {
            let error = tls_error(&error);
            error.is_some_and(|error| !matches!(error, rustls::Error::InvalidMessage(_)))
        }
    }
}

/// The error of TLS in an error, or in one of its causes.
fn tls_error<'a>(error: &'a (dyn Error + 'static)) -> Option<&'a rustls::Error> {
    let mut next = Some(error);
    while let Some(error) = next {
        if let Some(error) = error.downcast_ref() {
            return Some(error);
        }
        // `source` would skip the error that these two wrap.
        next = if let Some(error) = error.downcast_ref::<io::Error>() {
            error.get_ref().map(|error| error as _)
        } else if let Some(error) = error.downcast_ref::<Arc<dyn Error + Send + Sync>>() {
            Some(&**error)
        } else {
            error.source()
        };
    }
    None
}

/// Accepts certificates that are not for the server's host, as long as the server has their key.
#[derive(Debug)]
struct CustomVerifier {
    algorithms: WebPkiSupportedAlgorithms,
    /// The trusted CAs, and the alternative names to accept. `None` accepts any certificate.
    trust: Option<(RootCertStore, Vec<ServerName<'static>>)>,
}

impl ServerCertVerifier for CustomVerifier {
    fn verify_server_cert(
        &self,
        cert: &CertificateDer<'_>,
        others: &[CertificateDer<'_>],
        host: &ServerName<'_>,
        _: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        if let Some((root_store, names)) = &self.trust {
            let cert = ParsedCertificate::try_from(cert)?;
            let all = self.algorithms.all;
            verify_server_cert_signed_by_trust_anchor(&cert, root_store, others, now, all)?;
            if !names.iter().any(|name| verify_server_name(&cert, name).is_ok()) {
                verify_server_name(&cert, host)?;
            }
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        cert: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls12_signature(message, cert, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        cert: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature(message, cert, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

//! Generates server and client TLS certificates, separately for each test.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
};

use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    date_time_ymd,
};
use tempfile::TempDir;

use crate::support::locklab_server::Server;

/// A CA, and a folder with all that it has signed.
pub struct Authority {
    folder: TempDir,
    issuer: Issuer<'static, KeyPair>,
}

/// A certificate and its key, in PEM.
pub struct Certificate {
    pub cert: String,
    pub key: String,
}

impl Authority {
    pub fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let key = KeyPair::generate().unwrap();
        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, "a CA of tests");
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let cert = params.self_signed(&key).unwrap();
        // Some servers run as another user.
        fs::set_permissions(folder.path(), Permissions::from_mode(0o755)).unwrap();
        fs::write(folder.path().join("ca.pem"), cert.pem()).unwrap();
        fs::write(folder.path().join("ca.key"), key.serialize_pem()).unwrap();
        Self { folder, issuer: Issuer::new(params, key) }
    }

    /// Its own certificate.
    pub fn ca(&self) -> String {
        self.file("ca.pem")
    }

    /// The CA's certificate, for use as a server certificate.
    fn ca_as_server_certificate(&self) -> Certificate {
        Certificate { cert: self.ca(), key: self.file("ca.key") }
    }

    fn file(&self, name: &str) -> String {
        self.folder.path().join(name).display().to_string()
    }

    /// A certificate for this name or address, which is also the name of its files.
    pub fn sign(&self, name: &str) -> Certificate {
        self.sign_as(name, name, |_| {})
    }

    /// An expired certificate.
    fn sign_expired(&self, name: &str) -> Certificate {
        self.sign_as("expired", name, |params| {
            params.not_before = date_time_ymd(2020, 1, 1);
            params.not_after = date_time_ymd(2021, 1, 1);
        })
    }

    fn sign_as(
        &self,
        file: &str,
        name: &str,
        change: impl FnOnce(&mut CertificateParams),
    ) -> Certificate {
        let key = KeyPair::generate().unwrap();
        let mut params = CertificateParams::new([name.to_owned()]).unwrap();
        params.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        change(&mut params);
        let cert = params.signed_by(&key, &self.issuer).unwrap();
        let signed = Certificate {
            cert: self.file(&format!("{file}.pem")),
            key: self.file(&format!("{file}.key")),
        };
        fs::write(&signed.cert, cert.pem()).unwrap();
        fs::write(&signed.key, key.serialize_pem()).unwrap();
        signed
    }
}

/// Makes a server on 127.0.0.1 `present` each bad certificate in turn. Locklab must explain each
/// error, sell nothing, and recover once the certificate is valid.
pub async fn assert_certificate_errors_are_reported(
    server: &Server,
    strategy: &str,
    authority: &Authority,
    present: impl AsyncFn(&Certificate),
) {
    let other_authority = Authority::new();
    let good = authority.sign("127.0.0.1");
    let path = format!("/purchase?product=tls&lock={strategy}");
    server.reset_for(strategy, "tls", 100).await;
    for (bad, reason) in [
        (other_authority.sign("127.0.0.1"), "signed by an unknown CA"),
        (authority.sign_expired("127.0.0.1"), "has expired"),
        (authority.sign("10.1.2.3"), "does not match the host"),
        (authority.ca_as_server_certificate(), "presents a CA certificate"),
    ] {
        present(&bad).await;
        server.wait_for_reason(strategy, reason).await;
        server.post(&path).await.assert_unavailable();
        present(&good).await;
        server.wait_for_sale(&path).await;
    }
}

//! Security checks: `Host` validation, CSRF and prefetch protection, the admin token, and response
//! headers. Any web page can make a browser send a request, and a GET is enough to change state
//! here.

use std::{net::IpAddr, str};

use axum::{
    extract::Request,
    http::{HeaderMap, HeaderName, HeaderValue, Version, header, uri::Authority},
    response::Response,
};
use subtle::ConstantTimeEq;

use crate::response::problem::Problem;

/// Routes that change state even on GET.
pub const MUTATING_ROUTES: [&str; 2] = ["/purchase", "/reset"];

/// Read-only routes without secrets, which accept any `Host`: Prometheus, load balancers and probes
/// use whatever name reaches the server.
const ANY_HOST_ROUTES: [&str; 5] = ["/health", "/healthz", "/livez", "/metrics", "/readyz"];

/// The header in which browsers mark a request as same-site or cross-site. Scripts cannot set it.
const SEC_FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

/// Headers that mark a prefetch. Browsers prefetch while the user is still typing a URL.
static PURPOSE_HEADERS: [HeaderName; 4] = [
    HeaderName::from_static("sec-purpose"),
    // Pre-standard headers, which Safari still sends.
    HeaderName::from_static("purpose"),
    HeaderName::from_static("x-purpose"),
    HeaderName::from_static("x-moz"),
];

/// Browser security headers. A response's own value is kept: HTML pages need styles, for example.
const SECURITY_HEADERS: [(HeaderName, HeaderValue); 4] = [
    (header::CACHE_CONTROL, HeaderValue::from_static("no-store")),
    (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    (
        header::CONTENT_SECURITY_POLICY,
        HeaderValue::from_static(
            "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
        ),
    ),
    (
        HeaderName::from_static("cross-origin-resource-policy"),
        HeaderValue::from_static("same-origin"),
    ),
];

/// Validates the host and origin of requests.
pub struct Guard {
    /// Allowed names, beside those of this machine. `None`: every name is allowed.
    names: Option<Vec<String>>,
}

impl Guard {
    /// Creates the guard for a listen address. On loopback, it rejects every non-local host name
    /// that is not in `allowed`. On other addresses, it does so only if `allowed` is not empty.
    pub fn new(listen: IpAddr, allowed: &[String]) -> Self {
        let is_strict = listen.is_loopback() || !allowed.is_empty();
        Self { names: is_strict.then(|| allowed.to_vec()) }
    }

    /// Checks whether the server accepts a request.
    ///
    /// # Errors
    /// The host is foreign, missing or repeated, or a state-changing request is cross-site or a
    /// prefetch.
    pub fn admit(&self, request: &Request) -> Result<(), Problem> {
        let host = host(request)?;
        if let Some(host) = &host
            && !self.is_allowed_host(host.host())
            && !ANY_HOST_ROUTES.contains(&request.uri().path())
        {
            return Err(Problem::refused(format!(
                "host {} is not allowed. Add this host name to the server's --allowed-hosts flag",
                host.host()
            )));
        }
        let is_mutating =
            !request.method().is_safe() || MUTATING_ROUTES.contains(&request.uri().path());
        if is_mutating && is_cross_site(request.headers(), host.as_ref()) {
            let detail = "cross-site requests are not allowed on this route. Instead of following \
                a link, paste the URL into your browser's address bar";
            return Err(Problem::refused(detail));
        }
        if is_mutating && is_prefetch(request.headers()) {
            let detail = "a browser may not prefetch this URL, because the request has side \
                          effects. Open the URL directly";
            return Err(Problem::refused(detail));
        }
        Ok(())
    }

    /// Whether a host is this server. A page's owner can point its name at this server and read the
    /// responses (DNS rebinding). That is impossible with IP addresses, so all are allowed.
    fn is_allowed_host(&self, host: &str) -> bool {
        let Some(names) = &self.names else { return true };
        let host = host.trim_end_matches('.');
        let address = host.trim_start_matches('[').trim_end_matches(']');
        if address.parse::<IpAddr>().is_ok() {
            return true;
        }
        let is_local = |name: &str| name.eq_ignore_ascii_case("localhost");
        // Subdomains of `localhost` are local too.
        host.rsplit('.').next().is_some_and(is_local)
            || names.iter().any(|name| name.eq_ignore_ascii_case(host))
    }
}

/// Adds the browser security headers.
pub fn protect(response: &mut Response) {
    let headers = response.headers_mut();
    for (name, value) in SECURITY_HEADERS {
        headers.entry(name).or_insert(value);
    }
    if headers.get(header::CONTENT_TYPE).is_some_and(|it| it == "text/event-stream") {
        // Otherwise nginx would buffer the events.
        headers.insert("x-accel-buffering", HeaderValue::from_static("no"));
    }
}

/// The host that a request is for. A request that has no host or several must be rejected (RFC
/// 9112, section 3.2), because a proxy may have used another host.
pub fn host(request: &Request) -> Result<Option<Authority>, Problem> {
    let mut hosts = request.headers().get_all(header::HOST).iter();
    let first = hosts.next();
    let second = hosts.next();
    let is_required = request.version() == Version::HTTP_11 && request.uri().authority().is_none();
    match first {
        None if is_required => Err(Problem::malformed_request(
            "the Host header is missing. Send one, such as Host: localhost",
        )),
        None => Ok(request.uri().authority().cloned()),
        Some(_) if second.is_some() => {
            Err(Problem::malformed_request("the request has several Host headers. Send only one"))
        }
        Some(host) => Authority::try_from(host.as_bytes()).map(Some).map_err(|_| {
            Problem::malformed_request(
                "the Host header is invalid. Send a host name and an optional port, such as \
                 localhost:8080",
            )
        }),
    }
}

/// Whether a browser sent the request for a page of another site. The rules are those of Go's
/// `http.CrossOriginProtection` (Filippo Valsorda, "Cross-Site Request Forgery"), but they apply to
/// every method, and use `Referer` if there is no `Origin`. Programs that are not browsers send
/// none of these headers.
fn is_cross_site(headers: &HeaderMap, host: Option<&Authority>) -> bool {
    if let Some(site) = headers.get(SEC_FETCH_SITE) {
        // Another port of the same host counts as the same site, but may have other people's pages.
        return !["same-origin", "none"].iter().any(|allowed| site == allowed);
    }
    // Browsers leave out that header if the server is neither on this machine nor behind TLS.
    let page = headers.get(header::ORIGIN).or_else(|| headers.get(header::REFERER));
    page.is_some_and(|page| {
        let (_, page) =
            str::from_utf8(page.as_bytes()).unwrap_or("").split_once("://").unwrap_or_default();
        let page = page.split('/').next().unwrap_or_default();
        !host.is_some_and(|host| host.as_str().eq_ignore_ascii_case(page))
    })
}

/// Whether the request is a prefetch. If it is rejected, the browser repeats it on navigation.
fn is_prefetch(headers: &HeaderMap) -> bool {
    // Most requests have few headers, so one pass costs less than four lookups.
    let purposes = headers.iter().filter(|(name, _)| PURPOSE_HEADERS.contains(name));
    purposes
        .map(|(_, purpose)| purpose.as_bytes().to_ascii_lowercase())
        .any(|it| it.starts_with(b"prefetch") || it.starts_with(b"preview"))
}

/// Checks that an admin sent the request.
///
/// # Errors
/// The server has an admin token, and the request does not have it.
pub fn require_admin(expected: Option<&str>, headers: &HeaderMap) -> Result<(), Problem> {
    let Some(expected) = expected else { return Ok(()) };
    let given = headers.get(header::AUTHORIZATION).map(|value| value.as_bytes());
    // The scheme is case-insensitive, the token is not.
    let (scheme, given) = given.and_then(|value| value.split_at_checked(7)).unwrap_or_default();
    // Constant-time comparison, to prevent timing attacks.
    if scheme.eq_ignore_ascii_case(b"Bearer ") && bool::from(given.ct_eq(expected.as_bytes())) {
        return Ok(());
    }
    Err(Problem::unauthorized(
        "the admin token is missing or wrong. Send it in the header Authorization: Bearer TOKEN",
    ))
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use axum::body::Body;

    use super::*;

    const LOOPBACK: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

    fn admits(guard: &Guard, path: &str, headers: &[(&str, &str)]) -> bool {
        let mut request = Request::get(path);
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        guard.admit(&request.body(Body::empty()).unwrap()).is_ok()
    }

    #[test]
    fn dns_rebinding_hosts_are_rejected() {
        let names =
            ["rebound.example", "rebound.example:8080", "localhost.example", "notlocalhost"];
        let allowed = ["127.0.0.1:8080", "[::1]:8080", "localhost", "LOCALHOST:1", "a.localhost."];
        let local = Guard::new(LOOPBACK, &[]);
        let open = Guard::new([0, 0, 0, 0].into(), &[]);
        for name in names {
            assert!(!admits(&local, "/stock/p", &[("host", name)]), "{name}");
            assert!(admits(&local, "/metrics", &[("host", name)]), "{name}");
            assert!(admits(&open, "/stock/p", &[("host", name)]), "{name}");
        }
        for name in allowed {
            assert!(admits(&local, "/stock/p", &[("host", name)]), "{name}");
        }
        for listen in [LOOPBACK, [0, 0, 0, 0].into()] {
            let proxied = Guard::new(listen, &["Shop.example".to_owned()]);
            assert!(admits(&proxied, "/", &[("host", "shop.example:443")]));
            assert!(!admits(&proxied, "/", &[("host", "other.example")]), "{listen}");
        }
    }

    #[test]
    fn exactly_one_host_header_is_required() {
        let guard = Guard::new(LOOPBACK, &[]);
        assert!(!admits(&guard, "/", &[]));
        assert!(!admits(&guard, "/", &[("host", "localhost"), ("host", "localhost")]));
        assert!(!admits(&guard, "/", &[("host", "no host")]));
        assert!(admits(&guard, "http://localhost/", &[]), "the target names it");
    }

    #[test]
    fn cross_site_mutations_are_rejected() {
        let guard = Guard::new([0, 0, 0, 0].into(), &[]);
        let host = ("host", "shop:8080");
        for (header, value, is_admitted) in [
            ("sec-fetch-site", "cross-site", false),
            ("sec-fetch-site", "same-site", false),
            ("sec-fetch-site", "same-origin", true),
            ("sec-fetch-site", "none", true),
            ("origin", "http://evil.example", false),
            ("origin", "http://shop:8081", false),
            ("origin", "null", false),
            ("origin", "http://shop:8080", true),
            ("referer", "http://evil.example/shop:8080", false),
            ("referer", "http://shop:8080/strategies", true),
            ("sec-purpose", "prefetch;prerender", false),
            ("purpose", "prefetch", false),
            ("x-purpose", "preview", false),
            ("x-moz", "prefetch", false),
            ("purpose", "to buy", true),
            ("user-agent", "curl/8", true),
        ] {
            for path in ["/purchase?lock=safe", "/reset"] {
                assert_eq!(admits(&guard, path, &[host, (header, value)]), is_admitted, "{value}");
            }
            let posted = Request::post("/races").header(host.0, host.1).header(header, value);
            let posted = guard.admit(&posted.body(Body::empty()).unwrap());
            assert_eq!(posted.is_ok(), is_admitted, "whatever is posted may change something");
            assert!(admits(&guard, "/strategies", &[host, (header, value)]), "it may be looked at");
        }
    }
}

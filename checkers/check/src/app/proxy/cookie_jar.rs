//! The cookies of one client, as RFC 6265 stores and sends them.
//!
//! `Domain` and `Secure` are ignored: there is one host, and it stands in for the real one.

use std::{cmp::Reverse, collections::BTreeSet};

use cookie::Cookie;

/// Beyond this, the oldest cookie is evicted.
const COOKIES_MAX: usize = 300;

#[derive(Debug, Clone)]
struct Stored {
    name: String,
    value: String,
    path: String,
    /// A Unix time. It is infinite for a session cookie.
    expiry: f64,
}

/// The oldest cookie comes first.
#[derive(Debug, Clone, Default)]
pub(super) struct CookieJar(Vec<Stored>);

impl CookieJar {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Applies a `Set-Cookie` header of the response to a request for `path`, at the Unix time `now`.
    pub(super) fn store(&mut self, header: &str, path: &str, now: f64) {
        let Ok(cookie) = Cookie::parse(header) else { return };
        let folder = path.rsplit_once('/').map(|(folder, _)| folder).filter(|it| !it.is_empty());
        let path = cookie.path().filter(|it| it.starts_with('/')).or(folder).unwrap_or("/");
        let max_age = cookie.max_age().map(|age| now + age.as_seconds_f64());
        let expires = cookie.expires_datetime().map(|time| time.unix_timestamp() as f64);
        let new = Stored {
            name: cookie.name().to_owned(),
            value: cookie.value().to_owned(),
            path: path.to_owned(),
            expiry: max_age.or(expires).unwrap_or(f64::INFINITY),
        };
        match self.0.iter_mut().find(|old| old.name == new.name && old.path == new.path) {
            Some(old) => *old = new,
            None => self.0.push(new),
        }
        self.0.retain(|cookie| cookie.expiry > now);
        self.0.drain(..self.0.len().saturating_sub(COOKIES_MAX));
    }

    /// The `Cookie` header of a request that already has the cookies in `own`, which take
    /// precedence. `None` if there is nothing to add.
    pub(super) fn header(&self, path: &str, own: &str, now: f64) -> Option<String> {
        let own_names: BTreeSet<String> =
            Cookie::split_parse(own).flatten().map(|cookie| cookie.name().to_owned()).collect();
        let applies = |cookie: &&Stored| {
            cookie.expiry > now
                && is_within(path, &cookie.path)
                && !own_names.contains(&cookie.name)
        };
        let mut cookies: Vec<&Stored> = self.0.iter().filter(applies).collect();
        cookies.sort_by_key(|cookie| Reverse(cookie.path.len()));
        let pairs = cookies.iter().map(|Stored { name, value, .. }| format!("{name}={value}"));
        let pairs = pairs.chain((!own.is_empty()).then(|| own.to_owned()));
        (!cookies.is_empty()).then(|| pairs.collect::<Vec<_>>().join("; "))
    }
}

fn is_within(path: &str, scope: &str) -> bool {
    let rest = path.strip_prefix(scope);
    rest.is_some_and(|rest| rest.is_empty() || scope.ends_with('/') || rest.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: f64 = 1_800_000_000.0;

    #[test]
    fn a_request_gets_the_live_cookies_of_its_path() {
        let mut jar = CookieJar::default();
        for header in [
            "a=\"x%20y\"; Path=/",
            "a=inner; path=/shop",
            "default=1",
            "gone=1; Path=/",
            "gone=deleted; Path=/; expires=Thu, 01-Jan-1970 00:00:01 GMT",
            "brief=1; Path=/; Max-Age=5; Expires=Thu, 01 Jan 1970 00:00:00 GMT",
            "malformed",
        ] {
            jar.store(header, "/auth/login", NOW);
        }
        for (path, own, later, expected) in [
            ("/shop/cart", "", 0.0, Some("a=inner; a=\"x%20y\"; brief=1")),
            ("/shopping", "b=2", 5.0, Some("a=\"x%20y\"; b=2")),
            ("/auth/me", "a=own", 5.0, Some("default=1; a=own")),
            ("/", "a=own", 5.0, None),
        ] {
            assert_eq!(jar.header(path, own, NOW + later).as_deref(), expected, "{path}");
        }
    }
}

//! Learns the secrets that a request carries.

mod fields;
#[cfg(test)]
mod tests;

use hyper::{HeaderMap, Uri};

use self::fields::Fields;
pub(crate) use crate::engine::secrets::{
    MASK, Secrets, index::Priority, naming::is_secret_name, opaque::is_encoded,
};

impl Secrets {
    pub(crate) fn add_request(
        &self,
        uri: &Uri,
        headers: &HeaderMap,
        body: &[u8],
        priority: Priority,
    ) {
        let Fields { secrets, cookies, names, .. } = Fields::of(uri, headers, body);
        secrets.iter().for_each(|secret| self.add(secret, Priority::High));
        cookies.iter().for_each(|cookie| self.add(cookie, priority));
        // A segment of a path may be the secret of a variable.
        let names = Vec::from_iter(names.iter().filter(|name| self.mask_variables(name) == **name));
        self.add_names(names.into_iter().map(String::as_str));
    }
}

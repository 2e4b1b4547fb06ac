//! Builds all key and channel names, with the configured prefix and cluster hash tags.

use std::{fmt, str::FromStr};

use redis::{RedisWrite, ToRedisArgs, ToSingleRedisArg};

use super::{RedisClient, cluster::slots};

/// The longest prefix, in bytes.
const PREFIX_MAX: usize = 64;

/// What the names of all keys and channels of a client begin with; nothing by default.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Prefix(String);

impl fmt::Display for Prefix {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The text is not a valid prefix. Braces would decide where a cluster puts a key, and an ACL would
/// read `*`, `?` and brackets as patterns.
#[derive(Debug, thiserror::Error)]
#[error("expected at most {PREFIX_MAX} characters from A-Z a-z 0-9 _ . : / -, such as shop:")]
pub struct InvalidPrefix;

impl FromStr for Prefix {
    type Err = InvalidPrefix;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let allowed = |c: u8| c.is_ascii_alphanumeric() || b"_.:/-".contains(&c);
        if text.len() <= PREFIX_MAX && text.bytes().all(allowed) {
            Ok(Self(text.to_owned()))
        } else {
            Err(InvalidPrefix)
        }
    }
}

/// The name of a key or of a channel, which is written straight into a command.
#[derive(Debug, Clone, Copy)]
pub struct RedisKey<'a, T> {
    prefix: &'a str,
    kind: &'static str,
    tag: Tag<'a>,
    owner: T,
}

/// The hash tag, which puts all keys of a name in one cluster slot.
#[derive(Debug, Clone, Copy)]
enum Tag<'a> {
    Untagged,
    /// The beginning of the owner.
    OwnerPrefix,
    /// The beginning of another name, with whose keys this one is used together.
    Of(&'a str),
}

impl<T: fmt::Display> fmt::Display for RedisKey<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let prefix = self.prefix;
        let kind = self.kind;
        let owner = &self.owner;
        match self.tag {
            // The common case. `write!` would take several times as long.
            Tag::Untagged => {
                if !prefix.is_empty() {
                    f.write_str(prefix)?;
                }
                f.write_str(kind)?;
                owner.fmt(f)
            }
            Tag::OwnerPrefix => {
                let owner = owner.to_string();
                let tag = slots::tag(&owner);
                match &owner[tag.len()..] {
                    // A key without an owner may be in any slot.
                    "" if tag.is_empty() => write!(f, "{prefix}{kind}"),
                    rest => write!(f, "{prefix}{kind}{{{tag}}}{rest}"),
                }
            }
            // No name has a slash here, so this is no key of the other name.
            Tag::Of(name) => write!(f, "{prefix}{kind}{{{}}}/{owner}", slots::tag(name)),
        }
    }
}

impl<T: fmt::Display> ToRedisArgs for RedisKey<'_, T> {
    fn write_redis_args<W: ?Sized + RedisWrite>(&self, out: &mut W) {
        out.write_arg_fmt(self);
    }
}

impl<T: fmt::Display> ToSingleRedisArg for RedisKey<'_, T> {}

impl RedisClient {
    /// The key or channel of this kind for `owner`: `lock:` and `p` give `lock:p`, or `shop:lock:p`
    /// with the prefix `shop:`. Pass `""` for a key without an owner.
    ///
    /// In a cluster, it is `lock:{p}`, and `lock:{p}:red` for `p:red`: keys with the same text in
    /// braces are at the same node.
    #[must_use]
    pub fn key<T: fmt::Display>(&self, kind: &'static str, owner: T) -> RedisKey<'_, T> {
        let tag = if self.is_cluster() { Tag::OwnerPrefix } else { Tag::Untagged };
        RedisKey { prefix: &self.prefix.0, kind, tag, owner }
    }

    /// A key of this kind that is used in one step with the keys of `name`, but belongs to `owner`.
    /// Only in a cluster does it matter whose keys it is used with.
    #[must_use]
    pub fn key_beside<'a, T: fmt::Display>(
        &'a self,
        name: &'a str,
        kind: &'static str,
        owner: T,
    ) -> RedisKey<'a, T> {
        let tag = if self.is_cluster() { Tag::Of(name) } else { Tag::Untagged };
        RedisKey { prefix: &self.prefix.0, kind, tag, owner }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_of_a_name_share_a_hash_tag() {
        let key = |tag, owner| RedisKey { prefix: "shop:", kind: "lock:", tag, owner }.to_string();
        assert_eq!(key(Tag::Untagged, "p:red"), "shop:lock:p:red");
        assert_eq!(key(Tag::OwnerPrefix, "p"), "shop:lock:{p}");
        assert_eq!(key(Tag::OwnerPrefix, "p:red"), "shop:lock:{p}:red");
        assert_eq!(key(Tag::OwnerPrefix, ""), "shop:lock:");
        assert_eq!(key(Tag::Of("p:red"), "0f:k"), "shop:lock:{p}/0f:k");
    }

    #[test]
    fn prefixes_are_safe_in_acls_and_clusters() {
        for good in ["", "shop:", "a/b-c_d.e:", &"x".repeat(64)] {
            assert_eq!(good.parse::<Prefix>().unwrap().to_string(), good);
        }
        for bad in ["{shop}:", "shop*", "sho?:", "[ab]:", "a b", "a\n", "ü:", &"x".repeat(65)] {
            assert!(bad.parse::<Prefix>().is_err(), "{bad:?}");
        }
    }
}

//! Hash slots: each key of a Redis Cluster maps to one of 16,384 slots, and each slot to one
//! primary ("Redis cluster specification", "Key distribution model").

use redis::{Arg, Cmd};

pub(in crate::clients::redis) const SLOTS: u16 = 16_384;

/// The hash tag of a name: the part before the first colon, or the whole name. So `shoes:red` and
/// `shoes:blue` share a slot, and can be sold atomically.
pub(in crate::clients::redis) fn tag(name: &str) -> &str {
    name.split(':').next().filter(|tag| !tag.is_empty()).unwrap_or(name)
}

pub(in crate::clients::redis) fn of_name(name: &str) -> u16 {
    of_key(tag(name).as_bytes())
}

/// The slot of a key. If there is something between its first braces, only that counts.
pub(in crate::clients::redis) fn of_key(key: &[u8]) -> u16 {
    let between = || {
        let begin = key.iter().position(|byte| *byte == b'{')? + 1;
        let length = key[begin..].iter().position(|byte| *byte == b'}')?;
        (length > 0).then(|| &key[begin..begin + length])
    };
    crc16(between().unwrap_or(key)) % SLOTS
}

/// The slot of the first key of a command; `None` if the command is about no key. Knows the
/// commands that are sent here.
pub(in crate::clients::redis) fn of_command(command: &Cmd) -> Option<u16> {
    let mut words = command.args_iter().filter_map(|word| match word {
        Arg::Simple(word) => Some(word),
        _ => None,
    });
    let before_key = match words.next()? {
        b"INFO" | b"PUBSUB" | b"SCRIPT" | b"TIME" => return None,
        // The script, its hash or its name, and the number of its keys.
        b"EVAL" | b"EVALSHA" | b"FCALL" | b"EVAL_RO" | b"EVALSHA_RO" | b"FCALL_RO" => 2,
        _ => 0,
    };
    words.nth(before_key).map(of_key)
}

/// CRC16 as the specification defines it: the variant that others call XMODEM.
fn crc16(text: &[u8]) -> u16 {
    text.iter().fold(0, |crc: u16, byte| {
        let shift = |crc: u16, _| {
            let shifted = crc << 1;
            if crc & 0x8000 == 0 { shifted } else { shifted ^ 0x1021 }
        };
        (0..8).fold(crc ^ (u16::from(*byte) << 8), shift)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// These are what `CLUSTER KEYSLOT` answers.
    #[test]
    fn slots_are_those_of_redis() {
        for (key, slot) in [("123456789", 12_739), ("foo", 12_182), ("lock:{foo}:red", 12_182)] {
            assert_eq!(of_key(key.as_bytes()), slot, "{key}");
        }
        let [empty, whole] = ["foo{}{bar}", "{foo}{}{bar}"].map(|key| of_key(key.as_bytes()));
        assert_ne!(empty, of_key(b"bar"), "nothing between the first braces");
        assert_eq!(whole, of_key(b"foo"));
    }

    #[test]
    fn names_with_one_hash_tag_share_a_slot() {
        assert_eq!(of_name("shoes:red"), of_name("shoes:blue:42"));
        assert_ne!(of_name("shoes-red"), of_name("shoes-blue"));
        for (name, whole) in [("p", "p"), (":p", ":p"), ("p:", "p"), ("postgres/p", "postgres/p")] {
            assert_eq!(tag(name), whole);
        }
    }

    #[test]
    fn the_key_of_a_command_is_found() {
        let of = |words: &[&str]| of_command(redis::cmd(words[0]).arg(&words[1..]));
        let slot = Some(of_key(b"foo"));
        assert_eq!(of(&["SET", "lock:{foo}", "{bar}"]), slot);
        for name in ["EVAL", "EVALSHA", "FCALL"] {
            assert_eq!(of(&[name, "0f", "1", "lock:{foo}", "{bar}"]), slot);
        }
        assert_eq!(of(&["PUBSUB", "NUMSUB", "released:{foo}"]), None);
        assert_eq!(of(&["TIME"]), None);
    }
}

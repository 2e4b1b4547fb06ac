//! Feeds arbitrary bytes to the parsers of the wire protocols, for `make fuzz`.

use std::{hint::black_box, iter};

use crate::app::{
    model::statement::{catalog::Catalog, dialect::Dialect, parsed::Statement},
    proxy::{mysql_packets, postgres_messages, socket::Framing},
};

/// Parses each message both as a client's and as a server's.
pub fn postgres(bytes: &[u8]) {
    black_box(postgres_messages::startup_length(bytes));
    let mut requests = postgres_messages::Requests::default();
    let mut responses = postgres_messages::Responses::default();
    for message in split(bytes, postgres_messages::message_length) {
        classify(requests.read(message).as_slice(), Dialect::Postgres);
        responses.read(message);
    }
}

/// Parses each packet as a handshake, and as a command or a part of the response to one.
pub fn mysql(bytes: &[u8]) {
    let mut requests = mysql_packets::Requests::default();
    let mut packets = split(bytes, mysql_packets::packet_length);
    while let Some(packet) = packets.next() {
        black_box(mysql_packets::edit_greeting(&mut packet.to_vec()));
        black_box(mysql_packets::edit_login(&mut packet.to_vec()));
        let command @ [code, ..] = &packet[4..] else { continue };
        classify(requests.read(command).as_slice(), Dialect::Mysql);
        let mut responses = mysql_packets::Responses::to(*code);
        black_box(packets.any(|packet| responses.read(&packet[4..])));
        requests.record(command, &responses);
    }
}

fn split(mut bytes: &[u8], length: Framing) -> impl Iterator<Item = &[u8]> {
    iter::from_fn(move || bytes.split_off(..length(bytes)?))
}

fn classify(batch: &[(String, Vec<String>)], dialect: Dialect) {
    black_box(Statement::sql(batch, dialect, &Catalog::default()));
}

#[cfg(test)]
mod tests {
    use rand::{RngExt, SeedableRng, rngs::SmallRng};

    use super::*;

    #[test]
    #[ignore = "slow"]
    fn damaged_messages_do_not_panic() {
        let postgres_seed = include_bytes!("../../../../fuzz/seeds/postgres/extended").as_slice();
        let mysql_seed = include_bytes!("../../../../fuzz/seeds/mysql/prepared").as_slice();
        assert_eq!(split(postgres_seed, postgres_messages::message_length).count(), 7);
        assert_eq!(split(mysql_seed, mysql_packets::packet_length).count(), 8);
        let mut random = SmallRng::seed_from_u64(1);
        for _ in 0..5_000 {
            for (parse, seed) in [(postgres as fn(&[u8]), postgres_seed), (mysql, mysql_seed)] {
                let mut bytes = seed.to_vec();
                for _ in 0..3 {
                    bytes[random.random_range(0..seed.len())] = random.random();
                }
                parse(&bytes);
            }
        }
    }
}

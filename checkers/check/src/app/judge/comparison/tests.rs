//! Learns patterns from written-out runs, and compares other runs with them.

use std::{io::Write, sync::Arc};

use base64::{
    Engine,
    prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD},
};
use flate2::{Compression, write::ZlibEncoder};
use rand::{RngExt, SeedableRng, rngs::SmallRng};

use crate::app::{
    judge::comparison::{
        pattern::{Pattern, Sample},
        record::{self, Record},
        record_diff::DiffKind,
    },
    model::{
        clock::Clock,
        encoding,
        table::{Change, Table},
        tokens,
    },
    project::ignored_data::Ignored,
};

/// 2026-01-01 00:00:07.
const START: f64 = 1_767_225_607.0;

/// Each line is `TABLE|CELL|…`, with a leading `-` for a row of the seed that is gone. The columns
/// are `id`, `a`, `b` and `c`.
fn records_without(lines: &[&str], ignore: &[&str]) -> Vec<Record> {
    let change = |line: &&str| {
        let mut cells = line.trim_start_matches('-').split('|');
        let name = cells.next().unwrap();
        let row: Vec<_> = cells.map(|it| (it != "NULL").then(|| it.to_owned())).collect();
        let table = Arc::new(Table::with_key(name, &["id", "a", "b", "c"][..row.len()]));
        Change { table, row, count: if line.starts_with('-') { -1 } else { 1 } }
    };
    let ignore: Vec<String> = ignore.iter().map(|it| (*it).to_owned()).collect();
    let ignored = Ignored::new(&ignore, Default::default());
    record::of_rows(&lines.iter().map(change).collect::<Vec<_>>(), &ignored)
}

/// Runs start ten seconds apart, and take one.
fn sample(records: &[Record], number: usize) -> Sample<'_> {
    Sample { records, clock: Clock { start: START + 10.0 * number as f64, length: 1.0 } }
}

fn learn(serial: [&[&str]; 2]) -> Option<Pattern> {
    let runs = serial.map(|lines| records_without(lines, &[]));
    Pattern::learn(&[sample(&runs[0], 0), sample(&runs[1], 1)])
}

/// The differences of a third run, in words.
fn differences(serial: [&[&str]; 2], run: &[&str]) -> Vec<String> {
    let pattern = learn(serial).unwrap();
    let records = records_without(run, &[]);
    let run = sample(&records, 2);
    if pattern.matches_data(run) {
        return Vec::new();
    }
    let differences = pattern.data_differences(run);
    assert!(!differences.is_empty(), "a mismatch has no explanation");
    let words = differences.into_iter().flat_map(|it| match it.kind {
        DiffKind::Changed { cells } => {
            let cells = cells.into_iter();
            cells
                .map(|c| {
                    format!(
                        "{}.{}{}: {} for {}",
                        it.name, c.column, c.path, c.value, c.serial_value
                    )
                })
                .collect()
        }
        kind => vec![format!("{}: {kind:?}", it.name)],
    });
    words.collect()
}

const NONE: [&str; 0] = [];

#[test]
fn a_time_in_one_row_does_not_hide_another_row() {
    let run = |stock, time| {
        let lines = ["-meta|1|10".to_owned(), format!("meta|1|{stock}"), "-meta|2|".to_owned()];
        [&lines[..], &[format!("meta|2|{}", START + time)]].concat()
    };
    let runs = [run(8, 0.25), run(8, 10.5), run(8, 20.75), run(9, 20.75)];
    let [one, two, same, lost] =
        runs.each_ref().map(|it| it.iter().map(String::as_str).collect::<Vec<_>>());
    assert_eq!(differences([&one, &two], &same), NONE);
    assert_eq!(differences([&one, &two], &lost), ["meta.a: 9 for 8"]);
}

#[test]
fn a_volatile_member_does_not_hide_the_rest_of_its_document() {
    let serial: [&[&str]; 2] = [
        &[r#"docs|1|{"n": 2, "at": "2026-01-01T00:00:07Z", "note": "a b"}"#],
        &[r#"docs|1|{"n": 2, "at": "2026-01-01T00:00:17Z", "note": "a b c"}"#],
    ];
    let same = r#"docs|1|{"note": "x", "at": "2026-01-01T00:00:28Z", "n": 2}"#;
    assert_eq!(differences(serial, &[same]), NONE);
    assert_eq!(differences(serial, &[&same.replace("2}", "1}")]), ["docs.a.n: 1 for 2"]);
}

/// A value with a counter and a time, in some encoding.
type Encoder = fn(u8, f64) -> String;

fn packed(count: u8, time: f64) -> Vec<u8> {
    [&b"\0\x11\x01"[..], &time.to_le_bytes(), &[count, 0, 0, 0], b"\xff\xffplan"].concat()
}

fn compressed(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(b"header".to_vec(), Compression::default());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn a_time_hides_no_lost_update_at_any_size_or_in_any_encoding() {
    let encoders: [Encoder; 7] = [
        |count, time| {
            format!(r#"{{"text": "{}", "n": {count}, "at": {time}}}"#, "a".repeat(100_000))
        },
        |count, time| format!("{} at {time}, seen {count} times", "word ".repeat(20_000)),
        |count, time| encoding::text(&packed(count, time)),
        |count, time| {
            encoding::text(&[&time.to_be_bytes()[..], &u64::from(count).to_be_bytes()].concat())
        },
        |count, time| {
            encoding::text(
                &[&b"\x80\x01 at "[..], time.to_string().as_bytes(), b"\xff seen ", &[count]]
                    .concat(),
            )
        },
        |count, time| encoding::text(&compressed(&packed(count, time))),
        |count, time| {
            BASE64_STANDARD.encode(format!(r#"a:2:{{s:1:"n";i:{count};s:2:"at";d:{time};}}"#))
        },
    ];
    for (index, encode) in encoders.into_iter().enumerate() {
        let row = |count, time| format!("docs|1|{}", encode(count, START + time));
        let serial = [row(2, 0.123_4), row(2, 10.987_65)];
        let differences = |run: String| differences([&[&serial[0]], &[&serial[1]]], &[&run]);
        assert_eq!(differences(row(2, 20.555_5)), NONE, "encoder {index}");
        let lost = differences(row(1, 20.555_5));
        assert!(lost.len() == 1 && lost[0].len() < 5_000, "encoder {index}: {lost:?}");
    }
}

#[test]
fn what_compressed_sessions_share_by_accident_is_not_compared() {
    let session = |order: u64| {
        let hash = hex::encode(SmallRng::seed_from_u64(1).random::<[u8; 32]>());
        let json = format!(r#"{{"backend":"auth.EmailBackend","hash":"{hash}","order":{order}}}"#);
        let stream = &compressed(json.as_bytes())[b"header".len()..];
        format!(".{}", BASE64_URL_SAFE_NO_PAD.encode(stream))
    };
    let mut accidents = 0;
    for order in 1..200 {
        let sessions = [order, order + 2, order + 4].map(session);
        let (prefix, _) = tokens::affixes(&[&sessions[0], &sessions[1]]);
        accidents += usize::from(!sessions[2].starts_with(prefix));
        let [one, two, run] = sessions.map(|it| format!("sessions|1|{it}:signature"));
        assert_eq!(differences([&[&one], &[&two]], &[&run]), NONE, "order {order}");
    }
    assert!(accidents > 0);
    let labelled =
        differences([&["orders|1|paid-eJxa"], &["orders|1|paid-eJyb"]], &["orders|1|open-eJzc"]);
    assert_eq!(labelled.len(), 1);
}

#[test]
fn a_random_binary_value_is_a_generated_one() {
    let row = |seed| {
        format!("keys|1|{}", encoding::text(&SmallRng::seed_from_u64(seed).random::<[u8; 32]>()))
    };
    assert_eq!(differences([&[&row(1)], &[&row(2)]], &[&row(3)]), NONE);
}

#[test]
fn times_are_compared_as_offsets() {
    let serial: [&[&str]; 2] =
        [&["subs|1|2026-03-02 00:00:07.5+00"], &["subs|1|2026-03-02 00:00:17.25+00"]];
    assert_eq!(differences(serial, &["subs|1|2026-03-02 00:00:28+00"]), NONE);
    let lost = differences(serial, &["subs|1|2026-01-31 00:00:27+00"]);
    assert_eq!(lost, ["subs.a: now + 30 days for now + 60 days"]);
    assert_eq!(differences(serial, &["subs|1|NULL"]).len(), 1);
}

const ORDERS: [&[&str]; 2] = [
    &["orders|1|ann", "orders|2|bob", "items|101|1|ann", "items|102|2|bob"],
    &["orders|3|ann", "orders|4|bob", "items|103|3|ann", "items|104|4|bob"],
];

#[test]
fn ids_may_cross_but_a_wrong_foreign_key_shows() {
    let crossed = ["orders|6|ann", "orders|5|bob", "items|105|6|ann", "items|106|5|bob"];
    assert_eq!(differences(ORDERS, &crossed), NONE);
    let wrong = ["orders|5|ann", "orders|6|bob", "items|106|6|ann", "items|105|6|bob"];
    assert_eq!(differences(ORDERS, &wrong), ["items.a: 6 for 5"]);
}

#[test]
fn ids_are_renamed_inside_texts() {
    let serial: [&[&str]; 2] = [
        &[
            "orders|ORD-8|ann",
            "orders|ORD-9|bob",
            "mails|101|ann: /orders/8",
            "mails|102|bob: /orders/9",
        ],
        &[
            "orders|ORD-10|ann",
            "orders|ORD-11|bob",
            "mails|103|ann: /orders/10",
            "mails|104|bob: /orders/11",
        ],
    ];
    let run = |link| ["orders|ORD-12|ann", "orders|ORD-13|bob", "mails|105|bob: /orders/13", link];
    assert_eq!(differences(serial, &run("mails|106|ann: /orders/12")), NONE);
    assert_eq!(differences(serial, &run("mails|106|ann: /orders/13")).len(), 1);
}

#[test]
fn two_rows_cannot_share_a_generated_token() {
    let serial: [&[&str]; 2] = [
        &["keys|1|tok_a-9Xq_81z", "keys|2|tok_ZZp0w77k"],
        &["keys|3|tok_Qm3--a0b1", "keys|4|tok_77hGk2_p"],
    ];
    assert_eq!(differences(serial, &["keys|5|tok_-_-abcde", "keys|6|tok_12345678"]), NONE);
    let shared = differences(serial, &["keys|5|tok_12345678", "keys|6|tok_12345678"]);
    assert_eq!(shared, ["keys.a: tok_12345678 for a value of its own"]);
}

#[test]
fn a_short_random_number_matches_any_and_is_reported() {
    let serial: [&[&str]; 2] = [
        &["log|1|ann|took 12 ms", "log|2|bob|took 9 ms"],
        &["log|3|ann|took 7 ms", "log|4|bob|took 31 ms"],
    ];
    assert_eq!(differences(serial, &["log|5|ann|took 400 ms", "log|6|bob|took 400 ms"]), NONE);
    assert_eq!(differences(serial, &["log|5|ann|took 4 ms", "log|6|bob|failed"]).len(), 1);
    assert!(learn(serial).unwrap().uncompared().all(|it| it.column == "b"));
    assert_eq!(learn(serial).unwrap().uncompared().count(), 2);
}

#[test]
fn identical_parents_are_assigned_by_their_children() {
    let serial: [&[&str]; 2] = [
        &["carts|1", "carts|2", "items|101|1|x", "items|102|2|y"],
        &["carts|3", "carts|4", "items|103|3|x", "items|104|4|y"],
    ];
    assert_eq!(
        differences(serial, &["carts|5", "carts|6", "items|105|6|x", "items|106|5|y"]),
        NONE
    );
}

#[test]
fn extra_missing_and_untouched_rows_are_named() {
    let extra = ["orders|5|ann", "orders|6|bob", "orders|7|bob", "items|105|5|ann"];
    let expected = [
        "orders: Extra { count: 3, serial_count: 2 }",
        "items: Missing { count: 1, serial_count: 2 }",
    ];
    assert_eq!(differences(ORDERS, &extra), expected);
    let sale: &[&str] = &["-products|1|5", "products|1|3"];
    assert_eq!(differences([sale, sale], &[]), ["products.a: 5 for 3"]);
}

#[test]
fn runs_with_different_row_counts_have_no_common_pattern() {
    assert!(learn([&["orders|1"], &["orders|2", "orders|3"]]).is_none());
}

#[test]
fn thousands_of_rows_are_matched() {
    let rows =
        |from: usize| (from..from + 5_000).map(|id| format!("log|{id}|same")).collect::<Vec<_>>();
    let runs = [0, 5_000, 10_000].map(rows);
    let [one, two, three] =
        runs.each_ref().map(|it| it.iter().map(String::as_str).collect::<Vec<_>>());
    assert_eq!(differences([&one, &two], &three), NONE);
    assert_eq!(differences([&one, &two], &three[1..]).len(), 1);
}

#[test]
fn ignored_tables_and_columns_leave_no_record() {
    let lines = ["-products|1|5|0", "products|1|5|7", "orders|1"];
    assert_eq!(records_without(&lines, &["Products.b", "orders"]), []);
    assert_eq!(records_without(&lines, &["products.a"]).len(), 2);
}

#[test]
fn an_unknown_name_lists_the_known_ones() {
    let tables =
        [Table::with_key("products", &["id"]), Table::with_key("orders", &["id", "paid_at"])]
            .map(Arc::new);
    let check = |name: &str| Ignored::new(&[name.to_owned()], Default::default()).check(&tables);
    for (name, known) in [
        ("order", "products, orders. For a Redis key, pass 'order*'"),
        ("orders.paid", "id, paid_at"),
    ] {
        assert!(check(name).unwrap_err().reason.ends_with(&format!("are {known}")), "{name}");
    }
    assert!(check("POST /v1/events").is_ok() && check("email.body").is_ok());
}

#[test]
fn a_long_value_that_an_update_sometimes_keeps_is_one_outcome() {
    let seed = "-s|1|0123456789abcdef|0";
    let [kept, changed] = ["s|1|0123456789abcdef|1", "s|1|fedcba9876543210|1"];
    assert_eq!(differences([&[seed, kept], &[seed, changed]], &[seed, kept]), [""; 0]);
    let lost = [seed, "s|1|0123456789abcdef|2"];
    assert_eq!(differences([&[seed, kept], &[seed, changed]], &lost), ["s.b: 2 for 1"]);
    // A status that only one run changes is another outcome.
    assert!(learn([&["-s|1|new|0", "s|1|new|1"], &["-s|1|new|0", "s|1|paid|1"]]).is_none());
}

#[test]
fn a_long_number_in_json_keeps_every_digit() {
    let parsed = super::record::parse(
        r#"{"mask": 1208925819614629174706177, "a\"1234567890123456789": [-1.5]}"#,
    );
    assert_eq!(
        parsed,
        serde_json::json!({ "mask": "1208925819614629174706177", "a\"1234567890123456789": ["-1.5"] })
    );
}

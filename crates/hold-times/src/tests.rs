//! Tests of the hold time parser: formats, encodings, ambiguous input and size limits.

use super::{
    limits::{COLUMNS_MAX, LINE_BYTES_MAX, LINES_MAX},
    *,
};

/// Answers the request for a unit with `--unit=ms`, as a user would.
fn parse_as_millis(bytes: &[u8], options: Options<'_>) -> Result<HoldTimes, String> {
    match parse(bytes, options) {
        Err(error) if error.contains("have no unit") => {
            parse(bytes, Options { unit: Some("ms"), ..options })
        }
        result => result,
    }
}

fn read(text: &str) -> Result<HoldTimes, String> {
    read_with(text, None, None)
}

fn read_with(text: &str, column: Option<&str>, unit: Option<&str>) -> Result<HoldTimes, String> {
    parse_as_millis(text.as_bytes(), Options { column, unit, ..Options::default() })
}

/// Each has the hold times 12.5 ms, 0.75 ms and 1,900 ms.
const EQUIVALENT: &[&str] = &[
    "12.5\n0.75\n1900\n",
    "12.5ms\n\n750us\n 1.9s \n",
    "12,5\n0,75\n1900",
    "1.25E+01\n7.5e-1\n1.9E3\n",
    "12.5\n.75\n1,900\n",
    "12,5\n0,75\n1.900\n",
    "12,5\n0,75\n1\u{202f}900\n",
    "12.5\n0.75\n1'900.0\n",
    "\"hold\"\n\"12.5 ms\"\n\"750 µs\"\n\"1.9 s\"\n",
    "hold\n12,5 ms\n0,75 ms\n1,9 s\n",
    "hold time, ms\n12,5\n0,75\n1900,0\n",
    "hold_seconds\n0.0125\n0.00075\n1.9\n",
    "hold_us\n12500\n750\n1900000\n",
    "holdNanos\n12500000\n750000\n1900000000\n",
    "Hold [µs]\n12500\n750\n1900000\n",
    "Hold （µs）\n12500\n750\n1900000\n",
    "# hold_s\n1.25e-02\n7.5e-04\n1.9e+00\n",
    "id,hold\n,(s)\n1,0.0125\n2,0.00075\n3,1.9\n",
    "elapsed,status\n12.5,200\n0,200\n0.75,200\n1900,200\n",
    "id,hold_ms\n1,12.5\n2,\n3,0.75\n4\n5,1900\n",
    "#,hold_ms\n#1,12.5\n#2,0.75\n#3,1900\n",
    "hold,unit\n12.5,ms\n750,us\n1.9,s\n",
    "12.5;ms\n750;us\n1.9;s\n",
    "label,hold,ok\nGet total,12.5,y\nb,0.75,y\nc,1900,y\nGrand total,1913.25,y\n",
    "threshold,duration\n5,12.5\n5,0.75\n5,1900\n",
    "held,retry_count,duration\nyes,4,12.5\nno,2,0.75\nyes,3,1900\n",
    "Time,hold\n10:00,NaN\n10:01,12.5 ms\n10:02,750 µs\n10:03,#N/A\n10:04,1.90 s\n",
    "Time,\"hold{job=\"\"shop\"\"}\"\n1797919550000,12.5\n1797919551000,0.75\n1797919552000,1900\n",
    "anything,\n12.5,\n0.75,\n1900,\n",
    "n,hold_ms,SampleCount\n1,12.5,1\n2,0.75,1\n3,1900,1\n",
    "avg_hold_ms,duration_ms\n9,12.5\n9,0.75\n9,1900\n",
    "hold_ms,outcome\n12.5,error\n0.75,sold\n1900,timeout\n",
    "Zeit;Haltezeit\n05:00:00;12,5\n05:00:01;0,75\n05:00:02;1.900,00\n",
    "sep=;\nid;hold\n1;12,5\n;\n2;0,75\n3;1900\n",
    "work\thold\n1\t12,5\n2\t0,75\n3\t1900\n",
    "id,hold\t\n1,12.5\t\n2,0.75\t\n3,1900\t\n",
    " id | hold\n----+-----\n  1 | 12.5\n  2 | 0.75\n  3 | 1900\n(3 rows)\n",
    "Hold times, March\n# exported 2026-03-31\n\nid,hold\n1,12.5\n# gap\n2,0.75\n3,1900\n",
    "Report,,\n,,\nid,hold,note\n1,12.5,\"a, b\"\n2,0.75,\"c\nd\"\n3,\"1,900\",\n",
    "note,hold\n\"a \"\",\"\" b\",12.5\n5\" disk,0.75\n\"\",1900\n",
    "Hold times\nhold_ms\n12.5\n0.75\nhold_ms\n1900\nTotal: 1913.25\n",
    "name,hold\nMax,12.5\nSubtotal,12.5\nb,0.75\nc,1900\nGrand Total,1913.25\nAverage,637.75\n",
    "metric_name,timestamp,metric_value\nhold,1,12.5\nhold,2,0.75\nhold,3,1900\n",
    "timeStamp,elapsed,label,responseCode,Latency\n1797919550000,12.5,a,200,9\n\
     1797919550001,0.75,a,200,1\n1797919550002,1900,a,200,9\n",
    "{\"hold_ms\":12.5,\"wait_ms\":1}\n{\"hold_ms\":0.75}\n{\"hold_ms\":0}\n{\"hold_ms\":1900}\n",
];

#[test]
fn equivalent_files_give_the_same_hold_times_in_every_encoding() {
    for text in EQUIVALENT {
        for ending in ["\n", "\r\n", "\r"] {
            let plain = text.replace('\n', ending);
            let mut files = Vec::new();
            for text in [format!("\u{feff}{plain}"), plain.clone()] {
                files.push(text.encode_utf16().flat_map(u16::to_le_bytes).collect());
                files.push(text.encode_utf16().flat_map(u16::to_be_bytes).collect());
                files.push(text.into_bytes());
            }
            files.extend(plain.chars().map(|c| u8::try_from(c).ok()).collect::<Option<Vec<_>>>());
            for file in files {
                let millis = parse_as_millis(&file, Options::default()).map(|read| read.millis);
                assert_eq!(millis, Ok(vec![12.5, 0.75, 1_900.0]), "{plain:?} as {file:?}");
            }
        }
    }
}

/// The output of `k6 --out json` for a metric of the script's own.
fn k6_trend(contains: &str) -> String {
    format!(
        "{{\"type\":\"Metric\",\"metric\":\"hold\",\"data\":{{\"contains\":\"{contains}\"}}}}\n\
         {{\"type\":\"Point\",\"metric\":\"hold\",\"data\":{{\"value\":12}}}}\n"
    )
}

#[test]
fn a_number_without_a_unit_needs_the_flag() {
    for text in [
        "12\n",
        "duration\n12\n",
        "hold\n12\n7ms\n",
        "elapsed,label\n12,a\n",
        "{\"latency\":12}\n",
        "metric_name,metric_value\nhold,12\n",
        &k6_trend("default"),
    ] {
        let error = parse(text.as_bytes(), Options::default()).expect_err(text);
        assert!(error.contains("have no unit") && error.contains("Set --unit"), "{error}");
        assert_eq!(read_with(text, None, Some("s")).unwrap().millis[0], 12_000.0, "{text}");
    }
}

#[test]
fn a_format_may_define_the_unit() {
    for (text, unit) in [
        ("metric_name,metric_value\nhttp_req_duration,12\n", "ms (as k6 writes it)"),
        (&k6_trend("time"), "ms (as k6 writes it)"),
        ("timeStamp,elapsed,label\n1797919550000,12,a\n", "ms (as JMeter writes it)"),
        ("TIMESTAMP,ELAPSED,LABEL\n1797919550000,12,a\n", "ms (as JMeter writes it)"),
        ("hold\n12 ms\n0\n", "given in each cell"),
    ] {
        let read = parse(text.as_bytes(), Options::default()).unwrap();
        assert_eq!((&read.millis[..], &*read.unit), (&[12.0][..], unit), "{text}");
    }
}

#[test]
fn short_files_are_read() {
    for (text, millis) in [
        ("0,75\n12,5\n", &[0.75, 12.5][..]),
        ("hold\n1,5 s\n2,5 s\n", &[1_500.0, 2_500.0]),
        ("elapsed,status\n12,200\n0,200\n", &[12.0]),
        ("1.234\n2.345\n", &[1.234, 2.345]),
        ("id;hold\n1;1,234\n2;2,345\n", &[1.234, 2.345]),
        ("1.5 min\n1m30s\n2.007s\n", &[90_000.0, 90_000.0, 2_007.0]),
        ("7", &[7.0]),
    ] {
        assert_eq!(read(text).map(|read| read.millis).as_deref(), Ok(millis), "{text:?}");
    }
}

#[test]
fn clock_and_iso_8601_durations_are_read() {
    for (cell, millis) in [
        ("0:14:46", 886_000.0),
        ("00:14:46.250", 886_250.0),
        ("0:00:01,125", 1_125.0),
        ("14:46.5", 886_500.0),
        ("0 days 00:00:02", 2_000.0),
        ("1 day, 0:00:00", 86_400_000.0),
        ("1h 2m 3s", 3_723_000.0),
        ("PT1.5S", 1_500.0),
        ("PT2H", 7_200_000.0),
        ("P0DT0H14M46S", 886_000.0),
    ] {
        for text in [
            format!("{cell}\n"),
            format!("duration\n{cell}\n"),
            format!("job;records;Run time\na;1200;{cell}\n"),
            format!("{{\"records\":1200,\"duration\":\"{cell}\"}}\n"),
        ] {
            assert_eq!(read(&text).map(|read| read.millis), Ok(vec![millis]), "{text:?}");
        }
    }
}

#[test]
fn a_column_that_no_heading_identifies_needs_the_flag() {
    for (heading, label, column) in [
        ("result,user\n", "ok", "\"user\""),
        ("Time,value\n", "2026-12-22 05:00:00", "\"value\""),
        ("timestamp,metric_value\n", "1797919550", "\"metric_value\""),
        ("job,timeout_ms\n", "a", "\"timeout_ms\""),
        ("town,households\n", "a", "\"households\""),
        ("metric_name,metric_value\n", "vus", "\"vus\""),
        ("", "a", "2"),
    ] {
        let text = format!("{heading}{label},12\n{label},7\n");
        let error = read(&text).unwrap_err();
        assert!(error.contains(&format!("pass `--column {column}`")), "{text:?}: {error}");
        let named = read_with(&text, Some(column.trim_matches('"')), None);
        assert_eq!(named.unwrap().millis, [12.0, 7.0], "{text:?}");
    }
}

#[test]
fn cells_may_differ_in_their_units_and_marks() {
    let mixed = read("12ms\n250us\n\n 2s \n7\n12.5\r\n1.5 ms\n").unwrap();
    assert_eq!(mixed.millis, [12.0, 0.25, 2_000.0, 7.0, 12.5, 1.5]);
    assert_eq!(read("job;hold\na;1.5\nb;2,5\n").unwrap().millis, [1.5, 2.5]);
}

#[test]
fn a_damaged_micro_sign_needs_the_flag() {
    for sign in ["?", "??", "\u{fffd}", "Âµ", "Î¼", "ï¿½", "æ", "_", "&micro;"] {
        for text in [
            format!("hold ({sign}s)\n12\n"),
            format!("id,hold_{sign}s\n1,12\n"),
            format!("id,Duration [{sign}sec]\n1,12\n"),
            format!("# times in {sign}s\nid,hold\n1,12\n"),
            format!("{{\"hold {sign}s\":12}}\n"),
        ] {
            let error = read(&text).expect_err(&text);
            assert!(error.contains("Set --unit"), "{text:?}: {error}");
            assert_eq!(read_with(&text, None, Some("us")).unwrap().millis, [0.012], "{text:?}");
        }
    }
    for text in ["hold,unit\n12,?s\n", "hold\n12 ?s\n", "hold (сек)\n12\n"] {
        assert!(read(text).is_err(), "{text:?}");
    }
}

#[test]
fn statistics_are_rejected_even_if_selected() {
    let headings = "avg(lock.hold.duration) ms|Average|meanHoldMs|hold_p99_ms|p(95)|99th pct|\
                    90% Line|hold_seconds_sum|Max hold|min_hold_ms|histogram_quantile(0.99; hold)";
    for heading in headings.split('|') {
        for (text, column) in [
            (format!("\"{heading}\"\n12\n7\n"), None),
            (format!("Time,\"{heading}\"\n1799000000000,12\n1799000005000,7\n"), None),
            (format!("a,\"{heading}\"\n3,12\n9,7\n"), Some("2")),
            (format!("{{\"{heading}\":12,\"user\":7}}\n"), None),
        ] {
            let error = read_with(&text, column, None).expect_err(&text);
            assert!(error.contains("each single hold"), "{text:?}: {error}");
        }
    }
    for text in [
        "percentile,hold_ms\n50,12\n99,80\n",
        "stat,hold_ms\np50,12\np99,80\nmax,95\n",
        "label,count,avg_ms,p99_ms\nbuy,900,12,80\n",
    ] {
        assert!(read(text).unwrap_err().contains("each single hold"), "{text:?}");
    }
}

#[test]
fn a_count_column_is_a_weight_only_if_the_flag_says_so() {
    let read_counted = |text: &str, count_column| {
        parse_as_millis(
            text.as_bytes(),
            Options { count_column: Some(count_column), ..Options::default() },
        )
    };
    for name in ["count", "COUNT(*)", "n", "Frequency", "doc_count", "holds", "Count of id"] {
        for text in [
            format!("duration_ms,{name}\n10,3\n99,0\n305,1\n"),
            [(10, 3), (99, 0), (305, 1)]
                .map(|(ms, count)| format!("{{\"duration_ms\":{ms},\"{name}\":{count}}}\n"))
                .concat(),
        ] {
            let error = read(&text).expect_err(&text);
            assert!(error.contains(&format!("`--count-column \"{name}\"`")), "{error}");
            assert_eq!(read_counted(&text, name).unwrap().millis, [10.0, 10.0, 10.0, 305.0]);
            assert_eq!(read_counted(&text, "none").unwrap().millis, [10.0, 99.0, 305.0]);
        }
    }
    let grouped =
        read_counted("hold,count\n10,\"9,900\"\n300,100\nn/a,\nTotal,10000\n", "2").unwrap();
    assert_eq!((grouped.millis.len(), grouped.rows, grouped.median), (10_000, 2, 10.0));
    for (count, cause) in
        [("", "a whole number"), ("2.5", "a whole number"), ("2000001", "limit of 2000000")]
    {
        let error = read_counted(&format!("hold,count\n10,{count}\n"), "count").unwrap_err();
        assert!(error.contains(cause), "{count}: {error}");
    }
    assert!(read_counted("hold\n10\n", "n").unwrap_err().contains("--count-column NAME"));
}

#[test]
fn a_named_or_obvious_column_is_no_guess() {
    for (text, column) in [
        ("id,price\n1,12\n", Some("price")),
        ("id,lock_hold\n1,12\n", None),
        ("job,checkout\na,12 ms\n", None),
        ("12\n", None),
        ("households\n12\n", None),
        ("latency_us_east\n12\n", None),
        ("holder,holder_time\n7,12\n", None),
        ("wait,lockhold\n7,12\n", None),
    ] {
        assert_eq!(read_with(text, column, None).unwrap().millis, [12.0], "{text}");
    }
}

#[test]
fn many_failed_requests_are_rejected() {
    let point = |metric: &str, is_expected: bool| {
        let data = format!(r#"{{"value":9,"tags":{{"expected_response":"{is_expected}"}}}}"#);
        format!(r#"{{"metric":"{metric}","type":"Point","data":{data}}}"#) + "\n"
    };
    let k6 = [("http_req_duration", true), ("http_req_duration", false), ("http_reqs", false)];
    for text in [
        "timeStamp,elapsed,label,responseCode,success\n1,12,a,409,true\n2,3,a,200,false\n",
        "metric_name,metric_value,status\nhttp_req_duration,9,200\nhttp_req_duration,2,503\n\
         http_reqs,1,503\n",
        "duration;Status\n12;OK\n3;KO\n",
        "latency_ms,error\n12,\n3,connection refused\n",
        "{\"took\":12,\"ok\":true}\n{\"took\":3,\"ok\":false}\n",
        &k6.map(|(metric, is_expected)| point(metric, is_expected)).concat(),
    ] {
        assert!(read(text).unwrap_err().contains("1 of 2 requests as failed"), "{text}");
    }
    let rare = format!("elapsed,success\n{}3,false\n", "12,true\n".repeat(30));
    assert_eq!(read(&rare).unwrap().millis.len(), 31);
}

#[test]
fn a_flag_settles_the_decimal_mark() {
    let read = |text: &str, mark| {
        let options = Options { decimal_mark: Some(mark), ..Options::default() };
        parse_as_millis(text.as_bytes(), options).map(|read| read.millis)
    };
    for (text, mark, millis) in [
        ("850\n1,234\n", '.', [850.0, 1_234.0]),
        ("850\n1,234\n", ',', [850.0, 1.234]),
        ("a;850\nb;1.234 s\n", '.', [850.0, 1_234.0]),
        ("850\n1.234\n", ',', [850.0, 1_234.0]),
        ("1,12\n2,30\n", ',', [1.12, 2.3]),
    ] {
        assert_eq!(read(text, mark), Ok(millis.to_vec()), "{text:?} with {mark}");
    }
    assert!(read("1.234\n12.5\n", ',').unwrap_err().contains("line 2 contradicts --decimal-mark"));
}

#[test]
fn invalid_and_ambiguous_files_are_rejected_with_the_cause() {
    for (text, cause) in [
        ("12ms\n\nsoon\n", "line 3 (\"soon\"): expected a positive duration"),
        ("12x\n13\n", "line 1 (\"12x\")"),
        ("1\n-1ms\n", "line 2 (\"-1ms\")"),
        ("1.2.3\n", "line 1"),
        ("12ms 15ms\n", "line 1"),
        ("90000s\n", "at most a day"),
        ("1e999\n", "at most a day"),
        ("1\n#DIV/0!\n", "line 2"),
        ("id,hold\n1,12\n2,soon\n", "line 3 (\"soon\")"),
        ("wait,hold\n7,01:05\n9,01:06\n", "line 2 (\"01:05\"): expected a positive duration"),
        ("0:61:00\n", "h:mm:ss"),
        ("2 days 00:00:02\n", "at most a day"),
        ("hold\nPT1S2M\n", "line 2"),
        ("hold\nP1M\n", "line 2"),
        ("n,x\n1,soon\n2,late\n", "no column seems to contain hold times"),
        ("job,records,x\na,1200,0:14:46\nb,900,0:15:00\n", "2 \"records\", 3 \"x\""),
        ("job,records,Time\na,1200,00:14:46\nb,900,00:15:00\n", "several columns"),
        ("job,records,x\na,1200,14:46\n", "several columns"),
        ("id,records\n7,1200\n9,900\n", "several columns"),
        ("time_s,value\n0,12\n1,9\n", "several columns"),
        ("{\"code\":200,\"latency\":400000000}\n", "--unit"),
        ("wait,hold\n7,\n9,\n", "no hold times. Rows skipped: 2 (no value: 2)"),
        (
            "a,b\n1,2\n3,4\n",
            "line 1: several columns could contain the hold times: 1 \"a\", 2 \"b\"",
        ),
        ("elapsed,latency\n1,2\n", "several columns"),
        ("hold,hold\n1,2\n", "several columns"),
        ("id,status\n1,200\n", "no column seems to contain hold times"),
        (
            "1,12\n2,30\n3,25\n",
            "line 1 (\"1,12\"): this line could be one number or several columns",
        ),
        ("12,200\n0,200\n", "one number or several columns"),
        ("12,200,512\n9,200,512\n", "one number or several columns"),
        ("id hold\n1 120\n2 130\n", "line 2 (\"1 120\"): a space in this line could be"),
        ("850\n1,234\n", "line 2 (\"1,234\"): this number is ambiguous. If the comma"),
        ("12\n7.125\n9\n", "pass `--decimal-mark comma`"),
        ("id;hold\na;12\nb;7,125\n", "pass `--decimal-mark point`"),
        ("10\n20\n30\n60\n", "the sum of all others. If it is a total, delete it"),
        ("1.234\n2,345\n3.456\n", "line 2 (\"2,345\"): this number is ambiguous"),
        ("id;hold\n1;1.234\n", "If this is a decimal, pass `--decimal-mark point`"),
        ("hold\n1.5\n2,5\n", "line 3 has a decimal comma, but line 2 a point"),
        ("id,hold\n1,12\n2,1,234\n3,9\n", "line 3 (\"2,1,234\"): expected 2 cells, found 3"),
        ("id,hold\n1,12\n2;13\n3,9\n", "line 3 (\"2;13\"): expected 2 cells, found 1"),
        ("id,hold;\n1,12;\n2,30;\n", "line 1 (\"id,hold;\"): several columns are in one cell"),
        ("hold,note\n1,\"a\n2,b\n3,\"c\n", "line 2 (\"1,\\\"a\"): a quotation mark"),
        ("hold,note\n1,\"a\nb\"\n2,\"c\n3,d\n", "line 4 (\"2,\\\"c\"): a quotation mark"),
        ("name,x\na,inf\nb,35\n", "line 2 (\"inf\")"),
        ("name,x\na,about 12\nb,35\n", "line 2"),
        ("name,x\na,#DIV/0!\nb,35\n", "line 2"),
        ("hold_min\n1\n", "the time unit in the heading \"hold_min\" is unclear. Set --unit"),
        ("hold_ticks\n1\n", "is unclear"),
        ("hold (10 ms)\n1\n", "is unclear"),
        (
            "Times in seconds\nid,hold\n1,2\n",
            "line 1 (\"Times in seconds\"): this line mentions a time unit",
        ),
        ("{\"hold\":1}\n{\"hold\":", "line 2 (\"{\\\"hold\\\":\"): expected one JSON object"),
        ("# log\n{\"hold\":1}\n", "line 1 (\"# log\"): expected one JSON object"),
        ("metric_name,metric_value\n,2\na,3\n", "several metrics"),
        ("[{\"hold\":1}]", "jq -c '.[]'"),
        ("{:type :invoke}", "without format=edn"),
        ("PK\x03\x04", "Save the sheet as CSV"),
        ("12\n1\0\n", "not UTF-8 or UTF-16 text"),
        ("0\nNaN\n", "contains no hold times"),
        ("", "contains no hold times"),
    ] {
        let error = read(text).map(|read| read.millis).expect_err(text);
        assert!(error.contains(cause), "{text:?}: {error}");
    }
    let error = read(&format!("1\n\x1b{}\n", "é".repeat(500))).unwrap_err();
    assert!(
        error.contains("\"\\u{1b}éé") && error.contains("é…\"") && error.len() < 200,
        "{error}"
    );
}

#[test]
fn flags_select_the_column_and_the_unit() {
    let text = "a,B,hold_min\n1,2,3\n4,5 ms,6\n";
    for (column, unit, millis, described) in [
        ("a", None, [1.0, 4.0], "ms (from --unit)"),
        ("b", Some("s"), [2_000.0, 5.0], "given in the cell, otherwise s (from --unit)"),
        ("3", Some("us"), [0.003, 0.006], "us (from --unit)"),
    ] {
        let read = read_with(text, Some(column), unit).unwrap();
        assert_eq!((&read.millis[..], &*read.unit), (&millis[..], described));
    }
    assert_eq!(read_with("1,12\n2,30\n", Some("2"), None).unwrap().millis, [12.0, 30.0]);
    assert_eq!(read_with("0.024\n", None, Some("ms")).unwrap().millis, [0.024]);
    let series = "a,\"{job=\"\"x\"\"}\"\n1,2\n";
    assert_eq!(read_with(series, Some("{job=\"x\"}"), None).unwrap().millis, [2.0]);
    let metrics = "metric,value\na,12\nb,30\n";
    assert_eq!(read_with(metrics, Some("value"), None).unwrap().millis, [12.0, 30.0]);
    for column in ["c", "0", "4"] {
        let error = read_with(text, Some(column), None).unwrap_err();
        assert!(error.contains("The columns are: 1 \"a\", 2 \"B\", 3 \"hold_min\""), "{error}");
    }
}

#[test]
fn k6_output_is_filtered_by_metric() {
    let points = [
        ("http_reqs", 1.0),
        ("http_req_duration", 12.5),
        ("iteration_duration", 14.0),
        ("http_req_duration", 30.0),
    ];
    let csv = points.map(|(name, value)| format!("{name},1798247131,{value:.6},,200\n"));
    let csv = format!("metric_name,timestamp,metric_value,check,status\n{}", csv.concat());
    let json = points.map(|(name, value)| {
        format!("{{\"metric\":\"{name}\",\"type\":\"Point\",\"data\":{{\"value\":{value}}}}}\n")
    });
    for text in [csv, json.concat()] {
        let read = read(&text).unwrap();
        assert_eq!((&*read.column, &*read.millis), ("\"http_req_duration\"", &[12.5, 30.0][..]));
        assert_eq!(read.skipped.describe(), "2 (other metric: 2)");
        assert_eq!(read_with(&text, Some("iteration_duration"), None).unwrap().millis, [14.0]);
    }
}

#[test]
fn history_pairs_each_grant_with_its_release() {
    let events = [
        ("a", 1, "granted", ""),
        ("b", 2, "granted", ""),
        ("a", 3, "released", "forced"),
        ("b", 4, "released", "released"),
        ("b", 4, "released", "released"),
        ("a", 9, "released", "expired"),
        ("c", 10, "granted", ""),
        ("d", 11, "released", "released"),
    ];
    let lines = events.map(|(order, ms, kind, how)| {
        let at_ns = ms * 1_000_000;
        format!(r#"{{"order_id":"{order}","at_ns":{at_ns},"type":"{kind}","how":"{how}"}}"#)
    });
    let read = read(&lines.join("\n")).unwrap();
    assert_eq!(read.millis, [2.0, 8.0]);
    assert_eq!(
        read.skipped.describe(),
        "4 (duplicate event: 1, grant without release: 1, other event: 1, release without grant: 1)"
    );
}

#[test]
#[ignore = "slow"]
fn size_is_bounded() {
    // Half as long once decoded: the limit must apply before, or a truncated file would be read.
    let utf16 = b"1\0".repeat(BYTES_MAX / 2 + 1);
    assert!(parse(&utf16, Options::default()).unwrap_err().contains("32 MiB"));
    assert!(read(&("\n".repeat(LINES_MAX) + "1")).unwrap_err().contains("limit of 2000000 lines"));
    assert!(
        read(&",".repeat(LINE_BYTES_MAX + 1))
            .unwrap_err()
            .contains("line 1 is longer than the limit of 1 MiB")
    );
    assert!(read(&"{}\r".repeat(LINES_MAX + 1)).unwrap_err().contains("limit of 2000000 lines"));
    let table =
        |columns: usize| "c,".repeat(columns - 1) + "hold\n" + &"7,".repeat(columns - 1) + "9\n";
    let fields = Vec::from_iter((0..=COLUMNS_MAX).map(|it| format!("\"c{it}\":7")));
    for wide in [table(COLUMNS_MAX + 1), format!("{{{}}}", fields.join(","))] {
        assert!(
            read(&wide).unwrap_err().contains("line 1 has more than the limit of 16384 columns")
        );
    }
    assert_eq!(read(&table(COLUMNS_MAX)).unwrap().millis, [9.0]);
    // A million rows fit below a heading.
    assert_eq!(read(&format!("{}7\n", "\n".repeat(1_000_000))).unwrap().millis, [7.0]);
}

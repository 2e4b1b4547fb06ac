//! Parses the packets of MySQL's protocol that tell what a statement is and what it did.

use std::{collections::HashMap, mem};

use super::socket::PREPARED_MAX;
use crate::app::model::statement::reply::{Conflict, Reply, RowsDigest, literal};

/// The length and the sequence number.
pub(super) const HEADER: usize = 4;
/// A packet of this length is continued by the next one.
const CONTINUED: usize = 0xff_ffff;

const CONNECT_WITH_DB: u32 = 1 << 3;
/// With either, a length precedes the password's hash.
const SECURE_CONNECTION: u32 = 1 << 15;
const LENGTH_ENCODED_HASH: u32 = 1 << 21;
/// `CLIENT_SSL`.
const TLS: u32 = 1 << 11;
/// The capabilities that change the framing: compression, TLS, `DEPRECATE_EOF`, optional metadata,
/// zstd and query attributes.
const HIDDEN: u32 = (1 << 5) | TLS | (0xf << 24);
pub(super) const MULTI_STATEMENTS: u32 = 1 << 16;
/// In MariaDB, the id of the statement that was prepared last.
const LAST_PREPARED: u64 = 0xffff_ffff;

pub(super) const IN_TRANSACTION: u8 = 0x01;
pub(super) const AUTOCOMMIT: u8 = 0x02;
pub(super) const MORE_RESULTS: u8 = 0x08;
const HAS_CURSOR: u8 = 0x40;

const UNSIGNED_COLUMN: u8 = 0x20;
const UNSIGNED_PARAMETER: u8 = 0x80;

pub(super) const QUIT: u8 = 0x01;
pub(super) const INIT_DB: u8 = 0x02;
pub(super) const QUERY: u8 = 0x03;
const FIELD_LIST: u8 = 0x04;
const STATISTICS: u8 = 0x09;
pub(super) const CHANGE_USER: u8 = 0x11;
pub(super) const PREPARE: u8 = 0x16;
pub(super) const EXECUTE: u8 = 0x17;
pub(super) const SEND_LONG_DATA: u8 = 0x18;
pub(super) const CLOSE: u8 = 0x19;
const FETCH: u8 = 0x1c;
pub(super) const RESET_CONNECTION: u8 = 0x1f;

pub(super) const OK: u8 = 0x00;
const NULL: u8 = 0xfb;
const LOCAL_INFILE: u8 = 0xfb;
const EOF: u8 = 0xfe;
pub(super) const ERROR: u8 = 0xff;

/// The length of a packet with its continuations.
pub(crate) fn packet_length(buffer: &[u8]) -> Option<usize> {
    let mut end = 0;
    loop {
        let length = Fields(buffer.get(end..)?).int(3)? as usize;
        end += HEADER + length;
        if length < CONTINUED {
            return Some(end);
        }
    }
}

/// A command whose argument is a statement. It must fit into one packet.
pub(super) fn command(kind: u8, text: &str) -> Vec<u8> {
    [&(text.len() as u32 + 1).to_le_bytes()[..], &[kind], text.as_bytes()].concat()
}

/// The statement of a `COM_QUERY` or `COM_STMT_PREPARE` that leaves room in its one packet.
pub(super) fn text(request: &[u8]) -> Option<&[u8]> {
    let (kind, text) = request.get(HEADER..)?.split_first()?;
    ([QUERY, PREPARE].contains(kind) && text.len() < CONTINUED / 2).then_some(text)
}

/// Gives a packet and its continuations the sequence numbers from `next` on.
pub(super) fn renumber(packet: &mut [u8], next: &mut u8) {
    for part in packet.chunks_mut(HEADER + CONTINUED) {
        part[HEADER - 1] = *next;
        *next = next.wrapping_add(1);
    }
}

/// Removes the hidden capabilities from a server's greeting, and returns the connection's id.
pub(crate) fn edit_greeting(packet: &mut [u8]) -> Option<u32> {
    let version = packet.get(HEADER + 1..)?.iter().position(|byte| *byte == 0)?;
    let fields = packet.get_mut(HEADER + version + 2..)?.first_chunk_mut::<31>()?;
    for (at, hidden) in [13, 14, 18, 19].into_iter().zip(HIDDEN.to_le_bytes()) {
        fields[at] &= !hidden;
    }
    // MariaDB's own capabilities.
    fields[27..].fill(0);
    Fields(&fields[..]).int(4).map(|id| id as u32)
}

/// Removes the hidden capabilities from a login, because some clients request what was not offered.
/// Returns the client's capabilities, or `None` if it requests TLS.
pub(crate) fn edit_login(packet: &mut [u8]) -> Option<u32> {
    let fields = packet.get_mut(HEADER..)?.first_chunk_mut::<32>()?;
    let capabilities = Fields(&fields[..]).int(4)? as u32;
    fields[..4].copy_from_slice(&(capabilities & !HIDDEN).to_le_bytes());
    fields[28..].fill(0);
    (capabilities & TLS == 0).then_some(capabilities)
}

/// The database in a login, or in a `COM_CHANGE_USER`.
pub(super) fn database(packet: &[u8], capabilities: u32) -> Option<String> {
    let is_login = *packet.get(HEADER - 1)? != 0;
    if is_login && capabilities & CONNECT_WITH_DB == 0 {
        return None;
    }
    let mut fields = Fields(packet.get(HEADER + if is_login { 32 } else { 1 }..)?);
    fields.terminated_bytes()?;
    if is_login && capabilities & LENGTH_ENCODED_HASH != 0 {
        fields.encoded_bytes()?;
    } else if capabilities & SECURE_CONNECTION != 0 {
        let length = fields.int(1)?;
        fields.bytes(length as usize)?;
    } else {
        fields.terminated_bytes()?;
    }
    Some(String::from_utf8_lossy(fields.terminated_bytes().unwrap_or(fields.0)).into_owned())
}

/// What follows the code of a command, without the headers of its continuations.
pub(super) fn argument(request: &[u8]) -> String {
    let parts: Vec<&[u8]> =
        request.chunks(HEADER + CONTINUED).map(|part| &part[HEADER..]).collect();
    String::from_utf8_lossy(parts.concat().get(1..).unwrap_or_default()).into_owned()
}

/// `ER_DBACCESS_DENIED_ERROR`.
pub(super) fn access_denied(text: &str, sequence: u8) -> Vec<u8> {
    let mut packet = command(ERROR, &format!("\x14\x04#42000{text}"));
    packet[HEADER - 1] = sequence;
    packet
}

/// Whether an error packet has the SQLSTATE of a write in a read-only transaction.
pub(super) fn is_read_only_violation(packet: &[u8]) -> bool {
    packet.get(HEADER + 3..).is_some_and(|state| state.starts_with(b"#25006"))
}

struct Fields<'a>(&'a [u8]);

impl<'a> Fields<'a> {
    fn bytes(&mut self, length: usize) -> Option<&'a [u8]> {
        self.0.split_off(..length)
    }

    fn int(&mut self, length: usize) -> Option<u64> {
        Some(self.bytes(length)?.iter().rfold(0, |sum, byte| (sum << 8) | u64::from(*byte)))
    }

    fn terminated_bytes(&mut self) -> Option<&'a [u8]> {
        let length = self.0.iter().position(|byte| *byte == 0)?;
        self.bytes(length + 1)?.get(..length)
    }

    fn encoded_int(&mut self) -> Option<u64> {
        match self.int(1)? {
            0xfc => self.int(2),
            0xfd => self.int(3),
            0xfe => self.int(8),
            small => Some(small),
        }
    }

    fn encoded_bytes(&mut self) -> Option<&'a [u8]> {
        let length = usize::try_from(self.encoded_int()?).ok()?;
        self.bytes(length)
    }

    fn text_value(&mut self) -> Option<String> {
        if self.0.first() == Some(&NULL) {
            return self.bytes(1).map(|_| "NULL".to_owned());
        }
        self.encoded_bytes().map(literal)
    }

    fn binary_value(&mut self, ColumnType { code, is_unsigned }: ColumnType) -> Option<String> {
        let mut integer = |length: usize| {
            let unused = 64 - 8 * length;
            let value = self.int(length)?;
            let signed = ((value << unused) as i64) >> unused;
            Some(if is_unsigned { value.to_string() } else { signed.to_string() })
        };
        match code {
            1 => integer(1),
            2 | 13 => integer(2),
            3 | 9 => integer(4),
            8 => integer(8),
            4 => Some(f32::from_bits(self.int(4)? as u32).to_string()),
            5 => Some(f64::from_bits(self.int(8)?).to_string()),
            7 | 10 | 12 => self.encoded_bytes().map(date_time),
            11 => self.encoded_bytes().map(time),
            _ => self.encoded_bytes().map(literal),
        }
    }

    /// The values up to the first that is malformed. Bit `offset` of `nulls` is the first value's.
    fn binary_values(&mut self, types: &[ColumnType], nulls: &[u8], offset: usize) -> Vec<String> {
        let values = types.iter().zip(offset..).map_while(|(column_type, bit)| {
            let is_null = nulls.get(bit / 8)? & (1 << (bit % 8)) != 0;
            if is_null { Some("NULL".to_owned()) } else { self.binary_value(*column_type) }
        });
        values.collect()
    }
}

#[derive(Clone, Copy)]
struct ColumnType {
    code: u8,
    is_unsigned: bool,
}

#[derive(Clone)]
struct Prepared {
    text: String,
    parameters: usize,
    /// Clients send these only when they change.
    types: Vec<ColumnType>,
}

/// Follows a client's prepared statements.
#[derive(Default)]
pub(crate) struct Requests(HashMap<u64, Prepared>);

impl Requests {
    /// The text and the values of the statement that a command executes, if any.
    pub(crate) fn read(&mut self, command: &[u8]) -> Option<(String, Vec<String>)> {
        let (kind, body) = command.split_first()?;
        let mut fields = Fields(body);
        match *kind {
            QUERY => Some((String::from_utf8_lossy(body).into_owned(), Vec::new())),
            EXECUTE => Some(match fields.int(4).and_then(|id| self.0.get_mut(&id)) {
                Some(it) => (it.text.clone(), it.bind(&mut fields).unwrap_or_default()),
                None => ("EXECUTE".to_owned(), Vec::new()),
            }),
            CLOSE => self.0.remove(&fields.int(4)?).and(None),
            _ => None,
        }
    }

    /// Remembers the statement that a command has prepared, if any.
    pub(crate) fn record(&mut self, command: &[u8], responses: &Responses) {
        if let Some((id, parameters)) = responses.prepared.filter(|_| self.0.len() < PREPARED_MAX) {
            let text = String::from_utf8_lossy(command.get(1..).unwrap_or_default()).into_owned();
            let prepared = Prepared { text, parameters, types: Vec::new() };
            self.0.insert(LAST_PREPARED, prepared.clone());
            self.0.insert(id, prepared);
        }
    }
}

impl Prepared {
    fn bind(&mut self, fields: &mut Fields<'_>) -> Option<Vec<String>> {
        // The flags and the iteration count.
        fields.bytes(5)?;
        let nulls = fields.bytes(self.parameters.div_ceil(8))?;
        if fields.int(1)? != 0 {
            let types = fields.bytes(2 * self.parameters)?.as_chunks().0.iter();
            self.types = Vec::from_iter(types.map(|&[code, flags]| ColumnType {
                code,
                is_unsigned: flags & UNSIGNED_PARAMETER != 0,
            }));
        }
        Some(fields.binary_values(&self.types, nulls, 0))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Expected {
    Result,
    Columns,
    Rows,
    /// This many lists of definitions, after a statement was prepared.
    Definitions(usize),
    Nothing,
}

/// Finds the end of the packets that answer one command, and summarizes them.
pub(crate) struct Responses {
    pub reply: Reply,
    /// The last status flags, and their offset in the payload that had them.
    pub status: Option<(u8, usize)>,
    /// Whether the server has just asked for the file of `LOAD DATA LOCAL`.
    pub wants_file: bool,
    /// What `ROW_COUNT()` returns next. `None` stands for -1, as after rows or an error.
    pub row_count: Option<u64>,
    command: u8,
    expected: Expected,
    /// The id of a new statement, and its number of parameters.
    prepared: Option<(u64, usize)>,
    columns: Vec<String>,
    types: Vec<ColumnType>,
    first_row: Option<Vec<String>>,
    later_rows: RowsDigest,
    rows: usize,
}

impl Responses {
    pub(crate) fn to(command: u8) -> Self {
        let is_list = matches!(command, FIELD_LIST | FETCH);
        Self {
            reply: Reply::default(),
            status: None,
            wants_file: false,
            row_count: None,
            command,
            expected: if is_list { Expected::Rows } else { Expected::Result },
            prepared: None,
            columns: Vec::new(),
            types: Vec::new(),
            first_row: None,
            later_rows: RowsDigest::default(),
            rows: 0,
        }
    }

    /// Returns whether this payload is the last.
    pub(crate) fn read(&mut self, payload: &[u8]) -> bool {
        self.expected = self.advance(payload).unwrap_or(Expected::Nothing);
        self.expected == Expected::Nothing
    }

    fn advance(&mut self, payload: &[u8]) -> Option<Expected> {
        let (&first, body) = payload.split_first()?;
        let mut fields = Fields(body);
        let is_eof = first == EOF && payload.len() < 9;
        Some(match self.expected {
            _ if first == ERROR => {
                let conflict = conflict(fields.int(2)?);
                let message = String::from_utf8_lossy(fields.0.get(6..).unwrap_or_default());
                self.reply = Reply::error(&message, conflict);
                self.row_count = None;
                Expected::Nothing
            }
            Expected::Result if self.command == STATISTICS || is_eof => Expected::Nothing,
            Expected::Result if self.command == PREPARE => {
                let id = fields.int(4)?;
                let columns = fields.int(2)?;
                let parameters = fields.int(2)?;
                self.prepared = Some((id, parameters as usize));
                definitions(usize::from(columns > 0) + usize::from(parameters > 0))
            }
            Expected::Result if first == OK => {
                let written = fields.encoded_int()?;
                fields.encoded_int()?;
                self.row_count = Some(written);
                if self.reply == Reply::Done || written > 0 {
                    self.reply = update_counts(fields.0).unwrap_or(Reply::written(written));
                }
                self.end_result(payload, payload.len() - fields.0.len())?
            }
            Expected::Result if first == LOCAL_INFILE => {
                self.wants_file = true;
                Expected::Result
            }
            Expected::Result => {
                self.columns.clear();
                self.types.clear();
                self.first_row = None;
                self.rows = 0;
                self.later_rows = RowsDigest::default();
                Expected::Columns
            }
            Expected::Columns if is_eof && payload.get(3)? & HAS_CURSOR != 0 => {
                self.end_result(payload, 3)?
            }
            Expected::Columns if is_eof => Expected::Rows,
            Expected::Columns => {
                let mut fields = Fields(payload);
                let names: Vec<&[u8]> =
                    (0..6).map(|_| fields.encoded_bytes()).collect::<Option<_>>()?;
                self.columns.push(String::from_utf8_lossy(names[4]).into_owned());
                let is_unsigned = fields.0.get(8)? & UNSIGNED_COLUMN != 0;
                self.types.push(ColumnType { code: *fields.0.get(7)?, is_unsigned });
                Expected::Columns
            }
            Expected::Rows if is_eof => {
                self.reply = Reply::Rows {
                    columns: mem::take(&mut self.columns),
                    first: self.first_row.take().unwrap_or_default(),
                    count: self.rows,
                    later: mem::take(&mut self.later_rows),
                };
                self.end_result(payload, 3)?
            }
            Expected::Rows => {
                self.rows += 1;
                if self.first_row.is_none() {
                    self.first_row = Some(self.row(payload).unwrap_or_default());
                } else {
                    self.later_rows.add(payload);
                }
                Expected::Rows
            }
            Expected::Definitions(lists) => definitions(lists - usize::from(is_eof)),
            Expected::Nothing => Expected::Nothing,
        })
    }

    fn end_result(&mut self, payload: &[u8], status_at: usize) -> Option<Expected> {
        let status = *payload.get(status_at)?;
        self.status = Some((status, status_at));
        Some(if status & MORE_RESULTS == 0 { Expected::Nothing } else { Expected::Result })
    }

    fn row(&self, payload: &[u8]) -> Option<Vec<String>> {
        let mut fields = Fields(payload);
        if self.command == QUERY {
            return self.types.iter().map(|_| fields.text_value()).collect();
        }
        fields.bytes(1)?;
        let nulls = fields.bytes((self.types.len() + 2).div_ceil(8))?;
        Some(fields.binary_values(&self.types, nulls, 2))
    }
}

/// Reads "Rows matched: 1  Changed: 0", because the count of an `UPDATE` may be either number.
fn update_counts(info: &[u8]) -> Option<Reply> {
    let info = String::from_utf8_lossy(info);
    let count = |name: &str| info.split_once(name)?.1.split(' ').next()?.parse().ok();
    Some(Reply::Written { matched: count("Rows matched: ")?, changed: count("Changed: ")? })
}

fn definitions(lists: usize) -> Expected {
    if lists == 0 { Expected::Nothing } else { Expected::Definitions(lists) }
}

fn conflict(code: u64) -> Option<Conflict> {
    match code {
        1213 | 3058 => Some(Conflict::Deadlock),
        1020 => Some(Conflict::Serialization),
        1062 | 1451 | 1452 | 3819 | 4025 => Some(Conflict::Constraint),
        1205 | 1969 | 3024 | 3572 => Some(Conflict::LockTimeout),
        _ => None,
    }
}

/// A binary date or timestamp as a literal. It leaves out the fields at its end that are 0.
fn date_time(bytes: &[u8]) -> String {
    let mut fields = Fields(bytes);
    let [year, month, day, hour, minute, second, micro] =
        [2, 1, 1, 1, 1, 1, 4].map(|length| fields.int(length).unwrap_or(0));
    let time =
        if bytes.len() > 4 { format!(" {hour:02}:{minute:02}:{second:02}") } else { String::new() };
    let fraction = if micro > 0 { format!(".{micro:06}") } else { String::new() };
    format!("'{year:04}-{month:02}-{day:02}{time}{fraction}'")
}

/// The same for a `TIME`, which may be negative, or longer than a day.
fn time(bytes: &[u8]) -> String {
    let mut fields = Fields(bytes);
    let [negative, days, hour, minute, second, micro] =
        [1, 4, 1, 1, 1, 4].map(|length| fields.int(length).unwrap_or(0));
    let sign = if negative > 0 { "-" } else { "" };
    let fraction = if micro > 0 { format!(".{micro:06}") } else { String::new() };
    format!("'{sign}{:02}:{minute:02}:{second:02}{fraction}'", 24 * days + hour)
}

#[cfg(test)]
mod tests {
    use super::*;

    const END: &[u8] = b"\xfe\0\0\x02\0";
    /// A column of type `INT`.
    const COLUMN: &[u8] = b"\x03def\0\0\0\x01a\0\x0c\0\0\0\0\0\0\x03\0\0\0\0\0";
    const UNSIGNED: &[u8] = b"\x03def\0\0\0\x01a\0\x0c\0\0\0\0\0\0\x03\x20\0\0\0\0";

    fn answer(command: u8, payloads: &[&[u8]]) -> Responses {
        let mut responses = Responses::to(command);
        let last = payloads.iter().position(|payload| responses.read(payload));
        assert_eq!(last, Some(payloads.len() - 1), "{payloads:?}");
        responses
    }

    #[test]
    fn a_login_and_a_change_of_user_name_the_database() {
        let login = [b"\x26\0\0\x01", &[0; 32][..], b"ann\0\x02\0xshop\0plugin\0"].concat();
        for length in [SECURE_CONNECTION, LENGTH_ENCODED_HASH] {
            assert_eq!(database(&login, length | CONNECT_WITH_DB).unwrap(), "shop");
            assert_eq!(database(&login, length), None);
        }
        assert_eq!(database(b"\x0c\0\0\0\x11bob\0\x01xshop\0", SECURE_CONNECTION).unwrap(), "shop");
    }

    #[test]
    fn each_kind_of_reply_ends_at_its_last_packet() {
        let cases: [(u8, &[&[u8]], &str); 8] = [
            (QUERY, &[b"\0\0\0\x03\0\0\0(Rows matched: 1  Changed: 0  W"], "1 row, unchanged"),
            (QUERY, &[b"\0\x02\0\x03\0\0\0"], "2 rows"),
            (QUERY, &[b"\x01", COLUMN, END, b"\x017", b"\xfb", END], "(7) and 1 more"),
            (QUERY, &[b"\x01", COLUMN, END, b"\xfe\0\0\x0a\0", b"\0\0\0\x02\0\0\0"], "no rows"),
            (QUERY, &[b"\x01", COLUMN, END, b"\xff\xbd\x04#40001Deadlock"], "ERROR Deadlock"),
            (EXECUTE, &[b"\x01", COLUMN, END, b"\0\0\xfe\xff\xff\xff", END], "(-2)"),
            (EXECUTE, &[b"\x01", UNSIGNED, END, b"\0\0\xfe\xff\xff\xff", END], "(4294967294)"),
            (EXECUTE, &[b"\x01", COLUMN, b"\xfe\0\0\x42\0"], ""),
        ];
        for (command, payloads, summary) in cases {
            assert_eq!(answer(command, payloads).reply.summary(|_| false), summary);
        }
    }

    #[test]
    fn an_execute_keeps_the_types_of_an_earlier_one() {
        let prepared = answer(PREPARE, &[b"\0\x05\0\0\0\0\0\x02\0\0\0\0", COLUMN, COLUMN, END]);
        let mut requests = Requests::default();
        requests.record(b"\x16DO ?, ?", &prepared);
        for (bound, values) in [
            (&b"\0\x01\x01\0\xfd\0\x07\x02hi"[..], ["7", "'hi'"]),
            (b"\x01\0\x02ho", ["NULL", "'ho'"]),
            (b"\0\x01\x01\x80\x0b\0\xc8\x08\0\0\0\0\0\x09\x1e\0", ["200", "'09:30:00'"]),
        ] {
            let execute = [&b"\x17\x05\0\0\0\0\x01\0\0\0"[..], bound].concat();
            let (text, actual) = requests.read(&execute).unwrap();
            assert_eq!(text, "DO ?, ?");
            assert_eq!(actual, values);
        }
    }

    #[test]
    fn a_full_packet_is_continued() {
        let mut packet = vec![0xff; HEADER + CONTINUED];
        assert_eq!(packet_length(&packet), None);
        packet.extend([2, 0, 0, 1]);
        assert_eq!(packet_length(&packet), Some(packet.len() + 2));
    }

    #[test]
    fn a_binary_time_looks_like_its_text() {
        assert_eq!(date_time(&[0xef, 7, 1, 2]), "'2031-01-02'");
        assert_eq!(
            date_time(&[0xef, 7, 1, 2, 3, 4, 5, 6, 0, 0, 0]),
            "'2031-01-02 03:04:05.000006'"
        );
    }
}

//! Parses the messages of PostgreSQL's protocol that tell what a statement is and what it did.

use std::{
    collections::{BTreeMap, HashMap, VecDeque},
    iter, mem,
};

use super::socket::PREPARED_MAX;
use crate::app::{
    model::statement::reply::{Conflict, Reply, RowsDigest},
    proxy::postgres_values,
};

/// The tag and the length.
const HEADER: usize = 5;

/// The length of a tagged message.
pub(crate) fn message_length(buffer: &[u8]) -> Option<usize> {
    startup_length(buffer.get(1..)?).map(|length| length + 1)
}

/// The length of a client's first message, which has no tag.
pub(crate) fn startup_length(buffer: &[u8]) -> Option<usize> {
    Some((u32::from_be_bytes(*buffer.first_chunk()?) as usize).max(4))
}

/// Whether a first message is `SSLRequest` or `GSSENCRequest`.
pub(super) fn requests_encryption(message: &[u8]) -> bool {
    matches!(message, [0, 0, 0, 8, 4, 210, 22, 47 | 48])
}

/// The database of a `StartupMessage`, which defaults to the user's name.
pub(super) fn startup_database(message: &[u8]) -> Option<String> {
    // The parameters follow the length and the protocol version.
    let mut fields = Fields(message.get(8..).unwrap_or_default());
    let mut parameters =
        BTreeMap::from_iter(iter::from_fn(|| Some((fields.string()?, fields.string()?))));
    parameters.remove("database").filter(|name| !name.is_empty()).or(parameters.remove("user"))
}

/// A `StartupMessage` for a session in read-only mode. Unlike `SET`, that survives `RESET ALL`.
pub(super) fn read_only_startup(message: &[u8]) -> Vec<u8> {
    let parameters = message.get(4..message.len() - 1).unwrap_or_default();
    let body = [parameters, b"default_transaction_read_only\0on\0\0"].concat();
    [&(body.len() as u32 + 4).to_be_bytes()[..], &body].concat()
}

/// An `ErrorResponse` that ends the connection, with the code `insufficient_privilege`.
pub(super) fn fatal_error(text: &str) -> Vec<u8> {
    message(b'E', format!("SFATAL\0VFATAL\0C42501\0M{text}\0\0").as_bytes())
}

/// Whether an `ErrorResponse` has the code `read_only_sql_transaction`.
pub(super) fn is_read_only_violation(message: &[u8]) -> bool {
    let mut fields = Fields::of(message);
    iter::from_fn(|| fields.string()).any(|field| field == "C25006")
}

pub(super) fn message(tag: u8, body: &[u8]) -> Vec<u8> {
    [&[tag][..], &(body.len() as u32 + 4).to_be_bytes(), body].concat()
}

pub(super) fn query(text: &str) -> Vec<u8> {
    message(b'Q', &[text.as_bytes(), b"\0"].concat())
}

/// A `Parse` of the unnamed statement.
pub(super) fn parse(text: &str) -> Vec<u8> {
    message(b'P', &[b"\0", text.as_bytes(), b"\0\0\0"].concat())
}

/// Executes a statement under a name of Locklab's own, which leaves the client's unnamed one alone.
pub(super) fn execute(text: &str) -> Vec<u8> {
    [
        message(b'C', b"Slocklab\0"),
        message(b'P', &[b"locklab\0", text.as_bytes(), b"\0\0\0"].concat()),
        message(b'B', b"locklab\0locklab\0\0\0\0\0\0\0"),
        message(b'E', b"locklab\0\0\0\0\0"),
    ]
    .concat()
}

/// A `Query` or an unnamed `Parse` with the text that `rewrite` returns for its own.
pub(super) fn with_text(
    request: &[u8],
    rewrite: impl FnOnce(&[u8]) -> Option<String>,
) -> Option<Vec<u8>> {
    let body = request.get(HEADER..)?;
    let end_of = |start: usize| Some(start + body[start..].iter().position(|byte| *byte == 0)?);
    let start = match request[0] {
        b'Q' => 0,
        b'P' if body.starts_with(b"\0") => 1,
        _ => return None,
    };
    let end = end_of(start)?;
    let text = rewrite(&body[start..end])?;
    Some(message(request[0], &[&body[..start], text.as_bytes(), &body[end..]].concat()))
}

/// The text of a `Parse`.
pub(super) fn parsed_text(message: &[u8]) -> Option<String> {
    let mut fields = Fields::of(message.starts_with(b"P").then_some(message)?);
    fields.string().and_then(|_name| fields.string())
}

/// The process id in `BackendKeyData`.
pub(super) fn process_id(message: &[u8]) -> Option<u32> {
    Fields::of(message).int32().map(|id| id as u32)
}

struct Fields<'a>(&'a [u8]);

impl<'a> Fields<'a> {
    fn of(message: &'a [u8]) -> Self {
        Self(message.get(HEADER..).unwrap_or_default())
    }

    fn bytes(&mut self, length: usize) -> Option<&'a [u8]> {
        self.0.split_off(..length)
    }

    fn int16(&mut self) -> Option<u16> {
        Some(u16::from_be_bytes(self.bytes(2)?.try_into().ok()?))
    }

    fn int32(&mut self) -> Option<i32> {
        Some(i32::from_be_bytes(self.bytes(4)?.try_into().ok()?))
    }

    fn string(&mut self) -> Option<String> {
        let length = self.0.iter().position(|byte| *byte == 0)?;
        Some(String::from_utf8_lossy(&self.bytes(length + 1)?[..length]).into_owned())
    }

    /// The names in a `RowDescription`, and the type of each column that is in binary format.
    fn columns(&mut self) -> Option<(Vec<String>, Vec<Option<i32>>)> {
        let column = |fields: &mut Self| {
            let name = fields.string()?;
            fields.bytes(6)?;
            let data_type = fields.int32()?;
            fields.bytes(6)?;
            Some((name, binary_type(data_type, fields.int16()?)))
        };
        (0..self.int16()?).map(|_| column(self)).collect()
    }

    /// A counted list of items.
    fn list<T>(&mut self, item: fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.int16()?).map(|_| item(self)).collect()
    }

    /// A counted list of values, as literals.
    fn values(&mut self, binary_types: &[Option<i32>]) -> Option<Vec<String>> {
        let value = |fields: &mut Self, data_type| match usize::try_from(fields.int32()?) {
            Ok(length) => fields.bytes(length).map(|it| postgres_values::display(it, data_type)),
            Err(_) => Some("NULL".to_owned()),
        };
        (0..self.int16()?)
            .map(|it| value(self, binary_types.get(usize::from(it)).copied().flatten()))
            .collect()
    }
}

fn binary_type(data_type: i32, format: u16) -> Option<i32> {
    (format == 1).then_some(data_type)
}

/// Follows a client's prepared statements and portals.
#[derive(Default)]
pub(crate) struct Requests {
    /// The text of each, and the types of its parameters.
    prepared: HashMap<String, (String, Vec<i32>)>,
    portals: HashMap<String, (String, Vec<String>)>,
    /// The statements whose description the client awaits.
    described: VecDeque<String>,
}

impl Requests {
    /// For a `Bind` of a named statement that `rewrite` changes: an unnamed `Parse` of the new text,
    /// and a `Bind` of that. The named statement stays as it is, because it outlives the trial of a fix.
    pub(super) fn rebind(
        &self,
        request: &[u8],
        rewrite: impl FnOnce(&[u8]) -> Option<String>,
    ) -> Option<[Vec<u8>; 2]> {
        let mut fields = Fields::of(request.starts_with(b"B").then_some(request)?);
        let portal = fields.string()?;
        let (text, types) = self.prepared.get(&fields.string().filter(|name| !name.is_empty())?)?;
        let mut parse = format!("\0{}\0", rewrite(text.as_bytes())?).into_bytes();
        parse.extend((types.len() as u16).to_be_bytes());
        parse.extend(types.iter().flat_map(|data_type| data_type.to_be_bytes()));
        Some([
            message(b'P', &parse),
            message(b'B', &[portal.as_bytes(), b"\0\0", fields.0].concat()),
        ])
    }

    /// Learns the types of the parameters that a client has left to the server, as asyncpg does.
    pub(super) fn read_response(&mut self, message: &[u8]) -> Option<()> {
        match message.first()? {
            b't' => {
                let (_, types) = self.prepared.get_mut(&self.described.pop_front()?)?;
                *types = Fields::of(message).list(Fields::int32)?;
            }
            // After an error, no description comes.
            b'Z' => self.described.clear(),
            _ => {}
        }
        Some(())
    }

    /// The text and the values of the statement that a message executes, if any.
    pub(crate) fn read(&mut self, message: &[u8]) -> Option<(String, Vec<String>)> {
        let mut fields = Fields::of(message);
        let unknown = || "EXECUTE".to_owned();
        match message.first()? {
            b'Q' => {
                let text = fields.string()?;
                // PDO frees its statements so.
                match text.strip_prefix("DEALLOCATE ").map(|it| it.trim_matches(['"', ';'])) {
                    Some("ALL") => self.prepared.clear(),
                    Some(name) => drop(self.prepared.remove(name)),
                    None => {}
                }
                return Some((text, Vec::new()));
            }
            // Only large objects still use function calls.
            b'F' => return Some(("SELECT lo_open()".to_owned(), Vec::new())),
            b'E' => {
                let portal = fields.string().and_then(|name| self.portals.get(&name).cloned());
                return Some(portal.unwrap_or_else(|| (unknown(), Vec::new())));
            }
            b'P' if self.prepared.len() < PREPARED_MAX => {
                let [name, text] = [fields.string()?, fields.string()?];
                self.prepared.insert(name, (text, fields.list(Fields::int32).unwrap_or_default()));
            }
            b'B' => {
                let portal = fields.string()?;
                let prepared = self.prepared.get(&fields.string()?).cloned();
                let (text, types) = prepared.unwrap_or_else(|| (unknown(), Vec::new()));
                // One format applies to all values, and none means text.
                let formats = fields.list(Fields::int16)?.into_iter().cycle();
                let binary_types: Vec<Option<i32>> = types
                    .into_iter()
                    .zip(formats)
                    .map(|(it, format)| binary_type(it, format))
                    .collect();
                if self.portals.len() == PREPARED_MAX {
                    self.portals.clear();
                }
                self.portals
                    .insert(portal, (text, fields.values(&binary_types).unwrap_or_default()));
            }
            b'D' if fields.bytes(1)? == b"S" && self.described.len() < PREPARED_MAX => {
                self.described.push_back(fields.string()?);
            }
            b'C' if fields.bytes(1)? == b"S" => drop(self.prepared.remove(&fields.string()?)),
            _ => {}
        }
        None
    }
}

/// Summarizes the messages that answer one request.
#[derive(Default)]
pub(crate) struct Responses {
    pub reply: Reply,
    /// How many `Execute` messages have been answered.
    pub completed: usize,
    columns: Vec<String>,
    binary_types: Vec<Option<i32>>,
    first_row: Option<Vec<String>>,
    later_rows: RowsDigest,
    rows: usize,
}

impl Responses {
    pub(crate) fn read(&mut self, message: &[u8]) {
        let mut fields = Fields::of(message);
        match message.first() {
            Some(b'T') => (self.columns, self.binary_types) = fields.columns().unwrap_or_default(),
            Some(b'D') => {
                self.rows += 1;
                if self.rows > 1 {
                    self.later_rows.add(message);
                }
                self.first_row =
                    self.first_row.take().or_else(|| fields.values(&self.binary_types));
            }
            Some(b'C' | b'I' | b's') => {
                let tag = fields.string().unwrap_or_default();
                let count = tag.rsplit(' ').next().and_then(|it| it.parse().ok());
                match (tag.split(' ').next(), count) {
                    (Some("INSERT" | "UPDATE" | "DELETE" | "MERGE"), Some(count)) => {
                        self.reply = Reply::written(count);
                    }
                    // A limit on the rows suspends the portal, and leaves out the tag.
                    (verb, _) if matches!(verb, Some("SELECT" | "FETCH")) || message[0] == b's' => {
                        self.reply = Reply::Rows {
                            columns: mem::take(&mut self.columns),
                            first: self.first_row.take().unwrap_or_default(),
                            count: self.rows,
                            later: self.later_rows,
                        };
                    }
                    _ => {}
                }
                self.completed += 1;
                self.binary_types.clear();
                self.first_row = None;
                self.rows = 0;
                self.later_rows = RowsDigest::default();
            }
            Some(b'E') => {
                let all: Vec<String> = std::iter::from_fn(|| fields.string()).collect();
                let field =
                    |code| all.iter().find_map(|it| it.strip_prefix(code)).unwrap_or_default();
                self.reply = Reply::error(field('M'), conflict(field('C')));
            }
            _ => {}
        }
    }
}

fn conflict(sqlstate: &str) -> Option<Conflict> {
    match sqlstate {
        "40P01" => Some(Conflict::Deadlock),
        "40001" => Some(Conflict::Serialization),
        "55P03" | "57014" => Some(Conflict::LockTimeout),
        _ => sqlstate.starts_with("23").then_some(Conflict::Constraint),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn conversation() -> [Vec<u8>; 3] {
        let values =
            b"p\0s\0\0\x01\0\x01\0\x03\0\0\0\x04\0\0\x01\0\xff\xff\xff\xff\0\0\0\x02hi\0\0";
        [message(b'P', b"s\0SELECT $1\0\0\0"), message(b'B', values), message(b'E', b"p\0\0\0\0\0")]
    }

    #[test]
    fn an_execute_has_the_text_and_values_of_its_portal() {
        let mut requests = Requests::default();
        let read: Vec<_> = conversation().iter().filter_map(|it| requests.read(it)).collect();
        let values = ["256", "NULL", "'hi'"].map(str::to_owned).to_vec();
        assert_eq!(read, [("SELECT $1".to_owned(), values)]);
    }

    #[test]
    fn a_binary_integer_that_looks_like_text_is_a_number() {
        let parse = message(b'P', b"\0SELECT $1, $2\0\0\x02\0\0\0\x15\0\0\0\x19");
        let bind = message(b'B', b"\0\0\0\x01\0\x01\0\x02\0\0\0\x02hi\0\0\0\x02hi\0\0");
        let mut requests = Requests::default();
        let messages = [parse, bind, message(b'E', b"\0\0\0\0\0")];
        let (_, values) = messages.iter().find_map(|it| requests.read(it)).unwrap();
        assert_eq!(values, ["26729", "'hi'"]);
    }

    #[test]
    fn a_truncated_execute_is_still_a_statement() {
        for length in 1..conversation()[1].len() {
            let mut requests = Requests::default();
            let cut = conversation().map(|it| it[..length.min(it.len())].to_vec());
            assert_eq!(cut.iter().filter_map(|it| requests.read(it)).count(), 1, "{length}");
        }
    }

    #[test]
    fn replies_are_summarized() {
        let row = message(b'D', b"\0\x01\0\0\0\x017");
        for (messages, summary) in [
            (vec![row.clone(), row.clone(), message(b'C', b"SELECT 2\0")], "(7) and 1 more"),
            (vec![row, message(b'C', b"INSERT 0 1\0"), message(b'C', b"COMMIT\0")], "1 row"),
            (vec![message(b'E', b"C40P01\0Mdeadlock detected\0\0")], "ERROR deadlock detected"),
        ] {
            let mut responses = Responses::default();
            for message in &messages {
                responses.read(message);
            }
            assert_eq!(responses.reply.summary(|_| false), summary);
        }
    }

    #[test]
    fn deallocated_statements_make_room_for_new_ones() {
        let mut requests = Requests::default();
        for number in 0..PREPARED_MAX {
            requests.read(&message(b'P', format!("s{number}\0SELECT 1\0\0\0").as_bytes()));
            requests.read(&message(b'Q', format!("DEALLOCATE s{number}\0").as_bytes()));
        }
        let (text, _) = conversation().iter().find_map(|it| requests.read(it)).unwrap();
        assert_eq!(text, "SELECT $1");
    }

    #[test]
    fn a_parameter_gets_the_type_that_the_server_describes() {
        let mut requests = Requests::default();
        requests.read(&message(b'P', b"s\0SELECT $1\0\0\0"));
        requests.read(&message(b'D', b"Ss\0"));
        requests.read_response(&message(b't', b"\0\x01\0\0\0\x15"));
        requests.read(&message(b'B', b"\0s\0\0\x01\0\x01\0\x01\0\0\0\x02hi\0\0"));
        assert_eq!(requests.read(&message(b'E', b"\0\0\0\0\0")).unwrap().1, ["26729"]);
    }
}

//! The description of the tables that a client needs.

/// Tables that a client needs.
#[derive(Debug)]
pub struct Tables {
    /// Files of statements that make the tables, in this order. If anything is missing, all of them
    /// are carried out, and they may be carried out twice: what exists already is left as it is.
    pub files: &'static [&'static str],
    /// The tables that exist afterwards, in the order of their files. If the user lacks the
    /// privileges for those of a later file, the client goes on without them.
    pub tables: &'static [Table],
    /// The names of the CHECKs that exist afterwards.
    pub checks: &'static [&'static str],
}

/// What a table has to be like.
#[derive(Debug, Clone, Copy)]
pub struct Table {
    /// The name of the table.
    pub name: &'static str,
    /// The names of its columns, with commas between them.
    pub columns: &'static str,
    /// How many unique keys it has, the primary one included.
    pub keys: i64,
}

//! Finds the databases that SQL refers to.

use std::{collections::BTreeSet, iter};

use crate::app::model::statement::{dialect::Dialect, sql_tokenizer::lexemes};

/// The statements that change no data, unless they contain one of [`WRITES`].
const READS: &str = "abort begin close commit deallocate declare desc describe discard end explain \
    fetch release reset rollback savepoint select set show start table unlisten use values with";
const WRITES: &str = "alter create delete drop insert merge rename replace truncate update";
/// What lets a session leave read-only mode, or changes the whole server.
const ESCAPES: &str =
    "default_transaction_read_only persist transaction_read_only tx_read_only write";
/// How deep SQL is followed into string literals.
const DEPTH_MAX: usize = 3;
/// PostgreSQL truncates longer names.
const NAME_MAX: usize = 63;

#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::Display)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Access {
    Use,
    Read,
    #[strum(to_string = "write to")]
    Write,
    /// MySQL's `LOCK TABLES … READ`.
    Lock,
    Create,
    Replace,
    Alter,
    Drop,
}

/// What a statement may do to the current database.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    Read,
    Write,
    /// Nothing: it creates, alters or drops the databases that it names.
    Administration,
}

pub(super) struct References {
    pub effect: Effect,
    pub databases: Vec<(String, Access)>,
    /// The role that it creates, alters or drops. A role belongs to no database.
    pub role: Option<(String, Access)>,
}

/// The references of each statement.
pub(super) fn of(sql: &str, dialect: Dialect) -> Vec<References> {
    at_depth(sql, dialect, 0)
}

fn at_depth(sql: &str, dialect: Dialect, depth: usize) -> Vec<References> {
    let mut lexemes = lexemes(sql, dialect).peekable();
    let statements = iter::from_fn(|| {
        lexemes.peek()?;
        Some(Tokens {
            dialect,
            tokens: lexemes.by_ref().take_while(|token| *token != ";").collect(),
        })
    });
    statements
        .filter(|statement| !statement.tokens.is_empty())
        .map(|statement| statement.references(depth))
        .collect()
}

fn is_any(token: &str, words: &str) -> bool {
    words.split(' ').any(|word| word.eq_ignore_ascii_case(token))
}

/// What `a.b` means at a place in a MySQL statement.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Clause {
    /// A database and a table.
    #[default]
    Tables,
    /// A table and a column.
    Expression,
    /// An expression that a comma ends.
    JoinCondition,
}

/// One level of parentheses.
#[derive(Clone, Copy, Default)]
struct Scope {
    clause: Clause,
    is_query: bool,
    has_join: bool,
    /// As in `EXTRACT(YEAR FROM t.created)`.
    is_argument: bool,
}

/// One statement.
struct Tokens<'a> {
    dialect: Dialect,
    tokens: Vec<&'a str>,
}

impl Tokens<'_> {
    fn is(&self, index: usize, words: &str) -> bool {
        self.tokens.get(index).is_some_and(|token| is_any(token, words))
    }

    fn follows(&self, index: usize, words: &str) -> bool {
        index > 0 && self.is(index - 1, words)
    }

    fn name(&self, index: usize) -> Option<String> {
        let token = *self.tokens.get(index)?;
        let mut name = match token.chars().next()? {
            '"' | '`' => unquoted(token)?,
            first if !first.is_alphanumeric() && first != '_' => return None,
            _ if token.bytes().all(|byte| byte.is_ascii_digit()) => return None,
            _ if self.dialect == Dialect::Postgres => token.to_ascii_lowercase(),
            _ => token.to_owned(),
        };
        if self.dialect == Dialect::Postgres {
            name.truncate(name.floor_char_boundary(NAME_MAX));
        }
        Some(name)
    }

    fn references(&self, depth: usize) -> References {
        let mut databases = self.administered();
        let effect = match databases[..] {
            [] if self.is_read() => Effect::Read,
            [_, ..]
                if self.is(1, "database schema")
                    || self.is(2, "replace") && self.is(3, "database schema")
                    || self.is(0, "comment grant revoke") =>
            {
                Effect::Administration
            }
            _ => Effect::Write,
        };
        if self.dialect == Dialect::Mysql {
            databases.extend(
                self.name(1)
                    .filter(|_| self.is(0, "use") && depth == 0)
                    .map(|name| (name, Access::Use)),
            );
            let is_read_lock =
                self.is(0, "lock") && !self.tokens.iter().any(|it| is_any(it, "write"));
            let qualifiers = self.qualifiers(effect).into_iter();
            databases
                .extend(qualifiers.map(|(name, access)| {
                    (name, if is_read_lock { Access::Lock } else { access })
                }));
        }
        if depth < DEPTH_MAX && (depth > 0 || self.is(0, "do execute prepare set")) {
            let nested = self.dynamic_sql().flat_map(|sql| at_depth(&sql, self.dialect, depth + 1));
            databases.extend(nested.flat_map(|statement| statement.databases));
        }
        References { effect, databases, role: self.role() }
    }

    fn role(&self) -> Option<(String, Access)> {
        let is_mapping = self.is(2, "mapping") && self.is(3, "for if");
        if !self.is(1, "group role user") || is_mapping {
            return None;
        }
        let index = (2..self.tokens.len()).find(|index| !self.is(*index, "if not exists"))?;
        let name = self.name(index).or_else(|| unquoted(self.tokens[index]))?;
        let may_name_others = self.tokens.contains(&",") && !self.is(index + 1, "set");
        match self.tokens[0].to_lowercase().as_str() {
            "create" => Some((name, Access::Create)),
            "alter" | "drop" if !may_name_others => Some((name, Access::Alter)),
            _ => None,
        }
    }

    fn is_read(&self) -> bool {
        let writes = |index: usize| {
            self.is(index, WRITES) && !self.is(index + 1, "(") && !self.follows(index, ".")
                || self.is(0, "begin set start") && self.is(index, ESCAPES)
        };
        self.is(0, "show")
            || (self.is(0, READS) || self.is(0, "(")) && !(0..self.tokens.len()).any(writes)
    }

    /// The databases after the keyword `DATABASE`.
    fn administered(&self) -> Vec<(String, Access)> {
        let is_mysql = self.dialect == Dialect::Mysql;
        let keywords = if is_mysql { "database schema" } else { "database" };
        let mut databases = Vec::new();
        for index in (1..self.tokens.len()).filter(|index| self.is(*index, keywords)) {
            let access = match self.tokens[index - 1].to_lowercase().as_str() {
                "create" if !self.is(0, "show") => Access::Create,
                "replace" => Access::Replace,
                "drop" => Access::Drop,
                "alter" => Access::Alter,
                "in" | "on" if !self.is(0, "select with") => Access::Alter,
                _ => continue,
            };
            let mut next = index + 1;
            while self.is(next, "if not exists") {
                next += 1;
            }
            // Without a name, MySQL alters the current database.
            if is_mysql
                && access == Access::Alter
                && self.is(next, "char character charset collate comment default encryption read")
            {
                continue;
            }
            let list =
                iter::successors(Some(next), |name| self.is(name + 1, ",").then_some(name + 2));
            databases.extend(list.filter_map(|name| Some((self.name(name)?, access))));
            let renamed = self.name(next + 3).filter(|_| self.is(next + 1, "rename"));
            databases.extend(renamed.map(|name| (name, Access::Create)));
        }
        databases
    }

    /// The databases that qualify a table or a routine. A table or an alias may have the name of a
    /// database, as in `SELECT shop.id FROM shop`.
    fn qualifiers(&self, effect: Effect) -> Vec<(String, Access)> {
        let mut databases = Vec::new();
        let mut of_columns = BTreeSet::new();
        let mut outer = Vec::new();
        let mut scope = Scope::default();
        for index in (0..self.tokens.len()).filter(|index| !self.follows(*index, ". @")) {
            if self.is(index + 1, ".")
                && let Some(name) = self.name(index)
            {
                let is_call = self.is(index + 3, "(");
                let is_column = scope.clause != Clause::Tables
                    || self.is(0, "delete") && self.is(index + 2, "*");
                let is_read =
                    effect == Effect::Read || scope.is_query || self.follows(index, "like");
                if is_column && !is_call && !self.is(index + 3, ".") {
                    of_columns.insert(name);
                } else {
                    databases.push((
                        name,
                        if is_read && !is_call { Access::Read } else { Access::Write },
                    ));
                }
            } else if self.is(index, "(") {
                outer.push(scope);
                if scope.clause != Clause::Tables {
                    scope = Scope { clause: Clause::Expression, is_argument: true, ..scope };
                }
            } else if self.is(index, ")") {
                scope = outer.pop().unwrap_or_default();
            } else {
                self.advance(&mut scope, index);
            }
        }
        // Without such a table in the statement, it is a database after all: `NEXTVAL(shop.ids)`.
        if !of_columns.is_empty() {
            let unqualified = (0..self.tokens.len()).filter(|index| !self.is(index + 1, "."));
            for name in unqualified.filter_map(|index| self.name(index)) {
                of_columns.remove(&name);
            }
        }
        databases.extend(of_columns.into_iter().map(|name| (name, Access::Write)));
        // The rows of a trigger.
        databases.retain(|(name, _)| name != "NEW" && name != "OLD");
        databases
    }

    fn advance(&self, scope: &mut Scope, index: usize) {
        scope.clause = match self.tokens[index].to_ascii_lowercase().as_str() {
            "select" => {
                *scope = Scope { is_query: true, ..Scope::default() };
                Clause::Expression
            }
            "join" | "straight_join" if !self.follows(index, "distinct select") => {
                scope.has_join = true;
                Clause::Tables
            }
            "on" if scope.has_join => Clause::JoinCondition,
            "," if scope.clause == Clause::JoinCondition => Clause::Tables,
            "update" if self.follows(index, "key") => Clause::Expression,
            "by" | "having" | "returning" | "set" | "values" | "where" => Clause::Expression,
            "from" if !scope.is_argument => Clause::Tables,
            "call" | "into" | "references" | "table" => Clause::Tables,
            word if is_any(word, WRITES) && !self.is(index + 1, "(") => Clause::Tables,
            _ => scope.clause,
        };
    }

    /// The string literals that are code: the body of `DO`, and the text of a prepared statement.
    fn dynamic_sql(&self) -> impl Iterator<Item = String> {
        self.tokens.iter().filter_map(|token| match token.chars().next()? {
            '$' => Some(token[1..].split_once('$')?.1.to_owned()),
            '\'' | '"' => unquoted(token).filter(|text| {
                text.split_whitespace().next().is_some_and(|verb| is_any(verb, WRITES))
            }),
            _ => None,
        })
    }
}

fn unquoted(token: &str) -> Option<String> {
    let (quote, rest) = token.split_at_checked(1)?;
    Some(rest.strip_suffix(quote)?.replace(&quote.repeat(2), quote))
}

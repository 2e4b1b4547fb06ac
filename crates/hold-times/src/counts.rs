//! Grouped exports, in which a column says how many holds each row stands for. A column named
//! `count` may as well count the items of one hold, so only `--count-column` makes it a weight.

use super::{
    Options, cell_error,
    heading::{self, Rank},
    limits::LINES_MAX,
    number::{self, Value},
    quote,
};

/// The value of `--count-column` for a file with one hold in each row.
const NONE: &str = "none";

/// The columns that may hold counts, by their index.
#[derive(Default)]
pub(super) struct CountColumns {
    columns: Vec<(usize, String)>,
    is_confirmed: bool,
}

impl CountColumns {
    /// `may_count` says whether a column is neither the hold times nor a row number.
    pub fn find(
        names: &[&str],
        may_count: impl Fn(usize) -> bool,
        options: Options<'_>,
    ) -> Result<Self, String> {
        let named = |index: usize| (index, names[index].to_owned());
        match options.count_column {
            Some(NONE) => Ok(Self::default()),
            Some(requested) => {
                let candidates = Vec::from_iter(names.iter().map(|name| (*name, Rank::Numeric)));
                let index = heading::select(&candidates, Some(requested), "column")
                    .map_err(|problem| problem.replace("--column", "--count-column"))?;
                Ok(Self { columns: vec![named(index)], is_confirmed: true })
            }
            None => {
                let all = (0..names.len()).filter(|it| heading::is_count(names[*it]));
                let columns = all.filter(|it| may_count(*it)).map(named).collect();
                Ok(Self { columns, is_confirmed: false })
            }
        }
    }

    /// The count of a row with `width` cells, if it has one.
    pub fn read<T: AsRef<str>>(
        &self,
        line: usize,
        width: usize,
        cell: impl Fn(usize) -> T,
    ) -> Result<Option<Value>, String> {
        for (index, name) in self.columns.iter().take_while(|it| self.is_confirmed || it.0 < width)
        {
            let cell = cell(*index);
            let count = number::parse(cell.as_ref()).filter(|it| it.unit.is_none());
            if self.is_confirmed {
                let invalid = || cell_error(line, cell.as_ref(), EXPECTED);
                return count.map(Some).ok_or_else(invalid);
            } else if count.is_some() && !["1", "1.0"].contains(&cell.as_ref()) {
                let name = quote(name);
                let problem = format!(
                    "the column {name} may count holds. If the row stands for that many, pass \
                     `--count-column {name}`. If it is one hold, pass `--count-column {NONE}`"
                );
                return Err(cell_error(line, cell.as_ref(), &problem));
            }
        }
        Ok(None)
    }
}

const EXPECTED: &str = "expected a whole number in the column of --count-column";

/// How often a row's hold time occurs, after `earlier` hold times.
pub(super) fn repeats(line: usize, count: f64, earlier: usize) -> Result<usize, String> {
    if count < 0.0 || count.fract() != 0.0 {
        return Err(cell_error(line, &count.to_string(), EXPECTED));
    }
    if earlier as f64 + count > LINES_MAX as f64 {
        return Err(format!(
            "the counts add up to more than the limit of {LINES_MAX} hold times. Export a shorter \
             period, or divide every count by the same factor"
        ));
    }
    Ok(count as usize)
}

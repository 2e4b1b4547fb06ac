//! The flags that say how to read the file of `--holds`.

use clap::{
    Args,
    builder::{PossibleValue, PossibleValuesParser, TypedValueParser},
};

/// How to read the file of `--holds`.
#[derive(Debug, Clone, Args)]
pub struct HoldsFormat {
    /// The column, JSON field or k6 metric that contains your lock hold times. Give a column name,
    /// or a column number starting at 1. By default, Locklab picks the column whose heading names a
    /// duration, or else the only column
    #[arg(long, value_name = "NAME", requires = "holds")]
    pub column: Option<String>,

    /// The column or JSON field that says how many holds each row stands for, in a grouped export.
    /// Give `none` if each row is one hold. Locklab asks for this flag if the file has a column
    /// such as `count`
    #[arg(long, value_name = "NAME", requires = "holds")]
    pub count_column: Option<String>,

    /// Decimal mark of the numbers in the --holds file. It settles whether 1,234 or 1.234 is a
    /// decimal or has a thousands separator. By default, Locklab uses the decimal mark of the other
    /// numbers
    #[arg(long, value_name = "MARK", requires = "holds", value_parser = decimal_mark())]
    pub decimal_mark: Option<char>,

    /// Time unit of the plain numbers in the --holds file. It is required, unless the column heading
    /// has a unit, or the format defines one, as those of k6 and JMeter do
    #[arg(long, requires = "holds", value_parser = unit())]
    pub unit: Option<String>,
}

impl HoldsFormat {
    /// A flag that conflicts with `--holds` must conflict with these too, because clap then waives
    /// their `requires`.
    pub(super) const FLAGS: [&str; 4] = ["column", "count_column", "decimal_mark", "unit"];
}

fn decimal_mark() -> impl TypedValueParser<Value = char> {
    PossibleValuesParser::new(["point", "comma"]).map(|it| if it == "comma" { ',' } else { '.' })
}

fn unit() -> PossibleValuesParser {
    PossibleValuesParser::new(["ns", "us", "ms", "s", "min"].map(|unit| match unit {
        "us" => PossibleValue::new(unit).aliases(["µs", "μs"]),
        _ => PossibleValue::new(unit),
    }))
}

//! The flags of `locklab charge`.

use clap::Args;

use super::{
    output::OutputArgs,
    parsers::{random, units},
};

/// Who buys in `locklab charge`.
#[derive(Debug, Clone, Args)]
pub struct ChargeArgs {
    /// Number of clients. One client in ten abandons its order. Another one in ten pays after its
    /// reservation expires. A further one in ten has its payment declined
    #[arg(long, default_value_t = 40, value_parser = clap::value_parser!(u32).range(10..=500))]
    pub concurrency: u32,

    /// Initial stock
    #[arg(long, default_value_t = 10, value_parser = units)]
    pub stock: u64,

    /// Random seed for the arrival order. By default, a new seed is chosen and printed
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true)]
    pub seed: u64,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

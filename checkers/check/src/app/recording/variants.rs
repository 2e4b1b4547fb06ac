//! Tells apart the requests that have one route but different statements, whatever their order.

use crate::app::{
    model::{statement::sql_facts::Verb, step::Step},
    project::{
        recorded_request::RecordedRequest,
        secrets::{Secrets, is_secret_name},
    },
    recording::{
        request_fields::{self, Field, Origin},
        routes,
    },
};

/// What a request sends and does, the most telling first.
pub(super) fn traits(request: &RecordedRequest, steps: &[Step], secrets: &Secrets) -> Vec<String> {
    let is_plain = |text: &str| {
        routes::is_word(text)
            && !text.contains(char::is_numeric)
            && secrets.mask_value(text) == text
    };
    let mut fields = request_fields::of(request);
    fields.retain(|field| is_plain(&field.name) && !is_secret_name(&field.name));
    let is_choice = |Field { origin, value, .. }: &&Field| {
        *origin != Origin::Nested && is_plain(value) && !routes::is_data(value, steps)
    };
    let choices =
        fields.iter().filter(is_choice).map(|field| format!("{}={}", field.name, field.value));
    let statements =
        || steps.iter().filter(|step| !step.follows_response).map(|step| &step.statement);
    let writes = statements().filter_map(|statement| {
        let verb = match statement.facts.verb {
            Verb::Insert => "inserts",
            Verb::Delete => "deletes",
            _ => "updates",
        };
        Some(format!("{verb} {}", statement.target.as_ref()?))
    });
    let names = fields.iter().map(|field| format!("with {}", field.name));
    let tables =
        statements().flat_map(|statement| &statement.tables).map(|table| format!("uses {table}"));
    choices.chain(writes).chain(names).chain(tables).collect()
}

/// What follows the route in the name of each variant, given its traits and a hash of its statements.
pub(super) fn suffixes(variants: &[(&[String], u64)]) -> Vec<String> {
    let is_unique = |it: &&String| {
        variants.len() > 1 && variants.iter().filter(|(traits, _)| traits.contains(it)).count() == 1
    };
    let unique = Vec::from_iter(variants.iter().map(|(traits, _)| traits.iter().find(is_unique)));
    let plain = unique.iter().filter(|own| own.is_none()).count();
    let suffix = |(own, (_, hash)): (&Option<&String>, &(&[String], u64))| match own {
        Some(own) => format!(" [{own}]"),
        None if plain == 1 => String::new(),
        None => format!(" [variant {:05x}]", hash & 0xf_ffff),
    };
    unique.iter().zip(variants).map(suffix).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_variant_is_named_by_what_only_it_does() {
        let first = ["inserts lines", "inserts carts"].map(str::to_owned);
        let later = &first[..1];
        assert_eq!(suffixes(&[(&first, 1)]), [""]);
        assert_eq!(suffixes(&[(&first, 1), (later, 2)]), [" [inserts carts]", ""]);
        assert_eq!(suffixes(&[(later, 2), (&first, 1)]), ["", " [inserts carts]"]);
        assert_eq!(suffixes(&[(later, 2), (later, 1)]), [" [variant 00002]", " [variant 00001]"]);
    }
}

//! Recognizes generated product names, so that one load test does not fill the product list.

use crate::http::activity::RecentProduct;
use locklab_shop::strategy::StrategyId;

/// Groups products by [`prefix`], in the order of each group's first member.
pub fn families(products: Vec<RecentProduct>) -> Vec<(String, Vec<RecentProduct>)> {
    let mut families: Vec<(String, Vec<RecentProduct>)> = Vec::new();
    for recent in products {
        let prefix = prefix(&recent.product.to_string()).to_owned();
        match families.iter_mut().find(|(known, _)| *known == prefix) {
            Some((_, members)) => members.push(recent),
            None => families.push((prefix, vec![recent])),
        }
    }
    families
}

/// The part of a name that its family shares: the id of a k6 run, or all but a trailing number.
fn prefix(name: &str) -> &str {
    if is_from_k6(name) {
        return name.match_indices('-').nth(2).map_or(name, |(end, _)| &name[..end]);
    }
    let numbered = name.rsplit_once('-').filter(|(_, number)| number.parse::<u32>().is_ok());
    numbered.map_or(name, |(prefix, _)| prefix)
}

/// Load tests name their products `k6-TIME-RANDOM`, with an optional suffix.
fn is_from_k6(name: &str) -> bool {
    name.starts_with("k6-") && name.matches('-').count() >= 2
}

/// What generated a product's name, if anything. Races use `SCENARIO-STRATEGY-RANDOM`.
pub fn origin(name: &str) -> Option<&'static str> {
    if is_from_k6(name) {
        return Some("Load test");
    }
    let (start, random) = name.rsplit_once('-')?;
    let is_random = random.len() == 8 && random.chars().all(|it| it.is_ascii_hexdigit());
    let has_strategy = StrategyId::all().any(|id| start.ends_with(&format!("-{}", id.name())));
    (is_random && has_strategy).then_some("Race")
}

//! Parses the items of a cart, merges duplicates, and sorts them into lock order.

use crate::{
    request::{
        param_table::{ITEMS, ORDER, PRODUCT, QUANTITY},
        param_types::LockOrder,
        params::Fields,
    },
    response::problem::Problem,
};
use locklab_shop::{backends::Backends, product::Item, stock::QUANTITY_MAX, strategy::StrategyId};

/// The items of an order, and their lock order if they were given as a cart.
///
/// # Errors
/// The items are not valid, or there are several and the strategy sells one product at a time.
pub fn take_items(
    fields: &mut Fields,
    strategy: StrategyId,
) -> Result<(Vec<Item>, Option<LockOrder>), Problem> {
    if !fields.has(&ITEMS) {
        let product = fields.take_or_default(&PRODUCT)?;
        let quantity = fields.take_or_default(&QUANTITY)?.0;
        // With one item, lock order is irrelevant, but its value is still validated.
        fields.take(&ORDER)?;
        return Ok((vec![Item { product, quantity }], None));
    }
    if let Some(conflicting) = [&PRODUCT.any, &QUANTITY.any].into_iter().find(|it| fields.has(it)) {
        let detail = format!(
            "parameter {:?} cannot be combined with \"items\". Set product_id and quantity in \
             each item instead",
            conflicting.name
        );
        return Err(Problem::invalid(
            conflicting.name,
            detail,
            "either items, or product and quantity",
        ));
    }
    let mut items: Vec<Item> = Vec::new();
    for item in fields.take_all(&ITEMS)? {
        match items.iter_mut().find(|it| it.product == item.product) {
            // An order that locked a product twice would wait for its own lock.
            Some(existing) => existing.quantity += item.quantity,
            None => items.push(item),
        }
    }
    let reject = |detail: &str, valid: &str| Err(Problem::invalid(ITEMS.name, detail, valid));
    if items.is_empty() {
        return reject("parameter \"items\" is empty. Send at least one item", "at least one item");
    }
    let too_many = |item: &&Item| item.quantity > QUANTITY_MAX;
    if let Some(Item { product, quantity }) = items.iter().find(too_many) {
        let valid = format!("at most {QUANTITY_MAX} units of each product");
        let detail = format!("the cart has {quantity} units of product {product}. Order {valid}");
        return reject(&detail, &valid);
    }
    let definition = strategy.definition();
    if items.len() > 1 && !definition.sells_carts() {
        let detail = format!(
            "lock={} cannot sell several products in one purchase. Send one item, or use another \
             strategy, such as lock=safe",
            definition.name
        );
        return reject(&detail, "one product per purchase");
    }
    let order = fields.take_or_default(&ORDER)?;
    if order == LockOrder::Sorted {
        items.sort_unstable_by(|one, other| one.product.cmp(&other.product));
    }
    Ok((items, Some(order)))
}

/// Rejects items that the strategy cannot sell together.
///
/// # Errors
/// The store is a Redis Cluster that has the items in different slots.
pub fn check_cart(
    items: &[Item],
    strategy: StrategyId,
    backends: &Backends,
) -> Result<(), Problem> {
    if backends.can_join(strategy, items) {
        return Ok(());
    }
    let valid =
        "product names with the same prefix before a colon, such as shoes:red and shoes:blue";
    let detail = format!(
        "these products are in different Redis Cluster hash slots, so they cannot be sold \
         atomically. Use {valid}. Alternatively, use a strategy that keeps the stock in a SQL \
         database, such as lock=postgres-row"
    );
    Err(Problem::invalid(ITEMS.name, detail, valid))
}

//! The products of a race, and which of them each purchase wants.

use rand::{
    RngExt,
    rngs::SmallRng,
    seq::{SliceRandom, index},
};
use serde::{Deserialize, Serialize};

use crate::harness::load::Load;
use locklab_cli::LockOrder;
use locklab_shop::{
    order::receipt::Receipt,
    outcome::Outcome,
    product::{Item, Product},
};

/// Picks carts. A cart is a list of product indices, in lock order.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Demand {
    shares: Vec<f64>,
    cart: usize,
    is_sorted: bool,
}

impl Demand {
    pub fn of(load: &Load) -> Self {
        let shares = match load.popularity {
            [] => vec![1.0; load.products as usize],
            shares => shares.to_vec(),
        };
        Self { shares, cart: load.cart as usize, is_sorted: load.order == LockOrder::Sorted }
    }

    pub fn pick(&self, rng: &mut SmallRng) -> Vec<usize> {
        let Self { shares, cart, is_sorted } = self;
        if *cart == 1 && shares.iter().all(|it| *it == shares[0]) {
            return vec![rng.random_range(0..shares.len())];
        }
        let picked = index::sample_weighted(rng, shares.len(), |it| shares[it], *cart);
        let mut picked = Vec::from_iter(picked.into_iter().flatten());
        if *is_sorted {
            picked.sort_unstable();
        } else {
            picked.shuffle(rng);
        }
        picked
    }

    /// Stops picking what a purchase found sold out. Returns whether a cart can still be filled.
    pub fn learn(&mut self, cart: &[usize], receipt: &Receipt) -> bool {
        if receipt.outcome != Outcome::SoldOut {
            return true;
        }
        for (product, line) in cart.iter().zip(&receipt.lines) {
            if cart.len() == 1 || line.stock_before.is_some_and(|it| it < 1) {
                self.shares[*product] = 0.0;
            }
        }
        self.shares.iter().filter(|it| **it > 0.0).count() >= self.cart
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Catalog {
    pub products: Vec<Product>,
    pub demand: Demand,
}

impl Catalog {
    pub fn items(&self, cart: &[usize]) -> Vec<Item> {
        cart.iter().map(|it| Item { product: self.products[*it].clone(), quantity: 1 }).collect()
    }
}

#[cfg(test)]
mod tests {
    use rand::SeedableRng;

    use super::*;

    fn carts(load: &Load) -> Vec<Vec<usize>> {
        let mut rng = SmallRng::seed_from_u64(1);
        (0..4_000).map(|_| Demand::of(load).pick(&mut rng)).collect()
    }

    #[test]
    fn products_get_their_shares_and_a_cart_has_each_once() {
        let skewed = Load { products: 4, popularity: &[1.0, 5.0, 1.0, 1.0], ..Load::DEFAULT };
        let share = |load| carts(load).iter().filter(|it| it.contains(&1)).count() as f64 / 4e3;
        assert!((share(&skewed) - 0.625).abs() < 0.03 && skewed.hottest_share() == 0.625);
        let sorted = Load { cart: 3, ..skewed };
        assert!(share(&sorted) >= sorted.hottest_share());
        assert!(carts(&sorted).iter().all(|it| it.len() == 3 && it.is_sorted_by(|a, b| a < b)));
        let given = carts(&Load { order: LockOrder::Given, ..sorted });
        assert!((500..850).contains(&given.iter().filter(|it| it.is_sorted()).count()));
    }
}

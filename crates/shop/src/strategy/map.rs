//! A map from each strategy to a value.

use std::ops::{Index, IndexMut};

use super::StrategyId;

/// A value for each strategy.
#[derive(Debug, Clone)]
pub struct StrategyMap<T>(Vec<T>);

impl<T> StrategyMap<T> {
    pub fn from_fn(value: impl FnMut(StrategyId) -> T) -> Self {
        Self(StrategyId::all().map(value).collect())
    }

    pub fn entries(&self) -> impl Iterator<Item = (StrategyId, &T)> {
        StrategyId::all().zip(&self.0)
    }

    pub fn into_entries(self) -> impl Iterator<Item = (StrategyId, T)> {
        StrategyId::all().zip(self.0)
    }

    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.0.iter()
    }
}

impl<T: Default> Default for StrategyMap<T> {
    fn default() -> Self {
        Self::from_fn(|_| T::default())
    }
}

impl<T> Index<StrategyId> for StrategyMap<T> {
    type Output = T;

    fn index(&self, strategy: StrategyId) -> &T {
        &self.0[strategy.index()]
    }
}

impl<T> IndexMut<StrategyId> for StrategyMap<T> {
    fn index_mut(&mut self, strategy: StrategyId) -> &mut T {
        &mut self.0[strategy.index()]
    }
}

//! Backward compatibility of the interfaces and of stored data.

mod upgrades;

//! `postgres-atomic`: one statement checks and reduces the stock. Where that is enough, use no
//! lock.
//!
//! - Algorithm: UPDATE … SET stock = stock − q WHERE stock ≥ q. The same statement adds the order
//!   to the ledger, and is its own transaction. The work follows the sale. CHECK (stock ≥ 0) is a
//!   second guard.
//! - Guarantees: never oversells. A buyer who has waited for the row's lock checks the row as it is
//!   then (PostgreSQL documentation, "Read Committed Isolation Level").
//! - Does not guarantee: that a sale whose reply was lost did not happen; fairness.
//! - Clock: `statement_timeout`, by the database's clock. It ends a wait for a locked row before
//!   Locklab's own timeout does, and the outcome is `busy`.
//! - Cancellation: nothing is held. A sale that has been sent is not recalled.
//! - Commands sent: UPDATE and INSERT in one statement; when nothing was sold, a SELECT that says
//!   why. For a cart, or with an idempotency key: BEGIN, that statement for each product, SELECT
//!   and INSERT of the stored result, COMMIT or ROLLBACK.

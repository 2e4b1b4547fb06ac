//! Implements every public trait with only its required items, so that a new one is an error.

use async_trait::async_trait;
use locklab_locks::{
    error::BackendError,
    lock::{
        Attempt, Claim, Lock, Release,
        holders::{Holder, Holders},
        safe::Variant,
        sessions::{Seen, Words},
    },
    name::Name,
    token::Token,
    wait::Waitable,
    wires::{
        redis::{Connect, Stream},
        sql::{Session, Value},
    },
};
use locklab_shop::{
    order::{Order, receipt::Receipt, recorder::Trail},
    product::Item,
    sell::Sell,
    stock::{
        Evidence, Note, Stock, StoreTime, Written,
        answer::{Answer, Answers, Begun, Key},
        ledger::{Generation, Sale, Tally},
    },
};
use locklab_simulator::server::data::Kind;
use tokio::time::Duration;

use super::any;

#[derive(Default)]
pub struct Implementor;

#[async_trait]
impl Lock for Implementor {
    async fn attempt(&self, _: &Claim) -> Result<Attempt, BackendError> {
        any()
    }
    async fn release(&self, _: &Claim) -> Result<Release, BackendError> {
        any()
    }
    async fn clear(&self, _: &Name) -> Result<(), BackendError> {
        any()
    }
}

#[async_trait]
impl Holders for Implementor {
    fn called(&self, _: &Name) -> String {
        any()
    }
    async fn held(&self, _: &[Name]) -> Result<Vec<Option<Holder>>, BackendError> {
        any()
    }
}

impl Variant for Implementor {}

impl Words for Implementor {
    type Key = String;
    fn key(_: &Name) -> Self::Key {
        any()
    }
    fn values(_: &Self::Key) -> Vec<Value<'_>> {
        any()
    }
    const SESSION: &str = "";
    const TRY: &str = "";
    const IS_HELD: &str = "";
    const RELEASE: &str = "";
    async fn holders(_: &mut Session, _: &Self::Key) -> Result<Vec<i64>, BackendError> {
        any()
    }
    fn called(_: &Self::Key) -> String {
        any()
    }
    async fn look(_: &mut Session, _: &[Self::Key]) -> Result<Vec<Option<Seen>>, BackendError> {
        any()
    }
    async fn end(_: &mut Session, _: &Self::Key, _: i64) -> Result<(), BackendError> {
        any()
    }
    async fn queue(
        _: &mut Session,
        _: &Self::Key,
        _: Duration,
    ) -> Result<Option<i64>, BackendError> {
        any()
    }
}

#[async_trait]
impl Waitable for Implementor {}

#[async_trait]
impl Connect for Implementor {
    async fn connect(&self) -> std::io::Result<Box<dyn Stream>> {
        any()
    }
}

#[async_trait]
impl Sell for Implementor {
    async fn sell(&self, _: &Order, _: &dyn Stock, _: &mut Receipt, _: &mut Trail) {
        any::<()>();
    }
}

#[async_trait]
impl Stock for Implementor {
    async fn generation(&self, _: &Name) -> Result<Option<Generation>, BackendError> {
        any()
    }
    async fn read(
        &self,
        _: &Name,
    ) -> Result<Option<locklab_shop::stock::ledger::Seen>, BackendError> {
        any()
    }
    async fn write(
        &self,
        _: &Token,
        _: &[Sale<'_>],
        _: Option<&Key>,
    ) -> Result<Written, BackendError> {
        any()
    }
    async fn raise_bar(&self, _: &Name, _: &Generation, _: u64) -> Result<bool, BackendError> {
        any()
    }
    async fn take(&self, _: &Token, _: &[Item], _: Option<&Key>) -> Result<Written, BackendError> {
        any()
    }
    async fn close(&self, _: &Name) -> Result<(), BackendError> {
        any()
    }
    async fn reset(&self, _: &Name, _: u64) -> Result<(), BackendError> {
        any()
    }
    async fn open(&self, _: &Name, _: u64) -> Result<bool, BackendError> {
        any()
    }
    async fn open_again(&self, _: &Name, _: u64) -> Result<bool, BackendError> {
        any()
    }
    async fn tally(&self, _: &Name) -> Result<Option<Tally>, BackendError> {
        any()
    }
    async fn evidence(&self, _: &Name) -> Result<Option<Evidence>, BackendError> {
        any()
    }
    async fn time(&self) -> Result<StoreTime, BackendError> {
        any()
    }
    async fn record(&self, _: &[Note]) -> Result<(), BackendError> {
        any()
    }
}

#[async_trait]
impl Answers for Implementor {
    async fn begin(&self, _: &Key, _: Duration) -> Result<Begun, BackendError> {
        any()
    }
    async fn conclude(&self, _: &Key, _: Answer) -> Result<Answer, BackendError> {
        any()
    }
    async fn abandon(&self, _: &Key) -> Result<(), BackendError> {
        any()
    }
}

impl Kind for Implementor {
    fn of(_: &mut locklab_simulator::server::data::Value) -> Option<&mut Self> {
        any()
    }
    fn into_value(self) -> locklab_simulator::server::data::Value {
        any()
    }
    fn is_gone(&self) -> bool {
        any()
    }
}

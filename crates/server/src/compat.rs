//! Items that exist only so that programs written against earlier releases compile.

use std::sync::Arc;

use tokio::time::Duration;

use crate::lab::HttpLab;
pub use crate::lab::HttpLab as Lab;
use locklab_locks::fault::FaultMetrics;
use locklab_shop::{
    backends::Backends, metrics::exporter::Exporter, shop::Shop, strategy::server::Backend,
};

// `Deref` provides these as method calls, but not as paths such as `HttpLab::shop`.
#[doc(hidden)]
impl HttpLab {
    pub fn shop(&self) -> &Arc<Shop> {
        self.inner.shop()
    }

    pub fn backends(&self) -> &Arc<Backends> {
        self.inner.backends()
    }

    pub fn exporter(&self) -> &Arc<Exporter> {
        self.inner.exporter()
    }

    pub fn faults(&self) -> &Arc<FaultMetrics> {
        self.inner.faults()
    }

    pub fn cpu(&self, backend: Backend) -> Option<Duration> {
        self.inner.cpu(backend)
    }
}

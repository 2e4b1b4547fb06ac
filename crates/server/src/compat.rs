//! Items that exist only so that programs written against earlier releases compile.

use std::sync::Arc;

use tokio::time::Duration;

use crate::lab::HttpLab;
use locklab_locks::fault::FaultMetrics;
use locklab_shop::{
    backends::Backends, metrics::exporter::Exporter, shop::Shop, strategy::server::Backend,
};

// `Deref` provides these as method calls, but not as paths such as `HttpLab::shop`.
impl HttpLab {
    #[doc(hidden)]
    #[must_use]
    pub fn shop(&self) -> &Arc<Shop> {
        self.inner.shop()
    }

    #[doc(hidden)]
    #[must_use]
    pub fn backends(&self) -> &Arc<Backends> {
        self.inner.backends()
    }

    #[doc(hidden)]
    #[must_use]
    pub fn exporter(&self) -> &Arc<Exporter> {
        self.inner.exporter()
    }

    #[doc(hidden)]
    #[must_use]
    pub fn faults(&self) -> &Arc<FaultMetrics> {
        self.inner.faults()
    }

    #[doc(hidden)]
    #[must_use]
    pub fn cpu(&self, backend: Backend) -> Option<Duration> {
        self.inner.cpu(backend)
    }
}

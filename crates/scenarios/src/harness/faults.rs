//! Fault injection: TCP proxies, network namespaces, and servers that can be stopped or cut off.

pub mod faulty_server;
pub(crate) mod netns;
pub mod proxy;

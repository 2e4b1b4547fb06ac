//! TCP relays that delay each direction by half of a backend's latency.
//!
//! They run on a thread of their own, with their own timer, so that a busy purchase thread does not
//! lengthen the delay.

use std::{
    io,
    net::{self, Ipv4Addr, SocketAddr},
    sync::Arc,
    thread,
};

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{
        TcpListener, TcpStream,
        tcp::{ReadHalf, WriteHalf},
    },
    runtime::{Builder, Handle},
    sync::{Semaphore, mpsc, watch},
    time::{self, Duration, Instant},
};
use tokio_util::sync::{CancellationToken, DropGuard};

use super::BackendLatency;
use locklab_locks::{clients::file_limit, wait::precise_timer::Timer};
use locklab_shop::strategy::server::Backend;

/// The most bytes in flight in one direction. Beyond that, the sender waits, as with a TCP window.
const WINDOW: usize = 4 << 20;
const CHUNK_MAX: usize = 16 << 10;
/// What a chunk counts beside its bytes, so that the window also bounds the number of chunks.
const CHUNK_OVERHEAD: usize = 64;
/// The most by which a timer is set early. A longer wake-up is a busy machine, and does not repeat.
const LEAD_MAX: Duration = Duration::from_micros(250);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// The pause after a failed accept, as when there are no file descriptors left.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);

/// A relay's server, and why its last connection failed, if it did. The client sees only a reset.
#[derive(Clone)]
pub(super) struct Upstream {
    pub backend: Backend,
    pub error: Option<String>,
}

/// The thread of the relays. It ends when this is dropped.
pub(super) struct Relays {
    runtime: Handle,
    timer: Timer,
    values: watch::Receiver<Vec<BackendLatency>>,
    upstreams: watch::Sender<Vec<Upstream>>,
    _stop: DropGuard,
}

impl Relays {
    pub(super) fn start(values: watch::Receiver<Vec<BackendLatency>>) -> io::Result<Self> {
        let stop = CancellationToken::new();
        let stopped = stop.clone().cancelled_owned();
        let (sender, started) = std::sync::mpsc::channel();
        // Built on its thread, because a runtime cannot be dropped inside another one.
        thread::Builder::new().name("latency-relay".to_owned()).spawn(move || {
            match Builder::new_current_thread().enable_all().build() {
                Ok(runtime) => runtime.block_on(async {
                    sender.send(Timer::start().map(|timer| (Handle::current(), timer))).ok();
                    stopped.await;
                }),
                Err(error) => drop(sender.send(Err(error))),
            }
        })?;
        let _stop = stop.drop_guard();
        let (runtime, timer) = started.recv().map_err(io::Error::other)??;
        Ok(Self { runtime, timer, values, upstreams: watch::Sender::default(), _stop })
    }

    pub(super) fn upstreams(&self) -> watch::Receiver<Vec<Upstream>> {
        self.upstreams.subscribe()
    }

    /// Starts a relay to `server`, which is `host:port`, and returns its address.
    pub(super) fn listen(&self, backend: Backend, server: &str) -> io::Result<SocketAddr> {
        let listener = net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        listener.set_nonblocking(true)?;
        let _runtime = self.runtime.enter();
        let listener = TcpListener::from_std(listener)?;
        let address = listener.local_addr()?;
        let index = self.upstreams.borrow().len();
        self.upstreams.send_modify(|upstreams| upstreams.push(Upstream { backend, error: None }));
        let relay = Relay {
            backend,
            upstreams: self.upstreams.clone(),
            index,
            server: server.to_owned(),
            timer: self.timer.clone(),
            values: self.values.clone(),
        };
        self.runtime.spawn(Arc::new(relay).accept(listener));
        Ok(address)
    }
}

struct Relay {
    backend: Backend,
    server: String,
    upstreams: watch::Sender<Vec<Upstream>>,
    /// Its place in `upstreams`.
    index: usize,
    timer: Timer,
    values: watch::Receiver<Vec<BackendLatency>>,
}

impl Relay {
    async fn accept(self: Arc<Self>, listener: TcpListener) {
        loop {
            match listener.accept().await {
                Ok((client, _)) => drop(tokio::spawn(Arc::clone(&self).connect(client))),
                Err(error) => {
                    file_limit::record(&error);
                    time::sleep(ACCEPT_BACKOFF).await;
                }
            }
        }
    }

    /// Relays one connection, until either side has closed it. The name is resolved each time.
    async fn connect(self: Arc<Self>, mut client: TcpStream) -> io::Result<()> {
        let server = time::timeout(CONNECT_TIMEOUT, TcpStream::connect(&self.server)).await;
        let server = server.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()));
        self.publish(server.as_ref().err().filter(|error| !file_limit::record(error)));
        let Ok(mut server) = server else {
            // A reset is as close to a refused connection as an accepted one can get.
            return client.set_zero_linger();
        };
        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        let (from_client, to_client) = client.split();
        let (from_server, to_server) = server.split();
        tokio::select! {
            () = self.forward(from_client, to_server) => {}
            () = self.forward(from_server, to_client) => {}
        }
        Ok(())
    }

    /// Publishes the result of a connect, if it differs from the last one.
    fn publish(&self, error: Option<&io::Error>) {
        let error = error.map(|error| {
            format!("The relay of --latency could not connect to {}: {error}", self.server)
        });
        self.upstreams.send_if_modified(|upstreams| {
            let previous = std::mem::replace(&mut upstreams[self.index].error, error.clone());
            // The client warns of the outage, but may do so before it has this as a hint.
            if let (None, Some(error)) = (&previous, &error) {
                tracing::info!(backend = <&str>::from(self.backend), "{error}");
            }
            previous != error
        });
    }

    /// Forwards one direction, until its end has also been delayed. Each chunk is timed from its
    /// own arrival, so the delays of pipelined commands do not add up.
    async fn forward(&self, mut from: ReadHalf<'_>, mut to: WriteHalf<'_>) {
        let window = Semaphore::new(WINDOW);
        let (sender, mut in_flight) = mpsc::unbounded_channel();
        let read = async {
            let sender = sender;
            let mut buffer = vec![0; CHUNK_MAX];
            loop {
                let length = from.read(&mut buffer).await.unwrap_or(0);
                let arrived_at = Instant::now();
                let permit = window.acquire_many((length + CHUNK_OVERHEAD) as u32).await;
                sender.send((arrived_at, buffer[..length].to_vec(), permit)).ok();
                if length == 0 {
                    break;
                }
            }
        };
        let write = async {
            let mut values = self.values.clone();
            let mut lead = Duration::ZERO;
            while let Some((arrived_at, bytes, _permit)) = in_flight.recv().await {
                self.delay(arrived_at, &mut values, &mut lead).await;
                // A closed peer ends the other direction, which may still have its last message.
                to.write_all(&bytes).await.ok();
            }
        };
        tokio::join!(read, write);
    }

    /// Waits until a chunk is due. A change of the latency also applies to chunks in flight, so
    /// nothing waits behind a spike that has ended.
    ///
    /// An idle thread wakes up late, by 0.1 ms or more in a virtual machine. So the timer is set
    /// early by `lead`, which is a moving average of that time.
    async fn delay(
        &self,
        arrived_at: Instant,
        values: &mut watch::Receiver<Vec<BackendLatency>>,
        lead: &mut Duration,
    ) {
        loop {
            let value =
                values.borrow_and_update().iter().find(|it| it.backend == self.backend).copied();
            let delay = value.map_or(Duration::ZERO, |it| it.current) / 2;
            let wake_at = arrived_at + (delay - (delay / 2).min(*lead));
            if Instant::now() >= wake_at {
                return;
            }
            tokio::select! {
                () = self.timer.sleep_until(wake_at) => {
                    *lead = (*lead * 7 + wake_at.elapsed().min(LEAD_MAX)) / 8;
                    return;
                }
                Ok(()) = values.changed() => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR: Duration = Duration::from_secs(3_600);
    const DEADLINE: Duration = Duration::from_secs(60);

    fn latency(current: Duration) -> Vec<BackendLatency> {
        vec![BackendLatency {
            backend: Backend::Redis,
            baseline: current,
            current,
            last_spike: None,
        }]
    }

    /// Both ends of a relayed connection.
    async fn connect(relays: &Relays) -> (TcpStream, TcpStream) {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let server = format!("localhost:{}", listener.local_addr().unwrap().port());
        let client = TcpStream::connect(relays.listen(Backend::Redis, &server).unwrap()).await;
        (client.unwrap(), listener.accept().await.unwrap().0)
    }

    #[tokio::test]
    async fn last_message_arrives_whole_and_delayed() {
        let added = Duration::from_millis(20);
        let values = watch::Sender::new(latency(added));
        let relays = Relays::start(values.subscribe()).unwrap();
        let (mut client, mut server) = connect(&relays).await;
        let reply = Vec::from_iter((0..3 * WINDOW).map(|index| (index % 251) as u8));
        let serve = async {
            server.read_u8().await.unwrap();
            server.write_all(&reply).await.unwrap();
            drop(server);
        };
        let request = async {
            let sent_at = Instant::now();
            client.write_u8(1).await.unwrap();
            let mut received = vec![client.read_u8().await.unwrap()];
            assert!(sent_at.elapsed() >= added);
            client.read_to_end(&mut received).await.unwrap();
            assert!(received == reply);
        };
        time::timeout(DEADLINE, async { tokio::join!(serve, request) }).await.unwrap();
    }

    #[tokio::test]
    async fn full_window_stops_the_sender_until_the_spike_ends() {
        let values = watch::Sender::new(latency(HOUR));
        let relays = Relays::start(values.subscribe()).unwrap();
        let (mut client, mut server) = connect(&relays).await;
        let mut sent = 0;
        let quiet = Duration::from_millis(200);
        while let Ok(length) = time::timeout(quiet, client.write(&[0; CHUNK_MAX])).await {
            sent += length.unwrap();
            assert!(sent < 32 * WINDOW, "the buffer has no bound");
        }
        assert!(server.try_read(&mut [0]).is_err(), "nothing has arrived");
        values.send_replace(latency(Duration::ZERO));
        time::timeout(DEADLINE, server.read_exact(&mut vec![0; sent])).await.unwrap().unwrap();
    }
}

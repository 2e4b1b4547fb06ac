//! Who makes the requests of a recording: a person with a browser, or the user's command.

use std::{io, net::SocketAddr, thread};

use parking_lot::Mutex;
use tokio::sync::oneshot;

use crate::{
    app::{
        project::settings::RecordingSettings,
        testbed::{commands::Identity, environment::Addresses, servers::Testbed},
    },
    engine::{inconclusive::Fallible, process_group::Process},
};

pub(super) enum Clients {
    /// Gets the line that ends the recording.
    Person(oneshot::Receiver<Option<String>>),
    /// One for each buyer.
    Commands(Vec<Process>),
}

impl Clients {
    pub(super) fn start(
        testbed: &Testbed<'_>,
        settings: &RecordingSettings,
        address: SocketAddr,
    ) -> Fallible<Self> {
        let context = testbed.context;
        let Some((command, at)) = settings.client.as_ref().zip(testbed.setup_addresses) else {
            context.notify(&format!(
                "Recording. Use your application at http://{address} and then press Enter here."
            ));
            return Ok(Self::Person(read_line()));
        };
        context.notify(&format!("Recording the requests to http://{address}"));
        let buyers = 1..=if settings.is_lockstep { 2 } else { 1 };
        let spawn = |buyer| {
            testbed.commands.spawn(
                command,
                &Identity { at: Addresses { app: address, ..at }, buyer, token: None },
            )
        };
        buyers.map(spawn).collect::<Fallible<_>>().map(Self::Commands)
    }

    pub(super) fn processes(&self) -> &[Process] {
        match self {
            Self::Person(_) => &[],
            Self::Commands(processes) => processes,
        }
    }

    pub(super) fn have_ended(&self) -> bool {
        match self {
            Self::Person(line) => !line.is_empty(),
            Self::Commands(processes) => processes.iter().all(|process| process.status().is_some()),
        }
    }
}

/// The next line of the standard input, or `None` at its end. A thread of its own reads it, because
/// the runtime would wait for a blocking task at its shutdown.
pub(crate) fn read_line() -> oneshot::Receiver<Option<String>> {
    /// A recording that starts over takes the place of its first attempt, whose thread still reads.
    static WAITING: Mutex<Option<oneshot::Sender<Option<String>>>> = Mutex::new(None);
    let (sender, line) = oneshot::channel();
    if WAITING.lock().replace(sender).is_none() {
        thread::spawn(|| {
            let line = io::stdin().lines().next().and_then(Result::ok);
            WAITING.lock().take().map(|sender| sender.send(line))
        });
    }
    line
}

//! Starts the application of `serve`, and waits until it is ready.

use std::ffi::OsStr;

use tokio::{
    net::TcpStream,
    time::{self, Instant},
};

use crate::{
    app::{
        testbed::commands::{Commands, Identity, advice_on_exit},
        waits,
    },
    engine::{flags::seconds, inconclusive::Fallible, process_group::Process},
};

/// Starts one instance of the application, and waits until it listens.
pub(super) async fn start(
    commands: &Commands<'_>,
    serve: &OsStr,
    identity: &Identity,
) -> Fallible<Process> {
    let app = commands.spawn_shell(serve, identity)?;
    let deadline = Instant::now() + commands.project.patience;
    while TcpStream::connect(identity.at.app).await.is_err() {
        let reason = match app.status() {
            Some(status) => format!(
                "the application exited before it listened ({status}). {}",
                advice_on_exit(&app, status)
            ),
            None if Instant::now() > deadline => format!(
                "the application did not listen on 127.0.0.1:$PORT in {}. Pass $PORT to it, \
                     in single quotes, or raise --patience",
                seconds(waits::missed(commands.project.patience))
            ),
            None => {
                time::sleep(waits::TICK).await;
                continue;
            }
        };
        return Err(commands.explain(&reason, &[("application", &app)]).await);
    }
    Ok(app)
}

//! TCP relays that add network latency to a backend.
//!
//! They use threads, because the async runtime's timers have a resolution of 1 ms.

use std::{
    io::{self, Read, Write},
    net::{Ipv4Addr, Shutdown, TcpListener, TcpStream},
    sync::mpsc,
    thread,
};

use tokio::time::{Duration, Instant};

/// The added round-trip time.
pub const REMOTE: Duration = Duration::from_millis(4);

const HOST: &str = "127.0.0.1:";

/// The same URLs, but each leads through a relay. The relays end with this program.
pub fn with_latency(urls: &str) -> io::Result<String> {
    let mut parts = urls.split(HOST);
    let mut with_latency = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(part.len());
        let (port, rest) = part.split_at(end);
        let port = relay(port.parse().map_err(io::Error::other)?)?;
        with_latency += &format!("{HOST}{port}{rest}");
    }
    Ok(with_latency)
}

/// The ports in these URLs.
pub fn ports(urls: &str) -> Vec<u16> {
    let digits = |part: &str| part.bytes().take_while(u8::is_ascii_digit).count();
    urls.split(HOST).skip(1).filter_map(|part| part[..digits(part)].parse().ok()).collect()
}

/// Starts a relay to `port`, and returns the relay's port.
fn relay(port: u16) -> io::Result<u16> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let own = listener.local_addr()?.port();
    thread::spawn(move || {
        for client in listener.incoming() {
            // On failure, the client sees a closed connection.
            client.and_then(|client| join(client, port)).ok();
        }
    });
    Ok(own)
}

fn join(client: TcpStream, port: u16) -> io::Result<()> {
    let server = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    forward_delayed(client.try_clone()?, server.try_clone()?);
    forward_delayed(server, client);
    Ok(())
}

/// Forwards bytes in one direction. The delays of successive chunks do not add up.
fn forward_delayed(mut from: TcpStream, mut to: TcpStream) {
    let (sender, in_flight) = mpsc::channel::<(Instant, Vec<u8>)>();
    thread::spawn(move || {
        let mut bytes = vec![0; 1 << 16];
        while let Ok(read @ 1..) = from.read(&mut bytes) {
            if sender.send((Instant::now() + REMOTE / 2, bytes[..read].to_vec())).is_err() {
                break;
            }
        }
    });
    thread::spawn(move || {
        for (arrives, bytes) in in_flight {
            thread::sleep(arrives.saturating_duration_since(Instant::now()));
            if to.write_all(&bytes).is_err() {
                break;
            }
        }
        // This also ends the other direction.
        to.shutdown(Shutdown::Both).ok();
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_takes_longer_through_a_relay() {
        let server = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = server.local_addr().unwrap().port();
        thread::spawn(move || {
            let (mut client, _) = server.accept().unwrap();
            let mut request = [0; 4];
            client.read_exact(&mut request).unwrap();
            client.write_all(&request).unwrap();
        });
        let url = with_latency(&format!("redis://me:secret@127.0.0.1:{port}/0")).unwrap();
        let (start, rest) = url.split_once(HOST).unwrap();
        let (relay, rest) = rest.split_once('/').unwrap();
        assert_eq!((start, rest), ("redis://me:secret@", "0"));
        assert_eq!(ports("me:1@127.0.0.1:2181,127.0.0.1:2182/root"), [2181, 2182]);
        let mut client = TcpStream::connect(format!("{HOST}{relay}")).unwrap();
        let sent_at = Instant::now();
        let mut response = [0; 4];
        client.write_all(b"ping").unwrap();
        client.read_exact(&mut response).unwrap();
        assert!(&response == b"ping" && sent_at.elapsed() >= REMOTE, "{:?}", sent_at.elapsed());
    }
}

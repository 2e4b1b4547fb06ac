//! The mail sink at `STUB_SMTP_PORT`. It accepts every login and every message.

use serde_json::json;

use crate::{
    app::{
        model::{
            encoding,
            exchange::{Call, Channel},
            statement::{parsed::Statement, reply::Reply},
            step::{REJECTION, Tampering},
        },
        proxy::{
            session::Session,
            socket::{MESSAGE_MAX, Peer, oversized},
            stub,
        },
    },
    engine::{resp::Closed, text::shorten},
};

/// The name of every email, as `--ignore` takes it.
const NAME: &str = "email";
const RECIPIENTS_MAX: usize = 1_000;

pub(super) async fn serve(mut client: Peer, session: &mut Session) -> Result<(), Closed> {
    let mut recipients = Vec::new();
    client.send(b"220 locklab ESMTP\r\n").await;
    loop {
        let line = next_line(&mut client).await?;
        let words: Vec<String> = line.split_whitespace().map(str::to_uppercase).collect();
        let reply = match words.first().map_or("", String::as_str) {
            "EHLO" => "250-locklab\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n250 AUTH PLAIN LOGIN",
            "AUTH" => {
                let values = if words.get(1).is_some_and(|it| it == "LOGIN") { 2 } else { 1 };
                let prompts = ["334 VXNlcm5hbWU6\r\n", "334 UGFzc3dvcmQ6\r\n"];
                for prompt in prompts.iter().take(values).skip(words.len().saturating_sub(2)) {
                    client.send(prompt.as_bytes()).await;
                    next_line(&mut client).await?;
                }
                "235 OK"
            }
            "MAIL" | "RSET" => {
                recipients.clear();
                "250 OK"
            }
            "RCPT" if recipients.len() == RECIPIENTS_MAX => {
                return Err(Closed::Unsupported(format!(
                    "sent an email to more than {RECIPIENTS_MAX} recipients"
                )));
            }
            "RCPT" => {
                recipients.push(line.split(['<', '>']).nth(1).unwrap_or(&line).to_owned());
                "250 OK"
            }
            "DATA" => &receive(&mut client, &recipients.join(", "), session).await?,
            "HELO" | "NOOP" => "250 OK",
            "STARTTLS" => "454 The mail sink has no TLS: turn it off for this check",
            "QUIT" => {
                client.send(b"221 Bye\r\n").await;
                return Ok(());
            }
            _ => "502 Not implemented",
        };
        client.send(format!("{reply}\r\n").as_bytes()).await;
    }
}

/// Reads a message, and returns the reply to it.
async fn receive(client: &mut Peer, to: &str, session: &mut Session) -> Result<String, Closed> {
    client.send(b"354 Go on\r\n").await;
    let mut message = String::new();
    loop {
        match next_line(client).await? {
            line if line == "." => break,
            _ if message.len() > MESSAGE_MAX => return Err(oversized()),
            line => message.extend([line.trim_prefix('.'), "\n"]),
        }
    }
    // The other headers are dates, ids and boundaries.
    let (headers, body) = message.split_once("\n\n").unwrap_or(("", &message));
    let subject = headers
        .lines()
        .filter_map(|line| line.split_once(':'))
        .find_map(|(name, it)| name.eq_ignore_ascii_case("subject").then(|| it.trim()));
    let subject = subject.unwrap_or_default();
    let text = shorten(&format!("email to {to}: {subject}"), 160);
    session.hold(Some(Statement::call(NAME, text))).await?;
    if session.must(Tampering::Reject) {
        session.finish(Reply::error(REJECTION, None), false).await?;
        return Ok(format!("554 {REJECTION}"));
    }
    let body = decoded(body).replace("=\n", "").trim().replace(char::is_control, " ");
    let call = Call {
        channel: Channel::Email,
        name: NAME.to_owned(),
        content: json!({ "to": to, "subject": subject, "body": body }),
        query: String::new(),
        idempotency_key: None,
        account: None,
        response: (250, String::new()),
    };
    let (_, reply) = stub::record(session, call);
    session.finish(reply, false).await?;
    Ok("250 OK".to_owned())
}

/// A body with the content of each of its parts that is text in Base64.
fn decoded(body: &str) -> String {
    let is_base64 = |line: &str| {
        !line.is_empty()
            && line.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte))
    };
    let lines: Vec<&str> = body.lines().collect();
    let blocks =
        lines.chunk_by(|one, next| is_base64(one) && is_base64(next)).map(|block| block.join("\n"));
    blocks.map(|block| encoding::decode(&block).unwrap_or(block) + "\n").collect()
}

async fn next_line(client: &mut Peer) -> Result<String, Closed> {
    let line = client.next(|buffer| Some(buffer.iter().position(|it| *it == b'\n')? + 1)).await?;
    Ok(String::from_utf8_lossy(&line).trim_end_matches(['\r', '\n']).to_owned())
}

//! Scenarios on a real terminal: reports fit its width, and prompts leave it as they found it.

use std::{
    fs::File,
    io::{Read, Write},
    os::fd::OwnedFd,
    process::Stdio,
    sync::Arc,
    thread,
};

use nix::{
    pty::{Winsize, openpty},
    sys::{
        signal::{Signal, kill},
        termios::{LocalFlags, tcgetattr},
    },
    unistd::Pid,
};
use parking_lot::Mutex;
use tokio::{
    process::{Child, Command},
    time::{Duration, timeout},
};

use super::cases;
use crate::support::{
    binary::{command, text},
    polling::until,
};

const HIDE_CURSOR: &str = "\x1b[?25l";
const SHOW_CURSOR: &str = "\x1b[?25h";

/// `locklab` on a pseudo-terminal.
struct Terminal {
    child: Child,
    keyboard: File,
    device: OwnedFd,
    screen: Arc<Mutex<Vec<u8>>>,
}

impl Terminal {
    fn run(columns: u16, arguments: &[&str]) -> Self {
        let size = Winsize { ws_row: 24, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0 };
        let pty = openpty(&size, None).unwrap();
        let device = || Stdio::from(pty.slave.try_clone().unwrap());
        let mut command = Command::from(command(arguments));
        command.env("TERM", "xterm").env("NO_COLOR", "1").kill_on_drop(true).stdin(device());
        match arguments[0] {
            // Without a `PATH`, no backend starts, and the advice is printed at once.
            "advise" => command.env("PATH", "/nowhere").stderr(device()).stdout(device()),
            _ => command.stdout(device()).stderr(Stdio::null()),
        };
        let child = command.spawn().unwrap();
        let keyboard = File::from(pty.master);
        let screen = Arc::new(Mutex::new(Vec::new()));
        let mut output = keyboard.try_clone().unwrap();
        let screen_buffer = Arc::clone(&screen);
        thread::spawn(move || {
            let mut bytes = [0; 4_096];
            while let Ok(count @ 1..) = output.read(&mut bytes) {
                screen_buffer.lock().extend(&bytes[..count]);
            }
        });
        Self { child, keyboard, device: pty.slave, screen }
    }

    fn is_raw(&self) -> bool {
        let flags = tcgetattr(&self.device).unwrap().local_flags;
        !flags.contains(LocalFlags::ECHO | LocalFlags::ICANON)
    }

    /// Types `keys` once the program shows `prompt` and reads the keyboard.
    async fn answer(&mut self, prompt: &str, keys: &str) {
        until(prompt, async || text(&self.screen.lock()).contains(prompt) && self.is_raw()).await;
        self.keyboard.write_all(keys.as_bytes()).unwrap();
    }

    async fn shows(&self, part: &str) {
        until(part, async || text(&self.screen.lock()).contains(part)).await;
    }

    /// The exit code, and everything that the program has written.
    async fn finish(&mut self) -> (Option<i32>, String) {
        let status = timeout(Duration::from_secs(120), self.child.wait()).await.unwrap().unwrap();
        File::from(self.device.try_clone().unwrap()).write_all(b"\0").unwrap();
        until("the output is read", async || self.screen.lock().ends_with(b"\0")).await;
        (status.code(), text(&self.screen.lock()).replace('\0', ""))
    }
}

#[tokio::test]
async fn every_interrupted_prompt_restores_the_terminal() {
    // A menu, and a line of text, which needs an answer before it.
    for (flags, keys, question) in [
        ("", "", "What do you need"),
        (
            "--between=irreversible-call",
            "
",
            "Answer [300ms]",
        ),
    ] {
        for signal in [Signal::SIGINT, Signal::SIGTERM] {
            let arguments: Vec<_> =
                ["advise"].into_iter().chain(flags.split_whitespace()).collect();
            let mut terminal = Terminal::run(80, &arguments);
            until("it reads a key", async || terminal.is_raw()).await;
            terminal.keyboard.write_all(keys.as_bytes()).unwrap();
            until(question, async || {
                text(&terminal.screen.lock()).contains(question) && terminal.is_raw()
            })
            .await;
            let pid = Pid::from_raw(terminal.child.id().unwrap().try_into().unwrap());
            match signal {
                Signal::SIGINT => terminal.keyboard.write_all(b"\x03").unwrap(),
                signal => kill(pid, signal).unwrap(),
            }
            let (code, screen) = terminal.finish().await;
            let case = format!("{signal} at {question:?}: {screen:?}");
            assert!(screen.rfind(SHOW_CURSOR) >= screen.rfind(HIDE_CURSOR), "{case}");
            assert!(!terminal.is_raw(), "{case}");
            assert_eq!(code, Some(128 + signal as i32), "{case}");
        }
    }
}

/// Each question is written once, so a narrow terminal shows no leftover copies.
#[tokio::test]
async fn dialogue_has_defaults_and_explains_invalid_answers() {
    let mut terminal = Terminal::run(40, &["advise", "--between=payment"]);
    terminal.answer("Stock in MySQL", "\r").await;
    terminal.answer("Answer [300ms]", "\r").await;
    terminal.answer("Answer [20]", "many\r").await;
    terminal.answer("expected a whole number from 1 to", "200\r").await;
    let (_, screen) = terminal.finish().await;
    for question in ["What do you need to protect?", "How long does the work take?"] {
        assert_eq!(screen.matches(question).count(), 1, "{screen}");
    }
    assert!(!screen.contains("What happens") && !screen.contains("?:"), "{screen}");
    let screen = screen.replace("\r\n", " ");
    assert!(screen.contains("3.3 sales a second") && screen.contains("waits 60 s"), "{screen}");
}

#[tokio::test]
#[ignore = "slow"]
async fn numbers_reach_every_leaf() {
    for decision in cases::all() {
        let figures = ["--work=5ms", "--worst=1s", "--concurrency=2"];
        let mut terminal = Terminal::run(200, &[&["advise"][..], &figures].concat());
        for (question, answer) in &decision.steps {
            let index = question.answers.iter().position(|it| it.value == answer.value).unwrap();
            terminal.answer(question.text, &format!("{}\r", index + 1)).await;
            terminal.shows(&format!("  {}\r\n\r\n", answer.label)).await;
        }
        if decision.holders().is_some() {
            terminal.answer("Answer [3]", "\r").await;
        }
        let (_, screen) = terminal.finish().await;
        assert!(screen.contains(decision.advice.headline), "{screen}");
    }
}

#[tokio::test]
async fn menu_rejects_other_text_and_accepts_arrow_keys() {
    let mut terminal = Terminal::run(80, &["advise", "--protect=stock-in-postgres"]);
    let mut prompt = "1. Nothing".to_owned();
    for typed in ["0", "5", "12", "ok"] {
        terminal.answer(&prompt, &format!("{typed}\r")).await;
        prompt = format!("{typed:?} is invalid: type 1 to 4");
    }
    // Down from the last item is the first.
    terminal.answer(&prompt, "4").await;
    terminal.answer("> 4. ", "\x1b[B\r").await;
    let (_, screen) = terminal.finish().await;
    assert!(screen.contains("Your case: Stock in PostgreSQL > Nothing"), "{screen}");
}

#[tokio::test]
async fn flags_that_answer_every_question_skip_the_dialogue() {
    for flags in [
        "--protect=stock-in-postgres --between=payment",
        "--protect=job --runs-twice=damage --writes-to=database",
    ] {
        let arguments: Vec<_> = ["advise"].into_iter().chain(flags.split(' ')).collect();
        let (_, screen) = Terminal::run(80, &arguments).finish().await;
        assert!(screen.contains("No lock needed") && !screen.contains("What "), "{screen}");
    }
}

#[tokio::test]
async fn a_report_fits_a_narrow_terminal() {
    for (columns, width) in [(60, 60), (200, 80)] {
        let flags = ["oversell", "--lock=none,safe", "--expect=listed", "--concurrency=4"];
        let (_, screen) = Terminal::run(columns, &flags).finish().await;
        assert!(screen.lines().any(|line| line.ends_with('|')), "no timeline: {screen}");
        let widest = screen.lines().map(|line| line.chars().count()).max();
        assert_eq!(widest, Some(width), "{screen}");
    }
}

//! The dialogue of `locklab advise`: asks the questions that the flags leave open.

use std::{
    io::{self, ErrorKind, IsTerminal},
    mem::discriminant,
};

use dialoguer::{
    Input,
    console::{Term, style},
};
use nix::sys::termios::{SetArg, Termios, tcgetattr, tcsetattr};
use tokio::{
    task,
    time::{self, Duration},
};
use tokio_util::sync::CancellationToken;

use super::{
    assumptions::with_assumptions,
    case::{Case, Flag, given_flags},
    decision::Decision,
    menu,
    questions::{Answer, Question, RESOURCE, walk},
    workload::{Figure, Workload},
};
use crate::ScenarioError;
use locklab_cli::{AdviseArgs, AdviseOptions};

/// How long to wait for the SIGINT that a prompt raises on Ctrl-C.
const SIGNAL_TIMEOUT: Duration = Duration::from_secs(5);

/// Restores the terminal on drop. Prompts hide the cursor and switch to raw mode, and an
/// interrupted prompt does not undo that.
struct TerminalGuard(Termios);

impl Drop for TerminalGuard {
    fn drop(&mut self) {
        // These fail only if the terminal is gone.
        tcsetattr(io::stdin(), SetArg::TCSANOW, &self.0).ok();
        Term::stderr().show_cursor().ok();
    }
}

/// Decides from the flags. On a terminal, asks the open questions, until `stop`.
pub async fn decide(
    args: &AdviseArgs,
    options: &AdviseOptions,
    stop: &CancellationToken,
) -> Result<Decision, ScenarioError> {
    let workload = Workload {
        work: args.work,
        worst: args.worst,
        buyers: args.buyers,
        holders: options.holders,
    };
    workload.validate().map_err(ScenarioError::Usage)?;
    let case = Case::from_flags(args, options);
    let given: Vec<Flag> = given_flags(args, options).collect();
    if is_scripted(args) || !(io::stdin().is_terminal() && io::stderr().is_terminal()) {
        if args.change.is_none() && options.holders.is_none() {
            return Err(ScenarioError::Usage(no_terminal()));
        }
        return Ok(with_assumptions(Decision::from_case(case, &workload), &given, &workload));
    }
    let _guard = TerminalGuard(tcgetattr(io::stdin()).map_err(io::Error::from)?);
    let prompts = task::spawn_blocking(move || interview(case, workload, &given));
    let answers = stop.run_until_cancelled(prompts).await;
    let answers = answers.ok_or_else(|| io::Error::from(ErrorKind::Interrupted))?;
    match answers.map_err(io::Error::from)? {
        Ok(decision) => Ok(decision),
        Err(error) if error.kind() == ErrorKind::Interrupted => {
            // The signal decides the exit code, and may be handled after the prompt has returned.
            time::timeout(SIGNAL_TIMEOUT, stop.cancelled()).await.ok();
            Err(error.into())
        }
        Err(error) => Err(ScenarioError::Usage(format!("cannot read your answer: {error}"))),
    }
}

/// Whether these six flags are all given. Scripts rely on them to suppress every prompt.
fn is_scripted(args: &AdviseArgs) -> bool {
    let has_workload = args.work.is_some() && args.worst.is_some() && args.buyers.is_some();
    has_workload && args.change.is_some() && args.double_sale.is_some() && args.processes.is_some()
}

fn no_terminal() -> String {
    let lines = RESOURCE.answers.iter().map(|answer| {
        let flags: Vec<String> = answer.flags.iter().map(Flag::to_string).collect();
        format!("  {:32}{}\n", flags.join(" "), answer.label)
    });
    format!(
        "cannot ask questions without a terminal. Say what you need to protect:\n{}\
         `locklab advise --help` lists the flags for the other questions.",
        lines.collect::<String>()
    )
}

/// Asks the questions that no flag answers and, if there were any, the figures. Blocks.
fn interview(mut case: Case, mut workload: Workload, given: &[Flag]) -> io::Result<Decision> {
    let is_given = |flag: &Flag| given.iter().any(|it| discriminant(it) == discriminant(flag));
    let mut answered = given.to_vec();
    let (steps, pattern) = walk::<io::Error>(&mut case, |question| {
        if question.answers.iter().filter_map(|answer| answer.flags.first()).any(is_given) {
            return Ok(None);
        }
        let answer = select(question)?;
        answered.extend(answer.flags);
        Ok(Some(answer))
    })?;
    let has_asked = answered.len() > given.len();
    for &figure in pattern.figures() {
        if has_asked && !workload.has(figure) {
            let mut defaults = case.clone();
            workload.apply(&mut defaults);
            input(figure, &figure.value(&defaults), &mut workload)?;
        }
    }
    Ok(with_assumptions(Decision::new(case, steps, pattern, &workload), &answered, &workload))
}

/// Prints a question as plain text. dialoguer redraws its own prompts, and leaves a copy of one
/// that wraps.
fn print_question(term: &Term, question: &str) -> io::Result<()> {
    term.write_line(&style(question).for_stderr().bold().to_string())
}

fn select(question: &Question) -> io::Result<&'static Answer> {
    let term = Term::stderr();
    print_question(&term, question.text)?;
    let labels: Vec<&str> = question.answers.iter().map(|answer| answer.label).collect();
    let answer = &question.answers[menu::select(&term, &labels)?];
    term.write_line(&format!("  {}\n", answer.label))?;
    Ok(answer)
}

fn input(figure: Figure, default: &str, workload: &mut Workload) -> io::Result<()> {
    let term = Term::stderr();
    print_question(&term, figure.question())?;
    loop {
        let prompt = Input::<String>::new().with_prompt("  Answer").default(default.to_owned());
        let text = prompt.report(false).interact_text()?;
        match workload.set(figure, &text) {
            Ok(()) => return term.write_line(&format!("  {}\n", text.trim())),
            Err(error) => term.write_line(&format!("  {text:?} is invalid: {error}"))?,
        }
    }
}

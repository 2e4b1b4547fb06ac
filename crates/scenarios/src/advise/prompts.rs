//! The dialogue of `locklab advise`: asks the questions that the flags leave open.

use std::io::{self, ErrorKind, IsTerminal};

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
    case::{Case, Setting},
    decision::Decision,
    flags, menu,
    questions::{Answer, Question, RESOURCE, walk},
    workload::{Figure, Workload},
};
use crate::ScenarioError;
use locklab_cli::AdviseArgs;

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
    stop: &CancellationToken,
) -> Result<Decision, ScenarioError> {
    let workload = Workload {
        work: args.work,
        worst: args.worst,
        buyers: args.concurrency,
        holders: args.holders,
    };
    workload.validate().map_err(ScenarioError::Usage)?;
    let given = flags::given_settings(args);
    let case = Case::new(args, &given);
    let validate = |decision: Decision| {
        let resource = decision.steps.first().map(|(_, answer)| *answer);
        resource.map_or(Ok(()), |it| flags::validate(args, it)).map_err(ScenarioError::Usage)?;
        Ok::<_, ScenarioError>(decision)
    };
    let asks = io::stdin().is_terminal() && io::stderr().is_terminal();
    if RESOURCE.is_answered_by(&given) {
        let decision = validate(Decision::from_case(case.clone(), &workload))?;
        if !asks {
            return Ok(with_assumptions(decision, &given, &workload));
        }
    } else if !asks {
        return Err(ScenarioError::Usage(flags::no_terminal()));
    }
    let _guard = TerminalGuard(tcgetattr(io::stdin()).map_err(io::Error::from)?);
    let prompts = task::spawn_blocking(move || interview(case, workload, &given));
    let answers = stop.run_until_cancelled(prompts).await;
    let answers = answers.ok_or_else(|| io::Error::from(ErrorKind::Interrupted))?;
    match answers.map_err(io::Error::from)? {
        Ok(decision) => validate(decision),
        Err(error) if error.kind() == ErrorKind::Interrupted => {
            // The signal decides the exit code, and may be handled after the prompt has returned.
            time::timeout(SIGNAL_TIMEOUT, stop.cancelled()).await.ok();
            Err(error.into())
        }
        Err(error) => Err(ScenarioError::Usage(format!("cannot read your answer: {error}"))),
    }
}

/// Asks the questions that no flag answers and, if there were any, the figures. Blocks.
fn interview(mut case: Case, mut workload: Workload, given: &[Setting]) -> io::Result<Decision> {
    let mut answered = given.to_vec();
    let (steps, pattern) = walk::<io::Error>(&mut case, |question| {
        if question.is_answered_by(given) {
            return Ok(None);
        }
        let answer = select(question)?;
        answered.extend(answer.settings);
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

//! The answers that the flags of `locklab advise` give.

use super::{
    case::{Setting, typed_settings},
    decision::Decision,
    questions::{Answer, RESOURCE},
};
use locklab_cli::AdviseArgs;

/// What all flags set, in the order in which it applies.
pub fn given_settings(args: &AdviseArgs) -> Vec<Setting> {
    let questions = RESOURCE.with_follow_ups();
    let answers = args.answers().into_iter().filter_map(|(flag, word)| {
        let question = questions.iter().find(|question| question.flag == flag)?;
        question.answers.iter().find(|answer| answer.word == word)
    });
    let settings = answers.flat_map(|answer| answer.settings).copied();
    typed_settings(args).chain(settings).collect()
}

/// Rejects the flags of other kinds of resources, which the advice would silently ignore.
pub fn validate(args: &AdviseArgs, resource: &Answer) -> Result<(), String> {
    let protect = RESOURCE.flag;
    let answers = args.answers();
    let named = answers.iter().find(|(flag, _)| *flag == protect).map(|(_, word)| word);
    if let Some(word) = named.filter(|word| *word != resource.word) {
        return Err(format!(
            "--holders does not apply to `--{protect} {word}`. Remove it, or use `--{protect} {}`",
            resource.word
        ));
    }
    let asks = |answer: &Answer, flag: &str| answer.follow_ups().iter().any(|it| it.flag == flag);
    let mut flags = answers.iter().map(|(flag, _)| *flag);
    let Some(flag) = flags.find(|flag| *flag != protect && !asks(resource, flag)) else {
        return Ok(());
    };
    let fitting = RESOURCE.answers.iter().filter(|answer| asks(answer, flag));
    let fitting: Vec<String> = fitting.map(|it| format!("`--{protect} {}`", it.word)).collect();
    Err(format!(
        "--{flag} does not apply to `--{protect} {}`. Remove it, or use {}",
        resource.word,
        fitting.join(" or ")
    ))
}

/// For advice that runs no test: rejects a typed flag for a backend, which would seem tested.
pub fn reject_lab_flag(args: &AdviseArgs, decision: &Decision) -> Result<(), String> {
    let Some(flag) = &args.lab_flag else { return Ok(()) };
    Err(format!(
        "--{flag} has no effect, because this advice runs no test. Run it without that flag: `{}`",
        decision.command()
    ))
}

/// The error for a script that does not say what to protect.
pub fn no_terminal() -> String {
    let lines = (RESOURCE.answers.iter())
        .map(|answer| format!("  --{} {:19}{}\n", RESOURCE.flag, answer.word, answer.label));
    format!(
        "cannot ask questions without a terminal. Say what you need to protect:\n{}\
         `locklab advise --help` lists the flags for the other questions.",
        lines.collect::<String>()
    )
}

//! `locklab advise` has one flag per question, in its words.

use std::collections::BTreeSet;

use clap::Arg;

use super::cases;
use crate::support::binary::usage_error;

#[test]
fn help_shows_one_flag_per_question() {
    let line = locklab_cli::Cli::command_line();
    let flags = line.find_subcommand("advise").unwrap().get_arguments();
    let shown: Vec<&Arg> = flags.filter(|it| !it.is_hide_set() && !it.is_global_set()).collect();
    let find = |name: &str, question: &str| {
        let flag = shown.iter().find(|it| it.get_long() == Some(name));
        let flag = flag.unwrap_or_else(|| panic!("the help lacks --{name}"));
        assert!(flag.get_help().unwrap().to_string().starts_with(question), "{question}");
        flag
    };
    let mut expected = BTreeSet::from(["details", "html", "json", "quiet", "seed", "ttl"]);
    for decision in cases::all() {
        for (question, answer) in &decision.steps {
            let values = find(question.flag, question.text).get_possible_values();
            let value = values.iter().find(|it| it.get_name() == answer.word).unwrap();
            assert!(value.get_help().unwrap().to_string().contains(answer.label), "{answer:?}");
            // `--backend` also takes `redlock`, which only the detailed report uses.
            let extra = usize::from(question.flag == "backend");
            assert_eq!(values.len(), question.answers.len() + extra, "{}", question.flag);
            expected.insert(question.flag);
        }
        for input in &decision.inputs {
            find(input.flag, input.question);
            expected.insert(input.flag);
        }
    }
    assert_eq!(shown.iter().filter_map(|it| it.get_long()).collect::<BTreeSet<_>>(), expected);
}

/// No answer is dropped silently.
#[test]
fn contradicting_flags_are_rejected() {
    for (flags, expected) in [
        ("--protect job --between payment", "--between does not apply to `--protect job`"),
        ("--protect job --between payment", "use `--protect stock-in-postgres` or `--protect"),
        ("--protect booking --runs-twice damage", "Remove it, or use `--protect job`"),
        ("--protect booking --writes-to api", "--writes-to does not apply"),
        ("--protect stock-in-redis --database mysql", "or use `--protect booking`"),
        ("--protect stock-in-mysql --survive-failover yes", "or use `--protect stock-in-redis`"),
        ("--holders 3 --conflict overlap", "does not apply to `--protect n-at-once`"),
        ("--protect booking --holders 3", "--holders does not apply to `--protect booking`"),
        ("--between payment", "Say what you need to protect"),
        ("--protect bookings", "did you mean 'booking'?"),
    ] {
        let arguments: Vec<&str> = ["advise"].into_iter().chain(flags.split(' ')).collect();
        let error = usage_error(&arguments);
        assert!(error.contains(expected), "{flags}: {error}");
    }
}

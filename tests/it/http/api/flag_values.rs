//! Values of the server's and the scenarios' flags and variables, in the forms that shells pass.

use std::{any::TypeId, process::Command};

use clap::Arg;
use locklab_cli::Cli;
use tokio::time::Duration;

use crate::support::{
    binary::{command, text, usage_error},
    locklab_server::Server,
};

/// Valid values of a list or numeric flag, in two untidy forms. `None` for other flags.
fn untidy(flag: &Arg) -> Option<[String; 2]> {
    if flag.get_value_delimiter().is_none() {
        return untidy_number(flag);
    }
    let mut names = flag.get_possible_values().into_iter().filter(|it| !it.is_hide_set());
    let name = names.next().map_or("localhost".to_owned(), |it| it.get_name().to_owned());
    let [one, other] = untidy_number(flag).unwrap_or([name.clone(), name]);
    Some([format!(" {one} ,\t{other}\r\n"), format!(",{other},, ,")])
}

fn untidy_number(flag: &Arg) -> Option<[String; 2]> {
    let has_type = |id: TypeId| flag.get_value_parser().type_id() == id;
    let default = flag.get_default_values().first().map(|it| it.to_str().unwrap());
    let integers =
        [TypeId::of::<u8>(), TypeId::of::<u16>(), TypeId::of::<u32>(), TypeId::of::<u64>()];
    if integers.into_iter().any(has_type) {
        let number = default.unwrap_or("20");
        return Some([format!(" +{number}\n"), format!("{number}e0")]);
    }
    let number = default.filter(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    let is_duration = has_type(TypeId::of::<Duration>());
    let number = number.unwrap_or(if is_duration { "1s" } else { "1000" });
    let is_number = is_duration || has_type(TypeId::of::<f64>());
    is_number.then(|| [format!("+{number}"), format!(" {number}\r")])
}

fn assert_accepted(mut command: Command) {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", text(&output.stderr));
}

/// clap checks the flags before `--help`, so no scenario has to run.
#[test]
#[ignore = "slow"]
fn every_list_and_numeric_flag_accepts_untidy_values() {
    let line = Cli::command_line();
    let mut count = 0;
    for subcommand in line.get_subcommands() {
        let name = subcommand.get_name();
        let flags = subcommand.get_arguments().filter(|it| name == "serve" || !it.is_global_set());
        let mut joined = command(&[name]);
        let mut separate = command(&[name]);
        for flag in flags {
            let (Some(long), Some([one, other])) = (flag.get_long(), untidy(flag)) else {
                continue;
            };
            joined.arg(format!("--{long}={one}"));
            separate.arg(format!("--{long}")).arg(other);
            count += 1;
        }
        for mut command in [joined, separate] {
            command.args(["--log-format=human", "--help"]);
            assert_accepted(command);
        }
    }
    assert!(count > 100, "{count}");
    assert!(usage_error(&["oversell", "--lock= ,"]).contains("--lock"));
    assert!(usage_error(&["--stock=+-5"]).contains("'+-5'"));
}

#[test]
fn every_list_and_numeric_variable_accepts_untidy_values() {
    let line = Cli::command_line();
    for form in 0..2 {
        let variable = |flag: &Arg| Some((flag.get_env()?.to_owned(), untidy(flag)?[form].clone()));
        let mut command = command(&["man"]);
        command.envs(line.get_arguments().filter_map(variable));
        assert!(command.get_envs().count() > 20);
        assert_accepted(command);
    }
}

/// The server checks addresses when it starts. Nothing listens on these ports.
#[tokio::test]
async fn untidy_values_keep_their_meaning() {
    let mut serve = command(&["--stock", " +1e3", "--zookeeper-timeout=1ms", "--etcd-timeout=1ms"]);
    serve.env("ZOOKEEPER_HOSTS", "127.0.0.1:1, 127.0.0.1:2,");
    serve.env("ETCD_ENDPOINTS", "http://127.0.0.1:1, http://127.0.0.1:2,");
    let server = Server::run(serve).discard_log();
    server.wait_until_ready().await;
    assert_eq!(server.get("/stock/default").await.json["stock"], 1_000);
    let server = Server::start(&["--redis-url=redis+cluster://127.0.0.1:1, 127.0.0.1:2,"]);
    assert_eq!(server.redis, "redis+cluster://127.0.0.1:1,127.0.0.1:2");
}

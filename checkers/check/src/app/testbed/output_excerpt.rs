//! The part of a program's output that explains its failure.

/// How many lines are kept at each end of a stack trace, and of the whole output.
const FRAMES: [usize; 2] = [3, 4];
const LINES: [usize; 2] = [10, 20];

/// Most runtimes print the cause before its stack trace, and Python prints it after.
pub(super) fn excerpt(output: &str) -> String {
    let lines = Vec::from_iter(output.lines().filter(|line| !line.trim().is_empty()));
    let is_frame = |line: &str| line.starts_with([' ', '\t', '#']);
    let blocks = lines
        .chunk_by(|one, next| lines.len() > LINES.iter().sum() && is_frame(one) && is_frame(next));
    let lines = Vec::from_iter(blocks.flat_map(|block| ends(block, FRAMES)));
    let printable = |line: &str| {
        line.chars()
            .take(500)
            .map(|letter| if letter.is_control() { ' ' } else { letter })
            .collect::<String>()
    };
    Vec::from_iter(ends(&lines, LINES).into_iter().map(printable)).join("\n")
}

fn ends<'a>(lines: &[&'a str], [head, tail]: [usize; 2]) -> Vec<&'a str> {
    if lines.len() <= head + tail + 1 {
        return lines.to_vec();
    }
    [&lines[..head], &["…"], &lines[lines.len() - tail..]].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cause_survives_a_long_log_and_a_long_trace() {
        let [log, trace] = ["loading\n", "\tfrom boot.rb:1\n"].map(|line| line.repeat(300));
        for output in [
            format!("{log}KeyError\n{trace}"),
            format!("{trace}KeyError"),
            format!("KeyError\n{log}"),
        ] {
            let shown = excerpt(&output);
            assert!(shown.contains("KeyError") && shown.len() < 1_000, "{shown}");
        }
    }
}

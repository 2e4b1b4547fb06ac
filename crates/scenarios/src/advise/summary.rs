//! The default output of `locklab advise`: the advice, its code and its main risk, on one screen.

use dialoguer::console::Style;
use textwrap::{Options, WordSeparator, WordSplitter};

use super::decision::Decision;

/// The line width on a wide terminal, and on a very narrow one.
const WIDTH_MAX: usize = 80;
const WIDTH_MIN: usize = 40;

/// Renders a decision with ANSI styles. `tested` is the test result of its code, as a sentence.
pub fn render(decision: &Decision, tested: Option<&str>, width: usize) -> String {
    let options = Options::new(width.clamp(WIDTH_MIN, WIDTH_MAX))
        .word_separator(WordSeparator::AsciiSpace)
        // Flags and file names stay whole, so that they can be copied.
        .word_splitter(WordSplitter::NoHyphenation)
        .break_words(false);
    let wrap = |text: &str| textwrap::fill(text, &options);
    let bold = Style::new().bold().force_styling(true);
    let labelled = |label: &str, text: &str| {
        wrap(&format!("{label} {text}")).replacen(label, &bold.apply_to(label).to_string(), 1)
    };

    let advice = &decision.advice;
    let mut lines = vec![bold.apply_to(wrap(&advice.sentence())).to_string(), wrap(advice.reason)];
    lines.extend(decision.assumed().map(|assumed| labelled("Assumed:", &assumed)));
    lines.push(String::new());
    lines.extend(advice.code.lines().map(|line| format!("  {line}")));
    lines.push(String::new());
    lines.extend(advice.limit.as_deref().map(|limit| labelled("Limit:", limit)));
    lines.extend(advice.run_id.map(|text| labelled("Run ID:", text)));
    lines.extend(advice.note.map(|note| labelled("Note:", note)));
    lines.push(labelled("Main risk:", &format!("{} See docs/{}", advice.risk, advice.risk_page)));
    lines.extend(tested.map(|tested| labelled("Test:", tested)));
    lines.extend(advice.app_check.map(|check| labelled("Your app:", check)));
    let answers: Vec<&str> = decision.steps.iter().map(|(_, answer)| answer.label).collect();
    lines.push(labelled("Your case:", &answers.join(" > ")));
    let more = format!("docs/{}, or add --details or --html FILE", advice.guide_page);
    lines.push(labelled("More:", &more));
    lines.join("\n") + "\n"
}

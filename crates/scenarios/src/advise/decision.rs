//! The decision procedure that `locklab advise` and the page `/which` share.

use std::convert::Infallible;

pub use super::{
    advice::Advice,
    questions::{Answer, Question},
};
use super::{
    case::Case,
    questions::{Pattern, Step, walk},
    workload::Workload,
};

/// The answers to the questions, and the advice that follows from them.
#[derive(Debug)]
#[non_exhaustive]
pub struct Decision {
    /// The questions that apply, in order, each with its answer.
    pub steps: Vec<(&'static Question, &'static Answer)>,
    /// The figures that the advice depends on.
    pub inputs: Vec<Input>,
    /// The recommendation.
    pub advice: Advice,
    pub(super) case: Case,
    /// The defaults that stand in for missing flags, as sentences.
    pub(super) assumptions: Vec<String>,
}

/// A figure that the user can change, such as the duration of the work.
#[derive(Debug)]
#[non_exhaustive]
pub struct Input {
    /// The name of its query parameter.
    pub name: &'static str,
    /// The name of its flag.
    pub flag: &'static str,
    /// The question that asks for it.
    pub question: &'static str,
    /// The value that the advice is based on.
    pub value: String,
    /// Whether the value is the user's, and not a default.
    pub is_given: bool,
    /// Why the user's text was rejected.
    pub error: Option<String>,
}

impl Decision {
    /// Decides from query parameters. A question with a missing or unknown answer gets its default.
    #[must_use]
    pub fn from_query(query: &[(String, String)]) -> Self {
        let given = |name: &str| query.iter().find(|(key, _)| key == name).map(|(_, it)| &**it);
        let mut case = Case::default();
        let mut workload = Workload::default();
        let Ok((steps, pattern)) = walk::<Infallible>(&mut case, |question| {
            let answer = given(question.name).and_then(|value| question.answer(value));
            Ok(answer.or(question.answers.first()))
        });
        let errors: Vec<Option<String>> = (pattern.figures().iter())
            .map(|&figure| workload.set(figure, given(figure.name())?).err())
            .collect();
        let mut decision = Self::new(case, steps, pattern, &workload);
        decision.inputs.iter_mut().zip(errors).for_each(|(input, error)| input.error = error);
        decision
    }

    /// Decides a case, which implies all answers.
    pub(super) fn from_case(mut case: Case, workload: &Workload) -> Self {
        let Ok((steps, pattern)) = walk::<Infallible>(&mut case, |_| Ok(None));
        Self::new(case, steps, pattern, workload)
    }

    pub(super) fn new(
        mut case: Case,
        steps: Vec<Step>,
        pattern: Pattern,
        workload: &Workload,
    ) -> Self {
        workload.apply(&mut case);
        let inputs = pattern.figures().iter().map(|&figure| Input {
            name: figure.name(),
            flag: figure.flag(),
            question: figure.question(),
            value: figure.value(&case),
            is_given: workload.has(figure),
            error: None,
        });
        let inputs = inputs.collect();
        Self { steps, inputs, advice: Advice::new(pattern, &case), case, assumptions: Vec::new() }
    }

    /// How many calls may run at once, if the case is a concurrency limit.
    #[must_use]
    pub fn holders(&self) -> Option<u32> {
        self.case.holders
    }

    /// The assumptions as one text, if there are any.
    pub(super) fn assumed(&self) -> Option<String> {
        (!self.assumptions.is_empty()).then(|| self.assumptions.join(" "))
    }

    /// The `locklab advise` command that gives these answers.
    #[must_use]
    pub fn command(&self) -> String {
        format!("locklab advise {}", self.flags())
    }

    /// The flags that give these answers and figures.
    pub(super) fn flags(&self) -> String {
        let answers = self.steps.iter().map(|(question, answer)| (question.flag, answer.word));
        let inputs = self.inputs.iter().filter(|input| input.is_given);
        let flags = answers.chain(inputs.map(|input| (input.flag, &*input.value)));
        flags.map(|(flag, value)| format!("--{flag} {value}")).collect::<Vec<_>>().join(" ")
    }
}

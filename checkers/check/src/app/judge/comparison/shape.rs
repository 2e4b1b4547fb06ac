//! What the values of one cell have in common, in several runs of the same order.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::app::{
    judge::comparison::{
        outline::Outline,
        record::text,
        variables::{Occurrence, Renaming, Variables},
    },
    model::{
        clock::{self, Clock},
        encoding, tokens,
    },
};

/// The most characters of a value in a report. All of it is compared.
const REPORTED_MAX: usize = 2_000;

#[derive(Debug, Clone)]
pub(super) enum Shape {
    Literal(Value),
    Object(BTreeMap<String, Shape>),
    Array(Vec<Shape>),
    Words(Vec<Token>),
    Outline(Outline),
    /// A text whose form varies too. If it is one word, it is still a generated value.
    Opaque(Option<Occurrence>),
    /// It is sometimes NULL.
    Any,
}

#[derive(Debug, Clone)]
pub(super) enum Token {
    Literal(String),
    /// In seconds after the start of the run.
    Time {
        offset: f64,
        tolerance: f64,
    },
    /// A word in which only numbers vary.
    Numbers(Vec<Token>),
    Generated {
        prefix: String,
        at: Occurrence,
        suffix: String,
    },
}

pub(super) struct Learner<'a> {
    /// The clock of each run.
    pub clocks: &'a [Clock],
    pub variables: &'a mut Variables,
    pub is_in_key: bool,
}

impl Learner<'_> {
    /// `values` has one value for each run, and `place` names the cell.
    pub(super) fn learn(&mut self, values: &[&Value], place: &str) -> Shape {
        let first = values[0];
        if values.iter().all(|it| *it == first) {
            return Shape::Literal(first.clone());
        }

        if values.iter().any(|it| it.is_null()) {
            return Shape::Any;
        }

        let all = |is_alike: &dyn Fn(&Value) -> bool| values.iter().all(|it| is_alike(it));
        match first {
            Value::Object(members)
                if all(&|it| it.as_object().is_some_and(|it| it.keys().eq(members.keys()))) =>
            {
                let member = |name: &String| {
                    let values: Vec<&Value> = values.iter().map(|it| &it[name]).collect();
                    (name.clone(), self.learn(&values, &format!("{place}.{name}")))
                };
                Shape::Object(members.keys().map(member).collect())
            }
            Value::Array(items)
                if all(&|it| it.as_array().is_some_and(|it| it.len() == items.len())) =>
            {
                let item = |index: usize| {
                    let values: Vec<&Value> = values.iter().map(|it| &it[index]).collect();
                    self.learn(&values, &format!("{place}[]"))
                };
                Shape::Array((0..items.len()).map(item).collect())
            }
            _ => {
                let texts: Vec<String> = values.iter().map(|it| text(it)).collect();
                self.learn_text(&texts.iter().map(String::as_str).collect::<Vec<_>>(), place)
            }
        }
    }

    fn learn_text(&mut self, texts: &[&str], place: &str) -> Shape {
        if let Some(outline) = Outline::of_binary(texts).filter(|_| !self.is_in_key) {
            return Shape::Outline(outline);
        }
        let is_word = |it: &&str| tokens::is_word(it);
        match columns(texts, tokens::words).filter(|it| varies_only(it, is_word)) {
            Some(columns) => {
                let token = |(index, words): (usize, &Vec<&str>)| {
                    self.learn_word(words, &format!("{place} {index}"))
                };
                Shape::Words(columns.iter().enumerate().map(token).collect())
            }
            None => {
                let is_one_word = texts.iter().all(|it| !it.contains([' ', '"']));
                let add = || self.variables.add(texts, place.to_owned(), self.is_in_key);
                let outline = Outline::of_text(texts).map(Shape::Outline);
                outline.unwrap_or_else(|| Shape::Opaque(is_one_word.then(add)))
            }
        }
    }

    fn learn_word(&mut self, words: &[&str], place: &str) -> Token {
        if is_constant(words) {
            return Token::Literal(words[0].to_owned());
        }
        if let Some(time) = self.learn_time(words) {
            return time;
        }
        // What compressed values share is an accident, which lasts for a few similar ids.
        let is_compressed = encoding::is_compressed(words[0]);
        let parts = columns(words, tokens::numbers).filter(|it| it.len() > 1 && !is_compressed);
        if let Some(parts) = parts.filter(|it| varies_only(it, |it| tokens::is_number(it))) {
            let part =
                |(index, it): (usize, &Vec<&str>)| self.learn_word(it, &format!("{place} {index}"));
            return Token::Numbers(parts.iter().enumerate().map(part).collect());
        }
        let is_whole = is_compressed || words.iter().all(|it| tokens::is_number(it));
        let (prefix, suffix) = if is_whole { ("", "") } else { tokens::affixes(words) };
        let cores: Vec<&str> =
            words.iter().map(|it| &it[prefix.len()..it.len() - suffix.len()]).collect();
        let at = self.variables.add(&cores, place.to_owned(), self.is_in_key);
        Token::Generated { prefix: prefix.to_owned(), at, suffix: suffix.to_owned() }
    }

    fn learn_time(&self, words: &[&str]) -> Option<Token> {
        let offsets = words.iter().zip(self.clocks).map(|(it, clock)| clock::offset(it, *clock));
        let offsets: Vec<f64> = offsets.collect::<Option<_>>()?;
        let times = offsets.iter().zip(self.clocks).map(|(offset, clock)| offset + clock.start);
        let longest = self.clocks.iter().map(|it| it.length).fold(0.0, f64::max);
        let slack = longest + clock::precision(&times.collect::<Vec<_>>());
        let earliest = offsets.iter().copied().fold(f64::MAX, f64::min);
        let spread = offsets.iter().copied().fold(f64::MIN, f64::max) - earliest;
        let offset = earliest + spread / 2.0;
        if spread <= slack {
            return Some(Token::Time { offset, tolerance: slack });
        }
        // A date with a random part, such as an expiry with jitter.
        let is_date = clock::date_length(words[0]).is_some();
        is_date.then_some(Token::Time { offset, tolerance: slack + 3.0 * spread })
    }
}

/// The tokens at each position, if all texts have equally many.
fn columns<'a>(texts: &[&'a str], split: fn(&'a str) -> Vec<&'a str>) -> Option<Vec<Vec<&'a str>>> {
    let rows: Vec<Vec<&str>> = texts.iter().map(|it| split(it)).collect();
    let length = rows[0].len();
    let column = |index: usize| rows.iter().map(|row| row[index]).collect();
    rows.iter().all(|row| row.len() == length).then(|| (0..length).map(column).collect())
}

fn is_constant(tokens: &[&str]) -> bool {
    tokens.iter().all(|it| *it == tokens[0])
}

fn varies_only(columns: &[Vec<&str>], may_vary: impl Fn(&&str) -> bool) -> bool {
    columns.iter().all(|column| is_constant(column) || column.iter().all(&may_vary))
}

/// Compares the values of one run with shapes.
pub(super) struct Matcher<'a> {
    pub clock: Clock,
    pub variables: &'a Variables,
    /// `None` if any generated value matches any other.
    pub renaming: Option<Renaming>,
}

impl Matcher<'_> {
    /// On a mismatch, it leaves the renaming as it was.
    pub(super) fn matches(&mut self, shape: &Shape, value: &Value) -> bool {
        let mark = self.mark();
        let matches = self.matches_value(shape, value);
        if !matches {
            self.undo(mark);
        }
        matches
    }

    pub(super) fn mark(&self) -> usize {
        self.renaming.as_ref().map_or(0, Renaming::mark)
    }

    pub(super) fn undo(&mut self, mark: usize) {
        self.renaming.iter_mut().for_each(|it| it.undo(mark));
    }

    fn matches_value(&mut self, shape: &Shape, value: &Value) -> bool {
        match (shape, value) {
            (Shape::Any, _) => true,
            (Shape::Literal(literal), _) => literal == value,
            (_, Value::Null) => false,
            (Shape::Object(shapes), Value::Object(members)) => {
                let mut matches = |(name, shape): (&String, &Shape)| {
                    members.get(name).is_some_and(|it| self.matches_value(shape, it))
                };
                shapes.len() == members.len() && shapes.iter().all(&mut matches)
            }
            (Shape::Array(shapes), Value::Array(items)) => {
                shapes.len() == items.len()
                    && shapes.iter().zip(items).all(|(shape, it)| self.matches_value(shape, it))
            }
            (Shape::Object(_) | Shape::Array(_), _) => false,
            (Shape::Words(shapes), _) => self.matches_tokens(shapes, &tokens::words(&text(value))),
            (Shape::Outline(outline), _) => outline.mismatch(&text(value)).is_none(),
            (Shape::Opaque(at), _) => at.is_none_or(|at| self.bind(at, &text(value))),
        }
    }

    fn matches_tokens(&mut self, shapes: &[Token], texts: &[&str]) -> bool {
        shapes.len() == texts.len()
            && shapes.iter().zip(texts).all(|(shape, text)| match shape {
                Token::Literal(literal) => literal == text,
                Token::Time { offset, tolerance } => clock::offset(text, self.clock)
                    .is_some_and(|it| (it - offset).abs() <= tolerance + self.clock.length),
                Token::Numbers(parts) => self.matches_tokens(parts, &tokens::numbers(text)),
                Token::Generated { prefix, at, suffix } => {
                    let core = text.strip_circumfix(prefix, suffix);
                    core.is_some_and(|it| self.bind(*at, it))
                }
            })
    }

    fn bind(&mut self, at: Occurrence, value: &str) -> bool {
        self.renaming.as_mut().is_none_or(|it| it.bind(self.variables, at, value))
    }

    /// A value of the run and the value that `shape` expects, for display. `sample` is one that
    /// the shape was learned from.
    pub(super) fn contrast(&self, shape: &Shape, value: &Value, sample: &Value) -> [String; 2] {
        let texts = match shape {
            Shape::Words(shapes) => Some(self.contrast_words(shapes, value, sample)),
            Shape::Outline(outline) => outline.mismatch(&text(value)),
            _ => None,
        };
        let [actual, expected] = texts.unwrap_or_else(|| [value, sample].map(text));
        around_first_difference(&actual, &expected)
    }

    fn contrast_words(&self, shapes: &[Token], value: &Value, sample: &Value) -> [String; 2] {
        let actual = text(value);
        let own = tokens::words(&actual);
        let sample = text(sample);
        let samples = tokens::words(&sample);
        let mut lenient = Matcher { clock: self.clock, variables: self.variables, renaming: None };
        let is_aligned = own.len() == shapes.len() && samples.len() == shapes.len();
        let mut texts = [String::new(), String::new()];
        for (index, shape) in shapes.iter().enumerate().filter(|_| is_aligned) {
            let fits = lenient.matches_tokens(std::slice::from_ref(shape), &own[index..=index]);
            let [actual, expected] = match shape {
                Token::Time { offset, .. } if !fits => [
                    clock::offset(own[index], self.clock)
                        .map_or(own[index].to_owned(), clock::describe),
                    clock::describe(*offset),
                ],
                _ if !fits => [own[index], samples[index]].map(str::to_owned),
                _ => [own[index].to_owned(), self.renamed(shape, own[index])],
            };
            texts[0] += &actual;
            texts[1] += &expected;
        }

        match texts {
            _ if !is_aligned && samples.len() == shapes.len() => {
                // Generated values before the first mismatch are no difference.
                let fits = |index: &usize| {
                    lenient.matches_tokens(&shapes[*index..=*index], &own[*index..=*index])
                };
                let same = (0..own.len().min(shapes.len())).take_while(fits).count();
                [own.concat(), own[..same].concat() + &samples[same..].concat()]
            }
            _ if !is_aligned => [actual, sample],
            [actual, expected] if actual == expected => [actual, "a value of its own".to_owned()],
            texts => texts,
        }
    }

    /// A token with the values that its variables have elsewhere in the run.
    fn renamed(&self, shape: &Token, text: &str) -> String {
        match shape {
            Token::Numbers(parts) => {
                let parts = parts.iter().zip(tokens::numbers(text));
                parts.map(|(part, text)| self.renamed(part, text)).collect()
            }
            Token::Generated { prefix, at, suffix } => {
                let value = self.renaming.as_ref().and_then(|it| it.value(at.variable));
                value.map_or_else(|| text.to_owned(), |it| format!("{prefix}{it}{suffix}"))
            }
            Token::Literal(_) | Token::Time { .. } => text.to_owned(),
        }
    }
}

impl Shape {
    /// How many of its parts vary.
    pub(super) fn variety(&self) -> usize {
        match self {
            Self::Literal(_) => 0,
            Self::Object(members) => members.values().map(Self::variety).sum(),
            Self::Array(items) => items.iter().map(Self::variety).sum(),
            Self::Words(_) | Self::Outline(_) | Self::Opaque(_) | Self::Any => 1,
        }
    }

    pub(super) fn has_time(&self) -> bool {
        fn is_time(token: &Token) -> bool {
            match token {
                Token::Time { .. } => true,
                Token::Numbers(parts) => parts.iter().any(is_time),
                Token::Literal(_) | Token::Generated { .. } => false,
            }
        }
        match self {
            Self::Object(members) => members.values().any(Self::has_time),
            Self::Array(items) => items.iter().any(Self::has_time),
            Self::Words(tokens) => tokens.iter().any(is_time),
            Self::Outline(_) => true,
            Self::Literal(_) | Self::Opaque(_) | Self::Any => false,
        }
    }

    /// Whether a part of it varies, and is not tied to a value elsewhere.
    pub(super) fn is_loose(&self, variables: &Variables) -> bool {
        fn is_loose(token: &Token, variables: &Variables) -> bool {
            match token {
                Token::Literal(_) => false,
                Token::Time { .. } => true,
                Token::Numbers(parts) => parts.iter().any(|part| is_loose(part, variables)),
                Token::Generated { at, .. } => !variables.is_tied(at.variable),
            }
        }
        match self {
            Self::Literal(_) => false,
            Self::Object(members) => members.values().any(|member| member.is_loose(variables)),
            Self::Array(items) => items.iter().any(|item| item.is_loose(variables)),
            Self::Words(tokens) => tokens.iter().any(|token| is_loose(token, variables)),
            Self::Opaque(at) => at.is_none_or(|at| !variables.is_tied(at.variable)),
            Self::Outline(_) | Self::Any => true,
        }
    }

    /// Whether it is only a time during its run.
    pub(super) fn is_present_time(&self) -> bool {
        let Self::Words(tokens) = self else { return false };
        matches!(tokens[..], [Token::Time { offset, tolerance }] if offset.abs() <= tolerance)
    }

    /// Whether a wrong value in any part of it would be noticed.
    pub(super) fn is_compared(&self, variables: &Variables) -> bool {
        fn all_compared(tokens: &[Token], variables: &Variables) -> bool {
            tokens.iter().all(|token| match token {
                Token::Literal(_) | Token::Time { .. } => true,
                Token::Numbers(parts) => all_compared(parts, variables),
                Token::Generated { at, .. } => variables.is_compared(at.variable),
            })
        }
        match self {
            Self::Literal(_) => true,
            Self::Object(members) => members.values().all(|it| it.is_compared(variables)),
            Self::Array(items) => items.iter().all(|it| it.is_compared(variables)),
            Self::Words(tokens) => all_compared(tokens, variables),
            Self::Outline(outline) => outline.is_compared(),
            Self::Opaque(at) => at.is_some_and(|at| variables.is_compared(at.variable)),
            Self::Any => false,
        }
    }
}

/// Two values as a report has them. Long ones are cut around their first difference.
fn around_first_difference(one: &str, other: &str) -> [String; 2] {
    let shared = one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let skipped = shared.saturating_sub(REPORTED_MAX / 2);
    [one, other].map(|value| {
        let lead = if skipped > 0 { "…" } else { "" };
        lead.to_owned() + &reported(&value.chars().skip(skipped).collect::<String>())
    })
}

/// A value as a report has it.
pub(super) fn reported(value: &str) -> String {
    match value.char_indices().nth(REPORTED_MAX) {
        Some((end, _)) => format!("{}…", &value[..end]),
        None => value.to_owned(),
    }
}

/// What a value outside of a row, such as a Redis key, has in common in several runs.
pub(crate) struct ValuePattern<'a> {
    shape: Shape,
    variables: Variables,
    sample: &'a Value,
}

impl<'a> ValuePattern<'a> {
    /// Each sample comes with the clock of its run. `None` if there is none.
    pub(crate) fn learn(samples: &[(&'a Value, Clock)]) -> Option<Self> {
        let (sample, _) = *samples.first()?;
        let (values, clocks): (Vec<&Value>, Vec<Clock>) = samples.iter().copied().unzip();
        let mut variables = Variables::default();
        let shape = Learner { clocks: &clocks, variables: &mut variables, is_in_key: false }
            .learn(&values, "");
        // No identifiers are found, because nothing ties a generated value here to the rows.
        Some(Self { shape, variables, sample })
    }

    /// The value and the expected one, for display, unless it matches.
    pub(crate) fn mismatch(&self, value: &Value, clock: Clock) -> Option<[String; 2]> {
        let mut matcher = Matcher { clock, variables: &self.variables, renaming: None };
        (!matcher.matches(&self.shape, value))
            .then(|| matcher.contrast(&self.shape, value, self.sample))
    }

    pub(crate) fn is_compared(&self) -> bool {
        self.shape.is_compared(&self.variables)
    }
}

//! Measures how deep a TOML file nests, without building its tree, whose recursion needs the stack.

use toml_parser::{
    ErrorSink, Source, Span,
    decoder::Encoding,
    parser::{self, EventReceiver},
};

/// Each part of a table's name or of a dotted key is a level, and so is each array.
pub(super) const DEPTH_MAX: usize = 128;

/// The offset at which a text first nests deeper than [`DEPTH_MAX`].
pub(super) fn first_excess(text: &str) -> Option<usize> {
    let mut depth = Depth::default();
    parser::parse_document(&Source::new(text).lex().into_vec(), &mut depth, &mut ());
    depth.excess
}

#[derive(Default)]
struct Depth {
    /// The levels of the present `[table]`.
    table: usize,
    /// The levels up to each open array or inline table.
    open: Vec<usize>,
    /// The parts of the present key.
    key: usize,
    excess: Option<usize>,
}

impl Depth {
    fn level(&self) -> usize {
        self.open.last().unwrap_or(&self.table) + self.key
    }

    /// Whether the parser may go on.
    fn check(&mut self, span: Span) -> bool {
        if self.level().max(self.open.len()) > DEPTH_MAX {
            self.excess.get_or_insert(span.start());
        }
        self.excess.is_none()
    }

    fn enter(&mut self, levels: usize, span: Span) -> bool {
        self.open.push(self.level() + levels);
        self.key = 0;
        self.check(span)
    }

    fn leave(&mut self) {
        self.open.pop();
        self.key = 0;
    }

    fn begin_header(&mut self, levels: usize) {
        self.table = levels;
        self.key = 0;
    }

    fn end_header(&mut self) {
        self.begin_header(self.level());
    }
}

impl EventReceiver for Depth {
    fn std_table_open(&mut self, _: Span, _: &mut dyn ErrorSink) {
        self.begin_header(0);
    }

    fn std_table_close(&mut self, _: Span, _: &mut dyn ErrorSink) {
        self.end_header();
    }

    fn array_table_open(&mut self, _: Span, _: &mut dyn ErrorSink) {
        self.begin_header(1);
    }

    fn array_table_close(&mut self, _: Span, _: &mut dyn ErrorSink) {
        self.end_header();
    }

    fn inline_table_open(&mut self, span: Span, _: &mut dyn ErrorSink) -> bool {
        self.enter(0, span)
    }

    fn inline_table_close(&mut self, _: Span, _: &mut dyn ErrorSink) {
        self.leave();
    }

    fn array_open(&mut self, span: Span, _: &mut dyn ErrorSink) -> bool {
        self.enter(1, span)
    }

    fn array_close(&mut self, _: Span, _: &mut dyn ErrorSink) {
        self.leave();
    }

    fn simple_key(&mut self, span: Span, _: Option<Encoding>, _: &mut dyn ErrorSink) {
        self.key += 1;
        self.check(span);
    }

    fn scalar(&mut self, _: Span, _: Option<Encoding>, _: &mut dyn ErrorSink) {
        self.key = 0;
    }

    /// A line without a value has a syntax error, which is reported as such.
    fn newline(&mut self, _: Span, _: &mut dyn ErrorSink) {
        if self.open.is_empty() {
            self.key = 0;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_way_to_nest_counts_towards_one_limit() {
        let forms: [fn(usize) -> String; 5] = [
            |depth| format!("{}a = 1.5", "a.".repeat(depth - 1)),
            |depth| format!("[{}a]\nb = 1\nc = 2", "a.".repeat(depth - 2)),
            |depth| format!("a = {}{}", "[".repeat(depth - 1), "]".repeat(depth - 1)),
            |depth| format!("a = {}1{}", "{ a = ".repeat(depth - 1), " }".repeat(depth - 1)),
            |depth| format!("[[a.b]]\nc.d = [{{ e = 1, {}f = 2 }}]", "f.".repeat(depth - 7)),
        ];
        for form in forms {
            let deepest = form(DEPTH_MAX);
            assert_eq!(first_excess(&deepest), None, "{deepest}");
            assert!(toml::de::DeTable::parse(&deepest).is_ok(), "{deepest}");
            assert!(first_excess(&form(DEPTH_MAX + 1)).is_some(), "{deepest}");
        }
    }

    #[test]
    fn only_nesting_is_depth() {
        let wide = format!("a = [{}]\nb = '{}'", "{ c.d = [1] }, ".repeat(500), "[.".repeat(500));
        assert_eq!(first_excess(&wide), None);
        assert_eq!(first_excess(&"no value\n".repeat(500)), None);
    }

    #[test]
    fn a_file_that_closes_nothing_does_not_overflow_the_stack() {
        for start in ["[", "{", "{a=", "[{", "[}", "{]", "{a=[", "{[", "[,", "{a.a="] {
            let text = format!("a = {}", start.repeat(20_000));
            assert!(first_excess(&text).is_some() || toml::de::DeTable::parse(&text).is_err());
        }
    }
}

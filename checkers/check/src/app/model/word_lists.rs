//! Every list of words by which Locklab guesses what a name in an application means.
//!
//! A guess may order, hint or add a gap. It never drops a request or passes a run silently. The
//! reference prints each list with its effect.

use std::iter;

pub(crate) struct WordList {
    /// In lower case, and separated by spaces.
    pub words: &'static str,
    #[cfg_attr(not(test), expect(dead_code, reason = "only the reference prints it"))]
    pub effect: &'static str,
}

#[cfg(test)]
pub(crate) const ALL: [WordList; 12] = [
    SESSIONS,
    SESSION_COLUMNS,
    LOGINS,
    LOGS,
    COUNTERS,
    STATUSES,
    QUEUES,
    DELAY_QUEUES,
    STATIC_FILES,
    ROUTE_WORDS,
    DISPATCH_FIELDS,
    SCRIPTS,
];

pub(crate) const SESSIONS: WordList = WordList {
    words: "sess session sessions",
    effect: "A recorded request that only saves such a table or Redis key is checked last. If a failed operation saves such a table as a successful one does, that is a gap and not a `leftover`.",
};
pub(crate) const SESSION_COLUMNS: WordList = WordList {
    words: "attribute_bytes data payload sess sess_data session_data",
    effect: "A request that only saves a session table is checked last only if the table has such a column.",
};
pub(crate) const LOGINS: WordList = WordList {
    words: "login logon signin",
    effect: "A redirect to such a path adds the gap `unclear-success`.",
};
pub(crate) const LOGS: WordList = WordList {
    words: "activities activity analytics audit audits histories history log logs metrics session sessions statistics stats",
    effect: "A difference in such a table or call is listed last, and is the last choice for an explanation.",
};
pub(crate) const COUNTERS: WordList = WordList {
    words: "attempts hits modified retries seen updated views visits",
    effect: "A difference in such a column is listed last.",
};
/// A semicolon ends each stage of an order, a payment or a job.
pub(crate) const STATUSES: WordList = WordList {
    words: "created draft initiated new; open pending placed queued requested submitted unpaid waiting; \
            authorized in_progress processing running started; approved captured confirmed paid succeeded; \
            canceled cancelled closed complete completed delivered done finished fulfilled refunded shipped",
    effect: "If the serial orders leave values of two of these groups, the note `order` is shown without `--details`.",
};
pub(crate) const QUEUES: WordList = WordList {
    words: "job outbox queue task",
    effect: "After an insert into such a table, a worker that runs no job makes the check inconclusive.",
};
pub(crate) const DELAY_QUEUES: WordList = WordList {
    words: "delayed retry schedule scheduled unacked",
    effect: "Any member of such a sorted set adds the gap `delayed-job`, whatever its score.",
};
pub(crate) const STATIC_FILES: WordList = WordList {
    words: "avif css eot gif ico jpeg jpg js map mjs otf png svg ttf webp woff woff2",
    effect: "A recorded GET with such an extension is checked last, and is not counted unless it sends a statement.",
};
pub(crate) const ROUTE_WORDS: WordList = WordList {
    words: "2fa i18n oauth2 s3",
    effect: "Such a segment of a path stays in the route, although it has a digit.",
};

pub(crate) const DISPATCH_FIELDS: WordList = WordList {
    words: "action rest_route; act cmd command controller do func function handler intent method module op operation route task",
    effect: "A query or body field with such a name selects an action, so Locklab adds it to the route. A leading underscore is ignored. Except for `action` and `rest_route`, the field is left out if its value appears in the request's statements, because it is then data.",
};

pub(crate) const SCRIPTS: WordList = WordList {
    words: "ashx asp aspx cfm cgi do jsp php pl",
    effect: "If the path is `/` or has such an extension, each query value that is a word becomes part of the route, unless it appears in the request's statements.",
};

impl WordList {
    pub(crate) fn has(&self, word: &str) -> bool {
        self.group_of(word).is_some()
    }

    pub(crate) fn group_of(&self, word: &str) -> Option<usize> {
        let is_it = |own: &str| own.eq_ignore_ascii_case(word);
        self.words.split("; ").position(|group| group.split(' ').any(is_it))
    }

    /// Whether a name in snake case or camel case has one of the words.
    pub(crate) fn has_word_of(&self, name: &str) -> bool {
        let mut spaced = String::new();
        for (previous, character) in iter::once(' ').chain(name.chars()).zip(name.chars()) {
            spaced.extend((character.is_uppercase() && previous.is_lowercase()).then_some(' '));
            spaced.push(character);
        }
        spaced.split(|character: char| !character.is_alphanumeric()).any(|word| self.has(word))
    }

    /// Whether one of the words occurs anywhere in a name.
    pub(crate) fn has_part_of(&self, name: &str) -> bool {
        let name = name.to_lowercase();
        self.words.split(' ').any(|word| name.contains(word))
    }
}

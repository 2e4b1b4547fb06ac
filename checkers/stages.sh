# shellcheck shell=bash
# The checkers' stages of .ci/run. Each is a target of checkers/Makefile.
required+=(checkers/test-required)
background+=(checkers/test-saved-sample)
daily+=(checkers/test-{slow,current,release-features})
weekly+=(checkers/test-{cases,exhaustive,current-cases,packages,sql-parser} checkers/bench-real-bugs)

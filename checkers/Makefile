help:
	@sed -n 's/^\([a-z-]*\):.*## /  make -C checkers \1\t/p' Makefile | expand -t 42

ROOT := $(abspath ..)
include ../scripts/settings.mk install.mk

test: install $(if $(ONLY),install-examples) ## run the tests that are not slow. ONLY selects any test by name
	@../scripts/run-tests checkers $(if $(ONLY),--include-ignored '$(ONLY)')

# The environment must not select cases, or approve a changed snapshot.
JUDGE := env -u LOCKLAB_CASES -u LOCKLAB_DOCS -u INSTA_UPDATE -u INSTA_FORCE_PASS -u INSTA_FORCE_UPDATE
test-saved-runs: install-run ## judge the saved runs of every case. This needs no server
	$(JUDGE) cargo test --quiet --locked --workspace --test saved_runs

test-saved-sample: install-run ## judge only those of the daily cases: one for each verdict, driver and dialect
	$(JUDGE) LOCKLAB_CASES="$$(awk -F '\t' '$$4 == "daily" { print $$1 }' fixtures/apps/cases.tsv | xargs)" \
	  cargo test --quiet --locked --workspace --test saved_runs

test-required: install ## run the slow tests that every change must pass: tests/required.txt
	@TESTS_PER_CORE=5 ../scripts/run-tests checkers --ignored --skip=exhaustive_ $(call listed,tests/required.txt)

test-slow: ## run the slow tests, more frameworks, and the daily cases
test-cases: ## run every case of fixtures/apps/cases.tsv on real servers
test-exhaustive: ## run every lock library, every pair of a recording, and more seeds of file edits
test-slow test-cases test-exhaustive: install-examples
	@scripts/test-stage $@

CURRENT := ../scripts/test-current scripts/run-tests checkers --include-ignored
test-current: install-examples ## run the version-dependent tests on current MySQL, PostgreSQL and Valkey
	@$(CURRENT) check_app::cases::exhaustive_daily check::kinds::a_ttl_on_a_hash_field_is_a_lease

test-current-cases: install-examples ## run every MySQL case on those servers
	@$(CURRENT) check_app::cases::exhaustive_on_mysql

# In a build of the workspace, test dependencies turn on features of serde_json that change its results.
JSON_FEATURES = cargo tree --locked --prefix none --format '{p} {f}' $(1) | grep -m 1 '^serde_json '
test-release-features: install-run ## judge the saved runs with serde_json as the released binary has it
	tested=$$($(call JSON_FEATURES,--package locklab-check)) && \
	  released=$$($(call JSON_FEATURES,--package locklab --edges normal)) && test "$$tested" = "$$released"
	$(JUDGE) cargo test --quiet --locked --package locklab-check --test saved_runs

test-sql-parser: install-run ## compare what check-app reads from each saved statement with the crate sqlparser
	cargo test --quiet --locked --workspace --lib --features locklab-check/sql-parser-test sql_parser_tests

test-installs: install-examples install-lint test-build ## check that the installed languages and libraries start
	scripts/all-starts ../target/debug/locklab

lint: install-lint ## check the types of the Python files
	cd .. && find checkers/benches checkers/check checkers/scripts -name '*.py' ! -path '*/tests/*' -print0 | \
	  xargs -0 mypy --strict --no-error-summary

case record-case: install-examples test-build
CASES := cd .. && scripts/pypi yaml pyyaml==6.0.3 && .venv/bin/python checkers/scripts/cases.py
case: ## run cases of fixtures/apps/cases.tsv on real servers, and print their reports. NAME may have a *
	@$(CASES) '$(NAME)'

record-case: ## run those cases, save their runs, and update their snapshots
	@$(CASES) --record '$(NAME)'
	INSTA_UPDATE=always LOCKLAB_DOCS=1 cargo test --quiet --locked --workspace --test saved_runs

docs: install-examples ## rerun the checks of docs/libraries.md, and update their results
	LOCKLAB_DOCS=1 RUST_TEST_THREADS=1 cargo test --quiet --locked --workspace --test checkers -- --include-ignored docs::

bench-real-bugs: install-examples test-build ## check public packages in versions with a reported race, and in those that fixed it
	cd .. && python3 checkers/benches/real-bugs/run.py target/debug/locklab

packages: install-run ## build a wheel and an npm package with the binary, in target/packages
	cd .. && packaging/build-wheel dist && packaging/pack-npm

test-packages: install packages ## install those packages outside the checkout, and run their examples
	cd .. && packaging/try-packages target/packages

install-run test-build:
	@$(MAKE) -C .. $@

.PHONY: help test test-saved-runs test-saved-sample test-required test-slow test-cases test-exhaustive test-current test-current-cases \
  test-release-features test-sql-parser test-installs lint case record-case docs bench-real-bugs packages \
  test-packages install-run test-build

help: ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## /  make \1\t/p' Makefile | expand -t 24

# Without etcd and ZooKeeper, the first build is shorter. Once either backend is
# requested, they are included in every later build.
ALL := $(strip $(EMBED)$(LOCKLAB_EMBED)$(ETCD_ENDPOINTS)$(ZOOKEEPER_HOSTS)$(wildcard target/release/.all))

QUICK := --release --locked --package locklab --config scripts/quick-build.toml
# `make binary` also optimizes the checkers. Later builds keep that, so that they do not replace its binary.
QUICK += $(if $(filter binary,$(MAKECMDGOALS))$(wildcard target/release/.optimized),--config scripts/optimized-check.toml)

# `make run` installs only the backends that it starts.
BACKENDS := etcd zookeeper postgres mysql
COMMA := ,
EMBEDDED := $(subst $(COMMA), ,$(EMBED))
INSTALL_EMBEDDED := $(addprefix install-,$(if $(filter all,$(EMBEDDED)),backends,run $(filter $(BACKENDS),$(EMBEDDED))))

run: $(INSTALL_EMBEDDED) $(if $(ALL),build) ## build and start Locklab on 127.0.0.1:8080, with an embedded Redis. SERVERS=3 starts three processes, EMBED=all all backends, LATENCY=2ms adds network latency
	cargo run $(QUICK) $(if $(ALL),,--no-default-features) -- $(if $(SERVERS),--servers $(SERVERS)) $(if $(EMBED),--embed '$(EMBED)') $(if $(LATENCY),--latency '$(LATENCY)')

# Only the command line sets this: a variable in the environment must not skip tests.
ONLY :=
# The slow tests are compiled only if some will run.
export TEST_FEATURES ?= $(if $(ONLY)$(filter test-all,$(MAKECMDGOALS)),slow-tests)
test: install-build ## run unit tests and most integration tests, on real servers. ONLY selects any test by name
	@[ "$$(uname)" = Linux ] || { echo "The tests need Linux. Run them in a Debian virtual machine or container." >&2; exit 1; }
	@# Installs mostly wait for downloads, so they run beside the compiler.
	@printf '%s\n' install-test test-build | xargs -n 1 -P 2 $(MAKE) --no-print-directory --old-file=install-build
	@scripts/test '$(ONLY)'

binary: $(if $(ALL),install-build,install-run) ## build target/release/locklab as `make run` does, and also optimize `check-app`
	cargo build $(QUICK) $(if $(ALL),,--no-default-features)
	@touch target/release/.optimized

build: install-build ## build target/release/locklab with all features, which etcd and ZooKeeper need
	cargo build $(QUICK)
	@touch target/release/.all

dashboards: ## start Prometheus and Grafana in Docker, for the server of `make run`
	@scripts/dashboards

dashboards-down: ## stop them
	@scripts/dashboards down

include scripts/install.mk

# Only one apt-get at a time.
.NOTPARALLEL:

# Adds the fallback k6 that scripts/k6 installs, and the directory of some Debian servers, which is
# not in the PATH of non-root users.
export PATH := $(PATH):$(CURDIR)/.venv/bin:/usr/sbin

# Most tests wait for servers. Heavy ones share the budget in tests/support/src/cpu_budget.rs.
TESTS_PER_CORE := 3
# Slow tests wait more: for timeouts, and for their share.
test-slow test-required: TESTS_PER_CORE := 5
export RUST_TEST_THREADS ?= $(shell expr $(TESTS_PER_CORE) '*' $$(getconf _NPROCESSORS_ONLN))

# A failed test prints only its location. For a backtrace: make test RUST_BACKTRACE=1
export RUST_BACKTRACE := 0
# Line tables and incremental state take a quarter of a first build. While you edit: export CARGO_INCREMENTAL=1
export CARGO_PROFILE_DEV_DEBUG ?= $(if $(filter 0,$(RUST_BACKTRACE)),false,line-tables-only)
export CARGO_INCREMENTAL ?= 0

# Several parts, so that each takes less than the 40 minutes of scripts/deadline.
EXHAUSTIVE := test-variants test-check test-check-app test-cases test-client-cases test-kind-cases test-lock-cases \
  test-other-cases test-pairs test-files

HOST := $(shell rustc --print host-tuple 2>/dev/null | tr a-z.- A-Z__)
# The timeout keeps a test binary from hanging forever.
test test-slow test-required $(EXHAUSTIVE): export CARGO_TARGET_$(HOST)_RUNNER := $(CURDIR)/scripts/deadline
test test-slow test-required $(EXHAUSTIVE): export LOCKLAB_TEST_BINARY_IS_BUILT := 1

# Also makes target/debug/locklab. `cargo build` would compile the dependencies again, with fewer features.
test-build: install-build
	cargo test --quiet --locked --workspace --no-run --features=$(TEST_FEATURES)

test-all: install-test-all test test-slow ## run `make test` and `make test-slow`

test-slow: install-test-all ## run the slow tests
	@scripts/test-stage $@

test-required: install-test-all ## run the slow tests that every change must pass: tests/required.txt
	@scripts/test-required

test-exhaustive: $(EXHAUSTIVE) ## run the daily and weekly tests: more seeds, libraries and variants

$(EXHAUSTIVE): install-test-all install-examples
	@scripts/test-stage $@

case record-case: install-backends install-check install-examples test-build
CASES = scripts/pypi yaml pyyaml==6.0.3 && .venv/bin/python checkers/scripts/cases.py
case: ## run cases of checkers/fixtures/apps/cases.tsv on real servers, and print their reports. NAME may have a *
	@$(CASES) '$(NAME)'

record-case: ## run those cases, save their runs, and update their snapshots
	@$(CASES) --record '$(NAME)'
	INSTA_UPDATE=always LOCKLAB_DOCS=1 cargo test --quiet --locked --workspace --test saved_runs

# In a build of the workspace, test dependencies turn on features of serde_json that change its results.
JSON_FEATURES = cargo tree --locked --prefix none --format '{p} {f}' $(1) | grep -m 1 '^serde_json '
test-release-features: install-build ## judge the saved runs of check-app with serde_json as the released binary has it
	test "$$($(call JSON_FEATURES,--package locklab-check))" = "$$($(call JSON_FEATURES,--package locklab --edges normal))"
	cargo test --quiet --locked --package locklab-check --test saved_runs

test-sql-parser: install-build ## compare what check-app reads from each saved statement with the crate sqlparser
	cargo test --quiet --locked --workspace --lib --features locklab-check/sql-parser-test sql_parser_tests

test-nemesis: install-backends test-build ## run two minutes of nemesis, with the build of the tests
	target/debug/locklab nemesis --duration 120s --rate 100 --seed 1

test-current: install-current install-check install-examples ## run the version-dependent tests on current MySQL, PostgreSQL, Valkey and etcd
	@scripts/test-current

test-current-cases: install-current install-check install-examples
	@scripts/test-current cases

# .ci/run sets this to `--deny warnings`.
LINT_FLAGS ?=
lint: lint-sources lint-features ## run clippy and all other lints
	cargo clippy --quiet --locked --workspace --features slow-tests --all-targets -- $(LINT_FLAGS)

lint-sources: install-test-all kubernetes-check ## check formatting, scripts, licences, Kubernetes manifests and rustdoc
	cargo fmt --all --check
	scripts/lint-scripts
	oxlint --quiet
	actionlint packaging/action/example.yml
	cargo deny --locked check bans licenses sources
	RUSTDOC=$(CURDIR)/scripts/rustdoc RUSTDOCFLAGS='$(LINT_FLAGS)' cargo test --quiet --locked --workspace --doc

lint-features: install-build ## lint each cargo feature alone, and check packaging and `cargo doc`
	cargo clippy --quiet --locked --package locklab --no-default-features -- $(LINT_FLAGS)
	for server in redis etcd zookeeper postgres mysql; do cargo clippy --quiet --locked --package locklab-locks \
	  --no-default-features --features $$server -- $(LINT_FLAGS) || exit 1; done
	cargo test --quiet --locked --workspace --no-run
	cargo package --quiet --locked --workspace --no-verify --allow-dirty
	RUSTDOCFLAGS='$(LINT_FLAGS)' cargo doc --quiet --locked --workspace --no-deps

kubernetes-check: install-kubernetes ## validate deploy/kubernetes against the Kubernetes schemas, without a cluster
	.venv/bin/python tests/kubernetes/check.py

kubernetes-rules: ## generate PrometheusRule manifests from prometheus/rules. LOCKLAB and GRAFANA set the URLs that alerts link to
	scripts/prometheus-rules '$(LOCKLAB)' '$(GRAFANA)' >deploy/kubernetes/monitoring/rules.yaml

compose-check: install-compose test-build ## start every profile of docker-compose.yml, with local programs in place of the images
	.venv/bin/python tests/compose/check.py target/debug/locklab

test-image: install-build ## build the Dockerfile on stand-ins for its base images, and buy from its container
	@scripts/need dockerd docker.io
	@scripts/need debootstrap debootstrap
	@scripts/need dpkg-scanpackages dpkg-dev
	@scripts/need ip iproute2
	@scripts/need ps procps
	@scripts/need python3 python3
	python3 tests/compose/image.py

nemesis: install-servers build ## run the chaos test. FOR sets the duration, and SEED the order of faults
	@# Without a rate limit, clients starve the checker of CPU, and few faults are injected.
	target/release/locklab nemesis --duration $(or $(FOR),120s) --rate $(or $(RATE),150) $(if $(SEED),--seed $(SEED))

packages: install-build ## build a wheel and an npm package with the binary, in target/packages
	packaging/build-wheel dist
	packaging/pack-npm

test-packages: install-backends install-check packages ## install those packages outside the checkout, and run their examples
	packaging/try-packages target/packages

# Benchmarks measure the build of `cargo install`. PROFILE=dist selects the published one.
PROFILE := release
soak bench: export PROFILE := $(PROFILE)
# All benchmarks build the same packages, so that they share one build of the dependencies.
BENCH_TOOLS := cargo build --quiet --profile $(PROFILE) --locked --package locklab --package twin --package scaling

soak: install-backends ## check that memory, file descriptors, connections and waits stay flat under steady load. FOR sets the duration
	$(BENCH_TOOLS)
	target/$(PROFILE)/scaling soak

fuzz: install-build ## fuzz the input parsers. FOR sets the seconds for each
	@command -v cargo-fuzz >/dev/null || cargo install --quiet --locked --root .venv cargo-fuzz@0.13.1
	fuzz/run $(or $(FOR),60)

# The build that is published.
DIST := cargo build --quiet --profile dist --locked --package locklab

docs: install-backends install-browser install-check install-examples ## rerun the commands shown in docs/, and update their output
	$(DIST)
	LOCKLAB_DOCS=$(CURDIR)/target/dist/locklab RUST_TEST_THREADS=1 cargo test --quiet --locked --features slow-tests --test it --test checkers -- --include-ignored docs::

bench-real-bugs: install-backends install-check install-examples test-build ## check public packages in versions with a reported race, and in those that fixed it
	python3 checkers/benches/real-bugs/run.py target/debug/locklab

bench: install-backends install-bench ## measure everything in docs/benchmarks.md and docs/overhead.md; OLDER=path also compares another locklab binary
	$(BENCH_TOOLS)
	target/$(PROFILE)/scaling baseline docs/overhead.md
	target/$(PROFILE)/scaling strategies docs/benchmarks.md
	@# This also redraws the charts, and updates the README's figures.
	PARTS='$(or $(PARTS),connections waits)' benches/purchases docs/benchmarks.md
	target/$(PROFILE)/scaling soak docs/overhead.md

bench-advice: install-backends install-bench ## follow the advice of /bottleneck on random workloads, for docs/bottlenecks.md. SEED is the first seed
	$(BENCH_TOOLS)
	target/$(PROFILE)/scaling advice docs/bottlenecks.md

bench-instructions: install-bench ## count the instructions and cache misses of a purchase. LOCK selects the strategy
	@scripts/need valgrind valgrind
	$(BENCH_TOOLS)
	benches/instructions target/$(PROFILE)/locklab

bench-overload: install-bench build ## measure sales from 1 to 9,000 connections, for docs/overload.md
	python3 benches/overload.py target/release/locklab >target/overload.md
	cargo run --quiet --locked --bin fill docs/overload.md <target/overload.md

overload-matrix: install-backends build ## load every strategy and retry policy with 64 and 3,000 clients. It resumes from target/overload-matrix.jsonl
	python3 -B benches/overload_matrix.py target/release/locklab --results target/overload-matrix.jsonl

.PHONY: help run dashboards dashboards-down binary build test-build test test-slow test-current \
  test-all test-required test-exhaustive test-variants test-check test-check-app test-cases \
  test-client-cases test-kind-cases test-lock-cases test-other-cases test-pairs test-files case record-case \
  test-current-cases test-nemesis \
  test-packages test-sql-parser lint lint-sources lint-features kubernetes-check kubernetes-rules compose-check \
  test-image nemesis packages soak fuzz docs bench bench-real-bugs bench-advice bench-instructions \
  bench-overload overload-matrix test-release-features

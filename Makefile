help:
	@sed -n 's/^\([a-z-]*\):.*## /  make \1\t/p' Makefile | expand -t 26

ROOT := $(CURDIR)
include scripts/settings.mk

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

test: install-run ## run unit tests and most integration tests, on real servers. ONLY selects any of the lab's tests by name
	@[ "$$(uname)" = Linux ] || { echo "The tests need Linux. Run them in a Debian virtual machine or container." >&2; exit 1; }
	@# Installs mostly wait for downloads, so they run beside the compiler.
	@printf '%s\n' install-test test-build | xargs -n 1 -P 2 $(MAKE) --old-file=install-run
	@scripts/test '$(ONLY)'

binary: install-run ## build target/release/locklab as `make run` does, and also optimize `check-app`
	cargo build $(QUICK) $(if $(ALL),,--no-default-features)
	@touch target/release/.optimized

build: install-run ## build target/release/locklab with all features, which etcd and ZooKeeper need
	cargo build $(QUICK)
	@touch target/release/.all

dashboards: ## start Prometheus and Grafana in Docker, for the server of `make run`
	@scripts/dashboards

dashboards-down: ## stop them
	@scripts/dashboards down

include scripts/install.mk

# Also makes target/debug/locklab. `cargo build` would compile the dependencies again, with fewer features.
test-build: install-run
	cargo test --quiet --locked --workspace --no-run

# Each part has its own deadline, and runs even if an earlier one has failed.
test-slow: install-slow ## run the slow tests, and two minutes of nemesis
	@status=0; \
	TESTS_PER_CORE=5 scripts/run-tests lab --ignored --skip=exhaustive_ || status=1; \
	scripts/run-tests lab --ignored exhaustive_ || status=1; \
	target/debug/locklab nemesis --duration 120s --rate 100 --seed 1 && exit $$status

test-required: install-test
	@scripts/k6
	@TESTS_PER_CORE=5 scripts/run-tests lab --ignored --skip=exhaustive_ $(call listed,tests/required.txt)

test-current: install-current ## run the version-dependent tests on current MySQL, PostgreSQL, Valkey and etcd
	@scripts/test-current scripts/run-tests lab --include-ignored $(call listed,tests/current.txt)

# The test build runs clippy, as in .ci/run.
lint: export RUSTC_WORKSPACE_WRAPPER ?= $(CURDIR)/.ci/clippy
lint: install-lint test-build ## run clippy, and check formatting, scripts, workflows, licences and Kubernetes manifests
	cargo fmt --all --check
	scripts/lint-scripts
	oxlint --quiet
	actionlint .github/workflows/*.yml packaging/action/example.yml
	.venv/bin/python tests/kubernetes/check.py
	cargo deny --locked check bans licenses sources

lint-features: install-run
	cargo clippy --quiet --locked --package locklab --no-default-features -- --deny warnings
	for server in redis etcd zookeeper postgres mysql; do cargo clippy --quiet --locked --package locklab-locks \
	  --no-default-features --features $$server -- --deny warnings || exit 1; done
	cargo package --quiet --locked --workspace --no-verify --allow-dirty
	RUSTDOCFLAGS='--deny warnings' cargo doc --quiet --locked --workspace --no-deps

kubernetes-rules: ## generate PrometheusRule manifests from prometheus/rules. LOCKLAB and GRAFANA set the URLs that alerts link to
	scripts/prometheus-rules '$(LOCKLAB)' '$(GRAFANA)' >deploy/kubernetes/monitoring/rules.yaml

compose-check: install-compose test-build ## start every profile of docker-compose.yml, with local programs in place of the images
	.venv/bin/python tests/compose/check.py target/debug/locklab

test-image: install-run ## build the Dockerfile on stand-ins for its base images, and buy from its container
	@scripts/need dockerd docker.io
	@scripts/need debootstrap debootstrap
	@scripts/need dpkg-scanpackages dpkg-dev
	@scripts/need ip iproute2
	@scripts/need ps procps
	@scripts/need python3 python3
	python3 tests/compose/image.py

nemesis: install-backends build ## run the chaos test. FOR sets the duration, and SEED the order of faults
	@# Without a rate limit, clients starve the checker of CPU, and few faults are injected.
	target/release/locklab nemesis --duration $(or $(FOR),120s) --rate $(or $(RATE),150) $(if $(SEED),--seed $(SEED))

fuzz: install-run ## fuzz the input parsers. FOR sets the seconds for each
	@command -v cargo-fuzz >/dev/null || cargo install --quiet --locked --root .venv cargo-fuzz@0.13.1
	fuzz/run $(or $(FOR),60)

docs: install-test ## rerun the commands shown in docs/, and update their output
	$(BENCH_TOOLS)
	LOCKLAB_DOCS=$(CURDIR)/target/$(PROFILE)/locklab RUST_TEST_THREADS=1 cargo test --quiet --locked --workspace --test it -- --include-ignored docs::

# Benchmarks and the manual's output come from the build of `cargo install`. PROFILE=dist selects the published one.
PROFILE := release
soak bench: export PROFILE := $(PROFILE)
# All benchmarks build the same packages, so that they share one build of the dependencies.
BENCH_TOOLS := cargo build --quiet --profile $(PROFILE) --locked --package locklab --package twin --package scaling

soak: install-backends ## check that memory, file descriptors, connections and waits stay flat under steady load. FOR sets the duration
	$(BENCH_TOOLS)
	target/$(PROFILE)/scaling soak

bench: install-backends install-bench ## measure everything in docs/benchmarks.md and docs/overhead.md; OLDER=path also compares another locklab binary
	$(BENCH_TOOLS)
	target/$(PROFILE)/scaling baseline docs/overhead.md
	target/$(PROFILE)/scaling strategies docs/benchmarks.md
	@# This also redraws the charts, and updates the README's figures.
	benches/purchases docs/benchmarks.md
	target/$(PROFILE)/scaling soak docs/overhead.md

bench-advice: install-backends install-bench ## follow the advice of /bottleneck on random workloads, for docs/bottlenecks.md. SEED is the first seed
	$(BENCH_TOOLS)
	target/$(PROFILE)/scaling advice docs/bottlenecks.md

bench-instructions: install-bench
	@scripts/need valgrind valgrind
	$(BENCH_TOOLS)
	benches/instructions target/$(PROFILE)/locklab

bench-overload: install-bench build ## measure sales from 1 to 9,000 connections, for docs/overload.md
	cargo run --quiet --locked --bin scaling overload target/release/locklab docs/overload.md

overload-matrix: install-backends ## load every strategy and retry policy with 64 and 3,000 clients. STRATEGIES selects some
	$(BENCH_TOOLS)
	target/$(PROFILE)/scaling matrix

# The checkers have a Makefile of their own. Their manual shows these two targets here.
packages bench-real-bugs:
	@$(MAKE) -C checkers $@

.PHONY: help run test binary build dashboards dashboards-down test-build test-slow test-required test-current lint \
  lint-features kubernetes-rules compose-check test-image nemesis fuzz docs soak bench bench-advice bench-overload \
  bench-instructions overload-matrix packages bench-real-bugs

# Dependencies of the targets of Makefile. Recommended packages are not installed, so those that are needed
# are listed. scripts/bare-machine checks that the list is complete.
install-run:
	@scripts/need cc build-essential
	@command -v valkey-server >/dev/null || scripts/need redis-server redis-server

# Building needs nothing more than running does.
install-build: install-run

# The backends of all strategies, and libfaketime for clock steps.
install-backends: install-build $(BACKENDS:%=install-%) install-faketime

# Locklab runs without these. Each rule looks where crates/embedded does.
install-etcd: export NEED_WARNING = etcd is missing. Install it with `brew install etcd`, or from https://etcd.io
install-etcd:
	@scripts/need etcd etcd-server

install-zookeeper: export NEED_WARNING = ZooKeeper is missing. Install it with `brew install zookeeper`, or install Java \
  and add bin/ of the binary release from https://zookeeper.apache.org to PATH
install-zookeeper:
	@command -v zkServer >/dev/null || command -v zkServer.sh >/dev/null || \
	  scripts/need java default-jre-headless /usr/share/java/zookeeper.jar zookeeper

POSTGRES_FOLDERS := /usr/lib/postgresql/* /usr/pgsql-* /opt/homebrew/opt/postgresql@* /usr/local/opt/postgresql@*
install-postgres: export NEED_WARNING = PostgreSQL is missing. Install it with `brew install postgresql`, or from \
  https://www.postgresql.org/download/
install-postgres:
	@[ -n '$(wildcard $(POSTGRES_FOLDERS:%=%/bin/initdb))' ] || scripts/need initdb postgresql

install-mysql: export NEED_WARNING = MySQL or MariaDB is missing. Install one with `brew install mariadb`, or from \
  https://mariadb.org/download/
install-mysql:
	@scripts/mysql

install-faketime: export NEED_WARNING = libfaketime is missing. Only the clock jumps of `locklab partition` need it, \
  on Linux. Install the package libfaketime
install-faketime:
	@[ -n '$(wildcard /usr/lib*/faketime/libfaketime.so.1 /usr/lib/*/faketime/libfaketime.so.1)' ] || \
	  scripts/need faketime libfaketime

# Also rebuilds the binary of `make run`, which lacks the clients of etcd and ZooKeeper.
install-servers: install-backends
	@[ ! -x target/release/locklab ] || [ -e target/release/.all ] || $(MAKE) build

# The browser and its driver, for page tests.
install-browser:
	@scripts/need chromium chromium
	@scripts/need chromedriver chromium-driver

# Tools that render and validate deploy/kubernetes.
install-kubernetes:
	@scripts/kubectl
	@scripts/k6
	@scripts/pypi kubernetes_validate kubernetes-validate==1.37.0

# Tools that run docker-compose.yml.
install-compose: install-backends
	@scripts/need redis-server redis-server
	@scripts/need /usr/share/java/zookeeper.jar zookeeper
	@scripts/need busybox busybox
	@scripts/need dockerd docker.io
	@scripts/need docker-compose docker-compose
	@scripts/conda-forge .venv/bin/docker-compose docker-compose https://docs.docker.com/compose/install/
	@scripts/need curl curl
	@scripts/need socat socat
	@scripts/need ip iproute2
	@scripts/need prometheus prometheus
	@scripts/k6
	@scripts/pypi yaml pyyaml==6.0.3

# Nothing of conda-forge: `make test` runs on a plain Debian.
install-test: install-backends install-browser
	@scripts/need redis-server redis-server
	@scripts/need /usr/share/java/zookeeper.jar zookeeper
	@scripts/need etcdctl etcd-client
	@scripts/need javac default-jdk-headless
	@scripts/need /usr/share/java/curator-recipes.jar libcurator-recipes-java
	@scripts/need pgbouncer pgbouncer
	@scripts/need ip iproute2
	@scripts/need prometheus prometheus
	@scripts/need curl curl
	@scripts/need jq jq
	@scripts/need ps procps
	@scripts/need git git
	@scripts/pypi redis redis==8.1.0
	@scripts/pypi redlock redlock-py==1.0.8
	@scripts/pypi kazoo kazoo==2.11.0

# The lock libraries and database clients that the slow tests of `locklab check` and `check-app` run.
install-check:
	@scripts/need php php-cli
	@php -m | grep -qx redis || scripts/need - php-redis
	@scripts/need /usr/share/php/Illuminate/Cache php-illuminate-cache
	@scripts/need /usr/share/php/Illuminate/Redis php-illuminate-redis
	@scripts/need /usr/share/php/Illuminate/Foundation php-laravel-framework
	@scripts/need /usr/share/php/Symfony/Component/Lock php-symfony-lock
	@scripts/pypi redis redis==8.1.0
	@scripts/pypi redis_lock python-redis-lock==4.0.1
	@scripts/pypi limits limits==5.8.0
	@scripts/need curl curl
	@scripts/need psql postgresql-client
	@scripts/need mariadb-dump mariadb-client
	@scripts/pypi django Django==5.2.20
	@scripts/pypi flask.app Flask==3.1.3
	@scripts/pypi psycopg 'psycopg[binary]==3.3.11'
	@scripts/pypi pymysql 'PyMySQL[rsa]==1.2.4'
	@scripts/pypi celery celery==5.5.3
	@scripts/pypi websockets websockets==17.4
	@checkers/scripts/npm

# The languages, libraries and applications that only the daily tests run.
install-examples:
	@scripts/need wrk wrk
	@scripts/need hey hey
	@scripts/need ab apache2-utils
	@scripts/need ruby ruby
	@ruby -e 'require "redis"' 2>/dev/null || scripts/need - ruby-redis
	@scripts/need go golang-go
	@scripts/need /usr/share/gocode/src/gopkg.in/redis.v5 golang-gopkg-redis.v5-dev
	@scripts/need javac default-jdk-headless
	@scripts/pypi aioredlock aioredlock==0.7.3
	@scripts/pypi dramatiq dramatiq==2.2.1
	@scripts/pypi huey huey==3.5.5
	@scripts/pypi fastapi fastapi==0.169.1
	@scripts/pypi uvicorn uvicorn==0.58.0
	@scripts/pypi gunicorn gunicorn==23.0.0
	@scripts/pypi asyncpg asyncpg==0.32.0
	@scripts/pypi psycopg2 psycopg2-binary==2.9.13
	@scripts/pypi tooz tooz==9.2.0
	@scripts/pypi schemathesis schemathesis==4.32.5
	@ruby -e 'gem "sidekiq"' 2>/dev/null || scripts/need - ruby-sidekiq
	@ruby -e 'gem "railties"' 2>/dev/null || scripts/need - ruby-railties
	@ruby -e 'gem "puma"' 2>/dev/null || scripts/need - puma
	@scripts/need bundle ruby-bundler
	@ruby -e 'gem "webrick"' 2>/dev/null || scripts/need - ruby-webrick
	@ruby -e 'gem "activerecord"' 2>/dev/null || scripts/need - ruby-activerecord
	@ruby -e 'gem "pg"' 2>/dev/null || scripts/need - ruby-pg
	@ruby -e 'gem "mysql2"' 2>/dev/null || scripts/need - ruby-mysql2
	@scripts/need php php-cli
	@scripts/need /usr/share/php/Illuminate/Foundation php-laravel-framework
	@scripts/need /usr/share/php/Illuminate/Database php-illuminate-database
	@php -m | grep -qx pdo_pgsql || scripts/need - php-pgsql
	@php -m | grep -qx pdo_mysql || scripts/need - php-mysql
	@checkers/scripts/oscar

install-test-all: install-test install-kubernetes install-check
	@scripts/k6
	@scripts/need shellcheck shellcheck
	@scripts/need luacheck lua-check
	@scripts/pypi ruff ruff==0.17.5
	@scripts/pypi mypy mypy==2.4.1
	@scripts/pypi django_stubs_ext django-stubs==5.2.9
	@scripts/conda-forge oxlint oxlint=1.2.0 https://oxc.rs/docs/guide/usage/linter.html
	@scripts/conda-forge actionlint actionlint https://github.com/rhysd/actionlint
	@scripts/conda-forge cargo-deny cargo-deny=0.19.0 https://embarkstudios.github.io/cargo-deny/

# Current server versions, in .venv but not in PATH.
install-current: install-backends
	@scripts/test-current install

install-bench: install-build
	@scripts/need redis-server redis-server
	@scripts/need wrk wrk
	@scripts/need curl curl

.PHONY: install-run install-build install-backends install-servers install-browser install-kubernetes \
  install-compose install-test install-test-all install-current install-check install-examples install-bench \
  $(BACKENDS:%=install-%) install-faketime

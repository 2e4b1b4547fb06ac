# Dependencies of the targets of Makefile, beyond those of `make test` in the repository's root.

# The lock libraries and database clients of the tests that every change must pass.
install:
	@$(MAKE) -C .. install-test
	@../scripts/pypi limits limits==5.8.0
	@../scripts/need psql postgresql-client
	@../scripts/need mariadb-dump mariadb-client
	@../scripts/pypi django Django==5.2.20
	@../scripts/pypi flask.app Flask==3.1.3
	@../scripts/pypi psycopg 'psycopg[binary]==3.3.11'
	@../scripts/pypi pymysql 'PyMySQL[rsa]==1.2.4'
	@../scripts/pypi celery celery==5.5.3
	@../scripts/pypi websockets websockets==17.4
	@scripts/npm

# The languages, libraries and applications that only the daily and weekly tests run.
install-examples: install
	@../scripts/need ruby ruby
	@ruby -e 'require "redis"' 2>/dev/null || ../scripts/need - ruby-redis
	@../scripts/need go golang-go
	@../scripts/need /usr/share/gocode/src/gopkg.in/redis.v5 golang-gopkg-redis.v5-dev
	@../scripts/pypi aioredlock aioredlock==0.7.3
	@../scripts/pypi dramatiq dramatiq==2.2.1
	@../scripts/pypi huey huey==3.5.5
	@../scripts/pypi fastapi fastapi==0.169.1
	@../scripts/pypi uvicorn uvicorn==0.58.0
	@../scripts/pypi gunicorn gunicorn==23.0.0
	@../scripts/pypi asyncpg asyncpg==0.32.0
	@../scripts/pypi psycopg2 psycopg2-binary==2.9.13
	@../scripts/pypi tooz tooz==9.2.0
	@../scripts/pypi schemathesis schemathesis==4.32.5
	@ruby -e 'gem "sidekiq"' 2>/dev/null || ../scripts/need - ruby-sidekiq
	@ruby -e 'gem "railties"' 2>/dev/null || ../scripts/need - ruby-railties
	@ruby -e 'gem "puma"' 2>/dev/null || ../scripts/need - puma
	@../scripts/need bundle ruby-bundler
	@ruby -e 'gem "webrick"' 2>/dev/null || ../scripts/need - ruby-webrick
	@ruby -e 'gem "activerecord"' 2>/dev/null || ../scripts/need - ruby-activerecord
	@ruby -e 'gem "pg"' 2>/dev/null || ../scripts/need - ruby-pg
	@ruby -e 'gem "mysql2"' 2>/dev/null || ../scripts/need - ruby-mysql2
	@../scripts/need php php-cli
	@php -m | grep -qx redis || ../scripts/need - php-redis
	@../scripts/need /usr/share/php/Illuminate/Cache php-illuminate-cache
	@../scripts/need /usr/share/php/Illuminate/Redis php-illuminate-redis
	@../scripts/need /usr/share/php/Illuminate/Foundation php-laravel-framework
	@../scripts/need /usr/share/php/Symfony/Component/Lock php-symfony-lock
	@../scripts/need /usr/share/php/Illuminate/Database php-illuminate-database
	@php -m | grep -qx pdo_pgsql || ../scripts/need - php-pgsql
	@php -m | grep -qx pdo_mysql || ../scripts/need - php-mysql
	@scripts/oscar

# mypy reads the types of the example shop's libraries.
install-lint: install
	@$(MAKE) -C .. install-lint
	@../scripts/pypi django_stubs_ext django-stubs==5.2.9

.PHONY: install install-examples install-lint

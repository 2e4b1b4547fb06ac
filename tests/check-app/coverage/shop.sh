#!/bin/sh
# Programs on which a pass could rest on something unseen or forgiven. cases.tsv says which are correct.
# Usage: shop.sh setup | VARIANT
set -eu
sql() { psql -XAtq -v ON_ERROR_STOP=1 "$@"; }
redis() { redis-cli --no-auth-warning -u "$REDIS_URL" "$@"; }

setup() {
  sql <<'END'
CREATE TABLE counters (id int PRIMARY KEY, n int);
INSERT INTO counters VALUES (1, 0), (2, 0);
CREATE TABLE releases (id int PRIMARY KEY, stock int);
INSERT INTO releases VALUES (1, 1);
CREATE TABLE turns (name text PRIMARY KEY);
CREATE TABLE accounts (id int PRIMARY KEY, plan text, data bytea);
INSERT INTO accounts VALUES (1, 'free', '\x00');
CREATE TABLE orders (id serial PRIMARY KEY, buyer int);
CREATE TABLE totals AS SELECT 0 AS n;
CREATE TABLE seats (buyer int, is_locked bool);
CREATE FUNCTION one_seat() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF NEW.is_locked THEN PERFORM pg_advisory_xact_lock(1); END IF;
  IF (SELECT count(*) FROM seats) > 1 THEN RAISE 'taken'; END IF; RETURN NEW; END $$;
CREATE CONSTRAINT TRIGGER "One seat" AFTER INSERT ON seats DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION one_seat();
END
}

lost_update() {
  n=$(sql -c 'SELECT n FROM counters WHERE id = 1')
  sql -c "UPDATE counters SET n = $n + 1 WHERE id = 1"
}

increments() {
  add='UPDATE counters SET n = n + 1 WHERE id = 2'
  sql -c "$add" -c "$add" -c "$add" -c "$add"
}

# The name of the table contains "lease", but it is no lock.
ignored_row_count() {
  [ "$(sql -c 'SELECT stock FROM releases WHERE id = 1')" -gt 0 ]
  sql -c 'UPDATE releases SET stock = stock - 1 WHERE id = 1 AND stock > 0'
}

# This row is a lock, although its name does not say so.
row_as_lock() {
  is_mine=$(sql -c "INSERT INTO turns VALUES ('cron') ON CONFLICT DO NOTHING RETURNING 1")
  [ -n "$is_mine" ] || return 0
  lost_update
  sql -c "DELETE FROM turns WHERE name = 'cron'"
}

rebuilt_table() {
  sql -c "INSERT INTO orders (buyer) VALUES ($BUYER)"
  n=$(sql -c 'SELECT count(*) FROM orders')
  sql -c BEGIN -c 'DROP TABLE totals' -c "CREATE TABLE totals AS SELECT $n AS n" -c COMMIT
}

deferred_trigger() { sql -c BEGIN -c "INSERT INTO seats VALUES ($BUYER, ${1-false})" -c COMMIT; }
deferred_trigger_in_autocommit() { sql -c "INSERT INTO seats VALUES ($BUYER, false)"; }

keyed_charge() {
  sql -c 'SELECT plan FROM accounts WHERE id = 1' >/dev/null
  curl -fsS -H 'Idempotency-Key: plan-1' "$STUB_URL/v1/charges" -d amount=1200 >/dev/null
  sql -c "UPDATE accounts SET plan = 'gold' WHERE id = 1"
}

# The sender logs a failure and goes on.
large_mail() {
  if [ "$(sql -c 'SELECT plan FROM accounts WHERE id = 1')" = free ]; then
    head -c 1200000 /dev/zero | tr '\0' A | curl -fsS --data-binary @- -H 'Content-Type: text/plain' "$STUB_URL/send" >&2 || true
  fi
  sql -c "UPDATE accounts SET plan = 'gold' WHERE id = 1"
}

# As an entry of Rails.cache has them: a header, the time of expiry, and the value.
entry() {
  perl -MTime::HiRes=time -e 'print "\0\21\1", pack("d<", time + 3600), "\377\377\377\377\4\10I", @ARGV' "$1"
}

binary_lost_update() {
  n=$(sql -c 'SELECT get_byte(data, length(data) - 1) % 48 FROM accounts WHERE id = 1')
  sql -c "UPDATE accounts SET data = '\\x$(entry $((n + 1)) | od -An -v -tx1 | tr -d ' \n')' WHERE id = 1"
}

show() {
  [ "$(redis EXISTS account:1)" != 1 ] || return 0
  plan=$(sql -c 'SELECT plan FROM accounts WHERE id = 1')
  entry "$plan" | redis -x SET account:1 >/dev/null
}

upgrade() {
  sql -c BEGIN -c "UPDATE accounts SET plan = 'gold' WHERE id = 1" \
    -c "\\! redis-cli --no-auth-warning -u $REDIS_URL DEL account:1 >/dev/null" -c COMMIT
}

"$@"

#!/bin/sh
# Races whose damage is not a wrong row: it is in Redis, a message or a call, or hides in a value
# that varies. None may get an unqualified pass.
# Usage: outside.sh setup | VARIANT
set -eu
sql() { psql -XAtq -v ON_ERROR_STOP=1 -c "$1"; }
redis() { redis-cli --no-auth-warning -u "$REDIS_URL" "$@"; }
call() { curl -fsS -o /dev/null "$@"; }

setup() {
  sql "CREATE TABLE items (id int PRIMARY KEY, n int, is_done bool);
    INSERT INTO items VALUES (1, 10, false), (2, 10, false);
    CREATE TABLE events (name text);
    CREATE TABLE bookings (buyer int);
    CREATE FUNCTION has_room() RETURNS bool LANGUAGE sql AS 'SELECT count(*) < 1 FROM bookings';
    ALTER TABLE bookings ADD CHECK (has_room());
    CREATE FUNCTION event_count() RETURNS bigint LANGUAGE sql IMMUTABLE AS 'SELECT count(*) FROM events';
    CREATE SEQUENCE ticket_numbers;
    CREATE VIEW totals AS SELECT 0 AS total;
    CREATE TABLE links (id serial PRIMARY KEY, hash text);
    INSERT INTO links (hash) VALUES ('first');
    CREATE TABLE codes (id int PRIMARY KEY, code int);
    CREATE TABLE senders (id int PRIMARY KEY, name text, next_slot timestamptz);
    INSERT INTO senders VALUES (7, 'main', '2020-01-01')"
  redis RPUSH buffer old
}

# Each sees the other part open, so neither announces the batch.
lost_notify() {
  open=$(sql "SELECT count(*) FROM items WHERE NOT is_done AND id <> $BUYER")
  sql "UPDATE items SET is_done = true WHERE id = $BUYER"
  [ "$open" != 0 ] || sql 'NOTIFY batch_complete'
}

torn_keys() {
  if [ "$BUYER" = 1 ]; then amount=10 currency=USD; else amount=1500 currency=JPY; fi
  sql "INSERT INTO events VALUES ('edit $BUYER')"
  redis SET price:amount $amount
  redis SET price:currency $currency
}

old_score() { redis ZADD leaderboard "$(sql 'UPDATE items SET n = n + 10 WHERE id = 1 RETURNING n')" ann; }

fill_if_absent() {
  if [ "$BUYER" = 1 ]; then
    sql 'UPDATE items SET n = 20 WHERE id = 1'
    redis DEL price:1
  elif [ -z "$(redis GET price:1)" ]; then
    redis SET price:1 "$(sql 'SELECT n FROM items WHERE id = 1')" NX EX 3600
  fi
}

flushed_buffer() {
  if [ "$BUYER" = 1 ]; then
    sql 'SELECT count(*) FROM events' >/dev/null
    redis RPUSH buffer new >/dev/null
    return
  fi
  for name in $(redis LRANGE buffer 0 -1); do sql "INSERT INTO events VALUES ('$name')"; done
  redis DEL buffer >/dev/null
}

overtaken_put() { call -X PUT -d "stock=$(sql 'UPDATE items SET n = n - 1 WHERE id = 1 RETURNING n')" "$STUB_URL/listings/1"; }

put_after_delete() {
  if [ "$BUYER" = 1 ]; then is_member=true method=PUT; else is_member=false method=DELETE; fi
  sql "UPDATE items SET is_done = $is_member WHERE id = 1"
  call -X $method "$STUB_URL/lists/news/members/1"
}

check_function() { sql "INSERT INTO bookings VALUES ($BUYER)"; }

same_port() {
  port=$(sql "SELECT coalesce(max(split_part(name, ':', 2)::int), 9000) + 1 FROM events")
  sql "INSERT INTO events VALUES ('127.0.0.1:$port')"
}

# The loser sends its own code, which was never stored.
unstored_code() {
  code=$(sql 'SELECT code FROM codes WHERE id = 1')
  if [ -z "$code" ]; then
    code=$(shuf -i 100000-999999 -n 1)
    sql "INSERT INTO codes VALUES (1, $code) ON CONFLICT DO NOTHING"
  fi
  call -d "to=$BUYER&code=$code" "$STUB_URL/sms"
}

same_slot() {
  slot=$(sql "SELECT greatest(now(), next_slot) + interval '1 second' FROM senders WHERE name = 'main'")
  sql "UPDATE senders SET next_slot = '$slot' WHERE id = 7"
}

same_block() {
  first=$(sql "SELECT nextval('ticket_numbers')")
  sql "SELECT setval('ticket_numbers', $first + 2); INSERT INTO events VALUES ('$BUYER')" >/dev/null
}

surviving_session() {
  if [ "$BUYER" = 1 ]; then
    [ "$(sql 'SELECT n FROM items WHERE id = 1')" = 10 ]
    redis SET "session:$(shuf -i 100000000-999999999 -n 1)" ann >/dev/null
    return
  fi
  sql 'UPDATE items SET n = 0 WHERE id = 1'
  for key in $(redis KEYS 'session:*'); do redis DEL "$key" >/dev/null; done
}

wrong_member() {
  if [ "$BUYER" = 1 ]; then is_blocked=true command=SADD; else is_blocked=false command=SREM; fi
  sql "UPDATE items SET is_done = $is_blocked WHERE id = 1"
  redis $command blocked 1 >/dev/null
}

renamed_snapshot() {
  sql "UPDATE items SET is_done = true WHERE id = $BUYER"
  redis SET "draft:$BUYER" "$(sql 'SELECT count(*) FROM items WHERE NOT is_done')"
  redis RENAME "draft:$BUYER" open_items
}

# Each of these takes a number that the other one takes too, and leaves the right rows.
next_number() {
  sql 'SELECT n + 1 FROM items WHERE id = 1'
  sql 'UPDATE items SET n = n + 1 WHERE id = 1'
}

same_path() { call -d "path=contract-$(next_number).txt" "$STUB_URL/folders/42/files"; }

same_message() {
  number=$(next_number)
  printf 'MULTI\nPUBLISH shop %s\nPUBLISH mail sold\nEXEC\n' "$number" | redis >/dev/null
}

encoded_mail() {
  text="Your number is $(next_number). Please keep this message, with the receipt $(shuf -i 100000000-999999999 -n 1)."
  printf 'Content-Transfer-Encoding: base64\n\n%s\n' "$(echo "$text" | base64)" |
    call --crlf -T - --mail-from shop@example.test --mail-rcpt ann@example.test "smtp://127.0.0.1:$STUB_SMTP_PORT"
}

overtaken_part() {
  call -X PUT -d "value=$(sql 'UPDATE items SET n = n + 1 WHERE id = 1 RETURNING n')" "$STUB_URL/teams/1?key=seats"
  call -X PUT -d value=active "$STUB_URL/teams/1?key=status"
}

immutable_check() {
  [ "$(sql 'SELECT event_count()')" = 0 ]
  sql "INSERT INTO events VALUES ('$BUYER')"
  sql "INSERT INTO codes VALUES ($BUYER, 0)"
}

torn_secret() {
  secret=$(shuf -i 100000000-999999999 -n 1)
  sql "UPDATE senders SET name = '$secret' WHERE id = 7"
  sql "UPDATE links SET hash = md5('$secret') WHERE id = 1"
}

forked_chain() {
  psql -XAtq -v ON_ERROR_STOP=1 <<'SQL'
BEGIN;
SELECT hash AS previous FROM links ORDER BY id DESC LIMIT 1 FOR UPDATE \gset
INSERT INTO links (hash) VALUES (md5(:'previous' || clock_timestamp()));
COMMIT;
SQL
}

two_streams() {
  sql "INSERT INTO events VALUES ('play $BUYER')"
  redis DEL "stream:$((3 - BUYER))" >/dev/null
  redis SET "stream:$BUYER" on
}

stale_view() {
  sql "INSERT INTO events VALUES ('$BUYER')"
  sql "CREATE OR REPLACE VIEW totals AS SELECT $(sql 'SELECT count(*) FROM events') AS total"
}

"$@"

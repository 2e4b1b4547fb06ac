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
    ALTER TABLE bookings ADD CHECK (has_room())"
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

"$@"

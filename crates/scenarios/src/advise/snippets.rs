//! The code that comes with each recommendation. Lines fit an 80-column terminal when indented.

/// A language's name in Markdown, and the source.
pub type Snippet = (&'static str, &'static str);

pub const ATOMIC_SQL: Snippet = (
    "sql",
    "\
UPDATE stock SET units = units - 1
WHERE product = :product AND units >= 1;  -- no row: sold out",
);

pub const ATOMIC_LUA: Snippet = (
    "lua",
    "\
-- Run with EVAL. KEYS[1] is the stock. Returns 0 if it is sold out.
if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then return 0 end
redis.call('DECR', KEYS[1])
return 1",
);

pub const ROW_LOCK: Snippet = (
    "sql",
    "\
BEGIN;
SELECT units FROM stock
WHERE product = :product AND units >= 1 FOR UPDATE;  -- no row: ROLLBACK
-- Run your logic here.
UPDATE stock SET units = units - 1 WHERE product = :product;
COMMIT;",
);

pub const WATCH: Snippet = (
    "redis",
    "\
WATCH stock:p
GET stock:p    # sold out: UNWATCH. Otherwise, run your logic.
MULTI
DECR stock:p
EXEC           # nil: conflict, so retry with backoff",
);

pub const RESERVATION_SQL: Snippet = (
    "sql",
    "\
BEGIN;
INSERT INTO reservation (id, product, ends)
VALUES (:id, :product, CURRENT_TIMESTAMP + INTERVAL '10' MINUTE);
UPDATE stock SET units = units - 1
WHERE product = :product AND units >= 1;  -- no row: ROLLBACK, sold out
COMMIT;
-- Charge the card, with :id as the idempotency key. Then:
UPDATE reservation SET paid = TRUE WHERE id = :id;  -- no row: refund",
);

pub const RESERVATION_LUA: Snippet = (
    "lua",
    "\
-- KEYS: the stock, and reservations by expiry. ARGV[1]: the order ID.
if redis.call('ZSCORE', KEYS[2], ARGV[1]) then return 1 end  -- a retry
if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then return 0 end
redis.call('DECR', KEYS[1])
return redis.call('ZADD', KEYS[2], redis.call('TIME')[1] + 600, ARGV[1])
-- Then charge the card, and confirm or release the reservation.",
);

pub const SALE_OUTBOX_SQL: Snippet = (
    "sql",
    "\
BEGIN;
INSERT INTO outbox (id, payload) VALUES (:id, :payload);
UPDATE stock SET units = units - 1
WHERE product = :product AND units >= 1;  -- no row: ROLLBACK, sold out
COMMIT;
-- A worker makes the call, with :id as the idempotency key. Then:
UPDATE outbox SET sent = TRUE WHERE id = :id AND NOT sent;",
);

pub const SALE_OUTBOX_LUA: Snippet = (
    "lua",
    "\
-- KEYS: the stock, the orders, the outbox stream. ARGV[1]: the order ID.
if redis.call('SISMEMBER', KEYS[2], ARGV[1]) == 1 then return 1 end
if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then return 0 end
redis.call('DECR', KEYS[1])
redis.call('SADD', KEYS[2], ARGV[1])
redis.call('XADD', KEYS[3], '*', 'order', ARGV[1])
return 1",
);

pub const EXCLUSION_CONSTRAINT: Snippet = (
    "sql",
    "\
CREATE EXTENSION IF NOT EXISTS btree_gist;
ALTER TABLE booking ADD EXCLUDE USING gist
  (room WITH =, daterange(starts, ends) WITH &&);  -- for times: tstzrange
-- For each booking:
INSERT INTO booking (room, starts, ends) VALUES (:room, :starts, :ends)
ON CONFLICT DO NOTHING;  -- no row: taken",
);

pub const UNIQUE_CONSTRAINT: Snippet = (
    "sql",
    "\
ALTER TABLE ticket ADD UNIQUE (concert, seat);
-- For each ticket:
INSERT INTO ticket (concert, seat)
VALUES (:concert, :seat);  -- duplicate key: taken",
);

pub const PARENT_LOCK: Snippet = (
    "sql",
    "\
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;  -- MySQL only
BEGIN;
SELECT id FROM room WHERE id = :room FOR UPDATE;  -- no row: ROLLBACK
SELECT 1 FROM booking WHERE room = :room
AND starts < :ends AND ends > :starts;  -- a row: ROLLBACK, taken
INSERT INTO booking (room, starts, ends) VALUES (:room, :starts, :ends);
COMMIT;",
);

pub const COUNT_UNDER_LOCK: Snippet = (
    "sql",
    "\
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;  -- MySQL only
BEGIN;
SELECT id FROM course WHERE id = :course FOR UPDATE;
SELECT id FROM course WHERE id = :course AND places >  -- no row: ROLLBACK
  (SELECT COUNT(*) FROM enrolment WHERE course = :course);
INSERT INTO enrolment (course, student) VALUES (:course, :student);
COMMIT;",
);

pub const JOB_OUTBOX: Snippet = (
    "sql",
    "\
BEGIN;
INSERT INTO job_run (id) VALUES (:run);  -- duplicate key: ROLLBACK
INSERT INTO outbox (id, payload) VALUES (:id, :payload);  -- one per call
COMMIT;
SELECT id, payload FROM outbox WHERE NOT sent;
-- For each row, call the API with its id as the idempotency key. Then:
UPDATE outbox SET sent = TRUE WHERE id = :id AND NOT sent;",
);

pub const UNIQUE_RUN: Snippet = (
    "sql",
    "\
BEGIN;
INSERT INTO job_run (id) VALUES (:run);  -- duplicate key: ROLLBACK
-- Make the job's writes here.
COMMIT;",
);

pub const FENCING: Snippet = (
    "sql",
    "\
-- Acquire the lock, and get its token. The storage then does this:
UPDATE item SET fence = :token
WHERE id = :id AND fence <= :token;  -- no row: stale token, so stop
SELECT stock FROM item WHERE id = :id;
UPDATE item SET stock = :new
WHERE id = :id AND fence = :token;   -- no row: stale write rejected",
);

/// `{ttl}` stands for the TTL in seconds.
pub const REDIS_LOCK: Snippet = (
    "python",
    "\
lock = client.lock(\"job\", timeout={ttl})  # redis-py
if lock.acquire(blocking=False):
    try:
        if not client.exists(f\"done:{run}\"):
            work()
            client.set(f\"done:{run}\", 1, ex=86400)
    finally:
        lock.release()",
);

/// `{ttl}` stands for the TTL in seconds.
pub const RENEWED_REDIS_LOCK: Snippet = (
    "python",
    "\
import redis_lock  # python-redis-lock
lock = redis_lock.Lock(client, \"job\", expire={ttl}, auto_renewal=True)
if lock.acquire(blocking=False):
    try:
        if not client.exists(f\"done:{run}\"):
            work()
            client.set(f\"done:{run}\", 1, ex=86400)
    finally:
        lock.release()",
);

pub const POSTGRES_ADVISORY: Snippet = (
    "sql",
    "\
SELECT pg_try_advisory_lock(42);  -- false: the job is already running
SELECT id FROM job_run WHERE id = :run;  -- a row: done, so only unlock
-- Run the job, and keep this connection open.
INSERT INTO job_run (id) VALUES (:run);
SELECT pg_advisory_unlock(42);",
);

pub const MYSQL_ADVISORY: Snippet = (
    "sql",
    "\
SELECT GET_LOCK('job', 0);  -- 0: the job is already running
SELECT id FROM job_run WHERE id = :run;  -- a row: done, so only unlock
-- Run the job, and keep this connection open.
INSERT INTO job_run (id) VALUES (:run);
SELECT RELEASE_LOCK('job');",
);

pub const ETCD_LOCK: Snippet = (
    "sh",
    "\
etcdctl lock job -- sh -ec '
  found=$(etcdctl get \"done/$RUN\")
  if [ -z \"$found\" ]; then ./run-job; etcdctl put \"done/$RUN\" 1; fi'",
);

pub const ZOOKEEPER_LOCK: Snippet = (
    "python",
    "\
with client.Lock(\"/locks/job\"):  # kazoo
    if not client.exists(f\"/done/{run}\"):
        work()
        client.create(f\"/done/{run}\", makepath=True)",
);

pub const MUTEX: Snippet = (
    "python",
    "\
mutex, done = threading.Lock(), set()  # create them once, at startup
with mutex:
    if run not in done:
        work()
        done.add(run)",
);

/// `{holders}` stands for the number of permits, and `{ttl}` for the TTL in milliseconds.
pub const REDIS_SEMAPHORE: Snippet = (
    "lua",
    "\
-- Run with EVAL and a random token. Returns 0 if no permit is free.
local key, token, permits, ttl_ms = KEYS[1], ARGV[1], {holders}, {ttl}
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', key, '-inf', now)
if redis.call('ZSCORE', key, token) then return 1 end  -- a retry
if redis.call('ZCARD', key) >= permits then return 0 end
redis.call('ZADD', key, now + ttl_ms, token)
redis.call('PEXPIRE', key, math.max(ttl_ms, redis.call('PTTL', key)))
return 1  -- After the call, release the permit: ZREM key token",
);

/// `{holders}` stands for the number of permits.
pub const LOCAL_SEMAPHORE: Snippet = (
    "python",
    "\
permits = threading.BoundedSemaphore({holders})  # create it once, at startup
with permits:
    call()",
);

/// `{ttl}` stands for the TTL in seconds.
pub const CACHE_REBUILD: Snippet = (
    "python",
    "\
value = client.get(key)  # redis-py
if value is None:
    with client.lock(f\"lock:{key}\", timeout={ttl},
                     raise_on_release_error=False):
        value = client.get(key)  # the previous holder may have rebuilt it
        if value is None:
            value = rebuild()
            client.set(key, value, ex=300)",
);

pub const PAYOUT: Snippet = (
    "sql",
    "\
BEGIN;
INSERT INTO outbox (id, payload)
VALUES (:payout, :payload);  -- duplicate key: ROLLBACK, already recorded
UPDATE account SET balance = balance - :amount
WHERE id = :account AND balance >= :amount;  -- no row: ROLLBACK
COMMIT;
-- A worker calls the API, with :payout as the idempotency key. Then:
UPDATE outbox SET sent = TRUE WHERE id = :payout AND NOT sent;",
);

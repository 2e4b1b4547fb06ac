-- Schema
CREATE TABLE stock (
  product VARCHAR(64) PRIMARY KEY, units INTEGER NOT NULL CHECK (units >= 0));
CREATE TABLE reservation (
  id VARCHAR(64) PRIMARY KEY, product VARCHAR(64) NOT NULL,
  ends TIMESTAMPTZ NOT NULL,        -- MySQL: TIMESTAMP
  paid BOOLEAN NOT NULL DEFAULT FALSE);

-- Reserve
BEGIN;
INSERT INTO reservation             -- duplicate key: ROLLBACK, already reserved
  (id, product, ends)
VALUES (:id, :product, CURRENT_TIMESTAMP + INTERVAL '10' MINUTE);
UPDATE stock SET units = units - 1  -- no row: ROLLBACK, sold out
WHERE product = :product AND units >= 1;
COMMIT;

-- Confirm
UPDATE reservation SET paid = TRUE  -- no row: released, refund the card
WHERE id = :id;

-- Release
BEGIN;
DELETE FROM reservation             -- no row: ROLLBACK, paid or released
WHERE id = :id AND NOT paid;
UPDATE stock SET units = units + 1 WHERE product = :product;
COMMIT;

-- Expire
SELECT id, product FROM reservation WHERE NOT paid AND ends < CURRENT_TIMESTAMP;

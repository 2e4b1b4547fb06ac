CREATE TABLE users (name text PRIMARY KEY);
CREATE TABLE session (id int PRIMARY KEY, vars text);
CREATE TABLE invoices (id serial PRIMARY KEY, order_id int, number int UNIQUE);
CREATE TABLE shelves (id int PRIMARY KEY, is_closed boolean);
CREATE TABLE books (title text PRIMARY KEY, shelf int);
CREATE TABLE counters (name text PRIMARY KEY, total int, touched int);
CREATE TABLE loans (id serial PRIMARY KEY, shelf int REFERENCES shelves INITIALLY DEFERRED);
INSERT INTO session VALUES (1, 'draft');
INSERT INTO shelves VALUES (1, false), (2, false);
INSERT INTO books VALUES ('Emma', 2);
INSERT INTO counters VALUES ('likes', 0, 0);
CREATE FUNCTION ensure_invoice(wanted int) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  PERFORM 1 FROM invoices WHERE order_id = wanted;
  IF NOT FOUND THEN
    INSERT INTO invoices (order_id) VALUES (wanted);
  END IF;
END $$;

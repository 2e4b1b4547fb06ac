CREATE TABLE products (id int PRIMARY KEY, stock int, lock_version int DEFAULT 0);
INSERT INTO products VALUES (1, 5), (2, 1);
CREATE TABLE orders (id serial PRIMARY KEY, buyer int);
CREATE TABLE django_session (session_key text PRIMARY KEY, session_data text, expire_date timestamptz);
CREATE TABLE sessions (
  id text PRIMARY KEY, user_id bigint, ip_address text, user_agent text, payload text, last_activity int
);

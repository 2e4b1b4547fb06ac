CREATE TABLE products (id int PRIMARY KEY, stock int, is_liked boolean);
CREATE TABLE audit (id serial PRIMARY KEY, event text);
CREATE TABLE carts (id int PRIMARY KEY);
CREATE TABLE items (id serial PRIMARY KEY);
CREATE TABLE orders (id uuid PRIMARY KEY, status text);
CREATE TABLE shifts (day int, is_holiday boolean);
CREATE TABLE messages (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), status text);
CREATE TABLE webhooks (url text);
INSERT INTO products VALUES (1, 1, false), (2, 1, false);
INSERT INTO orders VALUES ('3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61', 'paid');
\getenv stub STUB_URL
INSERT INTO webhooks VALUES (:'stub');
CREATE TABLE documents (id serial PRIMARY KEY, number int, kind text);
INSERT INTO documents VALUES (0, NULL, 'seal');

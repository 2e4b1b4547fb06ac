#!/bin/sh
# Creates the tables of the Node, Eloquent and Active Record programs. Usage: schema.sh [STOCK] [EXTRA_SQL]
set -eu
case $DB_CONNECTION in
  mysql) id='int AUTO_INCREMENT PRIMARY KEY' ;;
  *) id='serial PRIMARY KEY' ;;
esac
sql="
CREATE TABLE products (
  id $id, stock int NOT NULL, lock_version int NOT NULL DEFAULT 0,
  created_at timestamp(6) NULL, updated_at timestamp(6) NULL
);
CREATE TABLE orders (
  id $id, product_id int, buyer int,
  created_at timestamp(6) NULL DEFAULT CURRENT_TIMESTAMP(6), updated_at timestamp(6) NULL
);
CREATE TABLE bookings (id $id, room int, first_day int, last_day int, buyer int);
CREATE TABLE redemptions (id $id, code varchar(20), buyer int);
INSERT INTO products (stock) VALUES (${1:-1}), (5);
${2:-}"

if [ "$DB_CONNECTION" = mysql ]; then
  # MariaDB's client requires TLS by default since 11.4.
  MYSQL_PWD=$DB_PASSWORD exec mariadb --no-defaults --skip-ssl \
    -h "$DB_HOST" -P "$DB_PORT" -u "$DB_USERNAME" "$DB_DATABASE" -e "$sql"
fi
exec psql -Xq -v ON_ERROR_STOP=1 "$DATABASE_URL" -c "$sql"

#!/bin/sh
# Each buyer lists the same two tags, in another order.
[ "$BUYER" = 1 ] && rows="(DEFAULT, 'tea', 1), (DEFAULT, 'milk', 1)" || rows="(DEFAULT, 'milk', 1), (DEFAULT, 'tea', 1)"
exec mariadb -h "$DB_HOST" -u "$DB_USER" "$DB_NAME" -e "INSERT INTO tags VALUES $rows ON DUPLICATE KEY UPDATE uses = uses + 1"

#!/bin/sh
# apt-get install redis-tools curl; locklab check -- sh worker.sh
redis() { redis-cli --no-auth-warning -u "${REDIS_URL:?}" "$@"; }
release="if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end"
token=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
if [ "$(redis SET stock "$token" NX PX 2000)" = OK ]; then # replace with your own lock
  curl -s "$LOCKLAB/read" # stands for your work
  curl -s "$LOCKLAB/write"
  redis EVAL "$release" 1 stock "$token"
fi

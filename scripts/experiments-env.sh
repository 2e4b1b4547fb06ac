# shellcheck shell=bash disable=SC2034
# Sets up a bash shell for the commands in docs/experiments.md and docs/alerts.md. Source it from
# the repository root:
#
#   source scripts/experiments-env.sh           after `make run EMBED=all | tee locklab.txt`
#   source scripts/experiments-env.sh compose   after `docker compose up --build --wait`
#
# U is Locklab's URL, and R that of Redis. Without Compose, N lists the Redlock nodes, and E, Z, P
# and M are etcd, ZooKeeper, PostgreSQL and MySQL. Use them as `redis-cli -u "$R"`, `psql "$P"` and
# `mariadb "$M"`: the wrappers below keep passwords out of the process list.

export U=http://127.0.0.1:8080 BASE_URL=http://127.0.0.1:8080
export PATH="$PWD/target/release:$PWD/.venv/bin:$PATH"
R='' N='' E='' Z='' P='' M=''

# Without a URL, a client would connect to its default port, where an unrelated server may listen.
locklab_require_url() {
  [[ $1 == *://*@* ]] && return
  echo "No embedded server URL. Run 'make run EMBED=all | tee locklab.txt', then source" \
    "scripts/experiments-env.sh again." >&2
  return 1
}

locklab_password() {
  local login=${1%@*}
  echo "${login##*:}"
}

locklab_url() {
  sed -n "s/^  $1  *\([^ ]*\).*/\1/p" "$locklab_passwords"
}

psql() {
  locklab_require_url "$1" || return
  PGPASSWORD=$(locklab_password "$1") command psql "postgres://locklab@${1#*@}" "${@:2}"
}

mariadb() {
  locklab_require_url "$1" || return
  local host port database
  IFS=:/ read -r host port database <<<"${1#*@}"
  MYSQL_PWD=$(locklab_password "$1") \
    command mariadb -ulocklab "-h$host" "-P$port" "$database" "${@:2}"
}

if [[ ${1-} == compose ]]; then
  export K6_PROMETHEUS_RW_SERVER_URL=http://127.0.0.1:9090/api/v1/write
  R=redis://redis:6379
  redis-cli() { docker compose exec -T redis redis-cli "$@"; }
else
  redis-cli() {
    locklab_require_url "$2" || return
    REDISCLI_AUTH=$(locklab_password "$2") command redis-cli -u "redis://${2#*@}" "${@:3}"
  }
  # The log has no passwords, but names a private file that has them.
  locklab_passwords=$(sed -n 's/^  passwords //p' locklab.txt 2>/dev/null)
  if [[ -f $locklab_passwords ]]; then
    R=$(locklab_url redis) N=$(locklab_url redlock | tr , ' ') E=$(locklab_url etcd)
    Z=$(locklab_url zookeeper) P=$(locklab_url postgres) M=$(locklab_url mysql)
  fi
  locklab_require_url "$R"
fi

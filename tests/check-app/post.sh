#!/bin/sh
# post.sh PATH...: posts a buyer's login form to each path, in one session, until one is refused.
set -eu
for path; do
  shift
  set -- "$@" "$APP_URL$path"
done
exec curl -fsS --fail-early --cookie '' --data "name=buyer$BUYER&password=correct-horse" "$@"

#!/bin/sh
# Runs the real `php`. Its server applies no auto_prepend_file to a router script, so that is wrapped.
folder=${0%/*}
path=:$PATH:
while [ "${path#*:"$folder":}" != "$path" ]; do
  path=${path%%:"$folder":*}:${path#*:"$folder":}
done
path=${path#:}
PATH=${path%:}

state=options
previous=
for argument; do
  shift
  case $state:$previous:$argument in
    rest:* | *:-[Scdtz]:* | *:--server:* | *:--php-ini:* | *:--define:* | *:--docroot:*) ;;
    *:-S | *:--server) state=server ;;
    "$state:$previous":-*) ;;
    *)
      if [ "$state" = server ] && [ -f "$argument" ]; then
        export LOCKLAB_PHP_ROUTER="$argument"
        argument=${folder%/*}/router.php
      fi
      state=rest
      ;;
  esac
  previous=$argument
  set -- "$@" "$argument"
done
exec php "$@"

#!/bin/sh
# Views pages and makes a deposit, in one session. Usage: journey.sh broken|fixed
set -e
send() { curl -fsS --cookie cookies --cookie-jar cookies "$@"; }
send "$APP_URL/home" "$APP_URL/account"
send -X POST "$APP_URL/deposit/$1"
send "$APP_URL/account" "$APP_URL/home"

#!/bin/sh
# Sends a message, and then its delivery receipt.
set -eu
exec ../post.sh "/receipt/$(../post.sh /send | tr -d '"')"

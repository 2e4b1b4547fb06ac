#!/bin/sh
# mutate.sh FIELD...: sends a GraphQL mutation for each field.
set -eu
for field; do
  curl -fsS "$APP_URL/graphql" --data "{\"query\": \"mutation { $field }\"}"
done

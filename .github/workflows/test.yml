# What `make test` and the other checks say, on the Debian that they are written for.

name: test
on:
  push:
    branches: [main]
  pull_request:
  # By release.yml.
  workflow_call:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: rust:1.95-bookworm
      # Tests make networks and file systems of their own.
      options: --privileged
    steps:
      - uses: actions/checkout@v7
      # The image has the compiler alone.
      - run: rustup component add clippy rustfmt
      # For the programs that Debian lacks.
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: .ci/run

  # `make compose-check` does without the images that the compose file names. This job uses them.
  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: docker compose up --build --wait
      # Nodes of Redlock do not vote in the first seconds after their start.
      - name: wait until every strategy is available
        timeout-minutes: 5
        run: |
          until curl -fsS http://127.0.0.1:8080/strategies | jq -e 'all(.strategies[]; .available)'; do
            sleep 1
          done
      - name: buy under every strategy
        # With pipefail, so that the exit code of k6 counts.
        shell: bash
        run: |
          docker compose run --rm -T k6 run --quiet smoke-test.js | tee "$RUNNER_TEMP/smoke.txt"
          if grep 'was left out' "$RUNNER_TEMP/smoke.txt"; then exit 1; fi
      - if: failure()
        run: |
          docker compose ps --all
          docker compose logs --tail 50
      - run: docker compose down --volumes

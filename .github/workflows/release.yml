# A tag such as v0.2.0 publishes the image, the binaries, the wheels, the npm package and every crate, once all tests
# have passed. PyPI and npm must trust this workflow as a publisher. npm can do so only for a package that exists, so
# publish an earlier version, such as 0.0.1, by hand first.
#
# Trusted publishing cannot create a crate. A release with a new crate needs an API token as the secret
# CARGO_REGISTRY_TOKEN of the environment `release`. Afterwards, set up trusted publishing and delete the secret.

name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  # Fails before anything is public.
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    steps:
      - uses: actions/checkout@v7
      - run: scripts/publish-crates --check "$GITHUB_REF_NAME"
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
      - name: The npm package exists
        run: npm view locklab name

  image:
    needs: [test, check]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
      packages: write
    steps:
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - id: names
        uses: docker/metadata-action@v6
        with:
          images: ghcr.io/${{ github.repository }}
          tags: |
            type=semver,pattern={{version}}
            type=semver,pattern={{major}}.{{minor}}
      - uses: docker/build-push-action@v7
        with:
          platforms: linux/amd64,linux/arm64
          build-args: LOCKLAB_REVISION=${{ github.sha }}
          tags: ${{ steps.names.outputs.tags }}
          labels: ${{ steps.names.outputs.labels }}
          provenance: mode=max
          sbom: true
          push: true

  programs:
    needs: test
    strategy:
      matrix:
        include:
          - {machine: ubuntu-24.04, name: x86_64-linux}
          - {machine: ubuntu-24.04-arm, name: aarch64-linux}
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 60
    # The oldest glibc that the program is to run with is that of this image.
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v7
      - run: make install-build
      - run: cargo build --profile dist --locked --package locklab
      - run: tar -czf "locklab-$NAME.tar.gz" -C target/dist locklab -C "$PWD" LICENSE README.md
        env:
          NAME: ${{ matrix.name }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }}
          path: locklab-${{ matrix.name }}.tar.gz
          if-no-files-found: error

  wheels:
    needs: test
    strategy:
      matrix:
        include:
          - {machine: ubuntu-24.04, container: "rust:1.95-bookworm"}
          - {machine: ubuntu-24.04-arm, container: "rust:1.95-bookworm"}
          - {machine: macos-15}
          - {machine: macos-15-intel}
    runs-on: ${{ matrix.machine }}
    container: ${{ matrix.container }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - if: runner.os == 'macOS'
        run: brew install protobuf && rustup update stable
      - if: runner.os == 'Linux'
        run: make install-build
      - run: packaging/build-wheel dist
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.machine }}
          path: target/packages
          if-no-files-found: error

  publish-packages:
    needs: [check, wheels]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with: {node-version: 24}
      - uses: actions/download-artifact@v8
        with: {pattern: packages-*, merge-multiple: true, path: target/packages}
      - run: packaging/pack-npm && mkdir dist && mv target/packages/*.whl dist
      - uses: pypa/gh-action-pypi-publish@release/v1
        with: {skip-existing: true}
      - run: '[ -n "$(npm view "locklab@${GITHUB_REF_NAME#v}" version)" ] || npm publish ./target/packages/*.tgz'

  publish:
    needs: [check, image, programs, publish-packages]
    runs-on: ubuntu-24.04
    # New crates are rate-limited.
    timeout-minutes: 90
    environment: release
    env:
      HAS_API_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN != '' }}
    permissions:
      contents: write
      # For a token of crates.io that lasts as long as this job.
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: "*-linux"
          merge-multiple: true
          # Outside the checkout: `cargo publish` rejects untracked files.
          path: ${{ runner.temp }}/programs
      - id: login
        if: env.HAS_API_TOKEN == 'false'
        uses: rust-lang/crates-io-auth-action@v1
      - run: scripts/publish-crates
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN || steps.login.outputs.token }}
      # Last, because only this step cannot be repeated.
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file CHANGELOG.md "$RUNNER_TEMP"/programs/*
        env:
          GH_TOKEN: ${{ github.token }}

name: Test

on:
  # pages.yml calls this on each push to main, release.yml for each version tag.
  workflow_call:
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # The steps of `cargo xtask test`. A test of xtask checks that none is missing.
        include:
          - { name: lints, only: format clippy docs scripts }
          - { name: native, only: native }
          - { name: browser, only: setup page wasm browser }
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: Cache target/
        uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
      - name: Test
        env:
          ONLY: ${{ matrix.only }}
        run: for step in $ONLY; do cargo xtask test --only "$step"; done
      - name: Cargo.lock is up to date
        run: git diff --exit-code Cargo.lock
      - name: Keep the pictures of failed browser tests
        if: failure() && matrix.name == 'browser'
        uses: actions/upload-artifact@v7
        with:
          name: browser-tests
          path: target/e2e
          if-no-files-found: ignore

  trunk:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: taiki-e/install-action@v2
        with:
          tool: trunk@0.21.14
      - name: Plain trunk builds the page
        run: trunk build && test -s dist/release.json

  semver:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        release: [c8b4918, c1d44f2, cf92021, 136ced30, 4657587a, 5725c8a2, 1a4e93e2, a533a42d, 505f03a6, fbd719d5, dd8afb31, d2445f47, 493b2384, 7e7240b7]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/prepare
      - uses: taiki-e/install-action@v2
        with:
          # Each version reads only a few formats of rustdoc's JSON; Rust 1.95 writes v57. Update it with `rust-version`.
          tool: cargo-semver-checks@0.51.0
      - name: The libraries are compatible with the release
        run: .github/semver.sh ${{ matrix.release }}

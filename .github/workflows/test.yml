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
          tool: trunk@0.22.1
      - name: Plain trunk builds the page
        run: trunk build && test -s dist/release.json

# Checks whose result can change without a commit, and which therefore block no pull request.
name: Scheduled

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        target: [scenario, link, import]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: actions/cache@v6
        with:
          path: tests/fuzz/corpus
          key: corpus-${{ matrix.target }}-${{ github.run_id }}
          restore-keys: corpus-${{ matrix.target }}-
      - run: tests/fuzz/run.sh ${{ matrix.target }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: fuzz-${{ matrix.target }}
          path: tests/fuzz/artifacts

  fresh-seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: Swarm
        run: |
          from=$((GITHUB_RUN_NUMBER * 1000000))
          cargo run --locked --release -p ringside -- swarm --seeds "$from..$((from + 20000))" --out target/swarm
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: swarm
          path: target/swarm
      - name: Pictures of generated stories
        run: |
          from=$((GITHUB_RUN_NUMBER * 1000000))
          RINGSIDE_STORIES="$from..$((from + 5000))" cargo xtask test --only native pictures::generated_stories
          # The other tests take about 15 s of CPU for a seed, so more would not end within the job's timeout.
          RINGSIDE_STORIES="$from..$((from + 200))" cargo xtask test --only native pictures::
      - name: Checkers against their definitions
        run: |
          from=$((GITHUB_RUN_NUMBER * 1000000))
          RINGSIDE_STORIES="$from..$((from + 20000))" cargo xtask test --only native oracle::claims
      - name: Property tests
        run: cargo test --locked --lib -p ringside-core -p ringside-sim -- --include-ignored
        env:
          PROPTEST_RNG_SEED: ${{ github.run_id }}

  # test.yml uses the runner's full browser.
  headless-shell:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: Install the headless shell and its driver
        shell: bash
        run: |
          install() { npx --yes @puppeteer/browsers@2 install "$1@stable" --path "$RUNNER_TEMP" | cut -d ' ' -f 2-; }
          browser=$(install chrome-headless-shell)
          driver=$(install chromedriver)
          printf 'CHROME=%s\nCHROMEDRIVER=%s\n' "$browser" "$driver" >> "$GITHUB_ENV"
      - run: cargo xtask test
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: browser-tests
          path: target/e2e
          if-no-files-found: ignore

  # Checks embeds in the documentation tools, at the versions that tests/hosts/ pins. It notices changes in Ringside and in the tools'
  # unpinned dependencies, but not a new release of a tool.
  hosts:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: cargo xtask hosts

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: cargo test --locked

  dependencies:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny
      - run: cargo deny --locked check advisories licenses sources

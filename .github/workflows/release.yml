# Attaches the files of `cargo xtask package` to a GitHub release for each version tag. Publishes to no registry.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read

  package:
    # Not `ubuntu-latest`: linking against a newer glibc can raise the version that the binary needs.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: The tag matches the version
        run: grep --fixed-strings --line-regexp "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - uses: ./.github/actions/prepare
      - run: cargo xtask package
      - name: The binary needs no newer glibc than docs/guides/hosting.md states
        run: |
          needed=$(objdump -T target/release/ringside | grep -o 'GLIBC_[0-9.]*' | cut -d_ -f2 | sort -V | tail -n 1)
          echo "needs glibc $needed"
          test -n "$needed"
          dpkg --compare-versions "$needed" le 2.35
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: target/package
          if-no-files-found: error

  # The only job that may write. It runs no code of the project or its dependencies.
  release:
    needs: [test, package]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: package
      - name: Attach the files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" --clobber ringside-*
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes ringside-*
          fi

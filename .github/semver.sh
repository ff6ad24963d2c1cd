#!/usr/bin/env bash
# Checks the libraries of HEAD against those of a release: `.github/semver.sh 5725c8a2`. Needs cargo-semver-checks.
set -euo pipefail
release=${1:?name the commit of a release}
cd "$(git rev-parse --show-toplevel)"

# The exceptions below are written into manifests, so the check runs on a copy.
copy=$PWD/target/semver/head
rm -rf "$copy"
git clone --quiet --shared . "$copy"
export CARGO_TARGET_DIR=$PWD/target/semver/build
cd "$copy"

packages=()
for library in core sim scene report player gif; do
  git cat-file -e "$release:$library/Cargo.toml" 2>/dev/null || continue
  packages+=(--package "ringside-$library")
  # c1d44f2 has the breaks that CHANGELOG.md lists. Its own check refuses any further one.
  if [[ $release == c8b4918* ]]; then
    cat >>"$library/Cargo.toml" <<'TOML'

[package.metadata.cargo-semver-checks.lints]
constructible_struct_adds_field = "allow"
enum_no_repr_variant_discriminant_changed = "allow"
enum_variant_added = "allow"
inherent_method_const_removed = "allow"
TOML
  fi
done
cargo semver-checks --baseline-rev "$release" --release-type minor "${packages[@]}"

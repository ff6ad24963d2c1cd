#!/usr/bin/env bash
# Builds one fuzz target with cargo-fuzz's coverage flags, on stable Rust and without a sanitizer, and runs it.
set -euo pipefail
target=${1:?usage: tests/fuzz/run.sh scenario|link|import [LIBFUZZER_OPTION]...}
shift
cd "$(dirname "${BASH_SOURCE[0]}")"
export RUSTFLAGS="--cfg fuzzing -Cpasses=sancov-module"
for option in level=4 inline-8bit-counters pc-table trace-compares; do
  RUSTFLAGS+=" -Cllvm-args=-sanitizer-coverage-$option"
done
mkdir -p "corpus/$target" "artifacts/$target"
# With --target, build scripts are not instrumented.
exec cargo run --locked --release --target host-tuple --bin "$target" -- "corpus/$target" -artifact_prefix="artifacts/$target/" \
  -max_total_time=900 -timeout=60 -rss_limit_mb=2048 -print_final_stats=1 "$@"

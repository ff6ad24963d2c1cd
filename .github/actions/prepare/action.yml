name: Prepare
description: The compiler that Cargo.toml names, the Node.js of the npm package, and what earlier runs have downloaded or built.
runs:
  using: composite
  steps:
    - name: Rust
      shell: bash
      # A newer compiler has new warnings, and here warnings are errors.
      run: |
        version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
        rustup toolchain install "$version" --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown
        rustup default "$version"
    - name: Node.js
      uses: actions/setup-node@v6
      with:
        node-version-file: web/package/package.json
    - name: Cache
      uses: actions/cache@v6
      with:
        # The tools of the page, which xtask installs, and the sources of dependencies.
        path: |
          ~/.cache/ringside
          ~/.cargo/registry
        key: ${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('Cargo.lock', 'xtask/src/tools/**') }}
        restore-keys: ${{ runner.os }}-${{ runner.arch }}-

//! The wasm of the page and its JavaScript glue: Cargo, wasm-bindgen and, for a release, wasm-opt.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

use super::Profile;
use crate::failure::Failure;
use crate::folders;
use crate::release::hashed;
use crate::steps::run;
use crate::tools::{Toolbox, WASM, output};

/// The package of the page, and its program.
const PACKAGE: &str = "ringside-web";

/// The package of the GIF encoder. It has a wasm of its own, which only an export loads.
const ENCODER: &str = "ringside-gif";
/// The packages whose code is distributed with the site.
pub(super) const PACKAGES: [&str; 2] = [PACKAGE, ENCODER];

/// The variable with rustc's flags for wasm alone. `RUSTFLAGS` would also apply to programs for this machine.
const WASM_FLAGS: &str = "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS";

/// Options of LLVM that make the wasm compress better. It shrinks by a fourteenth, since equal source then gives equal
/// code: values are copied by one instruction, stack frames stay small, and nothing is moved to save a register's load.
/// The browser's own compiler does the latter.
const COMPRESSIBLE: [&str; 6] = [
    "--max-store-memcpy=1",
    "--inline-max-stacksize=32",
    "--disable-lsr",
    "--disable-machine-licm",
    "--disable-machine-cse",
    "--disable-block-placement",
];

/// Options of wasm-opt: the features that rustc uses, then the passes that give the smallest file after compression.
const WASM_OPT: [&str; 12] = [
    "-Oz",
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
    "--low-memory-unused",
    "--one-caller-inline-max-function-size=0",
    "--skip-pass=merge-similar-functions",
    "--skip-pass=local-cse",
    "--reorder-functions-by-name",
];

/// The compiled page. The names of its two files hold a hash, so a cache never mixes two releases.
#[derive(Debug)]
pub(super) struct Compiled {
    /// Where the files are.
    pub(super) folder: PathBuf,
    pub(super) glue: String,
    pub(super) wasm: String,
}

/// Compiles the page. If Cargo's output has not changed, the files of the last call are reused.
pub(super) fn compile(tools: &Toolbox, profile: Profile) -> Result<Compiled, Failure> {
    let program = cargo_build(tools, profile)?;
    let read = |file: &Path| fs::read(file).map_err(|error| Failure::at(file, &error));
    let bytes = [read(&program)?, read(&encoder(&program))?, WASM_OPT.concat().into_bytes()].concat();
    let name = format!("{PACKAGE}-{:016x}", hashed(&bytes));
    let folder = program.with_file_name("glue");
    let compiled = Compiled { glue: format!("{name}.js"), wasm: format!("{name}_bg.wasm"), folder };
    if !compiled.folder.join(&compiled.wasm).is_file() {
        bind(tools, profile, &program, &compiled)?;
    }
    Ok(compiled)
}

/// Returns the path of the program that Cargo has built.
fn cargo_build(tools: &Toolbox, profile: Profile) -> Result<PathBuf, Failure> {
    let mut cargo = tools.cargo(["build", "--locked", "--target", WASM]);
    cargo.args(PACKAGES.map(|package| format!("--package={package}")));
    let folder = match profile {
        Profile::Debug => {
            cargo.arg("--profile=serve");
            "serve"
        }
        Profile::Release => {
            // Where `RUSTFLAGS` is set, Cargo ignores the flags of a target.
            let variable = if env::var_os("RUSTFLAGS").is_some() { "RUSTFLAGS" } else { WASM_FLAGS };
            cargo.arg("--profile=page").env(variable, flags(tools));
            "page"
        }
    };
    run(cargo)?;
    Ok(tools.target()?.join(WASM).join(folder).join(PACKAGE).with_extension("wasm"))
}

/// Writes the files of `compiled`. The wasm gets its name last, so an interrupted call is repeated.
fn bind(tools: &Toolbox, profile: Profile, program: &Path, compiled: &Compiled) -> Result<(), Failure> {
    let folder = &compiled.folder;
    folders::empty(folder)?;
    generate(tools, profile, &encoder(program), &folder.join("export"), "encoder")?;
    let [glue, wasm] = generate(tools, profile, program, folder, PACKAGE)?;
    for (file, name) in [(glue, &compiled.glue), (wasm, &compiled.wasm)] {
        fs::rename(&file, folder.join(name)).map_err(|error| Failure::at(&file, &error))?;
    }
    Ok(())
}

fn encoder(program: &Path) -> PathBuf {
    program.with_file_name(ENCODER).with_extension("wasm")
}

/// Writes the glue and the wasm of a program into `folder`, and returns their paths.
fn generate(
    tools: &Toolbox,
    profile: Profile,
    program: &Path,
    folder: &Path,
    name: &str,
) -> Result<[PathBuf; 2], Failure> {
    let mut bindgen = tools.command("wasm-bindgen");
    if profile == Profile::Release {
        // wasm-opt orders the functions by name, and mangled names bring similar code closer together.
        bindgen.arg("--no-demangle");
    }
    run(bindgen
        .args(["--target=web", "--no-typescript", "--out-name", name, "--out-dir"])
        .arg(folder)
        .arg(program))?;
    let [glue, wasm] = [".js", "_bg.wasm"].map(|end| folder.join(format!("{name}{end}")));
    if profile == Profile::Release {
        run(tools.wasm_opt().arg(&wasm).args(WASM_OPT).arg("--output").arg(&wasm))?;
        super::scripts::strip(&glue)?;
    }
    Ok([glue, wasm])
}

/// The flags of rustc, with some that keep this machine's folders out of the page. Panics name their source file, so a
/// hosted page would otherwise reveal where it was built.
fn flags(tools: &Toolbox) -> OsString {
    let mut flags = env::var_os("RUSTFLAGS").unwrap_or_default();
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| env::home_dir().map(|home| home.join(".cargo")));
    let places =
        [home.map(|home| (home.join("registry").join("src"), "registry")), Some((tools.root().into(), "."))];
    for (folder, short) in places.into_iter().flatten() {
        // `RUSTFLAGS` has no quoting, so a folder with a space in its name cannot be replaced.
        if !folder.to_string_lossy().contains(char::is_whitespace) {
            flags.push(" --remap-path-prefix=");
            flags.push(folder);
            flags.push(format!("={short}"));
        }
    }
    // A later LLVM may drop any of these options. Without one the page is larger, and works the same.
    let known = output("rustc", &["-Cllvm-args=--help-hidden"]).unwrap_or_default();
    for option in COMPRESSIBLE {
        if known.split([' ', '=']).any(|word| option.split('=').next() == Some(word)) {
            flags.push(format!(" -Cllvm-args={option}"));
        } else {
            println!("this rustc does not know {option}: the page will be larger");
        }
    }
    flags
}

//! Python, with which the tests install and run Sphinx and MkDocs.

use super::{apt, output};
use crate::failure::Failure;

/// Sphinx 9 needs Python 3.11. Debian ships `ensurepip`, without which `venv` fails, in a package of its own.
const CHECK: &str = "import sys, venv, ensurepip; sys.exit(sys.version_info < (3, 11))";

/// Makes sure that `python3`, or else `python`, is recent enough and can create a virtual environment.
///
/// # Errors
/// When it is not, and cannot be installed.
pub(crate) fn ready() -> Result<(), Failure> {
    let works = || ["python3", "python"].iter().any(|name| output(name, &["-c", CHECK]).is_some());
    if works() || apt::install(&["python3", "python3-venv"]) && works() {
        return Ok(());
    }
    Err(Failure::missing(
        "python3 or python (3.11 or later, with venv)",
        "runs the documentation tools that embed the player",
        "apt-get install python3 python3-venv, or from https://www.python.org",
    ))
}

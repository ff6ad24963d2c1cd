//! Prebuilt tools, verified against the SHA-256 checksum that their release publishes.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use sha2::{Digest, Sha256};

use crate::failure::Failure;
use crate::steps::run;

/// A gzipped release archive with the programs in one folder, and its checksum beside it.
#[derive(Debug)]
pub(super) struct Archive {
    pub(super) url: String,
}

impl Archive {
    /// Downloads, verifies and unpacks the archive into `bin`.
    pub(super) fn install(&self, bin: &Path) -> Result<(), Failure> {
        fs::create_dir_all(bin).map_err(|error| Failure::at(bin, &error))?;
        let (archive, checksum) = (bin.join("archive"), bin.join("checksum"));
        let published = download(&format!("{}.sha256sum", self.url), &checksum)?;
        verify(&download(&self.url, &archive)?, &String::from_utf8_lossy(&published))?;
        run(Command::new("tar").current_dir(bin).args(["-xzf", "archive", "--strip-components=1"]))?;
        fs::remove_file(&archive).map_err(|error| Failure::at(&archive, &error))
    }
}

/// The connection times out quickly, since a build from source follows if the host is unreachable.
fn download(url: &str, file: &Path) -> Result<Vec<u8>, Failure> {
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--location", "--silent", "--show-error", "--proto", "=https"]);
    curl.args(["--connect-timeout", "5", "--max-time", "300", "--output"]);
    run(curl.arg(file).arg(url).stdin(Stdio::null()))?;
    fs::read(file).map_err(|error| Failure::at(file, &error))
}

/// `published` is a checksum, with or without a file name.
fn verify(archive: &[u8], published: &str) -> Result<(), Failure> {
    let actual: String = Sha256::digest(archive).iter().map(|byte| format!("{byte:02x}")).collect();
    if published.split_whitespace().any(|word| word.eq_ignore_ascii_case(&actual)) {
        return Ok(());
    }
    Err(Failure::failed(format!("its SHA-256 checksum is {actual}, but {:?} is published", published.trim())))
}

#[cfg(test)]
mod tests {
    use super::verify;

    const ABC: &str = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    #[test]
    fn only_an_archive_with_the_published_checksum_is_accepted() {
        assert_eq!(verify(b"abc", &format!("{ABC}  tool.tar.gz\n")), Ok(()));
        assert_eq!(verify(b"abc", &format!("{}\r\n", ABC.to_uppercase())), Ok(()));
        assert!(verify(b"abd", ABC).is_err());
        assert!(verify(b"abc", "").is_err());
    }
}

//! Screenshots, from the browser's answer to a file.

use std::fs;
use std::path::Path;

use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::Value;

/// Writes a base64 string, as the browser gives a picture, to a file.
pub(super) fn save_picture(file: &Path, data: &Value) -> std::io::Result<()> {
    let data = data.as_str().ok_or_else(|| std::io::Error::other("the browser gave no picture"))?;
    fs::create_dir_all(file.parent().unwrap_or(Path::new(".")))?;
    fs::write(file, BASE64_STANDARD.decode(data).map_err(|error| std::io::Error::other(error.to_string()))?)
}

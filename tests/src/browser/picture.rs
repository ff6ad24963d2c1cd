//! Screenshots, from the browser's answer to a file.

use std::fs;
use std::path::Path;

use serde_json::Value;

/// Writes a base64 string, as the browser gives a picture, to a file.
pub(super) fn save_picture(file: &Path, data: &Value) -> std::io::Result<()> {
    let data = data.as_str().ok_or_else(|| std::io::Error::other("the browser gave no picture"))?;
    fs::create_dir_all(file.parent().unwrap_or(Path::new(".")))?;
    fs::write(file, from_base64(data))
}

/// The bytes of a base64 text. Characters outside its alphabet, padding included, are skipped.
fn from_base64(text: &str) -> Vec<u8> {
    const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let mut bytes = Vec::with_capacity(text.len() * 3 / 4);
    let (mut bits, mut held) = (0_u32, 0);
    for six in text.bytes().filter_map(|byte| ALPHABET.iter().position(|&known| known == byte)) {
        bits = (bits << 6) | u32::try_from(six).expect("below 64");
        held += 6;
        if held >= 8 {
            held -= 8;
            bytes.push(u8::try_from(bits >> held).expect("eight bits are left"));
            bits &= (1 << held) - 1;
        }
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::from_base64;

    #[test]
    fn base64_of_every_length() {
        for (text, bytes) in
            [("", ""), ("Zg==", "f"), ("Zm8=", "fo"), ("Zm9v", "foo"), ("Zm9vYmFy", "foobar")]
        {
            assert_eq!(from_base64(text), bytes.as_bytes(), "{text}");
        }
    }
}

//! Base64url without padding (RFC 4648, §5), for bytes in links. Only one text is accepted for the same bytes.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};

pub(super) fn encode(bytes: &[u8]) -> String {
    BASE64.encode(bytes)
}

/// Decodes base64url. The error is the position, counted from 1, of the first invalid character, or that of the last character if
/// the text does not end on a whole byte with its unused bits zero.
pub(super) fn decode(text: &str) -> Result<Vec<u8>, usize> {
    // The crate's errors count bytes, and need not name the first invalid one.
    BASE64.decode(text).map_err(|_| {
        let invalid = text.chars().position(|letter| !base64::alphabet::URL_SAFE.as_str().contains(letter));
        invalid.map_or(text.len(), |at| at + 1)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn the_examples_of_the_standard() {
        for (bytes, text) in [
            ("", ""),
            ("f", "Zg"),
            ("fo", "Zm8"),
            ("foo", "Zm9v"),
            ("foob", "Zm9vYg"),
            ("fooba", "Zm9vYmE"),
            ("foobar", "Zm9vYmFy"),
        ] {
            assert_eq!(encode(bytes.as_bytes()), text);
            assert_eq!(decode(text), Ok(bytes.as_bytes().to_vec()));
        }
        assert_eq!(encode(&[0xff, 0xef, 0xbe]), "_---", "not + and /");
    }

    #[test]
    fn what_is_no_encoding_is_refused_where_it_is_wrong() {
        assert_eq!(decode("Zg=="), Err(3));
        assert_eq!(decode("Z"), Err(1));
        assert_eq!(decode("Zh"), Err(2), "bits are left over");
        assert_eq!(decode("Zm 9v"), Err(3));
        assert_eq!(decode("Z!9v?"), Err(2), "the first of two");
        assert_eq!(decode("Zmü"), Err(3));
    }

    proptest! {
        #[test]
        fn any_bytes_come_back(bytes in proptest::collection::vec(any::<u8>(), 0..100)) {
            prop_assert_eq!(decode(&encode(&bytes)), Ok(bytes));
        }

        #[test]
        fn no_two_texts_are_the_same_bytes(text in "[A-Za-z0-9_-]{0,20}") {
            if let Ok(bytes) = decode(&text) {
                prop_assert_eq!(encode(&bytes), text);
            }
        }
    }
}

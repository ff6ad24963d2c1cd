//! Glyph widths of DejaVu Sans, the font of PNG figures. The usual browser fonts are narrower, so texts that do not overlap
//! in DejaVu Sans do not overlap in a browser either.

use crate::narration::text::cells;

/// The width of a monospaced letter, as a share of the font size.
pub(crate) const MONO: f64 = 0.602;

/// The widths of the printable ASCII characters, starting at the space, in hundredths of the font size.
const REGULAR: [u8; 95] = [
    32, 40, 46, 84, 64, 95, 78, 27, 39, 39, 50, 84, 32, 36, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64,
    34, 34, 84, 84, 84, 53, 100, 68, 69, 70, 77, 63, 58, 77, 75, 29, 29, 66, 56, 86, 75, 79, 60, 79, 69, 63,
    61, 73, 68, 99, 69, 61, 69, 39, 34, 39, 84, 50, 50, 61, 63, 55, 63, 62, 35, 63, 63, 28, 28, 58, 28, 97,
    63, 61, 63, 63, 41, 52, 39, 63, 59, 82, 59, 59, 52, 64, 34, 64, 84,
];
const BOLD: [u8; 95] = [
    35, 46, 52, 84, 70, 100, 87, 31, 46, 46, 52, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70, 70, 70, 70,
    40, 40, 84, 84, 84, 58, 100, 77, 76, 73, 83, 68, 68, 82, 84, 37, 37, 77, 64, 100, 84, 85, 73, 85, 77, 72,
    68, 81, 77, 110, 77, 72, 73, 46, 37, 46, 84, 50, 50, 67, 72, 59, 72, 68, 44, 72, 71, 34, 34, 67, 34, 104,
    71, 69, 72, 72, 49, 60, 48, 71, 65, 92, 65, 65, 58, 71, 37, 71, 84,
];

/// The width of a proportional text, as a multiple of the font size.
pub(super) fn width(text: &str, bold: bool) -> f64 {
    let (table, other) = if bold { (&BOLD, 71) } else { (&REGULAR, 63) };
    let hundredths = |letter: char| match letter {
        ' '..='~' => usize::from(table[letter as usize - 32]),
        '\u{a0}' | '\u{202f}' => usize::from(table[0]),
        '’' | '′' | '·' => 35,
        '✕' | '✓' | '→' | '−' | '×' => 84,
        // This variation selector turns the symbol before it into an emoji, which is twice as wide.
        '\u{fe0f}' => other,
        // East Asian letters are square.
        '…' | '\u{2e80}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}' => 100,
        _ => other * cells(letter.encode_utf8(&mut [0; 4])),
    };
    text.chars().map(hundredths).sum::<usize>() as f64 / 100.0
}

//! Turns the frames of an animation into a GIF that loops. The `gif` crate writes the format; this one chooses each frame's
//! rectangle and colours.
//!
//! The command line rasterises the frames with resvg, and the page with a canvas. The page loads this crate as a second wasm, and only
//! for a GIF.

use gif::{DisposalMethod, EncodingError, Frame, Repeat};
use std::{fmt, io};

/// Red, green, blue and alpha.
type Pixel = [u8; 4];

/// The index of a pixel that keeps the colour of the frame before.
const UNCHANGED: u8 = 0;
/// The least difference between two colours of a palette, in any channel. Finer shades of an edge are invisible, and
/// compress badly.
const TOLERANCE: u8 = 8;

/// A GIF that is being written to memory.
pub struct Encoder {
    file: gif::Encoder<Vec<u8>>,
    width: usize,
    /// The last image. It is transparent at first, so that every pixel of the first frame differs.
    shown: Vec<Pixel>,
    /// The last frame. An identical image extends its duration.
    pending: Option<Frame<'static>>,
}

impl Encoder {
    /// Begins a GIF of this size in pixels.
    ///
    /// # Errors
    /// There is not enough memory.
    pub fn new(width: u16, height: u16) -> Result<Self, EncodingError> {
        let mut file = gif::Encoder::new(Vec::new(), width, height, &[])?;
        file.set_repeat(Repeat::Infinite)?;
        let (width, height) = (usize::from(width), usize::from(height));
        Ok(Self { file, width, shown: vec![[0; 4]; width * height], pending: None })
    }

    /// Adds an opaque image, row by row. The duration is rounded down to tens of milliseconds.
    ///
    /// # Errors
    /// The image is not of the GIF's size.
    pub fn add(&mut self, rgba: &[u8], duration_ms: u32) -> Result<(), EncodingError> {
        if rgba.is_empty() || rgba.len() != self.shown.len() * 4 {
            return Err(io::Error::other("an image is not of the size of its GIF").into());
        }
        let (image, _) = rgba.as_chunks();
        if let Some(frame) = self.changes(image) {
            self.flush()?;
            self.pending = Some(frame);
            self.shown.copy_from_slice(image);
        }
        if let Some(frame) = &mut self.pending {
            frame.delay = frame.delay.saturating_add(u16::try_from(duration_ms / 10).unwrap_or(u16::MAX));
        }
        Ok(())
    }

    /// The file.
    ///
    /// # Errors
    /// There is not enough memory.
    pub fn finish(mut self) -> Result<Vec<u8>, EncodingError> {
        self.flush()?;
        self.file.into_inner()
    }

    fn flush(&mut self) -> Result<(), EncodingError> {
        self.pending.take().map_or(Ok(()), |frame| self.file.write_frame(&frame))
    }

    /// The smallest rectangle around the pixels that have changed.
    fn changes(&self, image: &[Pixel]) -> Option<Frame<'static>> {
        let mut changed = Vec::new();
        let rows = image.chunks(self.width).zip(self.shown.chunks(self.width)).enumerate();
        for (y, (row, before)) in rows.filter(|(_, (row, before))| row != before) {
            changed.extend((0..self.width).filter(|x| row[*x] != before[*x]).map(|x| (x, y, row[x])));
        }
        let (top, bottom) = (changed.first()?.1, changed.last()?.1);
        let columns = || changed.iter().map(|(x, ..)| *x);
        let (left, right) = (columns().min()?, columns().max()?);
        let (width, height) = (right - left + 1, bottom - top + 1);
        let palette = Palette::of(changed.iter().map(|(.., pixel)| *pixel));
        let mut buffer = vec![UNCHANGED; width * height];
        for (x, y, pixel) in changed {
            buffer[(y - top) * width + x - left] = palette.index(pixel);
        }
        Some(Frame {
            left: left as u16,
            top: top as u16,
            width: width as u16,
            height: height as u16,
            dispose: DisposalMethod::Keep,
            transparent: Some(UNCHANGED),
            palette: Some([&[0; 3], palette.chosen.as_flattened()].concat()),
            buffer: buffer.into(),
            ..Frame::default()
        })
    }
}

impl fmt::Debug for Encoder {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Encoder").field("width", &self.width).finish_non_exhaustive()
    }
}

/// The colours of a frame. Frequent ones are chosen first and stay exact: a quantiser for photographs would shift the colour
/// of flat areas from frame to frame. It uses sorted lists of one type, since maps would make the wasm larger.
struct Palette {
    /// The entries after [`UNCHANGED`].
    chosen: Vec<[u8; 3]>,
    /// Each colour of the frame, in ascending order, and the index of its entry.
    colours: Vec<u64>,
    indices: Vec<u8>,
}

impl Palette {
    fn of(pixels: impl Iterator<Item = Pixel>) -> Self {
        let mut colours: Vec<u64> = pixels.map(|pixel| u32::from_le_bytes(pixel).into()).collect();
        colours.sort_unstable();
        // The count of each colour is in the upper half, and its place among the colours in the lower one.
        let counted =
            colours.chunk_by(u64::eq).zip(0..).map(|(same, place)| (same.len() as u64) << 32 | place);
        let mut by_count: Vec<u64> = counted.collect();
        by_count.sort_unstable();
        colours.dedup();
        let mut palette = Self { chosen: Vec::new(), indices: vec![UNCHANGED; colours.len()], colours };
        let mut tolerance = TOLERANCE;
        while !by_count.iter().rev().all(|counted| palette.assign(*counted as u32 as usize, tolerance)) {
            palette.chosen.clear();
            tolerance += tolerance / 2;
        }
        palette
    }

    /// Gives the colour at this place an entry that is near enough, or else a new one. Returns false if none is left.
    fn assign(&mut self, place: usize, tolerance: u8) -> bool {
        let [red, green, blue, ..] = self.colours[place].to_le_bytes();
        let distance = |[r, g, b]: [u8; 3]| r.abs_diff(red).max(g.abs_diff(green)).max(b.abs_diff(blue));
        let nearest = self.chosen.iter().zip(1..).map(|(other, index)| (distance(*other), index)).min();
        let index = if let Some((_, index)) = nearest.filter(|(distance, _)| *distance < tolerance) {
            index
        } else {
            self.chosen.push([red, green, blue]);
            self.chosen.len()
        };
        self.indices[place] = index as u8;
        index <= u8::MAX.into()
    }

    fn index(&self, pixel: Pixel) -> u8 {
        self.indices[self.colours.partition_point(|colour| *colour < u32::from_le_bytes(pixel).into())]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decoded(encoder: Encoder) -> Vec<Frame<'static>> {
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let file = encoder.finish().unwrap();
        options.read_info(&file[..]).unwrap().into_iter().map(Result::unwrap).collect()
    }

    #[test]
    fn equal_images_are_one_frame_and_a_change_is_its_rectangle() {
        let (white, red) = ([255; 4], [200, 0, 0, 255]);
        let (mut encoder, mut image) = (Encoder::new(4, 3).unwrap(), [white; 12]);
        encoder.add(image.as_flattened(), 50).unwrap();
        encoder.add(image.as_flattened(), 100).unwrap();
        (image[5], image[7]) = (red, red);
        encoder.add(image.as_flattened(), 70).unwrap();
        assert!(encoder.add(&white, 10).is_err());
        let frames = decoded(encoder);
        let places: Vec<_> =
            frames.iter().map(|at| [at.left, at.top, at.width, at.height, at.delay]).collect();
        assert_eq!(places, [[0, 0, 4, 3, 15], [1, 1, 3, 1, 7]]);
        assert_eq!(*frames[1].buffer, [red, [0; 4], red].concat());
    }

    #[test]
    fn among_too_many_colours_a_flat_area_stays_exact_and_the_others_near() {
        let ground = [250, 249, 246, 255];
        let shades = (0..=255).flat_map(|red| [0, 60, 120, 180].map(|green| [red, green, red % 4 * 60, 255]));
        let image: Vec<Pixel> = shades.chain([ground; 1024]).collect();
        let mut encoder = Encoder::new(64, 32).unwrap();
        encoder.add(image.as_flattened(), 50).unwrap();
        let frame = decoded(encoder).remove(0);
        assert!(frame.buffer.ends_with(&ground));
        let error =
            frame.buffer.iter().zip(image.as_flattened()).map(|(one, other)| one.abs_diff(*other)).max();
        assert!(error < Some(27), "{error:?}");
    }
}

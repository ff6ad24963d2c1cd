//! The story as an animated GIF.

use super::png::{Density, Painter};
use crate::failure::Failure;
use crate::progress;
use ringside_core::Span;
use ringside_gif::Encoder;
use ringside_player::Animation;
use ringside_scene::figure::Request;
use ringside_sim::ScenarioFile;

/// The whole file. It is small, so nothing is written until it is complete.
pub(super) fn encode(request: &Request, scenario: &ScenarioFile) -> Result<Vec<u8>, Failure> {
    let animation = Animation::new(request, scenario).map_err(Failure::usage)?;
    if let Some(warning) = request.past_the_end(scenario) {
        eprintln!("warning: {warning}");
    }
    let (size, length) = (animation.size(), Span::from_millis(animation.duration_ms().into()));
    let failure = |cause| Failure::usage(format!("the GIF cannot be encoded: {cause}"));
    let mut encoder = Encoder::new(size.width as u16, size.height as u16).map_err(failure)?;
    let (mut painter, bar) =
        (Painter::new(&scenario.look().lang), progress::bar(animation.duration_ms().into()));
    for frame in animation {
        let image = painter.paint(&frame.svg, Density::Single)?;
        encoder.add(image.data(), frame.duration_ms).map_err(failure)?;
        bar.set_position(frame.until_ms.into());
    }
    drop(bar);
    painter.finish();
    eprintln!("The GIF plays for {length}.");
    encoder.finish().map_err(failure)
}

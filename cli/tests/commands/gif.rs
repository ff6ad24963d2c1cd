//! `ringside render --out x.gif`.

use super::piped;
use resvg::tiny_skia::Pixmap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;

/// Its speed leaves few frames to draw.
const STORY: &str = "#:player speed=40 bare theme=dark view=ring\nringside = 1\n\
                     [[step]]\nput = { key = \"cart\", value = \"milk\" }\n";

fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("gif-{name}"));
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("it is ours");
    }
    fs::create_dir(&folder).expect("it is writable");
    folder
}

fn render(story: &str, out: &Path, options: &[&str]) -> Output {
    piped(
        &[&["render", "-", "--out", out.to_str().expect("it is UTF-8")], options].concat(),
        story.as_bytes(),
    )
}

#[test]
fn the_last_frame_is_the_still_of_the_end() {
    let folder = folder("still");
    let (animation, still) = (folder.join("a.gif"), folder.join("a.png"));
    assert!(render(STORY, &animation, &["--size=480x300"]).status.success());
    assert!(render(STORY, &still, &["--size=480x300", "--at=end"]).status.success());
    let still = Pixmap::load_png(still).expect("it is a PNG");
    let error = |image: &[u8]| image.iter().zip(still.data()).map(|(one, other)| one.abs_diff(*other)).max();

    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let mut decoder = options.read_info(fs::File::open(animation).expect("a file")).expect("it is a GIF");
    assert_eq!((decoder.width(), decoder.height(), decoder.repeat()), (480, 300, gif::Repeat::Infinite));
    let (mut screen, mut frames) = (vec![0; 480 * 300 * 4], Vec::new());
    while let Some(frame) = decoder.read_next_frame().expect("a frame") {
        let [left, top, width] = [frame.left, frame.top, frame.width].map(usize::from);
        for (at, pixel) in frame.buffer.chunks(4).enumerate().filter(|(_, pixel)| pixel[3] > 0) {
            screen[((top + at / width) * 480 + left + at % width) * 4..][..4].copy_from_slice(pixel);
        }
        frames.push((error(&screen), frame.delay));
    }
    let ((first, _), (last, rest)) = (frames[0], frames[frames.len() - 1]);
    assert!(first > Some(100) && last < Some(20) && rest >= 300, "{frames:?}");
    assert_eq!(screen[..4], still.data()[..4], "the background is exact");
}

#[test]
fn a_refusal_says_why_and_leaves_the_folder_as_it_was() {
    let folder = folder("refused");
    let (out, slow) =
        (folder.join("a.gif"), format!("#:player speed=0.05\n{}", &STORY[STORY.find('\n').unwrap()..]));
    let slow = slow + &"[[step]]\nget = { key = \"cart\" }\n".repeat(5);
    fs::write(&out, "earlier").unwrap();
    for (output, why) in [
        (render(&slow, &out, &[]), "too long for a GIF: the limit is 120 seconds"),
        (render(STORY, &out, &["--size=4000x450"]), "the limit is 2000 pixels"),
        (super::ringside(&["render", "stale-read", "--out", "a.html"]), "ringside-player render"),
    ] {
        let told = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && told.contains(why), "{told}");
    }
    assert_eq!(fs::read_to_string(out).unwrap(), "earlier");
    assert_eq!(fs::read_dir(folder).unwrap().count(), 1);
}

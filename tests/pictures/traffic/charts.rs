//! The part of a run that the curves of the Charts view cover.

use super::rows::story;
use crate::pictures::outcomes::drawn;

#[test]
fn the_curves_name_their_settings_and_the_axis_marks_their_part() {
    for width in ["360", "760"] {
        let whole = drawn("view=charts", &story(0, ""), width);
        assert!(
            whole.contains("N 3 · R 2 · W 2") && !whole.contains("since") && !whole.contains("curves"),
            "{whole}"
        );
        assert_eq!(whole.matches("median").count(), 2, "once for the puts and once for the gets: {whole}");
        let part = drawn("view=charts", &story(0, "{ at = '7s', set = { w = 3 } }"), width);
        assert!(part.contains("N 3 · R 2 · W 3, since 7 s") && part.contains("curves"), "{part}");
    }
    let compared = drawn("view=charts versus=r=3", &story(0, ""), "960");
    assert_eq!(compared.matches("N 3 · R").count(), 2, "once for each side: {compared}");
}

#[test]
fn compared_curves_cover_the_same_requests_although_only_one_side_changes_its_settings() {
    let texts = drawn("view=charts versus=w=3", &story(0, "{ at = '7s', set = { w = 3 } }"), "960");
    let left_out: Vec<&str> =
        texts.split("leaves out ").skip(1).filter_map(|it| it.split(' ').next()).collect();
    assert!(left_out.len() == 4 && left_out[..2] == left_out[2..], "{texts}");
    assert_eq!(texts.matches("since 7 s").count(), 2, "{texts}");
}

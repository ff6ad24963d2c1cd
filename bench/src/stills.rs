//! Stills: what they save the reader of an author's page, and what they cost its build.

use crate::load::{SLOW_LINE, compressed, throttled};
use crate::table::{Table, quantile, worst};
use ringside_tests::browser::Site;
use ringside_tests::handbook::{Handbook, block, fences, page};
use std::collections::BTreeSet;
use std::fs;
use std::time::Instant;

const VISITS: usize = 3;

/// Notes when the first figure is there, and how far any figure has moved or grown since it was shown.
const HOOK: &str = "<script>
const shown = new Map(), bottom = (player) => player.offsetTop + player.offsetHeight;
document.addEventListener('ready', ({ target }) => {
    shown.set(target, bottom(target));
    if (target === document.querySelector('ringside-player')) window.figureAt ??= performance.now();
}, true);
const shift = () => Math.max(...Array.from(shown, ([player, before]) => Math.abs(bottom(player) - before)));
</script>";

/// Scrolls past every figure, slowly enough for anything that would load by itself.
const READ: &str = "(async () => {
    for (const player of document.querySelectorAll('ringside-player')) {
        player.scrollIntoView();
        await new Promise((go) => setTimeout(go, 300));
    }
})().then(arguments[0])";

/// Makes Node.js print its peak resident memory, in KiB.
const PEAK: &str =
    "data:text/javascript,process.on('exit',()=>console.error(process.resourceUsage().maxRSS))";

struct Visit {
    first_figure_ms: f64,
    kilobytes: f64,
    shifted_pixels: f64,
}

pub(crate) fn measure(table: &mut Table) {
    let book = Handbook::new("bench");
    let body: String =
        fences().iter().map(|fence| format!("<p>The next figure:</p>{}", block(fence))).collect();
    book.write("index.html", &page(HOOK, &format!("<main style='width: 688px'>{body}</main>")));
    let [without, with] = [&[][..], &["--stills", "index.html"]].map(|options| {
        book.copy(&[], options);
        visits(&book)
    });
    let [slow, quick] =
        [&without, &with].map(|visits| quantile(&visits.each_ref().map(|visit| visit.first_figure_ms), 0.5));
    table.add("nine fences on a slow line: first figure, median", slow, None);
    table.add("the same with stills", quick, Some((slow / 4.0).round()));
    table.add_in("kB", "fetched by reading that page", without[0].kilobytes, None);
    table.add_in("kB", "the same with stills", with[0].kilobytes, Some(150.0));
    table.add_in(
        "px",
        "greatest shift of a still, until all are live",
        worst(with.map(|it| it.shifted_pixels)),
        Some(0.0),
    );

    for count in [10, 100] {
        let fence = |(number, fence)| format!("```ringside\n# {number} of {count}\n{fence}\n```\n");
        book.write(
            "many.md",
            &fences().into_iter().cycle().take(count).enumerate().map(fence).collect::<String>(),
        );
        let begun = Instant::now();
        let output = book.copy(&["--import", PEAK], &["--stills", "many.md"]);
        let what = format!("`copy --stills`, {count} fences");
        table.add_in("s", what, begun.elapsed().as_secs_f64(), (count == 100).then_some(120.0));
        let peak: f64 = String::from_utf8_lossy(&output.stderr).trim().parse().expect("it is a number");
        table.add_in("MiB", "its peak memory", peak / 1024.0, Some(512.0));
    }
}

fn visits(book: &Handbook) -> [Visit; VISITS] {
    let folder = compressed(book.folder());
    let visits = std::array::from_fn(|_| {
        let (site, page) = (Site::start(&folder, &[]), throttled(SLOW_LINE));
        page.open_raw(&site.url(""));
        page.wait_until("all figures are there", &format!("shown.size === {}", fences().len()));
        page.execute_async(READ, &[]);
        let ours: BTreeSet<String> =
            site.asked().into_iter().filter(|path| path.starts_with("ringside/")).collect();
        let size = |path| fs::metadata(folder.join(format!("{path}.gz"))).expect("it was sent").len();
        page.execute_async(
            "Promise.all([...shown.keys()].map((player) => player.state())).then(arguments[0])",
            &[],
        );
        page.next_frame();
        let number =
            |what: &str| page.execute(&format!("return {what}"), &[]).as_f64().expect("it is a number");
        Visit {
            first_figure_ms: number("figureAt"),
            kilobytes: ours.iter().map(size).sum::<u64>() as f64 / 1000.0,
            shifted_pixels: number("shift()"),
        }
    });
    fs::remove_dir_all(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    visits
}

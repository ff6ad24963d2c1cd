//! The built-in scenarios.

/// Pairs each scenario name with the text of its file. The build script provides the folder; `in` names a subfolder of it.
macro_rules! scenarios {
    ($($name:literal $(in $folder:literal)?,)*) => {
        &[$(($name, include_str!(concat!(env!("RINGSIDE_SCENARIOS"), "/", $($folder, "/",)? $name, ".toml")))),*]
    };
}

/// The name of the scenario on which the page opens.
pub const PLAYGROUND: &str = "five-nodes";

/// The name and the file of each built-in scenario. Similar files are neighbours, so that the wasm compresses better.
const BUILT_IN: &[(&str, &str)] = scenarios![
    "scaling-out",
    "hash-ring",
    "load-balance",
    "write-path",
    "quorum-overlap",
    "latency",
    "read-path",
    "sloppy-quorum",
    "cap",
    "vector-clocks",
    "merkle-repair",
    "gossip-spreads",
    "gossip" in "superseded",
    "two-replicas",
    "compare-and-set",
    "cart-item-returns",
    "one-way-links",
    "sibling-explosion",
    "vector-truncation",
    "pending-replica",
    "latency-and-staleness",
    "five-nodes",
    "design-cart",
    "design-account",
    "design-catalogue",
    "design-partition",
    "consistent-hashing" in "superseded",
    "virtual-nodes" in "superseded",
    "one-put-three-copies" in "superseded",
    "stale-read" in "superseded",
    "overlap" in "superseded",
    "not-linearizable",
    "not-linearizable-blocking",
    "unknown",
    "unknown-refused",
    "read-repair" in "superseded",
    "hinted-handoff" in "superseded",
    "a-replica-is-down",
    "both-sides-say-ok",
    "both-sides-say-ok-strict",
    "siblings" in "superseded",
    "late-clock",
    "late-clock-dotted",
    "anti-entropy" in "superseded",
    "deleted-data-comes-back",
    "deleted-data-stays-away",
    "who-says-it-is-down" in "superseded",
    "a-node-joins" in "superseded",
    "stale-tombstone",
    "stale-tombstone-harmless",
    "siblings-explode" in "superseded",
    "siblings-explode-dotted",
    "truncated-clock-zombie" in "superseded",
    "truncated-clock-loss",
    "same-sum" in "superseded",
    "near-or-everywhere",
    "one-site-is-gone",
    "puzzle-lost-bread",
    "puzzle-vanished-eggs",
    "where-a-key-lives" in "superseded",
    "merkle-trees" in "superseded",
    "adding-nodes",
    "adding-nodes-safely",
    "playground" in "superseded",
    "sandbox",
];

/// Earlier editions of built-in scenarios, with other settings or steps. They are only read to open links that were made from
/// them.
const EARLIER: &[(&str, &str)] = scenarios![
    "five-nodes" in "earlier",
    "five-nodes" in "earlier/4657587a",
    "five-nodes" in "earlier/505f03a6",
    "design-cart" in "earlier",
    "cart-item-returns" in "earlier/d2445f47",
    "gossip" in "earlier/5725c8a2",
    "merkle-repair" in "earlier/5725c8a2",
    "merkle-repair" in "earlier/1a4e93e2",
    "merkle-repair" in "earlier/a533a42d",
    "vector-clocks" in "earlier/5725c8a2",
    "sloppy-quorum" in "earlier/1a4e93e2",
    "sloppy-quorum" in "earlier",
    "sloppy-quorum" in "earlier/5725c8a2",
    "read-path" in "earlier/5725c8a2",
    "read-path" in "earlier/a533a42d",
    "write-path" in "earlier/1a4e93e2",
    "load-balance" in "earlier",
    "load-balance" in "earlier/5725c8a2",
    "hash-ring" in "earlier/5725c8a2",
];

/// The earlier editions of the built-in scenario of that name.
pub(crate) fn earlier(name: &str) -> impl Iterator<Item = crate::model::scenario::ScenarioFile> {
    let files = EARLIER.iter().filter(move |(known, _)| *known == name);
    files
        .map(|(_, file)| crate::model::scenario::ScenarioFile::parse(file).expect("built-in files are valid"))
}

/// The name and the file of every built-in scenario. Read them with [`ScenarioFile::parse`](crate::ScenarioFile::parse).
pub fn builtins() -> impl Iterator<Item = (&'static str, &'static str)> {
    BUILT_IN.iter().copied()
}

/// The file of the built-in scenario of that name.
#[must_use]
pub fn builtin(name: &str) -> Option<&'static str> {
    builtins().find(|(known, _)| *known == name).map(|(_, file)| file)
}

#[cfg(test)]
mod tests {
    use crate::model::scenario::ScenarioFile;
    use crate::share::link::FileLink;

    #[test]
    fn a_link_to_an_earlier_edition_opens_the_run_that_it_stored() {
        // Made by `ringside link` of the release that had these editions.
        let links = [
            "#v1.p.AQp3cml0ZS1wYXRo-aKPrg4AAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGMPvWWgzA",
            "#v1.p.AQ1zbG9wcHktcXVvcnVt_vCGigIAAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGMFBGNhcnQEbWlsaw8YPPTW",
            "#v1.p.AQpmaXZlLW5vZGVz6-Wh1AQAAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGOzcy-w",
            "#v1.p.AQxsb2FkLWJhbGFuY2Wmk-ayBQAAAAEAAAAAZAEBQQoBAUIeAQFDMgEBREYBAUVateDuBw",
            "#v1.p.AQ1zbG9wcHktcXVvcnVt9NvxuwsAAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGMFBGNhcnQEbWlsawwSD3s",
            "#v1.p.AQtkZXNpZ24tY2FydLOlppULAAAAAQAAAABkAQFBCgEBQh4BAUMyAQFERgEBRVoDBGNhcnRjDE9_6w",
            "#v1.p.AQpmaXZlLW5vZGVzuJrm2wYAAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGMFBGNhcnQEbWlsawnoB2zAlus",
            "#v1.d.HcotDsJAEMXxfcysgCDRGAymBoXlqxqNm5QNuwmdNrslWLgGCZdAEU7BkSgrXvKS_w9DL8kXMejp-3y9x8YY9DNHYDUC1lOgnAObBbAtgd2BuJLYVcS1hPOEWN01zYiTb9qCuHNSL4kvycW9zWTgg82Vm9apzZ6jhP7-FYnq7f55_AA",
            "#v1.p.AQxsb2FkLWJhbGFuY2Xf0MHmAgAAAAEAAAAAZAEBQQoBAUIeAQFDMgEBREYBAUVaCfQDIygiSg",
            "#v1.p.AQ12ZWN0b3ItY2xvY2tzpfCB1AIAAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGOprlIr",
            "#v1.d.Lco9DoJAGIThHRYaExtbExtbLVx-LfGvtrYxGrYgQCB7CA7HASg4CDVD8hXzPs1g21hX1fbsbPcr3TD1Y6CUAqcKIN8AtwNwN8DjBTw_2qsuPmN2THhkohMTX5kkZ9I3k319Twe86rYuqBFDMRJjMRFTMVvFf94v",
            "#v1.p.AQZnb3NzaXDunuriAQAAAAEAAAAAZAEBQQoBAUIeAQFDMgEBREYBAUVaAwRjYXJ0Ywl8e4U",
            "#v1.p.AQlyZWFkLXBhdGimqLGfBwAAAAEAAAAAZAEBQQoBAUIeAQFDMgEBREYBAUVaAwRjYXJ0YwUEY2FydARtaWxrUIMESw",
            "#v1.p.AQ1zbG9wcHktcXVvcnVtvv7JiwkAAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGMFBGNhcnQEbWlsaxSIevs",
            "#v1.d.Lc6xDoIwEIBhTstiQnwDdwcHfAMVfQEn3Q44oKHlSKlBR3dfyLfxUfSKQ_M1Tf7eQWLJtYY2jnrU7vV-fpIoiuB3ohJgtwDYrwAOW4DsBHC8zlWBzmdqNo_DTVlt2lh1aAnSWBndtWKh_UOsmEsxN1yLFrURPd29WDI7seGpz5mnHl3oRt1qsWcTuooovN8GCl2O07yBu_B_R-MQ-gb9NAetWP_367EODg33kC4v-fr8BQ",
            "#v1.p.AQlyZWFkLXBhdGjrvuu6BwAAAAEAAAAAZAEBQQoBAUIeAQFDMgEBREYBAUVaAwRjYXJ0YwUEY2FydARtaWxrD_sMHlE",
            "#v1.d.LY7LDcIwEESzxLkgBTqgAw7QAd8i4OTYG8eKnY0cI8GdiigCUQwlcCC2c1i9_WhmFkqLrjW4dthz7b6f92uRZRmMlUmA3RxgvwI4bAGOZ4DTJWeCOy_YLC9ix6w2bcE6bhE2BTO6awOF9o_AmkgGVoZUoOdDvHu8-0BJ5AIbSvqKKOm5i7qeBp9oTPRDjHvJ_ZSX7hKTr9J1nEXDIy12t5ink7-a_uy5Grl8_q7lHw",
            "#v1.p.AQpmaXZlLW5vZGVzuJrm2wYAAAABAAAAAGQBAUEKAQFCHgEBQzIBAURGAQFFWgMEY2FydGMEAgMFBGNhcnQEbWlsaw_tt3qb",
            "#v1.p.ARFjYXJ0LWl0ZW0tcmV0dXJuc5uxz5UJAAAAAQAAAABkAQFBCgEBQh4BAUMyAQFERgEBRVoDBGNhcnRj8ylG_Q",
        ];
        assert_eq!(links.len(), super::EARLIER.len());
        let opened = links.map(|link| FileLink::parse(link).unwrap().file);
        for (name, file) in super::EARLIER {
            let edition = ScenarioFile::parse(file).unwrap();
            assert_eq!(opened.iter().filter(|file| **file == edition).count(), 1, "{name}");
        }
    }
}

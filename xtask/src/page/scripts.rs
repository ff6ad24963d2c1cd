//! Removes comments and indentation from the scripts that every visit downloads. They are a quarter of those bytes.

use crate::failure::Failure;
use std::fs;
use std::path::Path;

/// The page's own scripts. None has a string of several lines, which [`strip`] would alter.
pub(super) const OF_VISIT: [&str; 6] =
    ["boot.js", "first.js", "focus.js", "judges.js", "translation.js", "worker.js"];

pub(super) fn strip(script: &Path) -> Result<(), Failure> {
    let text = fs::read_to_string(script).map_err(|error| Failure::at(script, &error))?;
    fs::write(script, stripped(&text)).map_err(|error| Failure::at(script, &error))
}

/// A script without indentation, and without the comments that have their lines to themselves.
fn stripped(script: &str) -> String {
    let mut is_in_docs = false;
    let is_code = |line: &&str| {
        let line = line.trim();
        let is_docs = is_in_docs || line == "/**";
        is_in_docs = is_docs && line != "*/";
        let is_short_doc =
            line.starts_with("/**") && line.split_once("*/").is_some_and(|(_, code)| code.is_empty());
        !(is_docs || is_short_doc || line.starts_with("//"))
    };
    script.split_inclusive('\n').filter(is_code).map(|line| line.trim_start_matches(' ')).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_loses_its_comments_and_keeps_its_code() {
        let code = [
            "export class Cluster {\n",
            "    step() { return \"/** */\"; }\n}\n",
            "/** @type {A} */ (a).b();\n",
        ];
        let docs = "    /**\n     * Goes on.\n     */\n  // Why.\n/** @param {A} a */\n";
        assert_eq!(
            stripped(&code.map(|code| [docs, code].concat()).concat()),
            code.concat().replace("    ", "")
        );
    }

    #[test]
    fn no_script_of_a_visit_has_a_string_of_several_lines() {
        for name in OF_VISIT {
            let script =
                fs::read_to_string(format!("{}/../static/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap();
            let open =
                stripped(&script).lines().find(|line| line.matches('`').count() % 2 == 1).map(str::to_owned);
            assert_eq!(open, None, "{name}");
        }
    }
}

// Which files and code blocks the commands find.

import assert from "node:assert/strict";
import { symlinkSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { SCENARIO, TYPO, fence, indent, run, write } from "./support.js";

const code = (text, directive = "code-block:: ringside") => `.. ${directive}\n\n${indent(text, "   ")}`;
const after = (marker, text, margin = marker.length) => marker + indent(text, " ".repeat(margin)).trimStart();
const pre = (text) => `<pre><code class="language-ringside">${text}</code></pre>\n`;

function grid(text) {
  const lines = text.trimEnd().split("\n");
  const width = Math.max(...lines.map((line) => line.length));
  const border = `+------+${"-".repeat(width + 2)}+\n`;
  return border + lines.map((line) => `| 図表 | ${line.padEnd(width)} |\n`).join("") + border;
}

/** The places in reStructuredText that can hold a code block. */
const HOLDERS = {
  item: (text) => after("- ", text),
  numbered: (text) => after("(a) ", text),
  field: (text) => `Text.\n\n:Figure:\n${indent(text, "  ")}`,
  note: (text) => after(".. note:: ", `${text}\nText.\n`, 3),
  footnote: (text) => after(".. [#a] ", `${text}\nText.\n`, 3),
  listTable: (text) => `.. list-table::\n\n${after("   * - ", text)}     - Text.\n`,
  definition: (text) => `Term\n${indent(text, "\t")}`,
};

const FORMS = {
  "grid.rst": (text) => grid(code(text)),
  "marks.rst": (text) => grid(code(text)).replaceAll("図表", "मूल्य"),
  "simple.rst": (text) => `===  ===\n${after("One  ", code(text))}Two  Text.\n===  ===\n`,
  "csv.rst": (text) => code(`One, "${code(text).replaceAll('"', '""')}"\n`, "csv-table::"),
  "spelling.rst": (text) => code(text, "Code-Block :: ringside"),
  "caption.rst": (text) => code(text, "code-block:: ringside\n   :caption: Two\n      lines"),
  "literal.rst": (text) => `.. highlight:: ringside\n\nText::\n\n${indent(text, "  ")}\n.. highlight:: text\n\n::\n\n  Text.\n`,
  "default.rst": (text) => `.. highlight:: ringside\n\n${code(text, "code-block::")}`,
  "raw.rst": (text) => code(pre(text), "raw:: html"),
  "colons.md": (text) => `:::{code-block} ringside\n${text}:::\n`,
  "yaml.md": (text) => `~~~{sourcecode} ringside\n---\ncaption: A put\n---\n${text}~~~\n`,
  "rst.md": (text) => `~~~{eval-rst}\n${code(text)}~~~\n`,
  "myst-raw.md": (text) => `~~~{raw} html\n${pre(text)}~~~\n`,
  "definition.md": (text) => `Term\n\n${after(":   ", fence(text))}`,
  "footnote.md": (text) => `Text.[^a]\n\n${after("[^a]: ", fence(text), 4)}`,
  "html.md": (text) => `- Text.\n${indent(pre(text), "  ")}`,
  "mkdocs.mkd": (text) => `~~~ .ringside\n${text}~~~\n`,
  "mdbook.md": (text) => `~~~toml,ringside\n${text}~~~\n`,
  "hugo.md": (text) => `{{< highlight ringside >}}\n${text}{{< /highlight >}}\n`,
  "docusaurus.mdx": (text) => `~~~mdx-code-block\n${fence(text).replace("ringside", "Ringside")}~~~\n`,
  "starlight.html": (text) => `<pre data-language=ringside><code>${text.replace(/(.*)\n/g, "<div class=ec-line><div class=gutter>1</div>$1</div>")}</code></pre>`,
};
for (const [outer, around] of Object.entries(HOLDERS)) {
  for (const [inner, hold] of Object.entries(HOLDERS)) {
    // A tab only has its full width at the margin.
    FORMS[`${outer}-${inner}.rst`] = (text) => around(`Text.\n\n${hold(code(text)).replaceAll("\t", "  ")}`);
  }
}

test("a mistake is reported at its place in each form of code block", () => {
  const files = Object.entries(FORMS).map(([name, form]) => [write(`typos/${name}`, form(TYPO)), form(TYPO).split("nodse")[0].split("\n")]);
  const { stderr } = run("check", ...files.map(([file]) => file));
  const places = stderr.trim().split("\n").map((line) => line.split(': unknown key "nodse"')[0]);
  assert.deepEqual(places, files.map(([file, before]) => `error: ${file}:${before.length}:${before.at(-1).length + 1}`));
});

test("all forms of a code block have the same still", () => {
  for (const [name, form] of Object.entries({ "fence.md": fence, ...FORMS })) write(`forms/${name}`, form(SCENARIO));
  const { stdout, stderr } = run("copy", "forms/ringside", "--stills", "forms");
  assert.match(stdout, /Drew 1 figure: 0 errors/, stderr);
});

test("examples, comments and templates are no code blocks", () => {
  const item = HOLDERS.item(code(TYPO));
  write("examples/page.rst", [`Write::\n\n${indent(item, "  ")}`, `..\n${indent(item, "  ")}`, code(item, "code:: rst"), `::\n\n${indent(TYPO, "  ")}`].join("\n"));
  write("examples/page.md", [indent(pre(TYPO), "    "), `~~~html\n${pre(TYPO)}~~~\n`, `Write \`${pre("x").trim()}\`.\n`, pre("{{ .Inner }}"), pre("{text}")].join("\n"));
  const { stdout, stderr } = run("check", "examples");
  assert.deepEqual([stdout, stderr], ["Checked 0 scenarios in 2 files: 0 errors.\n", ""]);
});

const blamed = (...paths) => Array.from(run("check", ...paths).stderr.matchAll(/^error: ([^:]*)/gm), ([, file]) => file.replaceAll("\\", "/"));

test("a linked folder is read once, unless it is an ancestor or missing", () => {
  for (const file of ["outside.md", "common/shared.md", "docs/own/page.md"]) write(`links/${file}`, fence(TYPO));
  const links = { "docs/common": "common", "docs/own/again": "common", "docs/alias": "docs/own", "docs/up": ".", "common/back": "docs", "docs/gone.toml": "gone" };
  for (const [link, target] of Object.entries(links)) symlinkSync(resolve("links", target), `links/${link}`, "junction");
  assert.deepEqual(blamed("links/docs"), ["links/docs/common/shared.md", "links/docs/own/page.md"]);
});

test("in a copy, only the author's files are read", () => {
  assert.equal(run("copy", "mixed/ringside").status, 0);
  assert.match(run("check", "mixed").stdout, /0 scenarios in 0 files/);
  const own = [write("mixed/ringside/index.html", pre(TYPO)), write("mixed/ringside/intro.md", fence(TYPO)), write("mixed/ringside/scenarios/own.toml", TYPO)];
  assert.deepEqual(blamed("mixed"), own);
  assert.match(run("check", "mixed/ringside").stdout, /3 scenarios in 3 files/);
});

test("the output of Sphinx is read only if it is named", () => {
  write("sphinx/out/.buildinfo", "");
  const [built, source] = [write("sphinx/out/index.html", pre(TYPO)), write("sphinx/_build/page.md", fence(TYPO))];
  assert.deepEqual(blamed("sphinx"), [source]);
  assert.deepEqual(blamed("sphinx", "sphinx/out"), [source, built]);
});

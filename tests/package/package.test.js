// Runs in a project that has installed the tarball: see tests/hosts/package.rs.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { linkSync, openSync, readFileSync } from "node:fs";
import { test } from "node:test";
import init, { Cluster } from "ringside-player";
import { MAIN, SCENARIO, TYPO, fence, indent, run, write } from "./support.js";

test("importing the element without a DOM defines nothing", async () => {
  const before = Object.keys(globalThis);
  await import("ringside-player/element");
  assert.deepEqual(Object.keys(globalThis), before);
});

test("a cluster explains misuse", async () => {
  assert.throws(() => new Cluster(), /await init\(\)/);
  await init();
  assert.throws(() => new Cluster({ nodse: 5 }), /did you mean "nodes"/);
  assert.equal(new Cluster("ringside = 1 # not a link").config().n, 3);
});

test("check accepts valid blocks and skips what is not a block", () => {
  write("good/options.md", fence(`#:player controls=full view = "spacetime", at=2ms caption='A put' autoplay\n${SCENARIO}`));
  write("good/built-in.mdx", fence("#:player scenario=stale-read step=2\n"));
  write("good/quoted.md", `\`\`\`\`markdown\n${fence(TYPO)}\`\`\`\`\n<!--\n${fence(TYPO)}-->\n`);
  write("good/lines.md", `${fence("ringside=1#s=no-such\n")}${fence("https://example.org/#s=siblings\n")}`);
  write("good/unclosed.md", `> \`\`\`ringside\n> ringside = 1\n\nText.\n`);
  write("good/nested/put.toml", SCENARIO);
  write("good/book.toml", "[book]\n");
  const { status, stdout, stderr } = run("check", "good");
  assert.deepEqual([status, stderr, stdout], [0, "", "Checked 6 scenarios in 6 files: 0 errors.\n"]);
});

test("check reads the code blocks of built sites as the player does", () => {
  const lines = ["ringside = 1", "", "data = { &quot;caf&eacute;&quot; = 'x' }", "[[step]]", "get = { key = 'k' }", "#:player view=r&#x69;ng"];
  // The label only exists if the entity is decoded.
  lines.splice(3, 0, "words = { '&lbrace;left&rbrace;' = 'a' }");
  const each = (line) => lines.map(line).join("");
  const pages = {
    docusaurus: `<div class="language-ringside theme-code-block"><pre class="prism-code language-ringside"><code>${each((line) => `<div class=token-line><span title="a>b">${line || "\n"}</span><br></div>`)}</code></pre><button>Copy</button></div>`,
    breaks: `<pre class=language-ringside><code>${each((line) => `<div>${line}<br/></div>`)}</code></pre>`,
    mkdocs: `<div class="language-ringside highlight"><table><tr><td class=linenos><pre>1\n2</pre><td><pre><code>${lines.join("\n")}</code></pre></table></div>`,
    sphinx: `<div class="highlight-ringside"><pre>${each((line) => `<span class="linenos">1</span>${line}\n`)}</pre></div>`,
  };
  for (const [tool, page] of Object.entries(pages)) write(`built/${tool}.html`, `${page}<code class=language-ringside>inline</code>`);
  const { status, stdout, stderr } = run("check", "built");
  assert.deepEqual([status, stderr, stdout], [0, "", "Checked 4 scenarios in 4 files: 0 errors.\n"]);
});

test("check warns of a named file without scenarios", () => {
  write("empty.html", "<p>Text.</p>");
  const { status, stderr } = run("check", "empty.html");
  assert.deepEqual([status, stderr], [0, "warning: empty.html has no scenario\n"]);
});

test("check warns of what a figure leaves out, with a remedy, and still passes", () => {
  const puts = ["milk", "eggs", "bread", "tea"].map((value) => `[[step]]\nput = { key = "cart", value = "${value}" }\n`).join("");
  const figure = (options) => fence(`#:player view=sequence at=end ${options}\nringside = 2\n${puts}`);
  const given = run("check", write("given.md", `Text.\n\n${figure("height=300")}`));
  assert.match(given.stderr, /^warning: given.md:3:1: at a width of \d+ pixels, this figure leaves out \d requests?; remove `height`/);
  assert.equal(given.status, 0);
  assert.match(run("check", write("fixed.md", figure("figure=a.svg"))).stderr, /`figure` fixes its height.*--stills/);
  assert.equal(run("check", write("grown.md", figure(""))).stderr, "");
});

test("check warns of a height without room for the timeline", () => {
  const figure = (options) => fence(`#:player view=ring ${options}\nringside = 2\nstep = [{ workload = { rate = 20, for = "2s" } }]\n`);
  assert.match(run("check", write("low.md", figure("height=420"))).stderr, /358 pixels, this figure leaves out the workload's timeline; remove `height`/);
  assert.equal(run("check", write("free.md", figure(""))).stderr, "");
});

test("check warns of an at past the end of the story, and still passes", () => {
  const figure = (until) => fence(`#:player view=gossip at=30s\nringside = 2\n${until}\nstep = [{ at = "5s", crash = "E" }]\n`);
  const { status, stderr } = run("check", write("late.md", figure("")));
  assert.match(stderr, /^warning: late.md:1:1: the story ends at 5 s.*until = "30s"/);
  assert.equal(status, 0);
  assert.equal(run("check", write("reached.md", figure('until = "30s"'))).stderr, "");
});

test("check accepts an at beside a seed", () => {
  const { status, stderr } = run("check", write("seeded.md", fence('#:player at=30s seed=7\nringside = 2\nstep = [{ at = "5s", crash = "E" }]\n')));
  assert.match(stderr, /the story ends at 5 s/);
  assert.equal(status, 0);
});

test("check reports each mistake at its position in the file", () => {
  const withOptions = (options) => fence(`#:player ${options}\n${SCENARIO}`);
  const cases = [
    ["file.toml", TYPO, "3:1", "nodse"],
    ["second.md", `${fence(SCENARIO)}\n${fence(`\n${TYPO}`)}`, "12:1", "nodse"],
    ["admonition.md", `!!! note\n\n${indent(fence(TYPO), "    ")}`, "6:5", "nodse"],
    ["pandoc.md", fence(TYPO).replace("ringside", "{#fig .ringside}"), "4:1", "nodse"],
    ["include.md", fence("#:player bare\n{{#include put.toml}}\n"), "3:1", "on the built site"],
    ["quote.md", indent(fence(TYPO), "> "), "4:3", "nodse"],
    ["tabs.md", `-\tText.\n\n${indent(fence(TYPO), "\t")}`, "6:2", "nodse"],
    ["after-quote.md", `> \`\`\`text\n> a\n\n${indent(fence(TYPO), "> ")}`, "7:3", "nodse"],
    ["after-item.md", `- \`\`\`text\n  a\n${fence(TYPO)}`, "6:1", "nodse"],
    ["after-lazy-item.md", `1. a\nb\n   \`\`\`text\n2. c\n${indent(fence(TYPO), "   ")}`, "8:4", "nodse"],
    ["after-admonition.md", `!!! note\n    \`\`\`text\n\n${fence(TYPO)}`, "7:1", "nodse"],
    ["after-comment.md", `- a\n  <!--\n\n${fence(TYPO)}`, "7:1", "nodse"],
    ["myst.md", `~~~{note}\n${fence(TYPO)}~~~\n`, "5:1", "nodse"],
    ["windows.md", Buffer.from(`\ufeff${fence(TYPO).replaceAll("\n", "\r\n")}`, "utf16le"), "4:1", "nodse"],
    ["sphinx.rst", `.. code-block:: ringside\n   :linenos:\n\n${indent(TYPO, "   ")}\nText.\n`, "6:4", "nodse"],
    ["player.html", `<!-- <pre class="ringside">x</pre> -->\n<ringside-player>\n<script type="application/toml">\n${TYPO}</script></ringside-player>`, "6:1", "nodse"],
    ["code.html", `<pre><code class="hl language-ringside">${TYPO.replace("nodse", "<b>&#110;odse</b>")}</code></pre>`, "3:4", "nodse"],
    ["first-break.html", `<pre class=ringside>\r\n\r\n${TYPO}</pre>`, "5:1", "nodse"],
    ["one-line.html", `<p>\n<pre class=ringside>${TYPO.replaceAll("\n", "<br>")}</pre>`, "2:50", "nodse"],
    ["slides.html", `<textarea data-template>\n<ringside-player><script type="application/toml">${TYPO}</script></textarea>`, "4:1", "nodse"],
    ["version.md", fence("seed = 1\n"), "2:1", "ringside = 2"],
    ["option.md", withOptions("autoplay veiw=ring"), "2:19", "veiw"],
    ["controls.md", withOptions("controls=all"), "2:10", "transport"],
    ["view.md", withOptions("view=map"), "2:10", "merkle"],
    ["at.md", withOptions("at=soon"), "2:10", "soon"],
    ["height.md", withOptions("bare at=end height=tall"), "2:22", "pixels"],
    ["from.md", withOptions("from=soon"), "2:10", "from: "],
    ["bare.md", withOptions("bare=maybe"), "2:10", "true or false"],
    ["seed.md", withOptions("seed=-1"), "2:10", "seed"],
    ["step.md", withOptions("step=3"), "2:10", "no step 3"],
    ["lesson.md", withOptions("autoplay controls=lesson"), "2:19", "needs a scenario with a .lesson. table"],
    ["tune.md", withOptions("tune=keys"), "2:10", "write ring = "],
    ["tune.toml", `#:player tune=keys\n${SCENARIO}`, "1:10", "write ring = "],
    ["versus.md", withOptions("versus=nodse=5"), "2:10", "nodse"],
    ["name.md", fence("#:player scenario=no-such\n"), "1:1", "no-such"],
  ];
  const { status, stderr } = run("check", ...cases.map(([file, content]) => write(`bad/${file}`, content)));
  const errors = stderr.trim().split("\n");
  assert.deepEqual([status, errors.length], [2, cases.length], stderr);
  for (const [index, [file, , position, word]] of cases.entries()) {
    assert.match(errors[index], new RegExp(`^error: bad/${file}:${position}: .*${word}`));
  }
});

test("check fails when an expectation does not hold", () => {
  const { status, stderr } = run("check", write("unmet.md", fence(`${SCENARIO}[[expect]]\nop = "op1"\noutcome = "failed"\n`)));
  assert.match(stderr, /^error: unmet.md:1:1: an expectation does not hold: .*op1/);
  assert.equal(status, 1);
});

test("check tests the case on which a figure opens", () => {
  const story = `ringside = 2
data = { cart = "milk" }
cluster = { quorum = "strict", hinted_handoff = false }
ring = { tokens = { A = 10, B = 40, C = 70 }, keys = { cart = 99 } }
step = [{ drop = { kind = "write", to = "C" } }, { put = { key = "cart", value = "eggs" } }, { get = { id = "g", key = "cart", via = "C" } }]
`;
  const checked = (cases, value) => run("check", write("cases.toml", `#:player cases="${cases}"\n${story}expect = [{ op = "g", values = ["${value}"] }]`));
  const { status, stderr } = checked("ONE: r=1; ALL: r=3", "eggs");
  assert.match(stderr, /does not hold: in the case "ONE", on which the figure opens, .*milk/);
  assert.deepEqual([status, checked("ONE: r=1; ALL: r=3", "milk").status, checked("ALL: r=3; ONE: r=1", "eggs").status], [1, 0, 0]);
});

test("check tests the seed that a figure has", () => {
  const story = (seed) => `ringside = 2
seed = ${seed}
cluster = { nodes = 2, n = 2, w = 2, quorum = "strict", gossip = "off" }
network = { loss = "30%" }
step = [{ put = { id = "p", key = "cart", value = "eggs", via = "A" } }]
expect = [{ op = "p", outcome = "ok" }]`;
  const status = (text) => run("check", write("seeded.toml", text)).status;
  const seeds = [1, 2, 3, 4, 5, 6];
  const [good, bad] = [0, 1].map((wanted) => seeds.find((seed) => status(story(seed)) === wanted));
  assert.deepEqual([status(`#:player seed=${bad}\n${story(good)}`), status(`#:player seed=${good}\n${story(bad)}`)], [1, 0]);
});

test("a file that is neither UTF-8 nor marked as UTF-16 is an error, unless it has no scenario", () => {
  const encodings = { latin1: (text) => Buffer.from(text, "latin1"), unmarked: (text) => Buffer.from(text, "utf16le") };
  for (const [name, encoded] of Object.entries(encodings)) {
    write(`${name}/prose.md`, encoded("Käse\n"));
    write(`${name}/book.toml`, encoded("title = 'Käse'\n"));
    const quiet = run("check", name);
    assert.deepEqual([quiet.status, quiet.stderr], [0, ""]);
    const texts = { "a.toml": `# Käse\n${SCENARIO}`, "b.toml": `#:player caption=Käse\n${SCENARIO}`, "c.md": `Käse\n\n${fence(SCENARIO)}` };
    const [scenario] = Object.entries(texts).map(([file, text]) => write(`${name}/${file}`, encoded(text)));
    const { status, stderr } = run("check", name);
    assert.match(stderr, /^(error: \S+:1:\d+: this line has .*; save the file as UTF-8\n){3}$/);
    assert.deepEqual([status, run("render", scenario).stderr], [2, `${stderr.split("\n")[0]}\n`]);
  }
});

test("check fails when a run is incomplete, with or without expectations", () => {
  const huge = 'ringside = 1\n[[step]]\nat = "0ms"\nworkload = { rate = 1000, for = "300s", keys = 100000 }\n';
  const { status, stderr } = run("check", write("huge.toml", `${huge}[[expect]]\nhints = 0\n`), write("huge.md", fence(huge)));
  assert.match(stderr, /^error: huge.toml: the run is incomplete.*\nerror: huge.md:1:1: the run is incomplete/);
  assert.equal(status, 1);
});

test("check takes a workload that is too long to compare for an incomplete run, and not for a wrong option", () => {
  const long = '#:player versus="w=3"\nringside = 2\nstep = [{ workload = { rate = 1000, for = "900s", keys = 50 } }]\n';
  const { status, stderr } = run("check", write("long.md", fence(long)));
  assert.match(stderr, /^error: long.md:1:1: the run is incomplete/);
  assert.equal(status, 1);
});

test("render applies its options", () => {
  const file = write("put.toml", SCENARIO);
  assert.match(run("render", file, "--at", "2ms").stdout, /^<svg [^>]*data-at="2"/);
  assert.equal(run("render", file, "--view=spacetime", "--theme=dark", "--size=777x400", "--out=put.svg").status, 0);
  assert.match(readFileSync("put.svg", "utf8"), /^<svg [^>]*width="777"/);
  assert.match(run("render", file, "--size=358").stdout, /^<svg [^>]*width="358"/);
});

test("render reads #:player lines, and its options win", () => {
  const [plain, lined] = [write("plain.toml", SCENARIO), write("lined.toml", `#:player bare at=end view=spacetime height=300\n${SCENARIO}`)];
  const svg = (...args) => run("render", ...args).stdout;
  assert.match(svg(lined), /^<svg [^>]*data-view="sequence"[^>]*data-lead=""/);
  assert.equal(svg(lined), svg("--bare", plain, "--at", "1h", "--view", "spacetime"));
  assert.notEqual(svg(lined, "--from=1h"), svg(lined));
  assert.equal(svg(lined, "--bare=false", "--at=2ms", "--view=ring"), svg(plain, "--at=2ms"));
});

test("render joins a repeated list", () => {
  const [plain, lined] = [write("once.toml", SCENARIO), write("twice.toml", `#:player versus=r=1\n#:player versus=w=3\n${SCENARIO}`)];
  const joined = run("render", plain, "--versus", "r=1 w=3", "--at=end").stdout;
  assert.match(joined, /^<svg /);
  assert.equal(run("render", plain, "--at=1ms", "--versus", "r=1", "--versus", "w=3", "--at=end").stdout, joined);
  assert.equal(run("render", lined, "--out=twice.html").status, 0);
  assert.ok(readFileSync("twice.html", "utf8").includes('<ringside-player versus="r=1,w=3">'));
});

test("render does not write over its input", () => {
  const file = write("story", SCENARIO);
  linkSync(file, "linked-story.svg");
  const piped = spawnSync(process.execPath, [MAIN, "render", "-", "--out", file], { encoding: "utf8", stdio: [openSync(file, "r")] });
  for (const { status, stderr } of [piped, ...[file, "./story", "linked-story.svg"].map((out) => run("render", file, "--out", out))]) {
    assert.match(stderr, /^error: --out \S+ is the scenario itself/);
    assert.deepEqual([status, readFileSync(file, "utf8")], [2, SCENARIO]);
  }
});

test("render writes a player whose attributes are the #:player lines and the options", () => {
  const file = write("player.toml", `#:player view=ring at=end figure=a.svg\n# </script><!--\n${SCENARIO}`);
  assert.equal(run("render", file, "--view=spacetime", "--bare", "--size=700x400", "--out=player.html").status, 0);
  const page = readFileSync("player.html", "utf8");
  assert.ok(page.includes('<ringside-player view="spacetime" at="end" bare="" height="400">'));
  assert.ok(page.includes("# &#60;/script&#62;&#60;!--"));
});

test("bad usage is one line and status 2", () => {
  const file = write("usage.toml", SCENARIO);
  for (const [args, message] of [
    [["paint"], "copy, check, render"],
    [["check", "missing.md"], "missing.md: there is no such file"],
    [["copy", "."], "index.html would be overwritten"],
    [["render", file, "--veiw", "ring"], "unknown option --veiw"],
    [["render", file, "--at", "soon"], "--at: "],
    [["render", write("line.toml", `#:player bare view=map\n${SCENARIO}`)], "line.toml:1:15: view map is not a view"],
    [["render", file, "--out", "put.png"], "must end in .svg"],
    [["render", file, "--out", "put.gif"], "native command line: ringside render"],
    [["render", write("speed.toml", `#:player speed=0\n${SCENARIO}`), "--out", "put.html"], "is not a factor"],
  ]) {
    const { status, stderr } = run(...args);
    assert.match(stderr, new RegExp(`^error: .*${message}.*\n$`));
    assert.equal(status, 2);
  }
});

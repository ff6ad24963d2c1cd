// What `copy` writes, keeps and removes.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { basename, resolve } from "node:path";
import { test } from "node:test";
import { SCENARIO, TYPO, fence, indent, run, write } from "./support.js";

const PACKAGE = "node_modules/ringside-player";
const LIST = "checksums.txt";

/** Runs `copy` of a package, and lists the files that it changes. It is killed in the change with the number `stopAt`. */
function watched(from, args, stopAt = 0) {
  const command = ["--require", "./watch.cjs", `${from}/cli/main.js`, "copy", ...args];
  const result = spawnSync(process.execPath, command, { encoding: "utf8", env: { ...process.env, STOP_AT: stopAt } });
  return { ...result, changed: Array.from(result.stdout.matchAll(/^changed: (.*)/gm), ([, path]) => basename(path)) };
}

/** The content of each file below a folder. */
function contentOf(folder, prefix = "") {
  const entries = readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    return entry.isDirectory() ? [...contentOf(path, `${prefix}${entry.name}/`)] : [[prefix + entry.name, readFileSync(path, "latin1")]];
  });
  return new Map(entries);
}

const differing = (one, other) => [...new Set([...one.keys(), ...other.keys()])].filter((file) => one.get(file) !== other.get(file));

/** The package as another release: its version and the hashes in its file names differ. */
const OTHER = "node_modules/other-release";
cpSync(PACKAGE, OTHER, { recursive: true });
const HASHES = new RegExp(readFileSync(`${PACKAGE}/site/release.json`, "utf8").match(/[0-9a-f]{12,}/g).join("|"), "g");
const rehashed = (text) => text.replace(HASHES, (hash) => [...hash].reverse().join(""));
for (const [file, content] of contentOf(OTHER)) {
  if (/\.(js|json|html)$/.test(file)) write(`${OTHER}/${file}`, Buffer.from(rehashed(content), "latin1"));
  renameSync(`${OTHER}/${file}`, `${OTHER}/${rehashed(file)}`);
}
/** Files whose content differs in that release. */
const CHANGED = ["embed.html", "scenarios/gossip.toml", "embed/live.js"];
for (const file of CHANGED) appendFileSync(`${OTHER}/site/${file}`, "\n\n");

test("a run writes each file once, and with nothing new it writes nothing", () => {
  const args = ["quiet/ringside", "--stills", write("quiet/page.md", fence(SCENARIO))];
  const first = watched(PACKAGE, args);
  assert.deepEqual([first.status, first.changed[0]], [0, "release.json"], first.stderr);
  assert.equal(first.changed.length, contentOf("quiet/ringside").size);
  assert.deepEqual([watched(PACKAGE, args).changed, watched(PACKAGE, ["quiet/ringside"]).changed], [[], []]);

  const before = stillsIn("quiet/ringside");
  write("quiet/page.md", fence(SCENARIO.replace("milk", "tea")));
  assert.deepEqual(watched(PACKAGE, args).changed, [...stillsIn("quiet/ringside"), "ringside.js", ...before]);
  assert.equal(watched(OTHER, args).changed.filter((file) => file !== LIST).at(-1), "release.json");
});

test("an author's index.html stays, with a warning", () => {
  assert.equal(run("copy", "talk").stderr, "");
  write("talk/index.html", "<h1>My talk</h1>");
  const { status, stderr } = run("copy", "talk");
  assert.match(stderr, /^warning: kept your talk.index.html, .*\n$/);
  assert.deepEqual([status, readFileSync("talk/index.html", "utf8")], [0, "<h1>My talk</h1>"]);
});

test("an edited page or scenario stays, and an edited script is set aside", () => {
  for (const from of [PACKAGE, OTHER]) {
    const folder = `owned/${basename(from)}`;
    run("copy", folder);
    const sheet = readdirSync(folder).find((name) => /^page-.*css$/.test(name));
    const [kept, scripts] = [["embed.html", "index.html", "scenarios/gossip.toml", "figure.css", sheet], ["embed/live.js", "ringside.js"]];
    const original = contentOf(folder);
    for (const aside of [".edited", ".edited-2"]) {
      for (const file of [...kept, ...scripts]) appendFileSync(`${folder}/${file}`, `\n/* mine${aside} */`);
      const edited = contentOf(folder);
      const { status, stderr } = watched(from, [folder]);
      const after = contentOf(folder);
      assert.equal(status, 0, stderr);
      for (const file of kept) assert.equal(after.get(file), edited.get(file), file);
      for (const file of scripts) assert.deepEqual([after.get(file + aside), after.get(file).includes("/* mine")], [edited.get(file), false], file);
      for (const file of [...kept.filter((name) => name !== sheet), ...scripts]) assert.ok(stderr.includes(basename(file)), `${file}: ${stderr}`);
    }
    // A file whose edit is undone is updated again.
    write(`${folder}/embed.html`, Buffer.from(original.get("embed.html"), "latin1"));
    assert.doesNotMatch(watched(from, [folder]).stderr, /embed.html/);
    assert.deepEqual(readFileSync(`${folder}/embed.html`), readFileSync(`${from}/site/embed.html`));
  }
});

test("a copy of 0.1.3, which has no list, is updated and keeps its edits", () => {
  // The other release stands in for 0.1.3.
  watched(OTHER, ["unlisted"]);
  const upgraded = "node_modules/upgraded";
  cpSync(PACKAGE, upgraded, { recursive: true });
  renameSync(`unlisted/${LIST}`, `${upgraded}/cli/checksums-0.1.3.txt`);
  write("unlisted/scenarios/siblings.toml", "# mine");
  assert.match(watched(upgraded, ["unlisted"]).stderr, /^warning: kept your unlisted.scenarios.siblings.toml, .*\n$/);
  run("copy", "listed");
  assert.deepEqual(differing(contentOf("unlisted"), contentOf("listed")), ["scenarios/siblings.toml"]);
});

test("an author's file with the name of the list is set aside", () => {
  run("copy", "summed");
  write(`summed/${LIST}`, "mine");
  assert.match(run("copy", "summed").stderr, /^warning: .*checksums.txt.edited\n$/);
  assert.deepEqual([readFileSync(`summed/${LIST}.edited`, "utf8"), run("copy", "summed").stderr], ["mine", ""]);
});

test("check reads an edited scenario of a copy", () => {
  run("copy", "checked");
  write("checked/scenarios/gossip.toml", TYPO);
  assert.match(run("check", "checked").stderr, /^error: checked.scenarios.gossip.toml:3:1: /);
  rmSync("checked/scenarios/gossip.toml");
  assert.match(run("check", "checked").stdout, /Checked 0 scenarios/);
});

test("another tool's release.json marks no copy", () => {
  write("foreign/release.json", '{ "version": "1.2" }');
  write("foreign/ringside.js", "");
  assert.match(run("copy", "foreign").stderr, /release.json would be overwritten/);
  assert.equal(contentOf("foreign").size, 2);
});

test("an edited release.json removes nothing but files of its own folder", () => {
  const kept = ["edited/outside.css", "edited/ringside/sub/inner.css", "edited/ringside/folder.css/file"].map((file) => write(file, ""));
  write("edited/ringside/release.json", '<<<<<<< ours\n{ "glue": "ringside-web-0.js", "styles": ["../outside.css", "sub/inner.css", "folder.css"] }');
  assert.equal(run("copy", "edited/ringside").status, 0);
  assert.deepEqual(kept.filter(existsSync), kept);
});

test("the directory may be a link", () => {
  symlinkSync(resolve("cache"), "linked", "junction");
  assert.match(run("copy", "linked").stderr, /^error: linked: this link leads nowhere/);
  mkdirSync("cache");
  assert.equal(run("copy", "linked").status, 0);
  assert.ok(lstatSync("linked").isSymbolicLink() && existsSync("cache/ringside.js"));
});

test("copies, upgrades, interruptions and converted line ends leave the author's files, and a complete copy", () => {
  const stills = ["--stills", write("seeded/page.md", fence(SCENARIO))];
  const releases = [PACKAGE, OTHER].map((from, index) => {
    assert.equal(watched(from, [`seeded/fresh-${index}`, ...stills]).status, 0);
    return { from, fresh: contentOf(`seeded/fresh-${index}`) };
  });
  const names = ["index.html", "icon-202612311200.svg", "ringside-web-0123456789abcdef.js", "scenarios/own.toml", "stills/own.json", "ringside.js.part"];
  let interruptions = 0;
  for (let seed = 1; seed <= Number(process.env.RINGSIDE_COPIES ?? 4); seed += 1) {
    let state = seed * 7919;
    const below = (bound) => {
      state = (state * 48271) % 0x7fffffff;
      return state % bound;
    };
    const folder = `seeded/${seed}`;
    const added = new Map();
    for (let round = 0; round < 3; round += 1) {
      const { from, fresh } = releases[below(2)];
      for (let tries = below(3); tries > 0; tries -= 1) {
        if (watched(from, [folder, ...(below(2) ? stills : [])], 1 + below([4, 150, 450][below(3)])).status === 130) interruptions += 1;
      }
      const { status, stderr } = watched(from, [folder, ...stills]);
      assert.equal(status, 0, `seed ${seed}: ${stderr}`);
      assert.deepEqual(differing(contentOf(folder), new Map([...fresh, ...added])), [], `seed ${seed}, round ${round}: ${stderr}`);

      for (const [file, content] of below(2) ? contentOf(folder) : []) {
        if (!/\.(wasm|png)$/.test(file)) write(`${folder}/${file}`, Buffer.from(content.replaceAll("\n", "\r\n"), "latin1"));
      }
      for (const name of names.filter(() => below(3) === 0)) added.set(name, `of round ${round}`);
      for (const [name, content] of added) write(`${folder}/${name}`, content);
    }
  }
  assert.ok(interruptions >= 4, `only ${interruptions} runs were interrupted`);
});

test("a copy has no manual, and links to none", () => {
  assert.equal(run("copy", "plain/ringside").status, 0);
  assert.equal(existsSync("plain/ringside/manual"), false);
  assert.equal(existsSync("plain/ringside/stills"), false);
  assert.doesNotMatch(readFileSync("plain/ringside/index.html", "utf8"), /manual\//);
});

test("the manual of an unpacked site is not the author's, also after a copy over it", () => {
  run("copy", "unpacked/ringside");
  write("unpacked/page.md", fence(SCENARIO));
  write("unpacked/ringside/manual/index.html", "<title>Ringside - Ringside manual</title>");
  write("unpacked/ringside/manual/typo.md", fence(TYPO));
  assert.equal(run("check", "unpacked").status, 0);
  write("unpacked/ringside/manual/index.html", "<title>My manual</title>");
  assert.equal(run("check", "unpacked").status, 2);
});

/** Runs `copy` while a function of `fs` fails with a code, whenever a condition on `path` and `calls` holds. */
function failing(name, code, condition, ...args) {
  const mock = write(`./mocks/${name}.cjs`, `
    const fs = require("node:fs");
    const real = fs.${name};
    let calls = 0;
    fs.${name} = (path, ...rest) => {
      calls += 1;
      if (${condition}) throw Object.assign(new Error("${code}"), { code: "${code}" });
      return real(path, ...rest);
    };
    require("node:module").syncBuiltinESMExports();`);
  return spawnSync(process.execPath, ["--require", mock, `${PACKAGE}/cli/main.js`, "copy", ...args], { encoding: "utf8" });
}

test("a file that is busy for a moment is still written", () => {
  assert.equal(failing("renameSync", "EBUSY", "calls < 3", "busy").status, 0);
  assert.match(failing("renameSync", "ENOSPC", "calls === 1", "full").stderr, /cannot be written: ENOSPC/);
});

test("a folder that may not be read is named, and the other stills are drawn", () => {
  write("locked/page.md", fence(SCENARIO));
  write("locked/volume/page.md", fence(TYPO));
  const { stdout, stderr } = failing("accessSync", "EACCES", "path.endsWith('volume')", "locked/ringside", "--stills", "locked");
  assert.match(stderr, /warning: skipped locked.volume, which you have no permission to read/);
  assert.match(stdout, /Drew 1 figure: 0 errors/);
});

const stillsIn = (site) => readdirSync(`${site}/stills`).sort();
const listedIn = (site) => JSON.parse(/STILLS = (.*);/.exec(readFileSync(`${site}/ringside.js`, "utf8"))[1]).keys;

test("a second copy keeps the stills that are needed, and the author's files", () => {
  const draw = () => run("copy", "book/ringside", "--stills", "book", "--stills", "apart.md");
  write("apart.md", fence("#:player scenario=stale-read view=ring\n"));
  write("book/none.md", ["controls=lesson", "", "figure=a.svg"].map((option) => fence(`#:player scenario=stale-read ${option}\n`)).join(""));
  write("book/page.md", fence(SCENARIO));
  assert.match(draw().stdout, /Drew 2 figures: 0 errors/);
  const [files, keys] = [stillsIn("book/ringside"), listedIn("book/ringside")];
  assert.equal(keys.length, 2);

  write(`book/ringside/stills/0123456789abcdef-${keys[0]}.json`, "of an earlier release");
  write("book/ringside/stills/own.json", "");
  assert.equal(run("copy", "book/ringside").status, 0);
  assert.deepEqual([stillsIn("book/ringside"), listedIn("book/ringside")], [[...files, "own.json"], keys]);

  write("book/page.md", fence(SCENARIO.replace("milk", "eggs")));
  assert.match(draw().stdout, /Drew 1 figure, and kept 1/);
  assert.equal(stillsIn("book/ringside").length, 3);
  assert.equal(listedIn("book/ringside").filter((key) => keys.includes(key)).length, 1);
});

test("a fence has one still, however its document was saved", () => {
  const text = `# It's a put.\n${SCENARIO}say = """\nTwo\n  lines"""\n`;
  write("same/plain.md", fence(text));
  write("same/windows.md", Buffer.from(`\ufeff${fence(text).replaceAll("\n", "\r\n")}`, "utf16le"));
  write("same/list.md", `- An item:\n\n${indent(fence(text.replaceAll(" = ", "=")), "\t")}`);
  write("same/page.rst", `.. code-block:: ringside\n\n${indent(text, "   ")}`);
  write("same/page.html", `<pre class="ringside">${text}</pre>`);
  assert.match(run("copy", "same/ringside", "--stills", "same").stdout, /Drew 1 figure: 0 errors/);
  write("same/other.md", fence(text.replace("  lines", "lines")) + fence(text.replace('"milk"', '"milk "')));
  assert.match(run("copy", "same/ringside", "--stills", "same").stdout, /Drew 2 figures, and kept 1/);
});

test("copy reports a mistake as check does, and draws the other fences", () => {
  const unmet = `${SCENARIO}[[expect]]\nkey = "cart"\nnode = "cart#1"\nvalues = ["eggs"]\n`;
  for (const [mistake, status] of [[TYPO, 2], [`#:player veiw=ring\n${SCENARIO}`, 2], [unmet, 1]]) {
    const file = write("wrong/page.md", fence(mistake) + fence(SCENARIO));
    const copied = run("copy", "wrong/ringside", "--stills", file);
    assert.deepEqual([copied.status, copied.stderr], [status, run("check", file).stderr]);
    assert.equal(listedIn("wrong/ringside").length, 1);
  }
});

test("a tag whose attributes cannot be drawn gets no still, and is no error", () => {
  const tag = (attributes) => `<ringside-player ${attributes}><script type="application/toml">${SCENARIO}</script></ringside-player>\n`;
  const page = write("tags/page.html", ['view="{{ view }}"', "step=9", "height=tall", "src=other.toml", "figure=a.svg"].map(tag).join(""));
  const { status, stdout, stderr } = run("copy", "tags/ringside", "--stills", page);
  assert.match(stdout, /Drew 0 figures: 0 errors/);
  assert.match(stderr, /^(warning: tags\/page.html:\d+:1: this player gets no still: .*\n){3}$/);
  assert.deepEqual([status, run("check", page).stderr], [0, ""]);
});

#!/usr/bin/env node
// The executable `ringside-player`.

import { readFileSync } from "node:fs";
import { check } from "./check.js";
import { copy } from "./copy.js";
import { codeOf, messageOf } from "./input.js";
import { render } from "./render.js";

const HELP = `Ringside's figures for documentation builds.

Usage: ringside-player COMMAND

  copy DIR       copies the site into DIR: ringside.js, embed.html, the page and the simulator; keeps your edits
    --stills PATH  also draws the ringside blocks of a document or directory, so that they show at once; may be repeated
  check FILE...  checks scenario files, and ringside blocks in Markdown and reStructuredText; searches directories
  render FILE    draws a moment of a scenario as an SVG; its #:player lines give the defaults
    --at TIME      the moment, such as 120ms or end; by default one that suits the view
    --from TIME    where a sequence diagram begins
    --view VIEW    such as ring, merkle or sequence
    --versus TEXT  beside the run, the same steps under other settings, such as "r=2 w=2"
    --case LABEL   the case to draw, if the file has cases
    --bare         no generated headlines, counters, legends or captions
    --heading      the scenario's title above the picture
    --hide LIST    what to leave out: positions, timestamps, vectors, tally, late, background, baseline
    --node NAME    the member that the Gossip view is about
    --caption TEXT your own text below the picture
    --words        instead of the figure, a [words] table with each label that it uses
    --theme NAME   light or dark; by default one file for both
    --size SIZE    in pixels, such as 640x480, or only a width such as 640
    --out FILE     FIGURE.svg, or PLAYER.html for a player that needs no network; by default standard output

A FILE of - is a scenario on standard input.
Exit status: 2 for bad input or usage, 1 if a run is incomplete or an expectation does not hold, else 0.`;

const COMMANDS = new Map(Object.entries({ copy, check, render }));

/** @param {string[]} words */
async function main(words) {
  const [name = "help", ...args] = words;
  if (name === "help" || words.includes("--help") || words.includes("-h")) {
    console.log(HELP);
  } else if (name === "--version" || name === "-V") {
    console.log("ringside-player", JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version);
  } else {
    const command = COMMANDS.get(name);
    if (!command) throw new Error(`there is no command "${name}"; the commands are: ${[...COMMANDS.keys()].join(", ")}`);
    await command(args);
  }
}

// A reader such as `head` may close the pipe early.
process.stdout.on("error", (error) => {
  if (codeOf(error) !== "EPIPE") throw error;
});

try {
  await main(process.argv.slice(2));
} catch (error) {
  console.error(`error: ${messageOf(error)}`);
  process.exitCode = 2;
}

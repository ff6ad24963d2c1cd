// `ringside-player check`: finds at build time the mistakes that a player would show to readers.

import { pastTheEnd } from "../embed/ending.js";
import { fenceOptions } from "../embed/fences.js";
import { Figure, ScenarioFile } from "../glue.js";
import init from "../node.js";
import { readArguments } from "./arguments.js";
import { isBuiltInTag } from "./blocks.js";
import { count, visitScenarios } from "./documents.js";
import { locate } from "./input.js";
import { lacking } from "./lacking.js";
import { checkBlock, checkScenario } from "./trial.js";

/** @param {string[]} args */
export async function check(args) {
  const { paths } = readArguments(args);
  if (paths.length === 0) throw new Error("check needs a FILE: a scenario, a document, or a directory of them");
  await init();
  const { scenarios, files, errors } = await visitScenarios(paths, async ({ file, text, block }) => {
    if (isBuiltInTag(block)) return;
    if (!block && fenceOptions(text).length === 0) return checkScenario(text);
    const warnings = await checkBlock(text, (cluster, attribute) => [...lacking(cluster, attribute), ...pastTheEnd({ Figure, ScenarioFile }, text, attribute)]);
    for (const warning of warnings) console.error(`warning: ${locate(warning, file, block)}`);
  });
  console.log(`Checked ${count(scenarios, "scenario")} in ${count(files, "file")}: ${count(errors, "error")}.`);
}

// Preloaded into a command. Prints each change that it makes to a file, and kills it in the change whose number is STOP_AT.

const fs = require("node:fs");

let changes = 0;
for (const name of ["writeFileSync", "renameSync", "rmSync"]) {
  const original = fs[name];
  fs[name] = (path, second, ...rest) => {
    changes += 1;
    if (changes === Number(process.env.STOP_AT)) {
      if (name === "writeFileSync") original(path, second.slice(0, second.length >> 1));
      process.exit(130);
    }
    if (name !== "writeFileSync" || !path.endsWith(".part")) console.log("changed:", name === "renameSync" ? second : path);
    return original(path, second, ...rest);
  };
}

// Yarn lets most functions read from its zip files, but not this one.
fs.cpSync = () => {
  throw new Error("ENOTDIR: not a directory");
};
require("node:module").syncBuiltinESMExports();

#!/usr/bin/env node
// Checks that the WebAssembly engine and the native program return the same status, result document and diagnostics.
//   documents.js MODULE.js PROGRAM FILE...
const { spawnSync } = require("child_process");
const { readFileSync } = require("fs");
const { basename, dirname, resolve } = require("path");

const [modulePath, program, ...files] = process.argv.slice(2);

/** @param {any} engine @param {string} file */
function runInEngine(engine, file) {
  const request = JSON.stringify({ file: basename(file), text: readFileSync(file, "utf8"), sets: [], run: true });
  const size = engine.lengthBytesUTF8(request) + 1, pointer = engine._malloc(size);
  engine.stringToUTF8(request, pointer, size);
  const status = engine._kafkasim_obey(pointer);
  engine._free(pointer);
  return { status, document: engine.UTF8ToString(engine._kafkasim_document()), diagnostics: JSON.parse(engine.UTF8ToString(engine._kafkasim_findings())).text };
}

/** @param {string} file */
function runNatively(file) {
  const child = spawnSync(resolve(program), ["run", basename(file), "--json"], { cwd: dirname(file), encoding: "utf8", maxBuffer: 1 << 28 });
  return { status: child.status, document: child.stdout, diagnostics: child.stderr };
}

(async () => {
  const engine = await require(resolve(modulePath))({ wasmBinary: readFileSync(modulePath.replace(/\.js$/, ".wasm")) });
  let failures = 0;
  for (const file of files) {
    const wasm = runInEngine(engine, file), native = runNatively(file);
    const parts = /** @type {(keyof typeof wasm)[]} */ (["status", "document", "diagnostics"]).filter(part => wasm[part] !== native[part]);
    if (!parts.length) continue;
    failures += 1;
    console.log(`${file}: differs in ${parts.join(", ")}`);
    if (parts.includes("status") || parts.includes("diagnostics")) console.log(`  in the page ${wasm.status} ${wasm.diagnostics}\n  the program ${native.status} ${native.diagnostics}`);
  }
  console.log(`${files.length} files, ${failures} differ`);
  process.exitCode = failures || !files.length ? 1 : 0;
})();

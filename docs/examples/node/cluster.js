import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/**
 * Starts a scenario. At the end of the test, it fails the test unless the scenario's expectations hold. kafkasim must be
 * on the PATH.
 * @param {import("node:test").TestContext} test
 * @param {string} scenario
 * @returns {Promise<string[]>} the bootstrap servers of the scenario's first application
 */
export async function serve(test, scenario) {
  const child = spawn("kafkasim", ["serve", scenario, "--quiet"], { stdio: ["ignore", "pipe", "inherit"] });
  const closed = once(child, "close");
  /** @type {string[]} */
  const lines = [];
  const output = createInterface({ input: child.stdout }).on("line", (line) => lines.push(line));
  test.after(async () => {
    child.kill();
    const [status] = await closed;
    if (status !== 0) throw new Error(lines.join("\n"));
  });
  await Promise.race([once(output, "line"), closed]);
  if (lines.length === 0) throw new Error("kafkasim serve has not started");
  return lines[0].slice(lines[0].lastIndexOf(" ") + 1).split(",");
}

// The button Open of free play. An invalid file leaves the current scenario on the screen.
import { addButton, make } from "../common/dom.js";
import { OWN_CHALLENGE, scenarioOf } from "../state/catalogue.js";
import { engineError } from "./engine.js";

const SCENARIO_FILE = /\.(ya?ml|json)$/i;
const MAX_FILE_BYTES = 2 ** 20;

/**
 * Returns the state that shows the files, or the reasons why they do not open.
 * @param {File} main @param {File[]} others the files that it reads
 * @param {import("./live_report.js").LiveReport} report
 * @returns {Promise<PageState | string[]>}
 */
async function stateOfFiles(main, others, { engine, page: { catalogue } }) {
  const large = [main, ...others].find(file => file.size > MAX_FILE_BYTES);
  if (large) return [`${large.name} is larger than 1 MiB.`];
  const read = async (/** @type {File} */ file) => ({ file: file.name, text: await file.text() });
  const [source, ...chosen] = await Promise.all([main, ...others].map(read)).catch(() => []);
  if (!source) return ["The browser cannot read it."];
  const served = (catalogue.own[0]?.data ?? []).filter(({ file }) => source.text.includes(file));
  const data = [...served, ...chosen];
  const response = await engine.send({ ...source, data, check: true });
  if (response?.status !== 0) {
    const errors = (response?.diagnostics.places ?? []).filter(place => place.error)
      .map(({ file, line, column, message }) => `${line ? `${file}:${line}:${column}` : file}: ${message}`);
    return errors.length ? errors : [engineError(response)];
  }
  const scenario = { ...scenarioOf(source), data };
  if (response.diagnostics.is_challenge) return { view: OWN_CHALLENGE, scenario };
  return { view: "report", scenario, stage: "start" };
}

/** @param {import("./live_report.js").LiveReport} report */
export function addFileChooser(report) {
  const { dock: { status, links }, page: { store } } = report;
  const chooser = Object.assign(make(document.body, "input"), { type: "file", multiple: true, hidden: true });
  chooser.id = "scenario-file";
  chooser.onchange = async () => {
    const files = [...chooser.files ?? []];
    chooser.value = "";  // the user can open the same file again
    const main = files.find(file => SCENARIO_FILE.test(file.name)) ?? files[0];
    if (!main) return;
    const outcome = await stateOfFiles(main, files.filter(file => file !== main), report);
    status.textContent = "";
    if (!Array.isArray(outcome)) {
      store.go({ ...outcome, isEditing: outcome.view === store.state.view ? store.state.isEditing : undefined });
      return;
    }
    make(status, "b", "", `${main.name} was not opened.`);
    for (const reason of outcome) make(status, "p", "", reason);
    status.scrollIntoView({ block: "nearest" });
  };
  const button = addButton(links, "Open", "open", () => chooser.click());
  button.title = "Open a scenario file. Select the files that it reads together with it.";
  report.tools.keepTools.before(button);
}

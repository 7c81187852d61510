// Free play: its start cluster, the clusters of released links, and the scenario files that the user opens.
import { addButton, make } from "../common/dom.js";
import { isChallenge } from "./challenges.js";
import { engineError } from "./scenario_history.js";

/** @type {Headline} */
const INVITATION = { text: "Click a part of the cluster, and break it", detail: "" };
const SCENARIO_FILE = /\.(ya?ml|json)$/i;
const MAX_FILE_BYTES = 2 ** 20;

/** @param {{file: string, text: string}} source @returns {Lesson[]} The first one is the start cluster. */
function clustersOf({ text }) {
  return text.split(/^---\n/m).map(part => {
    const [line, file] = part.match(/^# (\S+\.yaml)\b.*\n/) ?? ["", "playground.yaml"];
    return { file, text: part.slice(line.length), topic: "playground", question: "" };
  });
}

export class FreePlay {
  /**
   * @param {import("./rerun.js").RerunController} rerun
   * @param {(lesson: Lesson) => void} open Leads to a scenario that the user has opened.
   * @param {(source: {file: string, text: string}) => void} openChallenge
   */
  constructor(rerun, open, openChallenge) {
    const { data, history } = rerun;
    this.rerun = rerun;
    this.open = open;
    this.openChallenge = openChallenge;
    this.clusters = data.playground ? clustersOf(data.playground) : [];
    /** @type {Lesson | null} The scenario to which "Free play" returns. Null is that of the page's own runs. */
    this.home = data.runs.length ? null : this.clusters[0];
    const chooser = Object.assign(make(document.body, "input"), { type: "file", multiple: true, hidden: true });
    chooser.id = "scenario-file";
    chooser.onchange = () => {
      this.openFiles([...chooser.files ?? []]);
      chooser.value = "";  // the user can open the same file again
    };
    const button = addButton(rerun.dock.links, "Open", "open", () => chooser.click());
    button.title = "Open a scenario file. Select the files that it reads together with it.";
    history.keepTools.before(button);
  }

  get isAtCluster() { return this.clusters.some(cluster => cluster === this.rerun.lesson); }

  /** Shows the scenario of free play as the user has left it. */
  async resume() {
    if (!this.rerun.resume(this.home) && this.home) await this.run(this.home);
  }

  /**
   * Runs the unchanged text of a scenario. Returns whether it ran.
   * @param {Lesson} lesson
   */
  async run(lesson) {
    const { rerun, rerun: { screen, dock } } = this;
    const isCluster = this.clusters.includes(lesson);
    if (isCluster) this.home = lesson;
    if (!await rerun.openLesson(lesson)) return false;
    if (!isCluster) return true;
    dock.invitingRun = screen.run;
    dock.reset();
    screen.announce(INVITATION);
    return true;
  }

  /**
   * An invalid file leaves the current scenario on the screen.
   * @param {File[]} files a scenario, and the files that it reads
   */
  async openFiles(files) {
    const { engine, dock: { status }, live } = this.rerun;
    const scenario = files.find(file => SCENARIO_FILE.test(file.name)) ?? files[0];
    if (!scenario) return;
    const reject = (/** @type {string[]} */ reasons) => {
      status.textContent = "";
      make(status, "b", "", `${scenario.name} was not opened.`);
      for (const reason of reasons) make(status, "p", "", reason);
      status.scrollIntoView({ block: "nearest" });
    };
    const large = files.find(file => file.size > MAX_FILE_BYTES);
    if (large) return reject([`${large.name} is larger than 1 MiB.`]);
    const read = async (/** @type {File} */ file) => ({ file: file.name, text: await file.text() });
    const ordered = [scenario, ...files.filter(file => file !== scenario)];
    const [source, ...data] = await Promise.all(ordered.map(read)).catch(() => []);
    if (!source) return reject(["The browser cannot read it."]);
    const options = { seed: "", sets: [], variant: "", run: false };
    const response = await engine.send({ ...source, ...options, data: [...live.data, ...data] });
    if (response?.status !== 0) {
      const errors = (response?.diagnostics.places ?? []).filter(place => place.error)
        .map(({ file, line, column, message }) => `${line ? `${file}:${line}:${column}` : file}: ${message}`);
      return reject(errors.length ? errors : [engineError(response)]);
    }
    if (isChallenge(source.text)) return this.openChallenge(source);
    this.home = { ...source, data, topic: "playground", question: "" };
    return this.open(this.home);
  }
}

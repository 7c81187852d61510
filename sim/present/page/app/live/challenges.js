// The challenges of the playground: their buttons in the navigation bar, and the way from one of them into free play.
import { ChallengePanel } from "../challenge/challenge_panel.js";
import { addButton, byId } from "../common/dom.js";
import { EngineClient } from "./engine.js";
import { MenuActions } from "./menu_actions.js";

const OWN = { id: "challenge", label: "Your challenge" };
/** In seconds. "Follow a record" sends it this long after the fault, so that the fault affects it. */
const AFTER_FAULT = 0.25;

/** @param {string} text of a scenario */
export const isChallenge = text => /^["']?challenge["']? *:/m.test(text);

export class Challenges {
  /** @param {import("./playground.js").Playground} playground @param {string} last the view after the last challenge */
  constructor(playground, last) {
    const { data, engine } = playground.rerun;
    this.playground = playground;
    /** @type {ListedChallenge[]} */
    this.list = [];
    for (const source of data.challenges ?? []) {
      const id = source.file.replace(/^\d+-|\.yaml$/g, "");
      this.add({ ...source, id, label: id[0].toUpperCase() + id.slice(1) });
    }
    this.panel = new ChallengePanel(byId("challenge"), {
      engine: new EngineClient(engine.packed),
      next: listed => {
        const next = this.list[this.list.indexOf(listed) + 1];
        return { label: next?.label ?? "Free play", open: () => playground.navigate(next?.id ?? last) };
      },
      explore: (listed, run, part) => this.explore(listed, run, part),
    });
  }

  /** @param {string} id */
  find(id) { return this.list.find(listed => listed.id === id); }

  /**
   * Adds the user's own challenge in place of an earlier one, and returns its view.
   * @param {{file: string, text: string}} source
   */
  addOwn({ file, text }) {
    this.list = this.list.filter(listed => listed.id !== OWN.id);
    this.playground.navigation.querySelector(`[data-do=${OWN.id}]`)?.remove();
    this.add({ ...OWN, file, text });
    return OWN.id;
  }

  /** @private @param {ListedChallenge} listed */
  add(listed) {
    const { navigation } = this.playground;
    const button = addButton(navigation, listed.label, listed.id, () => this.playground.navigate(listed.id));
    navigation.children[this.list.length].after(button);  // the name of the program is first
    this.list.push(listed);
  }

  /**
   * Shows the challenge of a view, or none. The button of the open challenge leads back to its question.
   * @param {string} view
   */
  show(view) {
    const listed = this.find(view);
    if (listed) this.panel.open(listed, !this.panel.root.hidden);
    else this.panel.close();
  }

  /** @private @type {import("../challenge/challenge_panel.js").ChallengeHost["explore"]} */
  async explore({ file, text, label }, { run: { variant }, fault, records }, part) {
    const { engine, screen, history: versions } = this.playground.rerun;
    const request = { file, text, variant, data: [], seed: "", sets: [], run: false, save: label };
    const alone = (await engine.send(request))?.diagnostics.scenario;
    if (!alone) return;
    history.pushState(null, "", "#");
    if (!await this.playground.open({ file, text: alone, topic: "playground", question: "" })) return;
    if (part === "details") byId("details").scrollIntoView();
    if (part !== "record") return;
    const t = Number((fault.t + AFTER_FAULT).toFixed(3));
    const key = screen.run.pictures?.boxes[0][2] ?? records[0].label.key;
    const send = new MenuActions(screen.run, screen.frame, t).send(Object.keys(screen.run.producers)[0], key);
    if ((await versions.apply(send, t))?.page) screen.follow(send.follow);
  }
}

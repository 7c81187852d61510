// The player: the buttons for the steps, the speed and the time axis. It can stay in view while the page scrolls.
import { addButton, make, setText } from "../common/dom.js";

/** @type {[number, string][]} See Playback.speed. */
const SPEEDS = [[0, "Auto"], [0.01, "0.01×"], [0.1, "0.1×"], [1, "1×"], [5, "5×"], [20, "20×"], [100, "100×"]];

export class Player {
  /** @param {HTMLElement} parent @param {import("./first_screen.js").FirstScreen} screen */
  constructor(parent, screen) {
    this.slot = make(parent, "div", "player-slot");
    this.root = make(this.slot, "div", "screen-player");
    const controls = make(this.root, "div", "screen-controls");
    addButton(controls, "❮", "previous-step", () => screen.goToStep(screen.step - 1), "Previous step");
    this.playButton = addButton(controls, "Play", "play", () => screen.togglePlay());
    addButton(controls, "❯", "next-step", () => screen.goToStep(screen.step + 1), "Next step");
    const label = make(controls, "label", "player-speed");
    make(label, "span", "", "Speed");
    const speed = make(label, "select");
    speed.setAttribute("aria-label", "Speed");
    speed.title = "Auto shows each step for at least 5 s. 1× is real time.";
    for (const [value, text] of SPEEDS) make(speed, "option", "", text).value = String(value);
    speed.onchange = () => {
      screen.playback.speed = Number(speed.value);
      if (screen.playing) screen.seek(screen.t);
    };
    this.track = make(this.root, "div", "step-track");
    this.legend = make(this.root, "div", "screen-legend");
  }

  /** @param {boolean} playing */
  showState(playing) {
    setText(this.playButton, playing ? "Pause" : "Play");
  }

  /**
   * On a narrow screen, the legend stays with the strips, so that the player covers less of the diagram.
   * @param {boolean} narrow
   */
  placeLegend(narrow) {
    if (narrow) this.slot.before(this.legend);
    else this.root.append(this.legend);
  }

  /** Holds the player at the top of the window after its place has scrolled out. A sticky one ends with its parent. */
  keepInView() {
    const { slot, root } = this;
    const update = () => {
      const docked = slot.getBoundingClientRect().top < 0;
      if (docked === root.classList.contains("is-docked")) return;
      slot.style.height = docked ? `${slot.offsetHeight}px` : "";
      root.classList.toggle("is-docked", docked);
    };
    addEventListener("scroll", update, { passive: true });
    addEventListener("resize", update);
  }
}

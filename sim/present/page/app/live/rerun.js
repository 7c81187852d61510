// Change it and run it again: the new run stands beside the old one.
import { byId } from "../common/dom.js";
import { many, seconds } from "../model/text.js";
import { Runner } from "./engine.js";
import { grips, switches, titleOf } from "./switches.js";
import { controls } from "./controls.js";
import { pack, read, unpack } from "./url_fragment.js";
import { choosing, lessonOf, lessons, searcher } from "./lessons.js";

/** @typedef {import("./url_fragment.js").Made} Made */
/** @typedef {{made: Made, origin: Run, command: string}} Past what a run was made of */
/**
 * @typedef {object} Acts
 * @property {(runs: Run[]) => void} open they take the place of all
 * @property {(run: Run, old: Run) => void} beside one more run, next to the one that it was made of
 * @property {(variant: string) => void} choose the run of that variant is looked at
 * @property {() => void} moved the address changes
 */

/** @param {PageData} page */
const runsOf = page => page.runs.map(({ label, run }) => ({ ...run, label }));

export class Again {
  /** @param {PageData} data @param {Packed} packed @param {Acts} acts */
  constructor(data, packed, acts) {
    this.data = data;
    this.live = data.live || { sets: [], data: [] };
    this.acts = acts;
    this.runner = new Runner(packed);
    /** @type {WeakMap<Run, Past>} */
    this.past = new WeakMap();
    /** @type {Run | null} the one that is looked at */
    this.run = null;
    /** @type {Run[]} */
    this.runs = [];
    /** @type {Map<string, string>} settings that differ from the origin's, by path */
    this.changes = new Map();
    this.seed = this.file = this.link = "";
    this.running = false;
    this.turn = this.waits = 0;
    this.bar = controls({ seed: seed => { this.seed = seed; this.draw(); }, run: all => { if (this.running) this.runner.stop(); else this.go(all); },
      write: () => this.write(this.bar.sheet.hidden), typed: () => this.check(), command: () => this.run ? this.pastOf(this.run).command : this.data.command });
    this.draft = this.bar.draft;
    document.body.classList.add("live");
    if (data.lessons) this.teach(data.lessons);
  }

  /** @param {Lesson[]} all */
  teach(all) {
    const back = byId("ways").insertBefore(document.createElement("button"), byId("reason"));
    back.textContent = "← all questions";
    back.dataset.do = "lessons";
    back.onclick = () => { this.runner.stop(); choosing(true); byId("words").focus(); history.pushState(null, "", "#"); };
    const search = searcher(new Runner(this.runner.packed), all, this.data.synonyms || "");
    lessons(byId("lessons"), all, search, lesson => { history.pushState(null, "", location.hash || "#"); this.learn(lesson); });
    addEventListener("popstate", () => {
      const { made } = read(location.hash);
      if (made && made === this.link) choosing(false); else if (/^$|~/.test(location.hash)) this.restore(made);
    });
  }

  /**
   * The text is seen, or not.
   * @param {boolean} yes
   */
  write(yes) {
    this.bar.sheet.hidden = !yes;
    document.body.classList.toggle("writing", yes);
    this.bar.paper.setAttribute("aria-pressed", String(yes));
    dispatchEvent(new Event("resize"));  // pictures have less room, or more
  }

  /**
   * The file that a run came from.
   * @param {Run} run
   */
  source(run) {
    const all = this.data.sources, stem = (/** @type {string} */ file) => file.replace(/\.\w+$/, "");
    const own = all.filter(s => run.label.startsWith(stem(s.file))).sort((a, b) => b.file.length - a.file.length);
    return all.length > 1 && own.length ? own[0] : all[0] || { file: "scenario.yaml", text: "" };
  }

  /** @param {Run} run @returns {Past} */
  pastOf(run) {
    const made = { file: this.source(run).file, sets: [], seed: "", variant: run.variant };
    return this.past.get(run) || { made, origin: run, command: this.data.command };
  }

  /**
   * A run is looked at: its settings stand there.
   * @param {Run} run @param {Run[]} runs
   */
  show(run, runs) {
    this.runs = runs;
    if (run !== this.run) {
      const { made } = this.pastOf(run);
      if (made.file !== this.file) this.draft.text = this.source(run).text;
      this.run = run;
      this.file = made.file;
      this.changes = new Map(made.sets);
      this.seed = run.seed;
    }
    this.draw();
  }

  /**
   * What it is without any change; "": nobody has seen that.
   * @param {Switch} one
   */
  before(one) {
    const run = /** @type {Run} */ (this.run), { origin, made } = this.pastOf(run), same = (origin.settings.switches || []).find(s => s.path === one.path);
    return origin === run && made.sets.some(([path]) => path === one.path) ? "" : same ? same.value : one.value;
  }

  draw() {
    const run = this.run;
    if (!run) return;
    const all = (run.settings.switches || []).slice(0, 8), valueOf = (/** @type {Switch} */ one) => this.changes.get(one.path) || this.before(one) || one.value;
    const turn = (/** @type {Switch} */ one, /** @type {string} */ value) => {
      if (value === this.before(one)) this.changes.delete(one.path); else this.changes.set(one.path, value);
      this.draw();
    };
    switches(this.bar.knobs, all, valueOf, one => this.before(one) || valueOf(one), turn);
    grips(byId("grips"), all, run.end, valueOf, turn);
    this.bar.luck.value = this.seed;
    this.bar.every.hidden = !run.variant;
    this.bar.main.classList.toggle("due", this.differs(run));
  }

  /**
   * Does what is set differ from what is seen?
   * @param {Run} run
   */
  differs(run) {
    const { made } = this.pastOf(run), sorted = (/** @type {[string, string][]} */ sets) => JSON.stringify([...sets].sort());
    return this.seed !== run.seed || sorted([...this.changes]) !== sorted(made.sets) || this.draft.text !== (made.text === undefined ? this.source(run).text : made.text);
  }

  /** @param {boolean} all every variant @returns {Order} */
  order(all) {
    const units = new Map(((this.run && this.run.settings.switches) || []).map(one => [one.path, one.unit || ""]));
    const sets = [...this.changes].map(([path, value]) => `${path}=${value}${units.get(path) || ""}`);
    return { file: this.file, text: this.draft.text, data: this.live.data, seed: this.seed, run: true,
      sets: [...this.live.sets, ...sets], variant: all || !this.run ? "" : this.run.variant };
  }

  /** What is wrong is said while one writes. */
  check() {
    this.draw();
    clearTimeout(this.waits);
    this.waits = setTimeout(async () => {
      if (this.running) return;
      const text = this.draft.text, answer = await this.runner.ask({ ...this.order(false), run: false });
      if (answer && text === this.draft.text) this.draft.tell(answer.findings);
    }, 400);
  }

  /**
   * Told to those who do not see the new pictures.
   * @param {boolean} yes
   */
  quiet(yes) { this.bar.told.classList.toggle("seen", yes); }

  /**
   * Runs what an order says; tells how far it is, and what is wrong with it.
   * @param {Order} order @param {number} end
   */
  async ask(order, end) {
    const turn = ++this.turn, { main, told } = this.bar, began = performance.now();
    this.running = true;
    main.textContent = "Stop";
    document.body.classList.add("running");
    this.quiet(false);
    told.textContent = "Starting …";
    const answer = await this.runner.ask(order, t => { told.textContent = `${seconds(t)}${end ? ` of ${seconds(end)}` : ""} simulated …`; });
    if (turn !== this.turn) return null;  // stopped for another one
    this.running = false;
    main.textContent = "Run again";
    document.body.classList.remove("running");
    if (!answer) { told.textContent = "Stopped."; return null; }
    this.draft.tell(answer.findings);
    this.quiet(!!answer.page && answer.page.runs.length > 0);
    if (answer.page && answer.page.runs.length) {
      told.textContent = `Simulated in ${seconds((performance.now() - began) / 1000)}.`;
      return answer.page;
    }
    const wrong = answer.findings.places.filter(f => f.error).length;
    told.textContent = wrong ? `The scenario has ${many(wrong, "error")} and was not run.` : "The scenario was not run.";
    this.write(true);
    return null;
  }

  /** @param {boolean} all every variant, in the place of what is here */
  async go(all) {
    const old = this.run;
    if (!old) { await this.learn({ topic: "", file: this.file, question: byId("name").textContent || "", text: this.draft.text }); return; }
    const order = this.order(all), source = this.source(old), { origin } = this.pastOf(old);
    /** @type {Made} */
    const made = { file: this.file, text: order.text === source.text ? undefined : order.text, sets: [...this.changes], seed: this.seed === origin.seed ? "" : this.seed, variant: order.variant };
    const page = await this.ask(order, old.end);
    if (!page) return;
    const runs = runsOf(page), run = runs[0], { command } = page;
    if (runs.length > 1 || all) {
      const origins = this.runs.map(one => this.pastOf(one).origin);
      for (const one of runs) this.past.set(one, { made: { ...made, variant: "" }, origin: origins.find(o => o.variant === one.variant) || one, command });
      this.acts.open(runs);
    } else if (run.fingerprint === old.fingerprint) {
      this.quiet(false);
      this.bar.told.textContent = `The run is identical to the previous one (fingerprint ${run.fingerprint}).`;
    } else {
      run.label = [run.variant, ...this.names(made)].filter(Boolean).join(", ") || "rerun";
      this.past.set(run, { made, origin, command });
      if (innerWidth <= 800) this.write(false);  // little room: the result comes first
      this.acts.beside(run, old);
    }
    this.address();
  }

  /**
   * One setting is changed and the run done again.
   * @param {Run} run @param {string} set PATH=VALUE
   */
  attempt(run, set) {
    if (this.running) return;
    const at = set.indexOf("=");
    this.show(run, this.runs);
    this.changes.set(set.slice(0, at), set.slice(at + 1));
    this.draw();
    this.go(false);
  }

  /**
   * What was changed, in words.
   * @param {Made} made
   */
  names(made) {
    const all = (this.run && this.run.settings.switches) || [];
    return [...made.sets.map(([path, value]) => {
      const one = all.find(s => s.path === path);
      return one ? `${titleOf(all, one)}${one.unit ? ` ${value} ${one.unit}` : `=${value}`}` : `${path}=${value}`;
    }), made.seed && `seed ${made.seed}`, made.text !== undefined && "scenario edited"].filter(Boolean);
  }

  /** The link says which scenario this is. */
  async address() {
    if (!this.run) return;
    const past = this.past.get(this.run);
    this.link = past || this.data.lessons ? await pack(past ? past.made : { file: this.file, sets: [], seed: "", variant: "" }) : "";
    this.acts.moved();
  }

  /**
   * A scenario from its beginning: a lesson of the playground, or one's own.
   * @param {Lesson} lesson
   */
  async learn(lesson) {
    this.runner.stop();
    choosing(false);
    this.write(!lesson.topic);  // whoever begins one wants to write
    document.body.classList.add("empty");
    byId("name").textContent = lesson.question;
    byId("answer").textContent = "";
    this.run = null;
    this.file = lesson.file;
    this.draft.text = lesson.text;
    const page = await this.ask({ file: lesson.file, text: lesson.text, data: [], seed: "", sets: [], variant: "", run: true }, 0);
    if (!page) return false;
    document.body.classList.remove("empty");
    Object.assign(this.data, page, { question: lesson.topic && lesson.question });
    this.acts.open(runsOf(page));
    this.address();
    return true;
  }

  /**
   * What a link says: it is run again.
   * @param {string} word
   */
  async restore(word) {
    const made = word ? await unpack(word) : null, all = this.data.lessons;
    const lesson = made && all && (lessonOf(all, made.file) || made.text !== undefined && { topic: "", file: made.file, question: made.file, text: made.text });
    if (all && !lesson) { choosing(true); return; }
    if (!made || lesson && !await this.learn(lesson) || made.text === undefined && !made.sets.length && !made.seed) return;
    this.acts.choose(made.variant);
    if (made.text !== undefined) this.draft.text = made.text;
    this.changes = new Map(made.sets);
    if (made.seed) this.seed = made.seed;
    await this.go(!made.variant && !!this.run && !!this.run.variant);
  }
}

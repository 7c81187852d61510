// What a link can name: the views of the page, the shipped scenarios, and the scenarios of the page's own runs.

const TEMPLATE_TEXT = `name: acks=all loses no acknowledged record when the leader crashes
start: warm
duration: 30s
topics:
  orders: { config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 200/s, config: { acks: all } }
consumers:
  billing: { topics: [orders], members: 2 }
timeline:
  - { id: kill, at: 10s, crash: leader of orders-0, for: 8s }
expect:
  - lost(checkout) == 0
`;
/** @type {Lesson} */
export const TEMPLATE =
  { topic: "", file: "my-scenario.yaml", question: "Write your own scenario", text: TEMPLATE_TEXT };

/** The labels of the playground's views, apart from the challenges and free play. */
export const VIEWS = { exercises: "Exercises", course: "Course", lessons: "Lessons", search: "Ask a question" };
export const OWN_CHALLENGE = "challenge";

/** @param {TextFile} source @returns {Scenario} */
export const scenarioOf = ({ file, text }) => ({ file, text, data: [], options: [], seed: "", variant: "" });

/** @param {TextFile} lesson @returns {Scenario} */
export const scenarioOfLesson = lesson => ({ ...scenarioOf(lesson), isLesson: true });

/**
 * Scenarios with the same key have the same runs.
 * @param {Scenario} scenario
 */
export const keyOfRuns = ({ file, text, ran = text, data, options, seed, variant, change, isClicked, isLesson }) =>
  JSON.stringify([file, ran, data, options, seed, variant, change, !!isClicked, !!isLesson]);

/** @param {Scenario | undefined} a @param {Scenario | undefined} b */
export const isSameScenario = (a, b) => a === b || !!a && !!b && a.text === b.text && keyOfRuns(a) === keyOfRuns(b);

/** @param {string} file */
const stemOf = file => file.replace(/\.\w+$/, "");

/** @param {string} text */
function clustersOf(text) {
  return text.split(/^---\n/m).map(part => {
    const [line, file] = part.match(/^# (\S+\.yaml)\b.*\n/) ?? ["", "playground.yaml"];
    return scenarioOf({ file, text: part.slice(line.length) });
  });
}

export class Catalogue {
  /** @param {PageData} data @param {boolean} canRun whether the page has an engine */
  constructor(data, canRun) {
    this.canRun = canRun;
    this.isPlayground = canRun && !!data.lessons;
    this.hasOwnRuns = data.runs.length > 0;
    const steps = (data.course ?? []).map(step => ({ ...step, topic: step.chapter, question: step.title }));
    /** @type {Lesson[]} */
    this.lessons = this.isPlayground ? [...data.lessons ?? [], ...steps, TEMPLATE] : [];
    /** The first one is the start cluster of free play. */
    this.clusters = data.playground ? clustersOf(data.playground.text) : [];
    /** @type {ListedChallenge[]} */
    this.challenges = (data.challenges ?? []).map(source => {
      const id = source.file.replace(/^\d+-|\.yaml$/g, "");
      return { ...source, id, label: id[0].toUpperCase() + id.slice(1) };
    });
    const views = [...Object.keys(VIEWS), "review", OWN_CHALLENGE, ...this.challenges.map(({ id }) => id)];
    this.views = this.isPlayground ? views : [];
    const { seed = "", variant = "" } = data.runs[0]?.run ?? {};
    /** @type {Scenario[]} */
    this.own = data.sources.map(source => ({
      ...scenarioOf(source), data: data.live?.data ?? [], options: data.live?.sets ?? [], seed,
      variant: data.runs.length === 1 ? variant : "",
    }));
    this.onlyOwn = this.own.length === 1 ? this.own[0] : undefined;
  }

  /** @param {Scenario} scenario */
  isOwn(scenario) { return this.own.some(own => isSameScenario(own, scenario)); }

  /**
   * The scenario of one of the page's own runs. With several files, its label begins with the name of its file.
   * @param {Run} run
   */
  ownOf(run) {
    const named = this.own.filter(({ file }) => run.label.startsWith(stemOf(file)));
    return named.sort((a, b) => b.file.length - a.file.length)[0] ?? this.own[0];
  }

  /** @param {string} file */
  shipped(file) {
    const lesson = this.lessons.find(one => one.file === file);
    return lesson ? scenarioOfLesson(lesson) : this.clusters.find(cluster => cluster.file === file);
  }

  /** @param {string} name of a file, without its extension */
  has(name) { return !!this.shipped(`${name}.yaml`) || this.own.some(({ file }) => stemOf(file) === name); }

  /**
   * The name of a shipped scenario that is unchanged, or else "".
   * @param {Scenario} scenario
   */
  nameOf(scenario) {
    const isShipped = scenario.file !== TEMPLATE.file && isSameScenario(scenario, this.shipped(scenario.file));
    return isShipped ? stemOf(scenario.file) : "";
  }

  /**
   * The scenario that a link names. Release 0.8.0 also wrote the name of a user's file, which is often the template's.
   * @param {string} name @returns {{scenario?: Scenario, notice?: string}}
   */
  named(name) {
    if (this.own.some(({ file }) => stemOf(file) === name) && !this.shipped(`${name}.yaml`)) return {};
    const scenario = this.shipped(`${name}.yaml`);
    if (!scenario) throw new Error(`This page has no lesson named “${name}”.`);
    const notice = `This link has only the name ${scenario.file}, and not its text. The page shows an example instead.`;
    return scenario.file === TEMPLATE.file ? { scenario, notice } : { scenario };
  }

  /**
   * Converts the scenario in a link of release 0.8.0 or earlier, which has only its changes.
   * @param {ReleasedLink} link @param {string[]} sets its settings as PATH=VALUE @returns {Scenario}
   */
  fromReleasedLink({ file, text, seed = "", variant = "", clicked, complete }, sets) {
    const own = seed || text || !this.isPlayground ? this.own.find(one => one.file === file) : undefined;
    const original = own ?? this.shipped(file);
    if (!original && text === undefined) throw new Error(`This page has no scenario named “${file}”.`);
    const base = original ?? scenarioOf({ file, text: text ?? "" });
    if (text === undefined && !sets.length && seed === base.seed) return base;
    const before = original && { text: base.text, options: base.options, seed: base.seed, variant };
    return {
      ...base, text: text ?? base.text, options: [...complete ? [] : base.options, ...sets],
      seed: seed || (complete ? "" : base.seed), variant, isClicked: clicked,
      change: { name: "Changes of the link", label: "Changes of the link", before },
    };
  }
}

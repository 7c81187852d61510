// The engine in a worker: unpacked when it is first needed, ended when somebody stops it.

/** What the worker does; its text becomes a script of its own, so it uses nothing from here. */
function work() {
  /** @param {string} text gzip in base64 */
  const unpack = async text => {
    const bytes = Uint8Array.from(atob(text), c => c.charCodeAt(0));
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  };
  /** @type {Promise<Engine> | undefined} */
  let ready;
  let asked = 0, told = 0;
  /** @param {Packed} packed @returns {Promise<Engine>} */
  const start = async packed => {
    const [script, wasmBinary] = await Promise.all([unpack(packed.script), unpack(packed.wasm)]);
    importScripts(URL.createObjectURL(new Blob([script])));
    return Kafkasim({ wasmBinary, progress: seconds => {
      if (performance.now() < told + 100) return;
      told = performance.now();
      postMessage({ asked, seconds });
    } });
  };
  onmessage = async ({ data }) => {
    if (data.packed) { ready = start(data.packed); return; }
    try {
      const engine = await /** @type {Promise<Engine>} */ (ready);
      asked = data.asked;
      const text = JSON.stringify(data.order), size = engine.lengthBytesUTF8(text) + 1, place = engine._malloc(size);
      engine.stringToUTF8(text, place, size);
      const status = engine._kafkasim_obey(place), read = (/** @type {number} */ at) => JSON.parse(engine.UTF8ToString(at) || "null");
      engine._free(place);
      postMessage({ asked, answer: { status, findings: read(engine._kafkasim_findings()), page: read(engine._kafkasim_page()) } });
    } catch (broken) {
      postMessage({ asked: data.asked, answer: { status: 3, findings: { text: `The simulator stopped with an error: ${broken}`, places: [] }, page: null } });
    }
  };
}

/** @typedef {{resolve: (answer: Answer | null) => void, progress: (seconds: number) => void}} Waiting */

export class Runner {
  /** @param {Packed} packed */
  constructor(packed) {
    this.packed = packed;
    this.asked = 0;
    /** @type {Worker | null} */
    this.worker = null;
    /** @type {Map<number, Waiting>} */
    this.waiting = new Map();
  }

  /**
   * Answers come in the order of the questions; null: it was stopped.
   * @param {Order | SearchOrder} order @param {(seconds: number) => void} [progress] simulated so far
   * @returns {Promise<Answer | null>}
   */
  ask(order, progress = () => undefined) {
    const worker = this.worker || this.start(), asked = ++this.asked;
    worker.postMessage({ asked, order });
    return new Promise(resolve => this.waiting.set(asked, { resolve, progress }));
  }

  start() {
    const script = URL.createObjectURL(new Blob([`(${work})()`], { type: "text/javascript" })), worker = new Worker(script);
    worker.postMessage({ packed: this.packed });
    worker.onmessage = ({ data }) => {
      const waits = this.waiting.get(data.asked);
      if (!waits) return;
      if (!data.answer) { waits.progress(data.seconds); return; }
      this.waiting.delete(data.asked);
      waits.resolve(data.answer);
    };
    return this.worker = worker;
  }

  stop() {
    if (this.worker) this.worker.terminate();
    this.worker = null;
    for (const { resolve } of this.waiting.values()) resolve(null);
    this.waiting.clear();
  }
}

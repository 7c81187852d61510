// Runs the WebAssembly engine in a worker. The worker starts with the first request, and stop() terminates it.

/** The code of the worker. Its source text becomes a separate script, so it must not use other names of this module. */
function workerMain() {
  /** @param {string} text gzip in base64 */
  const unpack = async text => {
    const bytes = Uint8Array.from(atob(text), c => c.charCodeAt(0));
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  };
  /** @type {Promise<Engine> | undefined} */
  let ready;
  let requestId = 0, lastProgressAt = 0;
  /** @param {PackedEngine} packed @returns {Promise<Engine>} */
  const start = async packed => {
    const [script, wasmBinary] = await Promise.all([unpack(packed.script), unpack(packed.wasm)]);
    importScripts(URL.createObjectURL(new Blob([script])));
    return Kafkasim({ wasmBinary, progress: seconds => {
      if (performance.now() < lastProgressAt + 100) return;
      lastProgressAt = performance.now();
      postMessage({ requestId, seconds });
    } });
  };
  onmessage = async ({ data }) => {
    if (data.packed) { ready = start(data.packed); return; }
    try {
      const engine = await /** @type {Promise<Engine>} */ (ready);
      requestId = data.requestId;
      const text = JSON.stringify(data.request), size = engine.lengthBytesUTF8(text) + 1, pointer = engine._malloc(size);
      engine.stringToUTF8(text, pointer, size);
      const status = engine._kafkasim_obey(pointer), read = (/** @type {number} */ address) => JSON.parse(engine.UTF8ToString(address) || "null");
      engine._free(pointer);
      postMessage({ requestId, response: { status, diagnostics: read(engine._kafkasim_findings()), page: read(engine._kafkasim_page()) } });
    } catch (error) {
      postMessage({ requestId: data.requestId, response: { status: 3, diagnostics: { text: `The simulator stopped with an error: ${error}`, places: [] }, page: null } });
    }
  };
}

/** @typedef {{resolve: (response: EngineResponse | null) => void, progress: (seconds: number) => void}} PendingRequest */

export class EngineClient {
  /** @param {PackedEngine} packed */
  constructor(packed) {
    this.packed = packed;
    this.requestId = 0;
    /** @type {Worker | null} */
    this.worker = null;
    /** @type {Map<number, PendingRequest>} */
    this.pending = new Map();
  }

  /**
   * Sends a request. Responses arrive in the order of the requests. The result is null if the worker was stopped.
   * @param {RunRequest | SearchRequest} request @param {(seconds: number) => void} [progress] receives the simulated time
   * @returns {Promise<EngineResponse | null>}
   */
  send(request, progress = () => undefined) {
    const worker = this.worker || this.start(), requestId = ++this.requestId;
    worker.postMessage({ requestId, request });
    return new Promise(resolve => this.pending.set(requestId, { resolve, progress }));
  }

  start() {
    const script = URL.createObjectURL(new Blob([`(${workerMain})()`], { type: "text/javascript" })), worker = new Worker(script);
    worker.postMessage({ packed: this.packed });
    worker.onmessage = ({ data }) => {
      const pending = this.pending.get(data.requestId);
      if (!pending) return;
      if (!data.response) { pending.progress(data.seconds); return; }
      this.pending.delete(data.requestId);
      pending.resolve(data.response);
    };
    return this.worker = worker;
  }

  stop() {
    if (this.worker) this.worker.terminate();
    this.worker = null;
    for (const { resolve } of this.pending.values()) resolve(null);
    this.pending.clear();
  }
}

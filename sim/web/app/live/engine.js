// Sends requests to the simulator: the WebAssembly engine in a worker, or the server of `kafkasim report --serve`.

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

/** The worker starts with the first request, and stop() terminates it. */
class WorkerEngine {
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
   * @param {EngineRequest} request @param {(seconds: number) => void} progress
   * @returns {Promise<EngineResponse | null>}
   */
  send(request, progress) {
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

const NANOSECONDS_PER_SECOND = 1e9;
const HTTP_FORBIDDEN = 403, HTTP_TOO_LARGE = 413;
const SERVER_IS_GONE =
  "The server does not respond. Start it again with the same command, and open its new address.";

/** @param {string} text @returns {EngineResponse} */
const serverFailure = text => ({ status: 2, diagnostics: { text, places: [] }, page: null });

/**
 * Reads the server's answer: lines with the simulated time, and then the response as a JSON object.
 * @param {ReadableStream<Uint8Array>} body @param {(seconds: number) => void} progress
 * @returns {Promise<EngineResponse>}
 */
async function readServerAnswer(body, progress) {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let text = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    text += decoder.decode(chunk.value, { stream: true });
    const lines = /^[\d\n]*\n/.exec(text)?.[0] || "";
    text = text.slice(lines.length);
    const latest = lines.trim().split("\n").pop();
    if (latest) progress(Number(latest) / NANOSECONDS_PER_SECOND);
  }
  return JSON.parse(text);
}

/** Sends one request at a time. stop() disconnects, and the server then ends the run. */
class ServerEngine {
  /** @param {string} url */
  constructor(url) {
    this.url = url;
    this.aborter = new AbortController();
    /** @type {Promise<EngineResponse | null>} */
    this.lastResponse = Promise.resolve(null);
    /** The server keeps no state, so each search repeats the lessons of the first one. */
    this.search = {};
  }

  /** @param {EngineRequest} request @param {(seconds: number) => void} progress */
  send(request, progress) {
    const body = JSON.stringify("query" in request ? Object.assign(this.search, request) : request);
    const { signal } = this.aborter;
    this.lastResponse = this.lastResponse
      .then(() => this.post(body, signal, progress))
      .catch(() => serverFailure(SERVER_IS_GONE))
      .then(response => signal.aborted ? null : response);
    return this.lastResponse;
  }

  /** @param {string} body @param {AbortSignal} signal @param {(seconds: number) => void} progress */
  async post(body, signal, progress) {
    const answer = await fetch(this.url, { method: "POST", body, signal });
    if (answer.ok && answer.body) return readServerAnswer(answer.body, progress);
    if (answer.status === HTTP_FORBIDDEN) return serverFailure(await answer.text());
    if (answer.status === HTTP_TOO_LARGE) return serverFailure("The scenario and its files are too large.");
    return serverFailure(`The server rejected the request with HTTP status ${answer.status}.`);
  }

  stop() {
    this.aborter.abort();
    this.aborter = new AbortController();
  }
}

/** @param {EngineResponse | null} response */
export const engineError = response => response?.diagnostics.text || "The simulator has stopped.";

let pendingRequests = 0;

/**
 * The cursor shows that the page waits for the engine.
 * @param {number} change
 */
function countRequests(change) {
  pendingRequests += change;
  document.body.toggleAttribute("data-waiting", pendingRequests > 0);
}

export class EngineClient {
  /** @param {PackedEngine & {url?: string}} packed A served page has only `url`. */
  constructor(packed) {
    this.packed = packed;
    this.backend = packed.url ? new ServerEngine(packed.url) : new WorkerEngine(packed);
  }

  /**
   * Sends a request. Responses arrive in the order of the requests. The result is null if stop() came first.
   * @param {EngineRequest} request
   * @param {(seconds: number) => void} [progress] receives the simulated time
   * @returns {Promise<EngineResponse | null>}
   */
  send(request, progress = () => undefined) {
    countRequests(1);
    return this.backend.send(request, progress).finally(() => countRequests(-1));
  }

  /** Ends all requests that have no response yet. */
  stop() { this.backend.stop(); }
}

// Holds the state of the page. It keeps that state in the browser's history, and has each new one drawn.

/** Browsers limit how often a page may change its history. */
const ADDRESS_DELAY_MS = 300, KEEP_INTERVAL_MS = 500;

/**
 * @typedef {object} StoreHost
 * @property {(hash: string) => Promise<PageState | null>} read Throws an Error that says why a link does not open.
 * @property {(state: PageState) => Promise<string>} write
 * @property {() => Promise<PageState>} start The state of an address without a fragment.
 * @property {(state: PageState, cause: StateCause) => void | Promise<void>} draw It ends with drawn() or reject(),
 *   unless a newer state has come first.
 */

export class PageStore {
  /** @param {StoreHost} host */
  constructor(host) {
    this.host = host;
    /** @type {PageState} */
    this.state = { view: "" };
    /** While the page does not show the state yet, a player cannot change it. */
    this.isDrawing = true;
    /** @type {((state: PageState, cause: StateCause) => void)[]} */
    this.observers = [];
    this.addressTimer = this.keptAt = 0;
  }

  /** Shows the state of the browser's address, now and whenever the user changes it. */
  open() {
    addEventListener("popstate", () => this.restore());
    return this.restore();
  }

  /**
   * Goes to another place. Back returns to the present one.
   * @param {PageState} state
   */
  go(state) {
    this.keep();
    try {
      history.pushState(null, "");
    } catch {
      // The new state then replaces the present entry.
    }
    return this.show(state, "navigation");
  }

  /**
   * Changes the state at the present place. The result resolves when it is drawn.
   * @param {Partial<PageState>} changes @param {StateCause} [cause]
   */
  set(changes, cause = "action") {
    return this.show({ ...this.state, notice: undefined, ...changes }, cause);
  }

  /**
   * The page now shows the state.
   * @param {Partial<PageState>} [choices] what the view has chosen where the state left a choice
   */
  drawn(choices = {}) {
    this.isDrawing = false;
    delete document.body.dataset.drawing;
    this.note(choices);
  }

  /**
   * Records what the page already shows, such as the time of a player.
   * @param {Partial<PageState>} changes
   */
  note(changes) {
    if (this.isDrawing) return;
    this.update({ ...this.state, ...changes }, "action");
    if (performance.now() > this.keptAt + KEEP_INTERVAL_MS) this.keep();
  }

  /**
   * The state names something that this page lacks.
   * @param {string} reason
   */
  async reject(reason) {
    const { state } = this;
    const start = await this.host.start();
    const notice = `This link cannot be opened. ${reason}`;
    if (state === this.state) await this.show({ ...start, notice }, "navigation");
  }

  /** An address that shows the present state. */
  async link() {
    return location.href.split("#")[0] + await this.host.write(this.state);
  }

  /** @private An entry of the history has its state, which is newer than its address while the user types. */
  async restore() {
    clearTimeout(this.addressTimer);
    this.isDrawing = true;
    document.body.dataset.drawing = "yes";
    const left = this.state = { ...this.state };  // a view that still loads must not draw
    try {
      const state = history.state?.page ?? await this.host.read(location.hash) ?? await this.host.start();
      if (left === this.state) return this.show(state, "navigation");
    } catch (error) {
      if (left === this.state) return this.reject(error instanceof Error ? error.message : "");
    }
    return undefined;
  }

  /** @private @param {PageState} state @param {StateCause} cause */
  show(state, cause) {
    this.isDrawing = true;
    document.body.dataset.drawing = "yes";
    this.update(state, cause);
    this.keep();
    return this.host.draw(state, cause);
  }

  /** @private @param {PageState} state @param {StateCause} cause */
  update(state, cause) {
    this.state = state;
    for (const observe of this.observers) observe(state, cause);
    document.body.dataset.address = "stale";
    clearTimeout(this.addressTimer);
    this.addressTimer = setTimeout(async () => {
      const hash = await this.host.write(state);
      if (state !== this.state) return;
      this.keep(hash === "#" ? location.href.split("#")[0] : hash);
      delete document.body.dataset.address;
    }, ADDRESS_DELAY_MS);
  }

  /** @private @param {string} [address] */
  keep(address) {
    this.keptAt = performance.now();
    try {
      history.replaceState({ page: { ...this.state, notice: undefined } }, "", address);
    } catch {
      // The browser refuses a change that is too frequent or too large. The next change tries again.
    }
  }
}

/** Tells when a state has lasted for some time without a break. */

/** The longest delay that `setTimeout` supports. */
export const MAX_TIMEOUT_MS = 2 ** 31 - 1;

export class StateTimer {
  hasExpired = false;
  readonly #onExpiry: () => void;
  #timeout: NodeJS.Timeout | undefined;

  constructor(onExpiry: () => void) {
    this.#onExpiry = onExpiry;
  }

  /** The state holds. Only the first call since `reset` has an effect. The timer does not keep the process alive. */
  start(delayMs: number): void {
    if (this.#timeout || delayMs === Number.POSITIVE_INFINITY) return;
    this.#timeout = setTimeout(this.#expire, Math.min(delayMs, MAX_TIMEOUT_MS)).unref();
  }

  /** The state does not hold. */
  reset(): void {
    if (!this.#timeout) return;
    clearTimeout(this.#timeout);
    this.#timeout = undefined;
    this.hasExpired = false;
  }

  readonly #expire = (): void => {
    this.hasExpired = true;
    this.#onExpiry();
  };
}

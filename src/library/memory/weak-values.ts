/** A map that does not keep its values alive. It also drops their entries in a thread that never returns to its event loop. */

const MIN_SWEEP_SIZE = 8;

interface Entry<V extends object> {
  readonly ref: WeakRef<V>;
  readonly onCollected: (() => void) | undefined;
}

export class WeakValues<K, V extends object> {
  readonly #entries = new Map<K, Entry<V>>();
  readonly #finalizer = new FinalizationRegistry<K>((key) => this.#dropIfCollected(key));
  #sweepSize = MIN_SWEEP_SIZE;

  get(key: K): V | undefined {
    return this.#entries.get(key)?.ref.deref();
  }

  /** @param onCollected - must not refer to `value`. It is not called if the key gets another value first. */
  set(key: K, value: V, onCollected?: () => void): void {
    const replaced = this.#entries.get(key);
    if (replaced) this.#finalizer.unregister(replaced);
    const entry = { ref: new WeakRef(value), onCollected };
    this.#entries.set(key, entry);
    this.#finalizer.register(value, key, entry);
    if (this.#entries.size >= this.#sweepSize) this.#sweep();
  }

  values(): V[] {
    return [...this.#entries.values()].flatMap(({ ref }) => ref.deref() ?? []);
  }

  /** Returns the number of values that have not been collected. */
  count(): number {
    this.#sweep();
    return this.#entries.size;
  }

  /** A FinalizationRegistry calls back only from the event loop. */
  #sweep(): void {
    for (const key of this.#entries.keys()) this.#dropIfCollected(key);
    this.#sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * this.#entries.size);
  }

  #dropIfCollected(key: K): void {
    const entry = this.#entries.get(key);
    if (!entry || entry.ref.deref()) return;
    this.#entries.delete(key);
    this.#finalizer.unregister(entry);
    entry.onCollected?.();
  }
}

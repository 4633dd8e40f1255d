/**
 * The learner's work in `localStorage`. Each value is plain text under a key of its own, and no key names a build of the
 * page. So a newer page finds everything, and two tabs overwrite nothing of each other.
 */

const PREFIX = 'crosscore course/';
const PROBE = 'probe';

/** Dispatches `change` after each write, `external` after a write of another tab, and `cleared` after any tab has deleted the work. */
class Store extends EventTarget {
  /** What the browser has refused to store. */
  readonly #unsaved = new Map<string, string>();
  #isBroken = false;

  constructor() {
    super();
    this.#isBroken = !this.#write(PROBE, '');
    addEventListener('storage', ({ key, newValue }) => {
      // Only `clear` removes keys. The key is null if the browser has emptied the whole storage.
      if (key !== null && !key.startsWith(PREFIX)) return;
      if (newValue === null) this.#forget();
      else this.dispatchEvent(new Event('external'));
    });
  }

  /** Whether work is lost when the page is closed. */
  get isFailing(): boolean {
    return this.#isBroken || this.#unsaved.size > 0;
  }

  get(key: string): string | null {
    try {
      return this.#unsaved.get(key) ?? localStorage.getItem(PREFIX + key);
    } catch {
      return null; // the browser denies the storage
    }
  }

  set(key: string, value: string): void {
    this.#unsaved.set(key, value);
    // There may be room again for what was refused earlier.
    for (const [name, text] of this.#unsaved) if (this.#write(name, text)) this.#unsaved.delete(name);
    this.#isBroken &&= this.#unsaved.size > 0;
    this.dispatchEvent(new Event('change'));
  }

  /** Removes the work of every page of the course that shares this storage. */
  clear(): void {
    try {
      for (const key of this.keys()) localStorage.removeItem(PREFIX + key);
    } catch {} // the browser denies the storage, so it has nothing
    this.#forget();
  }

  /** Returns the keys that begin with `start`, sorted. */
  keys(start = ''): string[] {
    const keys = new Set(this.#unsaved.keys());
    try {
      for (const key of Object.keys(localStorage)) if (key.startsWith(PREFIX)) keys.add(key.slice(PREFIX.length));
    } catch {} // the browser denies the storage
    return [...keys].filter((key) => key.startsWith(start) && key !== PROBE).sort();
  }

  #forget(): void {
    this.#unsaved.clear();
    this.dispatchEvent(new Event('cleared'));
  }

  #write(key: string, value: string): boolean {
    try {
      localStorage.setItem(PREFIX + key, value);
      return true;
    } catch {
      return false;
    }
  }
}

export const store: Store = new Store();

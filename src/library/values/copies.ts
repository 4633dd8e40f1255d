/** The objects that a walk has met, with their copies. */

/** Searching this many objects one by one is faster than hashing them, unless the walk needs a Map anyway. */
const MAX_SEARCHED = 256;
const MAX_SEARCHED_BESIDE_MAP = 16;
/** V8 limits a Map to twice this size. */
const MAX_MAP_SIZE = 2 ** 23;
/** If more objects than this occur twice, they may form a long chain. */
const MAX_COMMON = 8;

export class Copies {
  /** The latest objects and their copies, which are not in the Maps. */
  readonly #recent: object[] = [];
  readonly #recentCopies: object[] = [];
  #maps: Map<object, object>[] | undefined;
  #common: Set<object> | undefined;
  readonly #known: Copies | undefined;

  /** @param known - those of an enclosing walk, which are found too. */
  constructor(known?: Copies) {
    this.#known = known;
  }

  /** Whether a walk that starts at a part of the value may go much deeper than this one did. */
  get mayBeChained(): boolean {
    return (this.#common?.size ?? 0) > MAX_COMMON;
  }

  find(object: object): object | undefined {
    const copy = this.#lookUp(object) ?? this.#known?.find(object);
    if (copy && !this.mayBeChained) this.#common = (this.#common ?? new Set<object>()).add(copy);
    return copy;
  }

  /** Returns the copy. */
  add<T extends object>(object: object, copy: T): T {
    this.#recent.push(object);
    if (this.#recentCopies.push(copy) > (this.#maps ? MAX_SEARCHED_BESIDE_MAP : MAX_SEARCHED)) this.#keepRecent();
    return copy;
  }

  #keepRecent(): void {
    this.#maps ??= [new Map()];
    if (this.#maps[this.#maps.length - 1].size >= MAX_MAP_SIZE) this.#maps.push(new Map());
    const map = this.#maps[this.#maps.length - 1];
    for (let at = 0; at < this.#recent.length; at++) map.set(this.#recent[at], this.#recentCopies[at]);
    // Setting the length to 0 would free the arrays, and allocating them again takes longer.
    while (this.#recent.pop()) this.#recentCopies.pop();
  }

  /** In the order in which the walk has met them. */
  copies(): object[] {
    return [...(this.#maps ?? []).flatMap((map) => [...map.values()]), ...this.#recentCopies];
  }

  /** The objects that the walk has met. */
  originals(): object[] {
    return [...(this.#maps ?? []).flatMap((map) => [...map.keys()]), ...this.#recent];
  }

  #lookUp(object: object): object | undefined {
    const at = this.#recent.indexOf(object);
    if (at >= 0) return this.#recentCopies[at];
    const maps = this.#maps;
    let copy: object | undefined;
    for (let at = 0; maps && at < maps.length && !copy; at++) copy = maps[at].get(object);
    return copy;
  }
}

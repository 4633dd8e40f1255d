/** The objects that a walk has met, with their copies. */

/** Up to this many objects are searched one by one, which is faster than hashing them. */
const MAX_SEARCHED = 16;
/** V8 limits a Map to twice this size. */
const MAX_MAP_SIZE = 2 ** 23;
/** If more objects than this occur twice, they may form a long chain. */
const MAX_COMMON = 8;

export class Copies {
  /** The first objects and their copies, in turn. */
  readonly #first: object[] = [];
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
    if (this.#maps) {
      if (this.#maps[0].size === MAX_MAP_SIZE) this.#maps.unshift(new Map());
      this.#maps[0].set(object, copy);
    } else if (this.#first.push(object, copy) > 2 * MAX_SEARCHED) this.#maps = [new Map(this.entries())];
    return copy;
  }

  /** In the order in which the walk has met them. */
  copies(): object[] {
    if (!this.#maps) return this.#first.filter((_, at) => at % 2 === 1);
    return this.#maps.toReversed().flatMap((map) => [...map.values()]);
  }

  entries(): [object: object, copy: object][] {
    if (this.#maps) return this.#maps.toReversed().flatMap((map) => [...map]);
    const entries: [object, object][] = [];
    for (let at = 0; at < this.#first.length; at += 2) entries.push([this.#first[at], this.#first[at + 1]]);
    return entries;
  }

  #lookUp(object: object): object | undefined {
    const [first, maps] = [this.#first, this.#maps];
    if (!maps) {
      for (let at = 0; at < first.length; at += 2) if (first[at] === object) return first[at + 1];
      return undefined;
    }
    let copy: object | undefined;
    for (let at = 0; at < maps.length && !copy; at++) copy = maps[at].get(object);
    return copy;
  }
}

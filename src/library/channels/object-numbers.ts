/** Numbers the objects of a message in the order in which they occur, to find those that occur again. */

/** Up to this many objects are searched one by one, which is faster than hashing them. */
const MAX_SEARCHED = 32;

export class ObjectNumbers {
  readonly #objects: object[] = [];
  /** Most messages repeat no object, and a Set tells that in half the time of a Map. */
  #seen: Set<object> | undefined;
  #numbers: Map<object, number> | undefined;

  /** Returns the number of an object that has occurred before. A new object gets the next number, and the result is -1. */
  find(object: object): number {
    const objects = this.#objects;
    if (objects.length < MAX_SEARCHED) {
      for (let at = 0; at < objects.length; at++) if (objects[at] === object) return at;
    } else {
      this.#seen ??= new Set(objects);
      if (this.#seen.add(object).size === objects.length) return this.#lookUp(object);
    }
    objects.push(object);
    return -1;
  }

  #lookUp(object: object): number {
    this.#numbers ??= new Map();
    for (let at = this.#numbers.size; at < this.#objects.length; at++) this.#numbers.set(this.#objects[at], at);
    return this.#numbers.get(object)!;
  }
}

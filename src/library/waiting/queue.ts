/** A first-in, first-out queue from which any entry can be removed. */

export interface Entry<T> {
  readonly value: T;
}

/** An entry that is not in the queue links to itself. */
class Link<T> implements Entry<T> {
  readonly value: T;
  previous: Link<T> = this;
  next: Link<T> = this;

  constructor(value: T) {
    this.value = value;
  }
}

/**
 * A circular doubly linked list, so every operation takes constant time. In V8, `shift()` of a long array and taking
 * the first element of a Set both take time in proportion to the length.
 */
export class Queue<T> {
  readonly #sentinel = new Link(undefined as T);

  /** The oldest entry. */
  get first(): Entry<T> | undefined {
    const { next } = this.#sentinel;
    return next === this.#sentinel ? undefined : next;
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let link = this.#sentinel.next; link !== this.#sentinel; link = link.next) yield link.value;
  }

  push(value: T): Entry<T> {
    const link = new Link(value);
    this.moveToBack(link);
    return link;
  }

  /** Adds an entry before all others. */
  unshift(value: T): void {
    this.#insert(new Link(value), this.#sentinel.next);
  }

  moveToBack(entry: Entry<T>): void {
    this.remove(entry);
    this.#insert(entry as Link<T>, this.#sentinel);
  }

  #insert(link: Link<T>, before: Link<T>): void {
    link.previous = before.previous;
    link.next = before;
    link.previous.next = link;
    link.next.previous = link;
  }

  /** Does nothing if the entry was removed before. */
  remove(entry: Entry<T>): void {
    const link = entry as Link<T>;
    link.previous.next = link.next;
    link.next.previous = link.previous;
    link.previous = link;
    link.next = link;
  }
}

/** The producers' messages, as the consumer knows them for its check. */
import { isDeepStrictEqual } from 'node:util';

/** A longer text would only take memory. */
const MAX_KEY_LENGTH = 200;

export class Originals {
  readonly #byProducer: readonly (readonly unknown[])[];
  #byKey: ReadonlyMap<string, readonly unknown[]> | undefined;

  /** @param byProducer - a structured clone of each producer's messages. */
  constructor(byProducer: readonly (readonly unknown[])[]) {
    this.#byProducer = byProducer;
  }

  /** The messages of one producer must arrive in order. Those of several may arrive at any position. */
  mayArriveAt(position: number, message: unknown): boolean {
    const clone = structuredClone(message); // a channel keeps more of an error than a clone does
    const isSame = (original: unknown): boolean => isDeepStrictEqual(clone, original);
    const [first, ...others] = this.#byProducer;
    if (others.length === 0) return isSame(first[position % first.length]);

    this.#byKey ??= Map.groupBy(this.#byProducer.flat(), keyOf);
    // Equal messages can have different keys, because a declared type decides the order of the fields.
    return this.#byKey.get(keyOf(clone))?.some(isSame) || this.#byProducer.some((own) => own.some(isSame));
  }
}

/** The key only shortens the search. */
function keyOf(message: unknown): string {
  try {
    return JSON.stringify(message, withoutBinaries).slice(0, MAX_KEY_LENGTH);
  } catch {
    return ''; // it has a cycle
  }
}

function withoutBinaries(_name: string, value: unknown): unknown {
  if (ArrayBuffer.isView(value)) return value.byteLength;
  return typeof value === 'bigint' ? String(value) : value;
}

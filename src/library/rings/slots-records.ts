/** Slots that hold a record with declared fields each. */

import type { Words } from '../../contract.ts';
import { codedError, typeError } from '../memory/errors.ts';
import {
  checkedValues,
  checkedValuesSource,
  describe,
  FIELD_TYPES,
  type Fields,
  generate,
  recordSource,
  rejectField,
  SCALAR_ARRAYS,
  type ScalarType,
} from '../queues/fields.ts';
import { type ElementsType, elementsOf, type Slots } from './slots.ts';

type Item = Record<string, unknown>;

const bytesOf = (type: ScalarType): number => SCALAR_ARRAYS[type].BYTES_PER_ELEMENT;

/** The size of a slot: a multiple of 8, so that the fields of all slots are aligned. */
export function recordBytes(fields: Fields<ScalarType>): number {
  return 8 * Math.ceil(Object.values(fields).reduce((sum, type) => sum + bytesOf(type), 0) / 8);
}

/** A field of slot `s` is element `s * step + index` of the array of its type. */
interface Place {
  readonly type: ScalarType;
  readonly step: number;
  readonly index: number;
}

/** Wider fields come first in a slot, so none needs padding. */
function placesOf(fields: Fields<ScalarType>): Place[] {
  const types = Object.values(fields);
  const slotBytes = recordBytes(fields);
  return types.map((type, i) => {
    const bytes = bytesOf(type);
    const before = types.map(bytesOf).filter((other, k) => other > bytes || (other === bytes && k < i));
    return { type, step: slotBytes / bytes, index: before.reduce((sum, other) => sum + other, 0) / bytes };
  });
}

interface Access {
  check(record: Item): void;
  copy(record: Item): Item;
  write(slot: number, record: Item): void;
  read(slot: number): Item;
  /** For each field. The caller checks the value. */
  readonly load: readonly ((slot: number) => unknown)[];
  readonly store: readonly ((slot: number, value: unknown) => void)[];
}

function accessTo(fields: Fields<ScalarType>, memory: Words): Access {
  const places = placesOf(fields);
  const arrays = Object.fromEntries(
    places.map(({ type }) => [`${type}s`, elementsOf(SCALAR_ARRAYS[type] as ElementsType, memory)]),
  );
  const elements = places.map(({ type, step, index }) => `${type}s[slot * ${step} + ${index}]`);
  const loads = places.map(({ type }, i) => (type === 'boolean' ? `${elements[i]} !== 0` : elements[i]));
  const stores = places.map(({ type }, i) => `${elements[i]} = ${type === 'boolean' ? `v${i} ? 1 : 0` : `v${i}`};`);
  const generated = generate<Access>(
    fields,
    arrays,
    `{
      check(record) { ${checkedValuesSource(fields)} },
      copy(record) { ${checkedValuesSource(fields)} return ${recordSource(fields, (i) => `v${i}`)}; },
      write(slot, record) { ${checkedValuesSource(fields)} ${stores.join(' ')} },
      read: (slot) => (${recordSource(fields, (i) => loads[i])}),
      load: [${loads.map((load) => `(slot) => ${load}`)}],
      store: [${stores.map((store, i) => `(slot, v${i}) => { ${store} }`)}],
    }`,
  );
  if (generated) return generated;

  const load = places.map(({ type, step, index }) => (slot: number) => {
    const value = arrays[`${type}s`][slot * step + index];
    return type === 'boolean' ? value !== 0 : value;
  });
  const store = places.map(({ type, step, index }) => (slot: number, value: unknown) => {
    arrays[`${type}s`][slot * step + index] = value;
  });
  return {
    check: (record) => checkedValues(fields, record),
    copy(record) {
      const values = checkedValues(fields, record);
      return Object.fromEntries(Object.keys(fields).map((name, i) => [name, values[i]]));
    },
    write(slot, record) {
      for (const [i, value] of checkedValues(fields, record).entries()) store[i](slot, value);
    },
    read: (slot) => Object.fromEntries(Object.keys(fields).map((name, i) => [name, load[i](slot)])),
    load,
    store,
  };
}

/** An object whose properties are the fields of one slot after the other. */
class RecordView {
  /** -1: none. */
  slot = -1;
  readonly record: Item;

  /** @param prototype - of its own: V8 makes an object a dictionary if another has other accessors under the same names. */
  constructor(fields: Fields, access: Access, prototype: object) {
    this.record = Object.create(prototype);
    for (const [i, [name, type]] of Object.entries(fields).entries()) {
      const [load, store, { accepts }] = [access.load[i], access.store[i], FIELD_TYPES[type]];
      Object.defineProperty(this.record, name, {
        enumerable: true,
        get: () => load(this.#claimedSlot()),
        set: (value) => store(this.#claimedSlot(), accepts(value) ? value : rejectField(fields, name, value)),
      });
    }
    Object.preventExtensions(this.record);
  }

  #claimedSlot(): number {
    if (this.slot >= 0) return this.slot;
    throw codedError(
      'ERR_CROSSCORE_INVALID_STATE',
      'This record was used after commit() or release(). To keep it, copy it first: { ...record }.',
    );
  }
}

export class RecordSlots implements Slots<Item, Item[]> {
  readonly hasRuns = false;
  // `declare`: see RingEnd.
  declare readonly check: Access['check'];
  declare readonly copy: Access['copy'];
  declare readonly write: Access['write'];
  declare readonly read: Access['read'];
  readonly #memory: Words;
  readonly #slotWords: number;
  readonly #reserved: RecordView;
  readonly #peeked: RecordView;

  constructor(fields: Fields<ScalarType>, memory: Words) {
    const access = accessTo(fields, memory);
    this.check = access.check;
    this.copy = access.copy;
    this.write = access.write;
    this.read = access.read;
    this.#memory = memory;
    this.#slotWords = recordBytes(fields) / 4;
    // Outside strict mode, an assignment to an undeclared field would be ignored.
    const guard = new Proxy({}, { set: (_, name, value) => rejectField(fields, String(name), value) });
    this.#reserved = new RecordView(fields, access, guard);
    this.#peeked = new RecordView(fields, access, {});
  }

  countOf(batch: Item[]): number {
    if (Array.isArray(batch)) return batch.length;
    throw typeError(`Expected an array of records, found ${describe(batch)}.`);
  }

  writeMany(slot: number, batch: Item[], from: number, count: number): void {
    for (let i = 0; i < count; i++) this.write(slot + i, batch[from + i]);
  }

  readMany(slot: number, batch: Item[], at: number, count: number): void {
    for (let i = 0; i < count; i++) batch[at + i] = this.read(slot + i);
  }

  newBatch(count: number): Item[] {
    return new Array(count);
  }

  copyBatch(batch: Item[], from: number): Item[] {
    const copied = new Array<Item>(batch.length);
    for (let at = from; at < batch.length; at++) copied[at] = this.copy(batch[at]);
    return copied;
  }

  firstOf(batch: Item[], count: number): Item[] {
    return batch.slice(0, count);
  }

  view(slot: number, _: number, isProducer: boolean): Item {
    // A field that the producer does not assign must not deliver the value of an earlier record.
    if (isProducer) for (let i = 0; i < this.#slotWords; i++) this.#memory[slot * this.#slotWords + i] = 0;
    const view = isProducer ? this.#reserved : this.#peeked;
    view.slot = slot;
    return view.record;
  }

  endView(isProducer: boolean): void {
    (isProducer ? this.#reserved : this.#peeked).slot = -1;
  }
}

/** Finds what makes items and results expensive to copy. */
import { types } from 'node:util';
import { collectionEntries, ownEntries } from '../../../io/own-data.ts';
import type { Payload } from '../protocol.ts';

type Weights = Record<Payload['content'], number>;

/** Cloning a value costs about as much as copying so many bytes. */
const VALUE_BYTES = 100;

export function payloadOf(items: Iterable<unknown>, results: Iterable<unknown>): Payload {
  const parts = Object.entries({ items, results }).flatMap(([side, values]) =>
    Object.entries(weightsOf(values)).map(([content, weight]) => ({ side, content, weight })),
  );
  const [{ side, content }] = parts.sort((a, b) => b.weight - a.weight);
  return { side, content } as Payload;
}

function weightsOf(values: Iterable<unknown>): Weights {
  const weights = { primitives: 0, objects: 0, strings: 0, buffers: 0 };
  const objects = new Set<object>();
  const add = (value: unknown, holder: keyof Weights): void => {
    weights[typeof value === 'object' && value !== null ? 'objects' : holder] += VALUE_BYTES;
    if (typeof value === 'string') weights.strings += value.length;
    else if (typeof value === 'object' && value !== null) objects.add(ArrayBuffer.isView(value) ? value.buffer : value);
  };
  for (const value of values) add(value, 'primitives');
  // The iteration also visits the objects that it adds.
  for (const object of objects)
    if (types.isArrayBuffer(object)) weights.buffers += object.byteLength;
    else for (const [, field] of entriesOf(object)) add(field, 'objects');
  return weights;
}

function entriesOf(object: object): Iterable<[unknown, unknown]> {
  return types.isMap(object) || types.isSet(object) ? collectionEntries(object) : ownEntries(object);
}

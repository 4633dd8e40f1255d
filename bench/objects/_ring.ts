/** `ring()` as a subject: each function is one call of the method that a program calls. */
import type { i32, RingSpec, Words } from '../../src/contract.ts';
import { DEFAULT_ALGORITHMS } from '../../src/library/defaults.ts';
import { type Ring, type RingOptions, ring } from '../../src/library/index.ts';
import { Attached } from '../ring/_attached.ts';
import { slotsFor } from '../ring/_slots.ts';
import { objectFields, optionsOf } from './_object.ts';
import { viewOf } from './_view.ts';

const DEFAULT_CAPACITY = 1024;

const rings = new Attached<Ring>();

export function init(words: Words, capacitySlots: i32, consumers: i32): void {} // done by connect

export function tryPush(words: Words, self: i32, value: i32): boolean {
  return rings.of(words).tryPush(value);
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  const item = rings.of(words).tryPop();
  if (item === undefined) return false;
  into[at] = item; // plain: the caller's words
  return true;
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  return rings.of(words).pushMany(viewOf(from, at, count), 0);
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  return rings.of(words).popMany(viewOf(into, at, count), 0);
}

export function blockingPush(words: Words, self: i32, value: i32): void {
  rings.of(words).push(value);
}

export function blockingPop(words: Words, self: i32): i32 {
  return rings.of(words).pop() as i32; // no scenario closes the ring
}

export function blockingPushMany(words: Words, self: i32, from: Words, at: i32, count: i32): void {
  rings.of(words).pushMany(viewOf(from, at, count));
}

export function blockingPopMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  return rings.of(words).popMany(viewOf(into, at, count));
}

export async function listen(words: Words, onItems: (items: Words) => boolean): Promise<void> {
  const single = new Int32Array(1);
  for await (const item of rings.of(words)) {
    single[0] = item;
    if (!onItems(single)) return;
  }
}

export function flush(words: Words, self: i32): void {
  rings.of(words).flush();
}

export function size(words: Words): i32 {
  return rings.of(words).size;
}

function unlessDefault(capacity: number): number | undefined {
  return capacity === DEFAULT_CAPACITY ? undefined : capacity;
}

/** The descriptor of `ring()` with this algorithm. */
export function ringObject(spec: RingSpec): RingSpec {
  const { layout, legend, tunables, ...facts } = spec;
  const algorithm = spec.name === DEFAULT_ALGORITHMS.ring ? undefined : spec.name;
  return {
    ...facts,
    ...objectFields<[RingOptions?], Ring>({
      create: ring,
      source: 'src/library/rings/ring.ts',
      args: ({ capacitySlots, messageBytes = 4, producers, consumers }) =>
        optionsOf({
          capacity: unlessDefault(slotsFor(capacitySlots, messageBytes)),
          producers: producers > 1 ? producers : undefined,
          consumers: consumers > 1 ? consumers : undefined,
          algorithm,
        }),
      variable: 'queue',
      algorithm,
      attach: (queue, words) => rings.add(words, queue),
    }),
    title: `The library’s ring() with ${algorithm ?? `its default, ${spec.name}`}`,
    restrictions: [
      'progress and overflow are those of tryPush and tryPop while no thread is parked; push and pop block',
      ...spec.restrictions,
    ],
    init,
    tryPush,
    tryPop,
    pushMany,
    popMany,
    blockingPush,
    blockingPop,
    blockingPushMany,
    blockingPopMany,
    listen,
    flush,
    size,
  };
}

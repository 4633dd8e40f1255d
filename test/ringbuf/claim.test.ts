import { expect, test } from 'vitest';
import { createRing } from '../../src/arena.ts';
import cached from '../../src/ringbuf/spsc-cached.ts';

const CAPACITY = 1024;

test.for([
  { length: 8, claimed: 16 },
  { length: 64, claimed: 16 },
  { length: 128, claimed: 0 },
])('256 items in batches of $length claim $claimed lines after them', ({ length, claimed }) => {
  const words = createRing(cached, CAPACITY, 1);
  const slots = words.subarray(cached.layout.SLOTS, cached.layout.SLOTS + CAPACITY).fill(-1);
  for (let pushed = 0; pushed < 256; pushed += length)
    cached.pushMany(words, 0, new Int32Array(length).fill(7), 0, length);
  expect(slots.filter((word) => word === 0)).toHaveLength(claimed);
});

// The model checker's rings are too small for real cache lines.
test.for([1, 7, 33, 64])('batches of %i overwrite no item, however full the ring is', (length) => {
  const words = createRing(cached, CAPACITY, 1);
  const into = new Int32Array(CAPACITY);
  let [pushed, popped] = [0, 0];
  for (let room = 1; room < 400; room++) {
    for (let count = 1; count > 0; pushed += count) {
      const batch = Int32Array.from({ length }, (_, i) => pushed + i + 1);
      count = cached.pushMany(words, 0, batch, 0, length);
    }
    expect(cached.popMany(words, 0, into, 0, room)).toBe(room);
    expect(into.subarray(0, room).findIndex((item, i) => item !== popped + i + 1)).toBe(-1);
    popped += room;
  }
});

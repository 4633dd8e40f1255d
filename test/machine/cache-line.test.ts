import { expect, test } from 'vitest';
import { readFrom } from '../../src/machine/read.ts';
import { cacheLineBytes } from '../../src/machine/topology/cache-line.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { syntheticTopology } from './synthetic-machine.ts';

test('without files on caches, the size of a line is unknown', () => {
  const none = readFrom({});
  expect(cacheLineBytes(none, readTopology(none))).toBeNull();
});

test('on Linux the first online CPU tells the size of a line', () => {
  const read = readFrom({ '/sys/devices/system/cpu/cpu1/cache/index0/coherency_line_size': '64\n' });
  expect(cacheLineBytes(read, syntheticTopology({ offline: [0] }))).toBe(64);
});

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import { readTopology } from '../../../src/machine/topology.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import { faultyCell } from './fixtures/cells.ts';

test('fresh workers that have exited leave no mappings behind', async ({ skip }) => {
  skip(process.platform !== 'linux' || !process.getBuiltinModule('node:ffi'), 'needs Linux and node:ffi');
  const { id } = readTopology().cpus.find((cpu) => cpu.online && cpu.allowed)!;
  const mappingsAfter = async (workers: number) => {
    for (let started = 0; started < workers; started += 2) {
      const cell = new OpenCell(faultyCell('work', [id, id]), TIMEOUT_MS);
      await cell.trial(1);
      expect(await cell.close()).toMatchObject([{ verified: true }, { verified: true }]);
    }
    return readFileSync('/proc/self/maps', 'utf8').split('\n').length;
  };
  const before = await mappingsAfter(20);
  // koffi leaves three for each worker. The cells' memories, until they are collected, take up to one.
  expect(((await mappingsAfter(80)) - before) / 80).toBeLessThan(2);
});

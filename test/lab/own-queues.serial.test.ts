/** A user's queue is measured through two instances of it. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../temporary-folder.ts';
import { plannedFor } from './invented-experiments.ts';
import { measureRows } from './scenarios/measure-rows.ts';

/** Items are positive, so 0 marks the empty slot. */
const SLOT = `const create = () => new Int32Array(new SharedArrayBuffer(4));
  const put = (slot, item) => Atomics.compareExchange(slot, 0, 0, item) === 0;
  const take = (slot) => Atomics.exchange(slot, 0, 0) || undefined;
  const polling = (slot) => ({ tryPush: (item) => put(slot, item), tryPop: () => take(slot) });`;

const queue = (open: string, more: string = ''): string =>
  `${SLOT} ${more} export default { kind: 'queue', create, open: ${open} };`;

function save(files: Record<string, string>): string[] {
  const folder = temporaryFolder(files);
  return Object.keys(files).map((name) => join(folder, name));
}

test('queues that poll, block or withhold their items, and async ones, return each item', async () => {
  const files = save({
    'polling.js': queue('polling'),
    'blocking.js': queue(`(slot) => ({
      push: (item) => put(slot, item) && Atomics.notify(slot, 0) >= 0,
      pop: () => Atomics.wait(slot, 0, 0) && take(slot),
    })`),
    'withholding.js': queue(`(slot) => {
      let held;
      return { ...polling(slot), tryPush: (item) => Boolean((held = item)), flush: () => put(slot, held) };
    }`),
    'promising.js': queue('(slot) => ({ push: async (item) => put(slot, item), pop: async () => take(slot) })'),
  });
  const sections = 'round-trip,round-trip-blocking,round-trip-async';
  const runs = await measureRows('ringbuf', ...files, '--section', sections, '--subjects', 'polling');
  for (const name of ['polling', 'blocking', 'withholding', 'promising']) {
    const { cell, error, violations, trials } = runs[name];
    expect([cell.scenario.spec.operations, error, [...violations]], name).toEqual(['round trips', null, []]);
    expect(trials[0].ops, name).toBeGreaterThan(0);
  }
});

test('a quick run has the round trip beside the same built-in rows, unless two instances share their state', async () => {
  const files = save({
    'mine.js': queue('polling'),
    'singleton.js': queue('(slot) => (opened ??= polling(slot))', 'let opened;'),
  });
  const { plan, lab } = await plannedFor(['ringbuf', ...files]);
  const rows = plan.sections.map(({ spec, cells }) => [
    spec.id,
    ...cells.map(({ subject }) => subject.spec.name).sort(),
  ]);
  expect(rows).toEqual([
    ['single', 'mine', 'ring()', 'singleton', 'spsc-cached', 'spsc-lamport'],
    ['round-trip', 'mine', 'ring()', 'spsc-cached', 'spsc-lamport'],
  ]);
  expect(lab.earlyWarnings).toMatchObject([{ code: 'scenario/single-instance', evidence: { subject: 'singleton' } }]);
});

test('all rows of a round trip wait in the same way', async () => {
  const [sleeping, polling] = save({
    'sleeping.js': queue('(slot) => ({ push: (item) => put(slot, item), pop: () => take(slot) })'),
    'polling.js': queue('polling'),
  });
  const roundTrips = async (...files: string[]) =>
    (await plannedFor(['ringbuf', ...files])).plan.sections
      .filter(({ spec }) => spec.id.startsWith('round-trip'))
      .map(({ spec, cells }) => [
        spec.id,
        ...cells.map((cell) => `${cell.subject.spec.name} ${cell.scenario.spec.name}`).sort(),
      ]);
  const blocking = ['ring() ping-pong-blocking', 'sleeping ping-pong-blocking'];
  expect(await roundTrips(sleeping)).toEqual([['round-trip', ...blocking]]);
  const [polled, other] = await roundTrips(sleeping, polling);
  expect([polled.slice(1).every((row) => row.endsWith(' ping-pong')), other]).toEqual([
    true,
    ['round-trip-blocking', ...blocking],
  ]);
});

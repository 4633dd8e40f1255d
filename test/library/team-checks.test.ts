/** When a team checks its data for writes. */
import { spawnSync } from 'node:child_process';
import { afterEach, expect, test, vi } from 'vitest';
import { team } from '../../src/library/index.ts';
import { CheckSchedule } from '../../src/library/team/check-schedule.ts';
import { copyOf } from '../../src/library/team/data-copy.ts';
import type * as loops from './team/plain-data.ts';

const LOOPS = new URL('team/plain-data.ts', import.meta.url);
const EACH = { to: 2, schedule: 'static' } as const;
const LOST = 'has written to data.rows.1,';
const createData = () => ({ rows: [[1], [2]] });
afterEach(() => vi.restoreAllMocks());

/** Returns the numbers of the checked loops, on a clock on which the slowest thread's check takes 1 s. */
function checkedLoops(loopSeconds: number, bodies: readonly number[], data: unknown = createData()): number[] {
  let seconds = 0;
  vi.spyOn(process, 'uptime').mockImplementation(() => seconds);
  const checkMs = new Float64Array(2);
  const schedule = new CheckSchedule(copyOf(data), checkMs);
  return [...bodies.keys()].filter((at) => {
    const isChecked = schedule.beforeLoop(bodies[at]);
    if (isChecked) checkMs.set([10, 1000]);
    seconds += loopSeconds + (isChecked ? 1 : 0);
    schedule.afterLoop();
    return isChecked;
  });
}

test('a check follows the first loop of each function, and then loops that have taken ten times as long', () => {
  expect(checkedLoops(1, Array(25).fill(0))).toEqual([0, 10, 20]);
  expect(checkedLoops(1, [0, 0, 1, 1, 0, 2])).toEqual([0, 2, 5]);
  expect(checkedLoops(10, [0, 0, 0])).toEqual([0, 1, 2]);
  expect(checkedLoops(0, [0, 0, 0], { out: new Int32Array(new SharedArrayBuffer(4)) })).toEqual([0, 1, 2]);
});

/** Stops the caller's clock, so that no further check is due. */
function stopClock(): void {
  const { afterLoop } = CheckSchedule.prototype;
  vi.spyOn(CheckSchedule.prototype, 'afterLoop').mockImplementation(function (this: CheckSchedule) {
    using _clock = vi.spyOn(process, 'uptime').mockReturnValue(0);
    afterLoop.call(this);
  });
}

async function teamAfterUncheckedWrite(writer: number, method: 'for' | 'forAsync') {
  stopClock();
  const threads = await team<typeof loops>(LOOPS, { threads: 2, data: createData() });
  await threads[method]('writeAt', EACH, -1);
  await threads[method]('writeAt', EACH, writer);
  return threads;
}

const WRITERS = [
  [0, 'for'],
  [1, 'for'],
  [0, 'forAsync'],
  [1, 'forAsync'],
] as const;

test.for(WRITERS)('setData throws for a write of thread %i in %s, and keeps the data', async ([writer, method]) => {
  await using threads = await teamAfterUncheckedWrite(writer, method);
  expect(() => threads.setData({ rows: [[3]] })).toThrow(LOST);
  expect(threads.collect('firstOfRow', EACH, 1)).toEqual([2, 2]);
  threads.setData({ rows: [[3]] });
  expect(threads.collect('firstOfRow', EACH, 0)).toEqual([3, 3]);
});

test.for(WRITERS)('close is rejected for a write of thread %i in %s', async ([writer, method]) => {
  const threads = await teamAfterUncheckedWrite(writer, method);
  threads.for('firstOfRow', { ...EACH, data: createData() }, 0);
  await expect(threads.close()).rejects.toThrow(LOST);
});

test('a write is not hidden by the error of a later loop', async () => {
  await using threads = await teamAfterUncheckedWrite(0, 'for');
  expect(() => threads.for('writeAndThrow', EACH, 0)).toThrow('after the write');
  expect(() => threads.setData(createData())).toThrow(LOST);

  threads.for('writeAt', EACH, -1);
  threads.for('writeAt', EACH, 1);
  expect(() => threads.for('throwAt', EACH, 0)).toThrow(LOST);
});

test('if setData comes while loops are pending, the next call fails for their writes', async () => {
  stopClock();
  await using threads = await team<typeof loops>(LOOPS, { threads: 2, data: createData() });
  const pending = [-1, 1].map((writer) => threads.forAsync('writeAt', EACH, writer));
  threads.setData({ rows: [[3]] });
  await Promise.all(pending);
  await expect(threads.collectAsync('firstOfRow', EACH, 0)).rejects.toThrow(LOST);
  expect(threads.collect('firstOfRow', EACH, 0)).toEqual([3, 3]);
});

const ENDINGS = ['globalThis.kept = threads', 'process.exit(0)', 'await threads.close({ force: true })'];

test.for(ENDINGS)('a program that ends with %s after a write exits with an error', (ending) => {
  const program = `
    import { team } from '${new URL('../../src/library/index.ts', import.meta.url)}';
    const threads = await team('${LOOPS}', { threads: 2, data: { rows: [[1], [2]] } });
    process.uptime = () => 0;
    for (const writer of [-1, 1]) threads.for('writeAt', { to: 2, schedule: 'static' }, writer);
    console.log('no error yet');
    ${ending};`;
  const url = `data:text/javascript,${encodeURIComponent(program)}`;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['-e', `import("${url}")`], { encoding: 'utf8' });
  expect([status, stdout.trim(), stderr]).toEqual([1, 'no error yet', expect.stringContaining(LOST)]);
});

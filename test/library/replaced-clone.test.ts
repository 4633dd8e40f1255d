/** Test set-ups often replace `structuredClone` with a JSON round trip, which copies shared memory and rejects little. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { pool, team, transfer } from '../../src/library/index.ts';
import { cloneValue } from '../../src/library/values/clone.ts';

const byJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

const FUNCTIONS = new URL(`data:text/javascript,
  globalThis.structuredClone = ${byJson};
  export default ({ total, fails }) => {
    if (fails) throw Object.assign(new Error(), { keys: new Set([1]) });
    total[0]++;
  };
  export function mark(from, to, { marks }) {
    marks.fill(1, from, to);
    return new Set([from]);
  }`);

beforeEach(() => void vi.stubGlobal('structuredClone', byJson));
afterEach(() => void vi.unstubAllGlobals());

test('a pool keeps the shared arrays and transfers of waiting calls, and the details of errors', async () => {
  await using workers = pool({ threads: 1 });
  const total = new Int32Array(new SharedArrayBuffer(4));
  const moved = new ArrayBuffer(8);
  const values = [...Array(5).fill({ total }), transfer({ total, moved }, [moved])];
  await Promise.all(values.map((value) => workers.run(value, FUNCTIONS)));
  expect([total[0], moved.byteLength]).toEqual([6, 0]);
  await expect(workers.run({ fails: true }, FUNCTIONS)).rejects.toHaveProperty('keys', new Set([1]));
  await expect(workers.map([{ total }, { total, method() {} }], FUNCTIONS, { chunk: 2 })).rejects.toThrow('item 1');
});

test('the calling thread of a team writes to shared data, and its results keep their types', async () => {
  const marks = new Int32Array(new SharedArrayBuffer(4));
  await using loops = await team(FUNCTIONS, { threads: 1, data: { marks } });
  expect(loops.collect('mark', { to: 1 })).toEqual([new Set([0])]);
  expect(marks[0]).toBe(1);
});

test('a clone is not confused with one that its getter makes, or with one that has failed', () => {
  expect(() => cloneValue([() => {}])).toThrow(expect.objectContaining({ name: 'DataCloneError' }));
  const outer = {
    get inner(): string[] {
      return cloneValue(['text']);
    },
  };
  expect(cloneValue(outer)).toEqual({ inner: ['text'] });
});

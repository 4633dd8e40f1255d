import { join } from 'node:path';
import { expect, test } from 'vitest';
import { takeTurns } from '../../src/lab/measure/turns.ts';
import { createRandom } from '../../src/stats/random.ts';

const ENTRY = join(import.meta.dirname, 'turns-process.ts');

interface Told {
  readonly name: string;
  readonly blocks: readonly (readonly [beganNs: string, endedNs: string])[];
}

test('runs measure one at a time and all reach a block before any begins the next; one that fails does not end the others', async () => {
  const seen: string[] = [];
  const ended = await takeTurns<Told>(
    ENTRY,
    ['a', 'broken', 'b'].map((name) => [name]),
    { step: (_, what) => void seen.push(what) },
    createRandom(1),
    new AbortController().signal,
  );
  expect(ended.map(({ result, exitCode }) => [result?.name, exitCode])).toEqual([
    ['a', 0],
    [undefined, 1],
    ['b', 0],
  ]);
  expect(ended[1].stderr).toContain('out of cheese');
  expect(seen).toContain('run 3 of 3: b');
  const blocks = ended.flatMap(({ result }) =>
    (result?.blocks ?? []).map(([from, to], block) => ({ from, to, block })),
  );
  blocks.sort((a, b) => Number(BigInt(a.from) - BigInt(b.from)));
  expect(blocks.map(({ block }) => block)).toEqual([0, 0, 1, 1, 2, 2]);
  for (const [i, { from }] of blocks.slice(1).entries())
    expect(BigInt(from)).toBeGreaterThanOrEqual(BigInt(blocks[i].to));
});

test('a series that is stopped keeps what its runs have measured', async () => {
  const stop = new AbortController();
  const progress = { step: (done: number) => done === 2 && stop.abort() };
  const ended = await takeTurns<Told>(ENTRY, [['a'], ['b']], progress, createRandom(1), stop.signal);
  for (const { result } of ended) expect(result?.blocks.length).toBeGreaterThan(0);
  expect(ended.flatMap(({ result }) => result?.blocks ?? []).length).toBeLessThan(6);
});

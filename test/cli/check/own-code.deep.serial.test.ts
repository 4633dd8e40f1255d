/** The three commands on a user's own module. */

import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { stressAdapter } from '../../../src/check/stress/adapter/stress-adapter.ts';
import { readResult } from '../../../src/results/format/read-result.ts';
import { screenFindings } from '../../../src/results/text/finding-text.ts';
import { findAdapter } from '../../../src/user-modules/inspect.ts';
import { ALLOWED_CPUS } from '../../allowed-cpus.ts';
import {
  adapter,
  BARRIER,
  CONDITION,
  LOCK,
  moduleFile,
  planted,
  QUEUE,
  RINGBUF,
  RWLOCK,
  SEMAPHORE,
  WEIGHTED,
} from '../../check/js/modules.ts';
import { ended, runLab, start } from '../lab-process.ts';

const SLEEPS = planted(LOCK, 'Atomics.notify(this.state, 0, 1)', '');

test('explore prints a trace with source lines, a diagram, and a command that replays it', async () => {
  const file = moduleFile(SLEEPS);
  const diagram = join(dirname(file), 'trace.html');
  const { code, stdout } = await ended(start('explore', file, '--quick', '--html', diagram));
  expect(code).toBe(4);
  expect(stdout).toContain('mine.js:9: while (Atomics.exchange');
  expect(existsSync(diagram)).toBe(true);
  const [, program, schedule] = /--program '(.*)' --replay (\S+)/.exec(stdout)!;
  const again = await ended(start('explore', file, '--program', program, '--replay', schedule));
  expect(again.code).toBe(4);
  expect(stdout).toContain(again.stdout.slice(0, again.stdout.indexOf('Add --html')));
});

test('explore exits with 5 if the code uses what is not modelled', async () => {
  const file = moduleFile(
    planted(
      LOCK,
      'new SharedArrayBuffer(4)',
      'new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true }).buffer',
    ),
  );
  const { code, stdout } = await ended(start('explore', file, '--quick'));
  expect([code, stdout]).toEqual([5, expect.stringContaining('Inconclusive: uses WebAssembly.')]);
});

test('explore stops a program at its time budget, and says how to raise it', async () => {
  const file = moduleFile(`export default { setup: () => new Int32Array(new SharedArrayBuffer(4)),
    threads: Array(7).fill((w) => { for (let i = 0; i < 30; i++) Atomics.add(w, 0, 1); }) };`);
  const { code, stdout } = await ended(start('explore', file, '--budget', '1'));
  expect([code, stdout]).toEqual([5, expect.stringContaining('add --budget 10.')]);
});

async function stressed(source: string, seconds: number, patienceMs = 30_000) {
  const choices = { mixtures: ['js'], cpus: ALLOWED_CPUS, mostThreads: 4, oneCpu: false, roundMs: [5, 20] } as const;
  const watcher = { compiled() {}, round() {}, quiet() {} };
  const request = { ...choices, seconds, seed: 1, patienceMs };
  return stressAdapter(await findAdapter(moduleFile(source)), request, watcher, new AbortController().signal);
}

test.each(Object.entries({ LOCK, SEMAPHORE, BARRIER, QUEUE, RINGBUF, WEIGHTED, RWLOCK, CONDITION }))(
  'stress passes %s',
  async (_, source) => {
    const { violation, tallies } = await stressed(source, 1);
    expect(violation).toBeNull();
    expect(tallies[0].operations).toBeGreaterThan(0);
  },
);

test.each([
  [adapter('lock', 'lock() {}, unlock() {}'), /critical section/],
  [planted(SEMAPHORE, 'held === permits', 'held > permits'), /permit|critical section/],
  [adapter('barrier', 'wait() {}'), /before thread \d had arrived/],
  [planted(QUEUE, 'w[2 + (head % capacity)]', 'w[2]'), /popped/],
  [RWLOCK.replaceAll(/read(Lock|Unlock)\(\) {/g, '$& return;'), /critical section/],
  // These two break mutual exclusion, which can also hang them. Either may show first.
  [planted(RWLOCK, 'readers < 0', 'readers < -1'), /critical section|a deadlock/],
  [planted(CONDITION, 'seen); this.lock();', 'seen);'), /critical section|a lost wake-up/],
  [SLEEPS, /No thread made progress for 5 s, with thread/],
])('stress finds planted bug %#', async (source, sentence) => {
  expect((await stressed(source, 40, 5000)).violation?.result.wrong).toMatch(sentence);
});

const MAX_RUNS = 4;

/** Repeats a run in which the hypervisor moved the CPUs so that a case has too few trials: no conclusion uses such a case. */
async function completeRun(lab: string, file: string, ...flags: string[]) {
  for (let run = 1; ; run++) {
    const out = join(dirname(file), `run-${run}`);
    const { code, stdout, stderr } = await runLab(lab, file, '--quick', '--threads', '2', ...flags, '--out', out);
    expect(code, stdout + stderr).toBe(0);
    const [result] = globSync(join(out, `own-${lab}/*.json`));
    const record = readResult(readFileSync(result, 'utf8'));
    const lacksTrials = record.cells.some(({ selection }) => selection && selection.blocks !== 'enough');
    if (!lacksTrials || run === MAX_RUNS) return { ...record, stdout };
  }
}

const asAsync = (source: string): string => source.replaceAll(/^\s*(lock|wait|push|pop)\(/gm, 'async $1(');

test.each([
  ['locks', 'mutex', LOCK],
  ['locks', 'mutex().lockAsync', asAsync(LOCK)],
  ['locks', 'semaphore().acquireAsync', SEMAPHORE],
  ['barriers', 'barrier', BARRIER],
  ['barriers', 'barrier().waitAsync', asAsync(BARRIER)],
  ['ringbuf', 'ring', RINGBUF],
  ['ringbuf', 'ring', QUEUE],
  ['ringbuf', 'ring().pushAsync()+popAsync', asAsync(QUEUE)],
])('lab %s ends with the ratio to %s() (%#)', { timeout: 0 }, async (lab, object, source) => {
  const file = moduleFile(source);
  const { overview, command, stdout } = await completeRun(lab, file, '--budget', '5');
  const pairs = screenFindings(overview).map(({ figure }) => new Set(figure.cells.map((id) => id.split('/')[2])));
  expect(pairs, stdout).toContainEqual(new Set(['mine', `${object}()`]));
  expect(command).toContain(`lab:${lab} -- ./${basename(file)}`);
});

test('a sweep has a column for each value, in order, and concludes about the user’s lock', { timeout: 0 }, async () => {
  const { headline, overview } = await completeRun('locks', moduleFile(LOCK), '--param', 'insideNs=0,200,2000');
  // The sentence opens with the values that have a winner, which depend on the machine.
  expect(headline).toMatch(/^With critical section (?:0 ns|200 ns|2 µs)/);
  expect(headline).toContain('mine');
  expect(overview.tables[0].heads.slice(0, 3)).toEqual(['0 ns', '200 ns', '2 µs']);
});

test('a queue in the lab of locks is sent to its own lab', async () => {
  const { code, stderr } = await runLab('locks', moduleFile(QUEUE));
  expect([code, stderr]).toEqual([2, expect.stringContaining('is a queue: run npm run lab:ringbuf')]);
});

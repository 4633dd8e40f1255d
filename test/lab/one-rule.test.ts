/** The same rule concludes under every flag. */

import { expect, test } from 'vitest';
import { screenOf } from '../../src/cli/lab/print.ts';
import { FLAGS, readRunRequest } from '../../src/cli/lab/request.ts';
import { readArguments } from '../../src/cli/terminal/arguments.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLabs } from '../../src/lab/find.ts';
import { planLab } from '../../src/lab/measure/measure.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { recordOf, registry, subjects } from '../labs/invented-runs.ts';
import { narrowedRun } from '../labs/narrowed-runs.ts';
import { recordedRun, withSteadyControl } from '../results/recorded-runs.ts';

const labs = await findLabs();

/** A lab's recorded trials of some algorithms, as if `--subjects` had named them. */
function narrowed(name: string, names: string[]): LabResult {
  return concluded(labs.get(name)!, narrowedRun(withSteadyControl(recordedRun(name)), names), subjects);
}

/** An invented run in which all algorithms but one take 200 ns. */
async function withParam(
  param: string,
  name = 'rwlocks',
  section = 'choosing-lock',
  winner = 'rw-ticket',
  winnerNs = 100,
): Promise<LabResult> {
  const lab = labs.get(name)!;
  const flags = ['--section', section, '--threads', '2', '--param', param];
  const planned = await planLab(lab, await readRunRequest(lab, readArguments(flags, FLAGS)));
  const record = recordOf(planned, ({ subject }) => ({ ns: subject.spec.name === winner ? winnerNs : 200 }));
  return concluded(planned.lab, { ...record, command: `npm run lab:${name} -- ${flags.join(' ')}` }, subjects);
}

/** Returns the recommended algorithm, and then its faster alternative. */
function recommended({ overview: { choice }, cells }: LabResult) {
  return [choice, choice?.alternative].flatMap((one) => cells.find(({ id }) => id === one?.cell)?.subject ?? []);
}

test.for(['barriers', 'locks', 'counters', 'ringbuf', 'delegation', 'waiting'])(
  'naming all algorithms of %s keeps its choice',
  (name) => {
    const whole = concluded(labs.get(name)!, withSteadyControl(recordedRun(name)), subjects);
    const named = narrowed(
      name,
      whole.cells.map(({ subject }) => subject),
    );
    expect(named.overview?.choice?.sentence).toBe(whole.overview.choice!.sentence);
    expect(recommended(named)).toEqual(recommended(whole));
    expect(named.overview.choice?.code).toBe(whole.overview.choice?.code);
  },
);

test('the faster of two named rows is advised, with its condition', () => {
  const record = narrowed('structures', ['chase-lev', 'deque-futex']);
  expect(record.headline).toMatch(/^With 2 threads \(in JavaScript\), chase-lev is \S+ as fast as deque-futex/);
  expect(recommended(record)).toEqual(['chase-lev']);
  expect(record.overview.choice?.sentence).toContain('but only if no thread but its owner pushes.');
});

test('rows that did different work are not compared', () => {
  expect(screenFindings(narrowed('structures', ['chase-lev', 'map-futex']).overview)).toEqual([]);
});

test('a named algorithm that the overview lacks is printed all the same', () => {
  const record = narrowed('delegation', ['inside-futex', 'inside-mcs']);
  const { isWhole, tables } = screenOf(labs.get('delegation')!, record, { verbose: false, registry });
  expect(isWhole).toBe(false);
  expect(tables[0].rows.map(({ name }) => name).sort()).toEqual(['inside-futex', 'inside-mcs']);
});

test('a section without a takeaway gets the finding about its own cases', () => {
  const { overview } = concluded(labs.get('waiting')!, recordedRun('waiting'), subjects);
  expect(overview.findings.find(({ section }) => section === 'crowded')?.sentence).toMatch(
    /^With 8 threads on 2 CPUs, spinning/,
  );
});

test('--param keeps the lab’s choice', async () => {
  const record = await withParam('insideNs=50');
  expect(record.headline).toContain('rw-ticket is 2.0x as fast as rwlock()');
  expect(recommended(record)).toEqual(['rwlock()', 'rw-ticket']);
  expect(record.overview?.choice?.code).toContain('rwlock()');
});

test('--param advises the options that suit the workload', async () => {
  const record = await withParam('readPercent=99', 'counters', 'read-heavy', 'counter(fetch-add)');
  expect(recommended(record)).toEqual(['counter(fetch-add)']);
  expect(record.overview.choice?.code).toContain("algorithm: 'fetch-add'");
});

test('a gain over a sequential baseline names the workload and the threads of the winner', async () => {
  const { headline } = await withParam('unitNs=10', 'speedup', 'unit-length', 'static-split');
  expect(headline).toMatch(/^With 2 threads \(your workload: .*10 ns.*\), static-split is 2\.0x/);
});

test('the time of an algorithm is not given as that of the object', () => {
  const { sentence } = narrowed('counters', ['fetch-add', 'per-thread']).overview!.choice!;
  expect(sentence).toMatch(/It was not measured.* per-thread \w+ \S+ \S+, which is faster than fetch-add in /);
});

test('the object is called the fastest row only if it clearly leads all others', async () => {
  const sentenceWith = async (rivalNs: number) =>
    (await withParam('insideNs=50', 'rwlocks', 'choosing-lock', 'rw-ticket', rivalNs)).overview?.choice?.sentence;
  expect(await sentenceWith(400)).toMatch(/it is about as fast as rw-/);
  expect(await sentenceWith(196)).toContain('it is about as fast as rw-ticket');
  expect(await sentenceWith(100)).toContain('2.0x as long as rw-ticket');
});

test('the winner of a sweep keeps its condition', async () => {
  const { choice } = (await withParam('insideNs=0,50')).overview;
  expect(choice?.alternative?.sentence).toContain('use rw-ticket only if each thread is pinned to its own CPU.');
});

/** The screen, the page, the slide and the CSV files have the same values: for every stored run, and for comparisons of them. */
import { basename, dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { AnyRun } from '../../src/results/format/schema.ts';
import { sideOf } from '../compare/series.ts';
import { externalData, NEEDS_DATA } from '../external-data.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { storedRuns } from '../labs/stored-runs.ts';
import { expectSameComparedValues, expectSameValues } from './same-values.ts';

const labs = await findLabs();
const gallery = storedRuns('reports/gallery');

describe.for(['reports/gallery', 'test/results/recorded', 'test/release', externalData('recorded')])('%s', (folder) => {
  const runs = folder === null ? [] : storedRuns(folder, folder === 'test/release' ? '*/results/' : '**/');
  test('has runs', ({ skip }) => {
    skip(folder === null, NEEDS_DATA);
    expect(runs.length).toBeGreaterThan(0);
  });

  test.for(runs)('%s', async ([, run]) => {
    const record = await reconcluded(run);
    await expectSameValues(record, record.request.workload ? undefined : labs.get(record.lab.name));
  });
});

test.for([
  'ringbuf --param pauses=1,32',
  'ringbuf --param batch=1,16,256',
  'ringbuf --section batches',
  'locks --param insideNs=200',
  'locks --param insideNs=0,200,2000 --threads 2,4',
  'locks --subjects tas,mcs --threads 1,2,4',
  'counters --threads 1,2,4',
  'barriers --threads 2,4',
  'waiting --section wake-up',
  'speedup --threads 1,2,4',
])('invented: %s', async (command) => {
  const planned = await plannedFor(command.split(' '));
  await expectSameValues(
    concludedFrom(planned, (name, { threads }) => 300 * name.length * threads),
    planned.lab,
  );
});

describe('comparisons', () => {
  /** By machine and file, so that a suite's labs stay together. */
  const files = Map.groupBy(gallery, ([name]) => name.replace(/\.json.*/, ''));
  const byName = Map.groupBy(files, ([path]) => basename(path));
  const sideFor = async (runs: readonly [string, AnyRun][]) =>
    sideOf(await Promise.all(runs.map(([, run]) => reconcluded(run))));

  test.for([...byName].filter(([, { length }]) => length > 1))('all machines with %s', async ([, alike]) => {
    expectSameComparedValues(await answerFor(await Promise.all(alike.map(([, runs]) => sideFor(runs)))));
  });

  test('two runs on one machine', async () => {
    const repeats = [...files].filter(([path]) => basename(dirname(path)) === 'ringbuf').slice(0, 2);
    const sides = await Promise.all(repeats.map(([, runs]) => sideFor(runs)));
    expectSameComparedValues(await answerFor(sides, { question: 'versions' }));
  });
});

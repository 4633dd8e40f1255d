/** Evidence, captions and legends say what was measured, checked against the published trials. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import latency from '../../labs/latency/lab.ts';
import locks from '../../labs/locks/lab.ts';
import waiting from '../../labs/waiting/lab.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { namedSubjects } from '../../src/report/page/first-mention.ts';
import { loadView } from '../../src/report/page/view-folder.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { recordedRun as published } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';

const read = (path: string) => readFileSync(join(PROJECT, path), 'utf8');
const concluded = (lab: LabSpec) => conclude(lab, published(lab.name), subjects);

async function view(lab: string, id: string, name: string) {
  const record = published(lab);
  const [summary] = summarize(record).filter(({ section }) => section.id === id);
  return (await loadView(name)).build(record, summary.section, summary);
}

test('a mean of medians is not passed off as the median of one trial', async () => {
  for (const { sentence } of [await view('tail', 'fan-out', 'tails'), await view('waiting', 'gap', 'waiting')])
    expect(sentence).toContain('a trimmed mean of the trials’ medians');
});

test('fairness leaves out cases in which all threads read', async () => {
  const { sentence, table } = await view('rwlocks', 'locks', 'fairness');
  expect(table?.rows.length).toBeGreaterThan(0);
  expect(`${sentence} ${table?.rows}`).not.toContain('100 % reads');
});

test('the recommendation names the workload in which its cost was measured', () => {
  expect(concluded(locks).overview.choice?.sentence).toContain(
    'For calls from JavaScript by 2 threads (200 ns in the lock, 1 µs outside)',
  );
  expect(concluded(waiting).overview.choice?.sentence).toContain('wait of 100 µs');
});

test('a handoff is not passed off as a bare transfer of a cache line', () => {
  expect(concluded(latency).headline).toMatch(/^A cache-line handoff /);
});

test('a map of winners says what a tie is', async () => {
  expect((await view('locks', 'map', 'winner-map')).table?.head[0]).toContain('within 25 % of the fastest');
});

test('a legend omits a subject that the page never names', () => {
  expect(namedSubjects(published('tail'))).toEqual([]);
  expect(namedSubjects(published('waiting')).map(({ name }) => name)).toContain('park');
});

test('the handout of rwlocks says how many reads are verified', () => {
  const [, every] = read('bench/register/sharing.ts').match(/CHECK_EVERY: i32 = (\d+)/) ?? [];
  expect(read('labs/rwlocks/README.md')).toContain(`one read in ${every}`);
});

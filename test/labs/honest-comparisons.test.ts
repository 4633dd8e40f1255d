/** Sentences say what else differs between the cases that they compare, and explain what looks impossible. */
import { expect, test } from 'vitest';
import barriers from '../../labs/barriers/lab.ts';
import counters from '../../labs/counters/lab.ts';
import delegation from '../../labs/delegation/lab.ts';
import rwlocks from '../../labs/rwlocks/lab.ts';
import waiting from '../../labs/waiting/lab.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { FirstMention } from '../../src/report/page/first-mention.ts';
import { measurementsTable } from '../../src/report/page/measurements.ts';
import { loadView } from '../../src/report/page/view-folder.ts';
import { reasonText, TOO_SMALL } from '../../src/results/caveats/not-measured.ts';
import { findingText } from '../../src/results/text/finding-text.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';

function published(lab: string, id: string) {
  const record = recordedRun(lab);
  const [summary] = summarize(record).filter(({ section }) => section.id === id);
  const view = async (name: string) => (await loadView(name)).build(record, summary.section, summary);
  return { table: measurementsTable(summary, record, new FirstMention([])).text, view };
}

function said(whole: LabSpec, id: string, cpus: number, doing: Parameters<typeof recordOf>[1]) {
  const lab = { ...whole, sections: whole.sections.filter((section) => section.id === id) };
  const { findings } = conclude(lab, recordOf(invent(lab, { coresPerL3: cpus }), doing), subjects).overview;
  return findings
    .filter(({ section }) => section)
    .map((finding) => `${finding.section}: ${findingText(finding)}`)
    .join('\n');
}

test('a table says when its speedups span backends or thread counts', () => {
  expect(published('counters', 'adding').table).toContain(
    'relative to that row, so they can include the effect of a different backend or thread count',
  );
  expect(published('locks', 'contended').table).not.toContain('include the effect');
});

test('a column of median latencies says so, and one of mean times does not', () => {
  expect(published('tail', 'fan-out').table).toContain('>median µs per request<');
  expect(published('barriers', 'own-cpu').table).toContain('>ns per phase<');
});

test('the breakdown does not call a linked queue a ring', async () => {
  expect((await published('structures', 'queue').view('breakdown')).table?.head).toContain('spinning and queue code');
});

test('the breakdown compares cases of one backend and one workload', async () => {
  expect((await published('barriers', 'oversubscribed').view('breakdown')).sentence).toMatch(
    /^In JavaScript, (?!.*WebAssembly)/,
  );
  expect((await published('locks', 'section-length').view('breakdown')).sentence).toMatch(
    /^With critical section 20 µs, (?!.* 0 ns)/,
  );
});

test('the fairness view has no waits, which its samples would understate', async () => {
  const { sentence, table } = await published('locks', 'crowded').view('fairness');
  expect([sentence, ...(table?.head ?? [])].join()).toMatch(/^(?!.*wait).*Jain’s index/);
});

test('the recommendation on round trips and its section rest on the same case', () => {
  const lab: LabSpec = { ...waiting, sections: waiting.sections.filter(({ id }) => id === 'round-trip') };
  const record = recordOf(invent(lab, { coresPerL3: 2 }), ({ subject }) => ({
    ns: subject.spec.name === 'park' ? 60_000 : 260,
  }));
  const { choice, findings } = conclude(lab, record, subjects).overview;
  const { figure } = findings.find(({ section }) => section === 'round-trip')!;
  expect(figure?.estimate).toBeCloseTo(60_000 / 260, 0);
  expect(choice?.cell).toBe(figure?.cells[0]);
});

const lawsOf = ({ sections }: LabSpec) => sections.map(({ law }) => law).join('\n');

test('models count transfers per handoff, not per read, and name what else stalls a server', () => {
  expect(lawsOf(rwlocks)).not.toMatch(/twice per read|a read costs one more/);
  expect(lawsOf(delegation)).toContain('stall while either thread is descheduled');
});

test('models of oversubscription say that spinning threads sleep too, and which locks wait for one thread', () => {
  expect(lawsOf(barriers)).toContain('until it backs off and sleeps');
  expect(lawsOf(delegation)).toContain('with a FIFO lock or a server, all wait');
});

test.for([barriers, delegation, rwlocks])('no model or rationale of $name repeats a clause of another', (lab) => {
  const clauses = lawsOf(lab)
    .split(/[;\n] */)
    .filter(Boolean);
  expect(clauses).toEqual([...new Set(clauses)]);
});

test('reads of one word are compared with one shard per thread', () => {
  expect(
    said(counters, 'read-heavy', 2, ({ subject }) => ({ ns: subject.spec.name.includes('fetch-add') ? 10 : 400 })),
  ).toContain('counter(fetch-add) is 40x as fast as counter()');
});

test('the oversubscribed section of a large machine has a takeaway', () => {
  const withoutCurve = { ...counters, sections: counters.sections.map(({ withCurve: _, ...section }) => section) };
  expect(said(withoutCurve, 'adding', 32, ({ threads }) => ({ ns: 10 * threads }))).toMatch(
    /^adding-crowded: \S+ takes 4\.0x as long with 8 threads as with 2 threads/m,
  );
});

test('a stored reason for a missing section is given in today’s words', () => {
  expect(['nothing here fits it', 'needs 4 CPUs'].map(reasonText)).toEqual([TOO_SMALL, 'needs 4 CPUs']);
});

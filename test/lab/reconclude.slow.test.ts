/** A stored run is concluded again where today's lab plans the workload that it measured, and nowhere else. */

import { describe, expect, test } from 'vitest';
import { concluded, NO_CONCLUSION } from '../../src/lab/conclude/concluded.ts';
import { reconcluded, reconcludedBy } from '../../src/lab/conclude/reconclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import { measureLab, planLab, type RunRequest } from '../../src/lab/measure/measure.ts';
import { type Choice, planRun } from '../../src/lab/plan/plan.ts';
import { planAgain, storedRequest, workloadHashes } from '../../src/lab/plan/stored-request.ts';
import type { LabSpec, SectionSpec } from '../../src/lab/spec.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { storedTextNotice } from '../../src/results/caveats/stored-text.ts';
import { narrowingFlags } from '../../src/results/format/narrowing.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult, RunFields } from '../../src/results/format/schema.ts';
import { upgradeRun } from '../../src/results/format/upgrade-run.ts';
import { findingText, sectionFindings } from '../../src/results/text/finding-text.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { registry, subjects } from '../labs/invented-runs.ts';

const SILENT = { step() {}, end() {}, visit() {}, trial() {} };
const CHOICE: Choice = {
  effort: 'quick',
  subjects: null,
  backends: ['wasm'],
  threads: null,
  pin: 'cores',
  capacitySlots: 1024,
};

function sectionOf(id: string, outsideNs: number, words: string): SectionSpec {
  const said = { figures: [{ rows: {} }], sentence: () => `${words} ${id}` };
  return {
    id,
    title: words,
    question: `${words}?`,
    kind: 'lock',
    scenario: 'contended',
    subjects: ({ name }) => ['tas', 'ticket'].includes(name),
    sweep: () => [{ threads: 2, outsideNs }],
    label: (_, { name }) => `${name}, ${words}`,
    takeaways: [said],
  };
}

function labOf(words: string, second: Partial<SectionSpec> = {}): LabSpec {
  const sections = [sectionOf('first', 500, words), { ...sectionOf('second', 0, words), ...second }];
  return { name: 'sample', title: words, question: words, threads: () => [2], sections };
}

/** The files that a run writes: its first checkpoint, its trials before the analysis, and its result. */
async function filesOf(also: Partial<RunRequest> = {}) {
  const simulated = simulatedHost(simulatedMachine('laptop'), 1);
  const host: typeof simulated = {
    ...simulated,
    settings: (...asked) => ({ ...simulated.settings(...asked), blocks: 6, trialMs: 0.02 }),
  };
  const request = {
    choice: CHOICE,
    host,
    registry,
    seed: 1,
    runs: 1,
    budgetS: null,
    label: null,
    command: '',
    ...also,
  };
  const files: RunFields[] = [];
  const onMeasured = (record: RunFields) => files.push(readResult(JSON.stringify(record)));
  const { signal } = new AbortController();
  const options = { compiling: SILENT, progress: SILENT, signal, noiseFloor: null, onMeasured };
  onMeasured(await measureLab(planLab(labOf('Old'), request), options));
  return { checkpoint: files[0], trials: files.at(-2)!, result: files.at(-1)! };
}

const { checkpoint, trials, result } = await filesOf();
const read = (record: RunFields, lab = labOf('New')) => reconcludedBy(lab, registry, record);
const said = (record: LabResult) =>
  record.sections.flatMap((section) => sectionFindings(record, section).map(findingText));
const fail = () => {
  throw new Error('a bug');
};

test('an unchanged lab gives the stored result, also from the trials alone', () => {
  for (const record of [result, trials]) expect(read(record, labOf('Old'))).toEqual(result);
});

test('a reworded lab leaves none of its old words', () => {
  expect(read(result).headline).toBe('New first');
  expect(JSON.stringify(read(result))).not.toContain('Old');
  expect(storedTextNotice([read(result)])).toBeNull();
});

test('the checkpoint of a killed run is concluded, and stays incomplete', () => {
  expect(checkpoint).toMatchObject({ ...NO_CONCLUSION, complete: false });
  expect(said(read(checkpoint))).toContain('New first.');
  expect(read(checkpoint).complete).toBe(false);
});

test('a failed analysis is repeated, and loses its warning', () => {
  const failed = concluded(labOf('Old', { takeaways: [{ figures: fail }] }), trials, subjects);
  expect(failed.warnings).not.toEqual(result.warnings);
  expect(read(failed)).toMatchObject({ headline: 'New first', warnings: result.warnings });
});

test('a run with --param is concluded for its own values', async () => {
  const own = await filesOf({ workload: { sections: ['second'], values: new Map([['insideNs', [100, 300]]]) } });
  expect(read(own.trials, labOf('Old'))).toEqual(own.result);
  expect(narrowingFlags(own.result)).toEqual(['--quick', '--param']);
});

test('a further algorithm changes no workload', () => {
  const wider = labOf('New', { subjects: ({ name }) => ['tas', 'ticket', 'futex'].includes(name) });
  expect(said(read(result, wider))).toEqual(['New first.', 'New second.']);
});

test('a further section changes nothing, unless the headline needs it', () => {
  const lab = labOf('New');
  const added = sectionOf('third', 2000, 'New');
  expect(read(result, { ...lab, sections: [...lab.sections, added] })).toEqual(read(result));
  const sections = [...lab.sections.map((section) => ({ ...section, takeaways: [] })), added];
  expect(read(result, { ...lab, sections })).toMatchObject({ headline: 'Old first', hasStoredText: true });
});

describe.for<[string, Partial<SectionSpec>]>([
  ['another think time', { sweep: () => [{ threads: 2, outsideNs: 1000 }] }],
  ['a longer sweep', { sweep: () => [0, 1000].map((outsideNs) => ({ threads: 2, outsideNs })) }],
  ['another thread count', { sweep: () => [{ threads: 3 }] }],
  ['another placement', { sites: () => [{ policy: '0' }] }],
  ['another scenario', { scenario: 'uncontended' }],
  ['another id', { id: 'third' }],
  ['one algorithm fewer', { subjects: ({ name }) => name === 'tas' }],
])('a section with %s', ([, change]) => {
  test('keeps its stored text, as does the headline, and the version is named', () => {
    const record = read(result, labOf('New', change));
    expect(said(record)).toEqual(['New first.', 'Old second.']);
    expect([record.headline, ...record.sections.map(({ title }) => title)]).toEqual(['Old first', 'New', 'Old']);
    expect(storedTextNotice([record])).toContain(`crosscore ${result.lab.version}`);
  });

  test('gets no conclusion from saved trials, and keeps its cases', () => {
    const record = read(trials, labOf('New', change));
    expect(said(record)).toEqual(['New first.']);
    expect(record.cells).toHaveLength(trials.cells.length);
  });
});

test('trials without a request are concluded, unless a default has changed since', () => {
  const old = upgradeRun({ ...trials, request: undefined as never });
  expect(read(old).headline).toBe('New first');
  const cells = old.cells.map((cell) => ({ ...cell, params: { ...cell.params, insideNs: 77 } }));
  expect(read({ ...old, cells })).toMatchObject(NO_CONCLUSION);
});

test('the stored text stays if the lab is unknown, rejects the request, or fails', async () => {
  const stored = { ...result, hasStoredText: true };
  expect(await reconcluded(result)).toEqual(stored);
  expect(read(result, labOf('New', { sweep: fail }))).toEqual(stored);
  expect(read(result, labOf('New', { takeaways: [{ figures: fail }] }))).toEqual(stored);
});

test.for([
  ['laptop', 'bare', 'cores'],
  ['laptop', 'unknown', 'none'],
  ['node:2 core:3 pu:2', 'bare', 'node:1'],
  ['node:2 core:3 pu:2', 'bare', 'cores'],
] as const)('every lab is planned again from a file of %s (%s, --pin %s)', async ([name, trust, pin]) => {
  const simulated = simulatedMachine(name);
  const topology = { ...simulated.topology, trust };
  const machine = describeMachine(topology, {}, simulated.read);
  const choice: Choice = { ...CHOICE, effort: 'default', backends: ['js', 'wasm'], pin };
  for (const lab of (await findLabs()).values()) {
    const request = storedRequest({ choice }, topology, planRun(lab, registry, topology, choice));
    const record = atOneDistance(readResult(JSON.stringify({ ...result, machine, request })));
    expect(workloadHashes(planAgain(lab, registry, record)), lab.name).toEqual(request.workloadHashes);
  }
});

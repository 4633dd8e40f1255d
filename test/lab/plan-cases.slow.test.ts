import { expect, test } from 'vitest';
import { casesOf } from '../../src/compare/shared/cases/cases.ts';
import { NO_CONCLUSION } from '../../src/lab/conclude/concluded.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { Effort, LabSpec } from '../../src/lab/spec.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { invent, recordOf } from '../labs/invented-runs.ts';
import { withPlans } from '../results/sample.ts';

const MACHINES = { 4: { coresPerL3: 4 }, 24: { packages: 2, coresPerL3: 6, threadsPerCore: 2 } };
const labs = await findLabs();
const counters = labs.get('counters') as LabSpec;

function runOf(lab: LabSpec, cpus: 4 | 24, effort: Effort = 'default'): LabResult {
  const record = recordOf(invent(lab, MACHINES[cpus], effort), () => ({ ns: 100 }));
  return {
    ...record,
    lab: { ...record.lab, name: lab.name },
    config: { ...record.config, cpus },
    overview: NO_CONCLUSION.overview,
  };
}

/** The labs of version 0.3.0 whose sections differ most. */
test.for(['counters', 'ladder', 'latency', 'line-state', 'numa', 'pinning', 'ringbuf', 'speedup', 'waiting'])(
  '%s: a file without a plan has the same cases as one with it',
  (name) => {
    const described = (record: LabResult) =>
      casesOf(record).map(({ key, cell, plan }) => [
        key,
        { ...plan.cases[cell.id], label: undefined },
        plan.notModelled,
      ]);
    for (const cpus of [4, 24] as const) {
      const current = labs.get(name) as LabSpec;
      // Files without a plan are older than the objects' rows, and than this section of pinning.
      const lab = { ...current, sections: current.sections.filter(({ id }) => id !== 'independent') };
      const record = runOf(lab.own ? { ...lab, own: { ...lab.own, subjects: [] } } : lab, cpus);
      expect(described(withPlans(record))).toEqual(described(record));
    }
  },
);

test('a new lab says which parameters follow the machine, and its cases match by that', () => {
  const [{ withCurve: _, ...adding }] = counters.sections;
  const sweep: typeof adding.sweep = ({ cpus }) => [{ threads: cpus, thinkNs: 10 * cpus }];
  const lab: LabSpec = { ...counters, name: 'new', sections: [{ ...adding, sweep }] };
  const keysOn = (one: LabSpec, cpus: 4 | 24) => casesOf(runOf(one, cpus, 'quick')).map(({ key }) => key);
  expect(keysOn(lab, 4)).not.toEqual(keysOn(lab, 24));
  const declared = { ...lab, sizedToMachine: ['thinkNs'] };
  expect(keysOn(declared, 4)).toEqual(keysOn(declared, 24));
});

test('a case keeps its role when the run lacks the rest of its sweep', () => {
  const record = runOf(counters, 4);
  const cells = record.cells.filter(({ threads }) => threads === 2);
  const roles = casesOf({ ...record, cells }).flatMap(({ section, role }) => (section.id === 'adding' ? role : []));
  expect(new Set(roles)).toEqual(new Set(['2 threads']));
});

test('a file whose plan lacks a cell is rejected, with the place', () => {
  const record = runOf(counters, 4, 'quick');
  const sections = record.sections.map((section) => ({ ...section, plan: { ...section.plan, cases: {} } }));
  expect(() => readResult(JSON.stringify({ ...record, sections }))).toThrow(
    /sections\[0\]\.plan\.cases: cell .* has no role/,
  );
});

test('a section that the default preset leaves out names a flag that measures it', () => {
  const ringbuf = labs.get('ringbuf') as LabSpec;
  const noteOf = (effort: Effort) =>
    invent(ringbuf, MACHINES[4], effort).plan.notMeasured.find(({ what }) => what === 'Capacity');
  expect(noteOf('default')?.reason).toBe('left out by default: see --list, then add --section NAME');
  expect(noteOf('thorough')).toBeUndefined();
});

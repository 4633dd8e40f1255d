/** The labs about the hardware stay honest without pinning, without a topology and on small machines. */
import { describe, expect, test } from 'vitest';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { findLabs } from '../../src/lab/find.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import type { Topology } from '../../src/machine/types.ts';
import { findingText } from '../../src/results/text/finding-text.ts';
import { syntheticRead, syntheticTopology } from '../machine/synthetic-machine.ts';
import { figuresOf } from './expectation.ts';
import { HARDWARE } from './expected-hardware.ts';
import { recordOf, registry, subjects, withFigures } from './invented-runs.ts';
import { takeawaysOf } from './outcomes.ts';

const labs = await findLabs();
const NAMES = ['latency', 'line-state', 'ladder', 'false-sharing', 'numa', 'pinning', 'litmus'];
const SERVER = { packages: 2, coresPerL3: 2, threadsPerCore: 2 };
const cpus = [0, 1, 2, 3].map((id) => ({ id, online: true, allowed: true, isolated: false, core: id, smtRank: 0 }));

const MACHINES: Record<string, [Topology, pin: string]> = {
  'no topology': [{ cpus, numa: [], kinds: [], nohzFull: [], source: 'os', trust: 'unknown', doubts: [] }, 'none'],
  '--pin none': [syntheticTopology(SERVER), 'none'],
  'two CPUs': [syntheticTopology({}), 'cores'],
  'one core with SMT': [syntheticTopology({ coresPerL3: 1, threadsPerCore: 2 }), 'cores'],
  'two sockets': [syntheticTopology(SERVER), 'cores'],
};

function runOn(name: string, machine: string) {
  const [topology, pin] = MACHINES[machine];
  const lab = labs.get(name)!;
  const choice = {
    effort: 'default',
    subjects: null,
    backends: ['js', 'wasm'],
    threads: null,
    capacitySlots: 1024,
  } as const;
  const plan = planRun(lab, registry, topology, { ...choice, pin });
  const invented = recordOf({ plan, machine: describeMachine(topology, {}, syntheticRead({})) }, ({ id }) => ({
    ns: 100 + id.length,
  }));
  const counted = withFigures(invented, ({ outcomes }) =>
    outcomes ? Object.fromEntries(outcomes.map(({ name, grade }) => [name, grade === 'forbidden' ? 0 : 1e6])) : null,
  );
  const record = { ...counted, config: { ...counted.config, cpus: plan.cpus } };
  return { plan, record: { ...record, ...conclude(lab, record, subjects) } };
}

describe.for(Object.keys(MACHINES))('%s', (machine) => {
  test.for(NAMES)('%s', (name) => {
    const { plan, record } = runOn(name, machine);
    const { headline, overview, sections } = record;
    const said = [headline, ...overview.findings.map(findingText)];
    expect(said.filter((text) => /undefined|NaN|--thorough|No (conclusion|recommendation)/.test(text))).toEqual([]);
    expect(new Set(takeawaysOf(record).map(({ section }) => section))).toEqual(new Set(sections.map(({ id }) => id)));
    if (MACHINES[machine][1] === 'none')
      expect(new Set(plan.cells.map(({ placement }) => placement.policy))).toEqual(new Set(['none']));
  });
});

test('a ping-pong on one pair of CPUs is one case in all sections', () => {
  const { cells } = runOn('latency', 'two sockets').plan;
  const cases = cells.map(({ subject, backend, placement }) => `${subject.spec.name} ${backend} ${placement.cpus}`);
  expect(new Set(cases).size).toBe(cases.length);
});

test('without pinning, the headlines say what cannot be compared', () => {
  expect(runOn('pinning', '--pin none').record.headline).toBe(
    'This run cannot compare placements: that needs pinned threads',
  );
  expect(runOn('numa', '--pin none').record.headline).toMatch(/Comparing NUMA nodes needs pinned threads$/);
  expect(runOn('numa', 'no topology').record.headline).toMatch(/This system does not report NUMA nodes$/);
});

test('a gain between times has the same direction as one between rates', () => {
  const { plan, record } = runOn('line-state', 'two CPUs');
  const timed = recordOf({ plan, machine: record.machine }, ({ backend, params }) => ({
    ns: (params.state === 0 ? 5 : 50) + (backend === 'js' ? 15 : 0),
  }));
  const expectation = HARDWARE['line-state']['JavaScript slows an add more on a local line than on a modified one'];
  expect(figuresOf(new Findings(timed, subjects), expectation)[0].estimate).toBeCloseTo(4 / 1.3, 1);
});

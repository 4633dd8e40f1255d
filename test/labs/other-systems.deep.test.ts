/** Every lab is honest on a system that cannot pin, has no topology, a coarse timer, or no CPU clock. */
import { describe, expect, test } from 'vitest';
import { judge } from '../../src/course/predict/judge.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import type { Predictions } from '../../src/lab/conclude/predictions.ts';
import { findLabs } from '../../src/lab/find.ts';
import { withOwn } from '../../src/lab/plan/own-registry.ts';
import { type Choice, planRun } from '../../src/lab/plan/plan.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { withWorkload } from '../../src/lab/workload/workload-lab.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import type { Topology } from '../../src/machine/types.ts';
import { tickMsOf } from '../../src/results/caveats/coarse-timer.ts';
import { findingText } from '../../src/results/text/finding-text.ts';
import { syntheticRead, syntheticTopology } from '../machine/synthetic-machine.ts';
import { recordOf, registry, subjects, withFigures } from './invented-runs.ts';
import { answerTo } from './outcomes.ts';

interface System {
  readonly topology: Topology;
  readonly pin: string;
  readonly cannotPin?: true;
  readonly napNs?: number;
  readonly lacksCpuTime?: true;
}

const labs = await findLabs();
const known = syntheticTopology({ packages: 2, coresPerL3: 2, threadsPerCore: 2 });
const cpus = known.cpus.map(({ id }) => ({ id, online: true, allowed: true, isolated: false, core: id, smtRank: 0 }));
const unknown: Topology = { cpus, numa: [], kinds: [], nohzFull: [], source: 'os', trust: 'unknown', doubts: [] };

const LINUX: System = { topology: known, pin: 'cores' };
const SYSTEMS = {
  macOS: { topology: unknown, pin: 'none', cannotPin: true },
  Windows: { ...LINUX, napNs: 1.1e6, lacksCpuTime: true },
  'Windows without koffi': { topology: unknown, pin: 'none', cannotPin: true, napNs: 15.6e6, lacksCpuTime: true },
  'Linux without koffi': { ...LINUX, cannotPin: true },
  '--pin none': { topology: known, pin: 'none' },
} satisfies Record<string, System>;

function choiceOn({ pin, cannotPin, napNs }: System): Choice {
  const usual = { subjects: null, backends: ['js', 'wasm'], threads: null, capacitySlots: 1024 } as const;
  return { ...usual, effort: 'default', pin, cannotPin: cannotPin ?? false, tickMs: tickMsOf(napNs) };
}

function runOn(lab: LabSpec, system: System) {
  const plan = planRun(lab, registry, system.topology, choiceOn(system));
  const machine = describeMachine(system.topology, {}, syntheticRead({}));
  const { config, environment, cells, ...rest } = withFigures(
    recordOf({ plan, machine }, ({ id }) => ({ ns: 100 + id.length })),
    ({ outcomes }) =>
      outcomes ? Object.fromEntries(outcomes.map(({ name, grade }) => [name, grade === 'forbidden' ? 0 : 1e6])) : null,
  );
  for (const { placement, trials } of cells) {
    if (system.cannotPin) Object.assign(placement, { pinned: false, verified: false });
    if (system.lacksCpuTime)
      for (const thread of trials.flatMap(({ perThread }) => perThread)) Object.assign(thread, { cpuNs: null });
  }
  const record = {
    ...rest,
    cells,
    command: `npm run lab:${lab.name}`,
    config: { ...config, cpus: plan.cpus },
    environment: { ...environment, timer: { ...environment.timer, napNs: system.napNs ?? 60_000 } },
  };
  return { plan, record: { ...record, ...conclude(lab, record, subjects) } };
}

/** The predictions that the run lacks figures for, and for which it advises a longer one. */
async function advisingLonger(lab: LabSpec, { record }: ReturnType<typeof runOn>): Promise<string[]> {
  const predictions: Predictions = (await import(`../../labs/${lab.name}/predictions.ts`)).default;
  const found = new Findings(record, subjects);
  const asked = Object.entries(predictions).filter(([, parts]) =>
    parts.some((part) => {
      if (part.asks === 'text' || part.lacks?.(found)) return false;
      const measured = 'of' in part ? [part.of] : Object.values(part.among).map((rows) => ({ rows }));
      return measured.map((of) => judge(found, of, { above: 0 })).some(({ figure, command }) => !figure && command);
    }),
  );
  return asked.map(([number]) => `question ${number}`);
}

const unanswered = ({ record }: ReturnType<typeof runOn>): string[] =>
  record.sections.map(({ id }) => id).filter((id) => answerTo(record, id) === '');

describe.for([...labs.values()])('$name', (lab) => {
  let onLinux: ReturnType<typeof runOn> | undefined;

  test.for(Object.entries<System>(SYSTEMS))('%s', async ([, system]) => {
    const run = runOn(lab, system);
    const { headline, overview } = run.record;
    const said = [headline, ...overview.findings.map(findingText)];
    expect(said.filter((text) => /undefined|NaN|No (conclusion|recommendation)/.test(text))).toEqual([]);
    expect(run.plan.notMeasured.filter(({ reason }) => /Expected to know|nothing here/.test(reason))).toEqual([]);
    // Invented trials lack some figures on every system.
    onLinux ??= runOn(lab, LINUX);
    expect(await advisingLonger(lab, onLinux)).toEqual(expect.arrayContaining(await advisingLonger(lab, run)));
    expect(unanswered(onLinux)).toEqual(expect.arrayContaining(unanswered(run)));
    if (system.pin !== 'none' && !system.cannotPin) return;
    for (const { cells } of run.plan.sections)
      expect(new Set(cells.map(({ placement }) => placement.policy)).size).toBe(1);
  });

  test.for(Object.entries<System>(SYSTEMS))('--param measures each section, or says why not: %s', ([, system]) => {
    const choice = choiceOn(system);
    for (const { id } of lab.sections) {
      const workload = { sections: [id], values: new Map([['capacitySlots', [1024]]]) };
      const custom = withWorkload(lab, withOwn(lab, registry), workload, choice);
      const [here, linux] = [system, LINUX].map((one) => planRun(custom, registry, one.topology, choiceOn(one)));
      if (here.cells.length === 0 && linux.cells.length > 0)
        expect(here.notMeasured.map(({ reason }) => reason)).toEqual([expect.stringMatching(/^needs /)]);
    }
  });
});

const notesOf = ({ overview }: ReturnType<typeof runOn>['record']) =>
  overview?.tables.flatMap(({ notes }) => notes).join(' ');
const headlineOn = (name: string, system: System): string => runOn(labs.get(name)!, system).record.headline;

test('without pinning, latency and ladder measure between threads, and name no distance', () => {
  for (const system of [SYSTEMS.macOS, SYSTEMS['Linux without koffi']])
    expect(notesOf(runOn(labs.get('latency')!, system).record)).toMatch(/distances.*pinned/);
  expect(headlineOn('ladder', SYSTEMS.macOS)).not.toMatch(/another core|No conclusion/);
});

test('with a 15.6 ms timer, tail counts no slow requests, and says why', () => {
  const { record } = runOn(labs.get('tail')!, SYSTEMS['Windows without koffi']);
  expect(record.sections.map(({ id }) => id)).toEqual(['omission']);
  expect(notesOf(record)).toMatch(/hedging.*15\.6 ms/);
});

test('with a 1 ms timer, tail says that the load of hedging is inflated, and does not judge it', () => {
  const { record } = runOn(labs.get('tail')!, SYSTEMS.Windows);
  expect(notesOf(record)).toMatch(/timer.*1\.10? ms/);
  expect(record.headline).not.toContain('hedging');
  expect(notesOf(runOn(labs.get('tail')!, LINUX).record)).not.toMatch(/timer|cannot be measured/);
});

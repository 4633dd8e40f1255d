/** Whatever a flag names is measured and shown, or the run says why not before it starts: seeded requests, with invented times. */
import { expect, test } from 'vitest';
import { printMachine } from '../../../src/cli/lab/print.ts';
import { FLAGS, readExtent, readRunRequest } from '../../../src/cli/lab/request.ts';
import { readWorkload } from '../../../src/cli/lab/workload.ts';
import { readArguments } from '../../../src/cli/terminal/arguments.ts';
import { UsageError } from '../../../src/cli/terminal/failure.ts';
import { conclude } from '../../../src/lab/conclude/conclude.ts';
import { findLabs } from '../../../src/lab/find.ts';
import { type PlannedLab, planLab } from '../../../src/lab/measure/measure.ts';
import { withOwn } from '../../../src/lab/plan/own-registry.ts';
import type { LabSpec } from '../../../src/lab/spec.ts';
import { parametersOf, subjectsOf } from '../../../src/lab/workload/parameters.ts';
import { isAt, pointsOf } from '../../../src/lab/workload/values.ts';
import { renderTable } from '../../../src/report/terminal/table.ts';
import { threadsOf } from '../../../src/results/values/case-roles.ts';
import { seriesOf } from '../../../src/results/values/series.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { createRandom, type Random } from '../../../src/stats/random.ts';
import { recordOf, registry, subjects } from '../../labs/invented-runs.ts';

const REQUESTS_PER_SECTION = Number(process.env.SWEEP_REQUESTS ?? 1);
const LABS = [...(await findLabs()).values()];
const MACHINES = ['core:2 pu:1', 'node:2 core:2 pu:2'];
const BASES = await Promise.all(
  MACHINES.map((machine) => readRunRequest(LABS[0], readArguments(['--machine', machine], FLAGS))),
);
const WIDE = { columns: 1000, colour: false };

test.for(LABS)('$name measures and shows what its flags name, or says why not', (lab) => {
  let measured = 0;
  for (let seed = 0; seed < Math.max(6, REQUESTS_PER_SECTION * lab.sections.length); seed++) {
    const flags = flagsFor(lab, seed);
    const planned = planOrRefuse(lab, flags);
    if (planned === null) continue;
    const faults = [...planFaults(planned), ...tableFaults(planned)];
    expect.soft(faults, `lab ${lab.name} ${flags.join(' ')}`).toEqual([]);
    measured++;
  }
  expect(measured).toBeGreaterThan(1);
});

function flagsFor(lab: LabSpec, seed: number): string[] {
  const random = createRandom(seed);
  const own = withOwn(lab, registry);
  const section = lab.sections[seed % lab.sections.length];
  const ofKind = own.subjects.map(({ spec }) => spec).filter(({ kind }) => kind === section.kind);
  const names = [...some(random, subjectsOf(section, own), 1), ...some(random, ofKind, 1)].map(({ name }) => name);
  const parameters = [...parametersOf(section, own).values()].filter(({ isDerived }) => !isDerived);
  const params = (random.below(5) === 0 ? [] : some(random, parameters, 2)).map(
    ({ name, default: usual, min, max }) => {
      const values = [usual, usual * 2 || 1, Math.ceil(usual / 2)].filter((value) => value >= min && value <= max);
      return `--param=${name}=${random.below(4) === 0 ? values.at(-1) : values}`;
    },
  );
  return [
    `--machine=${random.shuffled(MACHINES)[0]}`,
    ...(random.below(2) === 0 ? ['--quick'] : []),
    ...(random.below(4) > 0 ? [`--section=${section.id}`] : []),
    ...(random.below(5) > 0 ? [`--subjects=${names}`] : []),
    ...(random.below(3) === 0 ? [`--threads=${some(random, [1, 2, 3, 4, 12], 3)}`] : []),
    ...params,
  ];
}

/** At least one, if there is any. */
function some<T>(random: Random, all: readonly T[], max: number): T[] {
  return random.shuffled(all).slice(0, 1 + random.below(max));
}

/** As on a real machine with the topology of `--machine`. */
function planOrRefuse(lab: LabSpec, flags: string[]): PlannedLab | null {
  try {
    const args = readArguments(flags, FLAGS);
    const base = BASES[MACHINES.indexOf(args.text('machine') ?? '')];
    const subjects = args.text('subjects')?.split(',') ?? null;
    const choice = {
      ...base.choice,
      ...readExtent(args),
      subjects,
      backends: ['js', 'wasm'],
      isSimulated: false,
    } as const;
    return planLab(lab, {
      ...base,
      choice,
      workload: readWorkload(lab, base.registry, args, choice.threads, subjects),
    });
  } catch (error) {
    if (error instanceof UsageError || (error as Error).name === 'NothingToMeasure') return null;
    throw error;
  }
}

function* planFaults(planned: PlannedLab): Generator<string> {
  const { cells } = planned.plan;
  const { choice, workload } = planned.request;
  const lines: string[] = [];
  printMachine({ ...WIDE, line: (text = '') => lines.push(text) } as never, planned, { seconds: 1 });
  const notice = lines.slice(2).join(' ');
  const values = workload?.values ?? new Map();
  for (const name of choice.subjects ?? new Set(cells.map(({ subject }) => subject.spec.name))) {
    const own = cells.filter(({ subject }) => subject.spec.name === name);
    const isComplete = pointsOf(values).every((point) => own.some(isAt(point)));
    if (!isComplete && !notice.includes(name)) yield `${name} lacks a point`;
  }
  for (const count of choice.threads ?? [])
    if (!cells.some((cell) => threadsOf(cell) === count) && !new RegExp(`threads[ =](\\d+,)*${count}\\b`).test(notice))
      yield `no case has ${count} threads`;
  for (const { spec, cells: own } of planned.plan.sections) {
    const { params } = withOwn(planned.lab, registry).scenario(spec.kind, spec.scenario).spec;
    for (const [name, list] of values)
      for (const { id, scenario } of own)
        if (name in params && !(name in scenario.spec.params) && `${list}` !== `${params[name].default}`)
          yield `${id} ignores ${name}`;
  }
}

function* tableFaults(planned: PlannedLab): Generator<string> {
  if (planned.request.workload === undefined) return;
  const record = recordOf(planned, ({ id }) => ({ ns: 100 + id.length }));
  const isCustom = planned.request.workload.values.size > 0;
  if (isCustom && /undefined|NaN/.test(conclude(planned.lab, record, subjects).headline)) yield 'a broken headline';
  for (const summary of summarize(record)) {
    const { rows, section } = summary;
    const table = renderTable(summary, WIDE);
    for (const [place, same] of Map.groupBy(rows, ({ label, cell, x }) => `${label}, ${cell.backend} at ${x}`)) {
      if (same.length > 1) yield `${same.length} cases share ${place}`;
      if (!table.includes(same[0].label)) yield `the table lacks ${place}`;
    }
    if (!isCustom || section.x === null || planned.omissions.length > 0) continue;
    const points = planned.request.workload.values.get(section.x)?.length;
    for (const { name, rows: own } of seriesOf(summary, { withZero: true }))
      if (own.length !== points) yield `the curve ${name} has ${own.length} of ${points} points`;
  }
}

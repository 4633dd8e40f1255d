import { expect } from 'vitest';
import { labFor } from '../../src/cli/lab/own-module.ts';
import { FLAGS, readRunRequest } from '../../src/cli/lab/request.ts';
import { readArguments } from '../../src/cli/terminal/arguments.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { type PlannedLab, planLab } from '../../src/lab/measure/measure.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import { storedRequest } from '../../src/lab/plan/stored-request.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { findingText, leadingFinding, screenFindings } from '../../src/results/text/finding-text.ts';
import { type Doing, recordOf } from '../labs/invented-runs.ts';
import { syntheticRead, syntheticTopology } from '../machine/synthetic-machine.ts';

const MACHINE = { coresPerL3: 4 };

export async function plannedFor(words: string[], shape = MACHINE, flags = ['--quick', '--pin', 'cores']) {
  const args = readArguments([...words, ...flags], FLAGS);
  const { lab } = await labFor(args);
  const request = await readRunRequest(lab, args);
  const topology = syntheticTopology(shape);
  const describe = () => describeMachine(topology, {}, syntheticRead(shape));
  const host = { ...request.host, topology, describe, cannotPin: flags.includes('none') };
  return planLab(lab, { ...request, host, choice: { ...request.choice, cpuQuota: null, maxWorkers: 64 } });
}

export async function experiment(words: string[], doing: (name: string, cell: PlannedCell) => number | Doing) {
  return concludedFrom(await plannedFor(words), doing);
}

export function concludedFrom(planned: PlannedLab, doing: (name: string, cell: PlannedCell) => number | Doing) {
  const { lab, plan, request } = planned;
  const trials = recordOf(planned, (cell) => {
    const done = doing(cell.subject.spec.name, cell);
    return typeof done === 'number' ? { ns: done } : done;
  });
  const stored = {
    lab: { ...trials.lab, name: lab.name, ...(lab.heading && { title: lab.title, heading: lab.heading }) },
    request: storedRequest(request, request.host.topology, plan),
    warnings: [...(lab.earlyWarnings ?? []), ...(lab.warnings?.(trials.cells) ?? [])],
  };
  const record = concluded(
    lab,
    { ...trials, ...stored },
    request.registry.subjects.map(({ spec }) => spec),
  );
  expect(record.warnings.filter(({ code }) => code === 'analysis/failed')).toEqual([]);
  return record;
}

export function sentences({ overview }: LabResult) {
  return screenFindings(overview).map(findingText);
}

/** The algorithms whose cases the headline's figure compares. */
export function comparedIn({ overview, cells }: LabResult) {
  return leadingFinding(overview)
    ?.figure?.cells.map((id) => cells.find((cell) => cell.id === id)?.subject)
    .sort();
}

/** Runs a handout's command on an invented machine, through the lab's own flags, plan, conclusions and screen. */
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import { FLAGS, readExtent, readOutput } from '../../src/cli/lab/request.ts';
import { type Arguments, readArguments } from '../../src/cli/terminal/arguments.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import type { Choice } from '../../src/lab/plan/choice.ts';
import { type Plan, planRun } from '../../src/lab/plan/plan.ts';
import { storedRequest } from '../../src/lab/plan/stored-request.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { type SummaryRow, summarize } from '../../src/results/values/summary.ts';
import { type SyntheticMachine, syntheticRead, syntheticTopology } from '../machine/synthetic-machine.ts';
import { recordedRun, withSteadyControl } from '../results/recorded-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { recordOf, registry, subjects, withFigures } from './invented-runs.ts';

export interface ClassMachine {
  readonly name: string;
  readonly shape: SyntheticMachine;
  readonly cannotPin?: true;
}

export const TWO_CPUS: ClassMachine = { name: 'two CPUs', shape: {} };
export const OTHER_MACHINES: readonly ClassMachine[] = [
  { name: 'two sockets', shape: { packages: 2, coresPerL3: 8, threadsPerCore: 2 } },
  { name: 'a Mac', shape: { coresPerL3: 8 }, cannotPin: true },
];

interface PlannedCommand extends Required<Pick<LabResult, 'request' | 'machine'>> {
  readonly args: Arguments;
  readonly choice: Choice;
  readonly plan: Plan;
}

/** @param command - `npm run lab:locks -- --quick` */
export function planOfCommand(lab: LabSpec, command: string, { shape, cannotPin }: ClassMachine): PlannedCommand {
  const flags = command.replaceAll('"', '').split(' ').slice(4);
  const args = readArguments([...flags, '--out', temporaryFolder()], FLAGS);
  const extent = readExtent(args);
  const topology = syntheticTopology(shape);
  const choice: Choice = {
    ...extent,
    subjects: null,
    backends: ['js', 'wasm'],
    capacitySlots: 1024,
    ...(cannotPin ? { pin: 'none', cannotPin } : { pin: 'cores' }),
  };
  const plan = planRun(lab, registry, topology, choice);
  const request = storedRequest({ choice }, topology, plan);
  const machine = describeMachine(topology, {}, syntheticRead(shape));
  return { args, choice, plan, request, machine };
}

export function runOf(lab: LabSpec, command: string, on: ClassMachine): { record: LabResult; screen: string } {
  const { args, choice, plan, request, machine } = planOfCommand(lab, command, on);
  const recorded = summarize(withSteadyControl(recordedRun(lab.name))).flatMap(({ rows }) => rows);
  // Knees and break-even points need realistic times.
  const timed = recordOf({ plan, machine }, ({ scenario, subject, backend, params }) => {
    const like = mostSimilar(recorded, { scenario: scenario.spec.name, subject: subject.spec.name, backend, params });
    return { ns: like?.perOpNs ?? 100 };
  });
  // The recorded runs have no case that times every acquisition.
  const invented = withFigures(timed, (cell) =>
    cell.scenario === 'waits'
      ? { longestWaitNs: 60_000, overtaken: 1 }
      : (mostSimilar(recorded, cell)?.cell.trials[0]?.figures ?? null),
  );
  // Only the recorded trials have realistic CPU times.
  const cells = invented.cells.map((cell) => {
    const same = mostSimilar(recorded, cell)?.cell;
    return same?.threads === cell.threads ? { ...cell, trials: same.trials } : cell;
  });
  const config = { ...invented.config, effort: choice.effort, cpus: plan.cpus };
  const record = concluded(
    lab,
    { ...invented, lab: { ...invented.lab, name: lab.name }, command, request, config, cells },
    subjects,
  );

  const lines: string[] = [];
  const output = { columns: 80, colour: false, line: (text = '') => void lines.push(text) } as unknown as Output;
  printResult(output, record, screenOf(lab, record, { ...readOutput(lab.name, args), registry }), {});
  return { record, screen: lines.join('\n') };
}

function mostSimilar(
  rows: readonly SummaryRow[],
  wanted: Pick<Cell, 'scenario' | 'subject' | 'backend' | 'params'>,
): SummaryRow | undefined {
  const differences = ({ cell }: SummaryRow): number =>
    Number(cell.backend !== wanted.backend) +
    Object.entries(wanted.params).filter(([name, value]) => cell.params[name] !== value).length;
  const same = rows.filter(({ cell }) => cell.scenario === wanted.scenario && cell.subject === wanted.subject);
  return same.sort((a, b) => differences(a) - differences(b))[0];
}

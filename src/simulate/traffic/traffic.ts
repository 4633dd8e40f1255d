/** Simulates the cases that a lab's `traffic` names, for the result file. The outcome depends only on the arguments. */
import { setImmediate as immediate } from 'node:timers/promises';
import type { Plan, PlannedCell } from '../../lab/plan/plan.ts';
import type { TrafficSpec } from '../../lab/spec.ts';
import type { LabResult, Traffic, TrafficDiagram } from '../../results/format/schema.ts';
import type { SimulatedMachine } from '../machine.ts';
import { chooseCases, type DrawnCase } from './choose-cases.ts';
import { commonDurationNs, excerpt } from './excerpt.ts';
import { type TracedCase, traceCase } from './trace-case.ts';

export interface MeasuredRun {
  readonly spec: TrafficSpec;
  readonly plan: Plan;
  readonly record: LabResult;
  readonly machine: SimulatedMachine;
}

/** Simulates a case as it was measured, or with this many threads on equal cores. Returns `undefined` if that fails. */
type Simulate = (cell: PlannedCell, threads?: number, roundEndsWith?: string) => Promise<TracedCase | undefined>;

/**
 * Returns `undefined` if nothing was simulated, or after an interrupt.
 *
 * @param onError - is called for a case that cannot be simulated. The others are kept.
 */
export async function simulateTraffic(
  { spec, plan, record, machine }: MeasuredRun,
  signal: AbortSignal,
  onError: (subject: string, error: Error) => void,
): Promise<Traffic | undefined> {
  const simulate: Simulate = async (cell, threads, roundEndsWith) => {
    await immediate(); // lets an interrupt arrive
    if (signal.aborted) return undefined;
    const { subject, scenario, params, placement } = cell;
    const setup =
      threads === undefined
        ? { ...cell, cpus: placement.cpus }
        : {
            subject,
            scenario,
            params: { ...params, ...spec.diagramParams, threads },
            cpus: Array<null>(threads).fill(null),
          };
    if (scenario.spec.refuses(subject.spec, setup.params) !== null) return undefined;
    try {
      return await traceCase(setup, machine, roundEndsWith, spec.namesAllVariables);
    } catch (error) {
      onError(subject.spec.name, error as Error);
      return undefined;
    }
  };
  const { counted, drawn } = chooseCases(spec, plan, record);
  const asMeasured = new Map<PlannedCell, TracedCase>();
  for (const cell of counted) {
    const traced = await simulate(cell);
    if (traced) asMeasured.set(cell, traced);
  }
  const cases = [...asMeasured].map(([{ id }, { perOperation }]) => ({ cell: id, ...perOperation }));

  const traces = new Map<DrawnCase, TracedCase>();
  for (const diagram of drawn) {
    const { cell, roundEndsWith } = diagram;
    const isAsCounted = spec.diagramThreads === undefined && roundEndsWith === undefined;
    const traced = isAsCounted ? asMeasured.get(cell) : await simulate(cell, spec.diagramThreads, roundEndsWith);
    if (traced) traces.set(diagram, traced);
  }
  const durationNs = commonDurationNs([...traces.values()], spec.diagramOperations);
  const diagrams: TrafficDiagram[] = [];
  for (const [{ cell, name, caption, focus }, traced] of traces) {
    const curve = await simulateCurve(cell, spec.curveThreads ?? [], simulate);
    diagrams.push({
      cell: cell.id,
      name,
      caption,
      focus,
      ...traced.perOperation,
      durationNs,
      ...excerpt(traced, durationNs),
      curve,
    });
  }
  return signal.aborted || cases.length + diagrams.length === 0 ? undefined : { cases, diagrams };
}

async function simulateCurve(
  cell: PlannedCell,
  threadCounts: readonly number[],
  simulate: Simulate,
): Promise<TrafficDiagram['curve']> {
  const points: TrafficDiagram['curve'][number][] = [];
  for (const threads of threadCounts) {
    const traced = await simulate(cell, threads);
    if (traced === undefined) break;
    points.push({ threads, ...traced.perOperation });
  }
  return points;
}

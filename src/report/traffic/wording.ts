/** What the page and the standalone pictures say beside the diagrams. */
import { counted, listed } from '../../io/counted.ts';
import { percent, shortDuration, shortTimes, singular, twoDigits } from '../../io/quantity.ts';
import type { LabResult, TrafficDiagram } from '../../results/format/schema.ts';
import { operationsText } from '../../results/text/caption.ts';
import { resemblesRun, timeOverRun } from '../../results/values/simulated-counts.ts';

export interface LegendEntry {
  readonly symbol: string;
  /** The symbol's class in diagram.css. */
  readonly style: 'symbol' | 'stall';
  readonly meaning: string;
}

/** `item`, `acquisition` */
export function operationName({ cells }: LabResult, diagram: TrafficDiagram): string {
  return singular(operationsText(cells.filter(({ id }) => id === diagram.cell)));
}

export function scaleText({ durationNs, lanes }: TrafficDiagram): string {
  return `Each diagram shows ${shortDuration(durationNs)} on ${lanes.length} simulated cores. Time runs to the right.`;
}

export function legend(record: LabResult, diagrams: readonly TrafficDiagram[]): LegendEntry[] {
  const entries: LegendEntry[] = [
    { symbol: '→', style: 'symbol', meaning: 'cache-line transfer' },
    { symbol: '██', style: 'stall', meaning: 'core stalls' },
    { symbol: '|', style: 'symbol', meaning: 'atomic write' },
  ];
  const add = (symbol: string, meaning: string): void => {
    entries.push({ symbol, style: 'symbol', meaning });
  };
  const lanes = diagrams.flatMap((diagram) => diagram.lanes);
  if (lanes.some(({ holds }) => holds !== undefined)) add('▬', 'holds the lock');
  else add('●', dotMeaning(record, diagrams[0]));
  if (diagrams.some(({ episodeEndsNs }) => episodeEndsNs !== undefined)) add('╎', 'phase ends');
  if (diagrams.some(hasNodes)) add('╌', 'boundary between NUMA nodes');
  if (lanes.some(({ rounds = [] }) => rounds.length > 0)) add('1, 2', 'rounds');
  if (diagrams.some(({ messages }) => messages.some(({ invalidated }) => invalidated.length > 0)))
    add('×', 'copy invalidated');
  return entries;
}

function dotMeaning(record: LabResult, diagram: TrafficDiagram): string {
  switch (kindOf(record, diagram)) {
    case 'lock':
      return 'lock released';
    case 'barrier':
      return 'core leaves';
    default:
      return `${operationName(record, diagram)} completed`;
  }
}

function kindOf({ cells }: LabResult, diagram: TrafficDiagram): string | undefined {
  return cells.find(({ id }) => id === diagram.cell)?.kind;
}

/**
 * Only a ring's heading has counts per operation. Elsewhere they depend on which core wins a contended cache line, which
 * the model predicts poorly (docs/reference/simulated.md, "Accuracy").
 */
export function countsText(record: LabResult, diagram: TrafficDiagram): string | undefined {
  if (kindOf(record, diagram) !== 'ring') return hasNodes(diagram) ? crossingsText(diagram) : undefined;
  if (!resemblesRun(diagram, record)) return undefined;
  const { transfers, atomicWrites } = diagram;
  const operation = operationName(record, diagram);
  return `${twoDigits(transfers)} transfers and ${twoDigits(atomicWrites)} atomic writes per ${operation}`;
}

/** Says that a ring's diagram may mislead, if its simulation did not take about as long as the run's case. */
export function missNotice(record: LabResult, diagram: TrafficDiagram): string | undefined {
  const ratio = timeOverRun(diagram, record);
  if (kindOf(record, diagram) !== 'ring' || ratio === undefined || resemblesRun(diagram, record)) return undefined;
  const speed = ratio > 1 ? `${shortTimes(ratio)} as slow` : `${shortTimes(1 / ratio)} as fast`;
  return `The model is off for this ring, which is ${speed} here as in the run. The diagram may not show what happened there.`;
}

function hasNodes({ lanes }: TrafficDiagram): boolean {
  return lanes.some(({ node }) => node !== undefined);
}

function crossingsText({ lanes, messages }: TrafficDiagram): string {
  const crossings = messages.filter(({ from, to }) => lanes[from].node !== lanes[to].node);
  return `between nodes: ${crossings.length} of ${counted(messages.length, 'transfer')} shown`;
}

export function textAlternative(diagram: TrafficDiagram, operation: string): string {
  const { name, lanes, messages, durationNs } = diagram;
  const byLine = [...Map.groupBy(messages, ({ line }) => line)].map(
    ([line, { length }]) => `${counted(length, 'transfer')} of ${line}`,
  );
  const stalledNs = lanes.flatMap(({ stalls }) => stalls).reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
  const stalled = percent(stalledNs / (lanes.length * durationNs));
  return [
    `${name}: ${counted(diagram.operations, operation)} in ${shortDuration(durationNs)} of simulated time, with ${listed(byLine) || 'no transfers'}.`,
    `The cores stall for ${stalled} of the time.`,
    ...phaseSentences(diagram),
  ].join(' ');
}

function phaseSentences({ lanes }: TrafficDiagram): string[] {
  const allHolds = lanes.flatMap(({ name, holds = [] }) => holds.map(({ fromNs }) => ({ name, fromNs })));
  const holders = allHolds.sort((a, b) => a.fromNs - b.fromNs).map(({ name }) => name);
  const turns = holders.filter((name, nth) => name !== holders[nth - 1]);
  if (turns.length > 0) return [`The lock is held by ${turns.join(', then ')}.`];
  const numbers = lanes.flatMap(({ rounds = [] }) => rounds.map(({ round }) => round));
  return numbers.length > 0 ? [`A phase has ${counted(Math.max(...numbers), 'round')}.`] : [];
}

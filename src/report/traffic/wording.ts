/** What the page and the standalone pictures say beside the diagrams. */
import { counted, listed } from '../../io/counted.ts';
import { percent, shortDuration, singular, twoDigits } from '../../io/quantity.ts';
import type { LabResult, TrafficDiagram } from '../../results/format/schema.ts';

export interface LegendEntry {
  readonly symbol: string;
  /** The symbol's class in diagram.css. */
  readonly style: 'symbol' | 'stall';
  readonly meaning: string;
}

/** `item`, `acquisition` */
export function operationName({ cells }: LabResult, diagram: TrafficDiagram): string {
  return singular(cells.find(({ id }) => id === diagram.cell)?.metric.ops);
}

export function scaleText({ durationNs, lanes }: TrafficDiagram): string {
  return `Each diagram shows ${shortDuration(durationNs)} on ${lanes.length} simulated cores. Time runs to the right.`;
}

export function legend(diagrams: readonly TrafficDiagram[], operation: string): LegendEntry[] {
  const entries: LegendEntry[] = [
    { symbol: '→', style: 'symbol', meaning: 'cache-line transfer' },
    { symbol: '██', style: 'stall', meaning: 'core stalls' },
    { symbol: '|', style: 'symbol', meaning: 'atomic write' },
    { symbol: '●', style: 'symbol', meaning: `${operation} completed` },
  ];
  if (diagrams.some(({ messages }) => messages.some(({ invalidated }) => invalidated.length > 0)))
    entries.push({ symbol: '×', style: 'symbol', meaning: 'copy invalidated' });
  return entries;
}

/** The work done in the diagram's time. In equal time, most strategies make about equally many transfers. */
export function workText({ operations }: TrafficDiagram, operation: string): string {
  return counted(operations, operation);
}

export function costText({ transfers, atomicWrites }: TrafficDiagram, operation: string): string {
  return `${twoDigits(transfers)} transfers and ${twoDigits(atomicWrites)} atomic writes per ${operation}`;
}

export function textAlternative(diagram: TrafficDiagram, operation: string): string {
  const { name, lanes, messages, durationNs } = diagram;
  const byLine = [...Map.groupBy(messages, ({ line }) => line)].map(
    ([line, { length }]) => `${counted(length, 'transfer')} of ${line}`,
  );
  const stalledNs = lanes.flatMap(({ stalls }) => stalls).reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
  const stalled = percent(stalledNs / (lanes.length * durationNs));
  return `${name}: ${workText(diagram, operation)} in ${shortDuration(durationNs)}, with ${listed(byLine) || 'no transfers'}. The cores stall for ${stalled} of the time.`;
}

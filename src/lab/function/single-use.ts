/** What the time per item leaves out: the start-up of threads, and how long a map blocks the event loop. */
import { counted } from '../../io/counted.ts';
import { duration } from '../../io/quantity.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings } from '../conclude/findings.ts';
import { NAMES } from './context.ts';
import type { Probe } from './protocol.ts';

export interface StartUp {
  readonly ns: number;
  /** The number of items from which the threads have saved that time. */
  readonly breakEven: number;
  /** What one map of all items does, with the start-up. */
  readonly singleMap: 'loses' | 'ties' | 'gains';
}

/** New threads run cold code, which the start-up leaves out. So a single map needs this multiple of the break-even to gain. */
const BREAK_EVEN_MARGIN = 2;

/** `null`: not measured, or the threads save nothing. @param than - what a program does without threads. */
export function startUpOf(found: Findings, { items }: Probe, chosen: SummaryRow, than: SummaryRow): StartUp | null {
  const { subject, threads } = chosen.cell;
  const [row] = found.rows('start-up', 'js', (_, { cell }) => cell.subject === subject && cell.threads === threads);
  const savedNs = (than.perOpNs ?? 0) - (chosen.perOpNs ?? 0);
  if (!row?.perOpNs || savedNs <= 0) return null;
  const breakEven = Math.ceil(row.perOpNs / savedNs);
  const singleMap = items < breakEven ? 'loses' : items < BREAK_EVEN_MARGIN * breakEven ? 'ties' : 'gains';
  return { ns: row.perOpNs, breakEven, singleMap };
}

/** `about 1,200 items` */
export function breakEvenText({ breakEven }: StartUp): string {
  return `about ${Number(breakEven.toPrecision(2)).toLocaleString('en-GB')} ${breakEven === 1 ? 'item' : 'items'}`;
}

function stallNs(found: Findings, { cell: { subject, threads, params } }: SummaryRow): number | null {
  const isSame = ({ cell }: SummaryRow): boolean =>
    cell.subject === subject && cell.threads === threads && cell.params.chunk === params.chunk;
  return found.rows('event-loop', 'js').find(isSame)?.perOpNs ?? null;
}

/** Over so many items. A synchronous loop never yields, so it has no case of its own: its stall is the time of all its calls. */
function loopStallNs(found: Findings, { isAsync }: Probe, loop: SummaryRow, items: number): number | null {
  return isAsync ? stallNs(found, loop) : loop.perOpNs && loop.perOpNs * items;
}

export function stallSentence(found: Findings, probe: Probe, loop: SummaryRow, other: SummaryRow): string | undefined {
  const { items, measuredItems, isAsync } = probe;
  const [loopNs, otherNs] = [loopStallNs(found, probe, loop, items), stallNs(found, other)];
  if (loopNs === null || otherNs === null) return undefined;
  const ofOther = `${NAMES.get(other.cell.subject)} for up to ${duration(otherNs)} at a time`;
  const isSampled = measuredItems < items;
  if (!isAsync)
    return `With ${counted(items, 'item')}, the loop blocks the event loop for ${duration(loopNs)}, and ${ofOther}${isSampled ? ` (measured with ${measuredItems})` : ''}.`;
  const more = isSampled ? ` With all ${counted(items, 'item')}, they may block it longer.` : '';
  return `With ${counted(measuredItems, 'item')}, the loop blocks the event loop for up to ${duration(loopNs)}, and ${ofOther}.${more}`;
}

/** A shorter stall delays other requests too little to be a reason for threads. */
const MIN_HARMFUL_STALL_NS = 10e6;
const MIN_STALL_RATIO = 2;

/** The pool that keeps a server responsive where the loop would not. */
export function poolForServer(found: Findings, probe: Probe, loop: SummaryRow): SummaryRow | undefined {
  const [pool] = found
    .rows('threads', 'js', ({ name }) => name === 'pool')
    .sort((a, b) => b.cell.threads - a.cell.threads);
  const poolNs = pool ? stallNs(found, pool) : null;
  if (poolNs === null) return undefined;
  const [allNs, sampleNs] = [probe.items, probe.measuredItems].map(
    (items) => loopStallNs(found, probe, loop, items) ?? 0,
  );
  return allNs >= MIN_HARMFUL_STALL_NS && sampleNs >= MIN_STALL_RATIO * poolNs ? pool : undefined;
}

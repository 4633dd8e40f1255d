/** Curves over threads that bend where a hybrid processor runs out of its fastest cores. */
import { counted } from '../../io/counted.ts';
import { parseList } from '../../machine/parse-list.ts';
import type { LabResult } from '../format/schema.ts';
import { costBounds, type Series, type SweptRow, seriesOf } from './series.ts';
import { summarize } from './summary.ts';

/** A curve with a lower scaling efficiency on the fastest cores has bent for another reason, such as contention. */
const MIN_EFFICIENCY = 0.8;
/** The curve bends if each further thread adds less than this share of what a thread on a fast core does. */
const MAX_FURTHER_SHARE = 0.75;

interface Cores {
  /** The CPUs of the fastest kind. */
  readonly fastCpus: ReadonlySet<number>;
  /** Usable cores of that kind, and of all kinds. */
  readonly fast: number;
  readonly all: number;
}

/** `null`: all cores are of one kind, or no curve bends there. */
export function coreKindsSentence(record: LabResult): string | null {
  const { kinds } = record.machine.cpu;
  if (kinds.length < 2) return null;
  const fastest = kinds[kinds.length - 1];
  const cores = coresOf(record, new Set(parseList(fastest.cpus)));
  const bent = summarize(record)
    .filter(({ section }) => section.x === 'threads')
    .flatMap((summary) => seriesOf(summary).flatMap((series) => bendOf(series, cores) ?? []));
  if (bent.length === 0) return null;
  const [{ name, share }] = bent.sort((a, b) => a.share - b.share);
  const slower = kinds.slice(0, -1).map((kind) => kind.name);
  const adds = share <= 0 ? 'nothing' : `${Math.round(100 * share)} % as much throughput as the earlier ones`;
  return (
    `The slower ${slower.reverse().join(' and ')} cores probably bend ${counted(bent.length, 'curve')} after ${counted(cores.fast, 'thread')}, ` +
    `where the ${fastest.name} cores end: in ${name}, each further thread adds ${adds}. Judge scaling up to that point.`
  );
}

function coresOf({ machine }: LabResult, fastCpus: ReadonlySet<number>): Cores {
  const usable = (machine.topology.places ?? []).filter(({ allowed }) => allowed);
  const count = (places: typeof usable): number => new Set(places.map(({ core }) => core)).size;
  return { fastCpus, fast: count(usable.filter(({ cpu }) => fastCpus.has(cpu))), all: count(usable) };
}

function bendOf({ name, rows }: Series, { fastCpus, fast, all }: Cores): { name: string; share: number } | null {
  const knee = rows.find(({ x }) => x === fast);
  const end = rows.findLast(({ x }) => x > fast && x <= all);
  if (!knee || !end || knee === rows[0]) return null;
  // Pinned threads show where they ran; `--pin kind:E` or a list of CPUs has no such point.
  const slowThreads = ({ cell }: SweptRow) => cell.placement.cpus.filter((cpu) => cpu !== null && !fastCpus.has(cpu));
  if (knee.cell.placement.pinned && (slowThreads(knee).length > 0 || slowThreads(end).length !== end.x - fast))
    return null;
  if (1 / (knee.perOpNs * knee.x) < MIN_EFFICIENCY / (rows[0].perOpNs * rows[0].x)) return null;
  const shareOf = (kneeNs: number, endNs: number): number => ((kneeNs / endNs - 1) * fast) / (end.x - fast);
  // By the ends of the confidence intervals that speak least for a bend.
  if (shareOf(costBounds(knee)[1], costBounds(end)[0]) >= MAX_FURTHER_SHARE) return null;
  return { name, share: shareOf(knee.perOpNs, end.perOpNs) };
}

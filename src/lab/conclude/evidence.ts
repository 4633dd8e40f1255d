/** Turns the comparisons that a lab declares into figures. */

import type { Backend } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import { narrowingFlags } from '../../results/format/narrowing.ts';
import type { Figure } from '../../results/format/schema.ts';
import type { Bound, Bounds, Comparison, Evidence } from './claims.ts';
import type { Findings, Rows } from './findings.ts';

/** The first that was measured decides: WebAssembly shows what the hardware charges. */
const DECIDING: readonly Backend[] = ['wasm', 'js'];

export interface Weighed {
  readonly figures: readonly Figure[];
  /** What a comparison that must hold did not find; absent: it found all. */
  readonly lacks?: string;
}

/** @param home - the section of rows that name none. */
export function weigh(found: Findings, home: string, evidence: Evidence): Weighed {
  if (typeof evidence === 'function') {
    const figures = evidence(found);
    return figures.some(isRequired) ? { figures } : { figures, lacks: widerRun(found) };
  }
  const parts = evidence.map((comparison) => compare(found, home, comparison));
  const lacks = parts.find((part, at) => part.lacks !== undefined && evidence[at].is)?.lacks;
  return { figures: parts.flatMap(({ figures }) => figures), ...(lacks !== undefined && { lacks }) };
}

/** Figures of the first backend that has any must keep the bound; those of the other are there for comparison. */
function compare(found: Findings, home: string, { rows, than, quantity, is }: Comparison): Weighed {
  const figures: Figure[] = [];
  let failed: string | undefined;
  for (const backend of rows.backend ? [rows.backend] : DECIDING) {
    if (than && !is && figures.length > 0) break;
    const decides = is !== undefined && figures.length === 0;
    if (decides)
      failed ??= found.failed(rows, home, backend) ?? (than && found.failed({ ...rows, ...than }, home, backend));
    const asked = { ...rows, take: rows.take ?? (than ? 'best' : 'each') } as const;
    for (const row of found.select(asked, home, backend, quantity)) {
      const other = than && found.counterpart(row, rows, than, home, quantity);
      if (than && !other) continue;
      const own = found.figure(row, other, decides ? { required: inNumbers(is, found) } : {}, quantity);
      if (decides && own.length === 0) failed ??= row.cell.subject;
      figures.push(...own);
    }
  }
  if (failed !== undefined) return { figures, lacks: `a result of ${failed}` };
  return figures.some(isRequired) ? { figures } : { figures, lacks: missing(found, rows, home) };
}

function missing(found: Findings, rows: Rows, home: string): string {
  const { threads } = rows;
  const abandoned = found.abandoned(rows, home);
  if (abandoned !== undefined) return `a case of ${abandoned} that takes too long to simulate`;
  if (threads === 'one-per-cpu' && found.cpus < 2) return '2 CPUs';
  return threads === 'oversubscribed' && !found.isOversubscribed ? 'more threads than CPUs' : widerRun(found);
}

/** What would measure more. */
export function widerRun({ record }: Findings): string {
  const { complete, config, cells } = record;
  if (!complete) return 'a run that is not interrupted';
  const flags = narrowingFlags(record);
  if (flags.includes('--threads') && cells.every(({ threads }) => threads === 1)) return '2 threads';
  if (flags.length > 0) return `a run without ${listed(flags)}`;
  return config.effort === 'thorough' ? 'another machine' : 'a run with --thorough';
}

/** `more`: the least factor that is no noise. */
const BOUNDS: Readonly<Record<Extract<Bound, string>, (more: number) => Bounds>> = {
  faster: (more) => ({ above: more }),
  slower: (more) => ({ below: 1 / more }),
  'not faster': (more) => ({ below: more }),
  'not slower': (more) => ({ above: 1 / more }),
};

export function inNumbers(bound: Bound, { floor }: Findings): Bounds {
  return typeof bound === 'string' ? BOUNDS[bound](1 + floor) : bound;
}

const isRequired = ({ required }: Figure): boolean => required !== undefined;

/** The rungs of a ladder of costs: every operation of a record once, with a unique name. */

import type { Cell, LabResult, Section } from '../../results/format/schema.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { distanceOf, shownDistance } from '../../results/text/cpu-distance.ts';
import { paramText } from '../../results/text/param-text.ts';
import { withBackend, withDetails } from '../../results/text/row-label.ts';
import type { CpuPlace } from '../../results/values/cpu-order.ts';
import { classesOf, pairsOf } from '../../results/values/pair-matrix.ts';
import { costBounds, isPositive } from '../../results/values/series.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { median } from '../../stats/median.ts';

export interface Rung {
  /** With the backend where the record has both. */
  readonly name: string;
  /** Without it. */
  readonly base: string;
  readonly backend: Cell['backend'];
  readonly ns: number;
  /** 95 % confidence interval; `null` where there is none. */
  readonly lowNs: number | null;
  readonly highNs: number | null;
}

export interface Ladder {
  /** Cheapest first. */
  readonly rungs: readonly Rung[];
  /** Names of the JavaScript rungs left out because there is the same in WebAssembly. */
  readonly twins: readonly string[];
  /** Names of the rungs left out because they lie close to others. */
  readonly close: readonly string[];
}

/** More would be a list, and no ladder. */
const MOST_RUNGS = 24;

interface Entry extends Rung {
  readonly traits: ReadonlyMap<string, string>;
}

export function ladderOf(summaries: readonly SectionSummary[], topology: LabResult['machine']['topology']): Ladder {
  const scored = summaries.flatMap(({ section, rows }) =>
    rows.filter(({ perOpNs }) => isPositive(perOpNs)).map((row) => ({ section, row })),
  );
  const sited = new Set(scored.map(({ row }) => row.cell.placement.policy)).size > 1;
  const both = new Set(scored.map(({ row }) => row.cell.backend)).size > 1;
  const entries = scored.flatMap(({ section, row }) => entriesOf(row, section, sited, topology));
  const all = [...Map.groupBy(entries, ({ base }) => base).values()]
    .flatMap(toldApart)
    .map((entry) => (both ? { ...entry, name: withBackend(entry.base, entry) } : entry))
    .sort((a, b) => a.ns - b.ns);
  const compiled = new Set(all.filter(({ backend }) => backend === 'wasm').map(({ base }) => base));
  const isTwin = ({ backend, base }: Entry) => all.length > MOST_RUNGS && backend === 'js' && compiled.has(base);
  const [rungs, close] = thinned(all.filter((entry) => !isTwin(entry)));
  return { rungs, twins: all.filter(isTwin).map(({ name }) => name), close: close.map(({ name }) => name) };
}

/** One; of a tour over pairs of CPUs, one for each distance. */
function entriesOf(
  row: SummaryRow,
  section: Section,
  sited: boolean,
  topology: LabResult['machine']['topology'],
): Entry[] {
  const { places = [] } = topology;
  const { cell } = row;
  const { backend } = cell;
  const label = sweptLabel(row, section);
  const entry = (placement: string | null, cost: Pick<Rung, 'ns' | 'lowNs' | 'highNs'>): Entry => {
    const where = shownDistance(placement, topology);
    const base = where === null || label.includes(where) ? label : withDetails(label, [where]);
    const traits = traitsOf(cell);
    if (where !== null && where !== cell.placement.policy) traits.delete('CPUs'); // a distance says enough
    return { name: base, base, backend, traits, ...cost };
  };
  const pairs = pairsOf(cell, places);
  if (pairs.length === 0) return [entry(whereOf(cell, sited, places), costOf(row))];
  const classes = classesOf(pairs);
  return classes.map(({ distance, pairs }) =>
    entry(distance ?? 'any two CPUs', { ns: median(pairs.map(({ ns }) => ns)), lowNs: null, highNs: null }),
  );
}

/** How far its two threads are apart; else the placement, where cells differ in it and there is more than one thread to place. */
function whereOf({ placement, threads }: Cell, sited: boolean, places: readonly CpuPlace[]): string | null {
  if (threads < 2) return null;
  const [a, b] = placement.cpus.map((cpu) => places.find((place) => place.cpu === cpu));
  const distance = threads === 2 ? distanceOf(a, b) : null;
  return distance ?? (sited ? placement.policy : null);
}

function costOf({ cell, perOpNs, low, high }: SummaryRow): Pick<Rung, 'ns' | 'lowNs' | 'highNs'> {
  const ns = perOpNs ?? Number.NaN;
  if (low === null || high === null) return { ns, lowNs: null, highNs: null };
  const [lowNs, highNs] = costBounds({ cell, low, high, perOpNs: ns });
  return { ns, lowNs, highNs };
}

/** In what cells of one name may differ. */
function traitsOf({ subject, scenario, placement, threads, params }: Cell): Map<string, string> {
  return new Map([
    ['subject', subject],
    ['scenario', scenario],
    ['CPUs', `CPUs ${placement.cpus.join(' and ')}`],
    ...(placement.memNode === null ? [] : [['memory', `memory of node ${placement.memNode}`] as const]),
    ...Object.entries({ threads, ...params }).map(([name, value]) => [name, paramText(name, value)] as const),
  ]);
}

/** Of one name: those that differ get what they differ in, the others are one. What only some of them record is no difference. */
function toldApart(entries: readonly Entry[]): Entry[] {
  const traits = [...new Set(entries.flatMap((entry) => [...entry.traits.keys()]))];
  const values = (trait: string) =>
    entries.map((entry) => entry.traits.get(trait)).filter((value) => value !== undefined);
  const varying = traits.filter((trait) => new Set(values(trait)).size > 1);
  const named = entries.map((entry) => {
    const rest = varying.flatMap((trait) => entry.traits.get(trait) ?? []);
    const base = withDetails(entry.base, rest);
    return { ...entry, base, name: base };
  });
  return named.filter(
    ({ base, backend }, at) => named.findIndex((one) => one.base === base && one.backend === backend) === at,
  );
}

/** Takes out, one after another, the rung that leaves the smallest step; the ends stay. */
function thinned<T extends Rung>(all: readonly T[]): [rungs: T[], taken: T[]] {
  const rungs = [...all];
  const taken: T[] = [];
  while (rungs.length > MOST_RUNGS) {
    const steps = rungs.slice(2).map(({ ns }, at) => ns / rungs[at].ns);
    taken.push(...rungs.splice(1 + steps.indexOf(Math.min(...steps)), 1));
  }
  return [rungs, taken];
}

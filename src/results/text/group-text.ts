/** Sentences about the groups in a latency matrix, and about where they disagree with the reported topology. */
import { counted, listed } from '../../io/counted.ts';
import { duration, percent } from '../../io/quantity.ts';
import { median } from '../../stats/median.ts';
import type { LabResult } from '../format/schema.ts';
import { type CpuPlace, placesByCpu } from '../values/cpu-order.ts';
import { cpusOf, type Latency, type Level, MIN_CPUS, sharesGroup } from '../values/latency-groups.ts';

/** A topology level that an inferred one may match. */
type Key = 'core' | 'l2' | 'cluster' | 'l3' | 'die' | 'numa' | 'package';
const KEYS: readonly Key[] = ['core', 'l2', 'cluster', 'l3', 'die', 'numa', 'package'];

const KINDS: Readonly<Record<Level['kind'], { readonly name: string; readonly key: Key; readonly unit: string }>> = {
  smt: { name: 'SMT pair', key: 'core', unit: 'core' },
  l3: { name: 'L3 group', key: 'l3', unit: 'L3 cache' },
  socket: { name: 'distant group', key: 'package', unit: 'socket' },
  cluster: { name: 'cluster', key: 'cluster', unit: 'cluster' },
};

/** With fewer pairs, groups fall apart for lack of measurements. The check against the topology still holds. */
const MIN_COVERAGE = 0.9;
/** With fewer, a level may be missed altogether. */
const MIN_PARTNERS = 8;

/** Why no groups can be inferred; `null`: they can. */
export function whyNoGroups(pairs: readonly Latency[]): string | null {
  const { length } = cpusOf(pairs);
  if (length < MIN_CPUS) return `Inferring groups needs at least ${MIN_CPUS} CPUs.`;
  if (canCountGroups(pairs) || 2 * pairs.length >= MIN_PARTNERS * length) return null;
  return `${sampleText(pairs)}, too few to infer groups: --thorough measures more.`;
}

export function canCountGroups(pairs: readonly Latency[]): boolean {
  return coverageOf(pairs) >= MIN_COVERAGE;
}

function sampleText(pairs: readonly Latency[]): string {
  return `${percent(coverageOf(pairs))} of all pairs were measured`;
}

function coverageOf(pairs: readonly Latency[]): number {
  const { length } = cpusOf(pairs);
  return pairs.length / ((length * (length - 1)) / 2);
}

/** `16 SMT pairs`, `2 L3 groups of 16 CPUs` */
export function levelName({ kind, groups }: Level): string {
  if (kind === 'smt') return counted(groups.filter(({ length }) => length > 1).length, KINDS.smt.name);
  const sizes = groups.map(({ length }) => length);
  const size = [...new Set([Math.min(...sizes), Math.max(...sizes)])].join(' to ');
  return `${counted(groups.length, KINDS[kind].name)} of ${size} CPUs${kind === 'socket' ? ' (sockets, NUMA nodes or dies)' : ''}`;
}

/** The groups, and whether the machine reports the same. @param topology - `null`: only the matrix is known. */
export function topologyText(
  pairs: readonly Latency[],
  levels: readonly Level[],
  topology: LabResult['machine']['topology'] | null,
): string {
  if (topology === null) return groupsSentence(pairs, levels);
  const { length } = cpusOf(pairs);
  const subset = length < topology.cpus ? `${length} of ${topology.cpus} CPUs were measured. ` : '';
  const groups = subset + groupsSentence(pairs, levels);
  const { places = [], trust } = topology;
  if (places.length === 0) return `${groups} The result file has no topology to check this against.`;
  const found = disagreements(pairs, levels, places);
  if (found.length === 0) return `${groups} The reported topology agrees with the latencies.`;
  const caveat = trust === 'virtual' ? ['A hypervisor may report any topology, and may move virtual CPUs.'] : [];
  return [groups, ...found, ...caveat].join(' ');
}

/** What the latencies alone show. */
function groupsSentence(pairs: readonly Latency[], levels: readonly Level[]): string {
  if (levels.length === 0)
    return 'The latencies show no groups of CPUs: there is no clear step between near and far pairs.';
  if (!canCountGroups(pairs)) {
    const steps = [levels[0].withinNs, ...levels.map(({ betweenNs }) => betweenNs)].map(duration);
    return `The latencies form ${steps.length} levels: ${listed(steps)}. ${sampleText(pairs)}, too few to count the groups.`;
  }
  const partial = coverageOf(pairs) < 1 ? ` ${sampleText(pairs)}, so some groups may be incomplete.` : '';
  return `The latencies suggest ${listed(levels.map(levelName))}.${partial}`;
}

/**
 * A sentence for each inferred level that matches no reported one, and for each reported level of cores, L3 caches or
 * sockets that the latencies do not show. Only measured pairs count, and a level may match under another name.
 */
function disagreements(pairs: readonly Latency[], levels: readonly Level[], places: readonly CpuPlace[]): string[] {
  const placeOf = placesByCpu(places);
  const reported =
    (key: Key) =>
    ({ cpus: [a, b] }: Latency) =>
      placeOf.get(a)?.[key] !== undefined && placeOf.get(a)?.[key] === placeOf.get(b)?.[key];
  const matches = (level: Level, key: Key) => {
    const [inferred, told] = [sharesGroup(level.groups), reported(key)];
    return pairs.every((pair) => inferred(pair) === told(pair));
  };
  const unmatched = levels.filter((level) => !KEYS.some((key) => matches(level, key)));
  const unseen = (['smt', 'l3', 'socket'] as const).filter((kind) => {
    const { key } = KINDS[kind];
    return !levels.some((level) => matches(level, key)) && !unmatched.some((level) => level.kind === kind);
  });
  return [
    ...unmatched.map((level) => unmatchedText(level, pairs, reported(KINDS[level.kind].key))),
    ...unseen.flatMap((kind) => unseenText(KINDS[kind].unit, pairs, reported(KINDS[kind].key))),
  ];
}

function unmatchedText(level: Level, pairs: readonly Latency[], reported: (pair: Latency) => boolean): string {
  const inferred = sharesGroup(level.groups);
  const differing = pairs.filter((pair) => inferred(pair) !== reported(pair)).sort((a, b) => a.ns - b.ns);
  const example = differing[differing.length >> 1];
  const { name, unit } = KINDS[level.kind];
  const [told, usual] = reported(example)
    ? [`one ${unit}`, `${duration(level.withinNs)} within a group`]
    : [`no common ${unit}`, `${duration(level.betweenNs)} between groups`];
  return `The ${name}s differ from the reported topology in ${differing.length.toLocaleString('en')} of ${counted(pairs.length, 'pair')}: CPUs ${example.cpus.join(' and ')} are reported with ${told} but take ${duration(example.ns)}, against ${usual}.`;
}

/** Nothing if the level does not divide the measured CPUs. */
function unseenText(unit: string, pairs: readonly Latency[], reported: (pair: Latency) => boolean): string[] {
  const sides = Map.groupBy(pairs, reported);
  if (sides.size < 2) return [];
  const [within, between] = [true, false].map((side) => duration(median((sides.get(side) ?? []).map(({ ns }) => ns))));
  return [`The reported ${unit}s do not show as groups: pairs take ${within} within one and ${between} between two.`];
}

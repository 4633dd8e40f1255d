/**
 * Parses the answer of `GetLogicalProcessorInformationEx(RelationAll)`. The offsets are those of
 * SYSTEM_LOGICAL_PROCESSOR_INFORMATION_EX in winnt.h for 64-bit processes.
 */
import { CPUS_IN_GROUP } from '../threads/affinity-windows.ts';
import type { Layout, LayoutCache } from './layout.ts';

/** LOGICAL_PROCESSOR_RELATIONSHIP. Processor groups have records too, but every mask names its group. */
const RELATION = { core: 0, node: 1, cache: 2, package: 3, die: 5, nodeEx: 6, module: 7 } as const;

/** Relationship and Size. */
const HEADER_BYTES = 8;
const GROUP_AFFINITY_BYTES = 16;

/** PROCESSOR_RELATIONSHIP, for cores, modules, dies and packages. */
const PROCESSOR = { efficiencyClass: 9, groupCount: 30 } as const;
/** NUMA_NODE_RELATIONSHIP */
const NODE = { number: 8, groupCount: 30 } as const;
/** CACHE_RELATIONSHIP */
const CACHE = { level: 8, lineSize: 10, size: 12, type: 16, groupCount: 38 } as const;

/** CacheUnified and CacheData. */
const HOLDS_DATA: readonly number[] = [0, 2];

/** By the number of kinds, the weakest first. */
const KIND_NAMES: Readonly<Record<number, readonly string[]>> = { 2: ['E', 'P'], 3: ['LP', 'E', 'P'] };

/** @throws RangeError if a record is cut off, or no core is reported. */
export function windowsLayout(answer: Buffer): Layout {
  const byRelation = Map.groupBy(recordsOf(answer), (record) => record.readUInt32LE(0));
  const of = (relation: number): Buffer[] => byRelation.get(relation) ?? [];
  const setsOf = (relation: number): number[][] => of(relation).map((record) => cpusOf(record, PROCESSOR.groupCount));
  const cores = setsOf(RELATION.core);
  if (cores.flat().length === 0) throw new RangeError('Expected at least one core, found none.');

  const dataCaches = of(RELATION.cache).filter((record) => HOLDS_DATA.includes(record.readUInt32LE(CACHE.type)));
  const caches = dataCaches.map(
    (record): LayoutCache => ({
      level: record.readUInt8(CACHE.level),
      bytes: record.readUInt32LE(CACHE.size),
      cpus: cpusOf(record, CACHE.groupCount),
    }),
  );
  const nodes = new Map<number, number[]>();
  for (const record of [...of(RELATION.node), ...of(RELATION.nodeEx)]) {
    const id = record.readUInt32LE(NODE.number);
    nodes.set(id, [...(nodes.get(id) ?? []), ...cpusOf(record, NODE.groupCount)]);
  }
  const classes = of(RELATION.core).map((record) => record.readUInt8(PROCESSOR.efficiencyClass));
  return {
    source: 'windows',
    sets: {
      core: cores,
      cluster: setsOf(RELATION.module),
      die: setsOf(RELATION.die),
      package: setsOf(RELATION.package),
    },
    caches,
    lineBytes: dataCaches.find((record) => record.readUInt8(CACHE.level) === 1)?.readUInt16LE(CACHE.lineSize),
    nodes,
    kinds: kindsOf(cores, classes, caches),
  };
}

/** The CPUs of a KAFFINITY mask. */
export function cpusOfMask(mask: bigint, group: number): number[] {
  const bits = Array.from({ length: CPUS_IN_GROUP }, (_, bit) => bit);
  return bits.filter((bit) => (mask >> BigInt(bit)) & 1n).map((bit) => group * CPUS_IN_GROUP + bit);
}

function recordsOf(answer: Buffer): Buffer[] {
  const records: Buffer[] = [];
  for (let at = 0; at < answer.length; ) {
    const size = answer.readUInt32LE(at + 4);
    if (size < HEADER_BYTES || at + size > answer.length)
      throw new RangeError(`Expected a record within ${answer.length} bytes, found one of ${size} bytes at ${at}.`);
    records.push(answer.subarray(at, at + size));
    at += size;
  }
  return records;
}

/** The masks follow their count. Before build 20348, nodes and caches have one mask, and a count of 0. */
function cpusOf(record: Buffer, countAt: number): number[] {
  return Array.from({ length: record.readUInt16LE(countAt) || 1 }, (_, index) => {
    const at = countAt + 2 + index * GROUP_AFFINITY_BYTES;
    return cpusOfMask(record.readBigUInt64LE(at), record.readUInt16LE(at + 8));
  }).flat();
}

/**
 * A higher efficiency class is a faster core. Low-power cores outside the L3 cache may share the lowest class with the
 * other efficiency cores, and are a kind of their own all the same.
 */
function kindsOf(
  cores: readonly number[][],
  classes: readonly number[],
  caches: readonly LayoutCache[],
): Layout['kinds'] {
  if (new Set(classes).size < 2) return [];
  const lowest = Math.min(...classes);
  const underL3 = new Set(caches.flatMap(({ level, cpus }) => (level === 3 ? cpus : [])));
  const ranked = Map.groupBy(cores, ([cpu], at) => (classes[at] === lowest && !underL3.has(cpu) ? -1 : classes[at]));
  return [...ranked]
    .sort(([a], [b]) => a - b)
    .map(([, own], at) => ({ name: KIND_NAMES[ranked.size]?.[at] ?? `kind ${at}`, cpus: own.flat() }));
}

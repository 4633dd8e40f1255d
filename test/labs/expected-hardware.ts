/** What we expect of caches, memory and the placement of threads, by lab. */

import { farEnough } from '../../labs/false-sharing/steps.ts';
import { lacksPool } from '../../labs/line-state/pool.ts';
import { inState } from '../../labs/line-state/takeaways.ts';
import { noneForbidden } from '../../labs/litmus/figures.ts';
import { handoffsOn, numaLocksOverQueue, remoteOverLocal, walksOf } from '../../labs/numa/nodes.ts';
import { type Place, pairsAt, rowsAt } from '../../labs/pinning/places.ts';
import { unpaired } from '../../src/lab/conclude/quantities.ts';
import { COST, cellsOf, type Figure, type Findings, named, pick, type SummaryRow } from '../../src/lab.ts';
import { isSimulated } from '../../src/results/caveats/model-error.ts';
import { movesOf } from '../../src/results/caveats/moves.ts';
import { DISTANCE_NAMES } from '../../src/results/text/cpu-distance.ts';
import { whyNoGroups } from '../../src/results/text/group-text.ts';
import { inferLevels, sharesGroup } from '../../src/results/values/latency-groups.ts';
import { classesOf, type Pair, pairsOf } from '../../src/results/values/pair-matrix.ts';
import { quantile } from '../../src/stats/quantile.ts';
import type { Expectation, Expectations, Figures } from './expectation.ts';

const isReal = ({ record }: Findings) => !isSimulated(record);

const latency: Expectations = {
  'a handoff takes longer than a local compare-and-swap': {
    rows: { section: 'methods', subjects: named('cas-one-line') },
    than: { section: 'own', subjects: named('compare-exchange') },
    quantity: COST,
    is: { above: 1.05 },
  },
  'one cache line is no slower than a line for each writer': {
    rows: { section: 'methods', subjects: named('store-one-line') },
    than: { subjects: named('store-two-lines') },
    is: 'not slower',
    // Between near cores, the model lets the other poller take the line before the store (docs/reference/simulated.md).
    appliesTo: isReal,
  },
  'latency grows with each level of the machine': { figures: eachLevelOverNearer, is: { above: 1 } },
  'the latencies show no level that the topology lacks': { figures: hiddenLevels, is: { below: 1 }, appliesTo: isReal },
};

const on = (operation: string, ...state: Parameters<typeof inState>) => ({
  section: 'states',
  subjects: named(operation),
  params: inState(...state),
});

const lineState: Expectations = {
  'on a modified line, a compare-and-swap is at least half as fast as a load': {
    rows: on('compare-exchange', 'modified'),
    than: on('load', 'modified'),
    is: { above: 0.5 },
  },
  'an add is slower if another core has a copy': { rows: on('add', 'shared'), than: on('add', 'own'), is: 'slower' },
  'a load is faster from a shared line than from a modified one': {
    rows: on('load', 'shared'),
    than: on('load', 'modified'),
    is: 'faster',
  },
  'a load is slower if only the other core has read the line': {
    rows: on('load', 'exclusive'),
    than: on('load', 'shared'),
    is: 'slower',
    appliesTo: (found) => lacksPool(found) === undefined,
  },
  'on a shared line, a plain increment is faster than an atomic add': {
    rows: on('plain-increment', 'shared'),
    than: on('add', 'shared'),
    is: 'faster',
  },
  'JavaScript slows an add more on a local line than on a modified one': {
    figures: slowdownOnLocalLines,
    is: { above: 1.05 },
  },
};

const paddingHelps = (section: string): Expectation => ({
  rows: { section, threads: 2, params: { strideBytes: 256 } },
  than: { params: { strideBytes: 4 } },
  is: 'faster',
});

const falseSharing: Expectations = {
  'padding speeds up plain stores': paddingHelps('plain-stores'),
  'padding speeds up atomic adds': paddingHelps('atomic-adds'),
  // Some CPUs prefetch lines in pairs, and some have shorter lines in their L1 cache than they report.
  'adds get cheaper at a stride of half a line to two lines': {
    figures: stepInLines,
    is: { above: 0.49, below: 2.01 },
  },
};

const litmus: Expectations = {
  'atomic accesses have no forbidden outcome': { figures: noneForbidden('atomic'), is: { below: 1 } },
  'an atomic flag is never seen before its data': { figures: noneForbidden('flag'), is: { below: 1 } },
};

const numa: Expectations = {
  'a load from remote memory takes longer': {
    figures: (found) => remoteOverLocal(found, 'latency', 'chase'),
    is: { above: 1 },
  },
  'a load takes longer at a greater NUMA distance': { figures: fartherOverNearerMemory, is: { above: 1 } },
  'a handoff to another socket is slower': { figures: handoffsAcrossNodes, is: 'slower' },
  'between sockets, the best NUMA-aware lock beats the best queue lock': {
    figures: (found) => numaLocksOverQueue(found).slice(0, 1),
    is: 'faster',
  },
};

const pinning: Expectations = {
  'a round trip is faster on SMT siblings': { figures: overTwoCores('siblings', 'round-trip'), is: 'faster' },
  'independent work is no faster on SMT siblings': { figures: overTwoCores('siblings', 'own-work'), is: 'not faster' },
  'a ring collapses on one CPU': { figures: overTwoCores('one CPU', 'ring'), is: { below: 0.5 } },
  'a round trip collapses on one CPU': { figures: overTwoCores('one CPU', 'round-trip'), is: { below: 0.5 } },
  'a ticket lock collapses on one CPU': { figures: overTwoCores('one CPU', 'lock', 'ticket'), is: { below: 0.5 } },
  'on one CPU, futex beats a ticket lock': { figures: futexOverTicketOnOneCpu, is: 'faster' },
  'unpinned threads migrate when oversubscribed': { figures: migrations, is: { above: 0 }, appliesTo: isReal },
};

export const HARDWARE = { latency, 'line-state': lineState, 'false-sharing': falseSharing, litmus, numa, pinning };

function exactly(value: number): Figure {
  return { cells: [], quantity: 'count', unit: '', estimate: value, low: value, high: value };
}

function matrixOf(found: Findings): Pair[] {
  const [row] = found.rows('matrix', 'wasm');
  return row ? pairsOf(row.cell, found.record.machine.topology.places ?? []) : [];
}

/**
 * The distances in which every processor orders its latencies. Within a level there is no fixed order: the efficiency
 * cores of a Core i9-12900K share an L2 cache, and are slower than its cores that share only the L3 cache.
 */
const LEVELS = [
  ['smt-siblings'],
  ['same-l2', 'same-cluster', 'same-l3'],
  ['same-node', 'same-package'],
  ['other-package'],
] as const;

/** The interval of each ratio comes from the quartiles of both levels. */
function eachLevelOverNearer(found: Findings): Figure[] {
  const pairs = matrixOf(found);
  const levels = LEVELS.flatMap((level) => {
    const ns = pairs
      .filter(({ distance }) => level.some((key) => DISTANCE_NAMES[key] === distance))
      .map(({ ns }) => ns);
    return ns.length === 0 ? [] : { low: quantile(ns, 0.25), estimate: quantile(ns, 0.5), high: quantile(ns, 0.75) };
  });
  return levels.slice(1).map((far, at) => ({ cells: [], quantity: 'cost', unit: 'x', ...unpaired(far, levels[at])! }));
}

/** Counts the groupings of CPUs that the latencies show, and that divide the pairs at one reported distance. */
function hiddenLevels(found: Findings): Figure[] {
  const pairs = matrixOf(found);
  if (pairs.length === 0 || whyNoGroups(pairs) !== null) return [];
  const classes = classesOf(pairs).filter(({ distance }) => distance !== null);
  const hidden = inferLevels(pairs, found.record.machine.topology).filter(({ groups }) => {
    const isWithin = sharesGroup(groups);
    return classes.some((reported) => reported.pairs.some(isWithin) && !reported.pairs.every(isWithin));
  });
  return [exactly(hidden.length)];
}

function slowdownOnLocalLines(found: Findings): Figure[] {
  const [local, modified] = (['own', 'modified'] as const).map((state) =>
    (['wasm', 'js'] as const).map((backend) => pick(found, { ...on('add', state), section: 'javascript', backend })),
  );
  if (![...local, ...modified].every(Boolean)) return [];
  type Both = [SummaryRow, SummaryRow];
  return found.figure(local[0], local[1], found.relativeGain(local as Both, modified as Both)!);
}

/** Store buffers may hide the step of plain stores. With more than two threads, the cost falls gradually. */
function stepInLines(found: Findings): Figure[] {
  const { record } = found;
  const adds = record.sections.find(({ id }) => id === 'atomic-adds')?.cells ?? [];
  return farEnough(found)
    .filter(({ cells: [id] }) => adds.includes(id) && cellsOf(record).get(id)?.threads === 2)
    .map(({ estimate }) => exactly(estimate / record.machine.cpu.cacheLineBytes!));
}

function fartherOverNearerMemory(found: Findings): Figure[] {
  const walks = walksOf(found, 'latency', 'chase');
  return walks.flatMap((far) =>
    walks
      .filter((near) => near.cpuNode === far.cpuNode && near.distance! < far.distance!)
      .flatMap((near) => found.figure(far.row, near.row, {}, COST)),
  );
}

function handoffsAcrossNodes(found: Findings): Figure[] {
  return handoffsOn(found, 2).flatMap((across) => {
    const within = handoffsOn(found, 1).find(({ cell }) => cell.subject === across.cell.subject);
    return within ? found.figure(across, within) : [];
  });
}

function overTwoCores(place: Place, section: string, subject?: string): Figures {
  return (found) =>
    pairsAt(found, section, [place, 'apart'], subject === undefined ? undefined : named(subject)).flatMap(
      ({ over, under }) => found.figure(over, under),
    );
}

function futexOverTicketOnOneCpu(found: Findings): Figure[] {
  const [futex, ticket] = ['futex', 'ticket'].map((name) => rowsAt(found, 'lock', 'one CPU', named(name)).at(-1));
  return ticket ? found.figure(futex, ticket) : [];
}

function migrations(found: Findings): Figure[] {
  const known = rowsAt(found, 'crowd', 'unpinned').flatMap(({ cell }) => movesOf(cell) ?? []);
  return known.length === 0 ? [] : [exactly(known.reduce((sum, { moves }) => sum + moves, 0))];
}

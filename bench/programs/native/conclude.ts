/** From visits to figures: the machine's phases, the best peer of each row, and how our subjects compare with it. */

import type { NativeResult, Phase, Ratio, RowResult } from '../../../src/results/format/native-result.ts';
import { quotientOf } from '../../../src/results/values/case-value.ts';
import { countBlocks, distancesOf, MIN_BLOCKS_AT_DISTANCE } from '../../../src/stats/distances.ts';
import { median } from '../../../src/stats/median.ts';
import { pairedRatio } from '../../../src/stats/ratio.ts';
import { typicalOf } from '../interleave.ts';
import type { Visit } from './rounds.ts';
import { type NativeRow, notesOf } from './rows.ts';

// These are the parts of entries, rows and visits that a stored run can supply too.
type Program = Pick<NativeResult['visits'][number], 'name' | 'backend' | 'pauses'>;

interface Task {
  readonly row: Pick<NativeRow, 'title' | 'notes' | 'sharesPeersOf'>;
  readonly entries: readonly Program[];
}

interface Trial extends Omit<Visit, 'row' | 'entry'> {
  readonly row: Pick<NativeRow, 'title'>;
  readonly entry: Program;
}

/** Fewer pairs give no interval (docs/reference/method.md). */
const FEWEST_PAIRS = 6;

/**
 * @param rows - in the order of the result.
 * @param visits - in measured order.
 */
export function conclude(rows: readonly Task[], visits: readonly Trial[]): Phase[] {
  const trials = visits.map(({ round, controlNs }, at) => ({ block: round, startNs: at, controlNs }));
  const distances = distancesOf(trials);
  const nearestFirst = [...new Set(distances.values())].sort((a, b) => a - b);
  const parts = nearestFirst.map((ns) => visits.filter((_, at) => distances.get(trials[at]) === ns));
  const minPairs = parts.length > 1 && countBlocks(trials) >= FEWEST_PAIRS ? MIN_BLOCKS_AT_DISTANCE : FEWEST_PAIRS;
  return (parts.length > 0 ? parts : [visits])
    .filter((part) => part.length > 0)
    .map((part) => ({
      roundTripNs: median(part.map(({ controlNs }) => controlNs)),
      share: part.length / (distances.size || visits.length),
      rows: rows
        .map((task) => concludeRow(task, rows, part, minPairs))
        .filter(({ subjects, peers }) => subjects.length + peers.length > 0),
    }));
}

function concludeRow(task: Task, tasks: readonly Task[], visits: readonly Trial[], minPairs: number): RowResult {
  const { row } = task;
  const results = timeEntries(task, visits);
  const shared = tasks
    .filter((other) => other.row.title === row.sharesPeersOf)
    .flatMap((other) => timeEntries(other, visits));
  const peers = [...results, ...shared].filter(({ backend }) => backend === 'native').sort((a, b) => a.ns - b.ns);
  const ours = results.filter(({ backend }) => backend !== 'native');
  const notes = notesOf(row, results, process.arch);
  return {
    title: row.title,
    ...(notes.length > 0 && { notes }),
    subjects: [...Map.groupBy(ours, ({ name }) => name)].map(([name, costs]) => ({
      name,
      costs: Object.fromEntries(
        costs.map((one) => [
          one.backend,
          { ns: one.ns, ratio: peers.length > 0 ? ratioOf(one, peers[0], minPairs) : null },
        ]),
      ),
    })),
    peers: peers
      .filter(({ name }, i) => peers.findIndex((other) => other.name === name) === i) // with its best pauses
      .map(({ name, ns, pauses }) => ({ name, ns, ...(pauses !== undefined && { pauses }) })),
  };
}

interface Timed extends Program {
  readonly ns: number;
  readonly own: readonly Trial[];
}

function timeEntries({ row, entries }: Task, visits: readonly Trial[]): Timed[] {
  return entries
    .map((entry) => ({ entry, own: visits.filter((visit) => visit.row.title === row.title && visit.entry === entry) }))
    .filter(({ own }) => own.length > 0)
    .map(({ entry, own }) => ({ ...entry, own, ns: typicalOf(own.map(({ ns }) => ns)) }));
}

/** The quotient of the two times; its confidence interval comes from the rounds that measured both. */
function ratioOf(ours: Timed, theirs: Timed, minPairs: number): Ratio | null {
  const peerNs = new Map(theirs.own.map(({ round, ns }) => [round, ns]));
  const paired = ours.own.filter(({ round }) => peerNs.has(round));
  if (paired.length === 0) return null;
  const interval = pairedRatio(
    paired.map(({ ns }) => [ns]),
    paired.map(({ round }) => [peerNs.get(round) as number]),
  );
  return quotientOf(ours.ns, theirs.ns, paired.length < minPairs ? null : interval);
}

/**
 * Maps: a key has only its own values, and insertions and removals match. Recorded histories also check
 * linearizability.
 */
import type { MapSpec, Words } from '../../../contract.ts';
import type { Operation } from '../../linearizable/history.ts';
import { linearize } from '../../linearizable/wgl.ts';
import { map } from '../../programs/models/map.ts';
import { drawLinger, drawStructure, oneOf } from '../draws.ts';
import { judgeHistory, withLastCalls } from '../judge-history.ts';
import { total } from '../judge-sums.ts';
import * as at from '../protocol.ts';
import { readLogs } from '../read-log.ts';
import { type FinalState, type Judgement, type StressedKind, workers } from '../round.ts';

/** As in drivers/map.ts. */
const KEYS = at.SCRATCH + 1;
const STRANGE = at.SCRATCH + 2;
const REFUSED = at.SCRATCH + 3;
const PRESENT_OF = at.SCRATCH + 8;
const KEY_MASK = 7;

/** In the order of the driver's numbers. The argument of `put` is the value, which contains the key. */
const NAMES = ['get', 'put', 'remove'].map((name) => ({ name, hasArgument: true }));

/** Free-running counters start at a multiple of this, which means "absent". */
const STEP = 4;

export default {
  refuses: () => null,
  drivers: () => ['map'],
  stage(spec, random, threads, kills) {
    const keys = oneOf(random, [1, 2, 8]);
    const capacity = Math.max(2, keys * oneOf(random, [1, 1, 16]));
    const structure = drawStructure(spec, random, { capacitySlots: capacity, threads }, STEP);
    const isRecorded = !kills && random.below(2) === 0;
    return {
      ...structure,
      driver: 'map',
      workers: workers('mixed', threads),
      own: { [KEYS]: keys, [at.LINGER]: drawLinger(random), [at.READ_EVERY]: oneOf(random, [1, 2, 8]) },
      isRecorded,
      says: [`${keys} of at most ${capacity} keys used`, ...structure.says],
      survivorsMayBlock: spec.progress === 'blocking',
      judge: (finalState) => (isRecorded ? judgeRecorded : judgeCounts)(spec, keys, finalState),
    };
  },
} satisfies StressedKind<MapSpec>;

/** A key must be present if it was inserted once more than it was removed. */
function judgeCounts(spec: MapSpec, keys: number, { mine, terminated, words }: FinalState): Judgement {
  const operations = total(mine, at.OPS);
  const done = (wrong: string | null): Judgement => ({ operations, wrong });
  const strange = total(mine, STRANGE);
  if (strange > 0) return done(`${strange} values belonged to another key.`);
  const refused = total(mine, REFUSED);
  if (refused > 0) return done(`${refused} puts failed although the map was not full.`);
  // The killed thread may hold the lock.
  if (terminated.size > 0 && spec.reads === 'blocking') return done(null);
  for (let key = 1; key <= keys; key++) {
    const isThere = valueAfterwards(spec, words, key) >= 0 ? 1 : 0;
    const came = total(mine, PRESENT_OF + key);
    // The last operation of a killed thread may have taken effect without being counted.
    if (Math.abs(came - isThere) > terminated.size)
      return done(
        `Key ${key} is ${isThere === 1 ? 'present' : 'absent'}, but its insertions minus removals are ${came}.`,
      );
  }
  return done(null);
}

/** Checks the history, separately for each key, after the main thread has looked up every key and added these calls. */
function judgeRecorded(spec: MapSpec, keys: number, { logs, words }: FinalState): Judgement {
  const gets = Array.from({ length: keys }, (_, i) => {
    return { thread: logs.length, name: 'get', args: [i + 1], result: valueAfterwards(spec, words, i + 1) };
  });
  const history = withLastCalls(readLogs(logs, NAMES).map(withKey), gets);
  const {
    verdict,
    order,
    failing = [],
    steps,
  } = linearize(history, map({ capacity: Number.POSITIVE_INFINITY, refusals: 'exact' }));
  const reason = verdict === 'unknown' ? `no linearization found in ${steps} steps` : 'the history is not linearizable';
  return judgeHistory(history, { verdict, reason, culprits: firstUnexplained(history, failing, order) });
}

function withKey(operation: Operation): Operation {
  const [argument] = operation.args;
  return operation.name === 'put' ? { ...operation, args: [(argument & KEY_MASK) + 1, argument] } : operation;
}

/** The first operation on the failing key, by return time, that is missing from the longest partial order. */
function firstUnexplained(
  history: readonly Operation[],
  failing: readonly number[],
  order: readonly number[],
): readonly number[] {
  const explained = new Set(order);
  const left = failing.filter((index) => !explained.has(index));
  return left.sort((a, b) => history[a].returnedAt - history[b].returnedAt).slice(0, 1);
}

function valueAfterwards(spec: MapSpec, words: Words, key: number): number {
  const into = new Int32Array(1);
  return spec.get(words, 0, key, into, 0) ? into[0] : -1;
}

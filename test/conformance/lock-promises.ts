/** What the explorer cannot see of a lock: in which order it admits threads, and how long `lockFor` waits. */
import type { LockSpec, RwLockSpec } from '../../src/contract.ts';
import type { FoundSubject } from '../../src/kernel/registry.ts';
import { footprint, setUp } from '../../src/kernel/set-up.ts';
import { ORDER, type Staged } from './lock-order-roles.ts';
import { runTogether } from './threads.ts';

const ROLES = new URL('./lock-order-roles.ts', import.meta.url);
const ROUNDS = 6;

interface Arrivals {
  readonly ways: Staged['ways'];
  /** The order of admission, by number of arrival; those of one group in any order. */
  readonly turns: readonly (readonly number[])[];
}

const WRITERS: Arrivals = { ways: ['write', 'write', 'write', 'write'], turns: [[1], [2], [3]] };
const PHASES: Arrivals = { ways: ['write', 'read', 'write', 'read'], turns: [[1, 3], [2]] };

/** What the descriptor promises; a lock that promises nothing has none. */
function promisedBy(spec: LockSpec | RwLockSpec): readonly Arrivals[] {
  if (spec.kind === 'lock') return spec.sharedBy === 'many' && spec.fairness === 'fifo' ? [WRITERS] : [];
  if (spec.prefers === 'arrival') return [WRITERS, { ways: PHASES.ways, turns: WRITERS.turns }];
  return spec.prefers === 'phases' ? [PHASES, { ways: ['read', 'write', 'read'], turns: [[1], [2]] }] : [];
}

/** A sentence, or `null`. */
export async function brokenPromise({ path, spec }: FoundSubject): Promise<string | null> {
  if (spec.kind !== 'lock' && spec.kind !== 'rwlock') return null;
  for (const arrivals of promisedBy(spec)) {
    // A thread that had no CPU between its call and its arrival is no violation: the second time it gets longer.
    const wrong = (await wrongOrder(path, spec, arrivals, 0)) && (await wrongOrder(path, spec, arrivals, 100));
    if (wrong !== null) return wrong;
  }
  return spec.kind === 'lock' && spec.lockFor ? earlyTimeout(spec) : null;
}

async function wrongOrder(
  path: string,
  spec: LockSpec | RwLockSpec,
  { ways, turns }: Arrivals,
  settleMs: number,
): Promise<string | null> {
  const threads = ways.length;
  const words = new Int32Array(new SharedArrayBuffer(4 * footprint(spec, { threads })));
  setUp(spec, words, { threads });
  const stage = new Int32Array(new SharedArrayBuffer(4 * (ORDER + ROUNDS * threads)));
  const common = { path, words, ways, rounds: ROUNDS, stage, settleMs };
  await runTogether(
    ROLES,
    'takeTurns',
    Array.from(ways, (_, self): Staged => ({ ...common, self })),
  );
  const admitted = [...stage.subarray(ORDER, ORDER + ROUNDS * (threads - 1))];
  const wrong = `${ways} were admitted as ${admitted}`;
  return follows(admitted, Array(ROUNDS).fill(turns).flat()) ? null : wrong;
}

function follows(admitted: number[], turns: Arrivals['turns']): boolean {
  return turns.every((group) => admitted.splice(0, group.length).sort().join() === group.join());
}

const TIMEOUT_US = 20_000;
/** Clocks are read at different places, in whole microseconds. */
const EARLY_US = 50;
const ATTEMPTS = 4;

function earlyTimeout(spec: LockSpec): string | null {
  const words = new Int32Array(new SharedArrayBuffer(4 * spec.sizeWords(2)));
  setUp(spec, words, { threads: 2 });
  spec.lock(words, 0);
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const start = performance.now();
    spec.lockFor?.(words, 1, TIMEOUT_US);
    const tookUs = Math.round((performance.now() - start) * 1000);
    if (tookUs < TIMEOUT_US - EARLY_US) return `lockFor(${TIMEOUT_US}) gave up after ${tookUs} µs`;
  }
  return null;
}

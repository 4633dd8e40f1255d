/** Runs one round of a subject: initializes it, runs the threads and checks the result. */
import { join } from 'node:path';
import { listed } from '../../io/counted.ts';
import { sourcePath } from '../../io/paths.mjs';
import type { FoundSubject } from '../../kernel/registry.ts';
import { Cut, callWithin } from './call-within.ts';
import type { Configuration } from './configuration.ts';
import { SEED } from './protocol.ts';
import type { Judgement } from './round.ts';
import { complaintOf, hangComplaint } from './sentences.ts';
import type { Played, ThreadPool, Timing } from './thread-pool.ts';

/** Compiled kernels by driver and subject. */
export type Kernels = ReadonlyMap<string, WebAssembly.Module>;

export interface RoundResult extends Judgement {
  /** Whether a running thread was killed. */
  readonly died: boolean;
  /** Why pinning failed, if it did. */
  readonly unpinned: string | null;
}

/** The settings that all rounds of a run share. */
export type Patience = Pick<Timing, 'patienceMs' | 'signal' | 'onQuiet'>;

/**
 * Factor for the timeout of the main thread's own calls: checking a history alone may take about ten seconds on an idle
 * machine.
 */
const MORE_FOR_MAIN = 6;

/** In a longer round, the log's 32-bit times may overflow. */
const LONGEST_HISTORY_S = 1.9;

export function driverPath(driver: string): string {
  return join(sourcePath(import.meta.dirname), 'drivers', `${driver}.ts`);
}

export function kernelKey(driver: string, subject: string): string {
  return `${driver} ${subject}`;
}

/**
 * The subject's `sizeWords` is called without a timeout, since it has already returned while the configuration was
 * drawn.
 *
 * @throws Cut if the main thread was interrupted within the subject: the round has no result.
 */
export async function playRound(
  pool: ThreadPool,
  { path }: FoundSubject,
  kernels: Kernels,
  configuration: Configuration,
  patience: Patience,
): Promise<RoundResult> {
  const { round, backends, cpus, roundMs, kill, seed } = configuration;
  const words = pool.prepare(round.sizeWords, round.isRecorded);
  const mainMs = MORE_FOR_MAIN * patience.patienceMs;
  const failedSetUp = attempt('initializing the subject', mainMs, () => round.setUp(words, pool.control));
  if (failedSetUp instanceof Cut) throw failedSetUp;
  if (failedSetUp !== null) return { operations: 0, wrong: failedSetUp, died: false, unpinned: null };
  for (const rank of round.workers.keys()) {
    const own = pool.mine[rank];
    for (const [word, value] of Object.entries(round.own)) own[Number(word)] = value; // plain: not shared yet
    own[SEED] = Math.imul(seed + 1, 0x9e3779b1) ^ Math.imul(rank + 1, 0x85ebca6b) || 1; // plain: not shared yet
  }
  const tasks = round.workers.map(({ role, self }, rank) => ({
    driver: driverPath(round.driver),
    subject: path,
    role,
    self,
    kernel: backends[rank] === 'js' ? null : (kernels.get(kernelKey(round.driver, path)) ?? null),
    cpu: cpus[rank],
  }));
  const { survivorsMayBlock } = round;
  const told: { wrong: string | Cut | null } = { wrong: null };
  const onKill = (rank: number) => {
    told.wrong = attempt('reporting a killed thread', mainMs, () => round.onKill?.(words, pool.control, rank));
  };
  const played = await pool.play(tasks, round.sizeWords, { ...patience, roundMs, kill, onKill, survivorsMayBlock });
  if (told.wrong instanceof Cut) throw told.wrong;
  const died = played.dead !== null;
  const judged = { died, unpinned: played.unpinned };

  const mine = pool.mine.slice(0, tasks.length);
  const wrong = complaintOf(mine) ?? told.wrong ?? disaster(played, round.sizeWords, survivorsMayBlock);
  const terminated = new Set([...(played.dead === null ? [] : [played.dead]), ...played.hanging]);
  const { control } = pool;
  const logs = pool.logs.slice(0, tasks.length);
  if (wrong !== null && (terminated.size > 0 || !round.isRecorded)) return { ...judged, operations: 0, wrong };
  if (round.isRecorded && played.seconds > LONGEST_HISTORY_S) return { ...judged, operations: 0, wrong };
  let judgement: Judgement = { operations: 0, wrong: null };
  const failed = attempt('checking the final state', mainMs, () => {
    judgement = round.judge({ words, control, mine, logs, terminated });
  });
  if (failed instanceof Cut) throw failed;
  return { ...judged, ...judgement, wrong: wrong ?? failed ?? judgement.wrong };
}

/** Calls the subject in the main thread, where a broken one may throw or never return. Returns the error, or null. */
function attempt(what: string, patienceMs: number, call: () => void): string | Cut | null {
  try {
    callWithin(patienceMs, call);
    return null;
  } catch (error) {
    const { message } = error as Error;
    if (error instanceof Cut) return new Cut(`${message} while the main thread was ${what}.`, { cause: error });
    return `The main thread failed while ${what}: ${message}`;
  }
}

/**
 * Errors that no thread could report itself: a thread failed or hangs, or words outside the structure were overwritten.
 */
function disaster(
  { failed, hanging, givenUp, dead, breaches }: Played,
  sizeWords: number,
  survivorsMayBlock: boolean,
): string | null {
  if (failed !== null) return `Thread ${failed.rank} failed: ${failed.message}`;
  if (breaches.length > 0)
    return `Words outside the structure's ${sizeWords} words were overwritten: ${listed(breaches.map((word) => `word ${word}`))}.`;
  if (givenUp !== null && hanging.length > 0 && !(dead !== null && survivorsMayBlock))
    return hangComplaint(hanging, givenUp);
  return null;
}

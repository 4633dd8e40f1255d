/** Schedules in which a thread stalls in the middle of a transaction. */
import { createRandom, type Execution, type SmallProgram, type ThreadChecker, type Watcher } from 'crosscore/exercise';
import {
  awaitCommit,
  program,
  read,
  reads,
  stop,
  type Transaction,
  transfer,
  transfers,
  unchecked,
  upTo,
  watchedRead,
  write,
  writes,
} from './programs.ts';

/** More updates than the memory limit has versions for two threads. */
export const LAP = 36;
/** As many as the memory limit has for each of three threads. */
const VERSIONS_PER_THREAD = 16;
/** Bounds the search in a call that is very long. */
const MAX_STALLS = 150;
/** An update that writes so often counts as waiting. */
const MAX_WRITES = 50;

/** Runs the thread alone until `calls` of its calls have returned. `false`: it spins or sleeps before that. */
function finishes(execution: Execution, thread: number, calls: number): boolean {
  while (execution.returned(thread) < calls)
    if (!execution.canRun(thread) || execution.runAlone(thread) === 'spins') return false;
  return true;
}

/** Runs thread 0 to the `nth` stall in its current call: after any access, or only before writes. `false`: there is none. */
function stall(execution: Execution, nth: number, isBeforeWrite = false): boolean {
  const call = execution.returned(0);
  const isInCall = (): boolean => execution.canRun(0) && execution.returned(0) === call;
  for (let i = 0; i <= nth && isInCall(); i++)
    if (isBeforeWrite) execution.runAlone(0, true);
    else execution.step(0);
  return isInCall();
}

/** Runs the thread through `count` transactions of its series, or until it seems to wait. */
function advance(execution: Execution, thread: number, count: number): void {
  for (let made = 0, writes = 0; made < count && writes < MAX_WRITES && execution.canRun(thread); writes++) {
    if (execution.runAlone(thread, true) === 'spins') return;
    if (execution.canRun(thread) && execution.next(thread).region === 'gate') [made, writes] = [made + 1, 0];
  }
}

/** Runs a thread's `watchedRead` until it has a version and is about to copy it, or until it seems to wait. */
function beginCopying(execution: Execution, thread: number): void {
  for (let writes = 0; writes < MAX_WRITES && execution.canRun(thread); writes++)
    if (execution.next(thread).region === 'into' || execution.runAlone(thread, true) === 'spins') return;
}

/** Tries each case with the stalls 0, 1, 2 … until `schedule` says that there is no such stall. */
function eachStall<Case>(
  checker: ThreadChecker,
  small: SmallProgram,
  cases: Case[],
  schedule: (execution: Execution, nth: number, one: Case) => boolean,
): void {
  let hasMore = true;
  function* stalls(): Generator<[number, Case]> {
    for (const one of cases) for (let nth = 0; nth === 0 || (hasMore && nth < MAX_STALLS); nth++) yield [nth, one];
  }
  checker.script(small, stalls(), (execution, [nth, one]) => {
    hasMore = schedule(execution, nth, one);
  });
}

/** Thread 0 stalls in `slow` while thread 1 commits each number of updates, or as many as it can. Then it goes on. */
function overtake(
  checker: ThreadChecker,
  slow: Transaction,
  series: typeof writes,
  counts: number[],
  isBeforeWrite = false,
): void {
  const small = program([[slow, read], [series(Math.max(...counts) + 1)], [stop]], 3, [0, 1, 1]);
  eachStall(checker, small, counts, (execution, nth, count) => {
    // The stalled thread must find a version that thread 1 has allocated, and so may reuse.
    advance(execution, 1, 1);
    if (!stall(execution, nth, isBeforeWrite)) return false;
    advance(execution, 1, count);
    execution.step(2);
    finishes(execution, 1, 1);
    execution.runInTurn();
    return true;
  });
}

/** A version that is reused too early, and a root that returns to the value that a stalled transfer has read. */
export function reuseDuringStalls(checker: ThreadChecker): void {
  const slowTransfer = transfer(0, 2, 50);
  // After 768 updates, a tag of eight bits has its old value again, and so has an index into most small pools.
  overtake(checker, slowTransfer, transfers, [...upTo(LAP).slice(1), 768], true);
  for (const slow of [read, slowTransfer, write(200)])
    overtake(checker, slow, slow === read ? transfers : writes, [2, 3, LAP]);
}

/**
 * Thread 0 has made the current version, and stalls while it looks for a free one. A reader acquires that version, and a
 * third thread replaces it. Declined transfers come first, since they may move a cursor through the pool of thread 0.
 */
export function replacementDuringScans(checker: ThreadChecker): void {
  const owner = [write(5), transfers(VERSIONS_PER_THREAD, 400), write(200)];
  const small = program([owner, [watchedRead], [write(30)], [stop]], 3, [0, 1, 2, 0]);
  eachStall(checker, small, upTo(VERSIONS_PER_THREAD), (execution, nth, declined) => {
    if (!finishes(execution, 0, 1)) return false;
    advance(execution, 0, declined);
    execution.step(3);
    if (!finishes(execution, 0, 2) || !stall(execution, nth)) return false;
    beginCopying(execution, 1);
    finishes(execution, 2, 1);
    finishes(execution, 0, 3);
    execution.runInTurn();
    return true;
  });
}

/** A reader whose index does not fit into a mask of 32 bits stalls while a writer goes round a large pool. */
export function reuseWithManyThreads(checker: ThreadChecker): void {
  const updates = 400;
  checker.script(program([[watchedRead], [transfers(updates)]], 3, [32, 1]), [null], (execution) => {
    advance(execution, 1, 2);
    beginCopying(execution, 0);
    advance(execution, 1, updates);
    execution.runInTurn();
  });
}

/** Every transaction of thread 0 is overtaken at the same point, so a version that leaks there exhausts the memory. */
export function repeatedConflicts(checker: ThreadChecker): void {
  for (const series of [reads, transfers, writes])
    checker.script(unchecked([[series(LAP)], [transfers(3 * LAP)]]), upTo(12), (execution, nth) => {
      for (let round = 0; round < LAP; round++) {
        for (let i = 0; i <= nth && execution.canRun(0); i++)
          if (i === 0 || execution.next(0).region !== 'gate') execution.runAlone(0, true);
        advance(execution, 1, 1);
        if (execution.canRun(0) && execution.next(0).region !== 'gate') advance(execution, 0, 1);
      }
      execution.runInTurn();
    });
}

/** The writers stall after some random steps, and then the reader must finish alone. */
export function readsDuringStalls(checker: ThreadChecker): void {
  const threads = [[read, read, read], [transfers(LAP)], [write(7), read, transfer(1, 0, 5), write(20)]];
  checker.script(unchecked(threads), upTo(300), (execution, seed) => {
    const random = createRandom(seed + 1);
    for (let turn = 0; turn <= seed >> 4; turn++) {
      const thread = random.below(threads.length);
      for (let left = random.below(2 ** (2 + random.below(5))); left > 0 && execution.canRun(thread); left--)
        if (thread > 0 || execution.returned(0) < 2) execution.step(thread);
    }
    if (!finishes(execution, 0, 3))
      execution.fail('A reader blocks: while the other threads are stalled, the readAll of thread 0 does not return.');
  });
}

/** Thread 0 stalls in the first transaction, thread 1 updates, and thread 2 must see that. */
export function commitsDuringStalls(checker: ThreadChecker): void {
  for (const slow of [read, transfer(1, 2, 5), write(30)])
    for (const first of [transfer(2, 0, 9), write(7)])
      eachStall(checker, program([[slow], [first], [awaitCommit]]), [null], (execution, nth) => {
        if (!stall(execution, nth)) return false;
        if (finishes(execution, 1, 1) || finishes(execution, 2, 1)) return true;
        return execution.fail(
          'A writer blocks: while thread 0 is stalled in a transaction, thread 1 cannot commit the first update. Commit with a compare-and-swap, not under a lock.',
        );
      });
}

/** A reader that validates afterwards, as with a seqlock, gives itself away by starting again. */
export function neverAborts(): Watcher {
  const written = new Set<string>();
  return {
    onAccess({ thread, call, region, at, isWrite }) {
      if (region !== 'into' || !isWrite) return;
      if (written.has(`${call} ${at}`))
        return `A reader aborts: the readAll of thread ${thread} writes a word of into twice. Protect a version before you read it, so that it cannot change.`;
      written.add(`${call} ${at}`);
    },
  };
}

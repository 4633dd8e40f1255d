/** Semaphores: no more holders than permits, no permit is lost, and no thread sleeps while a permit is available. */
import type { SemaphoreSpec } from '../../../contract.ts';
import { counted } from '../../../io/counted.ts';
import { checkSemaphore } from '../../linearizable/fast/semaphore.ts';
import { drawLinger, drawStructure, oneOf } from '../draws.ts';
import { ENTRIES } from '../drivers/_section.ts';
import { judgeHistory } from '../judge-history.ts';
import { judgeExclusion, total } from '../judge-sums.ts';
import * as at from '../protocol.ts';
import { readLogs } from '../read-log.ts';
import { type FinalState, type Judgement, type StressedKind, workers } from '../round.ts';

/** As in drivers/semaphore.ts. */
const MOST_MET = at.SCRATCH;
const MOST_AHEAD = at.SCRATCH + 1;

const NAMES = ['acquire', 'tryAcquire', 'release'].map((name) => ({ name, hasArgument: false }));

/** Roles, and whether their calls are recorded. */
const ROLES = [
  ['enter', false],
  ['visit', false],
  ['visit', true],
  ['make', false],
] as const;

export default {
  refuses: () => null,
  drivers: () => ['semaphore'],
  stage(spec, random, threads, kills) {
    const [role, isRecorded] = oneOf(
      random,
      ROLES.filter(([, isRecorded]) => !(isRecorded && kills)),
    );
    const permits = role === 'make' ? 0 : role === 'enter' ? 1 : 1 + random.below(threads);
    const makers = 1 + random.below(threads - 1);
    const structure = drawStructure(spec, random, { count: permits });
    return {
      ...structure,
      driver: 'semaphore',
      workers: workers(role, threads).map((one) =>
        role === 'make' && one.self >= makers ? { ...one, role: 'take' } : one,
      ),
      own: { [at.LINGER]: drawLinger(random), [at.THREADS]: threads, [MOST_AHEAD]: oneOf(random, [1, 1, 2, 8]) },
      isRecorded,
      says: [
        role === 'make' ? `${makers} release, ${threads - makers} acquire` : counted(permits, 'permit'),
        ...structure.says,
      ],
      survivorsMayBlock: true,
      judge(finalState) {
        if (role === 'make') return judgeExchange(spec, makers, finalState);
        const judged = (isRecorded ? judgeRecorded : judgeVisits)(permits, finalState);
        if (judged.wrong !== null || finalState.terminated.size > 0) return judged;
        const left = drain(spec, finalState, permits);
        if (left === permits) return judged;
        return {
          ...judged,
          wrong: `All threads have released their permits, but ${left} of ${permits} are available.`,
        };
      },
    };
  },
} satisfies StressedKind<SemaphoreSpec>;

/** The number of available permits, counted up to one more than expected. Call when no other thread is running. */
function drain(spec: SemaphoreSpec, { words }: FinalState, expected: number): number {
  let left = 0;
  while (left <= expected && spec.tryAcquire(words, 0)) left++;
  return left;
}

function judgeVisits(permits: number, finalState: FinalState): Judgement {
  const { control, mine } = finalState;
  const operations = total(mine, at.OPS);
  const rank = mine.findIndex((own) => own[MOST_MET] > permits);
  if (rank >= 0) {
    const wrong = `Thread ${rank} saw ${mine[rank][MOST_MET]} simultaneous holders of ${counted(permits, 'permit')}.`;
    return { operations, wrong };
  }
  // Threads count in a plain word only if there is one permit.
  return control[ENTRIES] === 0
    ? { operations, wrong: null }
    : judgeExclusion(operations, 'critical sections', finalState);
}

function judgeRecorded(permits: number, { logs }: FinalState): Judgement {
  const history = readLogs(logs, NAMES);
  return judgeHistory(history, checkSemaphore(history, { permits, refusals: 'exact' }));
}

/** Checks that the available permits are those released and not acquired. */
function judgeExchange(spec: SemaphoreSpec, makers: number, finalState: FinalState): Judgement {
  const { mine, terminated } = finalState;
  const made = total(mine.slice(0, makers), at.OPS);
  const taken = total(mine.slice(makers), at.OPS);
  const judged = { operations: made + taken, wrong: null };
  if (terminated.size > 0) {
    const most = total(mine.slice(0, makers), at.ASKED);
    return taken <= most
      ? judged
      : { ...judged, wrong: `${taken} permits were acquired, but at most ${most} released.` };
  }
  const left = drain(spec, finalState, made);
  if (left === made - taken) return judged;
  return { ...judged, wrong: `${made} permits were released and ${taken} acquired, but ${left} are available.` };
}

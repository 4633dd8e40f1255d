/** Once: one thread runs the task, the others find it done, and none stays asleep after a thread has given up. */
import type { OnceSpec } from '../../../contract.ts';
import { footprint } from '../../../kernel/set-up.ts';
import { drawLinger, drawStructure } from '../draws.ts';
import { FRESH_WORDS, SHARED_BY_ROUND } from '../drivers/_renewed.ts';
import { judgeRounds } from '../judge-rounds.ts';
import * as at from '../protocol.ts';
import { renewed } from '../renewed.ts';
import { type StressedKind, workers } from '../round.ts';

/** As in drivers/once.ts. */
const TIMES = SHARED_BY_ROUND + 1;
const TOO_SOON = at.SCRATCH;

export default {
  refuses: (spec) => (footprint(spec, {}) > FRESH_WORDS ? 'it is too large to be reset between rounds' : null),
  drivers: () => ['once'],
  stage(spec, random, threads) {
    return {
      ...renewed(drawStructure(spec, random, {})),
      driver: 'once',
      workers: workers('ask', threads),
      own: { [at.LINGER]: drawLinger(random), [at.THREADS]: threads },
      survivorsMayBlock: true,
      judge({ control, mine, terminated }) {
        const judged = judgeRounds('rounds', mine, terminated);
        const early = mine.findIndex((own) => own[TOO_SOON] > 0);
        if (early >= 0)
          return {
            ...judged,
            wrong: `Thread ${early} continued in ${mine[early][TOO_SOON]} rounds before the task was done.`,
          };
        if (judged.wrong !== null || terminated.size > 0 || control[TIMES] === mine[0][at.OPS]) return judged;
        return { ...judged, wrong: `The task was done ${control[TIMES]} times in ${mine[0][at.OPS]} rounds.` };
      },
    };
  },
} satisfies StressedKind<OnceSpec>;

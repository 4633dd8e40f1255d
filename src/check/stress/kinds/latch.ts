/**
 * Latches: no thread passes before all have counted down, none stays asleep afterwards, and earlier writes are visible.
 */
import type { LatchSpec } from '../../../contract.ts';
import { footprint } from '../../../kernel/set-up.ts';
import { drawLinger, drawStructure } from '../draws.ts';
import { FRESH_WORDS } from '../drivers/_renewed.ts';
import { judgeRounds } from '../judge-rounds.ts';
import * as at from '../protocol.ts';
import { renewed } from '../renewed.ts';
import { type StressedKind, workers } from '../round.ts';

export default {
  refuses: (spec) =>
    footprint(spec, { count: at.MOST_THREADS }) > FRESH_WORDS ? 'it is too large to be reset between rounds' : null,
  drivers: () => ['latch'],
  stage(spec, random, threads) {
    return {
      ...renewed(drawStructure(spec, random, { count: threads })),
      driver: 'latch',
      workers: workers('pass', threads),
      own: { [at.LINGER]: drawLinger(random), [at.THREADS]: threads },
      survivorsMayBlock: true,
      judge: ({ mine, terminated }) => judgeRounds('rounds', mine, terminated),
    };
  },
} satisfies StressedKind<LatchSpec>;

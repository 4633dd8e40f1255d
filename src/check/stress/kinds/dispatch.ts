/** Dispatch: every unit of every job is taken once. */
import type { DispatchSpec } from '../../../contract.ts';
import { counted } from '../../../io/counted.ts';
import { drawLinger, drawStructure, oneOf } from '../draws.ts';
import { SHARED_BY_UNIT } from '../drivers/_renewed.ts';
import { judgeRounds } from '../judge-rounds.ts';
import * as at from '../protocol.ts';
import { type StressedKind, workers } from '../round.ts';

/** As in drivers/dispatch.ts. */
const UNITS = at.SCRATCH;
const MOST_UNITS = 500;

export default {
  refuses: ({ assigns }) => (assigns === 'every-thread' ? 'every thread gets all units' : null),
  drivers: () => ['dispatch'],
  stage(spec, random, threads) {
    const units = 1 + random.below(oneOf(random, [threads, 4 * threads, MOST_UNITS]));
    const structure = drawStructure(spec, random, { threads });
    return {
      ...structure,
      driver: 'dispatch',
      workers: workers('takeJobs', threads),
      own: { [at.LINGER]: drawLinger(random), [at.THREADS]: threads, [UNITS]: units },
      says: [counted(units, 'unit'), ...structure.says],
      survivorsMayBlock: true,
      judge({ control, mine, terminated }) {
        const judged = judgeRounds('jobs', mine, terminated);
        if (judged.wrong !== null || terminated.size > 0) return judged;
        const jobs = mine[0][at.OPS];
        const taken = control.subarray(SHARED_BY_UNIT, SHARED_BY_UNIT + units);
        const unit = taken.findIndex((times) => times !== jobs);
        if (unit < 0) return judged;
        return { ...judged, wrong: `Unit ${unit} was taken ${counted(taken[unit], 'time')} in ${jobs} jobs.` };
      },
    };
  },
} satisfies StressedKind<DispatchSpec>;

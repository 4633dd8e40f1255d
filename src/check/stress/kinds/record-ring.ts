/** Record rings: every record is received complete, once and in order. */
import type { RecordRingSpec } from '../../../contract.ts';
import { counted } from '../../../io/counted.ts';
import { drawLinger, drawStructure } from '../draws.ts';
import { total } from '../judge-sums.ts';
import * as at from '../protocol.ts';
import { type StressedKind, workers } from '../round.ts';

/** 64 bytes to 16 KiB. */
const LEAST_CAPACITY_BITS = 6;
const CAPACITIES = 9;

export default {
  refuses: () => null,
  drivers: () => ['record-ring'],
  stage(spec, random, threads) {
    const capacityBytes = 2 ** (LEAST_CAPACITY_BITS + random.below(CAPACITIES));
    const producers = spec.producers === 1 ? 1 : Math.min(threads - 1, at.MOST_PRODUCERS);
    const structure = drawStructure(spec, random, { capacityBytes });
    return {
      ...structure,
      driver: 'record-ring',
      workers: [...workers('produce', producers), ...workers('consume', 1)],
      setUp(words, control) {
        structure.setUp(words);
        control[at.PRODUCING] = producers; // plain: not shared yet
      },
      own: { [at.LINGER]: drawLinger(random) },
      says: [`${counted(producers, 'producer')}, 1 consumer`, `${capacityBytes} bytes`, ...structure.says],
      survivorsMayBlock: spec.progress === 'blocking',
      onKill(_, control, rank) {
        if (rank < producers) Atomics.sub(control, at.PRODUCING, 1); // [release] as the killed thread would
      },
      judge({ mine, terminated }) {
        const makers = mine.slice(0, producers);
        const put = total(makers, at.OPS);
        const most = makers.reduce((sum, own, rank) => sum + own[terminated.has(rank) ? at.ASKED : at.OPS], 0);
        const came = mine[producers][at.OPS];
        const operations = put + came;
        if (came > most) return { operations, wrong: `At most ${most} records were sent, but ${came} were received.` };
        // With several producers, an open record of a killed producer blocks the records after it.
        const mayHide = terminated.has(producers) || (terminated.size > 0 && spec.producers !== 1);
        if (came < put && !mayHide)
          return { operations, wrong: `${put} records were sent, but only ${came} were received.` };
        return { operations, wrong: null };
      },
    };
  },
} satisfies StressedKind<RecordRingSpec>;

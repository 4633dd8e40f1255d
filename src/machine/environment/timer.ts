import { nowNs } from '../../atomics/clock.ts';

/** Clock reads in a round: about 0.1 ms. */
const READINGS = 1_000;
/** V8 optimizes the loop during the first ones. */
const ROUNDS = 50;

/** The resolution of `process.hrtime.bigint()` and the cost of one clock read, in nanoseconds. */
export interface TimerQuality {
  /** The smallest nonzero difference between two consecutive reads. */
  readonly resolutionNs: number;
  /** The median difference between two consecutive reads. */
  readonly overheadNs: number;
}

/** Measures on the calling thread, in about 10 ms. The round with the cheapest reads counts: warm-up and interruptions only add. */
export function measureTimer(): TimerQuality {
  const rounds = Array.from({ length: ROUNDS }, () => readSteps().sort());
  const [steps] = rounds.sort((a, b) => a[READINGS >> 1] - b[READINGS >> 1]);
  return { resolutionNs: steps.find((step) => step > 0) ?? 0, overheadNs: steps[READINGS >> 1] };
}

/** The differences between consecutive reads. */
function readSteps(): Uint32Array {
  const steps = new Uint32Array(READINGS);
  let beforeNs = nowNs();
  for (let i = 0; i < READINGS; i++) {
    const afterNs = nowNs();
    steps[i] = afterNs - beforeNs;
    beforeNs = afterNs;
  }
  return steps;
}

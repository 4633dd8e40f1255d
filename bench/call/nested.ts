/**
 * Function calls that stay within the thread. BATCH times NESTED calls are timed together, so that the cost of clock
 * reads is negligible; the median excludes interruptions.
 */
import { callNested } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import type { CallSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, OPS, SAMPLES, SAMPLES_CAPACITY, SAMPLES_TAKEN, STOP } from '../../src/lab/harness/protocol.ts';

/** Deep enough that the loop around it costs little, and shallow enough that a core predicts all returns. */
const NESTED: i32 = 16;
const BATCH: i32 = 256;

export function callUntilStop(words: Words, control: Words, mine: Words, self: i32): void {
  let batches: i32 = 0;
  let samples: i32 = 0;
  let errors: i32 = 0;
  // [acquire] pairs with the main thread's store
  while (Atomics.load(control, STOP) === 0) {
    const startNs = nowNs();
    let value: i32 = batches;
    for (let i: i32 = 0; i < BATCH; i++) value = callNested(words, self, value, NESTED);
    const tookNs = (nowNs() - startNs) | 0;
    if (value !== ((batches + BATCH * NESTED) | 0)) errors = (errors + 1) | 0;
    batches = (batches + 1) | 0;
    // Negative after a stall of 2 seconds: no sample then.
    if (tookNs >= 0) {
      mine[SAMPLES + (samples & (SAMPLES_CAPACITY - 1))] = tookNs; // plain: own words
      samples = (samples + 1) | 0;
    }
  }
  mine[ITEMS] = batches; // plain: own words, published by the worker's add to FINISHED
  mine[OPS] = Math.imul(batches, BATCH * NESTED);
  mine[ERRORS] = errors;
  mine[SAMPLES_TAKEN] = samples;
}

export default {
  name: 'nested',
  kind: 'call',
  title: 'Calls within a thread',
  question: 'What does a function call cost that the compiler cannot remove?',
  metric: { name: 'call', unit: 'ns', better: 'lower' },
  operations: 'calls',
  value: 'median-sample',
  perSample: () => BATCH * NESTED,
  instances: 1,
  params: {},
  roles: () => ['callUntilStop'],
  ends: () => ['producer'],
  selves: () => [0],
  refuses: (subject) => (subject.callNested ? null : 'its reply comes through the event loop: use request instead'),
  sizeWords: (subject) => subject.sizeWords(),
  init: () => {},
  violations: ([caller]) => (caller.errors > 0 ? [`${caller.errors} of ${caller.items} sums of calls were wrong`] : []),
} satisfies ScenarioSpec<CallSpec>;

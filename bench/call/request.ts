/**
 * Requests whose replies come through the event loop, one after the other: each is timed from the call until its promise
 * has called back, two clock reads included. What a request leaves behind ends before the next one starts, untimed.
 */
import { request, settled } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import type { CallSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, OPS, SAMPLES, SAMPLES_CAPACITY, SAMPLES_TAKEN, STOP } from '../../src/lab/harness/protocol.ts';

export async function ask(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  let asked: i32 = 0;
  let samples: i32 = 0;
  let errors: i32 = 0;
  // At least one request: a trial may be shorter. Ends with the request during which STOP was set.
  do {
    const startNs = nowNs();
    const reply = await request(words, self, asked);
    const tookNs = (nowNs() - startNs) | 0;
    asked = (asked + 1) | 0;
    if (reply !== asked) errors = (errors + 1) | 0;
    // Negative after a stall of 2 seconds: no sample then.
    if (tookNs >= 0) {
      mine[SAMPLES + (samples & (SAMPLES_CAPACITY - 1))] = tookNs; // plain: own words
      samples = (samples + 1) | 0;
    }
    await settled(words, self);
  } while (Atomics.load(control, STOP) === 0); // [acquire] pairs with the main thread's store
  mine[OPS] = asked; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = asked;
  mine[ERRORS] = errors;
  mine[SAMPLES_TAKEN] = samples;
}

export default {
  name: 'request',
  kind: 'call',
  title: 'Requests through the event loop',
  question: 'How long does it take until the reply to a request is there?',
  metric: { name: 'round-trip', unit: 'ns', better: 'lower' },
  operations: 'requests',
  value: 'median-sample',
  warmupFactor: 1.5,
  instances: 1,
  params: {},
  roles: () => ['ask'],
  ends: () => ['producer'],
  selves: () => [0],
  refuses: (subject) => (subject.request ? null : 'it replies at once: use nested instead'),
  sizeWords: (subject) => subject.sizeWords(),
  init: () => {},
  violations: ([caller]) =>
    caller.errors > 0 ? [`${caller.errors} of ${caller.items} replies belonged to another request`] : [],
} satisfies ScenarioSpec<CallSpec>;

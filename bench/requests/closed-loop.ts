/** A caller keeps up to `inFlight` requests pending, and sends the next as soon as a reply arrives. */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { CallSpec, i32, RequestWay, ScenarioSpec, Words } from '../../src/contract.ts';
import { PARAM, STOP } from '../../src/lab/harness/protocol.ts';
import { Caller, type CallerSettings, COMMON, WORKERS_PARAM } from './caller.ts';

const IN_FLIGHT: i32 = PARAM;

/** V8 optimizes by call count, so the warm-up begins with so many requests in flight. */
const WARM_UP_IN_FLIGHT = 16;

/** Each visit has an instance of this module. */
let caller: Caller;

export function call(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const maxInFlight = mine[IN_FLIGHT]; // plain: own words
  return new Promise((resolve, reject) => {
    const onReply = (): void => {
      // [acquire] pairs with the main thread's store
      if (Atomics.load(control, STOP) === 0) fill();
      else if (caller.inFlight === 0) resolve();
    };
    const fill = (): void => {
      while (caller.hasRoom && caller.inFlight < maxInFlight) caller.send(onReply, reject);
    };
    fill();
  });
}

export function afterTrial(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  return caller.endTrial(mine);
}

export default {
  ...COMMON,
  name: 'closed-loop',
  title: 'Requests without a pause',
  question: 'How many requests per second do the workers answer?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  value: 'operations-over-time',
  warmupParams: ({ inFlight }) => ({ inFlight: Math.max(inFlight, WARM_UP_IN_FLIGHT) }),
  params: {
    inFlight: { default: 1, what: 'the most requests that await their replies', word: IN_FLIGHT, min: 1, max: 2 ** 16 },
    workers: WORKERS_PARAM,
  },
  roles: () => ['call'],
  selves: () => [0],
  sizeWords: () => LINE_WORDS,
  refuses: () => null,
  async attach(way, connection) {
    caller = await Caller.open(way as RequestWay, connection as CallerSettings);
  },
} satisfies ScenarioSpec<CallSpec>;

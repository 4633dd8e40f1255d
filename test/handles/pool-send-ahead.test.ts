/** When a pool sends large calls ahead, on an invented event loop whose costs are known. */
import { expect, test } from 'vitest';
import { SendAhead } from '../../src/handles/pool/pool-send-ahead.ts';

const THREADS = 2;
const IN_FLIGHT = 16;
const PARKING_MS = 0.5;
const UNPARKING_MS = 1.5;
const CALLS = 20_000;

interface Load {
  readonly busyMsPerTurn?: number;
  readonly busyMsPerCall?: number;
  readonly idleMsPerTurn?: number;
}

/** Returns a function that makes calls under a load, and returns the share that was sent ahead. */
function eventLoop(): (load: Load) => number {
  let nowMs = 0;
  let idleMs = 0;
  const policy = new SendAhead(THREADS, { nowMs: () => nowMs, idleMs: () => idleMs });
  return ({ busyMsPerTurn = 0, busyMsPerCall = 0, idleMsPerTurn = 0 }) => {
    let sentAhead = 0;
    for (let calls = 0; calls < CALLS; ) {
      let sent = 0;
      for (; sent < THREADS; sent++) policy.count(PARKING_MS);
      for (; sent < IN_FLIGHT && policy.allows(sent / THREADS); sent++) {
        nowMs += UNPARKING_MS;
        policy.count(PARKING_MS);
        sentAhead++;
      }
      calls += sent;
      nowMs += busyMsPerTurn + idleMsPerTurn + sent * (PARKING_MS + busyMsPerCall);
      idleMs += idleMsPerTurn;
    }
    return sentAhead / CALLS;
  };
}

test.for([5, 20, 100])('beside %i ms of other work per turn, most calls are sent ahead', (busyMsPerTurn) => {
  expect(eventLoop()({ busyMsPerTurn })).toBeGreaterThan(0.8);
});

test.for([{}, { busyMsPerTurn: 1 }, { idleMsPerTurn: 100 }])('with %o, no call is cloned twice', (load) => {
  expect(eventLoop()(load)).toBe(0);
});

test.for([2, 5])('if each call comes with %i ms of work, only trials are sent ahead', (busyMsPerCall) => {
  expect(eventLoop()({ busyMsPerCall })).toBeLessThan(0.05);
});

test('the decision follows a load that comes and goes', () => {
  const run = eventLoop();
  const loads = [{ busyMsPerCall: 2 }, { busyMsPerTurn: 20 }, {}, { busyMsPerTurn: 20 }];
  expect(loads.map((load) => Math.round(run(load)))).toEqual([0, 1, 0, 1]);
});

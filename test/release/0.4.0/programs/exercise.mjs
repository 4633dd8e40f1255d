/** `crosscore/exercise`: every delivery order over reliable links, and the machine probes. */
import assert from 'node:assert/strict';
import { hasTwoCores, inAllOrders, outcomeCounts, sampledNs, topology, WITHOUT_TIME } from 'crosscore/exercise';
import { exploreReliableOrders } from 'crosscore/net/reliable-orders';

/** @type {import('crosscore/exercise').NodeProgram<{ received: string }, import('crosscore/exercise').Body>} */
const program = {
  init(context) {
    context.state = { received: '' };
    for (const type of 'ab') context.send(context.peers[0], { type });
  },
  onMessage(context, _from, { type }) {
    context.state.received += type;
  },
};
/** @type {import('crosscore/net/reliable-orders').ReliableSearch<{ received: string }>} */
const fifo = {
  topology: topology('total', 2),
  isFifo: () => true,
  check: ([{ received }], isQuiet) => (isQuiet && received !== 'ab' ? 'Reordered.' : undefined),
};
const unordered = { ...fifo, isFifo: () => false };
assert.equal(inAllOrders(program, fifo).verdict, 'pass');
assert.partialDeepStrictEqual(inAllOrders(program, unordered), { verdict: 'fail', sentence: 'Reordered.' });
assert.partialDeepStrictEqual(exploreReliableOrders(program, fifo), { isComplete: true, violation: null });
assert.equal(exploreReliableOrders(program, { ...fifo, maxWorlds: 1 }).isComplete, false);
assert.throws(WITHOUT_TIME.now);
assert.equal(typeof hasTwoCores(), 'boolean');

// Only type-checked: these run benchmarks.
/** @type {(state: number) => Promise<number>} */
export const loadNs = (state) => sampledNs('probes/load', 'line-state', { state });
/** @type {(shape: string) => Promise<Map<string, number>>} */
export const outcomes = (shape) => outcomeCounts(`shapes/${shape}`, 'outcomes', { threads: 2 });

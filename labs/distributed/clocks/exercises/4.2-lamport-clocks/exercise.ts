import { caseStage, defineExercise, latency, Network, networkStage, type Stage, topology } from 'crosscore/exercise';
import { bursts, CRASH_LOOP, clockFaults, requestIds, someNodes } from './id-clients.ts';
import { MAX_FAST_MS, slowLinks, THROUGH_ACKS, takeTurns } from './lock-clients.ts';
import type program from './solution.ts';
import { checkOrder, checkTimes } from './timestamps.ts';

type Program = typeof program;

const LOCK = {
  nodeProgram: ({ mutex }: Program) => mutex,
  topology: 'total',
  latency: latency.uniform(1, MAX_FAST_MS),
  isFifo: true,
  tracesClients: true,
  maxMessages: 5000,
};

const IDS = { nodeProgram: ({ ids }: Program) => ids, topology: someNodes, maxMessages: 0 };

function idStage(name: string, property: string, maxSteps: number, maxCrashes: number): Stage<Program> {
  return networkStage({
    ...IDS,
    name,
    property,
    sizes: [1, 4],
    seeds: { quick: 40, default: 100, thorough: 1000 },
    faults: clockFaults(maxSteps, maxCrashes),
    check: (network, trial) => requestIds(network, trial, bursts(trial)),
  });
}

export default defineExercise<Program>({
  id: '4.2',
  title: 'Lamport clocks and flake IDs',
  task: 'Order events without a shared clock, build a distributed lock on that order, and generate unique IDs while NTP steps the clock.',
  minutes: 90,
  writes: 'program',
  stages: [
    caseStage({
      name: 'Lamport times',
      property: 'Each event gets the smallest time that satisfies the clock condition.',
      sizes: [3, 8, 60],
      check: ({ clock }, trial) => checkTimes(clock, trial),
    }),
    caseStage({
      name: 'total order',
      property: 'All nodes agree on one order of all events, in which smaller times come first.',
      sizes: [2, 36],
      seeds: { quick: 12, default: 12, thorough: 100 },
      check: ({ clock }, trial) => checkOrder(clock, trial),
    }),
    networkStage({
      ...LOCK,
      name: 'one client',
      property: 'A free lock is granted, for at most 3(N - 1) messages.',
      sizes: [2, 3, 12],
      seeds: 4,
      check: (network, trial) => takeTurns(network, trial, { maxEntries: 0, notifies: false }),
    }),
    networkStage({
      ...LOCK,
      name: 'contention',
      property: 'One node at a time holds the lock, and every request is granted.',
      sizes: [2, 3, 5, 12],
      seeds: { quick: 10, default: 30, thorough: 300 },
      faults: slowLinks,
      check: (network, trial) => takeTurns(network, trial, { maxEntries: 3, notifies: false }),
    }),
    networkStage({
      ...LOCK,
      name: 'causal order',
      property: 'An acquire that happens before another one is granted first.',
      sizes: [3, 4],
      seeds: 200,
      faults: slowLinks,
      check: (network, trial) => takeTurns(network, trial, { maxEntries: 4, notifies: true }),
    }),
    networkStage({
      ...LOCK,
      name: 'indirect causes',
      property: "The same holds when the chain of causes consists of the lock's own messages.",
      sizes: [3],
      seeds: 400,
      faults: THROUGH_ACKS.faults,
      check: (network, trial) => takeTurns(network, trial, THROUGH_ACKS.workload(trial)),
    }),
    idStage('bursts of IDs', 'IDs are unique, increase, and stay close to the wall clock.', 0, 0),
    idStage('NTP steps', 'The same holds when the wall clock jumps forwards or backwards.', 3, 0),
    idStage('restarts', 'The same holds when nodes also crash and restart.', 3, 2),
    networkStage({
      ...IDS,
      name: 'crash loop',
      property: 'The same holds when a node restarts three times in a row during a burst.',
      sizes: [1],
      seeds: 24,
      faults: CRASH_LOOP.faults,
      check: (network, trial) => requestIds(network, trial, CRASH_LOOP.plan(trial)),
    }),
  ],
  parts: [
    ['Lamport times', 'total order', 'one client', 'contention', 'causal order', 'indirect causes'],
    ['bursts of IDs', 'NTP steps', 'restarts', 'crash loop'],
  ],
  hints: [
    'Clock: an event must come after the previous event of its node, and a receipt also after the send. Lock: stamp each acquire, and serve them in the total order; a node may enter once it knows that no smaller stamp can still be waiting anywhere. IDs: treat the timestamp field as a Lamport clock that also receives the wall clock.',
    'Lock: put the time on every message and advance the clock on every receipt. Send the stamp of an acquire to all peers, and enter when all have acknowledged it. A peer whose own request has a smaller stamp holds back its ack until it releases. IDs: remember the last timestamp and sequence number where a crash cannot erase them, and never go below them.',
    'Lock: keep the time, the stamp of your own request, a count of acks and a list of deferred peers. On a request, defer it if you have one of your own and clock.compare(own, theirs) < 0, else ack. On release, ack the deferred peers and empty the list. IDs: if the wall clock is above the last timestamp, take it with sequence 0. Otherwise add 1 to the sequence, and at 16 move on to the next timestamp. Write both to context.disk.',
  ],
  mistakes: [
    {
      name: 'a receipt only catches up',
      replace: [['Math.max(previous, received ?? 0) + 1', 'Math.max(previous + 1, received ?? 0)']],
      stage: 'Lamport times',
      says: 'the time of the send event',
    },
    {
      name: 'no tie-breaker',
      replace: [[' || a.node.localeCompare(b.node)', '']],
      stage: 'total order',
      says: 'no ties',
    },
    {
      name: 'compares with the current time',
      replace: [['compare(own.stamp,', 'compare({ time, node: self },']],
      stage: 'contention',
      says: 'Two nodes are in the critical section',
    },
    {
      name: 'defers every request',
      replace: [[' && clock.compare(own.stamp, theirs) < 0', '']],
      stage: 'contention',
      says: 'Deadlock',
    },
    {
      name: 'a notification carries no time',
      replace: [["{ type: 'hello', time }", "{ type: 'hello' }"]],
      stage: 'causal order',
      says: "sent 'hello'",
    },
    {
      name: 'the sequence number overflows',
      replace: [[' || sequence === SEQUENCES', '']],
      stage: 'bursts of IDs',
      says: 'overflows into the node field',
    },
    {
      name: 'trusts the wall clock',
      replace: [
        [
          'context.wallClock() > timestampMs ||',
          'context.wallClock() > timestampMs || context.wallClock() < timestampMs - 30 ||',
        ],
        ['Math.max(context.wallClock(), timestampMs + 1)', 'sequence === SEQUENCES ? $& : context.wallClock()'],
      ],
      stage: 'NTP steps',
      says: 'must increase',
    },
    {
      name: 'forgets the last ID in a crash',
      replace: [['context.disk ??=', 'context.disk =']],
      stage: 'restarts',
      says: 'issued the ID',
    },
  ],
  chart: {
    title: 'How many messages does one entry into the critical section cost?',
    x: { label: 'nodes', values: [2, 4, 6, 8, 10, 12] },
    y: { label: 'messages' },
    law: { text: "3(N - 1): request, ack and release in Lamport's algorithm", at: (nodes) => 3 * (nodes - 1) },
    measure({ program: { mutex } }, nodes) {
      const network = new Network(mutex, topology('total', nodes), { latency: latency.constant(10), isFifo: true });
      for (let i = 0; i < nodes; i++)
        for (const type of ['acquire', 'release']) {
          network.request(`n${i}`, { type });
          network.run(network.nowMs + 2000);
        }
      return network.counts.messages / nodes;
    },
  },
});

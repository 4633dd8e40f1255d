import { caseStage, defineExercise, inAllOrders, networkStage, type Stage } from 'crosscore/exercise';
import type { Program } from './core.ts';
import type { Protocol } from './directory.ts';
import { machine, topologyOf, violation } from './machine.ts';
import { MISTAKES } from './mistakes.ts';
import type { Message } from './solution.ts';
import { counterTraffic, lockTraffic, ON_THIS_MACHINE } from './traffic.ts';
import { burst, parsed, randomAccesses, type Sample } from './workloads.ts';

/** Runs each of the programs in all delivery orders. */
function explored(name: string, property: string, protocol: Protocol, programs: readonly string[]): Stage<Program> {
  return caseStage({
    name,
    property,
    sizes: programs.map((_, at) => at + 1),
    seeds: 1,
    check(cache, { size }) {
      const workload = parsed(programs[size - 1]);
      const search = { topology: topologyOf(workload.length), isFifo: () => true, check: violation };
      return inAllOrders(machine(cache, protocol, workload), search);
    },
  });
}

/** Runs the workloads with random latencies. Odd seeds use MESI, and even ones MSI. */
function sampled(name: string, property: string, seeds: number, samples: readonly Sample[]): Stage<Program> {
  return networkStage<Program, unknown, Message, unknown>({
    name,
    property,
    sizes: samples.map((_, at) => at + 1),
    seeds: { quick: Math.ceil(seeds / 2), default: seeds, thorough: 4 * seeds },
    topology: ({ size }) => topologyOf(samples[size - 1].cores),
    isFifo: true,
    latency: (random) => 10 + random.below(190),
    nodeProgram: (cache, { size, seed, random }) => {
      const sample = samples[size - 1];
      // Probing copies the cache twice per line and step.
      return machine(cache, seed % 2 === 1 ? 'MESI' : 'MSI', sample.workload(random), sample.lines <= 3);
    },
    check(network, { nodes }) {
      const states = () => nodes.map((node) => network.stateOf(node));
      let wrong: string | undefined;
      network.afterStep = () => {
        wrong ??= violation(states(), false);
      };
      while (!wrong && Number.isFinite(network.nextMs)) network.run(network.nextMs);
      return wrong ?? violation(states(), true);
    },
  });
}

export default defineExercise<Program>({
  id: '5.2',
  title: 'Write the cache-coherence protocol',
  task: "Write a cache's side of the MSI and MESI protocols, against a directory.",
  minutes: 75,
  writes: 'program',
  stages: [
    explored('MSI, one cache', 'A miss asks the directory, a hit does not, and loads see the last store.', 'MSI', [
      'load 0.0; load 0.1',
      'store 0.0; load 0.0; add 0.1; swap 0.0; load 0.1',
      'load 0.0; store 0.0; load 0.0; store 1.0; load 0.0; add 0.0; load 1.0',
    ]),
    explored('MSI, readers and writers', 'A line has a single writer or many readers.', 'MSI', [
      'load 0.0; load 0.0 | load 0.0',
      'store 0.0 | load 0.0; load 0.0',
      'store 0.0; add 0.0; load 0.1 | swap 0.1; load 0.0',
      'store 0.0; store 0.1 | load 0.0; load 0.1 | load 0.1',
    ]),
    explored('MSI, crossing upgrades', 'An invalidation may arrive while an upgrade is pending.', 'MSI', [
      'load 0.0; store 0.0 | store 0.1',
      'load 0.0; add 0.0; load 0.1 | load 0.0; add 0.1; load 0.0',
      'load 0.0; load 1.0; store 0.0; load 1.0 | store 1.0; swap 0.1',
      'load 0.0; swap 0.0 | load 0.0; swap 0.0 | load 0.0',
    ]),
    explored('MSI, several requests', 'Requests may arrive while others wait, for the same line or another.', 'MSI', [
      'load 0.0 & store 0.0',
      'store 0.0 & load 1.0 & add 0.0',
      'load 0.0; store 0.0 & load 0.1 | store 0.1',
      'load 0.0; add 0.0 & swap 0.0 | load 0.0; add 0.0',
      'load 0.0; store 0.0 & store 1.0 | load 1.0; store 1.1; store 0.1',
    ]),
    explored('MESI', 'An exclusive line is written without a message, and written back only if modified.', 'MESI', [
      'load 0.0; store 0.0; load 0.0',
      'load 0.0; load 0.0 | load 0.0; store 0.0',
      'load 0.0; load 0.1 | store 0.1',
      'load 0.0; add 0.0; load 0.1 | load 0.0; swap 0.1; load 0.0',
      'load 0.0 & swap 0.0; store 0.1 | load 0.0; add 0.0',
    ]),
    sampled('random accesses', 'The caches stay coherent under random accesses and latencies.', 12, [
      randomAccesses({ cores: 2, threads: 2, lines: 1, accesses: 4 }),
      randomAccesses({ cores: 3, threads: 2, lines: 2, accesses: 10 }),
      randomAccesses({ cores: 4, threads: 4, lines: 3, accesses: 8 }),
    ]),
    sampled('bursts of misses', 'Every request is answered when all 16 threads miss at once.', 4, [
      burst(1, 'load', 'I'),
      burst(1, 'store', 'I'),
      burst(1, 'add', 'S'),
      burst(2, 'swap', 'I'),
      burst(2, 'add', 'S'),
    ]),
    sampled('long runs', 'The caches stay coherent with many cores, lines and waiting requests.', 4, [
      randomAccesses({ cores: 8, threads: 2, lines: 4, accesses: 100 }),
      randomAccesses({ cores: 3, threads: 16, lines: 4, accesses: 20 }),
      randomAccesses({ cores: 2, threads: 2, lines: 100, accesses: 200 }),
    ]),
  ],
  hints: [
    'A request is a hit if the state of its line permits it: a load in M, E or S, and a write in M or E. Everything else waits. What must happen to the waiting requests when a reply arrives?',
    'Write one function that looks at a line: it answers every waiting request that is a hit, and if any remain and nothing is pending, it asks the directory for what the first one needs. Call it after each request and each reply. A recall is always answered at once, whatever is pending.',
    "onRequest: push to entry.waiting, then serve. onReply: isPending = false; take state and words from 'data', or M from 'granted'; then serve. After a 'nack' the state is already I, so serve sends getM. onRecall: send writeback in M and ack otherwise, then set I or S. A write in E sets M.",
  ],
  mistakes: MISTAKES,
  chart: {
    title: 'How many messages does an increment of a shared counter cost, compared with other counters and with locks?',
    x: { label: 'cores', values: [2, 3, 4, 6, 8] },
    y: { label: 'messages', isLogarithmic: true },
    law: { text: '4 if the line moves for every increment', at: () => 4 },
    measure: ({ program }, cores) => counterTraffic(program, cores, () => [0, 0]),
    beside: [
      {
        label: 'private counters',
        measure: ({ program }, cores) => counterTraffic(program, cores, (core) => [core, 0]),
      },
      { label: 'false sharing', measure: ({ program }, cores) => counterTraffic(program, cores, (core) => [0, core]) },
      { label: 'TAS lock', measure: ({ program }, cores) => lockTraffic(program, cores, 'swap') },
      { label: 'TTAS lock', measure: ({ program }, cores) => lockTraffic(program, cores, 'load') },
    ],
  },
  tables: [ON_THIS_MACHINE],
});

/** The workloads of the lab's first table in which threads compute between two additions. */
import { isSharedAdd } from '../../src/lab/subject-predicates.ts';
import {
  atThreads,
  type Backend,
  type CounterSpec,
  fastestOf,
  isObject,
  mostPerCpu,
  named,
  type Params,
  type SectionSpec,
  type SweepContext,
  sectionFor,
} from '../../src/lab.ts';

const SHORT_NS = 100;
const LONG_NS = 1000;
/** The longest work that the benchmark loop can calibrate. */
const MAX_THINK_NS = 250_000;

/** With more CPUs, the costly cases would lengthen a default simulation by over a tenth. */
const MAX_FULLY_SIMULATED_CPUS = 16;

const isCombining = named('combining');

/** A default simulation of many CPUs leaves out combining. */
export function isWorthRunning(context: SweepContext, counter: CounterSpec): boolean {
  return !isCombining(counter) || !isLargeSimulation(context);
}

function isLargeSimulation({ isSimulated = false, isBrief, cpus }: SweepContext): boolean {
  return isSimulated && isBrief && cpus > MAX_FULLY_SIMULATED_CPUS;
}

function thinking(thinkNsOf: (threads: number) => number): (context: SweepContext, counter: CounterSpec) => Params[] {
  return (context, counter) => {
    const isDecidedByWork = counter.cells !== 'one' && isLargeSimulation(context);
    if (isDecidedByWork || !isWorthRunning(context, counter)) return [];
    return atThreads(mostPerCpu(context)).map(({ threads }) => ({ threads, thinkNs: thinkNsOf(threads) }));
  };
}

const common = {
  scenario: 'add',
  effort: 'default',
  // JavaScript is measured only if the run has no WebAssembly, or the user names the counters.
  subjects: (counter: CounterSpec, backend?: Backend) =>
    backend !== 'js' && counter.updates === 'exact' && counter.control === undefined && !isObject(counter),
  isIndependent: ({ cells }: CounterSpec) => cells !== 'one',
  backends: { js: 'thorough' },
  baseline: (counter: CounterSpec, backend: Backend) => isSharedAdd(counter) && backend === 'wasm',
  views: ['strategies'],
} as const;

export const THINK_SECTIONS: readonly SectionSpec[] = [
  sectionFor('counter', {
    ...common,
    id: 'short-think-time',
    title: 'Short think time',
    question: 'Which counter is fastest if a thread computes briefly between two additions?',
    setup: 'Threads with a CPU each add 1 to the same counter, and then compute for 100 ns.',
    sweep: thinking(() => SHORT_NS),
    takeaways: [fastestOf({ section: 'short-think-time', over: isSharedAdd })],
  }),
  sectionFor('counter', {
    ...common,
    id: 'think-time',
    title: 'Mostly think time',
    question: 'How much does the choice of counter matter if additions are rare?',
    setup: 'Threads with a CPU each add 1 to the same counter, and then compute for 1 µs per other thread.',
    // With a fixed think time, many threads would saturate one word.
    sweep: thinking((threads) => Math.min(MAX_THINK_NS, LONG_NS * (threads - 1))),
    isMostlyWork: () => true,
    simulatedEffort: 'thorough', // the calibrated work decides these times
    takeaways: [fastestOf({ section: 'think-time', over: isSharedAdd })],
  }),
];

import { caseStage, defineExercise, type Stage, type Verdict } from 'crosscore/exercise';
import { caseOf, caseText } from './cases.ts';
import { checkLocality, checkSharing, checkUnits, LOCALITY_BUDGET, UNITS_BUDGET } from './limits.ts';
import { MISTAKES } from './mistakes.ts';
import { type Program, planOf, type Step } from './plans.ts';
import type { Plan } from './program.ts';
import { itemsPerMicrosecond, MEASURED, PLACEMENTS, SIMULATED } from './results.ts';
import type { Machine } from './solution.ts';

interface PlanStage {
  readonly name: string;
  readonly property: string;
  readonly step: Step;
  /** Threads, and the items of a team. Later seeds add a few items. */
  readonly jobs: readonly (readonly [threads: number, items: number])[];
  readonly seeds: number;
  readonly budget?: Readonly<Record<string, number>>;
  check(plan: Plan, machine: Machine): Verdict;
}

function planStage({ step, jobs, seeds, check, ...options }: PlanStage): Stage<Program> {
  return caseStage({
    ...options,
    sizes: jobs.map((_, at) => at + 1),
    seeds: { quick: seeds, default: seeds, thorough: 4 * seeds },
    check(program, { size, seed, random }) {
      const [threads, items] = jobs[size - 1];
      const one = caseOf(threads, items + (seed > 2 ? random.below(Math.min(items, 1000)) : 0), seed, random);
      const plan = planOf(program, one.job, one.machine, step);
      const verdict = typeof plan === 'string' ? plan : check(plan, one.machine);
      return typeof verdict === 'string' ? `${verdict} ${caseText(one)}.` : verdict;
    },
  });
}

export default defineExercise<Program>({
  id: '13.2',
  title: 'Make it scale',
  task: 'Change the layout, the work units and the placement of a slow parallel program.',
  minutes: 60,
  writes: 'program',
  stages: [
    planStage({
      name: 'layout',
      property: 'Only a claim moves a cache line between cores.',
      step: 'layout',
      jobs: [
        [4, 1000],
        [2, 1000],
        [6, 1024],
        [16, 2048],
        [64, 6400],
      ],
      seeds: 6,
      check: checkSharing,
    }),
    planStage({
      name: 'work units',
      property: 'Claims are rare, and the threads of a team end at about the same time.',
      step: 'work units',
      jobs: [
        [4, 4000],
        [4, 400],
        [6, 1500],
        [16, 1600],
        [4, 40_000],
        [16, 24_000],
        [64, 6400],
        [4, 199_000],
        [16, 2399], // just under 300 items per thread, where rounding a small unit down adds many claims
      ],
      seeds: 3,
      budget: UNITS_BUDGET,
      check: checkUnits,
    }),
    planStage({
      name: 'placement',
      property: 'Each thread has its own core, and hardly any cache line crosses between the sockets.',
      step: 'placement',
      jobs: [
        [4, 4000],
        [2, 4096],
        [4, 400],
        [6, 9000],
        [16, 8192],
        [64, 6400],
        [2, 199_000],
      ],
      seeds: 8,
      budget: LOCALITY_BUDGET,
      check: checkLocality,
    }),
    planStage({
      name: 'small and large jobs',
      property: 'The plan is valid for any job, even with fewer items than threads.',
      step: 'placement',
      jobs: [
        [2, 1],
        [4, 3],
        [64, 10],
        [10, 150],
        [2, 199_000],
        [64, 199_000],
      ],
      seeds: 8,
      check: () => undefined,
    }),
  ],
  hints: [
    'For each variable, ask who writes it and who reads it. A cache line moves whenever one core writes it and another uses it, whichever words they mean.',
    "Give every word that is written a cache line that no other thread uses, except that a team must share its next. Make a few dozen units per thread. Put each team on its own node, and begin each team's input on a new page, because a page is on one node as a whole.",
    "layout: seed, next[0], next[1] and each thread's sum and count at different multiples of lineWords, and each input at a multiple of pageWords. unitSize: Math.ceil(items / teamSize / 40). placement: for each thread, a CPU whose node is its team and whose core is still unused; pages[p] = 1 for all pages of input[1], up to and including that of its last item.",
  ],
  mistakes: MISTAKES,
  chart: {
    title: 'How does throughput grow with threads on the simulated machine?',
    x: { label: 'threads', values: [2, 4, 8, 16, 32], isLogarithmic: true },
    y: { label: 'items per µs', isLogarithmic: true },
    law: { text: 'linear speedup', at: (threads, [first]) => (first.y * threads) / first.x },
    measure: ({ program }, threads) => itemsPerMicrosecond(program, threads, 'placement'),
    beside: [
      {
        label: 'the slow program',
        measure: ({ program }, threads) => itemsPerMicrosecond(program, threads, 'nothing'),
      },
      { label: 'only your layout', measure: ({ program }, threads) => itemsPerMicrosecond(program, threads, 'layout') },
    ],
  },
  tables: [SIMULATED, MEASURED, PLACEMENTS],
});

/** From what length a loop gains from `team()` and from `pool()`. */
import {
  atValues,
  type CallSpec,
  crossoverOf,
  named,
  onePerCpu,
  pick,
  type SectionSpec,
  sectionFor,
  type TableSpec,
} from '../../src/lab.ts';

const LOOPS_NS = [1000, 10_000, 100_000, 1_000_000];
const PLAIN = 'plain-loop';

export const TEAM_CODE = [
  "import { team } from 'crosscore';",
  "const threads = await team(new URL('./steps.js', import.meta.url), { data });",
  "threads.for('step', length); // export function step(from, to, data) { … }",
].join('\n');

export const LOOP_SECTION: SectionSpec = sectionFor('call', {
  id: 'loops',
  title: 'Parallel loops in a program',
  question: 'How long must a loop be for team() or pool() to beat a plain loop?',
  setup: 'One thread runs one loop after another, either by itself or divided among the threads of team() or pool().',
  law: 'time per loop = its length / threads + the cost of a fork and a join',
  scenario: 'loops',
  isIndependent: () => true,
  effort: 'default',
  subjects: ({ runsLoops }) => runsLoops === true,
  // A pinned thread would keep the threads that it starts on its own CPU.
  sites: () => [{ policy: 'none' }],
  sweep: (context, { callee }: CallSpec) =>
    onePerCpu(
      context,
      LOOPS_NS.map((loopNs) => ({ loopNs, ...(callee === 'same-thread' && { threads: 1 }) })),
    ),
  baseline: () => false, // each length has a plain loop of its own
  views: ['cases'],
  x: 'loopNs',
  takeaways: [
    {
      ...crossoverOf({ section: 'loops', over: named(PLAIN) }),
      cause: {
        'team()':
          'team() divides each loop among its threads, which pays once the time saved exceeds the cost of a fork and a join.',
        'pool()':
          'pool() divides each loop among its workers, which pays once the time saved exceeds the cost of their messages.',
      },
    },
  ],
});

export const LOOP_TABLE: TableSpec = {
  name: 'Speedup by a loop’s duration on one thread',
  valuesAre: (found) =>
    `${pick(found, { section: 'loops', subject: ['team()', 'pool()'] })?.cell.params.threads} threads`,
  section: 'loops',
  bars: 'none',
  than: { subject: PLAIN },
  rows: [
    { subject: 'team()', detail: 'divides the loop' },
    { subject: 'pool()', detail: 'sends tasks as messages' },
  ],
  columns: atValues('loopNs', LOOPS_NS),
};

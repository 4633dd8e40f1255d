/** What each of the learner's changes gains, on the simulated machine and on this one. */
import type { Table } from 'crosscore/exercise';
import { significant } from '../../../../src/io/quantity.ts';
import { readTopology } from '../../../../src/machine/topology.ts';
import { quantile } from '../../../../src/stats/quantile.ts';
import { type Case, usualCase } from './cases.ts';
import { hostOf } from './host.ts';
import { measure } from './measure.ts';
import { type Program, planOf, STEPS, type Step } from './plans.ts';
import { type Plan, wordsOf } from './program.ts';
import { simulate } from './simulation.ts';

const SIMULATED_ITEMS = 10_000;
const MEASURED_ITEMS = 160_000;

function validPlan(program: Program, { job, machine }: Case, step: Step): Plan {
  const plan = planOf(program, job, machine, step);
  if (typeof plan === 'string') throw new Error(plan);
  return plan;
}

function nameOf(step: Step): string {
  return step === 'nothing' ? 'the slow program' : `+ your ${step}`;
}

/** On the simulated machine. */
export function itemsPerMicrosecond(program: Program, threads: number, step: Step): number {
  const usual = usualCase(threads, SIMULATED_ITEMS);
  const { endsNs } = simulate(validPlan(program, usual, step), usual.machine);
  return (2 * SIMULATED_ITEMS * 1000) / Math.max(...endsNs);
}

export const SIMULATED: Table<Program> = {
  title: 'What does each change gain? Simulated: 16 threads on two sockets, 20,000 items',
  head: ['program', 'transfers', 'crossings', 'simulated ms'],
  rows({ program }) {
    const usual = usualCase(16, SIMULATED_ITEMS);
    return STEPS.map((step) => {
      const { transfers, crossings, endsNs } = simulate(validPlan(program, usual, step), usual.machine);
      const counts = [transfers, crossings].map((count) => count.toLocaleString('en'));
      return [nameOf(step), ...counts, significant(Math.max(...endsNs) / 1e6)];
    });
  },
};

export const PLACEMENTS: Table<Program> = {
  title: 'When does placement matter? Simulated ms, with your layout and work units',
  head: ['work per item', 'your placement', 'slow placement', 'all memory remote'],
  rows({ program }) {
    const usual = usualCase(16, SIMULATED_ITEMS);
    const own = validPlan(program, usual, 'placement');
    const length = Math.ceil(wordsOf(own) / usual.machine.pageWords);
    const pages = Array.from({ length }, (_, page) => 1 - (own.placement.pages[page] ?? 0));
    const plans = [own, validPlan(program, usual, 'work units'), { ...own, placement: { ...own.placement, pages } }];
    return (['compute-bound', 'memory-bound'] as const).map((work) => {
      const [ownMs, ...others] = plans.map((plan) => Math.max(...simulate(plan, usual.machine, work).endsNs) / 1e6);
      return [work, significant(ownMs), ...others.map((ms) => `${significant(ms)} (${(ms / ownMs).toFixed(2)}x)`)];
    });
  },
};

export const MEASURED: Table<Program> = {
  title: 'And on this machine? Measured: 320,000 items, the median and the range of 5 trials',
  head: ['program', 'ms', 'threads', 'pages'],
  isTimed: true,
  async rows({ program }) {
    const host = hostOf(readTopology());
    if (!host) return [['all', 'not measured', 'needs two cores', '']];
    const { machine, cpuIds, nodeIds } = host;
    const { job } = usualCase(cpuIds.length, MEASURED_ITEMS);
    const plans = STEPS.map((step) => validPlan(program, { job, machine }, step));
    return (await measure(plans, host)).map(({ elapsedMs, isPinned, isBound }, at) => {
      const [median, min, max] = [0.5, 0, 1].map((share) => significant(quantile(elapsedMs, share)));
      const pages = isBound ? 'bound to nodes' : 'not bound';
      const threads = `${cpuIds.length}, ${isPinned ? 'pinned' : 'not pinned'}`;
      return [nameOf(STEPS[at]), `${median} (${min} to ${max})`, threads, nodeIds ? pages : 'one NUMA node'];
    });
  },
};

/** The table of all commands, from which the help and docs/reference/cli.md are generated. */

import type { Command } from './terminal/command.ts';

export interface CommandEntry {
  readonly name: string;
  /** The heading in the help. Without one, the command is not listed. */
  readonly group?: string;
  readonly summary: string;
  readonly load: () => Promise<{ readonly default: Command }>;
}

const LABS = 'Run the labs:';
const COMPARE = 'Compare machines:';
const TEACH = 'Teach and learn:';
const CHECK = 'Profile and check your own code:';
const TRACK = 'Track results over time:';
const MAINTAIN = 'Maintain crosscore:';

export const COMMANDS: readonly CommandEntry[] = [
  {
    name: 'lab',
    group: LABS,
    summary: 'run a lab, benchmark your own file, or list the labs',
    load: () => import('./lab/lab.ts'),
  },
  {
    name: 'report',
    group: LABS,
    summary: 'regenerate the HTML reports of result files or folders',
    load: () => import('./results/report.ts'),
  },
  {
    name: 'doctor',
    group: LABS,
    summary: 'find what disturbs measurements, and how to fix it',
    load: () => import('./machine/doctor.ts'),
  },
  {
    name: 'topology',
    group: LABS,
    summary: 'show the CPUs, their caches, packages and NUMA nodes',
    load: () => import('./machine/topology.ts'),
  },
  {
    name: 'suite',
    group: COMPARE,
    summary: 'run the standard labs, and summarize the machine on one page',
    load: () => import('./suite/suite.ts'),
  },
  {
    name: 'compare',
    group: COMPARE,
    summary: 'compare result files, or folders of them',
    load: () => import('./results/compare.ts'),
  },
  {
    name: 'machines',
    group: COMPARE,
    summary: 'list the simulated machines and those with recorded runs',
    load: () => import('./machine/machines.ts'),
  },
  {
    name: 'fleet',
    group: COMPARE,
    summary: 'run a lab or the suite on many machines (Slurm, ssh)',
    load: () => import('./results/fleet.ts'),
  },
  {
    name: 'exercise',
    group: TEACH,
    summary: 'list the exercises, start one, or check your solution',
    load: () => import('./exercise/exercise.ts'),
  },
  {
    name: 'play',
    group: TEACH,
    summary: 'schedule the threads of an algorithm in a browser',
    load: () => import('./check/play.ts'),
  },
  {
    name: 'collect',
    group: TEACH,
    summary: 'combine the runs of many machines on one page',
    load: () => import('./results/collect.ts'),
  },
  {
    name: 'profile',
    group: CHECK,
    summary: "show where your program's CPUs go, or why it hangs",
    load: () => import('./profile/profile.ts'),
  },
  {
    name: 'explore',
    group: CHECK,
    summary: 'model-check algorithms in all interleavings',
    load: () => import('./check/explore.ts'),
  },
  {
    name: 'stress',
    group: CHECK,
    summary: 'stress-test algorithms on real threads',
    load: () => import('./check/stress.ts'),
  },
  {
    name: 'nemesis',
    group: CHECK,
    summary: 'test replication protocols under simulated faults',
    load: () => import('./replication/nemesis.ts'),
  },
  {
    name: 'maelstrom',
    group: CHECK,
    summary: "test a node in any language with Maelstrom's protocol",
    load: () => import('./replication/maelstrom.ts'),
  },
  {
    name: 'calibrate',
    group: TRACK,
    summary: "measure this machine's noise floor, which labs then use",
    load: () => import('./calibrate/calibrate.ts'),
  },
  {
    name: 'trend',
    group: TRACK,
    summary: 'chart how the results in a folder change over time',
    load: () => import('./results/trend.ts'),
  },
  {
    name: 'export',
    group: TRACK,
    summary: 'convert results for github-action-benchmark or Bencher',
    load: () => import('./results/export.ts'),
  },
  {
    name: 'selfcheck:stats',
    group: MAINTAIN,
    summary: 'measure the error rates of comparisons between runs',
    load: () => import('./results/selfcheck-stats.ts'),
  },
  {
    name: 'mutants',
    group: MAINTAIN,
    summary: 'test the model checker with mutated algorithms',
    load: () => import('./check/mutants.ts'),
  },
  {
    name: 'kernels',
    group: MAINTAIN,
    summary: 'compile all kernels now, so that labs start faster',
    load: () => import('./lab/kernels.ts'),
  },
  {
    name: 'lab-turn',
    summary: 'one run of a series; lab --runs starts it',
    load: () => import('./lab/turn.ts'),
  },
  {
    name: 'suite-turn',
    summary: 'one run of a series; suite --runs starts it',
    load: () => import('./suite/turn.ts'),
  },
  {
    name: 'calibrate-turn',
    summary: 'one run of a calibration; calibrate --runs starts it',
    load: () => import('./calibrate/turn.ts'),
  },
];

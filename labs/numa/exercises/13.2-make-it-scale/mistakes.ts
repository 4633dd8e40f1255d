import type { defineExercise } from 'crosscore/exercise';

const COUNTS = 'own.map((word) => word + 1)';
const OWN = '(1 + thread) * lineWords';
const UNIT = 'Math.ceil(job.items / teamSize / 40)';
const FREE_CORE = 'node === team && !usedCores.has(core)';

export const MISTAKES: NonNullable<Parameters<typeof defineExercise>[0]['mistakes']> = [
  {
    name: 'one count for all',
    replace: [[COUNTS, 'own.map(() => 500)']],
    stage: 'layout',
    says: 'holds count[0], count[1]',
  },
  {
    name: 'one count per team',
    replace: [[COUNTS, 'teamOf.map((team) => (team + 1) * 64)']],
    stage: 'layout',
    says: 'holds count[0] and count[2]',
  },
  {
    name: 'pads to half a line',
    replace: [[OWN, 'lineWords + (thread * lineWords) / 4']],
    stage: 'layout',
    says: 'sum[2]',
  },
  { name: 'assumes 64-byte lines', replace: [[OWN, '(1 + thread) * 16']], stage: 'layout', says: '32 words per line' },
  {
    name: 'the seed is beside next',
    replace: [['seed: 0,\n      next: starts', 'seed: starts[0] + 1,\n      next: starts']],
    stage: 'layout',
    says: 'holds seed and next[0]',
  },
  {
    name: "a thread's sum is beside next",
    replace: [[OWN, 'thread * lineWords + 2']],
    stage: 'layout',
    says: 'holds next[0], sum[0] and count[0]',
  },
  {
    name: 'a count is on the line of the next sum',
    replace: [
      [COUNTS, 'own.map((word) => word + 2 * lineWords + 1)'],
      ['(1 + teamOf.length)', '(3 + teamOf.length)'],
    ],
    stage: 'layout',
    says: 'holds sum[2] and count[0]',
  },
  {
    name: 'sum and count are one word',
    replace: [[COUNTS, 'own']],
    stage: 'layout',
    says: 'sum[0] and count[0] overlap',
  },
  {
    name: 'leaves no room for the variables',
    replace: [['(headWords + items) / pageWords', 'items / pageWords']],
    stage: 'layout',
    says: 'overlap',
  },
  {
    name: 'one unit per thread',
    replace: [[UNIT, 'Math.ceil(job.items / teamSize)']],
    stage: 'work units',
    says: 'idle',
  },
  { name: 'four units per thread', replace: [['teamSize / 40', 'teamSize / 4']], stage: 'work units', says: 'idle' },
  { name: 'small fixed units', replace: [[UNIT, '16']], stage: 'work units', says: 'transfers, and the limit' },
  {
    name: 'rounds a hundredth of a share down',
    replace: [[UNIT, 'Math.max(1, Math.floor(job.items / teamSize / 100))']],
    stage: 'work units',
    says: 'transfers, and the limit',
  },
  { name: 'large fixed units', replace: [[UNIT, '256']], stage: 'work units', says: 'idle' },
  { name: 'ignores the number of threads', replace: [['teamSize / 40', '80']], stage: 'work units', says: 'idle' },
  {
    name: 'rounds a unit down to 0',
    replace: [[UNIT, 'Math.floor(job.items / teamSize / 40)']],
    stage: 'small and large jobs',
    says: 'unitSize returned 0',
  },
  {
    name: 'uses SMT siblings',
    replace: [
      [`({ node, core }) => ${FREE_CORE}`, '({ node }, cpu) => node === team && !usedCores.has(cpu)'],
      ['add(machine.cpus[cpu].core)', 'add(cpu)'],
    ],
    stage: 'placement',
    says: 'compete for core',
  },
  {
    name: 'ignores the nodes of the CPUs',
    replace: [[FREE_CORE, '!usedCores.has(core)']],
    stage: 'placement',
    says: 'are on different nodes',
  },
  {
    name: 'assumes that the teams alternate',
    replace: [['job.teamOf.map((team) => {', 'job.teamOf.map((_, thread) => { const team = thread % 2;']],
    stage: 'placement',
    says: 'are on different nodes',
  },
  { name: 'leaves the memory on node 0', replace: [['? 0 : 1', '? 0 : 0']], stage: 'placement', says: 'is on node 0' },
  {
    name: 'interleaves the pages',
    replace: [['? 0 : 1', '? page % 2 : page % 2']],
    stage: 'placement',
    says: 'is on node',
  },
  {
    name: 'forgets the last page',
    replace: [['Math.ceil((layout.input[1]', 'Math.floor((layout.input[1]']],
    stage: 'placement',
    says: 'is on node 0',
  },
  {
    name: 'the inputs share a page',
    replace: [['(headWords + items) / pageWords) * pageWords', '(headWords + items) / lineWords) * lineWords']],
    stage: 'placement',
    says: 'holds input[0], input[1]',
  },
  {
    name: 'both teams claim on one line',
    replace: [
      ['next: starts', 'next: [64, 65]'],
      ['layout.next[1]', 'layout.input[1] - (1 + job.teamOf.length) * machine.lineWords'],
    ],
    stage: 'placement',
    says: 'holds next[0] and next[1]',
  },
];

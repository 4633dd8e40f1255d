import type { LabSpec } from '../../src/lab/spec.ts';
import { DISTANCE_SECTIONS } from './distance-sections.ts';
import { overview } from './overview.ts';
import { SECTIONS } from './sections.ts';
import { MOST_WALKERS } from './sites.ts';
import { traffic } from './traffic.ts';

/** Powers of two: each node takes the largest that it has cores for. */
const COUNTS = [1, 2, 4, 8, MOST_WALKERS] as const;

export default {
  name: 'numa',
  title: 'NUMA nodes',
  question: 'What does it cost when a thread’s memory, or a thread that it works with, is on another NUMA node?',
  threads: (cpus) => COUNTS.filter((count) => count <= cpus),
  sizedToMachine: ['lines', 'linesEach'],
  overview,
  traffic,
  sections: [...SECTIONS, ...DISTANCE_SECTIONS],
} satisfies LabSpec;

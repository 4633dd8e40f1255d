import type { TrafficSpec } from '../../src/lab.ts';
import { FIFO_LOCK, NUMA_LOCK } from './distance-table.ts';
import { MOST_RIVALS } from './sites.ts';

export const traffic: TrafficSpec = {
  sections: ['contended'],
  subjects: [FIFO_LOCK.subject, NUMA_LOCK.subject],
  acrossNodes: true,
  maxThreads: MOST_RIVALS,
  diagramOperations: MOST_RIVALS,
  diagrams: [
    {
      subject: FIFO_LOCK.subject,
      caption:
        'The lock goes to the next in line, wherever that is. Whenever it changes nodes, its cache lines and the data must cross.',
    },
    {
      subject: NUMA_LOCK.subject,
      caption:
        'The lock stays on a node while a thread waits there, for up to 64 handoffs. The threads of the other node wait that long.',
    },
  ],
};

import type { TrafficSpec } from '../../src/lab/spec.ts';

export const traffic: TrafficSpec = {
  sections: ['own-cpu', 'episodes'],
  maxThreads: 96,
  diagramOperations: 1.5,
  diagramThreads: 6,
  curveThreads: [2, 12, 24],
  diagrams: [
    {
      subject: 'central',
      caption: 'The counter visits the cores one after another. Then all waiters fetch the new episode number.',
    },
    {
      subject: 'dissemination',
      caption: 'In each round, all cores signal a partner at once: more transfers, but they overlap.',
    },
  ],
};

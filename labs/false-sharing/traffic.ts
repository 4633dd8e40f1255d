import type { TrafficSpec } from '../../src/lab/spec.ts';

export const traffic: TrafficSpec = {
  sections: ['plain-stores', 'atomic-adds'],
  maxThreads: 2,
  diagramOperations: 10,
  diagrams: [
    {
      subject: 'striped',
      params: { strideBytes: 4 },
      name: 'Atomic adds, 4 bytes apart',
      caption: 'Each core adds to its own variable, but both are on one cache line, which goes back and forth.',
    },
    {
      subject: 'striped',
      params: { strideBytes: 256 },
      name: 'Atomic adds, 256 bytes apart',
      caption: 'Each variable has its own cache line, which stays with its core.',
    },
  ],
};

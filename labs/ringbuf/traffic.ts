import type { TrafficSpec } from '../../src/lab/spec.ts';

export const traffic: TrafficSpec = {
  sections: ['one-at-a-time'],
  // The counts of mpmc-mutex depend on who wins the race for its lock, which the model does not predict.
  subjects: [
    'spsc-lamport',
    'spsc-padded',
    'spsc-cached-packed',
    'spsc-cached',
    'spsc-adaptive',
    'mpmc-vyukov',
    'spsc-fastforward',
  ],
  maxThreads: 2,
  diagramOperations: 7,
  diagrams: [
    { subject: 'spsc-lamport', caption: 'Both indices share one cache line, and each side needs it for every item.' },
    {
      subject: 'spsc-padded',
      caption: 'Each side still reads the other’s index for every item, so now two cache lines go back and forth.',
    },
    {
      subject: 'spsc-cached',
      caption: 'A side reads the other’s index only when the ring seems full or empty, so many items share a transfer.',
    },
    {
      subject: 'spsc-adaptive',
      caption: 'An index is published once per batch, which also removes most atomic writes.',
    },
  ],
};

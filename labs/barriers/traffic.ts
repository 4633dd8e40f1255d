import type { TrafficSpec } from '../../src/lab/spec.ts';

export const traffic: TrafficSpec = {
  sections: ['own-cpu', 'episodes'],
  maxThreads: 96,
  diagramOperations: 1.5,
  diagramThreads: 4,
  curveThreads: [12, 24],
  diagrams: [
    {
      subject: 'central',
      caption:
        'The counter visits the cores one after another. Then all waiters fetch “episode”, which numbers the phases.',
    },
    {
      subject: 'dissemination',
      roundEndsWith: 'awaitEpisode',
      caption: 'In each round, every core signals one partner and waits for another: more transfers, but they overlap.',
    },
  ],
};

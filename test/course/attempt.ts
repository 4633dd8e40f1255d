/** Attempts to show, at an exercise of three rungs. */
import type { Outcome } from '../../src/course/exercise.ts';
import type { CoursePage } from '../../src/course/page.ts';

const RUNGS = ['one', 'two', 'three'].map((name) => ({ name, property: `Property ${name}.` }));
const TRIAL = { size: 1, seed: 3, effort: 'default' } as const;
const PASS: Outcome = { verdict: 'pass', costs: { 'messages per letter': 2.5 } };

/** As data that has travelled between threads. */
function attemptWith(outcomes: readonly Outcome[], more: Partial<CoursePage> = {}): CoursePage {
  return structuredClone({
    exercise: { id: '3.1', title: 'Exactly once', task: 'Carry a text.', rungs: RUNGS },
    results: outcomes.map((outcome, at) => ({
      ...{ rung: RUNGS[at].name, property: RUNGS[at].property, trials: 1, trial: TRIAL, outcome },
    })),
    references: [],
    command: 'npm run exercise -- 3.1 --seed 3',
    ...more,
  });
}

export function failed(outcome: Partial<Outcome>): CoursePage {
  return attemptWith([PASS, { verdict: 'fail', sentence: 'n2 got it twice.', ...outcome } as Outcome]);
}

export function passed(): CoursePage {
  return attemptWith([PASS, PASS, PASS], {
    curves: {
      title: 'How often must a letter be sent?',
      x: { label: 'share of messages lost' },
      y: { label: 'times sent' },
      law: '1 / (1 - loss)²',
      points: [0, 0.25, 0.5].map((x) => ({ x, law: 1 / (1 - x) ** 2, reference: 1 / (1 - x) ** 2, own: 1 + 8 * x })),
    },
  });
}

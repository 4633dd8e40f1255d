/** What a kind of answer looks like, and how a run marks it. */
import { type Comparison, notModelledIn } from '../../lab/claims.ts';
import type { Findings } from '../../lab/findings.ts';
import type { Prediction } from '../../lab/predictions.ts';
import { choiceForm } from './choice-form.ts';
import { numberForm } from './number-form.ts';
import { rankingForm } from './ranking-form.ts';

export type Verdict = 'right' | 'wrong' | 'undecided' | 'not measured' | 'not modelled';

export interface Mark {
  readonly verdict: Verdict;
  /** What the run found, for readers; empty where it found nothing. */
  readonly measured: string;
  /** What the machine lacks to measure it: `2 CPUs`. */
  readonly needs?: string;
  /** What it is about that the simulated machine lacks: `thread migration`. */
  readonly notModelled?: string;
  /** Measures it, or decides it. */
  readonly command?: string;
}

export interface Form {
  /** An example of an answer, and the rule by which it is marked. */
  readonly hint: string;
  /** The answer as a claim, which a run decides; `null` where the text is no such answer. */
  read(text: string): ((found: Findings) => Mark) | null;
}

/** What may follow an answer: `because …` is kept with it. */
const REST = /(?:[\s,;.:]+because\b.*|[\s.!?]+)$/is;

export function formOf(prediction: Prediction): Form {
  const { hint, read } = plainForm(prediction);
  return {
    hint,
    read(text) {
      const mark = read(text.trim().replace(REST, ''));
      return (
        mark &&
        ((found) => {
          const notModelled = notModelledIn(found, prediction, comparisonsOf(prediction));
          if (notModelled) return { verdict: 'not modelled', measured: '', notModelled };
          const needs = prediction.lacks?.(found);
          return needs === undefined ? mark(found) : { verdict: 'not measured', measured: '', needs };
        })
      );
    },
  };
}

function comparisonsOf(prediction: Prediction): Comparison[] {
  if ('of' in prediction) return typeof prediction.of === 'function' ? [] : [prediction.of];
  return 'among' in prediction ? Object.values(prediction.among).map((rows) => ({ rows })) : [];
}

function plainForm(prediction: Prediction): Form {
  switch (prediction.asks) {
    case 'text':
      return {
        hint: 'In your words: it is kept, but not marked.',
        read: () => () => ({ verdict: 'not measured', measured: '' }),
      };
    case 'choice':
      return choiceForm(prediction);
    case 'ranking':
    case 'fastest':
    case 'slowest':
      return rankingForm(prediction);
    default:
      return numberForm(prediction);
  }
}

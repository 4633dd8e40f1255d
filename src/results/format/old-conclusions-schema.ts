/** The keys in which `lab-result` 1.x stated its conclusions, as far as upgrade-conclusions.ts reads them. */
import { z } from 'zod';
import { figure as currentFigure } from './evidence-schema.ts';
import type { Plain } from './schema.ts';

/** `required.above` is the ratio that the whole interval had to exceed. */
const figure = currentFigure.extend({ required: z.looseObject({ above: z.number().optional() }).optional() });

const answer = z.object({
  question: z.string(),
  answer: z.string(),
  /** With either of these, the lab worded the answer itself. Otherwise it lists some of the figures. */
  lead: z.string().optional(),
  template: z.string().optional(),
  code: z.string().optional(),
  note: z.string().optional(),
  figures: z.array(figure).optional(),
});

const advice = z.object({
  /** Completes "Use X": `for a stack`. */
  when: z.string().optional(),
  /** The best candidate comes first. It was recommended if `gain` is null or clear, and otherwise the baseline was. */
  use: z.array(z.string()).min(1),
  /** The candidate over the baseline; `null` if it is the baseline. */
  gain: figure.nullable(),
  /** If the baseline was recommended: the fastest of the others over it. */
  closest: figure.optional(),
  code: z.string().optional(),
  note: z.string().optional(),
});

const claim = z.object({
  title: z.string(),
  law: z.string().nullable(),
  verdict: z.enum(['held', 'did not hold', 'undecided']),
  sentence: z.string(),
  /** It is empty if the run did not measure the hypothesis. */
  figures: z.array(figure).optional(),
});

export const oldConclusions = z.object({
  /** The cases that the headline is about. */
  highlight: z.object({ cells: z.array(z.string()) }).optional(),
  advice: z.array(advice).default([]),
  answers: z.array(answer),
  takeaways: z.array(answer.extend({ section: z.string(), cause: z.string().optional() })).default([]),
  claims: z.array(claim),
});

/** Also requires that the conclusions name only these cases. */
export function oldConclusionsAbout(cases: ReadonlyMap<string, unknown>): typeof oldConclusions {
  return oldConclusions.superRefine(({ advice, answers, takeaways, claims }, context) => {
    const check = (path: (string | number)[], ids: readonly string[]): void => {
      const id = ids.find((one) => !cases.has(one));
      if (id !== undefined) context.addIssue({ code: 'custom', path, message: `there is no cell ${id}` });
    };
    for (const [key, statements] of Object.entries({ answers, takeaways, claims }))
      for (const [at, { figures = [] }] of statements.entries())
        check(
          [key, at],
          figures.flatMap(({ cells }) => cells),
        );
    for (const [at, { use, gain, closest }] of advice.entries())
      check(['advice', at], [...use, ...((gain ?? closest)?.cells ?? [])]);
  });
}

export type OldConclusions = Plain<z.infer<typeof oldConclusions>>;
export type OldAnswer = OldConclusions['answers'][number];
export type OldAdvice = OldConclusions['advice'][number];
export type OldClaim = OldConclusions['claims'][number];

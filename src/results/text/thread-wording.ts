/** Labs word their titles for a thread on every CPU. A quick run, a lab's limit or --threads may leave CPUs idle. */
import { ON_TWO_CPUS } from '../format/crowded-section.ts';
import type { Section, SectionPlan } from '../format/schema.ts';

/** In a declared text, this phrase stands for the threads of the cases with the role `one-per-cpu`. */
export const ONE_PER_CPU = 'one thread per CPU';
const PHRASE = new RegExp(ONE_PER_CPU, 'i');

/** How the cases that a text is about used their machines. */
export interface CpuUse {
  readonly hasIdleCpus: boolean;
  /** All of them ran on two CPUs. */
  readonly isOnTwoCpus: boolean;
}

/** A declared text, with `threads` in place of its phrase if CPUs were idle. */
export function worded(
  declared: string,
  { hasIdleCpus }: Pick<CpuUse, 'hasIdleCpus'>,
  threads: string = 'a CPU for each thread',
): string {
  if (!hasIdleCpus) return declared;
  return declared.replace(PHRASE, (found) =>
    found === ONE_PER_CPU ? threads : threads[0].toUpperCase() + threads.slice(1),
  );
}

export function wordedSection(
  { title, question, onTwoCpus }: Pick<SectionPlan, 'title' | 'question' | 'onTwoCpus'>,
  use: CpuUse,
): Pick<Section, 'title' | 'question'> {
  const suffix = onTwoCpus && use.isOnTwoCpus ? ON_TWO_CPUS : '';
  return { title: worded(title, use) + suffix, question: worded(question, use) };
}

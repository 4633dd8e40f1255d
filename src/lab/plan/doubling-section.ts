/** The section that a suite adds to a lab, so that machines of different sizes can be compared on equal work. */
import type { Params } from '../../contract.ts';
import { DOUBLING_SECTION } from '../../results/format/suite-result.ts';
import type { LabSpec, SectionSpec } from '../spec.ts';
import type { Choice } from './choice.ts';

/** Returns the workload of the chosen section with 2, 4, 8 … threads, or nothing if the lab lacks that section. */
export function doublingSections(lab: LabSpec, { doubling }: Choice): SectionSpec[] {
  const source = lab.sections.find(({ id }) => id === doubling?.section);
  if (doubling === undefined || source === undefined) return [];
  const { kind, scenario, scenarioFor, isIndependent } = source;
  return [
    {
      id: DOUBLING_SECTION,
      title: 'Doubling the threads',
      setup: 'The same workload runs with 2, 4, 8 and more threads.',
      question: 'How does the speed change with 2, 4, 8 and more threads?',
      kind,
      scenario,
      ...(scenarioFor && { scenarioFor }),
      ...(isIndependent && { isIndependent }),
      subjects: ({ name }) => doubling.subjects.includes(name),
      backends: { js: 'thorough' },
      sweep: (context, subject) => doubled(source.sweep?.(context, subject) ?? [], context.cpus),
      views: ['sweep'],
      x: 'threads',
    },
  ];
}

/** Returns the largest parameter set that is not oversubscribed, preceded by the same with each smaller power of two. */
function doubled(sweep: readonly Params[], cpus: number): Params[] {
  const largest = sweep.findLast(({ threads }) => threads <= cpus);
  if (largest === undefined || largest.threads <= 2) return [];
  const sets: Params[] = [];
  for (let threads = 2; threads < largest.threads; threads *= 2) sets.push({ ...largest, threads });
  return [...sets, largest];
}

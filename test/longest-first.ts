import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Small files that take minutes. In a fresh clone vitest starts small files last, and the other CPUs then idle. */
const LONGEST = /interleavings\/scenarios\.slow|labs\/simulated-hardware\.slow|handles\/killed\.slow/;

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (LONGEST.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Small files that take minutes. In a fresh clone vitest starts small files last, and the other CPUs then idle. */
const LONGEST = /interleavings\/scenarios\.|labs\/simulated-hardware\.|handles\/killed\.|release\/\w+\.(?:slow|deep)/;
/** It takes heap snapshots, which are five times slower once other files have filled the worker's heap. */
const FIRST = /course\/snapshot-isolation\.deep/;

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      [FIRST, LONGEST, /./].findIndex((files) => files.test(moduleId));
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Small files that take minutes. In a fresh clone vitest starts small files last, and the other CPUs then idle. */
const LONGEST =
  /interleavings\/scenarios\.|labs\/simulated-hardware\.|library\/killed\.|release\/[\w-]+\.(?:slow|deep)/;
/** It takes heap snapshots, which are five times slower once other files have filled the worker's heap. */
const FIRST = /course\/snapshot-isolation\.deep/;
/** A broken algorithm or a stale kernel can hang other files, which stops the run. These name the cause before that. */
const DIAGNOSING = /library\/algorithm\.isolated|check\/subjects\./;

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      [FIRST, DIAGNOSING, LONGEST, /./].findIndex((files) => files.test(moduleId));
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

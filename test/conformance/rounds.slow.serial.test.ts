/** Every subject between real threads, for a moment: rounds of `npm run stress` with fixed seeds. */
import { afterAll, describe, expect, test } from 'vitest';
import { describe as configurationText, drawConfiguration } from '../../src/check/stress/configuration.ts';
import { stressedKind } from '../../src/check/stress/kinds.ts';
import { playRound } from '../../src/check/stress/play-round.ts';
import type { StressedKind } from '../../src/check/stress/round.ts';
import { refusal } from '../../src/check/stress/stress.ts';
import { ThreadPool } from '../../src/check/stress/thread-pool.ts';
import { discover } from '../../src/kernel/registry.ts';
import { requestOf } from '../check/stress/request.ts';

const ROUNDS = 2;

/** In JavaScript: `npm run stress` also runs WebAssembly, and both in one structure. */
const choices = { ...requestOf({ subjects: [], seconds: 0, mixtures: ['js'] }), roundMs: [5, 15] as const };
const patience = { ...choices, signal: new AbortController().signal, onQuiet: () => {} };
const { subjects } = await discover(process.env.ALSO?.split(',') ?? []);

const pool = new ThreadPool(choices.mostThreads);
afterAll(() => pool.close());

describe.for(subjects.filter((found) => refusal(found, choices) === null))('$spec.name, $spec.kind', (found) => {
  test('passes its rounds', async () => {
    const kind = stressedKind(found.spec) as StressedKind;
    let operations = 0;
    // On a busy machine a round may end before a thread has done anything.
    for (let seed = 1; seed <= ROUNDS || operations === 0; seed++) {
      // Threads that wait must let others run, also those that spin.
      const oneCpu = seed === 2;
      const configuration = drawConfiguration(found.spec, kind, { ...choices, oneCpu }, seed);
      const result = await playRound(pool, found, new Map(), configuration, patience);
      expect(result.wrong, configurationText(configuration)).toBe(null);
      operations += result.operations;
    }
  });
});

/** How many transactions abort when several run at a time. */
import { createRandom } from 'crosscore/exercise';
import type { Program } from './specification.ts';

const KEYS = 100;
const TRANSACTIONS = 3200;

/**
 * In each round, `concurrent` transactions begin together. Each reads three random keys and increments the last of
 * them, and their calls are interleaved at random.
 */
export function abortPercent(program: Program, concurrent: number): number {
  const random = createRandom(concurrent);
  const database = program.open();
  let aborts = 0;
  for (let begun = 0; begun < TRANSACTIONS; begun += concurrent) {
    const scripts = Array.from({ length: concurrent }, () => {
      const transaction = database.begin();
      const keys = [0, 1, 2].map(() => `k${random.below(KEYS)}`);
      let value = 0;
      return [
        ...keys.map((key) => () => {
          value = Number(transaction.read(key) ?? 0);
        }),
        () => transaction.write(keys[2], value + 1),
        () => {
          if (!transaction.commit()) aborts++;
        },
      ];
    });
    for (const script of random.shuffled(scripts.flatMap((script) => script.map(() => script)))) script.shift()?.();
  }
  return (100 * aborts) / TRANSACTIONS;
}

/** Under snapshot isolation, one transaction commits for each distinct key that a round writes. */
export function expectedAbortPercent(concurrent: number): number {
  const distinctKeys = KEYS * (1 - (1 - 1 / KEYS) ** concurrent);
  return 100 * (1 - distinctKeys / concurrent);
}

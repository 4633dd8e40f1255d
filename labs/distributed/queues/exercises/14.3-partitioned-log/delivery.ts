/** Two consumers that are not idempotent, and the workload on which they are compared with the learner's. */
import { createRandom } from 'crosscore/exercise';
import { runConsumers } from './consumer-run.ts';
import type { Program } from './log-checks.ts';
import { numbered } from './records.ts';

export const RECORD_COUNT = 1000;
/** The calls of two polls with full batches. */
const MAX_LIFETIME = 46;

/** The learner's log, with a consumer that commits a batch before or after it processes it. */
function committing(when: 'before' | 'after', program: Program): Program {
  return {
    partitionOf: (key, partitionCount) => program.partitionOf(key, partitionCount),
    createPartition: () => program.createPartition(),
    createConsumer: (partition, group, store) => ({
      poll() {
        const start = partition.committed(group);
        const entries = partition.fetch(start, 10);
        if (when === 'before') partition.commit(group, start + entries.length);
        for (const { key, value } of entries) store.put(key, { values: [...(store.get(key)?.values ?? []), value] });
        if (when === 'after') partition.commit(group, start + entries.length);
      },
    }),
  };
}

export const atMostOnce = (program: Program): Program => committing('before', program);
export const atLeastOnce = (program: Program): Program => committing('after', program);

export interface Effects {
  readonly applied: number;
  readonly lost: number;
  readonly duplicates: number;
}

/** Each of `crashCount` consumers crashes at a random call. */
export function effectsOf(program: Program, crashCount: number): Effects {
  const random = createRandom(1);
  const lifetimes = Array.from({ length: crashCount }, () => random.below(MAX_LIFETIME));
  const records = numbered(
    Array.from({ length: RECORD_COUNT }, (_, i) => ({ producer: 'p1', key: `user-${i % 100}`, value: `v${i}` })),
  );
  const applied = [...runConsumers(program, 'billing', { records, lifetimes }).values.values()].flat();
  const distinct = new Set(applied).size;
  return { applied: applied.length, lost: RECORD_COUNT - distinct, duplicates: applied.length - distinct };
}

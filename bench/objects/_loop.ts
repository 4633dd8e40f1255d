/** What the subjects of bench/call/loops.ts share. */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { CallSpec } from '../../src/contract.ts';
import { moduleUrl } from '../../src/io/paths.mjs';
import { perThread } from '../../src/library/threads/host.ts';

export const STEPS = moduleUrl(new URL('./_steps.ts', import.meta.url));

let threads = 1;

/** Starts the threads once for all visits of this worker. While idle, they use no CPU. */
export function kept<T>(name: string, start: (threads: number) => T): T {
  return perThread(`bench.${name}.${threads}`, () => start(threads));
}

export const LOOP_FIELDS = {
  kind: 'call',
  family: 'object',
  runsLoops: true,
  progress: 'blocking',
  restrictions: [],
  sources: [],
  layout: {},
  freeRunning: [],
  backends: ['js'],
  sizeWords: () => LINE_WORDS,
  peer: {
    wraps: 'function',
    connect: (params, ends) => ends.map(() => ({ connection: params.threads })),
    attach(_words, connection) {
      threads = connection as number;
    },
  },
} satisfies Partial<CallSpec>;

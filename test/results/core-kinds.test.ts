import { expect, test } from 'vitest';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { coreKindsSentence } from '../../src/results/values/core-kinds.ts';
import { appleSilicon, HYBRID, macOf } from '../machine/mac.ts';
import { recordOf, threadCell } from '../report/thread-cells.ts';

/** @param cpusOf - absent: not pinned. */
function sentenceOf(speedups: Record<number, number>, sysctl = HYBRID, cpusOf?: (rank: number) => number) {
  const { read, topology } = macOf(sysctl);
  const cells = Object.entries(speedups).map(([count, speedup]) => {
    const threads = Number(count);
    const plan = { scenario: 'work', subject: 'per-thread', backend: 'js', value: 1e6 * speedup, noise: 0 } as const;
    const cell = threadCell({ ...plan, threads, params: { threads } });
    const cpus = Array.from({ length: threads }, (_, rank) => cpusOf?.(rank) ?? null);
    return { ...cell, placement: { ...cell.placement, policy: 'none', cpus, pinned: cpusOf !== undefined } };
  });
  const machine = describeMachine(topology, {}, read);
  return coreKindsSentence(recordOf(cells, { x: 'threads', views: ['scaling'] }, { machine } as never));
}

const BENT = { 1: 1, 2: 2, 6: 6, 10: 7.2, 40: 7 };

test('a curve that scales on the performance cores and flattens after them is explained', () => {
  expect(sentenceOf(BENT)).toMatch(
    /^The slower E cores probably bend 1 curve after 6 threads, where the P cores end: in per-thread.*, each further thread adds 30 % as much/,
  );
  expect(sentenceOf({ 1: 1, 6: 6, 10: 5 })).toContain('adds nothing');
});

test('a straight curve, a contended one and one without that point are not', () => {
  expect(sentenceOf({ 1: 1, 6: 6, 10: 9.6 })).toBeNull();
  expect(sentenceOf({ 1: 1, 6: 2, 10: 2 })).toBeNull();
  expect(sentenceOf({ 1: 1, 2: 2, 10: 7.2 })).toBeNull();
});

test('nor is one on equal cores, or one whose pinned threads began on the slower cores', () => {
  expect(sentenceOf(BENT, appleSilicon(['Performance', 10, 5, 12]))).toBeNull();
  expect(sentenceOf(BENT, HYBRID, (rank) => rank % 10)).not.toBeNull();
  expect(sentenceOf(BENT, HYBRID, (rank) => 9 - (rank % 10))).toBeNull();
});

/**
 * Threads that insert items into one queue or stack and remove them: see _moving.ts. `structure-server` is the variant
 * for subjects with a server.
 */
import type { DelegationSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { CAPACITY } from '../../src/delegation/_object.ts';
import { moveUntilStop, STACK, THREADS, takeRest } from './_moving.ts';

export function move(words: Words, control: Words, mine: Words, self: i32): void {
  moveUntilStop(words, control, mine, self, mine[THREADS]); // plain: own words
}

export function moveAndTakeRest(words: Words, control: Words, mine: Words, self: i32): void {
  moveUntilStop(words, control, mine, self, mine[THREADS]); // plain: own words
  takeRest(words, control, mine, self);
}

export default {
  name: 'structure',
  kind: 'delegation',
  title: 'A shared queue or stack',
  question: 'How many items per second do the threads insert and remove together?',
  metric: { name: 'operations', unit: 'ops/s', better: 'higher' },
  operations: 'operations',
  value: 'operations-over-time',
  sliceable: true,
  steadyState: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that insert and remove', word: THREADS },
    stack: { default: 0, what: 'the stack (1) or the queue (0)', word: STACK },
  },
  roles: ({ threads }) => Array.from({ length: threads }, (_, rank) => (rank === 0 ? 'moveAndTakeRest' : 'move')),
  selves: ({ threads }) => [...Array(threads).keys()],
  refuses: ({ runs }, { threads, stack }) => {
    if (runs === 'server') return 'it needs a server: use structure-server instead';
    if (threads < 1) return 'at least one thread must send requests';
    if (threads > CAPACITY) return `at most ${CAPACITY} threads can send requests, one per slot of the queue`;
    return stack === 0 || stack === 1 ? null : 'stack must be 0 or 1';
  },
  sizeWords: (subject, { threads }) => subject.sizeWords(threads),
  init: (subject, words, { threads }) => subject.init(words, threads),
  violations: (askers) => {
    const items = askers.reduce((sum, one) => (sum + one.items) | 0, 0);
    const sum = askers.reduce((total, one) => (total + one.sum) | 0, 0);
    return [
      ...(items !== 0 ? [`${items} more items were inserted than removed`] : []),
      ...(sum !== 0 ? [`the sum of the inserted items is ${sum} larger than that of the removed ones`] : []),
    ];
  },
} satisfies ScenarioSpec<DelegationSpec>;

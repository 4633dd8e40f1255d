/**
 * `structure` with a server: thread 0 serves, the others insert and remove items. `threads` includes the server, so
 * that equal numbers mean equal numbers of CPUs.
 */
import type { DelegationSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { CAPACITY } from '../../src/delegation/_object.ts';
import { moveUntilStop, STACK, THREADS, takeRest } from './_moving.ts';
import { dismiss, serveUntilDismissed } from './_serving.ts';

export function serve(words: Words, control: Words, mine: Words, self: i32): void {
  serveUntilDismissed(words, control, mine);
}

export function move(words: Words, control: Words, mine: Words, self: i32): void {
  moveUntilStop(words, control, mine, self, (mine[THREADS] - 1) | 0); // plain: own words
}

export function moveAndTakeRest(words: Words, control: Words, mine: Words, self: i32): void {
  moveUntilStop(words, control, mine, self, (mine[THREADS] - 1) | 0); // plain: own words
  takeRest(words, control, mine, self);
  dismiss(control);
}

export default {
  name: 'structure-server',
  kind: 'delegation',
  title: 'A shared queue or stack, kept by a server',
  question: 'How many items per second do the threads insert and remove together if one of them only serves?',
  metric: { name: 'operations', unit: 'ops/s', better: 'higher' },
  operations: 'operations',
  value: 'operations-over-time',
  sliceable: true,
  steadyState: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads: one serves, the others insert and remove', word: THREADS },
    stack: { default: 0, what: 'the stack (1) or the queue (0)', word: STACK },
  },
  roles: ({ threads }) => ['serve', 'moveAndTakeRest', ...Array<string>(Math.max(0, threads - 2)).fill('move')],
  selves: ({ threads }) => [0, ...Array(threads - 1).keys()],
  refuses: ({ runs }, { threads, stack }) => {
    if (runs !== 'server') return 'it has no server: use structure instead';
    if (threads < 2) return 'at least two threads are needed: one serves, the others send requests';
    if (threads - 1 > CAPACITY) return `at most ${CAPACITY} threads can send requests, one per slot of the queue`;
    return stack === 0 || stack === 1 ? null : 'stack must be 0 or 1';
  },
  sizeWords: (subject, { threads }) => subject.sizeWords(threads - 1),
  init: (subject, words, { threads }) => subject.init(words, threads - 1),
  violations: ([, ...askers]) => {
    const items = askers.reduce((sum, one) => (sum + one.items) | 0, 0);
    const sum = askers.reduce((total, one) => (total + one.sum) | 0, 0);
    return [
      ...(items !== 0 ? [`${items} more items were inserted than removed`] : []),
      ...(sum !== 0 ? [`the sum of the inserted items is ${sum} larger than that of the removed ones`] : []),
    ];
  },
} satisfies ScenarioSpec<DelegationSpec>;

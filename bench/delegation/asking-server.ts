/**
 * `asking` with a server: thread 0 serves, the others send requests. `threads` includes the server, so that equal
 * numbers mean equal numbers of CPUs.
 */
import type { DelegationSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { NOTHING, WORK } from '../../src/delegation/_object.ts';
import { askUntilStop, calibrateInside, INSIDE_NS, OPERATION, OUTSIDE_NS, prove, THREADS } from './_asking.ts';
import { dismiss, serveUntilDismissed } from './_serving.ts';

export function serve(words: Words, control: Words, mine: Words, self: i32): void {
  calibrateInside(control, mine);
  serveUntilDismissed(words, control, mine);
}

export function ask(words: Words, control: Words, mine: Words, self: i32): void {
  askUntilStop(words, control, mine, self, (mine[THREADS] - 1) | 0); // plain: own words
}

export function askAndProve(words: Words, control: Words, mine: Words, self: i32): void {
  askUntilStop(words, control, mine, self, (mine[THREADS] - 1) | 0); // plain: own words
  prove(words, control, mine, self);
  dismiss(control);
}

export default {
  name: 'asking-server',
  kind: 'delegation',
  title: 'Operations on one object, executed by a server',
  question: 'How many operations per second do the threads complete together if one of them only serves?',
  metric: { name: 'operations', unit: 'ops/s', better: 'higher' },
  operations: 'operations',
  value: 'operations-over-time',
  sliceable: true,
  steadyState: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads: one serves, the others send requests', word: THREADS },
    operation: { default: WORK, what: 'the operation: nothing (1), an addition (2) or work (3)', word: OPERATION },
    insideNs: { default: 0, isWork: true, what: 'nanoseconds of work per operation', word: INSIDE_NS },
    outsideNs: {
      default: 0,
      isWork: true,
      what: 'nanoseconds of other work between operations of a thread',
      word: OUTSIDE_NS,
    },
  },
  roles: ({ threads }) => ['serve', 'askAndProve', ...Array<string>(Math.max(0, threads - 2)).fill('ask')],
  selves: ({ threads }) => [0, ...Array(threads - 1).keys()],
  refuses: ({ runs }, { threads, operation, insideNs, outsideNs }) => {
    if (runs !== 'server') return 'it has no server: use asking instead';
    if (threads < 2) return 'at least two threads are needed: one serves, the others send requests';
    if (operation < NOTHING || operation > WORK) return 'operation must be 1, 2 or 3';
    if (insideNs > 0 && operation !== WORK) return 'insideNs applies only to work, operation 3';
    return [insideNs, outsideNs].every((ns) => ns >= 0 && ns <= 250_000) ? null : 'work must take from 0 to 250 µs';
  },
  sizeWords: (subject, { threads }) => subject.sizeWords(threads - 1),
  init: (subject, words, { threads }) => subject.init(words, threads - 1),
  // A core may overlap the two kinds of work.
  limits: ({ insideNs, outsideNs }) => ({ serialNs: insideNs, workNs: Math.max(insideNs, outsideNs) }),
  violations: ([server, ...askers], { operation }) => {
    const asked = askers.reduce((sum, { items }) => (sum + items) | 0, 0);
    const wrong = askers.reduce((sum, { errors }) => sum + errors, 0);
    const [{ sum: counted }] = askers;
    return [
      ...(wrong > 0 ? [`${wrong} answers belonged to another request`] : []),
      // The check itself is also an operation.
      ...(server.items !== ((asked + 1) | 0)
        ? [`${asked} operations and the final check were requested, but the server executed ${server.items}`]
        : []),
      ...(operation !== NOTHING && counted !== asked
        ? [`${asked} operations were requested, but the object counted ${counted}`]
        : []),
    ];
  },
} satisfies ScenarioSpec<DelegationSpec>;

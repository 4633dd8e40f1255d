/**
 * Threads that request operations on one object: see _asking.ts. `asking-server` is the variant for subjects with a
 * server.
 */
import type { DelegationSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { NOTHING, WORK } from '../../src/delegation/_object.ts';
import { askUntilStop, INSIDE_NS, OPERATION, OUTSIDE_NS, prove, THREADS } from './_asking.ts';

export function ask(words: Words, control: Words, mine: Words, self: i32): void {
  askUntilStop(words, control, mine, self, mine[THREADS]); // plain: own words
}

export function askAndProve(words: Words, control: Words, mine: Words, self: i32): void {
  askUntilStop(words, control, mine, self, mine[THREADS]); // plain: own words
  prove(words, control, mine, self);
}

export default {
  name: 'asking',
  kind: 'delegation',
  title: 'Operations on one object',
  question: 'How many operations per second do the threads complete together?',
  metric: { name: 'operations', unit: 'ops/s', better: 'higher' },
  operations: 'operations',
  value: 'operations-over-time',
  sliceable: true,
  steadyState: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that send requests', word: THREADS },
    operation: { default: WORK, what: 'the operation: nothing (1), an addition (2) or work (3)', word: OPERATION },
    insideNs: { default: 0, isWork: true, what: 'nanoseconds of work per operation', word: INSIDE_NS },
    outsideNs: {
      default: 0,
      isWork: true,
      what: 'nanoseconds of other work between operations of a thread',
      word: OUTSIDE_NS,
    },
  },
  roles: ({ threads }) => Array.from({ length: threads }, (_, rank) => (rank === 0 ? 'askAndProve' : 'ask')),
  selves: ({ threads }) => [...Array(threads).keys()],
  refuses: ({ runs }, { threads, operation, insideNs, outsideNs }) => {
    if (runs === 'server') return 'it needs a server: use asking-server instead';
    if (threads < 1) return 'at least one thread must send requests';
    if (operation < NOTHING || operation > WORK) return 'operation must be 1, 2 or 3';
    if (insideNs > 0 && operation !== WORK) return 'insideNs applies only to work, operation 3';
    return [insideNs, outsideNs].every((ns) => ns >= 0 && ns <= 250_000) ? null : 'work must take from 0 to 250 µs';
  },
  sizeWords: (subject, { threads }) => subject.sizeWords(threads),
  init: (subject, words, { threads }) => subject.init(words, threads),
  // A core may overlap the two kinds of work.
  limits: ({ insideNs, outsideNs }) => ({ serialNs: insideNs, workNs: Math.max(insideNs, outsideNs) }),
  violations: (askers, { operation }) => {
    const asked = askers.reduce((sum, { items }) => (sum + items) | 0, 0);
    const wrong = askers.reduce((sum, { errors }) => sum + errors, 0);
    const [{ sum: counted }] = askers;
    return [
      ...(wrong > 0 ? [`${wrong} answers belonged to another request`] : []),
      ...(operation !== NOTHING && counted !== asked
        ? [`${asked} operations were requested, but the object counted ${counted}`]
        : []),
    ];
  },
} satisfies ScenarioSpec<DelegationSpec>;

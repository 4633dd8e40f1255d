/**
 * Threads wait, and one advances after `gapUs` microseconds: how long until the last waiter notices? With one waiter
 * this is the cost of a wake-up; the cost of waiting appears in the waiter's CPU time.
 */
import { awaitCount } from '#subject';
import type { EventcountSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { COUNT_SO_FAR, GAP_US, learn, signalRounds, WAITERS } from './_rounds.ts';

export function signal(events: Words, control: Words, mine: Words, self: i32): void {
  signalRounds(events, control, mine, self);
}

export function wait(events: Words, control: Words, mine: Words, self: i32): void {
  let count: i32 = mine[COUNT_SO_FAR]; // plain: own words
  let last: i32 = 0;
  // Ends with the round that the signaller marks as the last.
  while (last === 0) {
    count = (count + 1) | 0;
    awaitCount(events, self, count);
    last = learn(control, mine, count);
  }
  mine[COUNT_SO_FAR] = count; // plain: own words
}

export default {
  name: 'wake-up',
  kind: 'eventcount',
  title: 'Wake-up latency, until the last waiter',
  question: 'How soon do waiting threads notice an advance, and how much CPU time does waiting take?',
  metric: { name: 'wake-up', unit: 'ns', better: 'lower' },
  operations: 'wake-ups',
  value: 'median-sample',
  instances: 1,
  params: {
    gapUs: { default: 100, what: 'microseconds between the end of a round and the next advance', word: GAP_US },
    waiters: { default: 1, what: 'waiting threads; the last one to notice an advance is timed', word: WAITERS },
  },
  roles: ({ waiters }) => ['signal', ...Array<string>(waiters).fill('wait')],
  warmupParams: ({ gapUs }) => ({ gapUs: Math.min(gapUs, 20) }),
  studied: ['wait'],
  ends: ({ waiters }) => ['producer', ...Array(waiters).fill('consumer')],
  selves: ({ waiters }) => [0, ...Array(waiters).keys()],
  refuses: ({ waiting }) => (waiting === 'event-loop' ? 'it waits in the event loop' : null),
  sizeWords: (subject, { waiters }) => subject.sizeWords(1 + waiters),
  init: (subject, words, { waiters }) => subject.init?.(words, 1 + waiters),
  violations: ([signaller, ...waiters]) =>
    waiters.flatMap(({ rank, errors, items }) => [
      ...(errors > 0 ? [`thread ${rank} returned ${errors} times at a count other than the one it waited for`] : []),
      ...(items !== signaller.items ? [`${signaller.items} advances were made, but thread ${rank} saw ${items}`] : []),
    ]),
} satisfies ScenarioSpec<EventcountSpec>;

import { caseStage, createRandom, defineExercise, pass } from 'crosscore/exercise';
import { type Clock, chatter, concurrentPairs, eventsOf, judge, ONE_NODE, SEVEN_EVENTS, STRANGERS } from './events.ts';
import { wrongLargeStamp } from './large-stamps.ts';

export default defineExercise<Clock>({
  id: '4.3',
  title: 'Vector clocks',
  task: 'Stamp events so that two stamps show which event can have influenced the other.',
  minutes: 30,
  writes: 'program',
  stages: [
    caseStage({
      ...{ name: 'one node', seeds: 1 },
      property: 'Of two events at one node, the first is before the second.',
      check: (clock) => judge(clock, ONE_NODE),
    }),
    caseStage({
      ...{ name: 'strangers', seeds: 1 },
      property: 'Events of nodes that know nothing of each other are concurrent.',
      check: (clock) => judge(clock, STRANGERS),
    }),
    caseStage({
      ...{ name: 'seven events', seeds: 1 },
      property: 'What a sender did before a message is before what its receiver does after it.',
      check: (clock) =>
        judge(clock, SEVEN_EVENTS) ??
        pass({ 'concurrent pairs': concurrentPairs(eventsOf(SEVEN_EVENTS, clock), clock) }),
    }),
    caseStage({
      ...{ name: 'every pair', sizes: [2, 4, 12], seeds: 60 },
      property: 'compare() is right about every two events of nodes that write to each other.',
      check: (clock, { size, seed, random }) => judge(clock, chatter(2 + (seed % 5), size, random)),
    }),
    caseStage({
      ...{ name: 'large stamps', sizes: [3, 70, 1000], seeds: 1, check: wrongLargeStamp },
      property: 'The clock is still right with many nodes, and after very many events.',
    }),
  ],
  hints: [
    'A stamp says what a node knows: {a:1, b:2} knows the first event of a and the first two of b. Write beside each event of the diagram in the handout what is known there.',
    'An event is known at its own node, so tick adds one to that count. A message brings all that its sender knew, so merge keeps the larger of two counts, for each node. And a is before b if b knows everything that a knows.',
    'tick: { ...own, [self]: own[self] + 1 }. merge: for each node, Math.max(own[node], received[node]). compare: if every count of a is <= that of b, a is before; if every count is >=, it is after; otherwise the two are concurrent.',
  ],
  mistakes: [
    {
      name: 'changes the old stamp',
      replace: [
        ['own: Stamp, self', 'own: Record<string, number>, self'],
        ['return { ...own, [self]: own[self] + 1 }', 'own[self]++; return own'],
      ],
      stage: 'one node',
      says: 'make a new one',
    },
    {
      name: 'counts an event of every node',
      replace: [
        [
          '{ ...own, [self]: own[self] + 1 }',
          'Object.fromEntries(Object.keys(own).map((node) => [node, own[node] + 1]))',
        ],
      ],
      stage: 'strangers',
      says: 'a1: it should count 0 of b, not 1',
    },
    {
      name: 'forgets what the message brings',
      replace: [['Math.max(own[node], received[node])', 'own[node]']],
      stage: 'seven events',
      says: 'b1: it should count 1 of a, not 0',
    },
    {
      name: 'forgets what the receiver knew',
      replace: [['Math.max(own[node], received[node])', 'received[node]']],
      stage: 'seven events',
      says: 'c3: it should count 3 of c, not 1',
    },
    {
      name: 'adds the counts',
      replace: [['Math.max(own[node], received[node])', 'own[node] + received[node]']],
      stage: 'every pair',
      says: 'it should count',
    },
    {
      name: 'is content with one smaller count',
      replace: [['every((node) => a[node] <= b[node])', 'some((node) => a[node] < b[node])']],
      stage: 'strangers',
      says: 'no message leads from one to the other. The stamps are right',
    },
    {
      name: 'wants every count to be smaller',
      replace: [['a[node] <= b[node]', 'a[node] < b[node]']],
      stage: 'strangers',
      says: 'a1 is before a2: both happened at one node. The stamps are right',
    },
    {
      name: 'counts each event twice',
      replace: [['own[self] + 1', 'own[self] + 2']],
      stage: 'one node',
      says: 'it should count 1 of a, not 2',
    },
    {
      name: 'compares three nodes only',
      replace: [['Object.keys(a)', '$&.slice(0, 3)']],
      stage: 'every pair',
      says: 'the mistake is in compare()',
    },
    {
      name: 'merges counts in 32 bits',
      replace: [['Math.max(own[node], received[node])', '$& >>> 0']],
      stage: 'large stamps',
      says: 'after merge() and tick() should count',
    },
    {
      name: 'compares 64 nodes only',
      replace: [['Object.keys(a)', '$&.slice(0, 64)']],
      stage: 'large stamps',
      says: 'With 70 nodes, compare() answered',
    },
    {
      name: 'skips a node whose name is empty',
      replace: [['Math.max(', '!node ? own[node] : $&']],
      stage: 'large stamps',
      says: 'should count',
    },
  ],
  chart: {
    title: 'How large is a stamp?',
    x: { label: 'nodes', values: [2, 4, 8, 16, 32, 64], isLogarithmic: true },
    y: { label: 'numbers in a stamp', isLogarithmic: true },
    law: { text: 'one for each node', at: (nodes) => nodes },
    measure: ({ program: clock }, nodes) =>
      Math.max(...eventsOf(chatter(nodes, 4, createRandom(1)), clock).map(({ stamp }) => Object.keys(stamp).length)),
  },
});

import { caseStage, defineExercise } from 'crosscore/exercise';
import { judgeLaw, judgeOverload, SERVICE_MS, timeAt, wrongDepth, wrongTime } from './checks.ts';
import type { Instruments } from './queue.ts';

const sizes = [1, 2, 3, 5, 8, 9];

export default defineExercise<Instruments>({
  id: '15.2',
  title: 'Little’s law and the hockey stick',
  task: 'Measure how many items are in a queue and how long they stay, and decide how large it may be.',
  minutes: 45,
  writes: 'program',
  stages: [
    caseStage({
      name: 'mean depth',
      property: 'Each depth counts for as long as it lasted.',
      sizes,
      check: wrongDepth,
    }),
    caseStage({
      name: 'mean time',
      property: 'The mean time covers the items that have left.',
      sizes,
      check: wrongTime,
    }),
    caseStage({ name: 'Little’s law', property: 'Both means fit Little’s law within 5 %.', seeds: 1, check: judgeLaw }),
    caseStage({
      ...{ name: 'overload', seeds: 1, check: judgeOverload },
      property: 'However many items arrive, none stays too long, and none is rejected without need.',
    }),
  ],
  parts: [['mean depth'], ['mean time']],
  hints: [
    'A depth that lasted ten times as long counts ten times as much. And when a queue is full, each item that leaves makes room for one.',
    'Before the depth changes, the old one has lasted since gauge.sinceMs: add gauge.depth * (nowMs - gauge.sinceMs). meanDepth also needs the time since the last change. A full queue with n slots passes servedPerS items per second, so Little’s law gives the time in it.',
    'meanDepth: (gauge.depthTimesMs + gauge.depth * (nowMs - gauge.sinceMs)) / nowMs. meanTimeMs: gauge.stayedMs / gauge.left. slotsFor: depth = rate × time, with the rate at which items leave, in whole slots: Math.floor((servedPerS * mostMs) / 1000).',
  ],
  mistakes: [
    {
      name: 'averages over events',
      replace: [
        ['gauge.depth * (nowMs - gauge.sinceMs);\n  gauge.sinceMs', 'gauge.depth;\n  gauge.sinceMs'],
        [
          '(gauge.depthTimesMs + gauge.depth * (nowMs - gauge.sinceMs)) / nowMs',
          'gauge.depthTimesMs / (gauge.arrived + gauge.left)',
        ],
      ],
      stage: 'mean depth',
      says: 'but meanDepth returns 0.5',
    },
    {
      name: 'changes the depth first',
      replace: [
        ['  gauge.depthTimesMs += gauge', '  gauge.depth += by;\n$&'],
        ['  gauge.sinceMs = nowMs;\n  gauge.depth += by;', '  gauge.sinceMs = nowMs;'],
      ],
      stage: 'mean depth',
      says: 'but meanDepth returns',
    },
    {
      name: 'forgets the time since the last change',
      replace: [['(gauge.depthTimesMs + gauge.depth * (nowMs - gauge.sinceMs))', 'gauge.depthTimesMs']],
      stage: 'mean depth',
      says: ', without the last',
    },
    {
      name: 'divides by at least 1 ms',
      replace: [[')) / nowMs', ')) / Math.max(1, nowMs)']],
      stage: 'mean depth',
      says: 'but meanDepth returns',
    },
    {
      name: 'counts those that are still there',
      replace: [['gauge.stayedMs / gauge.left', 'gauge.stayedMs / gauge.arrived']],
      stage: 'mean time',
      says: 'not left yet. Their mean time is',
    },
    {
      name: 'takes the rate of arrivals',
      replace: [['(servedPerS * mostMs)', '(arrivingPerS * mostMs)']],
      stage: 'overload',
      says: 'the last one stays for 1,000 ms, and the limit is 500',
    },
    {
      name: 'is too careful',
      replace: [['(servedPerS * mostMs)', '(0.5 * servedPerS * mostMs)']],
      stage: 'overload',
      says: 'rejects 25, although the last would have left after 500 ms',
    },
    {
      name: 'a queue without end',
      replace: [['Math.floor((servedPerS * mostMs) / 1000)', 'Number.POSITIVE_INFINITY']],
      stage: 'overload',
      says: 'returns Infinity: expected a whole number',
    },
    {
      name: 'changes the gauge when it is read',
      replace: [['(gauge.depthTimesMs + gauge.depth', '(gauge.depthTimesMs += gauge.depth']],
      stage: 'mean depth',
      says: 'reading must not change',
    },
    {
      name: 'takes 0 ms for no time',
      replace: [['  gauge.depthTimesMs += gauge', '  if (gauge.sinceMs) $&']],
      stage: 'mean depth',
      says: 'but meanDepth returns',
    },
    {
      name: 'keeps its first mean time',
      replace: [['gauge.stayedMs / gauge.left', '(gauge.meanMs ??= $&)']],
      stage: 'mean time',
      says: 'reading must not change',
    },
    {
      name: 'rounds the limit down',
      replace: [['(servedPerS * mostMs)', '(servedPerS * Math.floor(mostMs))']],
      stage: 'overload',
      says: 'the queue rejects',
    },
  ],
  chart: {
    title: 'How long does an item stay if the server is busy for a part of the time?',
    x: { label: 'utilisation', values: [0.1, 0.3, 0.5, 0.7, 0.8, 0.9] },
    y: { label: 'ms in the queue' },
    law: {
      text: '1 / (μ - λ)',
      at: (utilisation) => SERVICE_MS / (1 - utilisation),
    },
    measure: ({ program }, utilisation) => timeAt(program, utilisation, true),
    beside: {
      label: 'yours, if arrivals and service are regular',
      measure: ({ program }, utilisation) => timeAt(program, utilisation, false),
    },
  },
});

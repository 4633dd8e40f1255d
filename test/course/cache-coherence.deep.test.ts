/** Exercise 5.2 accepts other designs of a cache, and rejects faults that its listed mistakes do not have. */
import { expect, test } from 'vitest';
import solution from '../../labs/line-state/exercises/5.2-cache-coherence/solution.ts';
import { type Variant, verdictOf } from './variants.ts';

// After variants.ts, whose hooks resolve `crosscore/exercise`.
const { counterTraffic, lockTraffic } = await import('../../labs/line-state/exercises/5.2-cache-coherence/traffic.ts');

const RECALL = "entry.state = recall.type === 'invalidate' ? 'I' : 'S';";
const ANSWER = "if (entry.state === 'M') context.send";

/** All requests wait in one queue. @param asking - how many of the first may ask the directory. */
const inOrder = (asking: number): Variant => ({
  holes: { 'answer a hit': 'context.disk ??= []; context.disk.push(request); advance(context);' },
  replace: [
    ['serve(context, reply.line);', 'advance(context);'],
    [
      'function entryOf(',
      `function advance(context) {
        const isHit = ({ type, line }) => (type === 'load' ? 'MES' : 'ME').includes(entryOf(context, line).state);
        while (context.disk.length > 0 && isHit(context.disk[0])) {
          const request = context.disk.shift();
          const entry = entryOf(context, request.line);
          if (request.type !== 'load') entry.state = 'M';
          perform(context, entry, request);
        }
        for (const request of context.disk.slice(0, ${asking})) {
          const entry = entryOf(context, request.line);
          if (isHit(request) || entry.isPending) continue;
          entry.isPending = true;
          const type = request.type === 'load' ? 'getS' : entry.state === 'S' ? 'upgrade' : 'getM';
          context.send('directory', { type, line: request.line });
        }
      }
      $&`,
    ],
  ],
});

test.each<[string, Variant]>([
  ['a blocking cache', inOrder(1)],
  ['answers in order, with overlapping misses', inOrder(99)],
  [
    'allows four misses at once',
    {
      replace: [
        [
          'entry.isPending = true;',
          'if ([...context.state.values()].filter((one) => one.isPending).length < 4) $& else return;',
        ],
        ['serve(context, reply.line);', '$& for (const line of context.state.keys()) serve(context, line);'],
      ],
    },
  ],
  ['answers the newest request first', { replace: [['.waiting.push(', '.waiting.unshift(']] }],
  [
    'asks for M if any write waits',
    { replace: [["missed[0].type === 'load'", "missed.every(({ type }) => type === 'load')"]] },
  ],
  [
    'asks for S if any load waits',
    { replace: [["missed[0].type === 'load'", "missed.some(({ type }) => type === 'load')"]] },
  ],
  [
    'answers a store without a value',
    { replace: [['value: before', "value: request.type === 'store' ? undefined : before"]] },
  ],
  [
    'forgets invalid lines',
    { replace: [[RECALL, "$& if (entry.state === 'I' && !entry.isPending) context.state.delete(line);"]] },
  ],
  [
    'changes its words in place',
    {
      replace: [
        ['entry.words = reply.words;', 'entry.words = [...reply.words];'],
        ['entry.words = entry.words.with(request.word, ', 'entry.words.splice(request.word, 1, '],
      ],
    },
  ],
  [
    'logs and numbers its messages',
    {
      replace: [
        ["if (from === 'core')", 'context.disk = [...(context.disk ?? []), message]; $&'],
        [': forWrite, line }', ': forWrite, line, msg_id: context.disk.length }'],
      ],
    },
  ],
])('correct: %s', async (_, variant) => {
  expect(await verdictOf('5.2', variant)).toBe('pass');
});

test.each<[string, Variant, RegExp]>([
  [
    'acks but keeps a copy that only loads use',
    {
      replace: [
        [RECALL, "entry.isStale = entry.isPending && recall.type === 'invalidate'; $&"],
        ["entry.state !== 'I' :", "entry.state !== 'I' || entry.isStale :"],
        ['entry.isPending = false;', '$& entry.isStale = false;'],
      ],
    },
    /a writer and another user/,
  ],
  [
    'stays dirty after a downgrade',
    {
      replace: [
        [ANSWER, "if (entry.state === 'M' || entry.wasModified) context.send"],
        [RECALL, "entry.wasModified = entry.state === 'M' && recall.type === 'downgrade'; $&"],
      ],
    },
    /an ack is enough/,
  ],
  [
    'a load makes a line modified',
    { replace: [["isHit && request.type !== 'load'", 'isHit && mayWrite']] },
    /an ack is enough/,
  ],
  [
    'a swap returns the new value',
    { replace: [['value: before', "value: request.type === 'swap' ? request.value : before"]] },
    /latest value/,
  ],
  ['does not store 0', { replace: [["if (request.type !== 'load')\n", 'if (request.value)\n']] }, /latest|lost/],
  [
    'serves one request per reply',
    { replace: [['const isHit = ', 'const isHit = context.sent.length > 0 ? false : ']] },
    /has that line in state/,
  ],
  ['drops waiting requests at a recall', { replace: [[RECALL, '$& entry.waiting = [];']] }, /has not answered/],
  [
    'drops the ninth waiting request',
    {
      replace: [
        ['entryOf(context, request.line).waiting.push', 'if (entryOf(context, request.line).waiting.length < 8) $&'],
      ],
    },
    /has not answered/,
  ],
  [
    'forgets a miss while 15 others are pending',
    {
      replace: [
        [
          'entry.isPending = true;',
          'if ([...context.state.values()].filter((one) => one.isPending).length < 15) $& else return;',
        ],
      ],
    },
    /has not answered/,
  ],
  [
    'delays a recall while it waits for another line',
    {
      replace: [
        [
          ANSWER,
          'if (!entry.isPending && [...context.state.values()].some((one) => one.isPending)) { entry.recall = recall; return; } $&',
        ],
        [
          'serve(context, reply.line);',
          '$& for (const one of context.state.values()) { const { recall } = one; one.recall = null; if (recall) onRecall(context, recall); }',
        ],
      ],
    },
    /Deadlock/,
  ],
  [
    'evicts a line silently',
    {
      replace: [
        [
          'state.set(line, entry);',
          "$& if (state.size > 64) for (const [key, one] of state) if (key !== line && one.state === 'S' && !one.isPending) state.delete(key);",
        ],
      ],
    },
    /has that line in state S/,
  ],
  [
    'prefetches the next line',
    { replace: [['entry.isPending = true;', "$& context.send('directory', { type: 'getS', line: line + 1 });"]] },
    /no load is waiting/,
  ],
  [
    'retries with a timer',
    { replace: [['entry.isPending = true;', "$& context.setTimer('retry', 500);"]] },
    /set a timer/,
  ],
  [
    'names a line by a string',
    { replace: [[': forWrite, line }', ': forWrite, line: String(line) }']] },
    /not a number/,
  ],
])('wrong: %s', async (_, variant, diagnosis) => {
  expect(await verdictOf('5.2', variant)).toMatch(diagnosis);
});

test("the chart agrees with the handout's answers", () => {
  expect(counterTraffic(solution, 8, (core) => [core, 0])).toBe(0.02);
  expect(counterTraffic(solution, 8, () => [0, 0])).toBeCloseTo(4, 1);
  expect(counterTraffic(solution, 8, (core) => [0, core])).toBeCloseTo(4, 1);
  expect(lockTraffic(solution, 8, 'swap')).toBeGreaterThan(2 * lockTraffic(solution, 8, 'load'));
});

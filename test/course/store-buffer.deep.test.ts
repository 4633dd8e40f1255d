/** Exercise 6.2 accepts other designs of a store buffer, and its model of x86-TSO agrees with the litmus lab. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allowedResults } from '../../labs/litmus/exercises/6.2-store-buffer/models.ts';
import solution from '../../labs/litmus/exercises/6.2-store-buffer/solution.ts';
import type { LitmusSpec } from '../../src/contract.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { type Variant, verdictOf } from './variants.ts';

// After variants.ts, whose hooks resolve `crosscore/exercise`.
const { checkDekker, STORE_LINES } = await import('../../labs/litmus/exercises/6.2-store-buffer/dekker.ts');
const { parsed } = await import('../../labs/litmus/exercises/6.2-store-buffer/litmus.ts');

const WRITE = "{ type: 'write', ...stores[0] }";
const PUSH = 'stores.push({ address, value });';
const SHIFT = 'context.state.stores.shift();';
const RESULT = "} else context.send('core', { type: 'done', value: reply.value });";

test.each<[string, Variant]>([
  [
    'always reads, and forwards when the reply comes',
    {
      holes: { 'answer with the value': "context.send('memory', { type: 'read', address });" },
      replace: [
        [
          'value: reply.value',
          'value: (context.state.stores.findLast(({ address }) => address === reply.address) ?? reply).value',
        ],
      ],
    },
  ],
  [
    'numbers its writes',
    {
      replace: [
        [PUSH, 'stores.push({ address, value, msg_id: (context.state.ids = (context.state.ids ?? 0) + 1) });'],
        [SHIFT, 'context.state.stores = context.state.stores.filter(({ msg_id }) => msg_id !== reply.in_reply_to);'],
      ],
    },
  ],
  [
    'drains with swaps',
    {
      replace: [
        [WRITE, "{ type: 'swap', ...stores[0] }"],
        ["reply.type === 'write_ok'", "reply.type === 'swap_ok' && context.state.stores.length > 0"],
      ],
    },
  ],
  [
    'a fence is an exchange on a spare address',
    {
      replace: [
        [
          'context.state.stalled = instruction;',
          "context.state.stalled = { address: 'spare', value: 1, ...instruction, type: 'exchange' };",
        ],
      ],
    },
  ],
  [
    'keeps statistics',
    {
      replace: [
        [
          "if (from === 'memory')",
          'context.disk ??= { steps: 0, peak: 0 }; context.disk.steps++; context.disk.peak = Math.max(context.disk.peak, context.state.stores.length); $&',
        ],
      ],
    },
  ],
  ['lists the fences in another order', { replace: [['[1, 6]', '[6, 1]']] }],
])('correct: %s', async (_, variant) => {
  expect(await verdictOf('6.2', variant)).toBe('pass');
});

test.each<[string, Variant, RegExp]>([
  [
    'removes a store when it is sent',
    {
      replace: [['.findLast((store) => ', '.findLast((store, at) => at > 0 && ']],
    },
    /^forwarding.*forbids/,
  ],
  [
    'an ack removes all equal stores',
    {
      replace: [
        [
          SHIFT,
          'context.state.stores = context.state.stores.filter((one) => one.address !== reply.address || one.value !== reply.value);',
        ],
      ],
    },
    /^buffering.*forbids/,
  ],
  [
    'skips a store that repeats the last one',
    {
      replace: [
        [
          PUSH,
          "if (stores.at(-1)?.address === address && stores.at(-1).value === value) return context.send('core', { type: 'done' }); $&",
        ],
      ],
    },
    /no delivery order/,
  ],
  ['drains the newest store first', { replace: [[SHIFT, '$& context.state.stores.reverse();']] }, /forbids/],
  [
    'forwards only the last store',
    {
      replace: [['.findLast((store) => ', '.slice(-1).findLast((store) => ']],
    },
    /^forwarding.*forbids/,
  ],
  [
    'a load waits if the buffer is long',
    {
      replace: [
        [
          'if (newest) ',
          "if (context.state.stores.length > 4) context.state.stalled = { type: 'load', address }; else $&",
        ],
        ["if (stalled?.type === 'fence')", "if (stalled?.type === 'load') onLoad(context, stalled.address); $&"],
      ],
    },
    /^many stores.*no delivery order/,
  ],
  [
    'a fence waits for one ack',
    {
      replace: [
        [
          SHIFT,
          "$& if (context.state.stalled?.type === 'fence') { context.state.stalled = null; context.send('core', { type: 'done' }); }",
        ],
      ],
    },
    /^fence.*forbids/,
  ],
  [
    'an exchange leaves with the last write',
    {
      replace: [
        [
          `${WRITE});`,
          "$& if (stores.length === 1 && stalled?.type === 'exchange') { context.state.stalled = null; context.send('memory', { ...stalled, type: 'swap' }); }",
        ],
      ],
    },
    /forbids/,
  ],
  [
    'remembers what it has read',
    {
      replace: [
        [RESULT, "$& context.state.read = reply.type === 'read_ok' ? reply : null;"],
        ['store.address === address)', '$& ?? (context.state.read?.address === address && context.state.read)'],
      ],
    },
    /no delivery order/,
  ],
  [
    'answers a store when it is written',
    {
      replace: [
        ["  context.send('core', { type: 'done' });\n  // #end", ''],
        [SHIFT, "$& context.send('core', { type: 'done' });"],
      ],
    },
    /at once/,
  ],
  [
    'reads without end',
    { replace: [[RESULT, "} else context.send('memory', { type: 'read', address: reply.address });"]] },
    /messages per instruction/,
  ],
])('wrong: %s', async (_, variant, diagnosis) => {
  expect(await verdictOf('6.2', variant)).toMatch(diagnosis);
});

test("Dekker's lock is safe exactly with fences after lines 1 and 6", () => {
  for (let set = 0; set < 2 ** STORE_LINES.length; set++) {
    const fences = STORE_LINES.filter((_, at) => set & (1 << at));
    const expected = fences.includes(1) && fences.includes(6) ? 'pass' : 'fail';
    expect(checkDekker(solution, fences, [2, 2]).verdict, String(fences)).toBe(expected);
  }
});

test.each(globSync('bench/shapes/[!_]*.ts', { cwd: PROJECT }))(
  'TSO adds only store-load reordering to %s',
  async (file) => {
    const { program, values, interleaved, reordered, reorders }: LitmusSpec = (await import(join(PROJECT, file)))
      .default;
    const finals = values.flatMap((name) => /^final (\w)/.exec(name)?.[1] ?? []);
    const outcomesOf = (model: 'SC' | 'TSO') =>
      new Set(
        allowedResults(parsed(program), model).map(({ values, memory }) =>
          [...values.flat(), ...finals.map((address) => memory[address])].join(),
        ),
      );
    expect(outcomesOf('SC')).toEqual(new Set(interleaved));
    expect(outcomesOf('TSO')).toEqual(
      new Set([...interleaved, ...(reorders === 'store-load' ? Object.keys(reordered) : [])]),
    );
  },
);

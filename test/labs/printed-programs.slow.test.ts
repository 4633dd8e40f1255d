/** Every program that the ring lab can print for a message delivers that message. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EXAMPLES } from '../../bench/messages/examples.ts';
import { programFor } from '../../labs/ringbuf/own-message/program.ts';
import type { RingSpec } from '../../src/contract.ts';
import { sampleShape } from '../../src/user-modules/message-sample.ts';
import { plannedFor } from '../lab/invented-experiments.ts';
import { runPrinted } from './printed-program.ts';

/** One for each kind of type, and of buffer. */
const MESSAGES = [
  ...Object.values(EXAMPLES).map(({ message }) =>
    String(message).replace('START_MS', '1e12').replace('BUFFER_BYTES', '2 ** 16'),
  ),
  '(i) => i / 2',
  '(i) => BigInt(i)',
  '(i) => new Float32Array(8).fill(i)',
  "(i) => ({ 'the name': 'n' + i, isOdd: i % 2 === 1 })",
  "(i) => ({ 'raw data': [new ArrayBuffer(8)], pixels: new Uint8Array(8).fill(i) })",
  "(i) => 'x'.repeat(i === 1 ? 200_000 : i % 10)",
];
const PARAMS = ['producers=1,2', 'itemsPerSecond=50k,producers=1,2,burstItems=1,100'];

/** Maps each different program to a message that it was printed for. */
const programs = new Map<string, { source: string; producers: number; name: string }>();
const folder = mkdtempSync(join(tmpdir(), 'messages-'));
for (const [at, source] of MESSAGES.entries()) {
  const file = join(folder, `message-${at}.mjs`);
  writeFileSync(file, `export const message = ${source};`);
  const shape = sampleShape(new Function(`return ${source}`)());
  for (const values of PARAMS)
    for (const { subject, params, id } of (await plannedFor(['ringbuf', file, '--param', values])).plan.cells) {
      const program = programFor(subject.spec as RingSpec, shape, params);
      if (!programs.has(program))
        programs.set(program, { source, producers: params.producers, name: `${id} for message ${at}` });
    }
}
rmSync(folder, { recursive: true });

test('the programs cover every way and form', () => {
  const all = [...programs.keys()].join();
  const calls = ['sendAsync', 'sendManyAsync', 'pushAsync', 'pushManyAsync', 'peekAsync', 'flatMap', 'setTimeout'];
  for (const text of [...calls, 'maxDelayMs: 1', 'capacity', 'producers: 2']) expect(all).toContain(text);
  expect([...programs.keys()].filter((program) => /setTimeout/.test(program) && /crosscore/.test(program))).toEqual([]);
});

test.for([...programs].map(([program, rest]) => ({ program, ...rest })))(
  '$name',
  async ({ program, source, producers }) => {
    const create = `const create = ${source};`;
    const { stdout, stderr } = await runPrinted(program, {
      sender: `${create} const sent = [0, 1].map(create);
      if (typeof send === 'function') for (const message of sent) await send(message); else await sendMany(sent);`,
      receiver: `${create} import { isDeepStrictEqual } from 'node:util';
      const missing = Array.from({ length: ${2 * producers} }, (_, i) => create(i % 2));
      function handle(message) {
        const at = missing.findIndex((sent) => isDeepStrictEqual(message.slice?.() ?? message, sent));
        if (at < 0) finish('an unknown message');
        missing.splice(at, 1);
        if (missing.length === 0) finish('all');
      }`,
    });
    expect(stdout, `${program}\n${stderr}`).toBe('all');
  },
);

/** The programs that the ring lab prints for queues are safe in a server. printed-programs.slow runs all that it can print. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EXAMPLES, type ExampleName } from '../../bench/messages/examples.ts';
import { limitsOf, programFor } from '../../labs/ringbuf/own-message/program.ts';
import type { RingSpec } from '../../src/contract.ts';
import { PROJECT, subjectAt } from '../../src/kernel/registry.ts';
import { AT_RATE, WAYS } from '../bench/message-trials.ts';
import { runPrinted } from './printed-program.ts';

const DELAYED = { ...AT_RATE, batchNs: 1e6, maxDelayNs: 1e6 };

async function printedFor(way: keyof typeof WAYS, message: ExampleName) {
  const spec = (await subjectAt(join(PROJECT, WAYS[way]))).spec as RingSpec;
  const { shape } = EXAMPLES[message];
  return { program: programFor(spec, shape, DELAYED), limits: limitsOf(spec, shape, DELAYED).join(' ') };
}

test('a message beyond the stated limit fails in its caller, and the others arrive', async () => {
  const { program, limits } = await printedFor('channel', 'log-records');
  const maxBytes = 1024 * Number(/(\d+) KiB/.exec(limits)![1]);
  const { stdout, stderr } = await runPrinted(program, {
    sender: `await send('x'.repeat(${maxBytes - 64}));
      try { await send('x'.repeat(${maxBytes + 1})); await send('accepted'); } catch (error) { await send(error.name); }`,
    receiver: 'let count = 0; const handle = (message) => ++count === 2 && finish(message);',
  });
  expect(stdout, stderr).toBe('RangeError');
});

test.for([
  ['channel', 'buffers'],
  ['ring', 'buffers'],
] as const)('the sender of a full %s keeps its event loop, and may refill its buffer', async ([way, message]) => {
  const { program } = await printedFor(way, message);
  // The receiver starts only after a timer of the sender has fired.
  const { stdout, stderr } = await runPrinted(program, {
    sender: `import { writeFileSync } from 'node:fs';
      const block = new Uint8Array(65536);
      for (let i = 0; i < 40; i++) send(block.fill(i));
      setTimeout(() => writeFileSync(new URL('./go', import.meta.url), ''), 1);`,
    receiver: `import { existsSync } from 'node:fs';
      while (!existsSync(new URL('./go', import.meta.url))) await new Promise((resolve) => setTimeout(resolve, 5));
      const firsts = []; const handle = (block) => firsts.push(block[0]) === 40 && finish(firsts);`,
  });
  expect(stdout, stderr).toBe([...Array(40).keys()].join());
});

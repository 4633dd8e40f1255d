import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { TIMEOUT_MS } from '../timeout.ts';
import { inProcess } from './in-process.ts';

const SCENARIOS = new URL('./team/stalls.ts', import.meta.url);

test.concurrent.each([
  ['a loop fails if all threads wait at a full channel', 'fullQueue', [{}]],
  ['a loop fails if only a member waits, at a full ring', 'fullQueue', [{ kind: 'ring', first: 1 }]],
  ['a loop whose caller times out fails beside other workers too', 'besideAnotherWorker', []],
  ['an aborted loop ends although its threads wait', 'abortedLoop', []],
  ['a loop waits for a slow receiver outside the team', 'slowReceiver', []],
  ['an async loop waits for its caller to receive', 'slowAsyncCaller', []],
  ['the error of a member ends a wait at a barrier', 'throwerIsAwaited', ['barrier', 1]],
  ['the error of the caller ends a wait at a barrier', 'throwerIsAwaited', ['barrier', 0]],
  ['the error of a member goes before the timeout that it causes', 'throwerIsAwaited', ['latch', 1]],
  ['members wait for a caller that computes', 'slowThread', [0]],
  ['a member waits for another one that computes', 'slowThread', [1]],
])('%s', (_, scenario, args) => inProcess(SCENARIOS, scenario, args));

test.concurrent('a loop warns once, and waits for a receiver that opens the queue late', async () => {
  const runner = fileURLToPath(new URL('./in-process.ts', import.meta.url));
  const running = promisify(execFile)(process.execPath, [runner, SCENARIOS.href, 'lateReceiver'], {
    timeout: TIMEOUT_MS,
  });
  running.child.stderr?.on('data', (text) => text.includes('collect()') && running.child.stdin?.end());
  expect((await running).stderr.match(/^Warning: .*collect\(\)/gm)).toHaveLength(1);
});

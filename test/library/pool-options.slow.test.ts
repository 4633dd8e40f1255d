/** The options that a pool passes to its threads. */
import { SHARE_ENV } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { counter, type PoolOptions, pool } from '../../src/library/index.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url);

/** Returns a function that evaluates an expression on the one thread of a pool. */
function threadWith(options: PoolOptions): (expression: string) => Promise<unknown> {
  const workers = pool({ threads: 1, ...options });
  onTestFinished(() => workers.close());
  const imports = `import { workerData, resourceLimits } from 'node:worker_threads'; import { open } from '${INDEX}';`;
  return (expression) =>
    workers.run(0, `data:text/javascript,${encodeURIComponent(`${imports} export default () => ${expression}`)}`);
}

test('workerData is an empty object by default, so a file that other workers share can read its fields', async () => {
  expect(await threadWith({})('workerData')).toStrictEqual({});
});

test.for([null, 0, { name: 'x' }])('workerData is %j in ES modules and in CommonJS', async (workerData) => {
  const both = "[workerData, process.getBuiltinModule('worker_threads').workerData]";
  expect(await threadWith({ workerData })(both)).toStrictEqual([workerData, workerData]);
});

test('workerData may hold shared objects, also for a thread that starts later', async () => {
  const visits = counter();
  const evaluate = threadWith({ workerData: { visits } });
  await evaluate('open(workerData).visits.add(1)');
  await expect(evaluate('process.exit()')).rejects.toThrow('its thread ended');
  await evaluate('open(workerData).visits.add(1)');
  expect(visits.value).toBe(2);
});

test('env and execArgv are those of the threads', async () => {
  const evaluate = threadWith({ env: { ONLY: 'this' }, execArgv: ['--no-deprecation'] });
  expect(await evaluate('[{ ...process.env }, process.execArgv]')).toEqual([{ ONLY: 'this' }, ['--no-deprecation']]);
  onTestFinished(() => void delete process.env.SET_BY_THREAD);
  await threadWith({ env: SHARE_ENV })("process.env.SET_BY_THREAD = 'yes'");
  expect(process.env.SET_BY_THREAD).toBe('yes');
});

test('a task that exceeds the heap limit fails alone', async () => {
  // Node.js aborts the process if one collection promotes more than the few megabytes that it allows beyond the limit.
  const evaluate = threadWith({ resourceLimits: { maxOldGenerationSizeMb: 48, maxYoungGenerationSizeMb: 2 } });
  const failed = evaluate('{ for (globalThis.kept = {}; ; ) kept = { kept } }');
  const next = evaluate('resourceLimits.maxOldGenerationSizeMb');
  const cause = { code: 'ERR_WORKER_OUT_OF_MEMORY' };
  await expect(failed).rejects.toMatchObject({ code: 'ERR_CROSSCORE_THREAD_ENDED', cause });
  expect(await next).toBe(48);
});

test('a flag that a thread does not support rejects the call', async () => {
  await expect(threadWith({ execArgv: ['--no-such-flag'] })('1')).rejects.toThrow(/^starting a thread failed: .*flag/);
});

test.for<[options: object, message: string]>([
  [{ idleTimeoutMs: -1 }, 'Expected idleTimeoutMs to be a whole number from 0'],
  [{ replaceAfterMs: 0 }, 'Expected replaceAfterMs to be a whole number from 1'],
  [{ env: 'A=1' }, 'Expected env to be an object'],
  [{ execArgv: '--no-warnings' }, 'Expected execArgv to be an array of strings'],
  [{ resourceLimits: 64 }, 'found 64'],
  [{ resourceLimits: null }, 'found Null'],
  [{ resourceLimits: { maxOldSpaceSize: 64 } }, 'found maxOldSpaceSize'],
  [{ resourceLimits: { stackSizeMb: '4' } }, "Expected stackSizeMb to be a number of megabytes, found '4'"],
])('pool(%j) is an error', ([options, message]) => {
  expect(() => pool(options)).toThrow(message);
});

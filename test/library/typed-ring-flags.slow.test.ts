import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { test } from 'vitest';
import { allFieldTypes } from './typed-ring-scenarios.ts';

const SCENARIOS = new URL('./typed-ring-scenarios.ts', import.meta.url).href;

async function run(scenario: string, ...flags: string[]): Promise<void> {
  const args = [
    ...flags,
    '--input-type=module',
    '--eval',
    `await (await import(${JSON.stringify(SCENARIOS)})).${scenario}()`,
  ];
  await promisify(execFile)(process.execPath, args);
}

test('a record keeps fields of all types apart', allFieldTypes);

test('records work where code generation is forbidden', () =>
  run('withoutGeneratedCode', '--disallow-code-generation-from-strings'));

test('a handle is not collected while it has a slot', () => run('droppedHandle', '--expose-gc'));

// V8 then optimizes after a number of calls, however busy the machine is.
test('calls that need not wait allocate nothing', () =>
  run('steadyState', '--no-concurrent-recompilation', '--min-semi-space-size=16'));

/** npm takes flags for its own where `--` is missing before them. */

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { PROJECT } from '../../../src/kernel/registry.ts';
import { npm, printed } from '../../on-this-system.ts';

/** On Windows, vitest adds every variable in capitals too, and a child process would get those. */
const OUTSIDE_NPM = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));

const call = ([program, args]: [string, string[]], env: Readonly<Record<string, string>> = {}) =>
  spawnSync(program, args, { cwd: PROJECT, encoding: 'utf8', env: { ...OUTSIDE_NPM, ...env } });

test.each([
  ['compare A B --reference=C --fail-on regression', 'compare -- A B --fail-on VALUE --reference C'],
  ['lab:ringbuf --quick', 'lab:ringbuf -- --quick'],
])('npm run %s is refused with the right command', (typed, right) => {
  const { status, stdout, stderr } = call(npm('run', '--silent', ...typed.split(' ')));
  expect(stderr).toMatch(/^npm needs -- before --[\w-]+\. Write .*\.\n$/);
  expect(stderr).toContain(printed(`Write npm run ${right}.`));
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
});

test('npm’s own options are no flags of a command, and npx takes none', () => {
  expect(call(npm('run', '--silent', 'topology'), { npm_config_json: 'true' })).toMatchObject({
    status: 0,
    stderr: '',
  });
  const npx = { npm_lifecycle_event: 'npx', npm_config_from: 'core:2' };
  expect(call([process.execPath, ['src/cli/crosscore.mjs', 'topology']], npx)).toMatchObject({ status: 0, stderr: '' });
});

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('without module hooks, as on Node.js 20, check() names the version that it needs', () => {
  const program = `
    delete require('node:module').registerHooks;
    import(process.argv[1]).then(({ check }) => check('mine.js')).catch((error) => console.log(error.message));`;
  const index = new URL('../../../src/check/js/index.ts', import.meta.url);
  const { stdout } = spawnSync(process.execPath, ['-e', program, index.href], { encoding: 'utf8' });
  expect(stdout).toContain('check() needs Node.js 22.15 or newer');
});

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const MODULE = new URL('../../../src/cli/terminal/without-interruption.ts', import.meta.url);

// On Windows, a signal that a process sends cannot be handled.
test.skipIf(process.platform === 'win32')('Ctrl-C ends the process only after the writes', () => {
  const program = `import { writeSync } from 'node:fs';
    import { withoutInterruption } from '${MODULE}';
    await withoutInterruption(() => {
      process.kill(process.pid, 'SIGINT');
      writeSync(1, 'written');
    });
    writeSync(1, ', and went on');`;
  const run = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect(run).toMatchObject({ stdout: 'written', status: 130 });
});

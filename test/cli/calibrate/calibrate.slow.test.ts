/** `npm run calibrate` from the outside: what is stored and said when it ends early or is refused. For the rest see result.test.ts. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { ended, start } from '../lab-process.ts';

const isSecondQuarter = (text: string) => /[1-9]\d % done/.test(text);

test('a calibration that is stopped stores nothing, says so, and ends with 130', async () => {
  const out = temporaryFolder();
  const run = start('calibrate', '--quick', '--pin', 'none', '--out', out);
  const end = ended(run);
  let seen = '';
  run.stderr?.on('data', (text: string) => {
    // Once. The second quarter has begun, so threads are at work. Lines may come in parts.
    const early = isSecondQuarter(seen);
    seen += text;
    if (!early && isSecondQuarter(seen)) process.kill(-run.pid!, 'SIGINT'); // as a terminal does: to the whole group
  });
  const { code, stdout, stderr } = await end;
  expect(stderr).toMatch(/Interrupted: nothing was stored\.\n$/);
  expect(stdout).not.toContain('Noise floor');
  expect(code).toBe(130);
  expect(readdirSync(out)).toEqual([]);
});

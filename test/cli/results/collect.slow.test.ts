import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { ended, start } from '../lab-process.ts';

test('collect writes its files although the reader of its output has gone, as `head` does', async () => {
  const out = temporaryFolder();
  const collect = start('collect', 'reports/gallery/zen5-kvm-2c/locks.json.gz', '--out', out);
  collect.stdout?.destroy();
  expect(await ended(collect)).toMatchObject({ code: 0 });
  expect(readdirSync(out).sort()).toEqual(['collection.csv', 'collection.html']);
});

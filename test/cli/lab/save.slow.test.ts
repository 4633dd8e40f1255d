import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveRun } from '../../../src/cli/lab/save.ts';
import { smallRecord } from '../../faults/fixtures/small-record.ts';
import { sampleRecord } from '../../results/sample.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { mountDisk } from '../mount-disk.ts';

const record = sampleRecord();

const DISKS: readonly [size: string, saved: string[]][] = [
  ['8k', []],
  ['800k', ['result']],
];

test.for(DISKS)(
  'a disk of %s is full: what fits is saved and named, and the error says what does not',
  async ([size, saved], { skip }) => {
    const disk = mountDisk(`size=${size}`);
    if ('reason' in disk) return skip(disk.reason);
    const { error, ...files } = await saveRun(join(disk.folder, 'ringbuf'), record);
    expect(Object.keys(files)).toEqual(saved);
    expect(error?.message).toMatch(/^Cannot write .*: the disk is full; free some space .*\.$/);
    for (const path of Object.values(files)) expect(JSON.parse(readFileSync(path, 'utf8')).runId).toBe(record.runId);
  },
);

test('an index.html that is not ours stays, and a notice names it', async () => {
  const folder = temporaryFolder({ 'index.html': '<h1>My page</h1>' });
  const out = join(folder, 'ringbuf');
  const record = smallRecord();
  mkdirSync(out);
  const { notice, error } = await saveRun(out, record);
  expect({ notice, error }).toEqual({ notice: expect.stringContaining(join(folder, 'index.html')), error: undefined });
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toBe('<h1>My page</h1>');
  writeFileSync(join(folder, 'index.html'), '<p class="kicker">crosscore laboratory</p>'); // as version 0.1.0 writes it
  expect(await saveRun(out, record)).not.toHaveProperty('notice');
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toContain(record.runId);
});

import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { writeReport } from '../../src/report/page/write-report.ts';
import { sampleRecord } from '../results/sample.ts';
import { temporaryFolder } from '../temporary-folder.ts';

vi.mock('../../src/report/page/page.ts', () => ({ renderReport: async () => new Array(-1) }));

test('a RangeError of the renderer is not blamed on a valid file', async () => {
  const folder = temporaryFolder({ 'run.json': JSON.stringify(sampleRecord()) });
  await expect(writeReport(join(folder, 'run.json'))).rejects.toThrow(RangeError);
});

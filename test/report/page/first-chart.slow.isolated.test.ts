import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadImage } from '@napi-rs/canvas';
import { beforeEach, expect, test, vi } from 'vitest';
import { hasPictures } from '../../../src/report/charts/picture.ts';
import { renderReport } from '../../../src/report/page/page.ts';
import { writeReport } from '../../../src/report/page/write-report.ts';
import { recordedRun } from '../../results/recorded-runs.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

vi.mock('../../../src/report/charts/picture.ts', { spy: true });
beforeEach(() => void vi.mocked(hasPictures).mockReset());

const SOURCE = { fileName: 'run.json', sha256: '' };
const record = recordedRun('numa');

async function reported(files: Record<string, string> = {}): Promise<string> {
  const folder = temporaryFolder({ 'run.json': JSON.stringify(record), ...files });
  await writeReport(join(folder, 'run.json'));
  return folder;
}

test('the first chart is saved as a PNG, which the next report replaces', async () => {
  const folder = await reported();
  const png = readFileSync(join(folder, 'run.png'));
  expect([png.toString('latin1', 1, 4), (await loadImage(png)).width]).toEqual(['PNG', 1840]);
  await writeReport(join(folder, 'run.json'), { ...record, machine: { ...record.machine, label: 'my desk' } });
  expect(readFileSync(join(folder, 'run.png')).equals(png)).toBe(false);
});

test("the user's own picture stays, and does not fail the report", async () => {
  expect(readFileSync(join(await reported({ 'run.png': 'mine' }), 'run.png'), 'utf8')).toBe('mine');
});

test('without chartjs-node-canvas there is only the page', async () => {
  vi.mocked(hasPictures).mockReturnValue(false);
  expect(readdirSync(await reported()).sort()).toEqual(['run.html', 'run.json']);
});

test('the caption says that a run was simulated or interrupted', async () => {
  vi.mocked(hasPictures).mockReturnValue(false);
  const { chart } = await renderReport({ ...recordedRun('xeon-4s.locks'), complete: false }, SOURCE);
  expect(chart?.notes.at(-1)).toMatch(
    /^Locks \(simulated\) · .* · interrupted run · Simulated times typically differ /,
  );
});

/** A real run of a lab, end to end: the command, measured trials, the result file and the report. */
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { runLab } from '../lab-process.ts';
import { resultIn, SHORT } from './short-run.ts';

test('--json gives an event a line on stdout and all text on stderr, without escape codes', async () => {
  const out = temporaryFolder();
  const { code, stdout, stderr } = await runLab(...SHORT, '--json', '--seed', '42', '--out', out);
  expect(code, stderr).toBe(0);
  const events = stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
  expect(events[0]).toMatchObject({ type: 'start', lab: 'ringbuf', seed: 42 });
  expect(events.at(-1)?.type).toBe('result');
  const record = resultIn(out);
  const trials = record.cells.reduce((sum, cell) => sum + cell.trials.length, 0);
  expect(events.filter(({ type }) => type === 'trial')).toHaveLength(trials);
  expect(events.at(-1)?.record).toMatchObject({ runId: record.runId, complete: true, config: { seed: 42 } });
  expect(record.command).toContain('--seed 42');
  expect(record.cells.every(({ placement }) => placement.policy === 'none' && !placement.pinned)).toBe(true);
  expect(stderr).toMatch(/\nReport: .*\.html\n$/);
  expect(stdout + stderr).not.toContain('\x1b');
});

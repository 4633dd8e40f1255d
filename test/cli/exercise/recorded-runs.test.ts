import { expect, test } from 'vitest';
import { runOf } from '../../../src/cli/exercise/recorded-runs.ts';
import { UsageError } from '../../../src/cli/terminal/failure.ts';
import { sampleRecord } from '../../results/sample.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

test('a lab that the gallery lacks shows its newest complete run, or asks for one', async () => {
  const file = (runId: string, complete: boolean) => [
    `sharding/${runId.padStart(26, '0')}.json`,
    JSON.stringify({ ...sampleRecord(), runId, complete }),
  ];
  const reports = temporaryFolder(Object.fromEntries([file('1', true), file('2', true), file('3', false)]));
  expect((await runOf('sharding', 'real', reports)).runId).toBe('2');
  await expect(runOf('sharding', 'simulated', reports)).rejects.toThrow(UsageError);
});

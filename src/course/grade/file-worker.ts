/** The isolated process for a file that was named with --file. It reports whole results, and no grades. */
import { exerciseIn } from '../find.ts';
import { judge } from '../judge.ts';
import type { FileReport, FileRequest } from './file-process.ts';

const { folder, path, job } = JSON.parse(process.argv[2]) as FileRequest;
const report = (message: FileReport): unknown => process.send?.(message);
// Without its parent, nothing would end it.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));

try {
  const found = await exerciseIn(folder);
  if (job.kind === 'stages') {
    report({ kind: 'done', value: await judge(found, path, job, (result) => report({ kind: 'stage', result })) });
  } else {
    const { runOnRealThreads } = await import('../run-on-threads.ts');
    report({ kind: 'done', value: await runOnRealThreads(found, path) });
  }
} catch (error) {
  report({ kind: 'error', message: error instanceof Error ? error.message : String(error) });
}

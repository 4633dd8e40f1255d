/** `npm run kernels`: compiles what the labs need, so that they start faster. */
import { basename } from 'node:path';
import { buildKernels } from '../../kernel/build.ts';
import { HELP_ONLY } from '../terminal/arguments.ts';
import { command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Progress } from '../terminal/progress.ts';
import { kernelsOfLabs } from './plan-kernels.ts';

const HELP = 'npm run kernels: compile every kernel that the labs need, so that they start faster.';

await command(HELP, HELP_ONLY, async (args) => {
  const { words } = args;
  if (words.length > 0) throw new UsageError(`Expected nothing after npm run kernels, found '${words[0]}'.`);
  const requests = await kernelsOfLabs();
  const progress = new Progress(process.stderr);
  const kernels = await buildKernels(requests, (built, total) => {
    const { entry, subject = '' } = requests[built - 1];
    progress.step(built, total, `${basename(entry, '.ts')} with ${basename(subject, '.ts')}`);
  });
  progress.end();
  const bytes = kernels.map((kernel) => kernel.length);
  process.stdout.write(`${kernels.length} kernels, ${Math.min(...bytes)} to ${Math.max(...bytes)} bytes.\n`);
  return EXIT.done;
});

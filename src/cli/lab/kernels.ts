/** `npm run kernels`: compiles what the labs need, so that they start faster. */

import { basename } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { buildKernels } from '../../kernel/build.ts';
import type { Arguments } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Progress } from '../terminal/progress.ts';
import { kernelsOfLabs } from './plan-kernels.ts';

export default {
  usage: '',
  flags: {},
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const { words } = args;
  if (words.length > 0) throw new UsageError(`Expected nothing after ${commandLine('kernels')}, found '${words[0]}'.`);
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
}

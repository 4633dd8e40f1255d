/** `npm run report -- FILE.json`: render result files again, each beside itself. */

import { commandLine } from '../../io/command-line.ts';
import { printable } from '../../io/text-width.ts';
import { WriteFailed } from '../../io/write.ts';
import { writeReport } from '../../report/page/write-report.ts';
import { InvalidResult } from '../../results/format/result-file.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';

export default {
  usage: 'FILE.json…',
  flags: {},
  examples: ['reports/ringbuf/*.json'],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const { words } = args;
  if (words.length === 0)
    throw new UsageError(
      `Expected result files, found none: write ${commandLine('report', 'reports/<lab>/<run>.json')}.`,
    );
  let code: number = EXIT.done;
  for (const path of words) {
    try {
      process.stdout.write(`${await writeReport(fromCaller(path))}\n`);
    } catch (error) {
      if (!(error instanceof InvalidResult || error instanceof WriteFailed)) throw error;
      process.stderr.write(`${printable(`${path}: ${error.message}`)}\n`);
      code = EXIT.usage;
    }
  }
  return code;
}

/** `npm run report -- FILE.json`: render result files again, each beside itself. */

import { printable } from '../../io/text-width.ts';
import { WriteFailed } from '../../io/write.ts';
import { writeReport } from '../../report/page/write-report.ts';
import { InvalidResult } from '../../results/format/result-file.ts';
import { HELP_ONLY } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';

const HELP = 'npm run report -- FILE.json …: render result files, each beside itself.';

await command(HELP, HELP_ONLY, async (args) => {
  const { words } = args;
  if (words.length === 0)
    throw new UsageError('Expected result files, found none: write npm run report -- reports/<lab>/<run>.json.');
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
});

/** `npm run sync`: updates the generated files. With `--check`: fails if any of them is stale. */

import { join } from 'node:path';
import type { Arguments, Flags } from '../../src/cli/terminal/arguments.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { updateFile } from '../../src/io/write.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { generateFiles } from './generated.ts';
import { recordReference } from './record-reference.ts';
import { repeatSimulated } from './repeat-simulated.ts';
import { writeScreenshots } from './screenshots.ts';

const FLAGS = {
  check: { type: 'boolean', what: 'write nothing, and fail if a file is stale' },
  record: {
    type: 'string',
    what: 'first record every lab on this idle machine, and make it the reference machine of this name (about 35 minutes)',
  },
  simulate: {
    type: 'boolean',
    what: 'first repeat the simulated runs and suites in reports/gallery (about an hour)',
  },
  picture: { type: 'boolean', what: 'also take the manual’s screenshots anew (needs Chromium and an idle machine)' },
} as const satisfies Flags;

await runTool('sync', 'update the generated files', {
  usage: '[flags]',
  flags: FLAGS,
  run,
});

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0)
    throw new UsageError(
      `Expected flags only, found '${args.words[0]}': write npm run sync, or npm run sync -- --check.`,
    );
  for (const flag of ['record', 'simulate', 'picture'])
    if (args.has('check') && (args.has(flag) || args.text(flag) !== undefined))
      throw new UsageError(`Expected one of --check and --${flag}, found both: drop one.`);
  const machine = args.text('record');
  if (machine !== undefined)
    for (const path of await recordReference(machine)) process.stdout.write(`${path} written\n`);
  if (args.has('simulate')) for (const path of repeatSimulated()) process.stdout.write(`${path} written\n`);
  if (args.has('picture')) for (const path of await writeScreenshots()) process.stdout.write(`${path} written\n`);
  const stale = (await generateFiles()).filter(({ text, found }) => text !== found);
  if (args.has('check') && stale.length > 0) {
    const paths = stale.map(({ path }) => path).join(', ');
    throw new UsageError(`Generated files are stale: ${paths}. Run npm run sync.`);
  }
  for (const { path, text } of stale) {
    updateFile(join(PROJECT, path), text);
    process.stdout.write(`${path} written\n`);
  }
  return EXIT.done;
}

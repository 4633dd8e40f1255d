/** `npm run doctor`: finds what disturbs measurements on this machine. Takes about a second and changes nothing. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../kernel/registry.ts';
import { diagnose } from '../../machine/doctor/diagnosis.ts';
import { lookAtMachine } from '../../machine/doctor/look.ts';
import type { Flags } from '../terminal/arguments.ts';
import { command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { renderDiagnosis } from './doctor-print.ts';

const FLAGS = {
  json: { type: 'boolean', what: 'print findings and counts as JSON' },
  help: { type: 'boolean', what: 'show this help' },
} as const satisfies Flags;

const HELP = 'npm run doctor -- [flags]: find what disturbs measurements on this machine, and how to fix it.';

await command(HELP, FLAGS, async (args) => {
  if (args.words.length > 0)
    throw new UsageError(
      `Expected flags only, found '${args.words[0]}': write npm run doctor, or npm run doctor -- --json.`,
    );
  const output = new Output(false, new AbortController());
  const diagnosis = diagnose(await lookAtMachine(pinnedNode()));
  output.line(
    args.has('json') ? JSON.stringify(diagnosis, null, 2) : renderDiagnosis(diagnosis, output.columns).trimEnd(),
  );
  return EXIT.done;
});

/** The version of Node in package.json, which the project's scripts use. */
function pinnedNode(): string | null {
  const manifest = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  return manifest.devDependencies?.node ?? null;
}

/** What `export` and `trend` share on the command line. */
import { readHistory } from '../../compare/ci/read-history.ts';
import { mixedHardware } from '../../compare/shared/cases/setup-notes.ts';
import type { SidesRead } from '../../compare/shared/runs/read-sides.ts';
import { commandLine } from '../../io/command-line.ts';
import { printable } from '../../io/text-width.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';

export const SAME_MACHINE = {
  type: 'boolean',
  what: 'treat all runs as runs of one machine, such as those of several CI jobs',
} as const;

/** Reads the named paths, and names on stderr what it left out or merged. @throws UsageError, InvalidResult */
export async function historyOf(command: string, args: Arguments): Promise<SidesRead> {
  if (args.words.length === 0)
    throw new UsageError(`No result file or folder was given: see ${commandLine(command, '--help')}.`);
  const read = await readHistory(
    args.words.map((word) => [word, fromCaller(word)] as const),
    args.has('same-machine'),
  );
  for (const line of [...read.problems, ...read.sides.flatMap((side) => mixedHardware(side) ?? [])])
    process.stderr.write(`${printable(line)}\n`);
  return read;
}

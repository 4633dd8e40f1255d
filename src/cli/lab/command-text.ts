import { isAbsolute } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { publicPath } from '../../io/public-text.ts';
import { shellWord } from '../../io/shell-word.ts';
import type { Arguments, Flags } from '../terminal/arguments.ts';
import { toCaller } from '../terminal/caller-folder.ts';

/** They change nothing that is measured, or are added in another form. */
const LEFT_OUT = ['seed', 'runs', 'out', 'json', 'open', 'verbose', 'also'];

/** The command that repeats a run: `name` and `words` with the flags as given, but for where the results went, and with the seed. */
export function commandText(
  name: string,
  flags: Flags,
  args: Arguments,
  seed: number,
  words: readonly string[] = [],
): string {
  return commandLine(
    name,
    [...words, ...givenFlags(flags, args, LEFT_OUT), ...alsoFlag(args), `--seed ${seed}`].join(' '),
  );
}

/** Results are shared, so an absolute path becomes relative to the user's folder, or loses its folders. */
function alsoFlag(args: Arguments): string[] {
  const paths = args.text('also')?.split(',') ?? [];
  const shown = paths.map((path) => (isAbsolute(path.trim()) ? publicPath(toCaller(path.trim())) : path));
  return shown.length === 0 ? [] : [`--also ${shellWord(shown.join(','))}`];
}

/** The flags that were given, for a shell. */
export function givenFlags(flags: Flags, args: Arguments, leftOut: readonly string[], quote = shellWord): string[] {
  return Object.entries(flags).flatMap(([flag, { type }]) => {
    if (leftOut.includes(flag)) return [];
    if (type === 'boolean') return args.has(flag) ? [`--${flag}`] : [];
    const text = args.text(flag);
    return text === undefined ? [] : [`--${flag} ${quote(text)}`];
  });
}

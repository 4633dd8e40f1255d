/** Suggests `--param producers=3` for `--producers 3`. */
import { shellWord } from '../../io/shell-word.ts';
import { discover } from '../../kernel/registry.ts';
import { findLab, labNames } from '../../lab/find.ts';
import { withOwn } from '../../lab/plan/own-registry.ts';
import { knownName, type UnknownFlag } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import { isModuleName } from '../terminal/file-hint.ts';
import { parameterNames } from './workload.ts';

export async function suggestParam({ rest, known }: UnknownFlag): Promise<UsageError | undefined> {
  const [flag, attached] = rest[0].split('=');
  const value = attached || (rest.at(1) ?? 'VALUE');
  // If the lab or file is wrong too, the usual message about the flag stands.
  const names = await namesFor(known.words).catch((): string[] => []);
  const name = names.find((candidate) => normalized(candidate) === normalized(flag));
  if (name === undefined) return undefined;
  const setting = shellWord(`${name}=${value.startsWith('--') ? 'VALUE' : value}`);
  return new UsageError(`Expected a known flag, found '${flag}': did you mean --param ${setting}?`);
}

/** `--inside-ns` means `insideNs`. */
function normalized(name: string): string {
  return name.replaceAll(/[-_]/g, '').toLowerCase();
}

async function namesFor(words: readonly string[]): Promise<string[]> {
  if (words.length === 0) return [];
  if (!isModuleName(words[0])) {
    const lab = await findLab(knownName('lab', words[0], labNames()));
    return parameterNames(lab, withOwn(lab, await discover()));
  }
  // Only a user's file needs this module and its packages.
  const { findRunnable } = await import('../../user-modules/inspect.ts');
  const files = await Promise.all(words.filter(isModuleName).map((word) => findRunnable(fromCaller(word))));
  const scenarios = files.flatMap((file) => ('scenarios' in file ? file.scenarios : []));
  return scenarios.flatMap(({ params }) => Object.keys(params));
}

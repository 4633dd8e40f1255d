import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { UsageError } from './failure.ts';

export function isModuleName(word: string): boolean {
  return /\.[cm]?[jt]sx?$/i.test(word);
}

/** @param expected - `a lab`. @throws UsageError with the commands that take a module, if `typed` names one. */
export function rejectModule(expected: string, typed: string): void {
  if (!isModuleName(typed)) return;
  const file = shellWord(typed);
  throw new UsageError(
    `Expected ${expected}, found the file '${typed}'. To measure a function that it exports, run ${commandLine('lab:function', file)}. For a lock, run ${commandLine('lab:locks', file)}.`,
  );
}

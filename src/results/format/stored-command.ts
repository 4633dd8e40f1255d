/** The `command` of a result file, from which a page derives the commands that repeat parts of the run. */
import { commandLine } from '../../io/command-line.ts';
import { publicArgument } from '../../io/public-text.ts';
import { shellWord } from '../../io/shell-word.ts';
import type { LabResult } from './schema.ts';

/** A word of a shell, with its quotes. */
const WORD = /(?:\\'|'[^']*'|"[^"]*"|\S)+/g;
const QUOTED = /\\(')|'([^']*)'|"([^"]*)"/g;

/** How a checkout and an installed package start a lab. The name is absent for `lab ./file.js`. */
const LAB_START = /^(?:npm run|(?:npx )?crosscore) lab(?:[: ](?<lab>\w[\w-]*))?(?: "?--"?)?(?: |$)/;

/** The values of flags, by name. `null` removes a flag. */
export type FlagChanges = Readonly<Record<string, string | null>>;

/** Returns the run's command for this installation, with other values for some flags, or `null` if it starts no lab. */
export function changedCommand({ command }: Pick<LabResult, 'command'>, changes: FlagChanges): string | null {
  const start = LAB_START.exec(command);
  if (start === null) return null;
  const words = (command.slice(start[0].length).match(WORD) ?? []).map(unquote);
  const flags = Object.keys(changes).map((name) => `--${name}`);
  const kept = words.filter((word, at) => !flags.includes(word) && !flags.includes(words[at - 1]));
  const added = Object.entries(changes).flatMap(([name, value]) => (value === null ? [] : [`--${name}`, value]));
  const lab = start.groups?.lab;
  return commandLine(lab ? `lab:${lab}` : 'lab', [...kept, ...added].map(shellWord).join(' '));
}

/** Returns a command in which each absolute path is reduced to its last name, and no URL has credentials. */
export function publicCommand(command: string): string {
  return command.replaceAll(WORD, (word) => {
    const text = unquote(word);
    const shortened = publicArgument(text);
    return shortened === text ? word : shellWord(shortened);
  });
}

function unquote(word: string): string {
  return word.replaceAll(QUOTED, '$1$2$3');
}

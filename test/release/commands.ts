/** Calls the commands of package.json to find out which arguments they accept. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TIMEOUT_MS } from '../timeout.ts';
import { PROJECT } from './checkout.ts';

export interface Answer {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** The `npm run` names and their command lines. */
export function npmScripts(): Readonly<Record<string, string>> {
  return JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8')).scripts;
}

/**
 * The TypeScript file that a command runs, and its arguments. Empty if it runs another tool, or several commands.
 *
 * @param command - an `npm run` name, which a subcommand may follow: `exercise predict`.
 */
export function callOf(command: string): string[] {
  const [name, ...subcommand] = command.split(' ');
  const words = (npmScripts()[name] ?? '').split(' ');
  if (words[0] !== 'node' || words.includes('&&')) return [];
  if (words[1] === 'src/cli/crosscore.mjs') return ['src/cli/main.ts', ...words.slice(2), ...subcommand];
  return words.slice(-1).filter((file) => file.endsWith('.ts'));
}

/** Makes all calls in one process. `--help` is added to each: the command checks its arguments and does nothing else. */
export function askForHelp(calls: readonly (readonly string[])[]): Answer[] {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--disable-warning=ExperimentalWarning', join(import.meta.dirname, 'help-process.ts')],
    { cwd: PROJECT, encoding: 'utf8', input: JSON.stringify(calls), timeout: TIMEOUT_MS },
  );
  if (stdout === '') throw new Error(`Expected answers from the commands, found none: ${stderr}`);
  return JSON.parse(stdout);
}

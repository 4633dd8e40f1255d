import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { PROJECT } from '../../src/kernel/registry.ts';
import { callOf } from '../release/commands.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import type { Ended } from './lab-process.ts';

/** A command by its `npm run` name, and its arguments. */
export type Call = readonly [command: string, ...args: string[]];

/** Makes all calls in one process, one after another. For commands that answer at once: starting one takes half a second. */
export function callAll(calls: readonly Call[]): Ended[] {
  const { NO_COLOR, FORCE_COLOR, CI, VITEST, ...env } = process.env;
  const files = calls.map(([command, ...args]) => [...callOf(command), ...args]);
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--disable-warning=ExperimentalWarning', join(import.meta.dirname, 'calls-process.ts')],
    { cwd: PROJECT, env, encoding: 'utf8', input: JSON.stringify(files), timeout: TIMEOUT_MS, maxBuffer: 2 ** 26 },
  );
  if (stdout === '') throw new Error(`Expected answers from the commands, found none: ${stderr}`);
  return JSON.parse(stdout);
}

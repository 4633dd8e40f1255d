/** The lab's command in a process of its own, as a user starts it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../src/kernel/registry.ts';

export interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** What `npm run NAME --` runs, as a program and its first arguments. It needs the project's folder as its own. */
export function commandOf(name: string): readonly [program: string, ...args: string[]] {
  const { scripts } = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8'));
  const [program, ...args] = (scripts[name] as string).split(' ');
  if (program !== 'node') throw new Error(`Expected npm run ${name} to start node, found ${program}.`);
  return [process.execPath, ...args];
}

/**
 * Start `npm run NAME -- …` without npm. The process leads a group of its own, so that a signal can be sent to all of it
 * (`process.kill(-pid)`), as a terminal does. No colours are asked for, and none may come: nothing is a terminal.
 */
export function start(name: string, ...args: string[]): ChildProcess {
  const { NO_COLOR, FORCE_COLOR, CI, VITEST, ...env } = process.env;
  const [program, ...first] = commandOf(name);
  return spawn(program, [...first, ...args], {
    cwd: PROJECT,
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

export function startLab(...args: string[]): ChildProcess {
  return start('lab', ...args);
}

/** What the process wrote, when it has ended. */
export async function ended(lab: ChildProcess): Promise<Ended> {
  let stdout = '';
  let stderr = '';
  lab.stdout?.setEncoding('utf8').on('data', (text) => {
    stdout += text;
  });
  lab.stderr?.setEncoding('utf8').on('data', (text) => {
    stderr += text;
  });
  const [code] = await once(lab, 'close');
  return { code: code as number | null, stdout, stderr };
}

export function runLab(...args: string[]): Promise<Ended> {
  return ended(startLab(...args));
}

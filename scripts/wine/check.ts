/** The default job: what a new user does first, and the fast tests. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readResults } from '../../src/results/format/read-result.ts';
import { firstProgram } from '../manual-programs.ts';
import type { Wine } from './wine.ts';

const OUT = 'reports/wine';
const LINUX_RUN = 'reports/gallery/epyc-kvm-2c/latency.json';
const EXERCISE = 'labs/distributed/nodes/exercises/0.1-pass-it-on';
const PROGRAM = 'producer-consumer.mjs';

/** Runs every step, also after a failure, and prints a line for each. @returns the exit code. */
export async function checkAll(wine: Wine, clone: string, signal: AbortSignal): Promise<number> {
  const steps = new Map<string, boolean>();
  const step = async (what: string, ...command: string[]): Promise<void> => {
    console.log(`\n> ${command.join(' ')}`);
    steps.set(what, (await wine.run(command, clone, signal)) === 0);
  };
  const script = (name: string): string[] => ['npm', 'run', '--silent', name, '--'];

  await step('the main lab runs', ...script('lab:ringbuf'), '--out', OUT);
  await step('the suite runs', ...script('suite'), '--label', 'wine', '--out', OUT);
  const [suite] = globSync(`${OUT}/suite/*.json`, { cwd: clone });
  const runs = suite === undefined ? [] : readResults(readFileSync(join(clone, suite))).runs;
  const cells = runs.flatMap((run) => run.cells);
  steps.set(
    'it pins its threads',
    cells.some(({ placement }) => placement.pinned && placement.verified),
  );
  steps.set(
    'it measures core-to-core latency',
    cells.some(({ pairs = [] }) => pairs.length > 0),
  );
  if (suite !== undefined)
    await step('it compares with a Linux run', ...script('compare'), LINUX_RUN, suite, '--out', OUT);

  await step('an exercise starts', ...script('exercise'), '0.1', '--start');
  await step('its solution passes', ...script('exercise'), '0.1', '--file', `${EXERCISE}/solution.ts`);

  // In the clone, `crosscore` names the package itself.
  mkdirSync(join(clone, OUT), { recursive: true });
  writeFileSync(join(clone, OUT, PROGRAM), firstProgram());
  await step("the manual's first program runs", 'node', `${OUT}/${PROGRAM}`);

  await step('profile survives Ctrl-C', 'npx', 'vitest', 'run', 'test/profile/windows');
  await step('the fast tests pass', 'npm', 'test');

  console.log();
  for (const [what, passed] of steps) console.log(`${passed ? 'ok    ' : 'FAILED'} ${what}`);
  return [...steps.values()].every(Boolean) ? 0 : 1;
}

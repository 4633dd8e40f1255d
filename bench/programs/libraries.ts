/** `npm run bench:libraries`: the same small programs with crosscore, other libraries and postMessage. */

import type { Arguments } from '../../src/cli/terminal/arguments.ts';
import { nameList, seedOf } from '../../src/cli/terminal/arguments.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { createRandom } from '../../src/stats/random.ts';
import { interleave, SEED_FLAG } from './interleave.ts';
import { compareLoops, LOOP_TASKS } from './libraries/loops/compare.ts';
import { Runner } from './libraries/runner.ts';
import { SWEEPS } from './libraries/sweeps.ts';
import { sweepTable, taskTable } from './libraries/table.ts';
import { TASKS, type Task } from './libraries/tasks.ts';
import { WrongResult } from './libraries/trial.ts';

const NAMES = [...[...TASKS, ...SWEEPS].map(({ name }) => name), ...Object.keys(LOOP_TASKS)];
const FLAGS = {
  only: { type: 'list', what: `only these tasks: ${NAMES.join(', ')}` },
  seed: SEED_FLAG,
} as const;

const ROUNDS = 9;

await runTool('bench:libraries', 'compare crosscore with other libraries', {
  usage: '[flags]',
  flags: FLAGS,
  run,
});

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0) throw new UsageError(`Expected only flags, found '${args.words[0]}': use --only.`);
  const seed = seedOf(args);
  const names = nameList('only', args.text('only') ?? NAMES.join(), NAMES);
  process.stdout.write(
    `Seed ${seed}. Trimmed means of ${ROUNDS} rounds in random order; ratios of speeds with 95 % confidence intervals.\n` +
      'Above 1x, crosscore is faster than the other program in the same form, or a parallel loop than a plain one.\n',
  );
  try {
    for (const task of TASKS.filter(({ name }) => names.includes(name)))
      process.stdout.write(`\n${taskTable(task, await measure(task, seed))}\n`);
    for (const sweep of SWEEPS.filter(({ name }) => names.includes(name))) {
      const perSecond: Map<string, number[]>[] = [];
      for (const task of sweep.tasks) perSecond.push(await measure(task, seed));
      process.stdout.write(`\n${sweepTable(sweep, perSecond)}\n`);
    }
    for (const name of names.filter((one) => one in LOOP_TASKS))
      process.stdout.write(`\n${await compareLoops(LOOP_TASKS[name], ROUNDS, seed)}\n`);
  } catch (error) {
    if (!(error instanceof WrongResult)) throw error;
    process.stderr.write(`${error.message}\n`);
    return EXIT.incorrect;
  }
  return EXIT.done;
}

/** Items per second, by program and round. */
async function measure(task: Task, seed: number): Promise<Map<string, number[]>> {
  using started = new DisposableStack();
  const names = [...new Set(task.forms.flatMap(({ programs }) => Object.keys(programs)))];
  const runners: Runner[] = [];
  for (const name of names) {
    const runner = started.use(new Runner(task, name));
    await runner.measure(); // calibration and warm-up
    runners.push(runner);
  }
  const perSecond = await interleave(runners, ROUNDS, createRandom(seed), (runner) => runner.measure());
  return new Map(names.map((name, at) => [name, perSecond[at]]));
}

/** Checks the programs of a user's module in worker threads. */
import { availableParallelism } from 'node:os';
import { shellWord } from '../../io/shell-word.ts';
import type { FoundModule } from '../../user-modules/inspect.ts';
import { type Answer, examineAll } from '../examine-all.ts';
import { type ModuleOptions, PROGRAM_TIMEOUT_MS, TIMEOUT_MS } from './module-options.ts';
import type { ModuleProgram } from './module-program.ts';
import { programsOf } from './module-programs.ts';
import type { ModuleJob } from './module-worker.ts';

export interface ModuleTask {
  readonly found: FoundModule;
  readonly index: number;
  readonly program: ModuleProgram;
}

/** The programs whose name contains `wanted`. An exact name selects only that program, or those of that scenario. */
export function moduleTasks(found: FoundModule, wanted = ''): ModuleTask[] {
  const all = programsOf(found).map((program, index) => ({ found, index, program }));
  const exact = all.filter(({ program }) => program.name === wanted || program.row?.shape.name === wanted);
  return exact.length > 0 ? exact : all.filter(({ program }) => program.name.includes(wanted));
}

/** `onAnswer` is called in the order of the tasks. */
export function checkTasks(
  tasks: readonly ModuleTask[],
  options: ModuleOptions,
  signal: AbortSignal,
  onBegin: (index: number) => void,
  onAnswer: (index: number, answer: Answer) => void,
): Promise<void> {
  const jobs = tasks.map(({ found, index }): ModuleJob => ({ found, index, ...options }));
  const worker = new URL('./module-worker.ts', import.meta.url);
  return examineAll(jobs, availableParallelism(), signal, onBegin, onAnswer, worker);
}

/** The arguments of `explore` that repeat a failure. */
export function replayArguments(
  path: string,
  found: FoundModule,
  program: string,
  options: ModuleOptions,
  schedule: string,
): string {
  const flags = [
    ...(options.races === false ? ['--no-races'] : []),
    ...(options.timeouts === false ? ['--no-timeouts'] : []),
    ...(options.timersMs === undefined ? [] : ['--timers', options.timersMs]),
    '--replay',
    schedule,
  ];
  if (!('argv' in found)) return [shellWord(path), '--program', shellWord(program), ...flags].join(' ');
  const argv = found.argv.length > 0 ? ['--', ...found.argv.map((word) => shellWord(word))] : [];
  return [shellWord(path), ...flags, ...argv].join(' ');
}

export function defaultTimeoutMs(found: FoundModule): number {
  return 'argv' in found ? PROGRAM_TIMEOUT_MS : TIMEOUT_MS;
}

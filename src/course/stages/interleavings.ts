/** Stages for code in the kernel dialect. They load the model checker and the stress test only when they run. */
import { isAbsolute } from 'node:path';
import type { Planned } from '../../check/plan.ts';
import type { Program, Region } from '../../check/program.ts';
import { driver } from '../../check/programs/_drivers.ts';
import { PLAIN, type Setting, structure } from '../../check/programs/_settings.ts';
import { programsFor } from '../../check/programs-for.ts';
import type { AnySubject, Words } from '../../contract.ts';
import { sourcePath } from '../../io/paths.mjs';
import type { FoundSubject } from '../../kernel/registry.ts';
import type { Sizes } from '../../kernel/set-up.ts';
import type { Rung } from '../exercise.ts';
import type { EveryOrder } from '../subject-rungs.ts';

/** How the algorithm's shared memory is set up. */
export interface Memory {
  /** Default: as many threads as the program has. */
  readonly sizes?: Sizes;
  /** `start`: the first value of free-running counters. `aboveMin`: tunables are this much above their minimum. */
  readonly setting?: Partial<Pick<Setting, 'start' | 'aboveMin'>>;
  /** Runs after `init`. */
  prepare?(words: Words): void;
}

/**
 * The calls of each thread and what must hold. `driver` is the name of a file in src/check/programs/drivers (default:
 * the algorithm's kind) or an absolute path. `regions` are shared besides `words`.
 */
export interface SmallProgram
  extends Pick<Program, 'threads'>,
    Partial<Omit<Program, 'threads' | 'subject'>>,
    Partial<Omit<Planned, 'program' | 'tier' | 'expects'>>,
    Memory {}

export interface InterleavingStage<S extends AnySubject> extends Omit<EveryOrder<S>, 'programs' | 'untold'> {
  /** Smallest first. Default: the quick programs with which `npm run explore` checks algorithms of this kind. */
  programs?(subject: FoundSubject<S>): readonly (SmallProgram | Planned)[];
  /** Names of thread-local or read-only locations, which traces leave out. */
  readonly hidden?: readonly string[];
}

/** Checks all interleavings of small programs. */
export function interleavingStage<S extends AnySubject>(stage: InterleavingStage<S>): Rung<S> {
  const { name, property, programs, hidden = [] } = stage;
  return {
    name,
    property,
    async try(submission, trial) {
      const { everyOrder } = await import('../subject-rungs.ts');
      const { withWordNames } = await import('../../kernel/word-names.ts');
      const subject = withWordNames({ path: submission.path, spec: submission.program });
      const all = programs?.(subject).map((one) => planned(subject, one)) ?? (await quickPrograms(subject));
      return everyOrder<S>({ ...stage, untold: hidden, programs: () => all }).try(submission, trial);
    },
  };
}

/** Runs the stress test of the algorithm's kind on two to four threads. */
export function realThreadsStage<S extends AnySubject>(property: string): Rung<S> {
  return {
    name: 'real threads',
    property,
    needs: 'real threads',
    try: async (...given) => (await import('../subject-rungs.ts')).onThreads<S>(property).try(...given),
  };
}

/** The algorithm's shared memory after `init`. For calls from one thread, pass its `initial`. */
export function memoryOf(spec: AnySubject, { sizes = { threads: 1 }, setting, prepare }: Memory = {}): Region {
  return structure(spec, { ...PLAIN, ...setting }, sizes, prepare);
}

export function planned({ path, spec }: FoundSubject, one: SmallProgram | Planned): Planned {
  if ('program' in one) return one;
  const { demands = 'exhaustive', spurious, crashes, lockFree, driver: file = spec.kind, threads } = one;
  const program = {
    name: `${threads.map((calls) => calls.length).join(' + ')} calls`,
    privateWords: 1,
    ...one,
    driver: isAbsolute(file) ? sourcePath(file) : driver(file),
    subject: path,
    regions: { words: memoryOf(spec, { ...one, sizes: { threads: threads.length, ...one.sizes } }), ...one.regions },
  };
  const demanded = { ...(spurious && { spurious }), ...(crashes && { crashes }), ...(lockFree && { lockFree }) };
  return { program, tier: 'quick', demands, expects: [], ...demanded };
}

async function quickPrograms(subject: FoundSubject): Promise<Planned[]> {
  const all = await programsFor(subject);
  if (typeof all === 'string') throw new Error(all);
  return all.filter(({ tier }) => tier === 'quick');
}

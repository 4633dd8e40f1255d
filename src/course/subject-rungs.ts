/** Rungs that exercises on subjects share. */
import { readFileSync } from 'node:fs';
import { examine } from '../check/examine.ts';
import { signatureOf } from '../check/explore/compile/inline.ts';
import { Library } from '../check/explore/compile/library.ts';
import type { Failure, Returned } from '../check/explore/exploration.ts';
import type { Planned } from '../check/plan.ts';
import type { Program, Sources } from '../check/program.ts';
import { stress } from '../check/stress/stress.ts';
import type { AnySubject } from '../contract.ts';
import { unlessDebugged } from '../io/debugged.ts';
import type { FoundSubject } from '../kernel/registry.ts';
import { readTopology } from '../machine/topology.ts';
import { type Cause, cutShort } from './counterexample/cut-short.ts';
import { ORIGINS, type Origin } from './counterexample/origin.ts';
import type { Effort, Failed, Rung, Story } from './exercise.ts';
import { inPlainWords } from './failure-words.ts';
import { withEndlessHoles } from './open-holes.ts';
import { shortened, withoutResultsOf } from './short-story.ts';

export interface EveryOrder<S extends AnySubject> extends Pick<Rung, 'name' | 'property'> {
  /** From the smallest to the largest: the first that fails is shown. */
  programs(subject: FoundSubject<S>): readonly Planned[];
  /** Names of words that are constant, or one thread's own: steps on them are not shown. */
  readonly untold: readonly string[];
  /** Why a call cannot have returned this. Needed if the programs have a model. */
  explain?(returned: Returned): string;
  /** Describes any failure in the terms of the exercise. `undefined` leaves it to `explain` and the general wording. */
  diagnose?(failure: Failure, program: Program): string | undefined;
  /** Finds an earlier step that has caused the failure. The trace then ends there, and no other wording is used. */
  causeOf?(failure: Failure, program: Program): Cause | undefined;
}

/** Tries every order in which the threads of small programs can take their steps. */
export function everyOrder<S extends AnySubject>(rung: EveryOrder<S>): Rung<S> {
  const { name, property, programs } = rung;
  return {
    name,
    property,
    try({ path, program: spec }) {
      const planned = programs({ path, spec });
      const sources = sourcesOf(path);
      // A wrong result explains more than a data race, so races come last.
      for (const options of [{ races: false }, {}] as const)
        for (const one of planned) {
          const { exploration, complaint } = examine(one, { ...options, seed: 1, sources });
          if (exploration.failure) return failedWith({ failure: exploration.failure, planned: one }, path, rung);
          if (complaint !== null) return { verdict: 'unknown', sentence: `${one.program.name}: ${complaint}.` };
        }
      return { verdict: 'pass' };
    },
  };
}

/** The learner's file as the model checker reads it: without the annotation that would allow a data race. */
export function sourcesOf(path: string): Sources {
  return new Map([[path, withEndlessHoles(path, readFileSync(path, 'utf8')).source.replaceAll('[racy', '[')]]);
}

/** A counterexample, as the author of the file at `path` sees it. */
export function failedWith(
  { failure: given, planned: asPlanned, isWatched }: Omit<Origin, 'sources'>,
  path: string,
  { untold, explain, diagnose, causeOf }: Pick<EveryOrder<AnySubject>, 'untold' | 'explain' | 'diagnose' | 'causeOf'>,
): Failed {
  const todo = withEndlessHoles(path, readFileSync(path, 'utf8')).todoAt(given);
  if (todo) return todo;
  const sources = sourcesOf(path);
  const { takeSelf, returnNothing } = operationsOf(asPlanned.program, sources);
  const { program, failure: whole } = withoutResultsOf(returnNothing, asPlanned.program, given);
  const planned = { ...asPlanned, program };
  const cause = causeOf?.(whole, program);
  const found = cause ? cutShort({ planned, sources, failure: whole }, cause) : whole;
  const failure = shortened(found, untold, takeSelf);
  const returned = failure.kind === 'not-linearizable' && failure.steps.at(-1)?.returned.at(-1);
  const sentence = cause?.sentence ?? diagnose?.(found, program) ?? (returned && explain?.(returned));
  const failed: Failed = sentence ? { verdict: 'fail', sentence } : inPlainWords(failure, path);
  const story: Story = { kind: 'threads', failure: { ...failure, sentence: failed.sentence } };
  ORIGINS.set(story, { planned, sources, failure: found, isWatched });
  return { ...failed, story };
}

/** The names of the driver's functions whose last number is the parameter `self`, and of those without a result. */
function operationsOf(program: Program, sources: Sources): Record<'takeSelf' | 'returnNothing', string[]> {
  const { driver } = new Library(program, sources);
  const takeSelf: string[] = [];
  const returnNothing: string[] = [];
  for (const [name, node] of driver.functions) {
    const { params, hasResult } = signatureOf(driver, node);
    if (params.findLast(({ isWords }) => !isWords)?.name === 'self') takeSelf.push(name);
    if (!hasResult) returnNothing.push(name);
  }
  return { takeSelf, returnNothing };
}

const SECONDS: Readonly<Record<Effort, number>> = { quick: 0.3, default: 0.5, thorough: 30 };
/** Threads that make no progress for this long wait for each other, also on a busy machine. */
const PATIENCE_MS = 3_000;
const MAY_PASS = 'Real threads interleave differently in each run, so a replay may pass.';

/** Runs the file on several CPUs at once, in rounds with as many threads and such sizes as chance has it. */
export function onThreads<S extends AnySubject>(property: string): Rung<S> {
  return {
    name: 'real threads',
    property,
    async try({ path, program: spec }, { effort, seed }) {
      const cpus = readTopology().cpus.filter(({ allowed }) => allowed);
      if (cpus.length < 2)
        return {
          verdict: 'unknown',
          sentence: 'This check runs threads in parallel, which needs two CPUs. Repeat it on another machine.',
        };
      const { violation, cut } = await stress(
        {
          subjects: [{ path, spec }],
          withLitmus: false,
          seconds: SECONDS[effort],
          seed,
          patienceMs: unlessDebugged(PATIENCE_MS),
          mixtures: ['js'],
          cpus: cpus.map(({ id }) => id),
          mostThreads: 4,
          oneCpu: false,
          roundMs: [5, 20],
        },
        { compiled() {}, round() {}, quiet() {} },
        new AbortController().signal,
      );
      if (violation) return { verdict: 'fail', sentence: `${violation.result.wrong ?? 'A round failed.'} ${MAY_PASS}` };
      return cut ? { verdict: 'unknown', sentence: cut.reason } : { verdict: 'pass' };
    },
  };
}

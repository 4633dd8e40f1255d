/** Tests the original files first, then their mutants: if an original fails, its mutants are meaningless. */

import { readFileSync } from 'node:fs';
import { commandLine } from '../../io/command-line.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import { equivalenceOf } from './equivalents.ts';
import { fromProject } from './identity.ts';
import type { Mutant } from './mutant.ts';
import type { Outcome } from './score.ts';
import type { Target } from './targets.ts';
import { tryAll } from './try-all.ts';
import type { Job, Tried } from './try-mutant.ts';

export interface Run {
  readonly outcomes: readonly Outcome[];
  /** Subjects that fail without a mutation, one sentence each. Their mutants were not tested. */
  readonly unsound: readonly string[];
}

/** This sample of the mutants comes first: the programs that kill it are likely to kill others of the same file. */
const SAMPLE_EVERY = 8;

export interface RunOptions {
  readonly threads: number;
  readonly wants: (mutant: Mutant) => boolean;
  readonly onTried: (done: number, total: number, what: string) => void;
}

export async function runMutants(targets: readonly Target[], { threads, wants, onTried }: RunOptions): Promise<Run> {
  const subjects = [...new Set(targets.flatMap((target) => target.subjects))];
  const asTheyAre = subjects.map(({ path }) => jobOf('original', path, readFileSync(path, 'utf8'), [path], true));
  const chosen = targets.map((target) => ({ ...target, mutants: target.mutants.filter(wants) }));
  const total = asTheyAre.length + chosen.reduce((sum, { mutants }) => sum + mutants.length, 0);
  const report = (done: number, { name }: Job) => onTried(done, total, name);

  const unbroken = await tryAll(asTheyAre, threads, report);
  const sound = new Set(subjects.filter((_, i) => unbroken[i].verdict !== 'killed'));
  const unsound = subjects.flatMap((subject, i) => complaint(subject, unbroken[i]));

  const work = chosen.flatMap(({ mutants, subjects: under }) => {
    const paths = under.filter((subject) => sound.has(subject)).map(({ path }) => path);
    return paths.length === 0
      ? []
      : mutants.map((mutant) => {
          const survives = equivalenceOf(mutant) !== null;
          return { mutant, job: jobOf(mutant.operator, mutant.path, mutant.text, paths, survives) };
        });
  });
  const jobs = work.map(({ job }) => job);
  const sample = jobs.filter((_, i) => i % SAMPLE_EVERY === 0);
  const ofSample = await tryAll(sample, threads, (done, job) => report(asTheyAre.length + done, job));
  const killers = killersOf(sample, ofSample);
  const others = jobs
    .filter((_, i) => i % SAMPLE_EVERY !== 0)
    .map((job) => (job.survives ? job : { ...job, likely: killers.get(job.path) ?? [] }));
  const ofOthers = await tryAll(others, threads, (done, job) => report(asTheyAre.length + sample.length + done, job));
  const tried = (i: number): Tried =>
    i % SAMPLE_EVERY === 0 ? ofSample[i / SAMPLE_EVERY] : ofOthers[i - Math.ceil(i / SAMPLE_EVERY)];
  return { outcomes: work.map(({ mutant }, i) => ({ mutant, tried: tried(i) })), unsound };
}

/** By file, the programs that killed its mutants, most kills first. */
function killersOf(jobs: readonly Job[], tried: readonly Tried[]): ReadonlyMap<string, readonly string[]> {
  const kills = new Map<string, Map<string, number>>();
  for (const [i, { path }] of jobs.entries()) {
    const one = tried[i];
    if (one.verdict !== 'killed' || one.program === '') continue;
    const programs = kills.get(path) ?? new Map<string, number>();
    kills.set(path, programs.set(one.program, (programs.get(one.program) ?? 0) + 1));
  }
  return new Map(
    [...kills].map(([path, programs]) => [path, [...programs].sort(([, a], [, b]) => b - a).map(([name]) => name)]),
  );
}

function jobOf(what: string, path: string, text: string, subjects: readonly string[], survives: boolean): Job {
  return { name: `${fromProject(path)} ${what}`, path, text, subjects, survives, likely: [] };
}

function complaint({ path, spec }: FoundSubject, tried: Tried): string[] {
  if (tried.verdict !== 'killed') return [];
  const where = tried.program && ` with ${tried.program}`;
  const next = `${commandLine('explore', spec.name)} shows how.`;
  return [`${fromProject(path)}: expected the original to pass, found ${tried.by}${where}: ${next}`];
}

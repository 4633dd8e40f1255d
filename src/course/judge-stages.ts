/** Judges one file and reports each step. The command runs this in a worker thread, and the course's page in a Web Worker. */
import { type Begun, type Climb, climb, type RungResult } from './climb.ts';
import type { Failed, Rung, Submission, Trial } from './exercise.ts';
import { outcomeWithoutFrame } from './fault-in.ts';
import type { FoundExercise } from './find.ts';
import type { JudgeRequest } from './judge.ts';
import { judgeFile } from './judge-file.ts';
import type { JudgeReport } from './judgement.ts';
import { lawCurves } from './law-curves.ts';
import { load } from './load.ts';
import { captureConsole, startRecording } from './printed.ts';
import { fillTable } from './tables.ts';
import { withPrinted } from './with-printed.ts';

type Report = (message: JudgeReport) => void;

/** Replaces the thread's `console`, so a thread calls it only once. */
export async function judgeStages(
  found: FoundExercise,
  { path, isGrading, isVerdictOnly, ...options }: Omit<JudgeRequest, 'folder' | 'stages'>,
  report: Report,
): Promise<void> {
  const { exercise, solution } = found;
  const consoleUsage = captureConsole();
  const whileLoading = startRecording();

  let latest = null as Begun | null;
  let last = null as RungResult | null;
  let begunAt = 0;
  const durations = new WeakMap<Trial, number>();
  const endTrial = (): unknown => latest && durations.set(latest.trial, performance.now() - begunAt);
  const onTrial = ({ name: rung, property }: Rung, trial: Trial): void => {
    endTrial();
    begunAt = performance.now();
    if (latest === null) whileLoading.stop(false);
    latest = { rung, property, trials: 1, trial };
    report({ kind: 'trial', begun: latest });
  };
  const onRung = (result: RungResult): void => {
    endTrial();
    last = result;
    report({ kind: 'rung', result, trialMs: durations.get(result.trial) ?? 0 });
  };

  /** Puzzles may be solved in any order, so each earns its point. */
  const ladders = isGrading && exercise.puzzles ? exercise.rungs.map((rung) => [rung]) : [exercise.rungs];
  /** Rungs that count something. */
  const counting: string[] = [];
  let hasPassed = false;
  let failed = null as (Failed & Pick<Rung, 'property'>) | null;
  try {
    for (const rungs of ladders)
      for await (const result of judgeFile({ ...found, exercise: { ...exercise, rungs } }, path, {
        ...options,
        onTrial,
      })) {
        const { rung, outcome } = result;
        hasPassed = outcome.verdict === 'pass';
        if (outcome.verdict === 'fail') failed = { ...outcome, property: result.property };
        if (outcome.verdict === 'pass' && Object.keys(outcome.costs ?? {}).length > 0) counting.push(rung);
        onRung(result);
      }
  } catch (error) {
    // No line of the file took part. Errors of the system and of Node.js have a string as their code.
    if (latest === null || typeof (error as NodeJS.ErrnoException).code === 'string') throw error;
    const { rung, trial } = latest;
    const [reference, own] = [await load(found, solution), await load(found, path)];
    // If the solution throws in this trial too, the error is ours.
    if (!found.withheld) await exercise.rungs.find(({ name }) => name === rung)?.try(reference, trial);
    const has = ({ program }: Submission, name: string): boolean => typeof Object(program)[name] === 'function';
    const lacks = (name: string): boolean => has(reference, name) && !has(own, name);
    onRung({ ...latest, outcome: outcomeWithoutFrame(path, error as Error, lacks) });
    hasPassed = false;
  }
  report({ kind: 'decided', hasPrinted: consoleUsage.wasUsed });

  if (consoleUsage.wasUsed && last && last.outcome.verdict !== 'pass' && !last.isOverBudget && !isGrading) {
    const rung = exercise.rungs.find(({ name }) => name === last?.rung) as Rung;
    const outcome =
      last.trials === 0
        ? { ...last.outcome, printed: whileLoading.stop(false) }
        : await withPrinted(last.outcome, rung, await load(found, path), last.trial);
    report({ kind: 'printed', result: { ...last, outcome } });
  }

  if (failed?.story?.kind === 'threads' && !isGrading) {
    const { playableOf } = await import('./counterexample/playable.ts');
    const playable = playableOf(exercise, failed.story, failed.sentence, failed.property);
    if (playable) report({ kind: 'playable', playable });
  }

  if (hasPassed && !isGrading && !isVerdictOnly) await measure(found, path, counting, options, report);
}

/** After a pass: the solution's costs at the stages that are `counting`, the chart and the tables. */
async function measure(
  found: FoundExercise,
  path: string,
  counting: readonly string[],
  options: Climb,
  report: Report,
): Promise<void> {
  const { exercise, solution, withheld } = found;
  const reference = withheld ? null : await load(found, solution);
  if (reference) {
    const rungs = exercise.rungs.filter(({ name }) => counting.includes(name));
    for await (const result of climb({ ...exercise, rungs }, reference, options)) report({ kind: 'reference', result });
  }
  if (options.effort === 'quick') return;
  const own = await load(found, path);
  // A program that passes may still break off in a larger situation.
  const curves = exercise.chart && (await lawCurves(exercise.chart, own, reference).catch(() => null));
  if (curves) report({ kind: 'curves', curves });
  for (const unfilled of exercise.tables ?? []) {
    const table = await fillTable(unfilled, own).catch(() => null);
    if (table) report({ kind: 'table', table });
  }
}

/** Plans and measures the labs of a suite, one after another. A lab that fails costs only its own result. */

import { dirname } from 'node:path';
import { concluded } from '../../lab/conclude/concluded.ts';
import type { CompileProgress } from '../../lab/measure/compile-plan.ts';
import { type MeasureOptions, measureLab, type PlannedLab, planLab } from '../../lab/measure/measure.ts';
import type { RunProgress } from '../../lab/measure/run.ts';
import { MIN_VISITS } from '../../lab/plan/budget.ts';
import { durationS, measureSlowdown } from '../../lab/plan/duration.ts';
import { shareable } from '../../report/page/shareable.ts';
import { labsAtOneDistance, withAllTrials } from '../../results/values/trials-at-distance.ts';
import { calibratedFloor } from '../lab/calibrated-floor.ts';
import { runProgress } from '../lab/run-progress.ts';
import type { Output } from '../terminal/output.ts';
import type { Progress } from '../terminal/progress.ts';
import type { SuiteRequest } from './request.ts';
import type { SuiteFile } from './suite-file.ts';

/** By default, a lab adds no blocks beyond these. The rest of its budget is for its fewest blocks and for repeats. */
const USUAL_MS = 15_000;
const MAX_BLOCKS = 24;

export interface PreparedLab extends PlannedLab {
  /** How long it is expected to take. */
  readonly seconds: number;
}

/**
 * Compiles all kernels first, so that the announced duration holds on a first run too.
 *
 * @throws the first lab's error if no lab can be measured, such as for a `--pin` that the machine lacks.
 */
export async function prepareLabs(
  { labs, hasBudget }: SuiteRequest,
  file: SuiteFile,
  { progress }: Output,
): Promise<PreparedLab[]> {
  const prepared: PreparedLab[] = [];
  const errors: unknown[] = [];
  const shown = unlessLogged(progress);
  for (const { lab, request } of labs)
    try {
      const planned = hasBudget ? planLab(lab, request) : shortened(planLab(lab, request));
      const { plan, settings } = planned;
      await request.host.prepare(plan, shown);
      const simulatedMs = (await request.host.estimate?.(plan, settings, shown))?.values();
      const seconds =
        simulatedMs?.reduce((sum, ms) => sum + ms / 1000, 0) ?? durationS(plan, settings, await measureSlowdown());
      prepared.push({ ...planned, seconds });
    } catch (error) {
      errors.push(error);
      file.skip(lab.name, whyMissing(error as Error));
    } finally {
      progress.end();
    }
  if (prepared.length === 0) throw errors[0];
  return prepared;
}

/** The suite's log has one line for preparing all labs. */
function unlessLogged(progress: Progress): CompileProgress {
  return progress.isRedrawn ? progress : { step() {}, end() {} };
}

/** The suite's log has one line for each lab, and none for the progress within it. */
function labProgress(output: Output): RunProgress {
  const progress = runProgress(output);
  return output.progress.isRedrawn ? progress : { ...progress, visit() {} };
}

function shortened(planned: PlannedLab): PlannedLab {
  const { settings } = planned;
  if (!settings.timed) return planned;
  const timed = {
    // Visits are not cut short, because an oversubscribed case can still speed up in its third trial.
    minBlocks: Math.max(
      settings.timed.minBlocks,
      Math.min(settings.blocks, MIN_VISITS * (settings.blocksPerVisit ?? 1)),
    ),
    ms: Math.min(settings.timed.ms, USUAL_MS),
    maxBlocks: Math.min(settings.timed.maxBlocks, MAX_BLOCKS),
  };
  return { ...planned, settings: { ...settings, blocks: Math.min(settings.blocks, MAX_BLOCKS), timed } };
}

/** Makes a lab report the elapsed share of the whole suite. */
function withinSuite(progress: RunProgress, at: number, labs: number): RunProgress {
  return {
    ...progress,
    visit: (done, cell, what, share) => progress.visit(done, cell, what, (at + share) / labs),
  };
}

/** @param series - for a run of a series, which takes turns with the others. */
export async function measureLabs(
  labs: readonly PlannedLab[],
  file: SuiteFile,
  output: Output,
  signal: AbortSignal,
  series?: Pick<MeasureOptions, 'seriesId' | 'progress'>,
): Promise<void> {
  for (const [at, planned] of labs.entries()) {
    if (signal.aborted) break;
    const { lab, machine, plan, settings, request } = planned;
    output.line(`Lab ${at + 1} of ${labs.length}: ${lab.title}`);
    output.event('lab', { lab: lab.name, cells: plan.cells.length, blocks: settings.blocks });
    // Why a calibration is not used is the same for all labs.
    const floorOutput = at === 0 ? output : { line() {}, columns: output.columns };
    try {
      const record = await measureLab(planned, {
        compiling: unlessLogged(output.progress),
        signal,
        noiseFloor: calibratedFloor(
          floorOutput,
          machine,
          { ...settings, pin: request.choice.pin },
          dirname(dirname(file.path)),
        ),
        onMeasured: (trials) => file.add(trials),
        ...series,
        progress: series ? withinSuite(series.progress, at, labs.length) : labProgress(output),
      });
      file.add(record);
      output.event('result', { record: shareable(record) });
    } catch (error) {
      file.skip(lab.name, whyMissing(error as Error));
    } finally {
      output.progress.end();
    }
  }
  // Only now is it known which distance between the CPUs the labs have in common.
  for (const record of labsAtOneDistance(file.content.runs)) {
    const planned = labs.find(({ lab }) => lab.name === record.lab.name);
    const hasFailed = file.content.notMeasured.some(({ lab }) => lab === record.lab.name);
    if (!record.distance || !planned || hasFailed) continue;
    const subjects = planned.request.registry.subjects.map(({ spec }) => spec);
    file.add(withAllTrials(concluded(planned.lab, record, subjects)));
  }
}

function whyMissing({ name, message }: Error): Parameters<SuiteFile['skip']>[1] {
  return name === 'NothingToMeasure' ? { reason: message, lacks: true } : { reason: message, failed: true };
}

import { warmThreadPool } from '../../machine/threads/warm-thread-pool.ts';
import type { Cell } from '../../results/format/schema.ts';
import { type CompileProgress, compilePlan } from '../measure/compile-plan.ts';
import { recordCells } from '../measure/record.ts';
import { type RunProgress, runPlan } from '../measure/run.ts';
import type { CalibrationPlan } from './plan.ts';

/** The cells as one process measures them. */
export async function measureCalibration(
  { calibration: { plan, settings }, seed }: { readonly calibration: CalibrationPlan; readonly seed: number },
  compiling: CompileProgress,
  progress: RunProgress,
  signal: AbortSignal,
): Promise<readonly Cell[]> {
  const kernels = await compilePlan(plan, compiling);
  await warmThreadPool();
  return recordCells(plan, await runPlan(plan, kernels, settings, seed, progress, signal)).cells;
}

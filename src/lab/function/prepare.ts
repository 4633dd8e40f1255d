/** From the user's module to a lab that can be run like any other. */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { reason } from '../../io/reason.ts';
import { maxParkedWorkers } from '../../machine/threads/worker-memory.ts';
import { FEWEST_BLOCKS } from '../../results/caveats/doubts.ts';
import type { RunRequest } from '../measure/measure.ts';
import { planRun } from '../plan/plan.ts';
import { BUDGET_S } from '../plan/settings.ts';
import { stagesOf } from '../plan/stages.ts';
import { scalingCounts } from '../plan/thread-counts.ts';
import type { LabSpec } from '../spec.ts';
import { exampleOf } from './causes.ts';
import { startProbed } from './function-process.ts';
import { functionHost } from './host.ts';
import { FUNCTION_LAB, functionLab, type Sweeps } from './lab.ts';
import { chunkSizes, passLimitMs, type Schedule, scheduleOf, variantOf } from './plan.ts';
import type { Method, Mismatch } from './protocol.ts';
import { registryOf } from './registry.ts';

export interface UserFunction {
  readonly path: string;
  /** How a module in `cwd` imports it. */
  readonly specifier: string;
  readonly cwd: string;
  readonly exportName: string | null;
  readonly timeoutS: number;
}

export interface PreparedLab extends Pick<RunRequest, 'registry' | 'host'> {
  readonly lab: LabSpec;
  /** Ends the function's process. */
  close(): Promise<void>;
}

/** Threads beyond the CPUs do not compute faster, so the curve ends there. */
const CURVE: LabSpec = {
  ...FUNCTION_LAB,
  title: '',
  threads: (cpus, range) => scalingCounts(1, [1])(cpus, range).filter((count) => count <= Math.max(1, cpus)),
  sections: [],
};

/** @throws FunctionFailed if the function cannot be measured. */
export async function prepareLab(
  { path, specifier, cwd, exportName, timeoutS }: UserFunction,
  { choice, host, budgetS }: Pick<RunRequest, 'choice' | 'host' | 'budgetS'>,
  start: typeof startProbed = startProbed,
): Promise<PreparedLab> {
  const startMs = performance.now();
  const { effort } = choice;
  const { threads, cpus } = stagesOf(CURVE, host.topology, { ...choice, budgetS }).main.context;
  const most = threads.findLast((count) => count <= cpus) ?? threads[0];
  const budgetMs = 1000 * Math.min(budgetS ?? BUDGET_S[effort], MAX_BUDGET_S);
  const options = { url: pathToFileURL(path).href, exportName, threads: Math.max(...threads), budgetMs };
  const { child, probe } = await start(cwd, { ...options, passMs: passLimitMs(budgetMs) }, timeoutS);

  const hasPiscina = isInstalled('piscina');
  const methods: Method[] = ['loop', 'pool', 'copy'];
  if (hasPiscina) methods.push('piscina');
  const { overlap } = probe;
  const overload = overlap?.error && overlap.copies > 1 ? overlap : null;
  if (probe.isAsync && !overload) methods.push('promise-all');
  const mismatches = new Map<string, Mismatch>();
  const context = { probe, specifier, tsx: child.tsx, mismatches, neededS: 0 };
  const registry = registryOf(probe, methods);
  const allowance = {
    effort,
    budgetMs,
    isBudgeted: budgetS !== null,
    spentMs: performance.now() - startMs,
    maxWorkers: maxParkedWorkers(),
  };
  const scheduled = (sweeps: Sweeps): Schedule & { sweeps: Sweeps } => {
    const { cells } = planRun(functionLab(context, sweeps), registry, host.topology, choice);
    return { sweeps, ...scheduleOf(cells.map(variantOf), probe, cpus, allowance) };
  };
  // Confidence intervals come first: the chunk sizes give way to them, and then the smaller thread counts.
  const full = { threads, chunks: chunkSizes(probe, most, effort, budgetMs), chunkThreads: most, singleShotBlocks: 1 };
  const plans = [full, { ...full, chunks: [] }, { ...full, chunks: [], threads: choice.threads ?? [most] }].map(
    scheduled,
  );
  const { sweeps, settings, neededS, singleShotBlocks } =
    plans.find((one) => one.settings.blocks >= FEWEST_BLOCKS) ?? plans[2];

  const needsBudget = 'they need a larger --budget';
  const thrown = overload?.error ? [reason`the function threw: ${overload.error}`] : [];
  const notMeasured = [
    !hasPiscina && { what: 'Piscina', reason: 'it is not installed. Run npm install piscina' },
    overload !== null && {
      what: 'Promise.all',
      reason: `with ${overload.copies * probe.measuredItems} calls at once, ${thrown[0].text}`,
    },
    sweeps.chunks.length < full.chunks.length && { what: 'Chunk sizes', reason: needsBudget },
    sweeps.threads.length < threads.length && { what: 'Smaller thread counts', reason: needsBudget },
  ].filter((one) => one !== false);
  return {
    lab: {
      ...functionLab({ ...context, neededS }, { ...sweeps, singleShotBlocks }),
      notMeasured,
      privateTexts: () => [...thrown, ...mismatches.values().map(exampleOf)],
    },
    registry,
    host: functionHost(host, { child, probe, timeoutS, mismatches }, settings),
    close: () => child.close(),
  };
}

/** For a thorough run, which has no limit of its own. */
const MAX_BUDGET_S = 86_400;

function isInstalled(name: string): boolean {
  try {
    createRequire(import.meta.url).resolve(name);
    return true;
  } catch {
    return false;
  }
}

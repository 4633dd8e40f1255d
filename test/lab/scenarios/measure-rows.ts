import { labFor } from '../../../src/cli/lab/own-module.ts';
import { FLAGS, readRunRequest } from '../../../src/cli/lab/request.ts';
import { readArguments } from '../../../src/cli/terminal/arguments.ts';
import { type PlannedLab, planLab } from '../../../src/lab/measure/measure.ts';
import { runPlan } from '../../../src/lab/measure/run.ts';

export async function planRows(...words: string[]) {
  const args = readArguments([...words, '--quick'], FLAGS);
  const { lab } = await labFor(args);
  return planLab(lab, await readRunRequest(lab, args));
}

/** Measures one block, and returns the cases by row. */
export async function measureRows(...words: string[]) {
  return measurePlanned(await planRows(...words));
}

export async function measurePlanned({ plan, settings }: PlannedLab) {
  const brief = { ...settings, blocks: 1, mostWarmupTrials: 6 };
  const runs = await runPlan(plan, new Map(), brief, 1, { visit() {}, trial() {} }, new AbortController().signal);
  return Object.fromEntries(runs.map((run) => [run.cell.subject.spec.name, run]));
}

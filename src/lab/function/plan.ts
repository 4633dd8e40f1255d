/** What fits into the budget, given how long the function takes. */
import { FEWEST_BLOCKS } from '../../results/caveats/doubts.ts';
import type { PlannedCell } from '../plan/plan.ts';
import { SETTINGS, type Settings } from '../plan/settings.ts';
import type { Effort } from '../spec.ts';
import { hasThreads, isCold, type Method, type Probe, THREAD_WARMUP_MS, type Variant } from './protocol.ts';
import type { FunctionScenario } from './registry.ts';

/** The share of the budget that one pass of the loop may take, and the limit for a run without a budget. */
const PASS_SHARE = 1 / 250;
const MAX_PASS_MS = 2000;

/** Rough costs on the gallery's Xeon: a message with its reply, and the CPU time of starting a thread. */
const MESSAGE_MS = 0.02;
const THREAD_START_MS = 100;

/** The report, and the start of the command. */
const AROUND_MS = 1500;

/** The next run may estimate its passes to be slower. */
const MARGIN = 1.25;

/** A longer pass warms the code up by itself. */
const MAX_WARMED_PASS_MS = 20;
const WARMUP = { warmupTrialMs: 10, fewestWarmupTrials: 3, mostWarmupTrials: 6 };
const NO_WARMUP = { mostWarmupTrials: 0 };

const MAX_BLOCKS = 12;
const MAX_BUDGETED_BLOCKS = 96;

const CHUNK_STEP: Readonly<Record<Effort, number>> = { quick: 16, default: 8, thorough: 4 };
const MAX_CHUNK_SIZES: Readonly<Record<Effort, number>> = { quick: 3, default: 5, thorough: 10 };

export function passLimitMs(budgetMs: number): number {
  return Math.min(MAX_PASS_MS, PASS_SHARE * budgetMs);
}

/** The smallest sizes that give every thread a chunk, but none whose messages alone would take much longer than a pass may. */
export function chunkSizes({ measuredItems }: Probe, threads: number, effort: Effort, budgetMs: number): number[] {
  const sizes: number[] = [];
  for (let chunk = 1; chunk * threads <= measuredItems; chunk *= CHUNK_STEP[effort])
    if ((measuredItems / chunk) * MESSAGE_MS <= passLimitMs(budgetMs)) sizes.push(chunk);
  return sizes.slice(0, MAX_CHUNK_SIZES[effort]);
}

export function variantOf({
  subject,
  scenario,
  params,
}: Pick<PlannedCell, 'subject' | 'scenario' | 'params'>): Variant {
  const { quantity } = scenario.spec as FunctionScenario;
  return { method: subject.spec.name as Method, threads: params.threads, chunk: params.chunk, quantity };
}

/** The expected time of one pass. */
export function passMsOf({ method, threads, chunk, quantity }: Variant, probe: Probe, cpus: number): number {
  if (method === 'copy') return probe.copyMs;
  if (method === 'promise-all' && probe.overlap && !quantity) return probe.overlap.passMs;
  if (!hasThreads(method)) return probe.passMs;
  const messages = chunk === 0 ? threads : probe.measuredItems / chunk;
  return probe.passMs / Math.min(threads, cpus, probe.measuredItems) + probe.copyMs + messages * MESSAGE_MS;
}

export function startUpMs(threads: number, probe: Probe, cpus: number): number {
  return Math.ceil(threads / cpus) * (THREAD_START_MS + probe.loadMs);
}

/** The expected time of a case in `settings.blocks`. Of the cases that share threads, the one with automatic chunks starts them. */
export function caseMs(variant: Variant, probe: Probe, settings: Settings, cpus: number): number {
  const { blocks, trialsPerVisit, trialMs, warmupTrialMs, fewestWarmupTrials = 0, keepsThreads } = settings;
  const { method, threads, chunk, quantity } = variant;
  const passMs = Math.max(passMsOf(variant, probe, cpus), 1e-3);
  const loadMs = startUpMs(threads, probe, cpus);
  if (quantity === 'start-up') return blocks * trialsPerVisit * (THREAD_START_MS + loadMs);
  if (isCold(variant, probe)) return blocks * trialsPerVisit * (loadMs + passMs);
  const lasting = (ms: number): number => Math.ceil(ms / passMs) * passMs;
  const visitMs = quantity
    ? trialsPerVisit * passMs
    : fewestWarmupTrials * lasting(warmupTrialMs) + trialsPerVisit * lasting(trialMs);
  const starts = keepsThreads ? Number(chunk === 0 && !quantity) : blocks;
  return blocks * visitMs + (hasThreads(method) ? starts * (Math.max(loadMs, THREAD_WARMUP_MS) + passMs) : 0);
}

export interface Schedule {
  readonly settings: Settings;
  readonly singleShotBlocks: number;
  /** The budget that is enough for confidence intervals. */
  readonly neededS: number;
}

export interface Allowance {
  readonly effort: Effort;
  readonly budgetMs: number;
  /** Whether `--budget` was given, which allows more blocks. */
  readonly isBudgeted: boolean;
  /** What the probe took. */
  readonly spentMs: number;
  /** How many threads the machine's memory holds. */
  readonly maxWorkers: number;
}

/** The share of the budget for start-up and stalls. */
const SINGLE_SHOT_SHARE = 0.25;

/** As many blocks as fit, and at least one. Start-up and stalls get more than one only if the other cases keep their intervals. */
export function scheduleOf(variants: readonly Variant[], probe: Probe, cpus: number, allowance: Allowance): Schedule {
  const { effort, budgetMs, isBudgeted, spentMs, maxWorkers } = allowance;
  const pools = variants.filter(({ method, chunk, quantity }) => hasThreads(method) && chunk === 0 && !quantity);
  const base = {
    ...SETTINGS[effort],
    ...(probe.passMs > MAX_WARMED_PASS_MS || probe.cache ? NO_WARMUP : WARMUP),
    ...(pools.reduce((sum, { threads }) => sum + threads, 0) <= maxWorkers && { keepsThreads: true as const }),
  };
  const runMs = (blocks: number, shots: number): number =>
    variants.reduce(
      (sum, one) => sum + caseMs(one, probe, { ...base, blocks: one.quantity ? shots : blocks }, cpus),
      0,
    );
  const maxBlocks = isBudgeted ? MAX_BUDGETED_BLOCKS : MAX_BLOCKS;
  const leftMs = Math.max(0, budgetMs - spentMs - AROUND_MS);
  let blocks = maxBlocks;
  let shots = FEWEST_BLOCKS;
  const shotsMs = (): number => runMs(0, shots) - runMs(0, 0);
  while (shots > 1 && (shotsMs() > SINGLE_SHOT_SHARE * budgetMs || runMs(FEWEST_BLOCKS, shots) > leftMs)) shots--;
  while (blocks > 1 && runMs(blocks, shots) > leftMs) blocks--;
  const timed = { ms: Math.ceil(leftMs), minBlocks: Math.min(blocks, FEWEST_BLOCKS), maxBlocks };
  return {
    settings: { ...base, blocks, timed },
    singleShotBlocks: shots,
    neededS: Math.ceil((MARGIN * (spentMs + AROUND_MS + runMs(FEWEST_BLOCKS, 1))) / 1000),
  };
}

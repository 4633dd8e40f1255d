/** The bounds of a case's warm-up. */
import type { Backend } from '../../contract.ts';
import { type Settings, sleptMs, type Timed } from './settings.ts';

/**
 * V8 compiles a function by its calls, not by its time, and only the second compilation knows how a loop ends. So the warm-up
 * is many short trials: after 3 of 15 ms spsc-batched still took 8.6 ns per item in JavaScript, after 10 of 5 ms 6.2.
 * WebAssembly has no types to learn: it is compiled once, by the work it has done, and used from the next call on.
 */
const FEWEST_WARMUP_TRIALS: Readonly<Record<Backend, number>> = { js: 22, wasm: 4 };
/** A library, ours or another, is many more functions than an algorithm. */
const PEER_WARMUP_FACTOR = 1.5;

/** WebAssembly's pilot, as a share of JavaScript's. */
const WASM_PILOT_SHARE = 0.25;
/** Each thread compiles its own code, so the warm-up grows with the threads per CPU, up to this factor. */
const MAX_CROWDING = 4;

export interface WarmupPlan {
  readonly trialMs: number;
  readonly minTrials: number;
  /** What `minTrials` usual trials take. */
  readonly minMs: number;
  readonly pilotMs: number;
  readonly maxMs: number;
}

export function warmupPlan(
  settings: Settings,
  { backend, subject, scenario, placement }: Omit<Timed[number], 'threads'>,
): WarmupPlan {
  const factor = scenario?.spec?.warmupFactor ?? 1;
  const fewest = Math.ceil(factor * FEWEST_WARMUP_TRIALS[backend] * (subject?.spec.peer ? PEER_WARMUP_FACTOR : 1));
  const { warmupTrialMs, mostWarmupTrials, pilotMs = 0, fewestWarmupTrials = fewest } = settings;
  const crowding = placement?.oversubscribed ? placement.cpus.length / new Set(placement.cpus).size : 1;
  const trialMs = warmupTrialMs * Math.min(MAX_CROWDING, crowding);
  return {
    trialMs,
    minTrials: fewestWarmupTrials,
    minMs: fewestWarmupTrials * sleptMs(settings, trialMs),
    pilotMs: pilotMs * Math.min(1, factor) * (backend === 'wasm' ? WASM_PILOT_SHARE : 1),
    maxMs: warmupTrialMs * mostWarmupTrials,
  };
}

/**
 * Did the machine move during the run? Figures that no subject touches, taken on the main thread before and after: dependent
 * integer arithmetic (the clock), and an atomic add on a line that no other thread uses, in each backend. Each trial also has a round trip.
 */
import { Bench } from 'tinybench';
import { Arena } from '../../arena.ts';
import { pause } from '../../atomics/pause.ts';
import { instantiate } from '../../kernel/instantiate.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { median } from '../../stats/median.ts';
import type { Plan } from '../plan/plan.ts';
import { ATOMIC_LOOP } from './compile-plan.ts';
import type { CellRun } from './run.ts';

/** V8 optimizes a control on another thread, which can take longer than a few runs. */
const MIN_DURATION_MS = 40;
const MIN_REPEATS = 7;
const STEPS = 200_000;
const PAUSE_CALIBRATIONS = 5;

/** @param kernels - from `compilePlan`. */
export function takeControls(kernels: ReadonlyMap<string, WebAssembly.Module>): LabResult['controls'] {
  const controls = [
    { name: 'alu', value: fastest(alu), unit: 'ns' },
    { name: 'uncontended-atomic-add', value: fastest(atomicAdd), unit: 'ns' },
  ];
  const atomicLoop = kernels.get(ATOMIC_LOOP);
  if (atomicLoop) controls.push({ name: 'wasm-atomic-add', value: timeWasmAdd(atomicLoop), unit: 'ns' });
  return controls;
}

/** JavaScript's atomic add is a call, which can cost several times as much as the instruction. */
function timeWasmAdd(kernel: WebAssembly.Module): number {
  const arena = new Arena([1]);
  const words = arena.words(arena.offsets[0], 1);
  const { add } = instantiate(kernel, arena.memory);
  return fastest(function wasmAdd() {
    add(words, STEPS);
  });
}

/** Times a pause in JavaScript, and in the first of the run's kernels that pauses. */
export function timePauses(kernels: Iterable<WebAssembly.Module>): NonNullable<LabResult['pauseNs']> {
  const js = fastest(pauses);
  const { memory } = new Arena([1]);
  for (const kernel of kernels) {
    const { calibratePause } = instantiate(kernel, memory);
    if (calibratePause === undefined) continue;
    const timesNs = Array.from({ length: PAUSE_CALIBRATIONS }, () => calibratePause()).filter(
      (ns) => typeof ns === 'number',
    );
    return { js, ...(timesNs.length > 0 && { wasm: Number(median(timesNs).toPrecision(3)) }) };
  }
  return { js };
}

/** The median of what the trials have as `controlNs`, with the CPUs that it was measured on. */
export function typicalRoundTrip({ control }: Plan, runs: readonly CellRun[]): LabResult['controls'] {
  const ns = runs.flatMap(({ trials }) => trials.flatMap(({ controlNs }) => controlNs ?? []));
  return control && ns.length > 0
    ? [{ name: 'round trip between two CPUs', value: median(ns), unit: 'ns', cpus: [...control.cpus] }]
    : [];
}

/** The fastest of several short runs: interruptions only ever add, and so does cold code, which therefore needs no warm-up. */
function fastest(steps: (words: Int32Array) => void): number {
  const words = new Int32Array(new SharedArrayBuffer(256));
  const bench = new Bench({ time: MIN_DURATION_MS, iterations: MIN_REPEATS, warmup: false, throws: true });
  // Without `async`, tinybench calls the function once more, untimed, to see whether it returns a promise.
  const [{ result }] = bench.add(steps.name, () => steps(words), { async: false }).runSync();
  if (result.state !== 'completed') throw new Error(`The control ${steps.name} was not measured: ${result.state}.`);
  const stepNs = (result.latency.min * 1e6) / STEPS;
  return Math.round(stepNs * 1000) / 1000;
}

function alu(words: Int32Array): void {
  let x = words[32] | 1;
  for (let i = 0; i < STEPS; i++) x = (Math.imul(x, 1664525) + 1013904223) | 0;
  words[32] = x;
}

function pauses(): void {
  for (let i = 0; i < STEPS; i++) pause();
}

function atomicAdd(words: Int32Array): void {
  for (let i = 0; i < STEPS; i++) Atomics.add(words, 32, 1); // [relaxed] no other thread has this buffer
}

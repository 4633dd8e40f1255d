/** How long a run on real hardware will take. Loading and warming up code depend on this machine's speed. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { median } from '../../stats/median.ts';
import { Schedule } from '../measure/schedule.ts';
import { costsOf } from './costs.ts';
import type { Plan } from './plan.ts';
import type { Settings } from './settings.ts';

/** What `startTwoWorkersMs` takes on the machine for which the costs in costs.ts hold. */
const REFERENCE_MS = 20;
const PILOTS = 5;

/** Starting the command, and analysing and reporting its cases. */
const START_MS = 1000;
const REPORT_MS_PER_CASE = 15;

/** In seconds. @param slowdown - from `measureSlowdown`. */
export function durationS({ cells, cpus }: Pick<Plan, 'cells' | 'cpus'>, settings: Settings, slowdown: number): number {
  const costs = cells.map((cell) => costsOf(settings, cell, cpus, { slowdown }));
  const aroundMs = slowdown * (START_MS + REPORT_MS_PER_CASE * cells.length);
  return (aroundMs + new Schedule(settings, costs, false).totalMs()) / 1000;
}

let measured: Promise<number> | undefined;

/** How many times as long as on the gallery's Xeon workers take to start. Measured once, in about 0.1 s. */
export function measureSlowdown(): Promise<number> {
  measured ??= (async () => {
    const times: number[] = [];
    for (let pilot = 0; pilot < PILOTS; pilot++) times.push(await startTwoWorkersMs());
    return median(times) / REFERENCE_MS;
  })().catch(() => 1); // the run reports why workers do not start
  return measured;
}

async function startTwoWorkersMs(): Promise<number> {
  const startMs = performance.now();
  await Promise.all([0, 1].map(() => once(new Worker('', { eval: true, execArgv: [], env: {} }), 'exit')));
  return performance.now() - startMs;
}

/**
 * How long the host will take to simulate a plan. A trial takes from milliseconds to seconds, depending on the case and
 * the host, so a short pilot of every case is timed. The pilots have their own seed and do not affect the results.
 */
import type { CompileProgress } from '../lab/measure/compile-plan.ts';
import { measured } from '../lab/measure/measured.ts';
import type { CpuPair } from '../lab/measure/tour.ts';
import type { PlannedCell } from '../lab/plan/plan.ts';
import { likelyVisits, type Settings, STOP_MS, stopsOf } from '../lab/plan/settings.ts';
import { createRandom } from '../stats/random.ts';
import { SimulatedCell } from './cell.ts';
import type { SimulatedMachine } from './machine.ts';
import { programOf } from './program.ts';
import { MOST_EVENTS, type TrialProgress } from './simulation.ts';

/** The first pilot of a case lets V8 optimize its code, and shows roughly how expensive it is. */
const FIRST_PILOT_MS = 20;
/** The second one runs for this share of a trial, within a limit for all cases together. */
const SECOND_PILOT_SHARE = 0.15;
const MAX_SECOND_PILOTS_MS = 2000;
/** A pilot whose threads took this long to stop, as those with a fixed job do, is not repeated. */
const MAX_REPEATED_MS = 150;

interface Pilot {
  /** Host time of the pilot. */
  readonly spentMs: number;
  /** Host time of a whole trial. */
  readonly trialMs: number;
  /** The case fails or exceeds the event limit, so a run visits it only once. */
  readonly fails: boolean;
}

/**
 * Host milliseconds of all visits of each case.
 *
 * @param now - the host's clock, in milliseconds.
 */
export async function estimateCells(
  cells: readonly PlannedCell[],
  machine: SimulatedMachine,
  settings: Settings,
  progress: CompileProgress,
  now: () => number = threadCpuMs,
): Promise<Map<PlannedCell, number>> {
  const run = async (cell: PlannedCell, limitMs: number, step: number): Promise<Pilot> => {
    progress.step(step, 2 * cells.length, 'estimating the duration');
    return pilot(cell, machine, settings, limitMs, now);
  };
  const pilots: Pilot[] = [];
  for (const [i, cell] of cells.entries()) pilots.push(await run(cell, FIRST_PILOT_MS, i));
  const share = Math.min(SECOND_PILOT_SHARE, MAX_SECOND_PILOTS_MS / pilots.reduce((sum, one) => sum + one.trialMs, 0));
  for (const [i, { spentMs, trialMs }] of pilots.entries())
    if (spentMs < Math.max(MAX_REPEATED_MS, share * trialMs))
      pilots[i] = await run(cells[i], Math.max(2 * FIRST_PILOT_MS, share * trialMs), cells.length + i);
  progress.end();
  return new Map(
    pilots.map(({ trialMs, fails }, i) => [
      cells[i],
      trialMs * (fails ? 1 : likelyVisits(settings, cells[i]) * settings.trialsPerVisit),
    ]),
  );
}

async function pilot(
  cell: PlannedCell,
  machine: SimulatedMachine,
  settings: Settings,
  limitMs: number,
  now: () => number,
): Promise<Pilot> {
  let startMs = now();
  try {
    const cpus = cell.tour?.[0] ?? cell.placement.cpus;
    const setup = { ...cell, cpus, kernel: null };
    programOf(setup); // compiled once for the whole run, so not part of a trial
    startMs = now();
    const open = new SimulatedCell(setup, machine, 1);
    const { leftMs, fails } = cell.tour
      ? await someStops(open, cell.tour, stopsOf(settings, cell.tour.length), limitMs, now)
      : await shortTrial(open, settings.trialMs, limitMs, now);
    const spentMs = now() - startMs;
    return { spentMs, trialMs: spentMs + leftMs, fails };
  } catch {
    // The run meets the same error, and reports it for this case alone.
    const spentMs = now() - startMs;
    return { spentMs, trialMs: spentMs, fails: true };
  }
}

/** What a whole trial takes beyond the pilot. */
interface Rest {
  readonly leftMs: number;
  readonly fails: boolean;
}

/** Stops a trial after `limitMs` of host time, and extrapolates from the second half of that time. */
async function shortTrial(open: SimulatedCell, trialMs: number, limitMs: number, now: () => number): Promise<Rest> {
  const startMs = now();
  const marks: (TrialProgress & { readonly ms: number })[] = [];
  const threads = await open.trial(trialMs, (progress) => {
    const ms = now() - startMs;
    if (marks.length < 2 && ms >= (marks.length === 0 ? 0 : marks[0].ms) + limitMs / 2) marks.push({ ...progress, ms });
    return marks.length === 2;
  });
  if (marks.length < 2) return { leftMs: 0, fails: false };
  const [half, last] = marks;
  const eventsPerNs = (last.events - half.events) / Math.max(1, last.ns - half.ns);
  const msPerEvent = (last.ms - half.ms) / (last.events - half.events);
  // Threads finish their job before they stop, which may cover the rest of the trial.
  const stoppingEvents = Math.max(0, measured(threads, 0, 0).durationNs - last.ns) * eventsPerNs;
  const left = Math.max(0, last.eventsLeft(eventsPerNs) - stoppingEvents);
  const coldMs = Math.max(0, half.ms - half.events * msPerEvent);
  return { leftMs: Math.min(left, MOST_EVENTS) * msPerEvent - coldMs, fails: left > MOST_EVENTS };
}

/** Visits random pairs for `limitMs` of host time. */
async function someStops(
  open: SimulatedCell,
  tour: readonly CpuPair[],
  stops: number,
  limitMs: number,
  now: () => number,
): Promise<Rest> {
  const random = createRandom(1);
  const startMs = now();
  let done = 0;
  for (; done < stops && (done === 0 || now() - startMs < limitMs); done++)
    await open.move(tour[Math.floor(random.next() * tour.length)], STOP_MS);
  return { leftMs: ((stops - done) * (now() - startMs)) / done, fails: false };
}

/** Unlike wall time, it has no pauses that would be extrapolated. */
function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

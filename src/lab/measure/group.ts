import type { LabTable } from '../../results/values/overview-table.ts';
import type { Random } from '../../stats/random.ts';
import type { Group } from '../plan/groups.ts';
import type { Plan, PlannedCell } from '../plan/plan.ts';
import { slicesOf } from '../plan/settings.ts';
import { isAdapter } from '../subject-predicates.ts';
import type { Attempt } from './attempt.ts';
import { isControlled, SliceControls } from './blocks-by-distance.ts';
import type { Jitter } from './jitter.ts';
import { type MeasuredTrial, sumOfSlices } from './measured.ts';
import { watchOpenFiles } from './open-files.ts';
import type { Attempts } from './repeats.ts';
import type { RoundTrip } from './round-trip.ts';
import { isMeasurable, type Visit, type VisitContext } from './visit.ts';
import { speedsUp } from './warm-up.ts';

export interface RunProgress {
  /** Called before each block, while no thread of the run works; the run goes on when it resolves, with the number of runs in its series. */
  block?(): Promise<number>;
  /** Called before a group of cases is opened, with its first case, what it measures, and the elapsed share of the run's time. */
  visit(done: number, cell: PlannedCell, what: string, share: number): void;
  trial(cell: PlannedCell, trial: MeasuredTrial): void;
  /** Gets the lab's first table once each of its cases has a trial, and later versions between blocks. */
  table?(table: LabTable): void;
}

/** What the groups of a run share. */
export interface RunContext extends VisitContext {
  readonly plan: Plan;
  readonly progress: RunProgress;
  readonly random: Random;
  readonly control: RoundTrip | null;
  readonly jitter: Jitter | null;
  /** How many groups run a user's code on real threads. */
  readonly userGroups: number;
}

export function hasUserCode({ cells }: Group): boolean {
  return cells.some(({ subject }) => isAdapter(subject.spec));
}

export async function measureGroup(visits: readonly Visit[], group: Group, context: RunContext): Promise<void> {
  const { settings, progress, signal } = context;
  if (visits.length === 0 || signal.aborted) return;
  await context.workers.prepare(visits.map(({ cell }) => cell));
  // The same code in another group or run may need a port or a file lock that these threads take.
  const hasRivals = hasUserCode(group) && context.userGroups * context.workers.runs > 1;
  const hasOpenedFiles = hasRivals ? watchOpenFiles() : () => false;
  for (const visit of visits) if (!signal.aborted) await visit.start();
  // In rounds, so that V8 compiles the code of one case in the background while the others warm up.
  while (!signal.aborted && visits.some(({ isWarm }) => !isWarm)) for (const visit of visits) await visit.warmUp();
  for (let nth = 0; nth < settings.trialsPerVisit && !signal.aborted; nth++) {
    const trials = await (group.isSliced ? slicedTrials : longTrials)(visits, context);
    for (const [{ run }, trial] of trials) {
      run.trials.push(trial);
      progress.trial(run.cell, trial);
    }
  }
  for (const visit of visits) if (await visit.watch()) await replaceTrials(visit, context);
  for (const visit of visits) await visit.end(() => isAdapter(visit.cell.subject.spec) && hasOpenedFiles());
  await measureGroup(
    visits.flatMap((visit) => visit.retry() ?? []),
    group,
    context,
  );
}

/** The case's trials so far were too short to include its rare costs. */
async function replaceTrials(visit: Visit, { settings, control, signal }: RunContext): Promise<void> {
  const { trials } = visit.run;
  for (const { block, pos } of trials.splice(0)) {
    const controlNs = await control?.measure();
    const trial = signal.aborted ? null : await visit.measure(settings.trialMs);
    if (trial) trials.push({ ...trial, block, pos, controlNs });
  }
}

type Trials = (readonly [Visit, MeasuredTrial])[];

/** The jitter is measured before every n-th trial of an open loop. */
const JITTER_TRIALS = 8;

async function longTrials(
  visits: readonly Visit[],
  { settings, control, jitter, repeats, signal }: RunContext,
): Promise<Trials> {
  const trials: [Visit, Attempt][] = [];
  let openLoops = 0;
  for (const visit of visits) {
    if (signal.aborted) break;
    const { scenario, placement } = visit.cell;
    const needsJitter = scenario.spec.isOpenLoop && openLoops++ % JITTER_TRIALS === 0;
    const jitterNs = needsJitter ? await jitter?.measure(placement.cpus, settings.trialMs) : undefined;
    const controlNs = await control?.measure(); // here, the threads of all cases are parked
    if (visit.run.tour) {
      // A tour is alone in its group, and repeats its single stops.
      const pass = await visit.tourTrial(visit.run.tour);
      return pass ? [[visit, { ...pass, controlNs, jitterNs }]] : [];
    }
    const trial = await visit.measure(settings.trialMs);
    if (trial) trials.push([visit, { ...trial, controlNs, jitterNs }]);
  }
  // The CPUs may have moved since the first attempt.
  const repeat = async (visit: Visit, ms: number): Promise<Attempt | null> => {
    const controlNs = await control?.measure();
    const trial = await visit.measure(ms);
    return trial && { ...trial, controlNs };
  };
  const counted = await repeats.complete(
    trials.map(([visit, trial]) => attemptsOf(visit, [trial], settings.trialMs, repeat)),
  );
  return trials.map(([visit, { jitterNs }], at) => [visit, { ...counted[at][0], jitterNs }]);
}

function attemptsOf(
  visit: Visit,
  planned: readonly Attempt[],
  durationMs: number,
  measure: (visit: Visit, ms: number) => Promise<Attempt | null>,
): Attempts {
  return { profile: visit.run.profile, planned, durationMs, repeat: (ms) => measure(visit, ms) };
}

/** The control is measured before every n-th round of slices. */
const CONTROL_ROUNDS = 4;
/** In a large group, it is measured as soon as a round ends after this many slices. */
const CONTROL_SLICES = 32;

/** Each round runs one slice of every case, in a new order, so that all cases meet the same states of the machine. */
async function slicedTrials(
  visits: readonly Visit[],
  { plan, settings, random, control, repeats, signal }: RunContext,
): Promise<Trials> {
  const slices = new Map(visits.map((visit): [Visit, Attempt[]] => [visit, []]));
  const controls = new SliceControls();
  const controlRounds = Math.min(CONTROL_ROUNDS, Math.ceil(CONTROL_SLICES / visits.length));
  const measureSlice = async (visit: Visit, ms: number): Promise<Attempt | null> => {
    const slice = await visit.measure(ms);
    if (slice) controls.addSlice(slice);
    return slice;
  };
  const rounds = slicesOf(settings);
  for (let round = 0; round < rounds && !signal.aborted; round++) {
    if (round % controlRounds === 0) controls.addControl(await control?.measure());
    for (const visit of random.shuffled(visits)) {
      // Fewer slices are spread evenly over the rounds.
      const count = visit.run.profile.slices;
      if ((round * count) % rounds >= count) continue;
      const slice = await measureSlice(visit, settings.trialMs / rounds);
      if (slice) slices.get(visit)?.push(slice);
    }
  }
  const whole = [...slices].filter(([{ run }, own]) => 2 * own.length >= run.profile.slices); // a fragment must not count as a block
  const counted = await repeats.complete(
    whole.map(([visit, own]) => attemptsOf(visit, own, settings.trialMs / rounds, measureSlice)),
  );
  controls.addControl(await control?.measure());
  const trials: Trials = whole.map(([visit], at) => {
    const { slices: kept, controlNs } = controls.select(counted[at], !isControlled(visit.run, plan));
    return [visit, { ...sumOfSlices(kept), controlNs, speedsUp: speedsUp(kept) }];
  });
  return trials.filter(([{ run, isLost }]) => isMeasurable(run) && !isLost);
}

/** What limits the speedup of the Mandelbrot set: the CPUs, the sorts of CPU, and the division of the rows. */
import {
  type Cell,
  counted,
  curveOf,
  type Findings,
  percent,
  pick,
  type Statement,
  type SummaryRow,
  shortTimes,
  type Verdict,
  versus,
} from '../../src/lab.ts';
import { exceedsTie } from '../../src/results/values/contest.ts';
import { workShares } from '../../src/results/values/work-shares.ts';
import { countOf, type Resource, resourcesOf, type Stage, stagesOf } from './stages.ts';

export const PICTURE = { section: 'picture', subject: 'shared-index' };

/** The baseline of a job: a plain loop where it was measured. */
export const ONE_THREAD = {
  threads: 1,
  subject: ['sequential', PICTURE.subject, 'static-split'],
  where: (): boolean => true,
};

/** From this share of the ideal speedup on, the number of CPUs is the limit. */
const MIN_LINEAR_EFFICIENCY = 0.9;

export function wholeSpeedup({ figure, outcome, of, statement }: Verdict, found: Findings): Statement {
  const resources = resourcesOf(found, of);
  const cores = resources.length - countOf('sibling', resources);
  const slow = countOf('slow core', resources);
  const hardware = slow > 0 ? `${cores - slow} fast and ${counted(slow, 'slow core')}` : counted(cores, 'core');
  const isNotable = of.placement.pinned && (slow > 0 || resources.includes('sibling'));
  const threads = `${of.threads} threads${isNotable ? ` on ${hardware}` : ''}`;
  const stated = statement({ subject: 'Computing the Mandelbrot set', where: `with ${threads}`, than: 'with one' });
  if (outcome.kind !== 'gain') return stated;

  const { sentence } = stated;
  // The sentence gets a caveat of its own for a superlinear speedup.
  if ((figure.low ?? 0) > of.threads * (1 + found.floor)) return { sentence };
  const minLinear = MIN_LINEAR_EFFICIENCY * of.threads;
  if (figure.estimate >= minLinear && !exceedsTie(minLinear / (figure.low ?? 0)))
    return { sentence, cause: `That is nearly linear: ${of.threads} CPUs can give at most ${of.threads}x.` };
  // The control waits for its slowest thread, so it understates unequal CPUs.
  const areEqual = slow === 0 && of.threads % cores === 0;
  return { sentence, cause: areEqual ? limitByControl(found, of) : undefined };
}

/** In the control, each thread computes a whole picture, so only the division of the work differs. */
function limitByControl(found: Findings, { threads, backend }: Cell): string | undefined {
  const divided = pick(found, { ...PICTURE, threads, backend });
  const control = pick(found, { ...PICTURE, subject: 'every-unit', threads, backend });
  const reached = control && speedupText(found, control);
  if (reached === undefined) return undefined;
  const evidence = `threads that share no work reach ${reached}`;
  if (versus(found, control, divided)?.kind === 'gain') return `Dividing the job costs speed: ${evidence}.`;
  const isClose = !exceedsTie(found.ratio(control, divided)?.high ?? Infinity);
  return isClose ? `The CPUs are the limit: ${evidence}.` : undefined;
}

export function pictureStages(found: Findings, { backend }: Cell): Stage[] {
  return stagesOf(found, curveOf(found, { ...PICTURE, backend }, Infinity));
}

/** Says what the CPUs beyond each boundary of the machine add. */
export function remainingCpus({ figure, of }: Verdict, found: Findings): Statement | undefined {
  const stages = pictureStages(found, of);
  const [first, ...later] = stages;
  const speedup = speedupText(found, first.end);
  const { threads } = first.end.cell;
  if (speedup === undefined || stages.some(({ adds }) => adds === 'mixed')) return undefined;
  // A curve that skips the boundary has a mixed stage, so these counts are exact.
  const { pinned } = of.placement;
  const clauses = later.map(({ adds, end }, at) => {
    const from = stages[at].end;
    const added = end.cell.threads - from.cell.threads;
    const subject = pinned && adds !== 'mixed' ? counted(added, ADDED[adds]) : counted(added, 'more thread');
    return `; ${subject} ${effect(found, from, end, added === 1 ? 's' : '')}`;
  });
  const cores = counted(threads, later[0].adds === 'slow core' ? 'fast core' : 'core');
  const opening = pinned
    ? `${cores}${later[0].adds === 'remote core' ? ' of one socket' : ''}`
    : `This machine has ${cores}, and ${threads} unpinned threads`;
  const sharesCores = pinned && later.at(-1)?.adds === 'sibling';
  return {
    sentence: `${opening} give a speedup of ${speedup}${clauses.join('')}`,
    figure: { ...figure, label: 'the last step' },
    cause: sharesCores ? 'SMT siblings share one core’s execution units.' : undefined,
  };
}

const ADDED: Readonly<Record<Resource, string>> = {
  core: 'more core',
  'slow core': 'slow core',
  'remote core': 'remote core',
  sibling: 'SMT sibling',
};

/** @param ending - that of a verb whose subject is the added CPUs. */
function effect(found: Findings, from: SummaryRow, to: SummaryRow, ending: string): string {
  const kind = versus(found, to, from)?.kind;
  if (kind === 'gain') return `raise${ending} it to ${speedupText(found, to)}`;
  if (kind === 'loss') return `lower${ending} it to ${speedupText(found, to)}`;
  return `${kind === 'equal' ? 'leave' : 'put'}${ending} it at ${speedupText(found, to)}`;
}

export function speedupText(found: Findings, row: SummaryRow): string | undefined {
  const ratio = found.ratio(row, pick(found, { ...PICTURE, ...ONE_THREAD, backend: row.cell.backend }));
  return ratio === null ? undefined : shortTimes(ratio.estimate);
}

/** Blames load imbalance only if the threads' CPU times show at least half of the loss, on a logarithmic scale. */
export function imbalance(balanced: Cell, split: Cell, loss: number): string | undefined {
  const [even, uneven] = [balanced, split].map(workShares);
  if (even === null || uneven === null) return undefined;
  const [fair, busiest] = [even, uneven].map((shares) => Math.max(...shares));
  if (busiest / fair < Math.sqrt(loss)) return undefined;
  return `The split’s busiest thread does ${percent(busiest)} of the work, instead of ${percent(fair)}.`;
}

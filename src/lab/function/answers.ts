/** What to use for the function, and how much of the work is copying. */
import { counted } from '../../io/counted.ts';
import { duration, percent, times } from '../../io/quantity.ts';
import type { Choice, Figure } from '../../results/format/schema.ts';
import { intervalText } from '../../results/text/figure-text.ts';
import { cellsOf } from '../../results/text/words.ts';
import { exceedsTie } from '../../results/values/contest.ts';
import { copyShare } from '../../results/values/copy-share.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { TakeawaySpec } from '../conclude/claims.ts';
import type { Findings } from '../conclude/findings.ts';
import { canAdvise } from '../conclude/interrupted.ts';
import { copyAdvice, problemOf } from './causes.ts';
import { type Comparison, comparisonOf, limitOf } from './comparison.ts';
import { type Context, capitalized, describe, NAMES, variantIn } from './context.ts';
import { hasThreads, type Probe } from './protocol.ts';
import { breakEvenText, poolForServer, stallSentence, startUpOf } from './single-use.ts';
import { snippetOf } from './snippet.ts';

/** From this share on, copying is named as the reason to keep the loop. */
const MIN_BLAMED_SHARE = 0.3;
/** In a shorter pass, sending a message and waking a thread cost as much as threads save. */
const MIN_PASS_NS = 500_000;

interface Advice {
  readonly sentence: string;
  readonly notes?: readonly (string | undefined | false)[];
  /** The case whose code is printed. */
  readonly use?: SummaryRow | undefined;
}

interface Verdict extends Advice {
  readonly figures: readonly Figure[];
}

/** For every section, because a run that ends early may have only one. The first that it has gives the answer. */
export function mainTakeaway(context: Context, section: string): TakeawaySpec {
  return {
    figures: (found) => (found.record.sections[0].id === section ? verdictOf(found, context).figures : []),
    sentence: (_, found) => verdictOf(found, context).sentence,
    note: (found) => verdictOf(found, context).notes?.filter(Boolean).join(' '),
  };
}

export function recommendedCode(found: Findings, context: Context): Choice | undefined {
  const { use, figures } = verdictOf(found, context);
  if (use === undefined || !canAdvise(found.record, figures)) return undefined;
  const { cell } = use;
  const code = snippetOf(variantIn(cell), context);
  return code === undefined ? undefined : { sentence: `This code uses ${describe(cell)}.`, cell: cell.id, code };
}

export const COPYING: TakeawaySpec = {
  figures: (found) => costsOf(found)?.figures ?? [],
  sentence(_, found) {
    const { loopNs = 0, copyNs = 0, share = 0 } = costsOf(found) ?? {};
    return `Copying takes ${percent(share)}: ${duration(copyNs)} per item with its result, against ${duration(loopNs)} of computing`;
  },
};

function costsOf(found: Findings): { loopNs: number; copyNs: number; share: number; figures: Figure[] } | null {
  const [loop, copy] = ['loop', 'copy'].map((method) => found.rows('copying', 'js', ({ name }) => name === method)[0]);
  if (!loop?.perOpNs || !copy?.perOpNs) return null;
  const [loopNs, copyNs] = [loop.perOpNs, copy.perOpNs];
  return { loopNs, copyNs, share: copyShare(copyNs, loopNs), figures: [...found.figure(copy), ...found.figure(loop)] };
}

function verdictOf(found: Findings, context: Context): Verdict {
  const { probe } = context;
  const problem = problemOf(found.record.cells, context);
  const comparison = comparisonOf(found, probe);
  if (problem !== null || comparison === null) {
    const estimate = (1e6 * probe.passMs) / probe.measuredItems;
    const first = { cells: [], label: 'first loop', quantity: 'cost', unit: 'ns', estimate, low: null, high: null };
    const sentence = problem?.sentence ?? 'No recommendation: the run ended before any comparison';
    return { sentence, notes: [problem?.note], figures: [first] };
  }
  const { notes = [], ...advice } = adviceOf(found, context, comparison);
  const usesThreads = advice.use !== undefined && hasThreads(advice.use.cell.subject);
  return {
    ...advice,
    notes: [
      (costsOf(found)?.share ?? 0) >= MIN_BLAMED_SHARE && copyAdvice(probe),
      stallSentence(found, probe, comparison.loop, advice.use ?? comparison.chosen),
      usesThreads && sideEffectsNote(probe),
      probe.sharesMemory &&
        'For a loop over shared arrays, also try team(), which sends them only once and may be faster.',
      ...notes,
    ],
    figures: [comparison.gain],
  };
}

function sideEffectsNote({ mutatesItems, returnsNothing, sharesMemory }: Probe): string | undefined {
  if (!mutatesItems && !returnsNothing) return undefined;
  return sharesMemory
    ? 'On threads, only the writes to shared arrays reach your program: return anything else that it needs.'
    : 'On threads, the function changes only copies of the items and of variables: return what your program needs.';
}

function adviceOf(found: Findings, { probe, neededS }: Context, comparison: Comparison): Advice {
  const { loop, chosen, gain } = comparison;
  const name = describe(chosen.cell);
  const speed = speedOf(found, probe, comparison);
  const inconclusive = (remedy: string): Advice => ({
    sentence: `Inconclusive: ${name} is ${speed}. ${remedy}`,
    notes: [startUpSentence(probe, comparison)],
    use: gain.estimate > 1 ? chosen : undefined,
  });
  const isIndivisible = probe.items === 1 && !probe.isAsync;
  if (comparison.wins && !isIndivisible) {
    if ((gain.low ?? 0) > limitOf(chosen, probe) * (1 + found.floor))
      return inconclusive('Either the loop was disturbed, or the function is faster on other threads: repeat the run');
    const isUnderstated = probe.isAsync && probe.cache !== null && probe.measuredItems < probe.items;
    if (isUnderstated && hasThreads(chosen.cell.subject))
      return inconclusive('Promise.all may be faster with all items, which need a larger --budget');
    return adviceToUse(found, probe, comparison, speed);
  }
  if (isIndivisible || (gain.high !== null && !exceedsTie(gain.high))) {
    const use = poolForServer(found, probe, loop);
    return {
      sentence: `Keep the loop: ${whyNoGain(found, probe)}${isIndivisible ? '' : `. The best alternative, ${name}, is ${speed}`}`,
      notes: [use && `In a server, use ${describe(use.cell)} anyway, so that other requests need not wait.`],
      use,
    };
  }
  if (gain.low !== null) return inconclusive('To decide, repeat the run on an idle machine, or with a larger --budget');
  return inconclusive(
    `A confidence interval needs ${found.record.complete ? `--budget ${neededS}` : 'a run that is not interrupted'}`,
  );
}

/** For a case that is faster than the loop once it has started. */
function adviceToUse(found: Findings, probe: Probe, comparison: Comparison, speed: string): Advice {
  const { loop, plain, chosen, rivals, startUp } = comparison;
  const name = describe(chosen.cell);
  if (startUp?.singleMap === 'loses')
    return {
      sentence: `${plain === loop ? 'Keep the loop' : 'Use Promise.all'} for a single map of ${counted(probe.items, 'item')}: ${name} takes ${duration(startUp.ns)} to start, which pays off from ${breakEvenText(startUp)}. Once started, it is ${speed}`,
      notes: [plain === loop && 'The code below is for a server, or for a program that maps many more items in total.'],
      use: plain === loop ? chosen : plain,
    };
  const notes = [startUpSentence(probe, comparison)];
  if (startUp?.singleMap === 'ties')
    return { sentence: `Use ${name} if you reuse it: once started, it is ${speed}`, notes, use: chosen };
  const [rival] = rivals.filter((row) => (found.ratio(row, loop)?.estimate ?? 0) <= limitOf(row, probe));
  const [other] = found.figure(rival, loop);
  if (!other) return { sentence: `Use ${name}: it is ${speed}`, notes, use: chosen };
  const late = startUpOf(found, probe, rival, plain);
  const but = late && late.singleMap !== 'gains' ? `, but takes ${duration(late.ns)} to start` : '';
  const versus = `${capitalized(NAMES.get(rival.cell.subject))} reaches ${times(other.estimate)}${but}`;
  return { sentence: `Use ${name}: it is ${speed}. ${versus}`, notes, use: chosen };
}

const SINGLE_MAP = { loses: 'is faster without them', ties: 'gains little or nothing' };

function startUpSentence({ items }: Probe, { plain, startUp }: Comparison): string | undefined {
  if (startUp === null) return undefined;
  const { ns, singleMap } = startUp;
  const single = singleMap === 'gains' ? '' : ` A single map of ${counted(items, 'item')} ${SINGLE_MAP[singleMap]}.`;
  return `The threads take ${duration(ns)} to start, which pays off against ${describe(plain.cell)} from ${breakEvenText(startUp)}.${single}`;
}

/** `1.75x as fast as the loop (95 % CI 1.52–1.98)`, or the limit if the estimate is above it. */
function speedOf(found: Findings, probe: Probe, { chosen, gain }: Comparison): string {
  const interval = intervalText(gain, cellsOf(found.record));
  const limit = limitOf(chosen, probe);
  if (gain.estimate > limit)
    return `at its limit of ${limit}x the speed of the loop (${[`measured: ${times(gain.estimate)}`, interval].filter(Boolean).join(', ')})`;
  const cpus = counted(found.cpus, 'CPU');
  let why = '';
  if ((gain.low ?? 0) > found.cpus) why = `, more than ${cpus} would give, because the calls overlap their waiting`;
  else if (gain.estimate > found.cpus)
    why = `; what exceeds ${found.cpus}x is noise, or comes from calls that overlap their waiting`;
  return `${times(gain.estimate)} as fast as the loop${interval && ` (${interval})`}${why}`;
}

function whyNoGain(found: Findings, { measuredItems }: Probe): string {
  const costs = costsOf(found);
  const share = costs?.share ?? 0;
  if (share >= MIN_BLAMED_SHARE) return `copying takes ${percent(share)}`;
  if (found.cpus < 2) return 'there is only one CPU';
  if (measuredItems < 2) return 'one item cannot be divided between threads';
  if (found.record.cells.every(({ threads }) => threads < 2)) return 'only one thread was measured';
  const passNs = costs ? costs.loopNs * measuredItems : Infinity;
  if (passNs < MIN_PASS_NS) return `all ${measuredItems} items take only ${duration(passNs)}`;
  return `threads gain nothing here${costs ? `, although copying takes only ${percent(share)}` : ''}`;
}

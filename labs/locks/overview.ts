import type { LockSpec } from '../../src/contract.ts';
import { contestIn } from '../../src/lab/conclude/advise.ts';
import { weigh } from '../../src/lab/conclude/conclude.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Decision, OverviewSpec, Part } from '../../src/lab/conclude/overview.ts';
import { atValues } from '../../src/lab/conclude/overview.ts';
import { clearGain, pick, pickAll } from '../../src/lab/conclude/pick.ts';
import { winnersOf } from '../../src/lab/conclude/sweep-takeaways.ts';
import { isDefault, objectUsage } from '../../src/lab/conclude/usage.ts';
import { isObject } from '../../src/lab/subject-predicates.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { outcomeOf, whyKept } from '../../src/results/text/advice-text.ts';
import { statedValue } from '../../src/results/text/figure-text.ts';
import { exactDuration } from '../../src/results/text/param-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import { MUTEX } from './subjects.ts';

/** The map names the fastest lock, also in a tie. */
export const WINNERS = winnersOf<LockSpec>({ section: 'map', over: MUTEX, prefer: () => false });

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'Time per acquisition: 200 ns inside, 1 µs outside',
      columns: [{ section: 'choosing' }, { section: 'choosing-oversubscribed' }],
    },
    {
      name: 'In a tight loop, by time inside',
      section: 'map',
      params: { outsideNs: 0 },
      columns: atValues('insideNs', [0, 100, 1000]),
    },
    { name: 'Where another lock gains most', rows: largestGainRows },
    {
      name: 'In a tight loop, empty',
      rows: [
        { subject: 'futex', name: 'futex (unfair)' },
        { subject: 'ticket', name: 'ticket (FIFO)' },
        { subject: 'mcs-park', name: 'mcs-park (FIFO)' },
      ],
      columns: [{ section: 'contended' }, { section: 'crowded' }],
    },
  ],
  decide,
};

export function riskOf(lock: LockSpec): string | undefined {
  if (lock.setNode) return 'Set each thread’s NUMA node with setNode() before sharing the lock.';
  if (lock.waiting === 'spin') return 'Its waiters spin, so it needs a CPU for each thread.';
  return isObject(lock) ? undefined : 'As a raw module, it has no async methods.';
}

/** Of the best alternative over the mutex in each workload, the largest first. */
function gainsOf(found: Findings): Figure[] {
  const chosen = contestIn(found, 'choosing', { over: MUTEX })?.gain ?? [];
  return [chosen, weigh(found, 'map', WINNERS.figures).figures].flat().sort((a, b) => b.estimate - a.estimate);
}

const isClear = (gain: Figure): boolean => outcomeOf(gain) === 'faster';

function largestGainRows(found: Findings): Part[] {
  const ids = gainsOf(found).find(isClear)?.cells ?? [];
  const section = found.record.sections.find(({ cells }) => ids.every((id) => cells.includes(id)));
  return section ? ids.map((id) => ({ section: section.id, where: ({ cell }) => cell.id === id })) : [];
}

function decide(found: Findings): Decision | undefined {
  const contest = contestIn(found, 'choosing', { over: MUTEX });
  if (!contest || !isDefault(found.subject(contest.baseline))) return undefined;
  const gains = gainsOf(found);
  const best = gains.find(isClear);
  const [futex, ticket] = ['futex', 'ticket'].map((subject) => pick(found, { section: 'crowded', subject }));
  const collapse = clearGain(found, futex, ticket);
  const usual = contest.baseline.cell.subject === 'futex' ? 'mutex(), which runs futex' : 'mutex()';
  return {
    headline: best
      ? `Use ${usual} by default: another lock is at most ${statedValue(best)} as fast`
      : `Use ${usual}: ${whyKept(gains[0], cellsOf(found.record))}`,
    figures: [...found.figure(contest.baseline), contest.gain],
    notes: [
      best && alternative(found, best),
      collapse &&
        `Avoid FIFO locks when threads share CPUs: ticket then takes ${statedValue(collapse)} as long as futex.`,
    ],
    code: objectUsage('mutex', 'lock'),
  };
}

function alternative(found: Findings, { cells: [id] }: Figure): string {
  const [row] = ['choosing', 'map'].flatMap((section) =>
    pickAll(found, { section, where: ({ cell }) => cell.id === id }),
  );
  const { subject, params, threads } = row.cell;
  const workload = `${threads} threads, ${exactDuration(params.insideNs)} inside the lock and ${exactDuration(params.outsideNs)} outside`;
  return `${subject} gains most, with ${workload}. ${riskOf(found.subject(row) as LockSpec) ?? ''}`.trim();
}

import {
  type BarrierSpec,
  clearGain,
  curveOf,
  type Decision,
  type Findings,
  isObject,
  type OverviewSpec,
  objectUsage,
  pick,
  shortDuration,
  statedValue,
  takeoverOf,
  takeoverText,
  usageOf,
} from '../../src/lab.ts';

const SEATED = { sections: ['own-cpu', 'scaling', 'episodes'] };
/** A simulation cannot run the object. */
const USUAL = { ...SEATED, subject: ['barrier()', 'parking'] };
const spins = ({ waiting }: BarrierSpec): boolean => waiting === 'spin';

/** Per episode. Less is not worth a barrier that collapses when its threads share CPUs. */
const MIN_SAVED_NS = 1000;
/** With this many times as much work as an episode takes, the barrier costs under a tenth of the time. */
const WORK_FACTOR = 10;

export const overview: OverviewSpec = {
  tables: [
    { ...SEATED, name: 'Time per episode', byThreads: true },
    { name: 'Oversubscribed', columns: [{ section: 'oversubscribed' }] },
  ],
  decide,
};

export function pays(speedup: number, savedNs: number): boolean {
  return savedNs >= MIN_SAVED_NS;
}

export function riskOf(barrier: BarrierSpec): string | undefined {
  if (isObject(barrier)) return undefined;
  const limits = 'Unlike barrier(), it handles neither timeouts nor threads that end.';
  return spins(barrier) ? `Its threads spin, so it needs a CPU for each. ${limits}` : limits;
}

function decide(found: Findings): Decision | undefined {
  const usual = curveOf(found, USUAL).at(-1);
  const [time] = found.figure(usual);
  if (!usual || !time) return undefined;
  const { subject, threads } = usual.cell;
  const spinning = pick(found, { section: 'own-cpu', subjects: spins });
  const crowded = pick(found, {
    section: 'oversubscribed',
    subjects: spins,
    subject: [spinning?.cell.subject ?? 'central', 'central'],
  });
  const loss = clearGain(found, pick(found, { section: 'oversubscribed', subject }), crowded);
  const warning =
    loss &&
    `Never spin when threads share CPUs: ${crowded?.cell.subject} then takes ${statedValue(loss)} as long as ${subject}.`;
  const work = `each works for ${shortDuration(WORK_FACTOR * time.estimate)} or more between barriers`;
  const takeover = takeoverOf(found, { usual: USUAL, pays });
  if (takeover?.isAtEnd) {
    const rival = found.subject(takeover.rival) as BarrierSpec;
    return {
      headline: `For short phases, use ${takeoverText(takeover, subject)}`,
      figures: [takeover.gain],
      notes: [riskOf(rival), `With barrier(), ${threads} threads pay if ${work}.`, warning],
      code: usageOf(rival, takeover.rival.cell) ?? undefined,
    };
  }
  const savedNs = time.estimate - Number(spinning?.perOpNs);
  return {
    headline: `Use barrier(): ${isObject(found.subject(usual)) ? 'it' : 'a barrier that parks'} takes ${statedValue(time)} per episode with ${threads} threads`,
    figures: [time],
    notes: [
      `${threads} threads pay if ${work}.`,
      clearGain(found, spinning, usual) &&
        `For shorter phases, ${spinning?.cell.subject} saves ${shortDuration(savedNs)}. It spins, so each thread needs its own CPU, and it has no timeouts.`,
      warning,
    ],
    code: objectUsage('barrier', 'phase', String(threads)),
  };
}

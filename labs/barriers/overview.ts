import {
  type BarrierSpec,
  clearGain,
  type Decision,
  type Findings,
  type OverviewSpec,
  objectUsage,
  pick,
  shortDuration,
  statedValue,
} from '../../src/lab.ts';

/** A simulation cannot run the object. */
const DEFAULT = ['barrier()', 'parking'];
const spins = ({ waiting }: BarrierSpec): boolean => waiting === 'spin';

export const overview: OverviewSpec = {
  tables: [{ name: 'Time per episode', columns: [{ section: 'own-cpu' }, { section: 'oversubscribed' }] }],
  decide,
};

function decide(found: Findings): Decision | undefined {
  const usual = pick(found, { section: 'own-cpu', subject: DEFAULT });
  const [time] = found.figure(usual);
  if (!usual || !time) return undefined;
  const { subject, threads } = usual.cell;
  const spinning = pick(found, { section: 'own-cpu', subjects: spins });
  const gain = clearGain(found, spinning, usual);
  const savedNs = time.estimate - Number(spinning?.perOpNs);
  const crowded = pick(found, {
    section: 'oversubscribed',
    subjects: spins,
    subject: [spinning?.cell.subject ?? 'central', 'central'],
  });
  const loss = clearGain(found, pick(found, { section: 'oversubscribed', subject }), crowded);
  return {
    headline: `Use barrier(): ${subject === DEFAULT[0] ? 'it' : 'a barrier that parks'} takes ${statedValue(time)} per episode with ${threads} threads`,
    figures: [time],
    notes: [
      gain &&
        `${spinning?.cell.subject} spins, and saves ${shortDuration(savedNs)}. Use it only if each thread has its own CPU and works for less than about ${shortDuration(10 * savedNs)} between barriers. It has no timeouts.`,
      loss &&
        `Never spin when threads share CPUs: ${crowded?.cell.subject} then takes ${statedValue(loss)} as long as ${subject}.`,
    ],
    code: objectUsage('barrier', 'phase', String(threads)),
  };
}

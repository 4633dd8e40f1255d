/** The speedup over one thread, in sentences. */
import type { DispatchSpec } from '../../src/contract.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { type Compared, compared, type Stated } from '../../src/lab/conclude/compared.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { medianOf } from '../../src/lab/conclude/quantities.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';

type Subjects = (dispatch: DispatchSpec) => boolean;

function overOneThread(
  section: string,
  subjects: Subjects,
  sentence: (one: Compared, found: Findings) => string,
): Stated {
  return compared<DispatchSpec>({
    rows: { section, subjects, threads: 'one-per-cpu' },
    than: { threads: 1 },
    sentence,
  });
}

/** @param verb - what the threads do, so that the sentences of different jobs differ. */
export function speedupOf(section: string, subjects: Subjects, verb: string = 'are'): Stated {
  return overOneThread(
    section,
    subjects,
    (one) =>
      `With ${one.cell.subject} in ${one.backend}, ${one.cell.threads} threads ${verb} ${one.factor} as fast as one${one.interval}`,
  );
}

/** The control runs at the pace of its slowest thread, so the speedup of the divided job can exceed it. */
export function controlOf(section: string, control: Subjects, divided: Subjects): Stated {
  return overOneThread(section, control, (one, found) => {
    const { cell, ratio, factor, interval } = one;
    const [speedup] = speedupOf(section, divided).figures(found);
    const sentence = `If each thread does the whole job (${cell.subject}), ${cell.threads} threads complete ${factor} as much as one${interval}`;
    if (!speedup || speedup.estimate <= ratio.estimate || figureValue(speedup) === factor) return sentence;
    const isApart = speedup.low !== null && ratio.high !== null && speedup.low > ratio.high;
    const reading = isApart
      ? 'is possible because this control waits for its slowest thread'
      : 'may be noise, or idle time in this control';
    return `${sentence}; the divided job’s higher ${figureValue(speedup)} ${reading}`;
  });
}

/** The headline: the speedup with dynamic scheduling, then with static partitioning if the run has it. */
export function gainOfThreads(section: string, dynamic: Subjects, inAdvance: Subjects): TakeawaySpec<DispatchSpec> {
  const first = overOneThread(section, dynamic, ({ cell: { threads }, ratio, factor, backend }) => {
    // The section's takeaway has the estimate, and explains its excess.
    const isAtLimit = ratio.estimate > threads && (ratio.low ?? 0) <= threads;
    return `In ${backend}, ${threads} threads compute a picture ${isAtLimit ? `about ${threads}x` : factor} as fast as one if they claim rows on demand`;
  });
  const second = overOneThread(section, inAdvance, () => '');
  return {
    figures(found) {
      const own = first.figures(found);
      return own.length === 0 ? [] : [...own, ...second.figures(found)];
    },
    sentence: (figures, found) =>
      `${first.sentence(figures, found)}${figures[3] ? `, and ${figureValue(figures[3])} as fast with equal shares` : ''}`,
  };
}

/** The CPU time of the busiest thread over the mean of all: a thread without units parks. */
const IMBALANCE = medianOf('imbalance', 'x', ({ perThread }) => {
  const times = perThread.map(({ cpuNs }) => cpuNs ?? Number.NaN);
  return (Math.max(...times) * times.length) / times.reduce((sum, ns) => sum + ns, 0);
});

export function imbalanceOf(subjects: Subjects): TakeawaySpec<DispatchSpec> {
  return {
    figures: [{ rows: { subjects }, quantity: IMBALANCE }],
    sentence: (figures) =>
      `With equal shares, the busiest thread uses ${figureValue(figures[figures.length - 1])} the mean CPU time. That estimates the gain from balancing the work, if each thread has a core of its own`,
  };
}

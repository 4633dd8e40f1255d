import type { ThreadEvidence } from '../types.ts';
import { readOwnFile } from './own-thread.ts';

/**
 * What the scheduler has counted for the calling thread; read before and after each trial. Costs tens of microseconds,
 * so keep it out of the timed part. All unknown on systems other than Linux; `migrations` needs a kernel with a `sched`
 * file.
 *
 * @param read - reads one of the thread's files under /proc, by name.
 */
export function readEvidence(read: (name: string) => string | undefined = readOwnFile): ThreadEvidence {
  const waitedNs = read('schedstat')?.split(' ')[1];
  const status = read('status');
  return {
    runDelayNs: waitedNs === undefined ? null : Number(waitedNs),
    involuntarySwitches: numberAfter(status, 'nonvoluntary_ctxt_switches'),
    voluntarySwitches: numberAfter(status, 'voluntary_ctxt_switches'),
    migrations: numberAfter(read('sched'), 'se.nr_migrations'),
  };
}

export function evidenceBetween(before: ThreadEvidence, after: ThreadEvidence): ThreadEvidence {
  const between = (key: keyof ThreadEvidence): number | null => {
    const [from, to] = [before[key], after[key]];
    return from === null || to === null ? null : to - from;
  };
  return {
    runDelayNs: between('runDelayNs'),
    involuntarySwitches: between('involuntarySwitches'),
    voluntarySwitches: between('voluntarySwitches'),
    migrations: between('migrations'),
  };
}

function numberAfter(text: string | undefined, name: string): number | null {
  const start = text === undefined ? -1 : `\n${text}`.indexOf(`\n${name}`);
  if (text === undefined || start < 0) return null;
  const digits = /^[^:\n]*:\s*(\d+)/.exec(text.slice(start))?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Workers start, exchange messages and retire, and their clock's order of events is compared with happens-before. */
import type { Random } from 'crosscore/exercise';
import { increment, isAtMost, join, type Vector } from './version-vectors.ts';

export interface Clock<Stamp> {
  readonly seed: Stamp;
  /** The stamps of the parent and the new worker. Only a version vector needs the unique `name`. */
  fork(parent: Stamp, name: string): Stamp[];
  event(stamp: Stamp): Stamp;
  /** With the stamp of a worker that retires, or with a message. */
  join(own: Stamp, other: Stamp): Stamp;
  peek(stamp: Stamp): Stamp;
  isAtMost(a: Stamp, b: Stamp): boolean;
}

export const versionVector: Clock<readonly [name: string, Vector]> = {
  seed: ['w0', []],
  fork: (parent, name) => [parent, [name, parent[1]]],
  event: ([name, vector]) => [name, increment(vector, name)],
  join: ([name, own], [, other]) => [name, join(own, other)],
  peek: (stamp) => stamp,
  isAtMost: (a, b) => isAtMost(a[1], b[1]),
};

const LIVE_WORKERS = 4;
/** Each event is compared with this many before it, and with a random one. */
const RECENT_EVENTS = 4;

/** Returns the mean size of the last workers' stamps, and how many of the compared pairs the clock has misjudged. */
export function churn<Stamp>(clock: Clock<Stamp>, started: number, random: Random) {
  /** `history` has a bit for each event that the worker knows. */
  type Worker = { readonly stamp: Stamp; readonly history: bigint };
  const events: Worker[] = [];
  const result = { pairs: 0, wrong: 0 };
  const afterEvent = ({ stamp, history }: Worker): Worker => {
    const event = { stamp: clock.event(stamp), history: history | (1n << BigInt(events.length)) };
    const any = random.below(events.length + 1);
    for (const earlier of [...events.slice(-RECENT_EVENTS), ...events.slice(any, any + 1)]) {
      const happensBefore = (earlier.history & event.history) === earlier.history;
      result.pairs++;
      if (clock.isAtMost(earlier.stamp, event.stamp) !== happensBefore || clock.isAtMost(event.stamp, earlier.stamp))
        result.wrong++;
    }
    events.push(event);
    return event;
  };
  const joined = (own: Worker, { stamp, history }: Worker): Worker =>
    afterEvent({ stamp: clock.join(own.stamp, stamp), history: own.history | history });

  let workers: Worker[] = [{ stamp: clock.seed, history: 0n }];
  for (let nth = 1; nth < started; nth++) {
    const [parent, ...others] = random.shuffled(workers);
    const forked = clock.fork(parent.stamp, `w${nth}`).map((stamp) => afterEvent({ ...parent, stamp }));
    workers = random.shuffled([...others, ...forked]);
    workers[0] = joined(workers[0], { ...workers[1], stamp: clock.peek(workers[1].stamp) });
    if (workers.length <= LIVE_WORKERS) continue;
    const [retiring, heir, ...rest] = random.shuffled(workers);
    workers = [joined(heir, retiring), ...rest];
  }
  const characters = workers.reduce((sum, { stamp }) => sum + JSON.stringify(stamp).length, 0) / workers.length;
  return { ...result, characters };
}

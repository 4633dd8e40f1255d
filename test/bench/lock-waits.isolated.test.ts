/** The loops that time every acquisition, with a lock that follows a script. All plain accesses are safe, because one thread plays every role. */
import { describe, expect, test, vi } from 'vitest';
import * as asyncLoop from '../../bench/adapters/lock-waits-async.ts';
import { countInside, timesInside } from '../../bench/lock/_exclusion.ts';
import { completeSection } from '../../bench/lock/_waits.ts';
import * as loop from '../../bench/lock/waits.ts';
import { outcomeOf } from '../../src/lab/harness/outcome.ts';
import * as at from '../../src/lab/harness/protocol.ts';
import { setUpOwn } from '../../src/lab/harness/set-up.ts';

const { world, subject } = vi.hoisted(() => {
  const world = { nowNs: 0, onLock() {} };
  const lock = () => {
    world.onLock();
    return 0;
  };
  return { world, subject: { lock, unlock: () => true } };
});
vi.mock('../../src/kernel/unbound.ts', () => subject);
vi.mock('../../bench/adapters/subject.ts', () => ({ objects: { last: subject } }));
vi.mock('../../src/atomics/clock.ts', () => ({ nowNs: () => world.nowNs }));
vi.mock('../../src/atomics/steps-for.ts', () => ({ stepsFor: (ns: number) => ns }));
vi.mock('../../src/atomics/work.ts', () => ({ work: (ns: number) => (world.nowNs += ns) }));

/** One call of `lock`. The other thread may start after `startsAfterNs` of it, and the last call outlasts the trial. */
interface Wait {
  ns: number;
  overtaken: number;
  startsAfterNs?: number;
}

describe.for([
  ['waits', loop],
  ['waits-async', asyncLoop],
] as const)('%s', ([, { contend, default: scenario }]) => {
  async function figuresOf(...waits: Wait[]) {
    const [control, mine] = [at.CONTROL_WORDS, at.OWN_WORDS].map((length) => new Int32Array(length));
    const params = { threads: 2, insideNs: 20_000, outsideNs: 500_000, longEvery: 0, longUs: 0 };
    setUpOwn(scenario, mine, params);
    control[at.TRIAL] = 1;
    if (waits.every(({ startsAfterNs }) => startsAfterNs === undefined)) control[at.PRODUCING] = 1;
    // The clock wraps around during the trial.
    world.nowNs = 2 ** 31 - 600_000;
    world.onLock = () => {
      const { ns, overtaken, startsAfterNs } = waits.shift()!;
      if (startsAfterNs !== undefined) control.set([1, world.nowNs + startsAfterNs], at.GATHERED);
      for (let done = 0; done < overtaken; done++) {
        const seen = timesInside(control);
        countInside(control, seen);
        completeSection(control, seen);
      }
      world.nowNs += ns;
      if (waits.length === 0) control[at.STOP] = 1;
    };
    await contend(new Int32Array(1), control, mine, 1);
    const outcome = outcomeOf(mine, 1, 'contend');
    return { ops: outcome.ops, ...scenario.figures([{ ...outcome, counts: new Int32Array(3) }, outcome]) };
  }

  test('keeps the longest wait and its overtakes, without the critical section or the think time', async () => {
    const waits = [
      { ns: 100, overtaken: 9 },
      { ns: 7000, overtaken: 4 },
      { ns: 200, overtaken: 0 },
    ];
    expect(await figuresOf(...waits)).toEqual({ ops: 3, longestWaitNs: 7000, overtaken: 4, waitCutShort: 0 });
  });

  test('counts a first wait that lasts the whole trial, and marks it', async () => {
    const figures = await figuresOf({ ns: 52e6, overtaken: 2000 });
    expect(figures).toEqual({ ops: 1, longestWaitNs: 52e6, overtaken: 2000, waitCutShort: 1 });
  });

  test('does not mark a last wait that was served in order', async () => {
    expect(await figuresOf({ ns: 90_000, overtaken: 1 })).toMatchObject({ longestWaitNs: 90_000, waitCutShort: 0 });
  });

  test('counts only from the moment when all threads run', async () => {
    const waits = [
      { ns: 9e6, overtaken: 0 },
      { ns: 5e6, overtaken: 0, startsAfterNs: 4e6 },
      { ns: 100, overtaken: 0 },
    ];
    expect(await figuresOf(...waits)).toMatchObject({ ops: 2, longestWaitNs: 1e6 });
  });
});

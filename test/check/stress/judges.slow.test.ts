/** The judges of stress rounds, on memory and histories made by hand. */
import { describe, expect, test } from 'vitest';
import type { History, Operation } from '../../../src/check/linearizable/history.ts';
import { describe as describeRound, drawConfiguration } from '../../../src/check/stress/configuration.ts';
import { historyWindow } from '../../../src/check/stress/history-window.ts';
import { judgeCounterHistory } from '../../../src/check/stress/judge-counter-history.ts';
import { judgeRounds } from '../../../src/check/stress/judge-rounds.ts';
import { stressedKind } from '../../../src/check/stress/kinds.ts';
import * as log from '../../../src/check/stress/log.ts';
import * as at from '../../../src/check/stress/protocol.ts';
import { readLogs } from '../../../src/check/stress/read-log.ts';
import type { FinalState, Round, StressedKind } from '../../../src/check/stress/round.ts';
import { atMost } from '../../../src/check/stress/rule-of-three.ts';
import { complaintOf, hangComplaint } from '../../../src/check/stress/sentences.ts';
import type { AnySubject, CounterSpec, LockSpec, RingSpec } from '../../../src/contract.ts';
import { discover } from '../../../src/kernel/registry.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { requestOf } from './request.ts';

const registry = await discover();

function specOf<S extends AnySubject>(name: string): S {
  return registry.subjects.find(({ spec }) => spec.name === name)?.spec as S;
}

/** A round of this subject that is not watched, with its memory as it is before the threads begin. */
function before(spec: AnySubject, threads = 2): { round: Round; finalState: FinalState } {
  const kind = stressedKind(spec) as StressedKind;
  const random = createRandom(1);
  let round = kind.stage(spec, random, threads, true);
  while (round.isRecorded) round = kind.stage(spec, random, threads, true);
  const words = new Int32Array(round.sizeWords);
  const control = new Int32Array(at.CONTROL_WORDS);
  round.setUp(words, control);
  const mine = round.workers.map(() => new Int32Array(at.OWN_WORDS));
  return { round, finalState: { words, control, mine, logs: [], terminated: new Set() } };
}

describe('a ring that is not watched', () => {
  const spec = specOf<RingSpec>('spsc-lamport');
  const items = [0, 1].map((nth) => nth << at.PRODUCER_BITS);

  /** Two items put in, the first taken. */
  function half(): ReturnType<typeof before> {
    const round = before(spec);
    const { words, mine } = round.finalState;
    for (const item of items) spec.tryPush(words, 0, item);
    spec.tryPop(words, 0, new Int32Array(1), 0);
    mine[0].set([2, 2, items[0] + items[1]], at.OPS);
    mine[1].set([1, 1, items[0]], at.OPS);
    return round;
  }

  test('what is left in it counts as come out', () => {
    const { round, finalState } = half();
    expect(round.judge(finalState)).toEqual({ operations: 3, wrong: null });
  });

  test('an item too few and an item of another value are complaints', () => {
    const lost = half();
    lost.finalState.mine[0][at.OPS] = 3;
    expect(lost.round.judge(lost.finalState).wrong).toBe('3 items were pushed, but 2 were popped.');
    const other = half();
    other.finalState.mine[1][at.SUM] = 5;
    expect(other.round.judge(other.finalState).wrong).toMatch(/not the same ones that were pushed/);
  });

  test('when the producer has died, the consumer must find a prefix', () => {
    const { round, finalState } = half();
    expect(round.judge({ ...finalState, terminated: new Set([0]) }).wrong).toBeNull();
    const torn = half();
    torn.finalState.mine[1][at.OPS] = 0; // as if the first item had vanished
    expect(torn.round.judge({ ...torn.finalState, terminated: new Set([0]) }).wrong).toMatch(/^After a kill, item 1/);
  });

  test('when the consumer has died, no more may have terminated in than it can have made room for', () => {
    const { round, finalState } = half();
    const [, capacity] = /capacity (\d+)/.exec(round.says.join()) ?? [];
    finalState.mine[0][at.OPS] = Number(capacity) + 1;
    finalState.mine[0][at.ASKED] = Number(capacity) + 2;
    expect(round.judge({ ...finalState, terminated: new Set([1]) }).wrong).toBeNull();
    finalState.mine[0][at.OPS] = Number(capacity) + 2;
    expect(round.judge({ ...finalState, terminated: new Set([1]) }).wrong).toMatch(/^After a kill/);
  });
});

test('nobody looks into what the dead may have locked: the main thread would wait for ever', () => {
  const waiting = registry.subjects.flatMap(({ spec }) => {
    const kind = stressedKind(spec);
    if (typeof kind === 'string') return [];
    let isSetUp = false;
    const guarded = Object.fromEntries(
      Object.entries(spec).map(([name, value]) => {
        if (typeof value !== 'function') return [name, value];
        const call = (...args: unknown[]) => {
          // A map may say that its reads wait for nobody.
          const waits = !(spec.kind === 'map' && name === 'get' && spec.reads !== 'blocking');
          if (isSetUp && waits) throw new Error(`${spec.name} was called: ${name}`);
          return value(...args);
        };
        return [name, call];
      }),
    ) as unknown as AnySubject;
    const { round, finalState } = before(guarded);
    if (!round.survivorsMayBlock) return [];
    isSetUp = true;
    const all = new Set(round.workers.keys());
    expect(() => round.judge({ ...finalState, terminated: all }), spec.name).not.toThrow();
    return [spec.name];
  });
  expect(waiting).toEqual(expect.arrayContaining(['mpmc-mutex', 'stack-futex', 'deque-futex', 'map-futex', 'locked']));
});

test('a watched ring that loses an item is told by the operation that shows it, not by the totals', () => {
  const spec = specOf<RingSpec>('spsc-lamport');
  const kind = stressedKind(spec) as StressedKind;
  const random = createRandom(1);
  let round = kind.stage(spec, random, 2, false);
  while (!round.isRecorded) round = kind.stage(spec, random, 2, false);
  const words = new Int32Array(round.sizeWords);
  round.setUp(words, new Int32Array(at.CONTROL_WORDS));
  const logs = round.workers.map(() => new Int32Array(log.ENTRIES + 2 * log.ENTRY_WORDS));
  logs[0].set([log.PUSH, 8, 1, 10, 20], log.ENTRIES); // a push that succeeded, of an item that is not in the ring
  logs[0].set([1, 1], log.CALLS);
  const rest = { words, control: new Int32Array(at.CONTROL_WORDS), mine: [], terminated: new Set<number>() };
  const { wrong, culprits, history } = round.judge({ ...rest, logs });
  expect(wrong).toMatch(/tryPop\(\) → -1/);
  expect(culprits?.map((index) => history?.[index].name)).toContain('tryPop');
});

test('a lock that threads were inside more often than was counted is a complaint, but for those who died there', () => {
  const { round, finalState } = before(specOf<LockSpec>('recoverable'), 3);
  const ENTRIES = at.SHARED + 1; // as in drivers/_section.ts
  finalState.mine[0][at.OPS] = 4;
  finalState.mine[1][at.OPS] = 3;
  finalState.control[ENTRIES] = 7;
  expect(round.judge(finalState).wrong).toBeNull();
  finalState.control[ENTRIES] = 8;
  expect(round.judge(finalState).wrong).toBe(
    'There were 7 critical sections, but the plain counter reads 8: no mutual exclusion.',
  );
  expect(round.judge({ ...finalState, terminated: new Set([2]) }).wrong).toBeNull();
  finalState.control[ENTRIES] = 6;
  expect(round.judge({ ...finalState, terminated: new Set([2]) }).wrong).not.toBeNull();
});

test('threads in step make the same number of rounds, behind a dead one two fewer at most', () => {
  const mine = [3, 5].map((rounds) => {
    const own = new Int32Array(at.OWN_WORDS);
    own[at.OPS] = rounds;
    return own;
  });
  expect(judgeRounds('episodes', mine, new Set()).wrong).toBe(
    'The threads completed different numbers of episodes: 3, 5.',
  );
  expect(judgeRounds('episodes', mine, new Set([0]))).toEqual({ operations: 8, wrong: null });
  mine[1][at.OPS] = 6;
  expect(judgeRounds('episodes', mine, new Set([0])).wrong).not.toBeNull();
});

test('a lossy counter may hold the last increment of a killed thread, but no other that was not counted', () => {
  const spec = specOf<CounterSpec>('plain');
  const { round, finalState } = before(spec);
  for (let i = 0; i < 3; i++) spec.add(finalState.words, 0, 1);
  finalState.mine[0][at.SUM] = 2;
  expect(round.judge(finalState).wrong).toBe('2 increments, but the count grew by 3.');
  expect(round.judge({ ...finalState, terminated: new Set([0]) })).toMatchObject({ wrong: null, lost: 0 });
});

describe('a history of a counter', () => {
  const add = (calledAt: number, returnedAt: number): Operation => {
    return { thread: 0, name: 'add', args: [1], result: 0, calledAt, returnedAt };
  };
  const read = (result: number, calledAt: number, returnedAt: number): Operation => {
    return { thread: 1, name: 'read', args: [], result, calledAt, returnedAt };
  };

  test.for<[string, History, string | null]>([
    ['a read beside an addition may see it or not', [add(1, 5), read(0, 2, 3), read(1, 3, 4)], null],
    [
      'a read misses an addition that has ended',
      [add(1, 2), read(0, 3, 4)],
      'A read returned 0 after 1 addition had finished.',
    ],
    [
      'a read sees an addition before it begins',
      [read(1, 1, 2), add(3, 4)],
      'A read returned 1 when only 0 additions had started.',
    ],
    ['equal times overlap', [add(1, 2), read(0, 2, 3)], null],
    [
      'a later read sees less',
      [add(1, 9), read(1, 2, 3), read(0, 4, 5)],
      'A read returned 0 after an earlier one had returned 1.',
    ],
  ])('%s', ([, history, wrong]) => {
    expect(judgeCounterHistory(history).wrong).toBe(wrong);
  });
});

describe('a log', () => {
  function logOf(...calls: readonly (readonly number[])[]): Int32Array {
    const words = new Int32Array(log.ENTRIES + 8 * log.ENTRY_WORDS);
    for (const [nth, entry] of calls.entries()) words.set(entry, log.ENTRIES + nth * log.ENTRY_WORDS);
    words[log.CALLS] = calls.length;
    words[log.RETURNS] = calls.filter((entry) => entry.length === log.ENTRY_WORDS).length;
    return words;
  }
  const names = [
    { name: 'tryPush', hasArgument: true },
    { name: 'tryPop', hasArgument: false },
  ];

  test('reads as a history whose times go on where the clock wraps', () => {
    const first = logOf([0, 7, 1, 2 ** 31 - 10, 2 ** 31 - 5]);
    const second = logOf([1, 0, 7, -(2 ** 31), -(2 ** 31) + 20]);
    expect(readLogs([first, second], names)).toEqual([
      { thread: 0, name: 'tryPush', args: [7], result: 1, calledAt: 0, returnedAt: 5 },
      { thread: 1, name: 'tryPop', args: [], result: 7, calledAt: 10, returnedAt: 30 },
    ]);
  });

  test('of a thread that died in a call ends with a call that has not returned', () => {
    const [, open] = readLogs([logOf([0, 7, 1, 5, 6], [0, 8, 0, 9])], names);
    expect(open).toEqual({ thread: 0, name: 'tryPush', args: [8], calledAt: 4, returnedAt: Number.POSITIVE_INFINITY });
  });
});

test('the window shows the operations at fault, and a few on both sides', () => {
  const history = Array.from({ length: 200 }, (_, nth): Operation => {
    return {
      thread: nth % 2,
      name: 'tryPop',
      args: [],
      result: -1,
      calledAt: 1000 * nth,
      returnedAt: 1000 * nth + 500,
    };
  });
  const near = historyWindow(history, [50, 52]);
  expect(near).toHaveLength(1 + 13);
  expect(near.filter((line) => line.startsWith('>'))).toEqual([
    expect.stringMatching(/^> 5\.000 – 5\.500 +thread 0: tryPop\(\) → -1$/),
    expect.stringMatching(/^> 7\.000 – 7\.500 /),
  ]);
  const far = historyWindow(history, [50, 150]);
  expect(far.filter((line) => line.startsWith('>'))).toHaveLength(2);
  expect(far.length).toBeLessThan(30);
  expect(historyWindow(history, [])).toEqual([]);
});

test('about three in n rounds may show a violation when none did, and never all of them', () => {
  expect(atMost(1)).toBeCloseTo(0.95, 12); // whatever is in more than 95 % of rounds is seen in one, at 95 %
  expect(atMost(300)).toBeGreaterThan(0.0099);
  expect(atMost(300)).toBeLessThan(3 / 300);
});

test('who does not come back is told apart by what was waited for', () => {
  const about = { seconds: 20.004, isCut: false } as const;
  expect(hangComplaint([1], { awaited: 'progress', ...about })).toBe(
    'No thread made progress for 20 s, and thread 1 has not returned: a lost wake-up, a deadlock or a livelock.',
  );
  expect(hangComplaint([0, 2, 1], { awaited: 'progress', seconds: 2.01, isCut: true })).toMatch(
    /^No thread made progress for 2 s, and threads 0, 2 and 1 have not returned: .*shortened by an interrupt: run it again to be sure\.$/,
  );
  expect(hangComplaint([0, 2], { awaited: 'the end', ...about })).toBe(
    '20 s after the end of the round, threads 0 and 2 have not returned, although there was progress.',
  );
});

test('what a thread saw too early is told by what it waited for', () => {
  const told = (code: number, expected: number, found: number) => {
    const own = new Int32Array(at.OWN_WORDS);
    own.set([code, expected, found], at.WRONG);
    return complaintOf([own]);
  };
  expect(told(at.LEFT_EARLY, 2, 0)).toMatch(
    /^Thread 0 left episode 2 before all threads had arrived, .* \(read 0 instead of 2\)\.$/,
  );
  expect(told(at.LEFT_EARLY, 2, 4)).toMatch(/^Thread 0 left episode 2 when other threads were already further ahead /);
  expect(told(at.PASSED_EARLY, 4, 2)).toMatch(/^Thread 0 passed turn 5 before turn 4 had started, /);
  expect(told(at.WOKE_EARLY, 4, 3)).toMatch(/^Thread 0 returned from awaitCount before /);
});

test('a seed draws the same configuration again, and what it draws is within its bounds', () => {
  const request = requestOf({ subjects: [], seconds: 1 });
  for (const { spec } of registry.subjects) {
    const kind = stressedKind(spec);
    if (typeof kind === 'string') continue;
    for (let seed = 0; seed < 40; seed++) {
      const drawn = drawConfiguration(spec, kind, request, seed);
      const again = drawConfiguration(spec, kind, request, seed);
      const figures = ({ round, ...rest }: typeof drawn) => ({ ...rest, says: round.says, own: round.own });
      expect(figures(again)).toEqual(figures(drawn));
      const { backends, cpus, round, kill, mixture, roundMs } = drawn;
      expect(round.workers.length).toBeGreaterThanOrEqual(2);
      expect(round.workers.length).toBeLessThanOrEqual(request.mostThreads);
      expect([backends.length, cpus.length]).toEqual([round.workers.length, round.workers.length]);
      if (mixture === 'mixed') expect(new Set(backends).size).toBe(2);
      expect(describeRound(drawn)).toMatch(
        /^\d+ threads \((all (js|wasm)|(js|wasm)(, (js|wasm))+)\) (not pinned|on CPU \d+|on CPUs \d+(, \d+)* and \d+), for \d+ ms/,
      );
      expect(roundMs).toBeGreaterThanOrEqual(20);
      expect(kill === null || (kill.rank < backends.length && kill.afterMs < roundMs)).toBe(true);
      const words = new Int32Array(round.sizeWords);
      round.setUp(words, new Int32Array(at.CONTROL_WORDS));
      for (const { word, min, max } of Object.values(spec.tunables ?? {}))
        expect(words[word] >= min && words[word] <= max, `${spec.name}, seed ${seed}: ${words[word]}`).toBe(true);
    }
  }
});

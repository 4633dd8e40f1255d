import { expect, test } from 'vitest';
import { explore } from '../../../src/check/explore/explore.ts';
import { prepared } from '../../../src/check/explore/prepared.ts';
import { countedSection } from '../../../src/check/linearizable/models/counted-section.ts';
import { cacheLinesAfter, lineOf } from '../../../src/check/play/cache-lines.ts';
import { Session } from '../../../src/check/play/session.ts';
import type { Program } from '../../../src/check/program.ts';
import { smallProgram } from '../small-program.ts';

const SECTION = `
export function section(words: Words, data: Words): i32 {
  lock(words);
  const before = data[0];
  data[0] = (before + 1) | 0;
  Atomics.store(words, 0, 0);
  return before;
}`;
const LOCKS = {
  flag: 'while (Atomics.load(words, 0) !== 0) pause(); Atomics.store(words, 0, 1);',
  right: 'while (Atomics.exchange(words, 0, 1) !== 0) pause();',
  sleeper: 'while (Atomics.exchange(words, 0, 1) !== 0) park(words, 0, 1);',
  none: '',
};

function lockProgram(lock: keyof typeof LOCKS, threads = 2) {
  const region = (name: string) => ({ initial: new Int32Array(4), names: { [name]: 0 } });
  const rest: Partial<Program> = {
    regions: { words: region('STATE'), data: region('SECTIONS') },
    protects: 'data',
    model: countedSection({ refusals: 'when-overlapped' }),
  };
  const functions = `function lock(words: Words): void { ${LOCKS[lock]} }${SECTION}`;
  return smallProgram(
    functions,
    Array.from({ length: threads }, () => ['section']),
    rest,
  );
}

function begin(lock: keyof typeof LOCKS, threads?: number, events = {}): Session {
  const { program, sources } = lockProgram(lock, threads);
  return new Session({ ...prepared(program, events, sources), ...events });
}

test('both threads see that the flag is down, and a count is lost', () => {
  const session = begin('flag');
  for (const thread of [0, 1]) expect(session.step(thread)).toBe(true);
  expect(session.faults).toEqual([]);
  for (const thread of [0, 1, 0]) session.step(thread);
  const [inside] = session.faults;
  expect(inside).toMatchObject({ kind: 'race', steps: 5, preemptions: 4 });
  expect(inside.sentence).toBe('Threads 0 and 1 are in the critical section at the same time.');
  session.step(1);
  session.run(0);
  session.run(1);
  expect(session.hasEnded).toBe(true);
  expect(session.steps.flatMap(({ returned }) => returned).map(({ result }) => result)).toEqual([0, 0]);
  expect(session.faults.map(({ kind }) => kind)).toEqual(['race', 'not-linearizable']);
});

test('a thread runs until it waits for another one', () => {
  const session = begin('right');
  session.step(0);
  expect([session.run(1), session.run(1)]).toEqual([1, 1]);
  expect(session.run(0)).toBe(3);
  expect(session.run(1)).toBe(4);
  expect(session).toMatchObject({ hasEnded: true, faults: [], choices: [] });
});

test('steps can be taken back and made again, until another one is made', () => {
  const session = begin('right');
  for (const thread of [0, 1, 0]) session.step(thread);
  expect([1, 2].map((step) => session.goTo(step))).toEqual([true, true]);
  expect(session).toMatchObject({ path: [0, 1], ahead: 1 });
  session.step(1);
  expect(session).toMatchObject({ path: [0, 1, 1], ahead: 0 });
  expect([session.goTo(4), session.goTo(-1), session.goTo(0)]).toEqual([false, false, true]);
});

test.for([
  ['flag', 2],
  ['flag', 3],
  ['right', 2],
  ['right', 3],
  ['sleeper', 2],
  ['none', 2],
] as const)('%s with %i threads: the shortest way to break it is as short as the explorer’s', ([lock, threads]) => {
  const { program, sources } = lockProgram(lock, threads);
  const { failure } = explore(program, { strategy: 'exhaustive', sources });
  const session = begin(lock, threads);
  const search = session.shortestFault();
  expect(search.run(10_000)).toBe(true);
  const { way, isComplete } = search;
  expect(isComplete).toBe(true);
  expect(way?.fault.kind).toBe(failure?.kind);
  if (!way || !failure) return;
  expect(way.preemptions).toBe(failure.preemptions);
  expect(way.path.length).toBeLessThanOrEqual(failure.steps.length);
  session.play(way.path);
  expect(session.faults[0]).toMatchObject({ kind: failure.kind, steps: way.path.length });
  // The explorer's schedule shows the same here.
  expect(session.open(failure.schedule)).toBe(true);
  expect(session.faults[0]?.kind).toBe(failure.kind);
});

test('whether it can still go wrong depends on the steps made', () => {
  const session = begin('flag');
  const canFail = () => {
    const search = session.nextFault();
    search.run(10_000);
    return search.way !== null;
  };
  expect(canFail()).toBe(true);
  session.run(0); // the flag is down again, and one thread is left
  expect(canFail()).toBe(false);
});

test('threads crash and wake spuriously if the program allows it', () => {
  const session = begin('sleeper', 2, { spurious: true, crashes: 1 });
  for (const thread of [0, 1, 1]) session.step(thread);
  expect(session.choices.map(({ event, thread }) => `${event} ${thread}`)).toEqual([
    'step 0',
    'wakes-spuriously 1',
    'crashes 0',
    'crashes 1',
  ]);
  session.step(24);
  expect(session.faults[0]).toMatchObject({ kind: 'deadlock', preemptions: 2 }); // the crash is one
  expect(session.choices.map(({ event }) => event)).toEqual(['wakes-spuriously']);
  session.step(17);
  expect(session.run(1)).toBe(2); // it finds the lock held, and sleeps again
  expect(session.standings[1]).toContain('sleeps on STATE');
});

test('a schedule of other sources is played, and recognised', () => {
  const session = begin('right');
  for (const thread of [0, 1, 0]) session.step(thread);
  const other = begin('flag');
  expect(other.open(session.schedule)).toBe(false);
  expect(other.path).toEqual([0, 1, 0]);
  expect(() => other.open('nonsense')).toThrow('Expected a schedule like');
});

test('a line that two threads write moves with each access of the other one', () => {
  const session = begin('right');
  for (const thread of [0, 1, 1, 0]) session.step(thread);
  const lines = cacheLinesAfter(session.machine, session.path);
  const [state, data] = [0, 4].map((at) => lineOf(session.machine, at));
  expect(lines.transfers).toBe(1);
  expect([lines.of(state), lines.of(data)]).toEqual([
    ['invalid', 'modified'],
    ['shared', 'invalid'],
  ]);
});

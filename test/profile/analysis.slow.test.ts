/** The analysis of recorded programs whose true loss is known (recordings.ts). */
import { createRequire } from 'node:module';
import { describe, expect, test } from 'vitest';
import type { Cause } from '../../src/profile/analyse/account.ts';
import { analyse, type CpuUse } from '../../src/profile/analyse/analyse.ts';
import type { CpuProfile, State } from '../../src/profile/analyse/classify.ts';
import { sampledStates } from '../../src/profile/analyse/lanes.ts';
import { Threads } from '../../src/profile/analyse/threads.ts';
import type { Recording } from '../../src/profile/record/record.ts';
import { answerOf, hotFunctionText, notesOf, runText } from '../../src/profile/report/words.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { loadRecording } from './recordings.ts';

const machine = { cpus: 2, quota: null };
const load = (name: string) => loadRecording(name, temporaryFolder());
const shareOf = ({ rows }: CpuUse, cause: Cause) => rows.find((row) => row.cause === cause)!.share;

function profileOf(recording: Recording, baseline?: Recording) {
  const { use, ...analysis } = analyse(recording, machine, baseline);
  const profile = {
    schema: 'program-profile',
    schemaVersion: '1.3',
    command: [],
    machine,
    exit: null,
    use,
    ...analysis,
  } as const;
  const { headline, details } = answerOf(profile)!;
  expect(use!.rows.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1);
  return { use: use!, text: [headline, ...details, runText(use!, 2), ...notesOf(profile)].join(' ') };
}

test.each([
  ['clone', 'clone', 'worker.postMessage(message)'],
  ['process-messages', 'clone', 'child.send(message)'],
  ['spin', 'spin', 'Atomics.load('],
  ['blocked', 'blocked', 'Atomics.wait('],
  ['native-sleep', 'blocked', 'async worker()'],
  ['gc', 'gc', 'const grow'],
  ['one-long-task', 'imbalance', '48_271'],
  ['killed-children', 'start', 'fork('],
  ['awaiting-workers', 'waiting', undefined],
])('%s is diagnosed as %s, with its line and without a pattern', (name, cause, line) => {
  const { use } = profileOf(load(name));
  expect(use).toMatchObject({ verdict: { cause }, division: { pattern: null }, isMachineBusy: false });
  expect(use.rows.find((row) => row.cause === cause)?.site?.text).toEqual(line && expect.stringContaining(line));
  expect(shareOf(use, 'noCpu')).toBeLessThan(0.15);
});

test('the bound on the speedup is that of removing every loss, and cold code and tiny tasks have none', () => {
  const { use, text } = profileOf(load('awaiting-workers'));
  const bound = (1 - shareOf(use, 'profiler')) / shareOf(use, 'work');
  expect(Number(/at most ([\d.]+)x as fast/.exec(text)![1])).toBeCloseTo(bound, 1);
  for (const name of ['killed-children', 'small-tasks', 'many-listeners'])
    expect(profileOf(load(name)).text).not.toContain('as fast');
});

test("a program without workers uses as many CPUs as libuv's pool does", () => {
  expect(profileOf(load('native-only')).use).toMatchObject({ usableCpus: 2, hottest: [] });
});

test('a program without workers is told how many processes it has started', () => {
  expect(profileOf(load('many-processes')).text).toContain('no workers, but 40 child processes.');
});

test("work in libuv's pool is named", () => {
  const { text } = profileOf(load('native-pool'));
  expect(text).toMatch(/libuv's pool, did (9\d|100) % of the useful work/);
  expect(profileOf(load('balanced')).text).not.toContain('libuv');
});

test.each(['silent-children', 'other-program'])('the CPU time of %s has no samples, and is not waiting', (name) => {
  const { use } = profileOf(load(name));
  expect(shareOf(use, 'unsampled')).toBeGreaterThan(0.6);
  expect(use.verdict).toEqual({ type: 'unseen-threads' });
});

test('without counters, the samples alone give the diagnosis', () => {
  expect(profileOf({ ...load('clone'), counters: new Map() }).use.verdict).toMatchObject({ cause: 'clone' });
});

test.each([4, 5])('samples that all come %i ms apart are not late', (intervalMs) => {
  const samples = Array.from({ length: 100 }, (_, index) => index % 2);
  const timeDeltas = samples.map(() => 1000 * intervalMs);
  const profile: CpuProfile = { nodes: [], startTime: 0, endTime: 100_000 * intervalMs, samples, timeDeltas };
  const byNode = new Map<number, State>([
    [0, { activity: 'work', stack: undefined }],
    [1, { activity: 'clone', stack: undefined }],
  ]);
  const life = { offsetMs: 0, bornMs: 0, readyMs: 0, lastSeenMs: 0, origin: undefined };
  const { states } = sampledStates(profile, byNode, life, { fromMs: 0, tickMs: 1, ticks: 1000 });
  expect(states.filter(({ activity }) => activity === 'clone').length / states.length).toBeCloseTo(0.5, 1);
});

describe('the division of the work', () => {
  test.each([
    ['one-at-a-time', /busy at once: 0\.\d on average/],
    ['one-worker', /Their shares: 100 %, 0 %/],
    ['small-tasks', /sent 50,000 messages .* µs per message/],
    ['many-listeners', /had 9,000 message listeners/],
  ])('%s is observed, and shows in the facts', (pattern, fact) => {
    const { use, text } = profileOf(load(pattern));
    expect(use.division?.pattern).toBe(pattern);
    expect(text).toMatch(fact);
  });

  test('a cluster with one busy worker is told nothing about requests, which are not counted', () => {
    const { use, text } = profileOf(load('cluster'));
    expect(use).toMatchObject({ verdict: { cause: 'imbalance' }, division: { pattern: null } });
    expect(text).not.toMatch(/request|connection/);
  });

  test('a pool that keeps up with its arrivals has spare capacity', () => {
    const { use, text } = profileOf(load('paced'));
    expect(use).toMatchObject({ verdict: { type: 'spare-capacity' }, division: { pattern: null } });
    expect(text).not.toMatch(/loss|as fast/);
  });

  test.each([
    ['overloaded', 'one-worker'],
    ['sleeps-in-turn', 'one-at-a-time'],
  ])('%s has a loss, although timers send its tasks', (name, pattern) => {
    expect(profileOf(load(name)).use).toMatchObject({ verdict: { type: 'loss' }, division: { pattern } });
  });

  test("short tasks that work in Node's functions are not small", () => {
    const recording = load('logging');
    for (const { messages } of recording.events.progress) Object.assign(messages, { sent: 1e5, received: 1e5 });
    expect(profileOf(recording).use.division?.pattern).toBeNull();
  });

  test.each([
    [4, ['main', 'worker']],
    [0, ['main']],
  ])("a package's command that sends %i messages to its one child has the threads %j", (sent, roles) => {
    const { events, ...recording } = load('process-messages');
    const [parent, child] = events.thread;
    const thread = [{ ...parent, script: createRequire(import.meta.url).resolve('tsx/cli') }, child];
    const progress = events.progress.map((event) => ({ ...event, messages: { ...event.messages, sent } }));
    const threads = new Threads({ ...recording, counters: new Map(), events: { ...events, thread, progress } });
    expect(threads.all.map((event) => threads.roleOf(event))).toEqual(roles);
  });

  test('oversubscribed and replaced workers are stated', () => {
    expect(profileOf(load('oversubscribed')).text).toContain('Oversubscribed: 8 workers on 2 CPUs.');
    expect(profileOf(load('killed-children')).text).toMatch(
      /Workers were replaced: \d+ started, and at most \d existed/,
    );
    expect(profileOf(load('balanced')).text).not.toMatch(/Oversubscribed|replaced/);
  });

  test('workers that take turns are idle beside a busy one, and do not wait for I/O', () => {
    const { use, text } = profileOf(load('one-at-a-time'));
    expect(use.verdict).toMatchObject({ cause: 'imbalance' });
    expect(use.division?.busyWorkers).toBeCloseTo(0.9, 0.5);
    expect(use.division?.shares[0].share).toBeCloseTo(0.5, 1);
    expect(text).toMatch(/sent 60 messages and received 60, and the workers worked for \d\d ms per message/);
  });

  test('a balanced program gets neither a cause nor a pattern', () => {
    const { use } = profileOf(load('balanced'));
    expect(use).toMatchObject({ verdict: { type: 'no-clear-loss' }, division: { pattern: null } });
    expect(shareOf(use, 'work')).toBeGreaterThan(0.7);
  });
});

describe('the busy phase', () => {
  test("leaves out a server's idle seconds", () => {
    const { use, text } = profileOf(load('server'));
    expect(use.verdict).toMatchObject({ cause: 'clone' });
    expect(use.wallMs - use.busyMs).toBeGreaterThan(3800);
    expect(text).toContain('The shares are of its busy phase');
  });

  test('is the whole run of a program that ends by itself, whose pauses are a loss', () => {
    const recording = load('server');
    const { use } = profileOf({ ...recording, events: { ...recording.events, listen: [] } });
    expect(use).toMatchObject({ verdict: { cause: 'waiting' }, busyMs: use.wallMs });
  });
});

test('the hottest functions include those of Node.js, with their caller', () => {
  const texts = profileOf(load('logging')).use.hottest.map(hotFunctionText);
  expect(texts[0]).toMatch(/^inspect \(node:.*\), called by logAll \(short\.mjs:\d+\)$/);
  expect(profileOf(load('preparation')).use.hottest[0].site.text).toContain('new Intl.DateTimeFormat');
});

describe('--baseline', () => {
  test('exposes false sharing, which otherwise looks like work', () => {
    const recording = load('false-sharing');
    expect(profileOf(recording).use.verdict).toEqual({ type: 'no-clear-loss' });
    const { use } = profileOf(recording, load('false-sharing.baseline'));
    expect(use.verdict).toMatchObject({ cause: 'interference' });
    expect(use.slowdown).toBeGreaterThan(2);
  });

  test("compares the work of libuv's pool too", () => {
    const { use } = profileOf(load('native-pool'), load('native-pool.baseline'));
    expect(use.slowdown).toBeCloseTo(1, 0);
    expect(shareOf(use, 'interference')).toBe(0);
  });

  test('finds no slowdown in independent work', () => {
    const { use } = profileOf(load('balanced'), load('balanced.baseline'));
    expect(use).toMatchObject({ verdict: { type: 'no-clear-loss' }, slowdown: expect.any(Number) });
    expect(shareOf(use, 'interference')).toBe(0);
  });

  test('does not compare with a run that ended differently', () => {
    const failed = { ...load('false-sharing.baseline'), exit: { code: 1, signal: null } };
    expect(profileOf(load('false-sharing'), failed).use.slowdown).toBe('incomparable');
  });
});

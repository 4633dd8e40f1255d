/** The stage builders of `crosscore/exercise`. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { climb } from '../../src/course/climb.ts';
import { exerciseIn } from '../../src/course/find.ts';
import { selfcheck } from '../../src/course/selfcheck.ts';
import {
  caseStage,
  createRandom,
  defineExercise,
  type Fault,
  fail,
  type NodeProgram,
  networkStage,
  pass,
  randomFaults,
  type Stage,
  type Verdict,
} from '../../src/exercise.ts';

const NAMED = { name: 'stage', property: 'It holds.' };

async function graded<Program>(stage: Stage<Program>, program: Program, seed?: number) {
  const about = { id: '20.1', title: '', task: '', minutes: 1, writes: 'program', hints: ['', '', ''] } as const;
  const exercise = defineExercise({ ...about, stages: [stage] });
  return (await Array.fromAsync(climb(exercise, { path: 'mine.ts', program }, { effort: 'default', seed })))[0];
}

test('cases: each size and seed has its own random values, and a replay gets the same ones', async () => {
  const seen: number[] = [];
  const stage = caseStage({ ...NAMED, sizes: [1, 2], check: (_, { random }) => void seen.push(random.next()) });
  expect(await graded(stage, null)).toMatchObject({ trials: 40, outcome: { verdict: 'pass' } });
  expect(new Set(seen).size).toBe(40);
  await graded(stage, null, 7);
  expect(seen.slice(40)).toEqual([seen[6], seen[26]]);
});

test('cases: a sentence fails, costs count against the budget, and a boolean is an error of the author', async () => {
  const outcome = async (check: () => unknown) =>
    (await graded(caseStage({ ...NAMED, budget: { calls: 2 }, check: check as () => Verdict }), null)).outcome;
  expect(await outcome(async () => 'No.')).toEqual({ verdict: 'fail', sentence: 'No.' });
  expect(await outcome(() => pass({ calls: 2 }))).toEqual({ verdict: 'pass', costs: { calls: 2 } });
  expect(await outcome(() => pass({ calls: 3 }))).toMatchObject({ sentence: 'Expected at most 2 calls, found 3.' });
  await expect(outcome(() => false)).rejects.toThrow("from a stage's check, found false");
});

const greeting = (replies: number): NodeProgram => ({
  init: (context) => context.send(context.peers[0], { type: 'hello' }),
  onMessage(context, from, message) {
    for (let i = 0; i < replies; i++) context.send(from, message);
  },
});

test('networks: a failure has the nodes, the generated faults and the trace, unless it brings its own', async () => {
  const own = fail('Mine.', { nodes: ['x'], trace: { flights: [], notes: [] }, faults: [] });
  const stage = (verdict: Verdict) =>
    networkStage({
      ...NAMED,
      sizes: [3],
      topology: 'line',
      faults: ({ random, nodes }) => randomFaults(random, nodes, ['skew'], 1000),
      check: (network) => network.run(1000) ?? verdict,
    });
  expect((await graded(stage('No.'), greeting(0))).outcome).toMatchObject({
    sentence: 'No.',
    story: { nodes: ['n0', 'n1', 'n2'], faults: [{ kind: 'skew' }], trace: { flights: { length: 3 } } },
  });
  expect((await graded(stage(own), greeting(0))).outcome).toEqual(own);
  expect((await graded(stage(null), greeting(0))).outcome.verdict).toBe('pass');
});

test('networks: messages that multiply fail at the limit', async () => {
  const stage = networkStage({
    ...NAMED,
    seeds: 1,
    topology: { a: ['b'], b: ['a'] },
    maxMessages: 1000,
    nodeProgram: (replies: number) => greeting(replies),
    check: (network) => void network.run(2000),
  });
  expect((await graded(stage, 1)).outcome.verdict).toBe('pass');
  expect((await graded(stage, 2)).outcome).toMatchObject({
    sentence: 'The nodes sent more than 1,000 messages in 800 ms.',
  });
});

test('networks: FIFO links keep the order despite delays, and the trace can show the clients', async () => {
  const burst: NodeProgram = {
    init() {},
    onMessage(context, from, { type, msg_id }) {
      if (type !== 'go') return;
      for (let i = 0; i < 20; i++) context.send('b', { type: 'item', msg_id: i });
      context.send(from, { type: 'sent', in_reply_to: msg_id });
    },
  };
  const stage = (isFifo: boolean) =>
    networkStage({
      ...NAMED,
      topology: { a: ['b'], b: [] },
      faults: [{ kind: 'delay', chance: 0.5, byMs: 500, startMs: 0, endMs: 1 }],
      isFifo,
      tracesClients: true,
      check(network) {
        network.request('a', { type: 'go' });
        network.run(1000);
        return network.trace.flights.every(({ arrivedStep }, i) => arrivedStep === 3 + i) ? null : 'Reordered.';
      },
    });
  expect((await graded(stage(true), burst)).outcome.verdict).toBe('pass');
  expect((await graded(stage(false), burst)).outcome).toMatchObject({
    story: { trace: { notes: [{ text: 'client: go' }, { text: 'reply: sent' }] } },
  });
});

test('random faults end in time and spare a majority', () => {
  const kinds: Fault['kind'][] = ['drop', 'duplicate', 'delay', 'partition', 'crash', 'pause', 'skew'];
  for (let seed = 1; seed <= 50; seed++) {
    const faults = randomFaults(createRandom(seed), ['a', 'b', 'c', 'd', 'e', 'f'], kinds, 1000);
    expect(faults.map(({ kind }) => kind)).toEqual(kinds);
    for (const fault of faults) {
      expect(0 <= fault.startMs && fault.startMs < fault.endMs && fault.endMs <= 1000).toBe(true);
      if ('nodes' in fault) expect([1, 2]).toContain(fault.nodes.length);
    }
  }
});

test('interleavings: the stub fails with its TODO, the solution passes, and mistakes get their diagnoses', async () => {
  const found = await exerciseIn(join(import.meta.dirname, 'fixtures/20.2-ticket'));
  expect(await selfcheck(found, 'quick')).toEqual([]);
});

/** Every protocol keeps its consistency under faults, and each of its seeded bugs is found. `SEEDS=10000` tries more. */
import { describe, expect, test } from 'vitest';
import { findProtocols, withProtocolBug } from '../../src/replication/find.ts';
import { mixedScenarioOf } from '../../src/replication/mix.ts';
import { OUTAGES } from '../../src/replication/outage.ts';
import { shrink } from '../../src/replication/shrink.ts';
import { runTrial, scenarioOf } from '../../src/replication/trial.ts';
import { HELD_OUT, TUNED } from './published-bugs.ts';

const SEEDS = Number(process.env.SEEDS ?? 200);
/** As many as `nemesis` tries by default. */
const MAX_SEEDS_PER_BUG = 1500;

describe.for(await findProtocols())('$protocol.name', { timeout: 600_000 }, (found) => {
  const { protocol, bugs } = found;

  test(`keeps its consistency with ${SEEDS} seeds, serves during every outage, and most operations succeed`, () => {
    const [outcomes, outages] = [[] as string[], new Set<string>()];
    for (let seed = 1; seed <= SEEDS; seed++) {
      const { failure, history, outage } = runTrial(protocol, mixedScenarioOf(protocol, seed));
      expect(failure, `seed ${seed}`).toBeNull();
      outcomes.push(...history.map(({ outcome }) => outcome));
      if (outage?.isAvailable) outages.add(outage.kind);
    }
    expect(outcomes.filter((outcome) => outcome === 'ok').length).toBeGreaterThan(outcomes.length / 2);
    expect(outages).toEqual(new Set(OUTAGES));
  });

  test('has seeded bugs', () => {
    expect(bugs.length).toBeGreaterThan(0);
  });

  test.for(bugs)('the bug $name is found by its damage alone', async (bug) => {
    const broken = await withProtocolBug(found, bug);
    const isCaught = (seed: number) =>
      runTrial(broken, mixedScenarioOf(broken, seed), { checksRules: false }).failure?.sentence.includes(bug.caughtBy);
    expect(Array.from({ length: MAX_SEEDS_PER_BUG }, (_, i) => i + 1).find(isCaught)).toBeDefined();
  });
});

async function brokenBy({ protocol: name, ...bug }: (typeof TUNED)[number]) {
  const found = (await findProtocols()).find(({ protocol }) => protocol.name === name)!;
  return [found.protocol, await withProtocolBug(found, { ...bug, caughtBy: '', replicas: 3 })];
}

test.for([...TUNED, ...HELD_OUT].filter(({ seed }) => seed !== null))(
  '$protocol fails with the bug $name, and passes that seed without it',
  async (bug) => {
    const verdicts = (await brokenBy(bug)).map(
      (one) => runTrial(one, mixedScenarioOf(one, bug.seed!)).failure?.verdict,
    );
    expect(verdicts).toEqual([undefined, 'fail']);
  },
);

test('an outage that stops a protocol is a failure only if the protocol promises availability', async () => {
  const bug = TUNED.find(({ name }) => name === 'needs-all')!;
  const [, broken] = await brokenBy(bug);
  const scenario = mixedScenarioOf(broken, bug.seed!);
  expect(runTrial(broken, scenario).failure?.sentence).toMatch(/the only fault is an outage of n\d/);
  expect(runTrial({ ...broken, availableDuring: [] }, scenario)).toMatchObject({
    failure: null,
    outage: { isAvailable: false },
  });
  expect(() => runTrial({ ...broken, maxDown: () => 1.5 }, scenario)).toThrow(
    'Expected maxDown to return a whole number',
  );
});

test('the mix has even sizes, only tolerated faults, and triggers whose faults repeat the run', async () => {
  const { protocol: raft } = (await findProtocols()).find(({ protocol }) => protocol.name === 'raft')!;
  const protocol = { ...raft, tolerates: ['partition', 'delay'] } as const;
  const [sizes, kinds] = [new Set<number>(), new Set<string>()];
  for (let seed = 1; seed <= 30; seed++) {
    const scenario = mixedScenarioOf(protocol, seed);
    expect(mixedScenarioOf(protocol, seed, scenario.replicas)).toEqual(scenario);
    const { struck, history } = runTrial(protocol, scenario);
    expect(runTrial(protocol, { ...scenario, faults: struck, triggers: [] }).history, `seed ${seed}`).toEqual(history);
    sizes.add(scenario.replicas);
    for (const { kind } of struck) kinds.add(kind);
  }
  expect([sizes, kinds]).toEqual([new Set([3, 4, 5]), new Set(protocol.tolerates)]);
});

test('a failure shrinks to fewer faults and a short trace, and repeats', async () => {
  const found = (await findProtocols()).find(({ protocol }) => protocol.name === 'raft')!;
  const broken = await withProtocolBug(found, found.bugs.find(({ name }) => name === 'leader-reads-locally')!);
  const failing = Array.from({ length: 200 }, (_, i) => scenarioOf(broken, i + 1)).find(
    (one) => runTrial(broken, one).failure,
  )!;
  const { scenario, failure, run } = shrink(broken, failing);
  expect(scenario.faults.length).toBeLessThan(failing.faults.length / 2);
  expect(run.trace.flights.length).toBeLessThanOrEqual(60);
  expect(runTrial(broken, scenario).failure).toEqual(failure);
});

test.for([
  ['zab', 'local reads', {}, false],
  ['zab', 'sync on every read', { workload: { fields: { sync: true } } }, true],
  ['dynamo', 'majority quorums', {}, false],
  ['raft', 'crashes that erase the disk', { tolerates: ['amnesia'], invariant: () => () => undefined }, false],
] as const)('%s with %s: is it linearizable?', async ([name, , change, expected]) => {
  const { protocol } = (await findProtocols()).find((found) => found.protocol.name === name)!;
  const changed = { ...protocol, ...change, consistency: 'linearizable' } as const;
  const isStale = (seed: number) => {
    try {
      return runTrial(changed, scenarioOf(changed, seed, 3)).failure?.property === 'consistency';
    } catch (error) {
      if (expected) throw error;
      return false; // a replica that has lost committed entries may also throw
    }
  };
  expect(!Array.from({ length: 100 }, (_, i) => i + 1).some(isStale)).toBe(expected);
});

test.for([
  ['multi-paxos', 4292],
  ['zab', 2310],
  ['zab', 9445],
] as const)('the checker decides a history of %s in which many outcomes are unknown', async ([name, seed]) => {
  const { protocol } = (await findProtocols()).find((found) => found.protocol.name === name)!;
  const { failure, history } = runTrial(protocol, mixedScenarioOf(protocol, seed));
  expect(history.filter(({ outcome }) => outcome === 'unknown').length).toBeGreaterThan(10);
  expect(failure).toBeNull();
});

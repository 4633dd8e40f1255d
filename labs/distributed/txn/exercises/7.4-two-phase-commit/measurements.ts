/** The chart's values and the tables' rows. */
import { createRandom, latency, ms } from 'crosscore/exercise';
import { locksOf } from './checks.ts';
import { COORDINATOR, type Protocol, run, type Scenario } from './cluster.ts';
import { commitPairs } from './commit-wait.ts';
import { saga } from './saga.ts';
import { anyFaults, DELAY_MS } from './scenarios.ts';

export const SAGA = saga({ isIdempotent: true });
export const RUNS = 50;

/** One transaction that all three participants can commit, and one crash. The locks are those of the other nodes. */
export function afterCrash(protocol: Protocol, node: string, startMs: number, downMs: number) {
  const participants = ['n1', 'n2', 'n3'];
  const endMs = startMs + downMs;
  const scenario: Scenario = {
    ...{ participants, latency: latency.constant(DELAY_MS), endMs },
    transactions: [{ id: 't1', participants, refusing: [], requestsMs: [0] }],
    faults: [{ kind: 'crash', nodes: [node], startMs, endMs }],
  };
  const history = run(protocol, scenario);
  const locks = locksOf(history, scenario).filter((lock) => lock.node !== node);
  return {
    outcome: String(history.events.find(({ kind }) => kind === 'reply')?.reply),
    lockedMs: Math.max(0, ...locks.map((lock) => lock.endMs - lock.startMs)),
  };
}

export function blockingRows(protocol: Protocol): string[][] {
  const crashes = [
    ['a participant, before it votes', 'n1', 5],
    ['a participant, after it has voted', 'n1', 15],
    ['the coordinator, before the votes arrive', COORDINATOR, 15],
    ['the coordinator, after it has sent commit', COORDINATOR, 25],
  ] as const;
  return crashes.map(([label, node, atMs]) => {
    const { outcome, lockedMs } = afterCrash(protocol, node, atMs, 10_000);
    return [label, outcome, ms(lockedMs)];
  });
}

/** The scenarios of the stage 'any faults'. */
function sagaRow(label: string, protocol: Protocol): string[] {
  let [lockedMs, exposed, wrong] = [0, 0, 0];
  for (let seed = 1; seed <= RUNS; seed++) {
    const scenario = anyFaults({ size: 3, random: createRandom(seed) });
    const history = run(protocol, scenario, seed);
    for (const { startMs, endMs } of locksOf(history, scenario)) lockedMs = Math.max(lockedMs, endMs - startMs);
    for (const { id, participants } of scenario.transactions) {
      const events = history.events.filter((one) => one.id === id);
      const count = (kind: string, node: string) =>
        events.filter((one) => one.kind === kind && one.node === node).length;
      const expected = events.some(({ reply }) => reply === 'committed') ? 1 : 0;
      if (expected === 0 && participants.some((node) => count('commit', node) > 0)) exposed++;
      if (participants.some((node) => count('commit', node) - count('compensate', node) !== expected)) wrong++;
    }
  }
  return [label, ms(lockedMs), String(exposed), String(wrong)];
}

export const sagaRows = (protocol: Protocol): string[][] => [
  sagaRow('two-phase commit', protocol),
  sagaRow('saga', SAGA),
  sagaRow('saga, not idempotent', saga({ isIdempotent: false })),
];

export const commitWaitRows = (): string[][] =>
  [0, 1, 2, 3, 4, 8].map((boundMs) => {
    const { pairs, anomalies, latencyMs } = commitPairs(boundMs);
    return [ms(boundMs), ms(latencyMs), `${anomalies} of ${pairs}`];
  });

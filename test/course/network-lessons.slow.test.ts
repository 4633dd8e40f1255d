/** What lessons 8 to 11 say about their programs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import * as election from '../../labs/lessons/programs/election.ts';
import { onCharge, onChargeOnce } from '../../labs/lessons/programs/payment.ts';
import { type Message, onMajority, scoreboard, writeBack } from '../../labs/lessons/programs/scoreboard.ts';
import { edit, editLogically, titles } from '../../labs/lessons/programs/title.ts';
import { replacedLeader } from '../../scripts/sync/lessons/network/raft-run.ts';
import { layOut } from '../../scripts/sync/lessons/network/run-layout.ts';
import * as runs from '../../scripts/sync/lessons/network/runs.ts';
import { mesh, runScript, type ScriptedRun } from '../../scripts/sync/lessons/network/script.ts';
import { LESSONS } from '../../src/course/lessons.ts';
import { exploreOrders } from '../../src/net/delivery-orders.ts';
import type { Fault } from '../../src/net/faults.ts';
import { longTailed, uniform } from '../../src/net/latency.ts';
import { Network } from '../../src/net/network.ts';
import type { Topology } from '../../src/net/topologies.ts';
import type { Run } from '../../src/net/trace.ts';
import { violationOf } from '../../src/replication/consistency.ts';
import type { Call } from '../../src/replication/history.ts';

const ALWAYS = { startMs: 0, endMs: Number.POSITIVE_INFINITY };
const UNRELIABLE: Fault[] = [
  { kind: 'drop', chance: 0.3, ...ALWAYS },
  { kind: 'duplicate', chance: 0.3, ...ALWAYS },
  { kind: 'delay', chance: 0.3, byMs: 1000, ...ALWAYS },
];

const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
const mean = (values: number[]): number => values.reduce((sum, value) => sum + value) / values.length;
const msText = (ms: number): string => `${Number(ms.toPrecision(2)).toLocaleString('en-US')} ms`;
const linesOf = (lesson: string): string[] => readFileSync(join(LESSONS, lesson), 'utf8').split('\n');

function notesAt({ trace }: Run, node: string): string[] {
  return trace.notes.filter((note) => note.node === node).map(({ text }) => text);
}

describe('lost messages', () => {
  const chargesOf = ({ network }: ReturnType<typeof runs.onePayment>) => network.diskOf('bank')?.ledger.length;

  test.for([runs.lostReceipt, runs.overtakenCharge])(
    'a retry charges twice, unless the bank deduplicates: %#',
    (run) => {
      expect(chargesOf(run(onCharge))).toBe(2);
      expect(chargesOf(run(onChargeOnce))).toBe(1);
    },
  );

  test('the repair survives an unreliable link and a restart, but not amnesia', () => {
    const crash = { kind: 'crash', nodes: ['bank'], startMs: 250, endMs: 260 } as const;
    for (const seed of upTo(50))
      expect(chargesOf(runs.onePayment(onChargeOnce, { seed, faults: [...UNRELIABLE, crash] })), `seed ${seed}`).toBe(
        1,
      );
    expect(chargesOf(runs.onePayment(onChargeOnce, { faults: [{ ...crash, forgets: true }] }))).toBe(0);
  });

  test("a late write replaces the successor's, unless the store fences it off", () => {
    expect(notesAt(runs.lateWrite({ isFenced: false }), 'store')).toEqual(["worker B's data", "worker A's data"]);
    expect(notesAt(runs.lateWrite({ isFenced: true }), 'store')).toEqual(["worker B's data"]);
  });

  test.for([50, 300, 3000])('the table has the cost of a timeout of %i ms', (timeoutMs) => {
    const faults: Fault[] = [{ kind: 'drop', chance: 0.1, ...ALWAYS }];
    const payments = upTo(10_000).map((seed) =>
      runs.onePayment(onChargeOnce, { seed, faults, latency: uniform(50, 150) }, timeoutMs),
    );
    const flightsTo = (node: string) => payments.map(({ trace }) => trace.flights.filter(({ to }) => to === node));
    const requests = mean(flightsTo('bank').map(({ length }) => length));
    const waitsMs = flightsTo('shop').map((receipts) =>
      Math.min(...receipts.flatMap(({ arrivedMs }) => arrivedMs ?? [])),
    );
    expect(new Set(payments.map(chargesOf))).toEqual(new Set([1]));
    expect(linesOf('8-lost-messages.md')).toContain(
      `| ${msText(timeoutMs)} | ${requests.toFixed(1)} | ${msText(mean(waitsMs))} |`,
    );
  });
});

describe('order without coordination', () => {
  const replicas = ['A', 'B', 'C', 'D', 'E'];
  const textsOf = ({ nodes, network }: ReturnType<typeof runs.skewedEdit>) =>
    nodes.map((node) => network.stateOf(node)?.text);

  /** Returns when all replicas have the title of the last author, which wins the tie. */
  function convergenceMs(authors: string[], intervalMs: number, seed: number, faults: Fault[] = []): number {
    const network = new Network(titles(editLogically), mesh(replicas), { seed, faults });
    for (const text of authors) network.request(text, { type: 'edit', text });
    let doneMs = Number.POSITIVE_INFINITY;
    network.afterStep = () => {
      if (replicas.every((node) => network.stateOf(node)?.text === authors.at(-1)))
        doneMs = Math.min(doneMs, network.nowMs);
    };
    for (let round = 1; round < 100 && !Number.isFinite(doneMs); round++) {
      for (const node of replicas) network.request(node, { type: 'gossip' });
      network.run(round * intervalMs);
    }
    return doneMs;
  }

  test('a skewed clock discards the later edit, and a Lamport clock keeps it', () => {
    expect(textsOf(runs.skewedEdit(edit))).toEqual(['Draft', 'Draft']);
    expect(textsOf(runs.skewedEdit(editLogically))).toEqual(['Final', 'Final']);
  });

  test('gossip converges over unreliable links, also after concurrent edits', () => {
    expect(textsOf(runs.relayedEdit())).toEqual(['Final', 'Final', 'Final']);
    for (const seed of upTo(20))
      expect(convergenceMs(['A', 'C'], 100, seed, UNRELIABLE), `seed ${seed}`).toSatisfy(Number.isFinite);
  });

  test('an update waits for its cause', () => {
    expect(notesAt(runs.overtakenCause(), 'C')).toEqual(['holds it back', 'shows folder', 'shows file']);
  });

  test.for([100, 1000, 5000])('the table has the cost of gossip every %i ms', (intervalMs) => {
    const staleMs = mean(upTo(50).map((seed) => convergenceMs(['A'], intervalMs, seed)));
    const perSecond = (1000 * replicas.length) / intervalMs;
    expect(linesOf('9-order-without-coordination.md')).toContain(
      `| ${msText(intervalMs)} | ${perSecond} | ${msText(staleMs)} |`,
    );
  });
});

describe('quorums', () => {
  function isLinearizable({ requests }: ScriptedRun<Message>): boolean {
    const zero = { type: 'write', score: 0 } as const;
    const initial = { node: 'A', message: zero, reply: zero, atMs: -2, repliedMs: -1 };
    const history = [initial, ...requests].map(({ node, message, reply, atMs, repliedMs }, index): Call => {
      const isRead = message.type === 'read';
      const endMs = repliedMs ?? Number.POSITIVE_INFINITY;
      return {
        client: `client${index}`,
        node,
        operation: isRead ? { type: 'read', key: 0 } : { type: 'write', key: 0, value: message.score },
        outcome: reply ? 'ok' : 'unknown',
        ...(reply && { result: isRead ? { type: 'read_ok', value: reply.score } : { type: 'write_ok' } }),
        calledAt: atMs,
        returnedAt: endMs,
        startMs: atMs,
        endMs,
        isFinal: false,
      };
    });
    return violationOf(history, 'linearizable') === null;
  }

  function failingSeeds(endPhase: typeof onMajority): number[] {
    const nodes = ['A', 'B', 'C'];
    const requests = upTo(18).map(
      (step) => [50 * step, nodes[step % 3], { type: step % 6 === 1 ? 'write' : 'read', score: step }] as const,
    );
    const script = { topology: mesh(nodes), requests, faults: UNRELIABLE, latency: longTailed(5) };
    return upTo(40).filter((seed) => !isLinearizable(runScript(scoreboard(endPhase), { ...script, seed })));
  }

  test('a read goes back in time, unless reads write back', () => {
    const both = [onMajority, writeBack].map(runs.readsDuringWrite);
    expect(both.map(({ requests }) => requests.map(({ reply }) => reply?.score).join())).toEqual(['1,1,0', '1,1,1']);
    expect(both.map(isLinearizable)).toEqual([false, true]);
  });

  test('random faults break only the program without write-back', () => {
    expect(failingSeeds(onMajority)).not.toEqual([]);
    expect(failingSeeds(writeBack)).toEqual([]);
  });

  test('only the majority answers during a partition', () => {
    expect(runs.readInMinority().requests.map(({ reply }) => reply !== null)).toEqual([true, false]);
  });
});

describe('consensus', () => {
  const leadersOf = ({ nodes, network }: ReturnType<typeof runs.lostCopy>) =>
    nodes.filter((node) => network.stateOf(node)?.isLeader);

  function isSafeInEveryOrder(program: typeof election.failover, topology: Topology): boolean {
    const started: typeof program = {
      ...program,
      init(node) {
        program.init(node);
        if (['A', 'B'].includes(node.self)) program.onMessage(node, node.self, { type: 'start', name: node.self });
      },
    };
    return exploreOrders(started, topology, (states) => states.filter(({ isLeader }) => isLeader).length < 2)
      .isComplete;
  }

  test('all threads learn the winner of the first compare-and-swap', () => {
    const words = new Int32Array(new SharedArrayBuffer(4));
    expect([2, 3, 1].map((self) => election.elect(words, self))).toEqual([2, 2, 2]);
  });

  test('a failover elects two leaders', () => {
    const run = runs.lostCopy();
    expect(leadersOf(run)).toEqual(['A', 'B']);
    expect(isSafeInEveryOrder(election.failover, mesh(run.nodes))).toBe(false);
  });

  test('a majority vote never elects two leaders, but may elect none', () => {
    expect(isSafeInEveryOrder(election.majorityVote, runs.VOTERS)).toBe(true);
    expect(leadersOf(runs.splitVote())).toEqual([]);
  });

  test('a higher ballot adopts the value of a lower one, or stops it', () => {
    const endsOf = (run: Run) => ['p1', 'p2'].map((node) => notesAt(run, node).at(-1));
    expect(endsOf(runs.adoptedValue())).toEqual(['decides red', 'decides red']);
    expect(endsOf(runs.preemptedBallot())).toEqual(['wants red', 'decides green']);
  });

  test("Raft replaces the old leader's uncommitted entry", () => {
    const [during, after] = replacedLeader();
    expect(during.caption).toBe('n1 is cut off, and n2 has taken over');
    expect(during.logs.map(({ commitIndex }) => commitIndex)).toEqual([2, 4, 4]);
    expect(during.logs[0].entries[2]).toEqual({ term: 1, text: 'x = 2' });
    for (const { entries } of after.logs) expect(entries).toEqual(during.logs[1].entries);
  });
});

test('a diagram marks a lost message, and lets a retry cross the message that it overtakes', () => {
  expect(layOut(runs.lostReceipt(onCharge)).arrows.map(({ style }) => style)).toEqual([
    'timely',
    'lost',
    'timely',
    'timely',
  ]);
  const [original, retry] = layOut(runs.overtakenCharge(onChargeOnce)).arrows;
  expect(original.style).toBe('slow');
  expect(retry.startY).toBeGreaterThan(original.startY);
  expect(retry.endY).toBeLessThan(original.endY);
});

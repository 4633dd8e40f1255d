/** The runs that the lessons draw. Tests check what the lessons say about them. */
import paxos, {
  type Message as PaxosMessage,
} from '../../../../labs/distributed/consensus/exercises/11.3-paxos/solution.ts';
import * as election from '../../../../labs/lessons/programs/election.ts';
import * as files from '../../../../labs/lessons/programs/files.ts';
import * as lease from '../../../../labs/lessons/programs/lease.ts';
import * as payment from '../../../../labs/lessons/programs/payment.ts';
import * as scoreboard from '../../../../labs/lessons/programs/scoreboard.ts';
import * as title from '../../../../labs/lessons/programs/title.ts';
import type { NetworkOptions } from '../../../../src/net/network.ts';
import type { Topology } from '../../../../src/net/topologies.ts';
import { crashStop, cutLink, mesh, runScript, type Script, type ScriptedRun, slowFirstMessage } from './script.ts';

type PaymentRun = ScriptedRun<payment.Message, unknown, payment.Disk>;

export function onePayment(charge: typeof payment.onCharge, options: NetworkOptions, timeoutMs = 300): PaymentRun {
  return runScript(payment.payment(charge, timeoutMs), {
    ...options,
    topology: mesh(['shop', 'bank']),
    requests: [[0, 'shop', { type: 'order', order: '#7' }]],
  });
}

export function lostReceipt(charge: typeof payment.onCharge): PaymentRun {
  return onePayment(charge, { faults: [{ kind: 'drop', type: 'receipt', startMs: 0, endMs: 200 }] });
}

export function overtakenCharge(charge: typeof payment.onCharge): PaymentRun {
  return onePayment(charge, { latency: slowFirstMessage('shop', 'bank', 700) });
}

export function lateWrite(options: { isFenced: boolean }): ScriptedRun<lease.Message> {
  return runScript(lease.leases(['worker A', 'worker B'], options), {
    topology: mesh(['store', 'worker A', 'supervisor', 'worker B']),
    latency: slowFirstMessage('worker A', 'store', 900),
    requests: [],
  });
}

export function skewedEdit(edit: typeof title.edit): ScriptedRun<title.Message, title.Title> {
  return runScript(title.titles(edit), {
    topology: mesh(['laptop', 'phone']),
    faults: [{ kind: 'skew', nodes: ['phone'], byMs: -500, startMs: 0, endMs: 2000 }],
    requests: [
      [1000, 'laptop', { type: 'edit', text: 'Draft' }],
      [1000, 'laptop', { type: 'gossip' }],
      [1200, 'phone', { type: 'edit', text: 'Final' }],
      [1200, 'phone', { type: 'gossip' }],
      [1400, 'laptop', { type: 'gossip' }],
    ],
  });
}

export function relayedEdit(): ScriptedRun<title.Message, title.Title> {
  return runScript(title.titles(title.editLogically), {
    topology: { laptop: ['phone'], phone: ['tablet'], tablet: ['laptop'] },
    faults: [{ kind: 'drop', startMs: 0, endMs: 100 }],
    requests: [
      [0, 'laptop', { type: 'edit', text: 'Draft' }],
      [0, 'laptop', { type: 'gossip' }],
      [200, 'laptop', { type: 'edit', text: 'Final' }],
      [200, 'laptop', { type: 'gossip' }],
      [400, 'phone', { type: 'gossip' }],
    ],
  });
}

export function overtakenCause(): ScriptedRun<files.Message> {
  const replicas = ['A', 'B', 'C'];
  return runScript(files.files(replicas), {
    // The copy from A to B would only hide the one to C.
    topology: { ...mesh(replicas), A: ['C'] },
    latency: slowFirstMessage('B', 'C', 600),
    requests: [
      [0, 'B', { type: 'create', name: 'folder' }],
      [200, 'A', { type: 'create', name: 'file' }],
    ],
  });
}

export function readsDuringWrite(endPhase: typeof scoreboard.onMajority): ScriptedRun<scoreboard.Message> {
  return runScript(scoreboard.scoreboard(endPhase), {
    topology: mesh(['A', 'B', 'C']),
    latency: slowFirstMessage('A', 'B', 1000),
    faults: [cutLink('A', 'C')],
    requests: [
      [0, 'A', { type: 'write', score: 1 }],
      [100, 'A', { type: 'read', score: 0 }],
      [550, 'C', { type: 'read', score: 0 }],
    ],
  });
}

export function readInMinority(): ScriptedRun<scoreboard.Message> {
  return runScript(scoreboard.scoreboard(scoreboard.writeBack), {
    topology: mesh(['A', 'B', 'C']),
    faults: [cutLink('A', 'C'), cutLink('B', 'C')],
    requests: [
      [0, 'B', { type: 'write', score: 1 }],
      [300, 'C', { type: 'read', score: 0 }],
    ],
  });
}

const CANDIDACIES: Script<election.Message>['requests'] = [
  [0, 'A', { type: 'start', name: 'A' }],
  [300, 'B', { type: 'start', name: 'B' }],
];

export function lostCopy(): ScriptedRun<election.Message, election.State> {
  return runScript(election.failover, {
    topology: mesh(['A', 'primary', 'backup', 'B']),
    faults: [cutLink('primary', 'backup'), crashStop('primary', 250)],
    requests: CANDIDACIES,
  });
}

const SERVERS = ['s1', 's2', 's3'];
export const VOTERS: Topology = { s1: [], A: SERVERS, s2: [], B: SERVERS, s3: [] };

export function splitVote(): ScriptedRun<election.Message, election.State> {
  return runScript(election.majorityVote, {
    topology: VOTERS,
    faults: [cutLink('A', 's3'), cutLink('B', 's1'), crashStop('s2', 0)],
    requests: CANDIDACIES,
  });
}

/** Two proposers make one attempt each. Each reaches only the two acceptors that are drawn beside it. */
function paxosAttempts(startsMs: readonly number[]): ScriptedRun<PaxosMessage> {
  const acceptors = ['a1', 'a2', 'a3'];
  const proposers = ['p1', 'p2'];
  const values = ['red', 'green'];
  const announcing: typeof paxos = {
    init: paxos.init,
    onMessage(context, from, message) {
      const wasDecided = context.state.decided !== null;
      if (message.type === 'propose') context.note(`wants ${message.value}`);
      if (message.type === 'accept' && message.ballot < (context.disk?.promised ?? 0)) context.note('ignores it');
      paxos.onMessage(context, from, message);
      if (!wasDecided && context.state.decided !== null) context.note(`decides ${context.state.decided}`);
    },
  };
  return runScript(announcing, {
    topology: { a1: proposers, p1: acceptors, a2: proposers, p2: acceptors, a3: proposers },
    faults: [cutLink('p1', 'a3'), cutLink('p2', 'a1')],
    requests: startsMs.map((atMs, turn) => [atMs, proposers[turn], { type: 'propose', value: values[turn] }]),
  });
}

export function adoptedValue(): ScriptedRun<PaxosMessage> {
  return paxosAttempts([0, 450]);
}

export function preemptedBallot(): ScriptedRun<PaxosMessage> {
  return paxosAttempts([0, 150]);
}

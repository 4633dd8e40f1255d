/** The figures of the lessons on networks, by the name of their file. */
import type { Message as PaxosMessage } from '../../../../labs/distributed/consensus/exercises/11.3-paxos/solution.ts';
import type * as election from '../../../../labs/lessons/programs/election.ts';
import type * as files from '../../../../labs/lessons/programs/files.ts';
import * as payment from '../../../../labs/lessons/programs/payment.ts';
import * as scoreboard from '../../../../labs/lessons/programs/scoreboard.ts';
import * as title from '../../../../labs/lessons/programs/title.ts';
import type { Body } from '../../../../src/net/program.ts';
import type { Run } from '../../../../src/net/trace.ts';
import { drawBoxes } from '../boxes.ts';
import type { CostChart } from '../costs.ts';
import { drawMessages } from '../messages.ts';
import { drawIntervals, type Interval } from './intervals.ts';
import { drawLogs } from './logs.ts';
import { RAFT_DIAGRAMS } from './raft-figures.ts';
import { replacedLeader } from './raft-run.ts';
import { drawRun } from './run-diagram.ts';
import * as runs from './runs.ts';
import type { ScriptedRun } from './script.ts';

export const NETWORK_CHARTS: Readonly<Record<string, CostChart>> = {
  '10-costs': {
    lab: 'replication',
    title: 'Time per operation, simulated with round trips of 100 µs',
    rows: [
      ['one phase (dynamo)', 'call.simulated-latency/dynamo/js/1/none'],
      ['two phases (abd)', 'call.simulated-latency/abd/js/1/none'],
    ],
    claims: [
      [1, 0, 1.4],
      [0, 1, 0.6],
    ],
  },
  '11-costs': {
    lab: 'replication',
    title: 'Time per operation in JavaScript',
    rows: [
      ['load and CAS, one thread', 'counter.add/cas-loop/js/1/cores/threads=1'],
      ['request to an owner thread', 'delegation.asking-server/ffwd/js/2/cores/operation=2'],
      ['Multi-Paxos, simulated LAN', 'call.simulated-latency/multi-paxos/js/1/none'],
    ],
    claims: [
      [1, 0, 2],
      [2, 0, 2000],
    ],
  },
};

export function networkDiagrams(): Record<string, string> {
  const inversion = runs.readsDuringWrite(scoreboard.onMajority);
  return {
    '8-lost': drawRun(runs.lostReceipt(payment.onCharge), paymentLabel, 'ledger: #7, #7'),
    '8-overtaken': drawRun(runs.overtakenCharge(payment.onChargeOnce), paymentLabel),
    '8-lease': drawRun(
      runs.lateWrite({ isFenced: false }),
      ({ type, lease }) => `${type}, lease ${lease}`,
      "worker A's data",
    ),
    '8-cascade': drawBoxes([
      ['Three servers share a load, each at 80 % of its capacity', [['80 %'], ['80 %'], ['80 %']]],
      ['One crashes, and the others take its share', [['down'], ['120 %'], ['120 %']]],
      ['An overloaded one misses its heartbeats, and is removed', [['down'], ['removed'], ['240 %']]],
    ]),
    '9-skew': drawRun(runs.skewedEdit(title.edit), titleLabel, 'has Draft'),
    '9-lock': drawMessages(
      ['A', 'B'],
      [
        [0, 1, 'request, time 3'],
        [1, 0, 'ack'],
        [1, 0, 'request, time 6'],
        { lane: 0, note: 'has the lock, and defers its ack' },
        { lane: 0, note: 'releases' },
        [0, 1, 'ack'],
        { lane: 1, note: 'enters' },
      ],
    ),
    '9-gossip': drawRun(runs.relayedEdit(), titleLabel),
    '9-vectors': drawBoxes([
      ['The laptop has seen', [['2 edits of the laptop'], ['1 of the phone'], ['0 of the tablet']]],
      ['The phone has seen more: it is ahead of the laptop', [[2], [3], [0]]],
      ['The tablet is concurrent with both', [[1], [0], [1]]],
    ]),
    '9-causal': drawRun(runs.overtakenCause(), fileLabel),
    '10-quorums': drawBoxes([
      ['A write is complete when two of three replicas have it', [['A: new', 'B: new', 'C: old']]],
      ['A read asks any two, such as these', [['', 'B: new', 'C: old']]],
      ['or these', [['A: new', '', 'C: old']]],
    ]),
    '10-inversion': drawRun(withoutDistantLosses(inversion), scoreLabel, 'read returns 0'),
    '10-intervals': drawIntervals(intervalsOf(inversion)),
    '10-linearized': drawIntervals(withPoints(intervalsOf(runs.readsDuringWrite(scoreboard.writeBack)))),
    '10-partition': drawRun(withoutDistantLosses(runs.readInMinority()), scoreLabel),
    '11-failover': drawRun(runs.lostCopy(), electionLabel, 'leads'),
    '11-split-vote': drawRun(withoutDistantLosses(runs.splitVote()), electionLabel),
    '11-paxos': drawRun(withoutDistantLosses(runs.adoptedValue()), paxosLabel),
    '11-promise': drawRun(withoutDistantLosses(runs.preemptedBallot()), paxosLabel),
    ...RAFT_DIAGRAMS,
    '11-logs': drawLogs(replacedLeader()),
  };
}

/** Leaves out the lost messages between lanes that are not adjacent. The lessons say which links are down. */
function withoutDistantLosses<Message extends Body>(run: Run<Message>): Run<Message> {
  const areAdjacent = (a: string, b: string): boolean => Math.abs(run.nodes.indexOf(a) - run.nodes.indexOf(b)) === 1;
  const flights = run.trace.flights.filter(({ from, to, fate }) => fate !== 'lost' || areAdjacent(from, to));
  return { ...run, trace: { ...run.trace, flights } };
}

function intervalsOf({ requests }: ScriptedRun<scoreboard.Message>): Interval[] {
  return requests.map(({ node, message, reply, atMs, repliedMs }) => {
    if (reply === null || repliedMs === null) throw new Error(`A lesson shows a ${message.type} that never returns.`);
    const label =
      message.type === 'read' ? `read at ${node} returns ${reply.score}` : `write of ${reply.score} at ${node}`;
    return { label, startMs: atMs, endMs: repliedMs };
  });
}

/** Marks a history that can be linearized in the order of its calls. */
function withPoints(intervals: readonly Interval[]): Interval[] {
  const shortestMs = Math.min(...intervals.map(({ startMs, endMs }) => endMs - startMs));
  return intervals.map((interval) => ({ ...interval, pointMs: interval.startMs + shortestMs / 2 }));
}

function paymentLabel({ type, order }: payment.Message): string {
  return `${type} ${order}`;
}

function titleLabel(message: title.Message): string {
  return message.type === 'title' ? `${message.title.text}, time ${message.title.time}` : message.type;
}

function fileLabel(message: files.Message): string {
  return message.type === 'update' ? `${message.name} [${message.vector.join(', ')}]` : message.type;
}

function scoreLabel({ type, score }: scoreboard.Message): string {
  return type === 'query' ? type : `${type} ${score}`;
}

function electionLabel({ type, name }: election.Message): string {
  return type === 'claim' ? type : `${type}: ${name}`;
}

function paxosLabel(message: PaxosMessage): string {
  if (message.type === 'propose') return message.type;
  const label = `${message.type} ${message.ballot}`;
  if (message.type === 'accept') return `${label}: ${message.value}`;
  if (message.type === 'promise' && message.accepted)
    return `${label}: ${message.accepted.value} in ${message.accepted.ballot}`;
  return label;
}

import { defineExercise } from 'crosscore/exercise';
import { eager, failedPercent, unversioned } from './careless-releases.ts';
import { chaosRows } from './chaos.ts';
import { mistakes } from './mistakes.ts';
import * as scenarios from './scenarios.ts';
import { stage } from './scenarios.ts';
import { shadowRows } from './shadow.ts';
import { traceRows } from './slow-node.ts';
import type { Release } from './solution.ts';

const NODES = 8;

export default defineExercise<Release>({
  id: '16.4',
  title: 'A rolling upgrade',
  task: 'Write version 2 of a store so that it can replace version 1 node by node, and be rolled back, without a failed request.',
  minutes: 75,
  writes: 'program',
  stages: [
    stage('one version', 'Upgraded nodes serve clients of both versions.', scenarios.sameVersion, [1, 2, 5], 8),
    stage('mixed versions', 'Gateways and owners work together in every mix of versions.', scenarios.mixed, [2, 7], 8),
    stage(
      'unknown versions',
      'A message of an unknown version is refused, and has no effect.',
      scenarios.unknownVersions,
      [2, 4],
    ),
    stage('rolling upgrade', 'No request is dropped or misread while nodes are upgraded.', scenarios.rollingUpgrade),
    stage('rollback', 'Version 1 can take over at any time before the upgrade is finalized.', scenarios.rollback),
    stage(
      'finalize',
      'TTLs are enabled only if all nodes run version 2, and then at every node.',
      scenarios.finalize,
      [1, 2, 3, 8],
    ),
    stage(
      'expiry',
      'A value expires after the TTL of its own put, even if nodes restart.',
      scenarios.expiry,
      [1, 4],
      8,
    ),
    stage('late answer', 'An answer counts only for the finalize that caused it.', scenarios.lateAnswer, [3, 5], 8),
    stage('late copy', 'A duplicate neither counts twice nor revives a refused finalize.', scenarios.lateCopy, [2, 3]),
    stage('repeated finalize', 'An attempt is not disturbed by earlier ones.', scenarios.repeatedFinalize, [2, 5], 4),
    stage(
      'interrupted finalize',
      'A finalize is safe despite faults, and can be repeated.',
      scenarios.interruptedFinalize,
      [2, 3, 5],
      48,
    ),
    stage(
      'chaos kills',
      'A request needs only its gateway and its owner, and a crash loses nothing.',
      scenarios.chaosKills,
      [2, 4],
      8,
    ),
  ],
  files: ['version1.ts', 'careless-releases.ts', 'feature-flag.ts', 'chaos.ts', 'shadow.ts', 'slow-node.ts'],
  hints: [
    'Any node may be replaced by version 1 right after your step. Could version 1 read all that you have sent and stored, and finish the request? For finalize: what must you know before the first node accepts a TTL, and what before you reply?',
    'Send each message in the oldest version that can express it, and remember nothing about puts and gets in flight. Leave disk.values in its format, and keep expiry times and a flag isFinalized in other fields of the disk. Finalize in two phases: ask all nodes whether they run version 2, and only then tell all to set the flag.',
    "Check the version first. Copy the four cases of version1.ts. At the gateway, refuse a put with ttlMs !== undefined unless disk.isFinalized. At the owner, each put sets or deletes the key's expiry time. finalize: send { type: 'probe', version: 2, msg_id } with the request's msg_id to all nodes, and keep the set of those that have not answered. Version 1 answers with an error: refuse, and forget the attempt. When the set is empty, do the same with 'activate', and then reply.",
  ],
  mistakes,
  chart: {
    title: `How many requests fail while k of N = ${NODES} nodes are upgraded?`,
    x: { label: 'upgraded nodes', values: Array.from({ length: NODES + 1 }, (_, upgraded) => upgraded) },
    y: { label: '% failed gets' },
    law: {
      text: '2k(N - k) / N² if unversioned',
      at: (upgraded) => (200 * upgraded * (NODES - upgraded)) / NODES ** 2,
    },
    measure: ({ program }, upgraded) => failedPercent(program, NODES, upgraded),
    beside: [
      { label: 'unversioned', measure: (_, upgraded) => failedPercent(unversioned, NODES, upgraded) },
      { label: 'eager', measure: (_, upgraded) => failedPercent(eager, NODES, upgraded) },
    ],
  },
  tables: [
    {
      title: 'Chaos kills: five of your nodes, with TTLs behind a feature flag',
      head: ['flag lookup', 'killed', 'gets served', 'TTL puts served', 'TTL puts refused'],
      rows: ({ program }) => chaosRows(program),
    },
    {
      title: 'Shadow traffic: replies to 1,000 requests that differ from those of version 1',
      head: ['candidate', 'traffic and its values', 'mismatches', 'first'],
      rows: ({ program }) => shadowRows(program),
    },
    {
      title: 'Traces of four clusters: mean times in ms at n0, n1 and n2',
      head: ['latency by gateway', 'self time by node', 'in the network', 'slow'],
      rows: traceRows,
    },
  ],
});

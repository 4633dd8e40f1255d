import { defineExercise, latency, networkStage, type Stage } from 'crosscore/exercise';
import { Cluster, HOP_MS, neighboursOnly, Violation } from './cluster.ts';
import { comparisonRows, epidemicSpread, healingRows, type Program, treeSpread } from './measurements.ts';
import { onThreads } from './on-threads.ts';
import { completeOf, overlayOf, wheelOf } from './overlay.ts';
import {
  backlog,
  failures,
  lastLink,
  lateAnnouncement,
  lostRequests,
  oneTree,
  overlapping,
  type Scenario,
  shortestPaths,
} from './scenarios.ts';
import type { Message } from './solution.ts';

const CONSTANT = { latency: latency.constant(HOP_MS) };
const WHEEL = { ...CONSTANT, topology: wheelOf, sizes: [5, 9], seeds: { quick: 2, default: 2, thorough: 4 } };
const COMPLETE = { topology: completeOf, sizes: [6, 12], seeds: { quick: 3, default: 4, thorough: 8 } };
const BACKLOG = { sizes: [4, 7], seeds: { quick: 12, default: 18, thorough: 36 } };
const DEFAULTS = {
  ...{ topology: overlayOf, latency: latency.uniform(HOP_MS / 10, HOP_MS) },
  ...{ sizes: [2, 4, 7, 20], seeds: { quick: 6, default: 9, thorough: 15 } },
};

function stage(
  name: string,
  property: string,
  scenario: Scenario,
  changes: Partial<typeof DEFAULTS> = {},
): Stage<Program> {
  const settings = { ...DEFAULTS, ...changes };
  return networkStage<Program, unknown, Message, unknown>({
    ...{ name, property, ...settings, isFifo: true, maxMessages: 20_000 },
    nodeProgram: neighboursOnly,
    check(network, trial) {
      try {
        return scenario(new Cluster(network, settings.topology(trial)), trial.random);
      } catch (error) {
        if (error instanceof Violation) return error.message;
        throw error;
      }
    },
  });
}

export default defineExercise<Program>({
  id: '9.3',
  title: 'Plumtree',
  task: 'Let flooding prune itself to a spanning tree, which heals when a node or a link fails.',
  minutes: 60,
  writes: 'program',
  stages: [
    stage('every node', 'The first broadcasts reach every node over shortest paths.', shortestPaths, CONSTANT),
    stage('one tree', 'After the first broadcast, no payload is redundant, wherever it starts.', oneTree, CONSTANT),
    stage('links fail', 'One broadcast repairs the tree after a link has failed.', failures('link')),
    stage('nodes crash', 'One broadcast repairs the tree after a node has crashed.', failures('node')),
    stage('failures during repair', 'A payload arrives even if requests for it get no answer.', lostRequests),
    stage('a late announcement', 'A node asks again when another neighbour has the payload.', lateAnnouncement, WHEEL),
    stage('the last link', 'Any one of many neighbours is enough to get a payload.', lastLink, COMPLETE),
    stage('overlapping broadcasts', 'Concurrent broadcasts all arrive, and the tree forms again.', overlapping),
    stage('a backlog', 'Nodes that miss many payloads at once get them all.', backlog, BACKLOG),
  ],
  threads: onThreads,
  files: ['epidemic.ts'],
  hints: [
    'Start with flooding: forward a new payload to all neighbours except its sender. The links over which the nodes first get it form a spanning tree. How does a node notice that a link is not in that tree? And how does it notice that the tree is broken?',
    'Keep a set of lazy neighbours, and for each missing ID a list of the neighbours that have announced it. A duplicate makes its link lazy at both ends; a graft makes it eager at both ends. Use one timer per missing ID, longer than the longest path of 19 hops.',
    'New payload: make the sender eager, forget the announcers, and send gossip to the other eager neighbours and ihave to the lazy ones. Duplicate: make the sender lazy and send prune. ihave for a missing ID: add the sender to the list, and set a timer of 2,000 ms unless one is running. Timer: take the next announcer off the list, make it eager, send graft, and set the timer again; if the list is empty, wait for the next ihave. graft: make the sender eager and send it the payload.',
  ],
  mistakes: [
    {
      name: 'floods for ever',
      replace: [['lazy.has(to) ?', 'false ?']],
      stage: 'one tree',
      says: 'which already had it',
    },
    {
      name: 'times out before the tree can deliver',
      replace: [['MISSING_MS = 2000', 'MISSING_MS = 500']],
      stage: 'one tree',
      says: 'Is a timeout too short?',
    },
    {
      name: 'sends nothing over lazy links',
      replace: [['if (to !== from)', 'if (to !== from && !lazy.has(to))']],
      stage: 'links fail',
      says: 'has not reached',
    },
    {
      name: 'answers a graft but leaves the link lazy',
      replace: [["case 'graft':\n        lazy.delete(from);", "case 'graft':"]],
      stage: 'links fail',
      says: 'Is a link lazy that should be eager?',
    },
    {
      name: 'asks only the first announcer',
      replace: [['context.setTimer(name, GRAFT_MS);', '']],
      stage: 'failures during repair',
      says: 'has not reached',
    },
    {
      name: 'forgets all announcements when any payload arrives',
      replace: [['announcers.delete(id);', 'announcers.clear();']],
      stage: 'overlapping broadcasts',
      says: 'has not reached',
    },
  ],
  chart: {
    title: 'How many rounds does a broadcast take to reach every node?',
    x: { label: 'nodes', values: [8, 16, 32, 64, 128], isLogarithmic: true },
    y: { label: 'rounds' },
    law: { text: 'about log₂ N', at: (nodes) => Math.log2(nodes) },
    measure: ({ program }, nodes) => treeSpread(program, nodes).rounds,
    beside: [
      { label: 'push', measure: (_, nodes) => epidemicSpread('push', nodes).rounds },
      { label: 'push-pull', measure: (_, nodes) => epidemicSpread('push-pull', nodes).rounds },
      { label: 'law for push: log₂ N + ln N', measure: (_, nodes) => Math.log2(nodes) + Math.log(nodes) },
    ],
  },
  tables: [
    {
      title: 'Your tree forms and heals (20 nodes)',
      head: ['broadcast', 'redundant payloads', 'other messages', 'time'],
      rows: ({ program }) => healingRows(program),
    },
    {
      title: 'Until all of 128 nodes have a payload',
      head: ['protocol', 'rounds', 'redundant payloads'],
      rows: ({ program }) => comparisonRows(program, 128),
    },
  ],
});

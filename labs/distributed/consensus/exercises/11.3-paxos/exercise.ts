import { busyMs, caseStage, defineExercise, inconclusive, Network, networkOnThreads, pass } from 'crosscore/exercise';
import { type Paxos, roles } from './clients.ts';
import type { Message, State } from './solution.ts';
import { ATTEMPT_MS, everyOrder, inTurn, manyBallots, storm, together } from './trials.ts';

export default defineExercise<Paxos>({
  id: '11.3',
  title: 'Single-decree Paxos',
  task: 'Let several nodes choose one value and never change it, although messages are lost and nodes crash.',
  minutes: 60,
  writes: 'program',
  stages: [
    caseStage({
      ...{ name: 'one proposer', sizes: [1, 3, 2, 4, 5, 6, 7], seeds: 1 },
      property: 'A proposer without rivals decides after 4 one-way delays and 4 messages per acceptor.',
      budget: { 'messages per acceptor': 4, 'one-way delays': 4 },
      check: (program, { size }) => inTurn(program, 1, size),
    }),
    caseStage({
      ...{ name: 'one after the other', sizes: [3, 1, 2, 5], seeds: 1 },
      property: 'A proposer that comes later decides what has been decided before.',
      check: (program, { size }) => inTurn(program, 2, size),
    }),
    caseStage({
      ...{ name: 'both at once', sizes: [3], seeds: { quick: 100, default: 100, thorough: 1000 } },
      property: 'Two proposers decide the same value if both begin at once.',
      check: (program, trial) => together(program, trial, []),
    }),
    caseStage({
      ...{ name: 'faults', sizes: [3, 4, 5], seeds: { quick: 30, default: 200, thorough: 5000 } },
      property: 'Two proposers decide the same value although messages are lost, repeated and late, and nodes crash.',
      check: (program, trial) => together(program, trial, storm(trial)),
    }),
    caseStage({
      ...{ name: 'many ballots', sizes: [3, 2, 4, 5, 7], seeds: 1 },
      property: 'All decisions agree although each phase reaches only some acceptors, and old messages arrive later.',
      check: manyBallots,
    }),
    caseStage({
      ...{ name: 'every order', seeds: 1 },
      property: 'Two proposers decide the same value in every order of their messages, up to a limit on the states.',
      check: (program, { effort }) => everyOrder(program, effort === 'thorough' ? 1 : 0),
    }),
  ],
  threads: networkOnThreads<State, Message>({
    property: 'Two proposers that compete, and then retry in turn, decide the same requested value.',
    ...{ topology: roles(2, 3), isTraced: true },
    async check(network) {
      // No node replies, so each request lets this much time pass.
      const ask = (node: string, value: string) => network.request(node, { type: 'propose', value }, 300);
      await Promise.all([ask('p1', 'red'), ask('p2', 'green')]);
      // Retries raise a proposer's ballot above that of its rival.
      for (const [node, value] of [
        ['p1', 'red'],
        ['p1', 'red'],
        ['p2', 'green'],
        ['p2', 'green'],
      ])
        await ask(node, value);
      const run = await network.close();
      const [first, second] = [run.states.p1?.decided, run.states.p2?.decided];
      if (!first || !second) return inconclusive('A proposer did not decide within 300 ms of its last request.');
      if (first !== second || !['red', 'green'].includes(first))
        return `p1 decided ${first}, and p2 decided ${second}.`;
      const prepared = run.trace.flights.findLast(({ message }) => message.type === 'prepare');
      return pass({
        'µs for the last ballot': 1000 * busyMs(run, prepared?.sentMs),
        'messages in all ballots': run.counts.messages,
      });
    },
  }),
  hints: [
    'What must a proposer find out before it may ask for its own value, and what must not change after it has asked?',
    'An acceptor ignores every ballot below the highest that it has promised. A proposer waits for promises from a majority, and then asks for the reported proposal with the highest ballot; its own value is only for the case that nothing was reported. What has to survive a crash belongs in context.disk.',
    'propose: take ballotAfter(disk.ballot, self), store it, begin an attempt and send prepare to all peers. prepare: if (message.ballot < disk.promised) return; then set disk.promised, and send a promise with disk.accepted. accept: the same check; set disk.promised and disk.accepted, and send accepted. promise: state.promises[from] = message.accepted; return if Object.keys(state.promises).length < majority; sort the values that are not null by ballot.',
  ],
  mistakes: [
    {
      name: 'ignores its own promise',
      replace: [
        [
          'if (message.ballot < disk.promised) return;\n        disk.promised = message.ballot;\n        disk.a',
          'if (message.ballot <= disk.promised) return;\n        disk.a',
        ],
      ],
      stage: 'one proposer',
      says: '1 accept, 0 accepted',
    },
    {
      name: 'own value',
      replace: [['highest?.value ?? state.value', 'state.value']],
      stage: 'one after the other',
      says: 'although a1 had reported red',
    },
    {
      name: 'forgets its promise',
      replace: [['disk.promised = message.ballot;\n        context', 'context']],
      stage: 'both at once',
      says: 'the lower ballot',
    },
    {
      name: 'keeps its first ballot',
      replace: [['ballotAfter(disk.ballot, self)', 'ballotAfter(0, self)']],
      stage: 'both at once',
      says: 'it needs a higher ballot',
    },
    {
      name: 'counts copies',
      replace: [['state.promises[from] =', 'state.promises[Object.keys(state.promises).length] =']],
      stage: 'faults',
      says: 'different acceptors',
    },
    {
      name: 'reuses a ballot',
      replace: [['ballotAfter(disk.ballot, self)', 'ballotAfter(context.state.ballot, self)']],
      stage: 'faults',
      says: 'two attempts with ballot',
    },
    {
      name: 'waits for all acceptors',
      replace: [['promises.length < majority', 'promises.length < peers.length']],
      stage: 'faults',
      says: '2 promise, 0 accept, 0 accepted. a',
    },
    {
      name: 'accepts a ballot without promising it',
      replace: [['disk.promised = message.ballot;\n        disk.a', 'disk.a']],
      stage: 'many ballots',
      says: 'but accepted the lower ballot',
    },
    {
      name: 'takes the first report',
      replace: [['.sort((a, b) => b.ballot - a.ballot)', '']],
      stage: 'faults',
      says: 'the one with the highest ballot counts',
    },
    {
      name: 'is content with two promises',
      replace: [['promises.length < majority', 'promises.length < Math.min(2, majority)']],
      stage: 'many ballots',
      says: 'it needs 3 different acceptors',
    },
    {
      name: 'counts promises of an earlier ballot',
      replace: [['message.ballot !== state.ballot || state.proposal', 'state.proposal']],
      stage: 'many ballots',
      says: 'different acceptors',
    },
  ],
  chart: {
    title: 'How many messages does a decision take?',
    x: { label: 'acceptors', values: [1, 3, 5, 7, 9, 11] },
    y: { label: 'messages' },
    law: { text: '4 per acceptor', at: (acceptors) => 4 * acceptors },
    measure({ program }, acceptors) {
      const network = new Network(program, roles(1, acceptors));
      network.request('p1', { type: 'propose', value: 'red' });
      network.run(ATTEMPT_MS);
      return network.counts.messages;
    },
  },
});

import {
  busyMs,
  defineExercise,
  exactlyOnceFifo,
  type Fault,
  inconclusive,
  Network,
  type NodeProgram,
  networkOnThreads,
  networkStage,
  pass,
} from 'crosscore/exercise';
import type { LinkState, Message } from './solution.ts';
import { MAX_DELAY_MS, MIN_MESSAGES, transfer, WORD, withLateCopies } from './transfer.ts';

const ENDS = { sender: ['receiver'], receiver: ['sender'] };
const LINK = { topology: ENDS, check: transfer };
const WHOLE_RUN = { startMs: 0, endMs: Number.MAX_VALUE };
const UNTIL_HEALED = { startMs: 0, endMs: 12_000 };
const MAX_OUTAGE_MS = 600_000;
const MAX_LETTERS = 300;

const budgeted = (name: string, property: string, maxMessages: number, faults: readonly Fault[]) =>
  networkStage({
    ...{ ...LINK, name, property, faults, sizes: [1, 2, WORD.length] },
    seeds: faults.length === 0 ? 1 : { quick: 40, default: 100, thorough: 1000 },
    budget: { 'messages per letter': maxMessages },
  });

export default defineExercise<NodeProgram<LinkState, Message>>({
  id: '3.1',
  title: 'Exactly once, in order',
  task: 'Carry a text over a link that loses, repeats and delays messages.',
  minutes: 45,
  writes: 'program',
  stages: [
    budgeted('perfect link', 'Every letter arrives once and in order, for one message and one ack.', MIN_MESSAGES, []),
    budgeted('lost messages', 'Every letter arrives once and in order, though half of all messages are lost.', 8, [
      { kind: 'drop', chance: 0.5, ...WHOLE_RUN },
    ]),
    budgeted(
      'repeated messages',
      'Every letter arrives once and in order, though the link also repeats messages.',
      4.5,
      [
        { kind: 'drop', chance: 0.3, ...WHOLE_RUN },
        { kind: 'duplicate', chance: 0.5, ...WHOLE_RUN },
      ],
    ),
    budgeted('late messages', 'Every letter arrives once and in order, though messages overtake each other.', 6, [
      { kind: 'delay', chance: 0.5, byMs: 1000, ...WHOLE_RUN },
    ]),
    budgeted(
      'all at once',
      'Every letter arrives once and in order, though all this happens at once and the link is cut for ten seconds.',
      6.5,
      [
        { kind: 'drop', chance: 0.2, ...UNTIL_HEALED },
        { kind: 'duplicate', chance: 0.2, ...UNTIL_HEALED },
        { kind: 'delay', chance: 0.2, byMs: 1000, ...UNTIL_HEALED },
        { kind: 'partition', nodes: ['receiver'], startMs: 2000, endMs: UNTIL_HEALED.endMs },
      ],
    ),
    networkStage({
      ...{ ...LINK, name: 'long texts', sizes: [15, 40, MAX_LETTERS] },
      property: 'A long text arrives, though some messages are delayed for up to a minute.',
      faults: ({ size }) => [
        { kind: 'drop', chance: 0.1, ...WHOLE_RUN },
        { kind: 'delay', chance: 0.3, byMs: Math.min(400 * size, MAX_DELAY_MS), ...WHOLE_RUN },
      ],
    }),
    networkStage({
      ...{ name: 'old copies', topology: ENDS, sizes: [MAX_LETTERS], seeds: { quick: 2, default: 2, thorough: 10 } },
      property: 'A long text arrives, though copies of the first message keep arriving for a minute.',
      faults: [{ kind: 'duplicate', chance: 0.2, ...WHOLE_RUN }],
      nodeProgram: withLateCopies,
      check: (network, trial) => transfer(network, trial, () => 'Did it take an old copy for a new letter?'),
    }),
    networkStage({
      ...{ ...LINK, name: 'a long outage', sizes: [WORD.length], seeds: { quick: 2, default: 3, thorough: 20 } },
      property: 'The sender never gives up, though the link is down for ten minutes.',
      faults({ seed, random }) {
        // Only an outage from the start affects a program that sends all letters at once.
        const startMs = seed === 1 ? 0 : random.below(1400);
        return [{ kind: 'partition', nodes: ['receiver'], startMs, endMs: startMs + MAX_OUTAGE_MS }];
      },
    }),
  ],
  threads: networkOnThreads<LinkState, Message>({
    property: 'Every letter arrives once and in order, though the link repeats a tenth of the messages.',
    ...{ topology: ENDS, isTraced: true, faults: [{ kind: 'duplicate', chance: 0.1, ...WHOLE_RUN }] },
    async check(network) {
      const text = WORD.repeat(20);
      await network.request('sender', { type: 'write', text }, 2000); // no node replies
      const run = await network.close();
      const delivered = run.states.receiver?.delivered ?? '';
      const wrong = exactlyOnceFifo([...text], [...delivered]);
      if (wrong) return `The receiver ${wrong}.`;
      if (delivered !== text)
        return inconclusive(`Only ${delivered.length} of ${text.length} letters arrived within 2 s.`);
      return pass({
        'µs per letter': (1000 * busyMs(run)) / text.length,
        'messages per letter': run.counts.messages / text.length,
      });
    },
  }),
  hints: [
    'A sender that gets no ack cannot know whether the letter was lost, or the ack, or whether one of them is late. So it sends the letter again, and the receiver must notice that it has it already.',
    'Letters are numbered from 0, so the receiver waits for the letter with the number state.delivered.length. It acknowledges every letter that comes, also one that it has: the first ack may be lost. The sender waits for the ack with the number state.acknowledged, and ignores all others.',
    'sendLetter: send the data message, then context.setTimer(String(number), RESEND_MS). Letter: if (message.number === state.delivered.length) state.delivered += …, then always send the ack. Ack: if its number is state.acknowledged, add one, and call sendLetter if there is a letter left. Timer: if Number(name) is still state.acknowledged, call sendLetter.',
  ],
  mistakes: [
    {
      name: 'no duplicate check',
      replace: [['if (message.number === state.delivered.length) ', '']],
      stage: 'lost messages',
      says: 'delivered "b" again',
    },
    {
      name: 'compares letters instead of numbers',
      replace: [['message.number === state.delivered.length', '!state.delivered.endsWith(message.letter)']],
      stage: 'perfect link',
      says: '"balo" instead of "balloon"',
    },
    {
      name: 'numbers are only 0 and 1',
      replace: [
        ["'data', number,", "'data', number: number % 2,"],
        ['=== state.delivered.length', '=== state.delivered.length % 2'],
        ['!== state.acknowledged', '!== state.acknowledged % 2'],
      ],
      stage: 'late messages',
      says: 'delivered "b" again',
    },
    {
      name: 'acknowledges the next number, but expects the same',
      replace: [["'ack', number: message.number", "'ack', number: state.delivered.length"]],
      stage: 'perfect link',
      says: "had answered 'ack number 1'",
    },
    {
      name: 'acknowledges only new letters',
      replace: [
        ['if (message.number === state.delivered.length)', 'if (message.number !== state.delivered.length) return;\n'],
      ],
      stage: 'lost messages',
      says: "'ack number 0' (1 sent, 0 arrived)",
    },
    {
      name: 'takes any ack',
      replace: [['if (message.number !== state.acknowledged) return;', '']],
      stage: 'repeated messages',
      says: "letter a' (1 sent, 0 arrived)",
    },
    {
      name: 'sends a letter for every ack',
      replace: [
        ['if (message.number !== state.acknowledged) return;', ''],
        ['state.acknowledged++', 'if (message.number === state.acknowledged) $&'],
      ],
      stage: 'repeated messages',
      says: 'at most 4.5 messages per letter',
    },
    {
      name: 'never sends again',
      replace: [['=== context.state.acknowledged) sendLetter(context)', '< 0) return']],
      stage: 'lost messages',
      says: 'The receiver has sent nothing',
    },
    {
      name: 'sends on after the end',
      replace: [['if (state.acknowledged < state.text.length) ', '']],
      stage: 'perfect link',
      says: '"bundefined" instead of "b"',
    },
    {
      name: 'sends the whole text at once',
      replace: [['letter: text[number]', 'letter: text']],
      stage: 'perfect link',
      says: 'room for one letter',
    },
    {
      name: 'gives up after 30 tries',
      replace: [
        ['delivered: string;', '$& tries?: number;'],
        ['state.acknowledged++;', '$& state.tries = 0;'],
        ['context.setTimer(', 'if ((context.state.tries = (context.state.tries ?? 0) + 1) < 30) $&'],
      ],
      stage: 'all at once',
      says: '(30 sent, ',
    },
    {
      name: 'reads one digit of the number',
      replace: [['Number(name)', 'Number(name[0])']],
      stage: 'long texts',
      says: 'letters arrived',
    },
    {
      name: 'reuses numbers after 16 letters',
      replace: [['message.number === state.delivered.length', 'message.number % 16 === state.delivered.length % 16']],
      stage: 'long texts',
      says: 'instead of "…',
    },
    {
      name: 'gives up just before the longest outage ends',
      replace: [['if (Number(name) === context.state.acknowledged', '$& && context.now() < 599_000']],
      stage: 'a long outage',
      says: 'of the 7 letters arrived',
    },
    {
      name: 'reuses numbers after 256 letters',
      replace: [['message.number === state.delivered.length', 'message.number % 256 === state.delivered.length % 256']],
      stage: 'old copies',
      says: 'an old copy',
    },
    {
      name: 'uses a separator that can be a letter',
      replace: [
        ['letter: text[number]', "letter: number + '|' + text[number]"],
        ['+= message.letter', "+= message.letter.split('|')[1]"],
      ],
      stage: 'long texts',
      says: 'letters arrived',
    },
    {
      name: 'keeps one byte of a letter',
      replace: [['+= message.letter', '+= String.fromCharCode(message.letter.charCodeAt(0) & 255)']],
      stage: 'long texts',
      says: 'instead of',
    },
  ],
  chart: {
    title: 'How often must a letter be sent?',
    x: { label: 'share of messages lost', values: [0, 0.1, 0.2, 0.3, 0.4, 0.5] },
    y: { label: 'times sent' },
    law: { text: '1 / (1 - loss)²: the letter and its ack must both arrive', at: (loss) => 1 / (1 - loss) ** 2 },
    measure({ program }, loss) {
      const text = WORD.repeat(200);
      const faults: Fault[] = [{ kind: 'drop', chance: loss, ...WHOLE_RUN }];
      const network = new Network(program, ENDS, { faults, isTraced: true });
      network.request('sender', { type: 'write', text });
      network.run(text.length * 5000);
      return network.trace.flights.filter(({ from }) => from === 'sender').length / text.length;
    },
  },
});

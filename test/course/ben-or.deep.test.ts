/** The grader of exercise 11.2 accepts other designs, and rejects subtle bugs even with --quick. */
import { expect, test } from 'vitest';
import { type Variant, verdictOf } from './variants.ts';

/** Sends to itself through the network, uses exactly N - f votes, and halts by voting for one more round. */
const ONE_MORE_ROUND = {
  'initial state': 'context.state = { inbox: [], step: -1 };',
  onMessage: `
    const s = context.state;
    const all = [context.self, ...context.peers];
    const f = (all.length - 1) >> 1;
    const say = (bit) => {
      s.step++;
      for (const to of all) context.send(to, { type: 'vote', round: (s.step >> 1) + 1, step: s.step, bit });
    };
    if (message.type === 'propose') { s.asker = [from, message.msg_id]; say(message.value); }
    else s.inbox.push(message);
    while (s.asker) {
      const bits = s.inbox.filter(({ step }) => step === s.step).slice(0, all.length - f).map(({ bit }) => bit);
      if (bits.length < all.length - f) return;
      const [zeros, ones] = [0, 1].map((bit) => bits.filter((other) => other === bit).length);
      const [most, bit] = [Math.max(zeros, ones), Number(ones > zeros)];
      if (s.step % 2 === 0) say(2 * most > all.length ? bit : '?');
      else if (most <= f) say(most > 0 ? bit : context.choose(2));
      else {
        context.send(s.asker[0], { type: 'decided', value: bit, in_reply_to: s.asker[1] });
        s.asker = null;
        say(bit);
        say(bit);
      }
    }`,
};

/** As many nodes propose the bit as possible without a decision. */
const GREEDY = `
  const bit = 1 - fallback(round);
  const order = (first) => [...sent.keys()].sort((a, b) => (sent[b] === first) - (sent[a] === first)).slice(0, quorum);
  const last = sent.length - 1;
  if (phase === 'report') return sent.map((_, node) => order(node < quorum - 1 ? bit : 1 - bit));
  return sent.map((_, node) => order((node === last) === (fallback(round + 1) === bit) ? bit : null));`;

test.each<[string, Variant]>([
  ['halting after one more round', { holes: ONE_MORE_ROUND }],
  [
    'a repeated reply',
    {
      replace: [
        [
          'if (state.request && state.decision !== null) return;',
          `if (state.request && state.decision !== null)
        return context.send(state.request.client, { type: 'decided', value: state.decision, in_reply_to: state.request.msg_id });`,
        ],
      ],
    },
  ],
  ['an adversary with f proposers', { holes: { adversary: GREEDY } }],
])('accepts %s', async (_, variant) => {
  expect(await verdictOf('11.2', variant)).toBe('pass');
});

test.each<[string, string, string, RegExp]>([
  ['a quorum of one sender', 'mixed : others).slice(0, quorum)', 'mixed : others).map(() => 0)', /different senders/],
  [
    'deciding on f proposals',
    'if (bitWithMoreThan(f) !== null) state.decision = bitWithMoreThan(f)',
    'if (bitWithMoreThan(Math.max(f - 1, 0)) !== null) state.decision = bitWithMoreThan(0)',
    /Agreement/,
  ],
  [
    'a majority of the quorum',
    'bitWithMoreThan(count / 2)',
    'bitWithMoreThan(votes.length / 2)',
    /Agreement|decided . in 40/,
  ],
  ['half as a majority', 'bitWithMoreThan(count / 2)', 'bitWithMoreThan(count / 2 - 0.5)', /Agreement|decided . in 40/],
  ['adopting only two proposals', 'bitWithMoreThan(0) ??', 'bitWithMoreThan(1) ??', /Agreement/],
  [
    'keeping its estimate',
    '(node.choose(2) as Bit)',
    "votesOf(node, 'report', state.round).at(-1)",
    /Termination|in 40/,
  ],
  ['halting silently', "broadcast(context, 'decision', state.decision);", '', /Termination/],
  [
    'ignoring early messages',
    'if (state.request && state.decision !== null) return;',
    "if (state.request ? state.decision !== null : message.type !== 'propose') return;",
    /Termination/,
  ],
  [
    'dropping messages that are far ahead',
    'else votesOf(',
    'else if (message.round <= state.round + 4) votesOf(',
    /Termination/,
  ],
  ['one round per message', '(node.choose(2) as Bit));', "$& if (state.phase === 'report') return;", /Termination/],
  [
    'giving up after 100 rounds',
    'const votes = votesOf(node, state.phase, state.round);',
    '$& if (state.round > 100) return void (state.decision = votes[0]);',
    /^late starters: Agreement/,
  ],
  ['no round', 'type, round: node.state.round, value', 'type, value', /integer as the round/],
])('rejects %s', async (_, text, replacement, says) => {
  expect(await verdictOf('11.2', { replace: [[text, replacement]] })).toMatch(says);
});

/** Ben-Or's rounds with a predictable fallback in place of the coin. The learner's adversary orders the messages. */
import { listed, type Random, valueText } from 'crosscore/exercise';
import type { Bit, Phase } from './solution.ts';

const ROUNDS = 100;

type Votes = readonly (Bit | null)[];

const textOf = (votes: Votes): string => votes.map((vote) => vote ?? '?').join(' ');

/** A majority starts with the bit that is not the first fallback, and a minority with that one. */
export function play(
  adversary: (phase: Phase) => number[][],
  count: number,
  random: Random,
  fallback: Phase['fallback'],
): string | undefined {
  const f = (count - 1) / 2;
  const quorum = count - f;
  const minority = 1 + random.below(f);
  const first = fallback(1);
  const rounds: string[] = [];
  let sent: Votes = random.shuffled(Array.from({ length: count }, (_, i) => (i < minority ? first : 1 - first) as Bit));
  const bitWithMoreThan = (limit: number, votes: Votes): Bit | null =>
    ([0, 1] as const).find((bit) => votes.filter((vote) => vote === bit).length > limit) ?? null;
  const isQuorum = (senders: number[]): boolean =>
    Array.isArray(senders) &&
    senders.length === quorum &&
    new Set(senders).intersection(new Set(sent.keys())).size === quorum;

  for (let round = 1; round <= ROUNDS; round++) {
    const reports = sent;
    for (const phase of ['report', 'proposal'] as const) {
      const orders = adversary({ round, phase, sent: [...sent], quorum, fallback });
      const wrong = [...sent.keys()].find((node) => !isQuorum(orders?.[node]));
      if (wrong !== undefined) {
        const found = `Expected ${quorum} different senders from 0 to ${count - 1} for node ${wrong}, found ${valueText(orders?.[wrong])}.`;
        return [...rounds.slice(-1), `In round ${round}, the ${phase}s are ${textOf(sent)}.`, found].join(' ');
      }
      const votes = sent;
      const heard = votes.map((_, node) => orders[node].map((sender) => votes[sender]));
      if (phase === 'report') {
        sent = heard.map((some) => bitWithMoreThan(count / 2, some));
        continue;
      }
      rounds.push(
        `Round ${round}: reports ${textOf(reports)}, proposals ${textOf(sent)}, fallback ${fallback(round)}.`,
      );
      sent = heard.map((some) => bitWithMoreThan(0, some) ?? fallback(round));
      const decider = heard.findIndex((some) => bitWithMoreThan(f, some) !== null);
      const loss =
        decider >= 0
          ? `Node ${decider} hears the proposals of nodes ${listed(orders[decider].map(String))}, and decides ${sent[decider]}.`
          : new Set(sent).size === 1 &&
            round < ROUNDS &&
            `Now every estimate is ${sent[0]}. This configuration is univalent: all nodes decide in round ${round + 1}, in any order of messages.`;
      if (loss) return [...rounds.slice(-2), loss].join(' ');
    }
  }
}

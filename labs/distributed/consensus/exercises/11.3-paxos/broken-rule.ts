/** Names the first step of a run that broke a rule of Paxos: the cause, where different decisions are the effect. */
import { canonicalText, type Fault, type Flight, ms } from 'crosscore/exercise';
import type { Message } from './solution.ts';

type Sent<Type extends Message['type']> = Flight<Extract<Message, { readonly type: Type }>>;

/** @param flights - in the order in which they were sent. */
export function brokenRule(
  flights: readonly Flight<Message>[],
  faults: readonly Fault[],
  majority: number,
): string | null {
  for (const [nth, flight] of flights.entries()) {
    const sentence = flight.isCopy ? null : breach(flight, flights.slice(0, nth), faults, majority);
    if (sentence) return sentence;
  }
  return repeatedPrepare(flights);
}

/** The last suspect: the trace does not show whether it was a retransmission, which is allowed, or a new attempt. */
function repeatedPrepare(flights: readonly Flight<Message>[]): string | null {
  const prepares = flights.filter((flight): flight is Sent<'prepare'> => flight.message.type === 'prepare');
  for (const { from, message, sentMs } of prepares) {
    const first = prepares.find((one) => one.from === from && one.message.ballot === message.ballot);
    if (first && first.sentMs < sentMs)
      return `${from} sent prepare for ballot ${message.ballot} at ${ms(first.sentMs)} and again at ${ms(sentMs)}: if that was a new attempt, it needs a higher ballot.`;
  }
  return null;
}

/** What a node did wrong when it sent this message, given those that had been sent before. */
function breach(
  { from: self, to, message, sentMs }: Flight<Message>,
  before: readonly Flight<Message>[],
  faults: readonly Fault[],
  majority: number,
): string | null {
  const all = <Type extends Message['type']>(type: Type): Sent<Type>[] =>
    before.filter((flight): flight is Sent<Type> => flight.message.type === type);
  const own = <Type extends Message['type']>(type: Type): Sent<Type>[] =>
    all(type).filter((flight) => flight.from === self && flight.sentMs < sentMs);
  /** A crash since this node sent `first` may be why it no longer knows. */
  const amnesia = (first: Flight): string => {
    const crash = faults.find(
      (fault) =>
        fault.kind === 'crash' &&
        fault.nodes.includes(self) &&
        fault.startMs >= first.sentMs &&
        fault.startMs <= sentMs,
    );
    return crash ? ` It crashed at ${ms(crash.startMs)}: only context.disk survives.` : '';
  };

  // Unless it has crashed in between, a proposer that repeats a request is still in the same attempt.
  if (message.type === 'prepare' || message.type === 'accept') {
    const same = own(message.type).find((one) => canonicalText(one.message) === canonicalText(message));
    if (same && !amnesia(same)) return null;
  }

  if (message.type === 'prepare') {
    const { ballot } = message;
    const first = [...own('prepare'), ...all('prepare').filter(({ from }) => from !== self)].find(
      (other) => other.message.ballot === ballot,
    );
    if (first?.from === self)
      return `${self} began two attempts with ballot ${ballot}, at ${ms(first.sentMs)} and at ${ms(sentMs)}.${amnesia(first)}`;
    if (first) return `${first.from} and ${self} both used ballot ${ballot}.`;
  } else if (message.type === 'promise') {
    const known = message.accepted?.ballot ?? 0;
    const first = own('accepted').find((other) => other.message.ballot > known);
    if (first)
      return `${self} accepted ballot ${first.message.ballot} at ${ms(first.sentMs)}, but did not report it when it promised ballot ${message.ballot} to ${to} at ${ms(sentMs)}.${amnesia(first)}`;
  } else if (message.type === 'accepted') {
    const { ballot } = message;
    const first = [...own('promise'), ...own('accepted')].find((other) => other.message.ballot > ballot);
    if (first) {
      const did = first.message.type === 'promise' ? 'promised' : 'accepted';
      const again = own('promise').find((other) => other.message.ballot === ballot && other.sentMs > first.sentMs);
      const lower = again
        ? `promised the lower ballot ${ballot} at ${ms(again.sentMs)} and accepted it`
        : `accepted the lower ballot ${ballot}`;
      return `${self} ${did} ballot ${first.message.ballot} at ${ms(first.sentMs)}, but ${lower} at ${ms(sentMs)}.${amnesia(first)}`;
    }
  } else if (message.type === 'accept') {
    const { ballot, value } = message;
    const first = own('accept').find((other) => other.message.ballot === ballot && other.message.value !== value);
    if (first)
      return `${self} asked for ${first.message.value} at ${ms(first.sentMs)} and for ${value} at ${ms(sentMs)}, both in ballot ${ballot}.`;
    const promises = all('promise').filter(
      (other) => other.to === self && other.message.ballot === ballot && (other.arrivedMs ?? sentMs + 1) <= sentMs,
    );
    const promisers = [...new Set(promises.map(({ from }) => from))];
    if (promisers.length < majority)
      return `${self} asked for ${value} at ${ms(sentMs)}, with ${promisers.length === 0 ? 'no promise' : `a promise from ${promisers.join(' and ')} only`} for ballot ${ballot}: it needs ${majority} different acceptors.`;
    const reports = promises.flatMap(({ from, message: { accepted } }) => (accepted ? { from, ...accepted } : []));
    const [highest] = reports.sort((a, b) => b.ballot - a.ballot);
    const isUnanimous = reports.every((report) => report.value === highest.value);
    const rule = isUnanimous ? '' : ' Of different reports, the one with the highest ballot counts.';
    if (highest && highest.value !== value)
      return `${self} asked for ${value} at ${ms(sentMs)}, although ${highest.from} had reported ${highest.value} from ballot ${highest.ballot}.${rule}`;
  }
  return null;
}

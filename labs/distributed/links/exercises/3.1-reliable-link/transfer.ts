/** Sends a text over the link. The verdict rests on what the receiver delivers, not on the format of the messages. */
import {
  counted,
  exactlyOnceFifo,
  fail,
  firstRepetition,
  lastArrival,
  lastMessages,
  messageText,
  type Network,
  type NetworkTrial,
  type NodeProgram,
  pass,
  type Random,
  untilQuiet,
  type Verdict,
} from 'crosscore/exercise';
import type { LinkState, Message } from './solution.ts';

/** Two letters come twice: a program that compares letters instead of numbers loses them. */
export const WORD = 'balloon';
/** All of printable ASCII, and characters that need 8, 11, 14 and 16 bits. */
const LETTERS = [...Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i)), ...'éЖ€ﬁ'];
export const MAX_DELAY_MS = 60_000;
/** A letter and its ack. */
export const MIN_MESSAGES = 2;
/** Since the last delivery, or the end of an outage. A program may have all letters in flight at once. */
const maxStalledMessages = (letters: number): number => 500 + 20 * letters;
/** Ends a run in which messages multiply during an outage. */
const MAX_MESSAGES = 50_000;
/** Before and after the last delivery. */
const SHOWN_MESSAGES = 20;

/** Every character occurs before any is drawn again, and one in eight is doubled. */
function textOf(size: number, random: Random): string {
  if (size <= WORD.length) return WORD.slice(0, size);
  let text = '';
  while (text.length < size)
    for (const letter of random.shuffled(LETTERS)) text += letter.repeat(random.below(8) === 0 ? 2 : 1);
  return text.slice(0, size);
}

/**
 * After each delivery, the receiver gets a copy of the first message that reached it, for as long as a message can be
 * delayed. Random delays would almost never hit the moment at which a sequence number is reused.
 */
export function withLateCopies(program: NodeProgram<LinkState, Message>): NodeProgram<LinkState, Message> {
  let first: Message | undefined;
  return {
    ...program,
    onMessage(context, from, message) {
      if (context.self !== 'receiver') return program.onMessage(context, from, message);
      first ??= message;
      const before = context.state?.delivered;
      program.onMessage(context, from, message);
      if (context.state?.delivered === before || context.now() > MAX_DELAY_MS) return;
      context.note(`late copy: ${messageText(first)}`);
      program.onMessage(context, from, first);
    },
  };
}

/** @param causeOf - a sentence about what led to a wrong delivery. */
export function transfer(
  network: Network<LinkState, Message>,
  { size, random, nodes, faults }: NetworkTrial,
  causeOf = (): string => lastArrival(network.trace, 'receiver'),
): Verdict {
  const text = textOf(size, random);
  const { trace, counts } = network;
  const outage = faults.find(({ kind }) => kind === 'partition');
  let delivered = '';
  /** The number of flights at the last delivery, and of messages when the stall began. */
  let [lastDelivery, stalledSince] = [0, 0];
  const failed = (sentence: string): Verdict => {
    const flights = trace.flights.slice(Math.max(0, lastDelivery - SHOWN_MESSAGES), lastDelivery + SHOWN_MESSAGES);
    const sinceMs = lastDelivery > SHOWN_MESSAGES ? flights[0].sentMs : 0;
    const notes = trace.notes.filter(({ atMs }) => atMs >= sinceMs);
    return fail(sentence, { nodes, trace: { flights, notes }, faults });
  };
  const isEndless = (): boolean =>
    counts.messages - stalledSince > maxStalledMessages(size) || counts.messages > MAX_MESSAGES;

  network.request('sender', { type: 'write', text });
  for (const nowMs of untilQuiet(network)) {
    if (outage && outage.startMs <= nowMs && nowMs <= outage.endMs) stalledSince = counts.messages;
    if (isEndless()) break;
    const now = network.stateOf('receiver')?.delivered;
    if (now === delivered) continue;
    [lastDelivery, stalledSince] = [trace.flights.length, counts.messages];
    if (typeof now !== 'string') return failed(`Expected a text in the receiver's state.delivered, found ${now}.`);
    if (now.length < delivered.length) return failed(`The receiver took back a letter: it has only ${quoted(now)}.`);
    if (!text.startsWith(now)) {
      const mistake = exactlyOnceFifo([...text], [...now]);
      const expected = size <= WORD.length ? text : text.slice(0, now.length);
      return failed(`The receiver ${mistake}: ${quoted(now)} instead of ${quoted(expected)}. ${causeOf()}`);
    }
    delivered = now;
  }
  if (delivered !== text)
    return failed(`Only ${delivered.length} of the ${counted(size, 'letter')} arrived. ${lastMessages(trace, nodes)}`);
  // In a long text, a sequence number could be mistaken for letters.
  const parcel =
    size <= WORD.length &&
    trace.flights.find(({ from, message }) => from === 'sender' && hasSeveralLetters(message, text));
  if (parcel) return failed(`A message has room for one letter, but the sender sent '${messageText(parcel.message)}'.`);
  if (faults.length === 0 && counts.messages > MIN_MESSAGES * size)
    return failed(
      `Nothing gets lost here, but ${quoted(text)} took more than ${MIN_MESSAGES * size} messages. ${firstRepetition(trace)}`,
    );
  if (isEndless())
    return failed(`The text has arrived, but the nodes never stop sending. ${lastMessages(trace, nodes)}`);
  return pass({ 'messages per letter': counts.messages / size });
}

/** A long text only with its end. */
function quoted(text: string): string {
  return text.length > 20 ? `"…${text.slice(-20)}"` : `"${text}"`;
}

/** In any field: a program may name the fields of its messages as it likes. */
function hasSeveralLetters({ type: _, ...fields }: Message, text: string): boolean {
  return Object.values(fields).some((value) => {
    const letters = [value].flat().join('');
    return letters.length > 1 && text.includes(letters);
  });
}

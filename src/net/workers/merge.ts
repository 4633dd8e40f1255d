/** One run from what each node reports. */
import type { Counts } from '../network.ts';
import type { Body } from '../program.ts';
import type { Trace } from '../trace.ts';
import { type Profile, profileOf } from './stopwatch.ts';
import type { NodeReport, TimedDelivery } from './task.ts';

export interface Merged<State = unknown, Message extends Body = Body> {
  /** By node; `undefined`: it has crashed, or a pause still delays its `init`. */
  readonly states: Readonly<Record<string, State | undefined>>;
  readonly counts: Counts;
  /** Messages that no node has looked at are missing. */
  readonly trace: Trace<Message>;
  /** With `profileFromMs`: where all threads together spent their time, apart from polling and sleeping. */
  readonly profile?: Profile;
  /** All steps, in the order of time. */
  readonly deliveries: readonly TimedDelivery<Message>[];
}

export function merge<State, Message extends Body>(
  reports: ReadonlyMap<string, NodeReport<State, Message>>,
): Merged<State, Message> {
  const all = [...reports.values()];
  const deliveries = all.flatMap((report) => report.deliveries).sort((a, b) => a.atMs - b.atMs);
  /** By node and its own number of a step: the number among all. */
  const numbers = new Map([...reports.keys()].map((node) => [node, [] as number[]]));
  for (const [nth, { to }] of deliveries.entries()) numbers.get(to)?.push(nth);
  const numberOf = (node: string, step: number): number => numbers.get(node)?.[step] as number;
  const flights = all.flatMap(({ trace }) => trace.flights);
  const notes = all.flatMap(({ trace }) => trace.notes);
  const profiles = all.flatMap(({ profile }) => profile ?? []);
  return {
    ...(profiles.length > 0 && { profile: profileOf((part) => profiles.reduce((sum, one) => sum + one[part], 0)) }),
    states: Object.fromEntries([...reports].map(([node, { state }]) => [node, state])),
    counts: {
      messages: all.reduce((sum, { counts }) => sum + counts.messages, 0),
      events: all.reduce((sum, { counts }) => sum + counts.events, 0),
    },
    trace: {
      flights: flights
        .map((flight) => ({
          ...flight,
          sentStep: numberOf(flight.from, flight.sentStep),
          arrivedStep: flight.arrivedStep === null ? null : numberOf(flight.to, flight.arrivedStep),
        }))
        .sort((a, b) => a.sentStep - b.sentStep),
      notes: notes.map((note) => ({ ...note, step: numberOf(note.node, note.step) })).sort((a, b) => a.step - b.step),
    },
    deliveries,
  };
}

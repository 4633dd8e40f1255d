import type { Flight, Trace } from '../net/trace.ts';

/** Some of a trace's messages, with the notes and printed lines of the steps that sent or received them. */
export function excerpt({ notes }: Trace, flights: readonly Flight[]): Trace {
  const steps = new Set(flights.flatMap(({ sentStep, arrivedStep }) => [sentStep, arrivedStep]));
  return { flights: [...flights], notes: notes.filter(({ step }) => steps.has(step)) };
}

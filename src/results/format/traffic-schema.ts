/** The `traffic` of a result file: cache-line transfers in short simulations of cases that the run has measured. */
import { z } from 'zod';

/** Per operation, of all threads together. */
const counts = {
  transfers: z.number().nonnegative(),
  atomicWrites: z.number().nonnegative(),
  /** The simulated time. */
  ns: z.number().positive(),
};

const laneIndex = z.number().int().nonnegative();
const span = { fromNs: z.number(), toNs: z.number() };

/** What one core did. Times are nanoseconds from the start of the diagram. */
const lane = z.looseObject({
  name: z.string(),
  /** The core's NUMA node, if the diagram has several. */
  node: z.number().int().nonnegative().optional(),
  /** When its calls returned. For a lock, these are the calls of `unlock`. */
  completedNs: z.array(z.number()),
  atomicWritesNs: z.array(z.number()),
  stalls: z.array(z.looseObject(span)),
  /** When it holds the lock. */
  holds: z.array(z.looseObject(span)).optional(),
  /** A barrier's rounds, numbered from 1 in each episode. */
  rounds: z.array(z.looseObject({ ...span, round: z.number().int().positive() })).optional(),
});

/** One transfer. It may begin before the diagram or end after it. */
const message = z.looseObject({
  /** The variables on the cache line. */
  line: z.string(),
  from: laneIndex,
  to: laneIndex,
  sentNs: z.number(),
  arrivedNs: z.number(),
  /** The lanes besides `from` that lose their copy. */
  invalidated: z.array(laneIndex),
});

/** A typical part of a simulation. It has a thread for each lane, whatever the thread count of `cell`. */
const diagram = z.looseObject({
  cell: z.string(),
  name: z.string(),
  caption: z.string(),
  /** The cache line that the caption is about. */
  focus: z.string().optional(),
  ...counts,
  durationNs: z.number().positive(),
  /** How many complete in that time. */
  operations: z.number().int().nonnegative(),
  lanes: z.array(lane),
  messages: z.array(message),
  /** For each episode of a barrier, when each lane leaves it, possibly outside the diagram. */
  episodeEndsNs: z.array(z.array(z.number())).optional(),
  /** The counts with other thread counts. */
  curve: z.array(z.looseObject({ threads: z.number().int().positive(), ...counts })),
});

export const traffic = z.looseObject({
  cases: z.array(z.looseObject({ cell: z.string(), ...counts })),
  diagrams: z.array(diagram),
});

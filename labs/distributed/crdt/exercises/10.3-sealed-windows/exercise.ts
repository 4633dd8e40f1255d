import { caseStage, defineExercise, type Stage } from 'crosscore/exercise';
import { hiddenState, tooMuchMemory, wrongResult } from './checks.ts';
import { balanceRows, confluenceRows, harmonic, MEAN_DELAY_MS, ORDERS, waitMs } from './measurements.ts';
import { MISTAKES } from './mistakes.ts';
import { type Pipeline, run, Violation } from './pipeline.ts';
import { pnCounter } from './pn-counter.ts';
import { lowestBalance } from './queries.ts';
import type { Query } from './solution.ts';
import { randomStream, type Shape, UNUSUAL } from './streams.ts';
import { unsealed } from './unsealed.ts';

/** Shows every event that is missing, repeated or misplaced. */
const statement: Query = (amounts) => amounts;

function stage(
  name: string,
  property: string,
  shape: Shape,
  { sizes = [1, 2, 3, 6], seeds = 40, limitsMemory = false, forbidsClosures = false } = {},
): Stage<Pipeline> {
  return caseStage({
    ...{ name, property, sizes, seeds: { quick: Math.ceil(seeds / 2), default: seeds, thorough: 2 * seeds } },
    check(pipeline, { size, seed, random }) {
      const stream = randomStream(size, shape, random);
      const query = seed % 4 === 0 ? lowestBalance : statement;
      try {
        const history = run(pipeline, stream, query, seed);
        const wrong = wrongResult(history, stream, query);
        // A single number does not show which event is misplaced.
        if (wrong) return wrongResult(run(pipeline, stream, statement, seed), stream, statement) ?? wrong;
        return (
          (limitsMemory ? tooMuchMemory(history) : undefined) ??
          (forbidsClosures ? hiddenState(pipeline, stream, query, seed) : undefined)
        );
      } catch (error) {
        if (error instanceof Violation) return error.message;
        throw error;
      }
    },
  });
}

const ONE = { windows: 1, maxEvents: 3 };
const UNRELIABLE = { maxDelayMs: 200, hasDuplicates: true };

export default defineExercise<Pipeline>({
  id: '10.3',
  title: 'Sealed windows',
  task: 'Emit the result of each window of a stream exactly once, as soon as it can no longer change.',
  minutes: 60,
  writes: 'program',
  stages: [
    stage('in order', 'The last seal completes a window, and the query gets its events in event order.', ONE),
    stage('reordering', 'A seal may overtake the events that it covers.', { ...ONE, maxDelayMs: 200 }),
    stage('duplicates', 'Each event counts once, and each window is emitted once.', { ...ONE, ...UNRELIABLE }),
    stage(
      'many windows',
      'No window waits for another.',
      { windows: 12, maxEvents: 2, ...UNRELIABLE },
      { sizes: [1, 2, 4], seeds: 20 },
    ),
    stage(
      'unusual values',
      'Names may be any strings, and times and amounts any numbers.',
      { ...ONE, maxEvents: 6, ...UNRELIABLE, values: UNUSUAL },
      { sizes: [2, 5, UNUSUAL.names.length], seeds: 12 },
    ),
    stage(
      'large windows',
      'Up to 32 producers may each have 300 events in a window, and messages stay small.',
      { windows: 2, maxEvents: 300, ...UNRELIABLE },
      { sizes: [2, 32], seeds: 2 },
    ),
    stage(
      'no hidden state',
      'A node keeps all its variables in context.state or context.disk.',
      { windows: 12, maxEvents: 1, ...UNRELIABLE },
      { sizes: [1, 2], seeds: 6, forbidsClosures: true },
    ),
    stage(
      'long stream',
      'The nodes remember a window for as long as it is open, and forget it afterwards.',
      { windows: 1000, maxEvents: 1, maxDelayMs: 10_000, hasDuplicates: true, hasStragglers: true },
      { sizes: [2], seeds: 2, limitsMemory: true },
    ),
  ],
  files: ['unsealed.ts', 'queries.ts', 'pn-counter.ts'],
  hints: [
    'A seal arrives. How can the consumer tell whether an event is still on its way? Two equal events arrive. How can it tell whether the second is a duplicate?',
    "A producer numbers its events within each window, and its seal carries their count. The consumer stores a window's events by producer and number, and its seals by producer. It checks for completeness after every message. To forget finished windows, it keeps a low watermark: the first window that it has not emitted.",
    "Producer: keep a Map from window to count, send { ...input, sequence: count }, and delete the entry at the seal. Consumer: ignore a message if its window is below the watermark or marked as emitted. Store it otherwise. If all seals are there and their counts add up to the number of events, sort by time, producer and sequence, send the result, and replace the window's data with the mark. While the window at the watermark is marked, delete it and advance.",
  ],
  mistakes: MISTAKES,
  chart: {
    title: `How long does a result take if each message takes ${MEAN_DELAY_MS} ms on average?`,
    x: { label: 'producers', values: [1, 2, 4, 8, 16, 32], isLogarithmic: true },
    y: { label: 'ms until the result' },
    law: {
      text: `${MEAN_DELAY_MS} ms × (1 + 1/2 + … + 1/(2P))`,
      at: (producers) => MEAN_DELAY_MS * harmonic(2 * producers),
    },
    measure: ({ program }, producers) => waitMs(program, producers),
    beside: [
      { label: 'PN-counter converges', measure: (_, count) => waitMs(pnCounter, count, (value) => value === count) },
      { label: 'first deposit, no seal', measure: (_, count) => waitMs(unsealed, count) },
    ],
  },
  tables: [
    {
      title: `Which queries are confluent? Distinct outputs in ${ORDERS} delivery orders`,
      head: ['query', 'no seal: all results', 'last result', 'sealed'],
      rows: ({ program }) => confluenceRows(program),
    },
    {
      title: 'Can you act on the balance? Delivery orders in which the output is …',
      head: ['program', 'right at the end', 'wrong before', 'negative before'],
      rows: ({ program }) => balanceRows(program),
    },
  ],
});

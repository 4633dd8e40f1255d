/** The grader of exercise 10.3 accepts other designs and rejects subtle bugs, and its tables show what the CALM theorem says. */
import { expect, test } from 'vitest';
import program from '../../labs/distributed/crdt/exercises/10.3-sealed-windows/solution.ts';
import type { Failed } from '../../src/course/exercise.ts';
import { createRandom } from '../../src/stats/random.ts';
import { type Variant, verdictOf } from './variants.ts';

// After the loader's hooks, which resolve `crosscore/exercise`.
const { default: exercise } = await import('../../labs/distributed/crdt/exercises/10.3-sealed-windows/exercise.ts');
const { harmonic } = await import('../../labs/distributed/crdt/exercises/10.3-sealed-windows/measurements.ts');
const { wrongResult } = await import('../../labs/distributed/crdt/exercises/10.3-sealed-windows/checks.ts');
const { run } = await import('../../labs/distributed/crdt/exercises/10.3-sealed-windows/pipeline.ts');
const { randomStream } = await import('../../labs/distributed/crdt/exercises/10.3-sealed-windows/streams.ts');

/** Each message names its predecessor in the window, and the consumer follows these chains from the seals. */
const CHAINS = {
  'of a producer': `return {
    init(c) { c.disk = { next: 0, last: {} }; },
    onMessage(c, _, { type, window, time, amount }) {
      const id = type === 'seal' ? 'end' : c.disk.next++;
      c.send('consumer', { type: 'link', w: window, id, before: c.disk.last[window] ?? null, data: [time ?? 0, amount ?? 0] });
      c.disk.last[window] = id;
      if (type === 'seal') delete c.disk.last[window];
    },
  };`,
  'of the consumer': `const names = producers.toSorted();
    return {
      init(c) { c.state = { open: {}, next: 0 }; },
      onMessage(c, from, m) {
        const { state } = c;
        while (state.next <= m.w) state.open[state.next++] = names.map(() => ({}));
        const chains = state.open[m.w];
        if (!chains) return;
        chains[names.indexOf(from)][m.id] = m;
        if (!chains.every((chain) => chain.end)) return;
        const events = [];
        for (const chain of chains.toReversed())
          for (let at = chain.end.before; at !== null; at = chain[at].before) {
            if (!chain[at]) return;
            events.push(chain[at].data);
          }
        delete state.open[m.w];
        const amounts = events.reverse().sort((a, b) => a[0] - b[0]).map((data) => data[1]);
        c.send('sink', { value: query(amounts), window: m.w, type: 'result', note: 'extra' });
      },
    };`,
};

const changed = (...replace: [string, string][]): Variant => ({ replace });

test.each<[string, Variant]>([
  ['chains instead of counts, and no watermark', { holes: CHAINS }],
  [
    "the client's msg_id as the id of an event",
    changed(
      ['open.events.set(', 'open.events.set(message.msg_id ?? '],
      ['a.sequence - b.sequence', 'a.msg_id - b.msg_id'],
    ),
  ],
  ['a timer that would flush', changed(['state.windows.set(window, open);', "$& context.setTimer('flush', 5);"])],
])('accepts %s', async (_, variant) => {
  expect(await verdictOf('10.3', variant)).toBe('pass');
});

test.each<[string, Variant, RegExp]>([
  ['ties in the order of arrival', changed(['return a.sequence - b.sequence', 'return 0']), /In event order/],
  ['ties without the producer', changed(['a.from !== b.from', 'false']), /In event order/],
  ['times sorted as text', changed(['a.time - b.time', 'String(a.time) < String(b.time) ? -1 : 1']), /In event order/],
  [
    'sequence numbers sorted as text',
    changed(['a.sequence - b.sequence', 'String(a.sequence) < String(b.sequence) ? -1 : 1']),
    /^large windows/,
  ],
  [
    'producers in the given order',
    changed(['a.from < b.from ? -1 : 1', 'a.rank - b.rank'], ['...message, from', '$&, rank: producers.indexOf(from)']),
    /In event order/,
  ],
  [
    'deduplication by content',
    changed(['open.events.set(', 'open.events.set(String([from, message.time, message.amount]) || ']),
    /did not emit/,
  ],
  ['keys that collide', changed(['open.events.set(', 'open.events.set(from + message.sequence || ']), /did not emit/],
  [
    'skipping empty windows',
    changed(['if (open.seals.size <', 'if (expected === 0 || open.seals.size <']),
    /did not emit/,
  ],
  [
    'waiting for earlier windows',
    changed(['if (open.seals.size <', 'if (window > state.watermark || open.seals.size <']),
    /^many/,
  ],
  [
    'ignoring silent producers',
    changed(['< producers.length', '< new Set([...open.events.values()].map((e) => e.from)).size']),
    /before/,
  ],
  [
    'one count for all windows',
    changed(
      ['state.get(input.window) ?? 0', 'state.get(0) ?? 0'],
      ['state.set(input.window', 'state.set(0'],
      ['state.delete(input.window', 'state.delete(0'],
    ),
    /^many/,
  ],
  [
    'a producer that keeps its counts',
    changed(['context.state.delete(input.window)', 'void 0']),
    /characters of state/,
  ],
  [
    'a duplicate that reopens a window',
    changed(['if (window < state.watermark ||', 'if (window < state.watermark) state.windows.set(window, open); $&']),
    /characters of state/,
  ],
  [
    'remembering only 100 windows',
    changed(['window < state.watermark', '$& && window > state.watermark - 100']),
    /^long stream/,
  ],
  [
    'seals with all events',
    changed(['{ ...input, sequence }', '{ ...input, sequence, all: Array(sequence).fill(0) }']),
    /characters as JSON/,
  ],
  [
    'names compared by locale',
    changed(['a.from < b.from ? -1 : 1', 'a.from.localeCompare(b.from)']),
    /^unusual values: .*first difference/s,
  ],
  [
    'keys that are split again',
    changed(['.values()].sort', "].map(([key, entry]) => ({ ...entry, from: key.split(' ')[1] })).sort"]),
    /^unusual values/,
  ],
  ['whole amounts', changed(['=> amount)', '=> Math.round(amount))']), /^unusual values: .*first difference/s],
  ['times of 32 bits', changed(['a.time - b.time', 'Math.fround(a.time) - Math.fround(b.time)']), /^unusual values/],
  [
    'counts for only 16 open windows',
    changed(
      ['state.get(input.window', '$& % 16'],
      ['state.set(input.window', '$& % 16'],
      ['state.delete(input.window', '$& % 16'],
    ),
    /^long stream/,
  ],
  [
    'giving up on a window after a minute',
    changed([
      'state.windows.set(window, open);',
      'open.sinceMs ??= context.now(); $& if (context.now() > open.sinceMs + 60_000) return;',
    ]),
    /^long stream: .*did not emit/,
  ],
  [
    'emitted windows in a closure',
    changed(
      ['query: Query): NodeProgram {', '$& const done = new Set();'],
      ["open === 'emitted'", 'done.has(window)'],
      ["state.windows.set(window, 'emitted');", 'state.windows.delete(window); done.add(window);'],
    ),
    /^no hidden state: .*closure/,
  ],
  ['a silent producer', changed(["context.send('consumer', { ...input, sequence });", '']), /must send one message/],
  ['acks', changed(['const { state } = context;', "$& context.send(from, { type: 'ack' });"]), /may only send results/],
  ['a window as text', changed(["type: 'result', window", "type: 'result', window: String(window)"]), /window '0'/],
  ['no program', { holes: { 'of the consumer': '' } }, /must return a node program/],
])('rejects %s', async (_, variant, diagnosis) => {
  expect(await verdictOf('10.3', variant)).toMatch(diagnosis);
});

test('the trace of a failure ends with the faulty step', () => {
  const stream = randomStream(3, { windows: 12, maxEvents: 2, maxDelayMs: 200, hasDuplicates: true }, createRandom(1));
  const history = run(program, stream, () => 'wrong');
  const { story } = wrongResult(history, stream, () => 'right') as Failed;
  const flights = story?.kind === 'network' ? story.trace.flights : [];
  const lastMs = Math.max(...flights.map(({ sentMs, arrivedMs }) => arrivedMs ?? sentMs));
  expect(lastMs).toBe(history.arrivals.find(({ results }) => results.length > 0)?.atMs);
});

const submission = { path: '', program };

test.each([1, 8, 32])(
  'with %d producers, a seal waits for the slowest message and a deposit for the fastest',
  async (count) => {
    const { law, measure, beside } = exercise.chart!;
    const curves = [measure, ...[beside!].flat().map((curve) => curve.measure)];
    const expected = [law.at(count, []), 10 * harmonic(count), 10 / count];
    for (const [nth, curve] of curves.entries())
      expect(Math.abs((await curve(submission, count)) / expected[nth] - 1)).toBeLessThan(0.2);
  },
);

test('exactly the monotonic queries are confluent without a seal, and all are with one', async () => {
  const rows = await exercise.tables![0].rows(submission);
  const differing = (column: number) => rows.filter((row) => row[column] !== '1').map(([name]) => name);
  expect(differing(1)).toEqual(['deposits without a refund', 'balance reaches 100', 'balance', 'lowest balance']);
  expect(differing(2)).toEqual(['lowest balance']);
  expect(differing(3)).toEqual([]);
});

test('a PN-counter converges, but shows balances on the way that never existed', async () => {
  const [counter, sealed] = await exercise.tables![1].rows(submission);
  expect(counter[1]).toBe('100 of 100');
  expect(Number.parseInt(counter[3], 10)).toBeGreaterThan(0);
  expect(sealed.slice(1)).toEqual(['100 of 100', '0 of 100', '0 of 100']);
});

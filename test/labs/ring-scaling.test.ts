/** What the ring lab measures and says on machines with more than two CPUs, and about its two backends. */
import { expect, test } from 'vitest';
import { findingText } from '../../src/results/text/finding-text.ts';
import { type InventedMachine, inventedScreen, MACHINES, type Timing } from './invented-screens.ts';

const LAPTOP = { shape: { coresPerL3: 8, threadsPerCore: 2 } };
const SERVER = { shape: { packages: 2, coresPerL3: 22, threadsPerCore: 2 } };
const BY_DISTANCE = ['distance', 'distance-round-trip'];

function run(machine: InventedMachine, sections: string[], timing: Timing) {
  const { record, tables, text } = inventedScreen('ringbuf', { ...machine, sections }, timing);
  return { ...record.overview, tables, text };
}

/** The cached ring takes 10 ns everywhere, and the textbook ring 40 ns within a socket. */
const acrossSockets =
  (textbookNs: number, roundTripNs: number): Timing =>
  (subject, { scenario }, span) => {
    const isFar = span('package') > 1;
    if (scenario.spec.name === 'ping-pong') return isFar ? roundTripNs : 100;
    if (subject === 'spsc-cached') return 10;
    return isFar ? textbookNs : 40;
  };

test('both rings of the headline are measured at each distance, and the speedup is their quotient', () => {
  const { tables } = run(SERVER, BY_DISTANCE, acrossSockets(200, 500));
  expect(tables[0].rows.map(({ name, values }) => [name, ...values])).toEqual([
    ['SMT siblings', '25 M/s', '100 M/s', '4.0x', '100 ns'],
    ['same L3', '25 M/s', '100 M/s', '4.0x', '100 ns'],
    ['another socket', '5.0 M/s', '100 M/s', '20x', '500 ns'],
  ]);
});

test.for([
  { textbookNs: 200, roundTripNs: 500, trend: /rises .* to 20x \(another socket\) from 4\.0x/, hasCause: true },
  { textbookNs: 200, roundTripNs: 100, trend: /rises/, hasCause: false },
  { textbookNs: 20, roundTripNs: 500, trend: /falls .* to 2\.0x \(another socket\) from 4\.0x/, hasCause: false },
  { textbookNs: 40, roundTripNs: 500, trend: /no clear trend/, hasCause: false },
])('the gain by distance with $textbookNs ns and round trips of $roundTripNs ns', (own) => {
  const [finding] = run(SERVER, BY_DISTANCE, acrossSockets(own.textbookNs, own.roundTripNs)).findings;
  expect(finding.sentence).toMatch(own.trend);
  expect(finding.cause !== undefined).toBe(own.hasCause);
});

test('a speedup that peaks at a middle distance is not said to rise', () => {
  const { findings } = run(SERVER, BY_DISTANCE, (subject, _, span) => {
    if (subject === 'spsc-cached') return 10;
    if (span('package') > 1) return 50;
    return span('core') > 1 ? 90 : 20;
  });
  expect(findings[0].sentence).toMatch(/no clear trend .* 2\.0x \(SMT siblings\), 9\.0x \(same L3\) and 5\.0x/);
});

test.for<[string, InventedMachine, number[]]>([
  ['4 CPUs', { shape: { coresPerL3: 4 } }, [2, 4]],
  ['16 CPUs', LAPTOP, [2, 4, 8, 16]],
  ['7 CPUs', { shape: { coresPerL3: 7 } }, [2, 4, 6]],
  ['a Mac', MACHINES['a Mac'], [2, 4, 8]],
  ['88 CPUs', SERVER, [2, 4, 8, 16]],
])('on %s, a default run has a whole curve with as many producers as consumers', ([, machine, counts]) => {
  const { record, tables } = inventedScreen('ringbuf', { ...machine, sections: ['many-to-many'] }, (subject, cell) =>
    subject === 'mpmc-mutex' ? 25 * cell.threads : 10,
  );
  expect(tables[0].columns.map(({ threads }) => threads)).toEqual(counts);
  expect(tables[0].rows.map(({ name, figures }) => [name, figures.filter(Boolean).length])).toEqual([
    ['mpmc-vyukov', counts.length],
    ['mpmc-mutex', counts.length],
  ]);
  expect(record.cells.every(({ params }) => params.producers === params.consumers)).toBe(true);
  expect(record.headline).toContain(
    `From 2 to ${counts.at(-1)} threads, the throughput of mpmc-vyukov goes from 100 M/s to 100 M/s, and that of mpmc-mutex falls from 20 M/s`,
  );
  expect(record.overview.tables[0].notes.join().includes('the consumers on another')).toBe(machine === SERVER);
});

test.for<[string, InventedMachine, number]>([
  ['2 CPUs', MACHINES['two CPUs'], 75],
  ['4 CPUs', { shape: { coresPerL3: 4 } }, 75],
  ['a Mac', MACHINES['a Mac'], 76],
  ['16 CPUs', LAPTOP, 86],
  ['88 CPUs', SERVER, 90],
])('on %s, a default run stays within its number of cases', ([, machine, maxCases]) => {
  expect(inventedScreen('ringbuf', machine, () => 100).record.cells.length).toBeLessThanOrEqual(maxCases);
});

test('the table of integers has the round trip', () => {
  const { tables } = run({ shape: {} }, ['one-at-a-time', 'batching', 'round-trip'], (_, cell) =>
    cell.scenario.spec.name === 'ping-pong' ? 300 : 20,
  );
  const { heads, rows } = tables[1];
  const timed = rows.filter(({ values }) => values[heads.indexOf('round trip')] === '300 ns');
  expect(timed.map(({ name }) => name)).toEqual(['ring()', 'ringbuf.js', 'postMessage']);
});

test.for([
  [10, /^In WebAssembly, .* In JavaScript, that hardly changes its speed/],
  [12, /In JavaScript, that makes it 1\.2x as fast/],
  [25, /3\.0x as fast\.$/],
] as const)('backoff that gains 3x in WebAssembly, against 10 and %i ns in JavaScript', ([atOnceNs, ending]) => {
  const { findings } = run({ shape: {} }, ['one-at-a-time', 'stay-away'], (subject, { params, backend }) => {
    if (subject !== 'spsc-cached') return 100;
    if (params.pauses > 1) return 10;
    return backend === 'js' ? atOnceNs : 30;
  });
  expect(findings.map(findingText).find((text) => text.includes('backoff makes spsc-cached'))).toMatch(ending);
});

test('the headline turns to JavaScript only after all that it says about WebAssembly', () => {
  const { findings } = run({ shape: {} }, ['one-at-a-time'], (subject, { backend }) => {
    if (subject === 'spsc-cached') return backend === 'js' ? 50 : 10;
    return subject === 'spsc-padded' ? 300 : 100;
  });
  expect(findingText(findings[0])).toMatch(
    /10x as fast\. Padding alone makes it 3\.0x as slow\. In JavaScript, both together make it 2\.0x as fast\.$/,
  );
});

test('the first table states its backoff once', () => {
  const { record } = inventedScreen('ringbuf', { shape: {}, sections: ['one-at-a-time'] }, () => 100);
  const [{ caption, notes }] = record.overview.tables;
  expect([caption, ...notes].join(' ').match(/backoff|backs off/g)).toHaveLength(1);
});

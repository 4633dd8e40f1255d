import type { Backend } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Measured, Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { farEnough } from './steps.ts';

const FARTHEST = 256;
/** The lab's times are for both threads together, so an operation takes one thread twice as long. */
const THREADS = 2;
/** Of JavaScript in terms of WebAssembly. */
const MORE = { JavaScript: { above: 1 }, WebAssembly: { below: 1 } };
const ABOUT_EQUAL = { above: 0.8, below: 1.25 };

/** The program that learners run first adds atomically, in JavaScript. */
const overFarthest = (strideBytes: number): Measured => ({
  rows: { section: 'atomic-adds', threads: 2, params: { strideBytes }, backend: 'js' },
  than: { params: { strideBytes: FARTHEST } },
  quantity: COST,
});

const atomicSteps: Measured = (found) => {
  const section = found.record.sections.find(({ id }) => id === 'atomic-adds');
  return farEnough(found).filter(({ cells }) => section?.cells.includes(cells[0]));
};

export default {
  1: [{ asks: 'bytes', within: 1.5, of: atomicSteps }],
  2: [{ asks: 'factor', of: overFarthest(4) }],
  3: [{ asks: 'factor', of: overFarthest(32) }],
  4: [
    { part: 'atomic addition', asks: 'time', times: THREADS, of: (found) => added(found, 'atomic-adds', 'wasm') },
    { part: 'plain store', asks: 'time', times: THREADS, of: (found) => added(found, 'plain-stores', 'wasm') },
  ],
  5: [
    { part: 'larger factor', asks: 'choice', of: fallInJavaScript, among: MORE, notModelled: 'JavaScript' },
    {
      part: 'more nanoseconds',
      asks: 'choice',
      of: addedInJavaScript,
      among: { ...MORE, neither: ABOUT_EQUAL },
      notModelled: 'JavaScript',
    },
  ],
} satisfies Predictions;

/** Two words side by side, and as far apart as is measured. */
function ends(found: Findings, section: string, backend: Backend) {
  return [4, FARTHEST].flatMap((strideBytes) =>
    found.select({ threads: 2, params: { strideBytes } }, section, backend),
  );
}

/** What neighbouring words add to an operation. */
function added(found: Findings, section: string, backend: Backend): Figure[] {
  const [near, far] = ends(found, section, backend).flatMap((row) => found.figure(row));
  if (!near || !far) return [];
  const [low, high] = [near.low, near.high].map((end, at) => {
    const other = [far.high, far.low][at];
    return end === null || other === null ? null : end - other;
  });
  return [{ ...near, cells: [...near.cells, ...far.cells], estimate: near.estimate - far.estimate, low, high }];
}

/** By which factor the cost of a plain store falls, over that in WebAssembly. */
function fallInJavaScript(found: Findings): Figure[] {
  const [js, wasm] = (['js', 'wasm'] as const).map((backend) => ends(found, 'plain-stores', backend));
  if (js.length + wasm.length < 4) return [];
  const ratio = found.relativeGain([js[1], js[0]], [wasm[1], wasm[0]]);
  return ratio
    ? [{ cells: [], label: 'factor in JavaScript / WebAssembly', quantity: 'speed-up', unit: 'x', ...ratio }]
    : [];
}

function addedInJavaScript(found: Findings): Figure[] {
  const [js, wasm] = (['js', 'wasm'] as const).flatMap((backend) => added(found, 'plain-stores', backend));
  if (!js || !wasm) return [];
  // The ratio has no bounds if its divisor may be zero.
  const isBounded = wasm.low !== null && wasm.low > 0;
  const over = (dividend: number | null, divisor: number | null): number | null =>
    isBounded && dividend !== null && divisor !== null ? dividend / divisor : null;
  return [
    {
      cells: [],
      label: 'nanoseconds in JavaScript / WebAssembly',
      quantity: 'cost',
      unit: 'x',
      estimate: js.estimate / wasm.estimate,
      low: over(js.low, wasm.high),
      high: over(js.high, wasm.low),
    },
  ];
}

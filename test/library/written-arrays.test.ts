import { expect, onTestFinished, test, vi } from 'vitest';
import { type Body, BoundBodies } from '../../src/library/team/bound-bodies.ts';
import { copyOf } from '../../src/library/team/data-copy.ts';

const data = copyOf({ a: [[1]], out: new Int32Array(new SharedArrayBuffer(8)), large: Array(10_000).fill(0) });
const bodyOf = (source: string): Body => new Function(`return ${source}`)();
const needsCheck = (body: Body): boolean => new BoundBodies([body], data, new Float64Array(), true).needsCheck(0);

test.each([
  'let sum = 0; for (let i = from; i <= to; ++i) sum += Math.sqrt(a[i][0] * (2.5 / to)); return sum;',
  'for (const v of a[from]) if (Atomics.exchange(out, v, 1) === 0) out[Atomics.add(out, 0, 1)] = v;',
  "const [x, y] = a[from]; // the point's place (in metres)\n out[a[x][y]]++; out[to++] >>>= out.length;",
  'const found = []; for (const v of a[from]) found.push(v); found[0] = 1; return found;',
  'let found = []\n for (const v of a[from]) found.push(v)\n return found\n',
])('needs no check: %s', (code) => {
  expect(needsCheck(bodyOf(`function step(from, to, { a, out }) { ${code} }`))).toBe(false);
});

test.each([
  'function step(from, to, data, level) { data.out[from] = data.a[level][0]; }',
  '(from, to, data) => { const { a, out } = data; out[from] = a[0][0]; }',
])('needs no check: %s', (source) => {
  expect(needsCheck(bodyOf(source))).toBe(false);
});

const OPERATORS = ['', '+', '-', '*', '/', '%', '**', '<<', '>>', '>>>', '&', '|', '^', '&&', '||', '??'];

test.each([
  ...OPERATORS.map((operator) => `a[0]${operator}=1`),
  'a[0][0] = 1',
  'a.length = 0',
  'a.length--',
  '--a.length',
  'a[0]++',
  'to\n++a[0]',
  '++(a[0])',
  '++[a][0][0]',
  '(a[0]) = 1',
  '[a[0], to] = [1, 2]',
  '({ x: a[0] } = other)',
  'for (a[0] of out);',
  'for (a[0] in out);',
  'delete a[0]',
  'const [x = a[0] = 1] = []',
  'out[a[0] = 1] = 1',
  'const row = a[0]; row[0] = 1',
  'out = a; out[0] = 1',
  'Math.abs(out = a); out[0] = 1',
  'for (const out of a) out[0] = 1',
  'other.out[0] = 1',
  'with (other) out[0] = 1',
  'Math.shuffle(a)',
  'let own = []; own = a; own.push(1)',
  'a.push(1)',
  'const own = a; own.push(1)',
  'const own = [] && a; own.push(1)',
  'const own = []; own.push(a); own[0].push(1)',
  'const own = []; own.push = helper; own.push(a)',
  'const own = []; other.own.push(1)',
  'const own = []; for (const own of a) own.push(1)',
  '{ const own = []; } own.push(1)',
  'a.sort()',
  'a.pop?.()',
  'a[name]()',
  '(helper)(a)',
  'helper /* , */ (a)',
  'other.for(a)',
  'other.Math.fill(a)',
  'café(a)',
  'new Writer',
  'tag``',
  'to = "//"; a[0] = 1\n',
  'to = /[//]/; a[0] = 1\n',
])('needs a check: %s', (code) => {
  expect(needsCheck(bodyOf(`(from, to, { a, out }) => { ${code} }`))).toBe(true);
});

test.each([
  '(from, to, { a: out }) => { out[0] = 1; }',
  '(from, to, { a }) => { out[0] = 1; }',
  '(from, to, data) => { data.a[0] = 1; }',
  '(from, to, data) => { data = { out: data.a }; data.out[0] = 1; }',
  '(from, to, data) => { data.inner.out[0] = 1; }',
  '(from, to, data) => { const { out } = data.inner; out[0] = 1; }',
  'from => helper(from)',
  '(() => {}).bind()',
])('needs a check: %s', (source) => {
  expect(needsCheck(bodyOf(source))).toBe(true);
});

test("a function's source is read once, and each new data decides whether it needs a check", () => {
  const body = bodyOf('(from, to, { out }) => { out[from] = 1; }');
  const plainData = copyOf({ out: Array(10_000).fill(0) });
  const readSource = vi.spyOn(Function.prototype, 'toString');
  onTestFinished(() => readSource.mockRestore());
  expect(needsCheck(body)).toBe(false);
  expect(new BoundBodies([body], plainData, new Float64Array(), false).needsCheck(0)).toBe(true);
  expect(readSource.mock.contexts.filter((context) => context === body)).toHaveLength(1);
});

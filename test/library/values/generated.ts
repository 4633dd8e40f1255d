/** Generates values of all kinds and sizes, whose parts may occur several times or form cycles. */
import fc from 'fast-check';

/** Builds an equal value each time. `earlier` has the objects so far. */
export type Recipe = (earlier: object[]) => unknown;

class Row {}

/** They lie on both sides of each limit at which a transport changes its method. */
const LENGTHS = [0, 1, 3, 17, 129, 4097, 9000, 20_000];
const VIEWS = [Uint8Array, Int16Array, Float64Array, BigInt64Array, DataView];

function noted<T extends object>(earlier: object[], object: T): T {
  earlier.push(object);
  return object;
}

const lengths = fc.constantFrom(...LENGTHS);
const jsonPrimitives = fc.oneof(
  fc.constantFrom(null, true, '\ud800', 'é', '€', '"\\\n'),
  fc.integer(),
  fc.string(),
  fc.double({ min: 0.5, max: 1e300, noNaN: true }),
);

const jsonLeaves: fc.Arbitrary<Recipe> = fc.oneof(
  { arbitrary: jsonPrimitives.map((value) => () => value), weight: 8 },
  fc.tuple(fc.constantFrom('a', '€'), lengths).map(
    ([letter, length]) =>
      () =>
        letter.repeat(length),
  ),
  lengths.map((length) => () => Array.from({ length: length >> 2 }, (_, at) => at / 2)),
);

const otherLeaves: fc.Arbitrary<Recipe> = fc.oneof(
  fc.constantFrom(undefined, -0, Number.NaN, Number.NEGATIVE_INFINITY, 2n ** 70n).map((value) => () => value),
  fc.date().map((date) => (earlier: object[]) => noted(earlier, new Date(date))),
  fc.nat().map((at) => (earlier: object[]) => earlier[at % earlier.length]),
  fc.constantFrom<Recipe>(
    () => /a\/b/giu,
    () => [1, -0],
    () => [0.5, Number.NaN],
    () => Object(1n),
    () => new Row(),
    () => new RangeError('too long'),
    () => Object.assign(new Array(2 ** 30), { 7: 'a' }),
    () => Object.assign(new Array(200).fill(1), { unit: 'm' }),
    () => new Array(200).fill(1, 0, 150),
  ),
);

const binaryLeaves: fc.Arbitrary<Recipe> = fc
  .tuple(lengths, fc.constantFrom(...VIEWS), fc.constantFrom('view', 'buffer', 'both'))
  .map(([length, View, form]) => (earlier) => {
    const { buffer } = new Uint8Array(8 * length).map((_, at) => at % 251);
    const view = noted(earlier, new (View as new (buffer: ArrayBuffer) => object)(buffer));
    if (form === 'view') return view;
    return form === 'buffer' ? noted(earlier, buffer) : [new Uint8Array(buffer, length, length), view];
  });

function containerOf(create: () => object, entries: readonly (readonly [PropertyKey, Recipe])[]): Recipe {
  return (earlier) => {
    const container = noted(earlier, create());
    for (const [key, recipe] of entries) {
      const value = recipe(earlier);
      if (container instanceof Map) container.set(key === 'a' ? value : key, value);
      else if (container instanceof Set) container.add(value);
      else Object.defineProperty(container, key, { value, enumerable: true, writable: true, configurable: true });
    }
    return container;
  };
}

const arrayOf = (elements: readonly Recipe[]): Recipe => containerOf(() => [], [...elements.entries()]);

function trees(leaves: fc.Arbitrary<Recipe>, creators: readonly (() => object)[], depth: number): fc.Arbitrary<Recipe> {
  if (depth === 0) return leaves;
  const children = trees(leaves, creators, depth - 1);
  const keys = fc.constantFrom('a', 'b', '7', '', '__proto__', 'toJSON');
  const fields = fc.array(fc.tuple(keys, children), { maxLength: 4 });
  return fc.oneof(
    children,
    fc.array(children, { maxLength: 4 }).map(arrayOf),
    fc.tuple(fc.constantFrom(...creators), fields).map(([create, entries]) => containerOf(create, entries)),
  );
}

/** A third of the values are plain data, which takes the fast paths. */
export function recipes({ hasBuffers }: { hasBuffers: boolean }): fc.Arbitrary<Recipe> {
  const leaves = fc.oneof(jsonLeaves, otherLeaves, ...(hasBuffers ? [binaryLeaves] : []));
  const creators = [() => ({}), () => Object.create(null), () => new Row(), () => new Map(), () => new Set(), () => []];
  const rows = fc.oneof({ arbitrary: trees(leaves, creators, 3), weight: 2 }, trees(jsonLeaves, [() => ({})], 3));
  return fc.tuple(rows, fc.constantFrom(1, 1, 2, 20)).map(([row, length]) => arrayOf(Array(length).fill(row)));
}

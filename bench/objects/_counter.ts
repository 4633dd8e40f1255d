/** `counter()` as a subject: `add(amount)` and `value`. */
import type { CounterSpec, i32, Words } from '../../src/contract.ts';
import { DEFAULT_ALGORITHMS } from '../../src/library/defaults.ts';
import { type Counter, counter } from '../../src/library/index.ts';
import { Attached } from '../ring/_attached.ts';
import { objectFields, optionsOf, threadLimit } from './_object.ts';

const totals = new Attached<Counter>();

export function add(words: Words, self: i32, amount: i32): i32 {
  totals.last.add(amount);
  return 0;
}

export function read(words: Words): i32 {
  return totals.last.value | 0;
}

/**
 * The descriptor of `counter()` with this algorithm.
 *
 * @param restrictions - where they differ from the algorithm's.
 * @param threadsOption - returns the option `threads` for a case.
 */
export function counterObject(
  spec: CounterSpec,
  restrictions = spec.restrictions,
  threadsOption: typeof threadLimit = threadLimit,
): CounterSpec {
  const { init, legend, tunables, ...facts } = spec;
  const algorithm = spec.name === DEFAULT_ALGORITHMS.counter ? undefined : spec.name;
  return {
    ...facts,
    ...objectFields({
      create: counter,
      source: 'src/library/synchronizers/counter.ts',
      args: (params) => optionsOf({ threads: threadsOption(params), algorithm }),
      variable: 'total',
      algorithm,
      attach: (handle, words) => totals.add(words, handle),
    }),
    title: `The library’s counter() with ${algorithm ?? `its default, ${spec.name}`}`,
    restrictions,
    add,
    read,
  };
}

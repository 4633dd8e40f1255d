/** `counter()` as a subject: `add(amount)` and `value`. */
import type { CounterSpec, i32, Words } from '../../src/contract.ts';
import { DEFAULT_ALGORITHMS } from '../../src/library/defaults.ts';
import { type Counter, counter } from '../../src/library/index.ts';
import { objectFields, optionsOf, threadLimit } from './_object.ts';

/** It is a variable, because V8 would fold the fields of a constant handle into the loop, which it cannot do in most programs. */
let total: Counter;

export function add(words: Words, self: i32, amount: i32): i32 {
  total.add(amount);
  return 0;
}

export function read(words: Words): i32 {
  return total.value | 0;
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
      attach(handle) {
        total = handle;
      },
    }),
    title: `The library’s counter() with ${algorithm ?? `its default, ${spec.name}`}`,
    restrictions,
    add,
    read,
  };
}

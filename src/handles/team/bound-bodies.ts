/** A module's functions, bound to one thread's copy of the data and to the numbers of the current loop. */
export type Body = (from: number, to: number, data: unknown, ...args: number[]) => unknown;
export type BoundBody = (from: number, to: number) => unknown;

let compiled = 0;

export class BoundBodies {
  readonly bodies: readonly Body[];
  readonly #data: unknown;
  readonly #args: Float64Array;
  /** By body and number of arguments. */
  readonly #bound: BoundBody[][];

  constructor(bodies: readonly Body[], data: unknown, args: Float64Array) {
    this.bodies = bodies;
    this.#data = data;
    this.#args = args;
    this.#bound = bodies.map(() => []);
  }

  get(body: number, argCount: number): BoundBody {
    this.#bound[body][argCount] ??= bind(this.bodies[body], this.#data, this.#args.subarray(0, argCount));
    return this.#bound[body][argCount];
  }
}

/**
 * V8 treats the variables of a closure as constants only if its source has no other closure. With a source of its own, the
 * body is inlined and compiled for its very arrays, as a plain loop over constant arrays is. A stencil gains 1.6x.
 *
 * The reads of `args` are plain: loop.ts writes them only between rounds.
 */
function bind(body: Body, data: unknown, args: Float64Array): BoundBody {
  const numbers = Array.from(args, (_, at) => `args[${at}]`);
  const source = `const [body, data, args] = values; return (from, to) => body(from, to, data, ${numbers}); // ${compiled++}`;
  try {
    return new Function('values', source)([body, data, args]);
  } catch {
    return (from, to) => body(from, to, data, ...args); // --disallow-code-generation-from-strings
  }
}

/** A module's functions, bound to one thread's copy of the data and to the numbers of the current loop. */
import { compileFunction } from 'node:vm';
import type { DataCopy } from './data-copy.ts';

export type Body = (from: number, to: number, data: unknown, ...args: number[]) => unknown;
export type BoundBody = (from: number, to: number) => unknown;

export class BoundBodies {
  readonly bodies: readonly Body[];
  readonly data: DataCopy;
  readonly #args: Float64Array;
  readonly #bind: typeof bind;
  /** By body and number of arguments. */
  readonly #bound: BoundBody[][];

  /** @param isLasting - whether the data may serve enough loops to repay a compilation. */
  constructor(bodies: readonly Body[], data: DataCopy, args: Float64Array, isLasting: boolean) {
    this.bodies = bodies;
    this.data = data;
    this.#args = args;
    this.#bind = isLasting ? compile : bind;
    this.#bound = bodies.map(() => []);
  }

  get(body: number, argCount: number): BoundBody {
    this.#bound[body][argCount] ??= this.#bind(this.bodies[body], this.data.value, this.#args.subarray(0, argCount));
    return this.#bound[body][argCount];
  }
}

/** The reads of `args` are plain: loop.ts writes them only between rounds. */
function bind(body: Body, data: unknown, args: Float64Array): BoundBody {
  return (from, to) => body(from, to, data, ...args);
}

/**
 * As `bind`. V8 treats the variables of a closure as constants only if its source has no other closure. With a source of its
 * own, the body is inlined and compiled for its very arrays, as a plain loop over constant arrays is. A stencil gains 1.6x.
 */
function compile(body: Body, data: unknown, args: Float64Array): BoundBody {
  const numbers = Array.from(args, (_, at) => `args[${at}]`);
  const source = `const [body, data, args] = values; return (from, to) => body(from, to, data, ${numbers});`;
  // `new Function` would go through V8's cache, which shares the code of equal sources and keeps that of distinct ones.
  return compileFunction(source, ['values'], { filename: 'crosscore/loop' })([body, data, args]);
}

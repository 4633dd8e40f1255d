/**
 * A team's current loop in shared memory, and one thread's part of it. Its indices form blocks of `grain`, and its blocks
 * form the units that src/dispatch hands out.
 *
 * All plain accesses are ordered by fork-join.ts: the caller writes the fields and reads the partial results only between
 * rounds, and each partial result has one writer.
 */

import type { i32, Words } from '../../contract.ts';
import * as stealing from '../../dispatch/range-stealing.ts';
import * as shares from '../../dispatch/static-split.ts';
import { allocateWords } from '../memory/blocks.ts';
import { typeError } from '../memory/errors.ts';
import { typeName } from '../memory/quoted.ts';
import { describe } from '../pool/pool-errors.ts';
import { isThenable } from '../thenable.ts';
import type { Body, BoundBodies } from './bound-bodies.ts';
import { forkJoinWords, isStopped, seemsStopped } from './fork-join.ts';
import { stallWords } from './stalls.ts';

/** What a loop keeps of its function's results. Unless it is NOTHING, each block is a call of its own. */
export const [NOTHING, NUMBERS, VALUES] = [0, 1, 2] as const;
export type Keeps = typeof NOTHING | typeof NUMBERS | typeof VALUES;

/** Clones the result of a block, and passes it to the caller. */
export type Deliver = (block: number, value: unknown) => void;

export interface Loop {
  /** Its index among the module's functions. */
  readonly body: number;
  readonly from: number;
  readonly to: number;
  readonly grain: number;
  /** Whether the caller has asked for single indices, so that earlier timings must not merge them. */
  readonly isFineGrained?: boolean;
  readonly isStatic: boolean;
  readonly keeps: Keeps;
  readonly args: readonly number[];
}

export const MAX_ARGS = 16;
export const MAX_PARTIALS = 4096;

const [BODY, FROM, TO, GRAIN, UNITS, IS_STATIC, KEEPS, ARG_COUNT, FIELDS] = [0, 1, 2, 3, 4, 5, 6, 7, 8];

export interface TeamMemory {
  /** Of fork-join.ts. */
  readonly control: Words;
  /** Of stalls.ts. */
  readonly stalls: Words;
  readonly stealing: Words;
  readonly shares: Words;
  readonly fields: Float64Array;
  readonly args: Float64Array;
  readonly partials: Float64Array;
}

export function createTeamMemory(threads: i32): TeamMemory {
  const memory = {
    control: allocateWords(forkJoinWords(threads)),
    stalls: allocateWords(stallWords(threads)),
    stealing: allocateWords(stealing.default.sizeWords(threads)),
    shares: allocateWords(shares.default.sizeWords(threads)),
    fields: allocateFloats(FIELDS),
    args: allocateFloats(MAX_ARGS),
    partials: allocateFloats(MAX_PARTIALS),
  };
  stealing.init(memory.stealing, threads);
  shares.init(memory.shares, threads);
  return memory;
}

function allocateFloats(length: number): Float64Array {
  const { buffer, byteOffset } = allocateWords(2 * length);
  return new Float64Array(buffer, byteOffset, length);
}

export function blocksOf({ from, to, grain }: Loop): number {
  return Math.ceil((to - from) / grain);
}

/** Between two rounds. */
export function writeLoop(memory: TeamMemory, loop: Loop, maxUnits: i32): void {
  const { fields } = memory;
  const { args } = loop;
  const units = Math.min(maxUnits, blocksOf(loop));
  update(fields, BODY, loop.body);
  update(fields, FROM, loop.from);
  update(fields, TO, loop.to);
  update(fields, GRAIN, loop.grain);
  update(fields, UNITS, units);
  update(fields, IS_STATIC, loop.isStatic ? 1 : 0);
  update(fields, KEEPS, loop.keeps);
  update(fields, ARG_COUNT, args.length);
  for (let i = 0; i < args.length; i++) update(memory.args, i, args[i]);
  if (loop.isStatic) shares.start(memory.shares, units);
  else stealing.start(memory.stealing, units);
}

/** The fields of a repeated loop stay in the members' caches. */
function update(fields: Float64Array, at: i32, value: number): void {
  if (!Object.is(fields[at], value)) fields[at] = value; // plain: see above
}

const taken = /* @__PURE__ */ new Int32Array(1);

/**
 * Takes units and runs them, until none is left or the loop is stopped, and then checks this thread's copy of the data. Throws
 * what the body throws.
 */
export function runLoop(memory: TeamMemory, self: i32, bound: BoundBodies, deliver: Deliver): void {
  const { data } = bound;
  try {
    runUnits(memory, self, bound, deliver);
  } catch (error) {
    data.restore(); // The loop fails anyway, so its writes need no error of their own.
    throw error;
  }
  if (data.isUnchecked) data.requireUnchanged();
}

function runUnits(memory: TeamMemory, self: i32, bound: BoundBodies, deliver: Deliver): void {
  const { control, fields, partials } = memory; // plain: see above
  const body = bound.get(fields[BODY], fields[ARG_COUNT]);
  const from = fields[FROM];
  const to = fields[TO];
  const grain = fields[GRAIN];
  const units = fields[UNITS];
  const keeps = fields[KEEPS];
  const blocks = Math.ceil((to - from) / grain);
  while (!isStopped(control)) {
    const count = fields[IS_STATIC]
      ? shares.take(memory.shares, self, taken, 0)
      : stealing.take(memory.stealing, self, taken, 0);
    if (count === 0) break;
    bound.data.isUnchecked = true;
    const first = Math.floor((taken[0] * blocks) / units);
    const end = Math.floor(((taken[0] + count) * blocks) / units);
    const step = keeps === NOTHING ? end - first : 1;
    for (let block = first; block < end && (block === first || !seemsStopped(control)); block += step) {
      const start = from + block * grain;
      const result = body(start | 0, Math.min(start + step * grain, to) | 0);
      if (keeps === NUMBERS && typeof result === 'number') partials[block] = result;
      else if (keeps === NUMBERS || isThenable(result)) throw wrongResult(bound.bodies[fields[BODY]], result);
      else if (keeps === VALUES) deliverResult(bound.bodies[fields[BODY]], deliver, block, result);
    }
  }
}

function deliverResult({ name }: Body, deliver: Deliver, block: number, result: unknown): void {
  try {
    deliver(block, result);
  } catch (cause) {
    throw typeError(`The result of ${name}() cannot be cloned: ${describe(cause)}`, { cause });
  }
}

function wrongResult({ name }: Body, result: unknown): Error {
  return isThenable(result)
    ? notSynchronous(name)
    : typeError(`Expected ${name}() to return a number for its range, found ${typeName(result)}.`);
}

export function notSynchronous(name: string): Error {
  return typeError(
    `${name}() is not synchronous, so the loop would end before its work. For async functions, use pool().`,
  );
}

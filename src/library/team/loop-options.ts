/** The arguments of a team's loops: their meanings, defaults and checks. */
import { typeError } from '../memory/errors.ts';
import { quoted } from '../memory/quoted.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { requireOptions } from '../options.ts';
import { type Keeps, type Loop, MAX_ARGS, MAX_PARTIALS, NOTHING, VALUES } from './loop.ts';

/** A number `n` in its place means `{ to: n }`. */
export interface LoopOptions<Data = never> {
  /** The first index. Default: 0. */
  readonly from?: number | undefined;
  /** The index after the last one, below 2^31. */
  readonly to: number;
  /**
   * With `'dynamic'`, a thread that has finished its share steals from the others. With `'static'`, each thread runs only
   * its own share, the same in every such loop, and the loop waits for the slowest. Default: `'dynamic'`.
   */
  readonly schedule?: 'dynamic' | 'static' | undefined;
  /**
   * The length of each range but the last is a multiple of this. Pass 1 if a few indices may be slow: up to 4,096 indices
   * are then handed out one by one.
   *
   * Otherwise, threads take fewer, longer ranges of a function that was fast before. A reduction or `collect` calls the
   * function once per `grain`, but at most 4,096 times. Without `grain`, it makes 64 calls; a long reduction makes up to 1,024.
   */
  readonly grain?: number | undefined;
  /** Takes the place of the team's data in this loop, and is copied at the call. With it, concurrent requests can share a team. */
  readonly data?: Data | undefined;
}

export interface AsyncLoopOptions<Data = never> extends LoopOptions<Data> {
  /**
   * Starts no further range, and rejects with the signal's reason once none is running. A queued loop with its own `data`
   * rejects at once; others wait for their turn.
   */
  readonly signal?: AbortSignal | undefined;
}

const OPTIONS: readonly string[] = ['to', 'from', 'schedule', 'grain', 'data'];
/** V8 compiles a loop over 32-bit integers best. */
const MAX_INDEX = 2 ** 31 - 1;

/** The blocks of a reduction depend on its length alone, so that its rounding does not depend on the machine. */
const MIN_BLOCKS = 64;
const MAX_BLOCKS = 1024;
/** A sum over arrays that exceed the caches takes 1.5x as long in blocks of 1,024 indices. */
const INDICES_PER_BLOCK = 8192;

export function requireLoopOptions(call: string, range: number | LoopOptions<unknown>, ...further: string[]): void {
  if (typeof range === 'object') requireOptions(call, range, ...OPTIONS, ...further);
}

export function loopOf(
  body: number,
  range: number | LoopOptions<unknown>,
  args: readonly unknown[],
  keeps: Keeps,
): Loop {
  const {
    from = 0,
    to,
    schedule = 'dynamic',
    grain,
  }: LoopOptions<unknown> = typeof range === 'object' ? range : { to: range };
  requireWhole('from', from, 0, MAX_INDEX);
  requireWhole('the end of the loop', to, 0, MAX_INDEX);
  if (grain !== undefined) requireWhole('grain', grain, 1, MAX_INDEX);
  if (schedule !== 'dynamic' && schedule !== 'static')
    throw typeError(`Expected schedule to be 'dynamic' or 'static', found ${quoted(schedule)}.`);
  if (args.length > MAX_ARGS || !args.every(isNumber))
    throw typeError(
      `A loop passes up to ${MAX_ARGS} numbers to its function. Put other values and options in the second argument: { to, data }.`,
    );
  return {
    body,
    from,
    to: Math.max(from, to),
    grain: keeps === NOTHING ? (grain ?? 1) : blockLength(Math.max(1, to - from), grain, keeps),
    isFineGrained: grain === 1,
    isStatic: schedule === 'static',
    keeps,
    args,
  };
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number';
}

function blockLength(length: number, grain: number | undefined, keeps: Keeps): number {
  if (grain !== undefined) return grain * Math.ceil(length / (grain * MAX_PARTIALS));
  if (keeps === VALUES) return Math.ceil(length / MIN_BLOCKS); // each result costs a message, and the caller's merge
  return Math.ceil(length / Math.min(MAX_BLOCKS, Math.max(MIN_BLOCKS, Math.floor(length / INDICES_PER_BLOCK))));
}

/** The process warning about a team's read-only data. A thread gives it at most once. */
import { nowMs, perThread } from '../threads/host.ts';
import type { DataCopy } from './data-copy.ts';

/** Checks that have taken less in total are not worth a warning. */
const MIN_CHECK_MS = 100;
/** The first checks run unoptimized. */
const WARM_UP_LOOPS = 8;

const warnedCodes = /* @__PURE__ */ perThread('teamWarnings', () => new Set<string>());

function warnOnce(code: string, message: string): void {
  if (warnedCodes.has(code)) return;
  warnedCodes.add(code);
  process.emitWarning(message, { code });
}

interface Times {
  loops: number;
  loopMs: number;
  checkMs: number;
}

/** Warns if checking the data for writes takes most of the time of the loops. */
export class SlowCheckWarning {
  readonly #checkMs: Float64Array;
  readonly #times = new WeakMap<DataCopy, Times>();
  #startMs = 0;

  /** @param checkMs - that of the team's memory. */
  constructor(checkMs: Float64Array) {
    this.#checkMs = checkMs;
  }

  beforeLoop(data: DataCopy): void {
    if (!data.isLarge) return;
    this.#checkMs.fill(0); // plain: between two rounds
    this.#startMs = nowMs();
  }

  afterLoop(data: DataCopy): void {
    if (!data.isLarge) return;
    const times = this.#times.get(data) ?? { loops: 0, loopMs: 0, checkMs: 0 };
    this.#times.set(data, times);
    if (++times.loops <= WARM_UP_LOOPS) return;
    times.loopMs += nowMs() - this.#startMs;
    times.checkMs += this.#checkMs.reduce((a, b) => Math.max(a, b)); // plain: after the join
    if (times.checkMs < MIN_CHECK_MS || times.checkMs <= times.loopMs / 2) return;
    warnOnce(
      'CROSSCORE_SLOW_DATA',
      `A team's loops spend most of their time checking plain arrays and objects for writes, above all ${data.costliestPath}. Store it in typed arrays on a SharedArrayBuffer, which need no check.`,
    );
  }
}

/** The process warnings about a team's read-only data. A thread gives each at most once. */
import { nowMs, perThread } from '../threads/host.ts';
import type { Body } from './bound-bodies.ts';
import type { DataCopy } from './data-copy.ts';
import { isSloppy } from './sloppy-mode.ts';

/** Checks that have taken less in total are not worth a warning. */
const MIN_CHECK_MS = 100;
/** The first checks run unoptimized. */
const WARM_UP_LOOPS = 8;

/** Matches `.x = `, `.x += `, `.x++` and `++a.x`. */
const PROPERTY_ASSIGNMENT = /\.[\w$]+\s*(\+\+|--|([-+*/%&|^?]{0,2}|<<|>>>?)=(?!=))|(\+\+|--)[\w$]+\./;

const warnedCodes = /* @__PURE__ */ perThread('teamWarnings', () => new Set<string>());

function warnOnce(code: string, message: string): void {
  if (warnedCodes.has(code)) return;
  warnedCodes.add(code);
  process.emitWarning(message, { code });
}

/** Warns of functions whose writes to frozen objects would be ignored. Detecting the writes would slow every loop. */
export class SloppyModeWarning {
  readonly #firstSloppy: string | undefined;
  readonly #firstAssigning: string | undefined;

  constructor(bodies: ReadonlyMap<string, Body>) {
    const sloppy = [...bodies].filter(([name, body]) => isSloppy(name, body));
    this.#firstSloppy = sloppy.at(0)?.[0];
    this.#firstAssigning = sloppy.find(([, body]) => PROPERTY_ASSIGNMENT.test(String(body)))?.[0];
  }

  check({ frozenPath, hasNestedObjects }: DataCopy): void {
    // Nearly all data is an object itself, so that alone is no reason to warn.
    const name = this.#firstAssigning ?? (hasNestedObjects ? this.#firstSloppy : undefined);
    if (name === undefined || frozenPath === undefined) return;
    warnOnce(
      'CROSSCORE_NOT_STRICT',
      `${name}() is not in strict mode, so a write to a team's read-only objects, such as ${frozenPath}, would be ignored without an error. Add 'use strict' at the top of its module, or of the bundle.`,
    );
  }
}

interface Times {
  loops: number;
  loopMs: number;
  checkMs: number;
}

/** Warns if checking the plain arrays for writes takes most of the time of the loops. */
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
      `A team's loops spend most of their time checking plain arrays for writes, above all ${data.costliestPath}. Store it in typed arrays on a SharedArrayBuffer, which need no check.`,
    );
  }
}

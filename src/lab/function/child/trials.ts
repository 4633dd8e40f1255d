/** Measures passes over the items, and verifies their results. */
import { inspect, isDeepStrictEqual } from 'node:util';
import { nowMs } from '../../harness/real-clock.ts';
import { hasThreads, isCold, type Mismatch, THREAD_WARMUP_MS, type Timing, type Variant } from '../protocol.ts';
import { onFreshThread } from './fresh-thread.ts';
import type { List } from './load.ts';
import { type Mapper, METHODS } from './methods.ts';
import { longestStall, type Measured, timed } from './passes.ts';
import type { Work } from './probe.ts';
import { repeated } from './repeats.ts';

export class Trials {
  readonly #work: Work;
  /** Variants that differ only in their chunks share their threads. */
  readonly #open = new Map<string, Mapper>();
  #dependsOnOrder: boolean | undefined;

  constructor(work: Work) {
    this.#work = work;
  }

  /** The time of an item is that of whole passes for about `durationMs`, at least one. Other quantities are measured once. */
  async run(variant: Variant, durationMs: number): Promise<Timing> {
    const { url, probe } = this.#work;
    if (variant.quantity === 'start-up') {
      const ms = await onFreshThread('startUp', { url, isAsync: probe.isAsync, variant });
      return { ops: 1, durationNs: 1e6 * ms, wrong: 0 };
    }
    const isStall = variant.quantity === 'stall';
    const { results, ms, passes } = isCold(variant, probe)
      ? { ...(await this.#firstPass(variant)), passes: 1 }
      : await this.#passes(variant, isStall ? 0 : durationMs);
    return { ops: isStall ? 1 : passes * results.length, durationNs: 1e6 * ms, ...(await this.#verify(results)) };
  }

  async release(variant: Variant): Promise<void> {
    const mapper = this.#open.get(keyOf(variant));
    this.#open.delete(keyOf(variant));
    await mapper?.close?.();
  }

  async #passes(variant: Variant, durationMs: number): Promise<Measured & { passes: number }> {
    const mapper = this.#open.get(keyOf(variant)) ?? (await this.#start(variant));
    const deadlineMs = nowMs() + MAX_STRETCH * durationMs;
    for (let passes = 1, ms = 0; ; passes++) {
      const pass = await this.#pass(mapper, variant);
      ms += pass.ms;
      if (ms >= durationMs || nowMs() >= deadlineMs) return { results: pass.results, ms, passes };
    }
  }

  #pass(mapper: Mapper, variant: Variant): Promise<Measured> {
    const isOverlapped = variant.method === 'promise-all' && variant.quantity === undefined;
    const items = repeated(() => this.#items(), isOverlapped ? (this.#work.probe.overlap?.copies ?? 1) : 1);
    return (variant.quantity === 'stall' ? longestStall : timed)(() => mapper.map(items, variant));
  }

  /** On threads that have loaded the module and called nothing. */
  async #firstPass(variant: Variant): Promise<Measured> {
    const { url, probe, items } = this.#work;
    if (!hasThreads(variant.method)) return onFreshThread('firstPass', { url, probe, items, variant });
    const mapper = await METHODS[variant.method](this.#work, variant.threads);
    try {
      await mapper.load?.();
      return await this.#pass(mapper, variant);
    } finally {
      await mapper.close?.();
    }
  }

  /** Threads start, load the module and warm up in passes that are not timed. */
  async #start(variant: Variant): Promise<Mapper> {
    const mapper = await METHODS[variant.method](this.#work, variant.threads);
    this.#open.set(keyOf(variant), mapper);
    if (!mapper.load) return mapper;
    const endMs = nowMs() + THREAD_WARMUP_MS;
    await mapper.load();
    do await mapper.map(this.#items(), { ...variant, chunk: 0 });
    while (nowMs() < endMs);
    return mapper;
  }

  #items(): List {
    const { items, probe } = this.#work;
    return probe.mutatesItems ? structuredClone(items) : items;
  }

  /** @param found - the results of one or more copies of the items. */
  async #verify(found: List): Promise<Pick<Timing, 'wrong' | 'mismatch'>> {
    const { results, indexes, probe } = this.#work;
    if (!probe.isDeterministic) return { wrong: 0 };
    const wrong = new Map<number, unknown>();
    for (let at = 0; at < found.length; at++)
      if (!isSame(found[at], results[at % results.length])) wrong.set(at % results.length, found[at]);
    if (wrong.size === 0) return { wrong: 0 };
    const [[at, value]] = wrong;
    this.#dependsOnOrder ??= await this.#differsInReverse();
    const mismatch: Mismatch = {
      item: indexes[at],
      expected: shown(results[at]),
      found: shown(structuredClone(value)),
      dependsOnOrder: this.#dependsOnOrder,
    };
    return { wrong: wrong.size, mismatch };
  }

  async #differsInReverse(): Promise<boolean> {
    const { call, results } = this.#work;
    const items = this.#items();
    try {
      for (let at = items.length - 1; at >= 0; at--) if (!isSame(await call(items[at], at), results[at])) return true;
      return false;
    } catch {
      return true; // it threw for no item in the order of the list
    }
  }
}

/** Restoring the items between the passes may take longer than the passes do. */
const MAX_STRETCH = 3;
const MAX_SHOWN_LENGTH = 60;

function keyOf({ method, threads }: Variant): string {
  return `${method} ${threads}`;
}

function isSame(found: unknown, expected: unknown): boolean {
  return isDeepStrictEqual(found, expected) || isDeepStrictEqual(structuredClone(found), expected);
}

function shown(value: unknown): string {
  const text = inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true });
  return text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)}…` : text;
}

/** Clocks in virtual time, for the code under test. */
import { running } from '../running.ts';
import { withGaps } from './gaps.ts';

/** When the process has started, and how long before a run: code may take a time of 0 for none. */
const EPOCH_MS = Date.UTC(2025, 0);
const UPTIME_US = 1e6;

export function nowUs(): number {
  return UPTIME_US + running().readClockUs();
}

const dateNow = (): number => EPOCH_MS + Math.floor(nowUs() / 1000);

export const CLOCKS = {
  performance: withGaps('performance', performance, { timeOrigin: EPOCH_MS, now: () => nowUs() / 1000 }),
  Date: new Proxy(Date, {
    get: (real, key) => (key === 'now' ? dateNow : Reflect.get(real, key)),
    apply: () => new Date(dateNow()).toString(),
    construct: (real, args, derived) => Reflect.construct(real, args.length > 0 ? args : [dateNow()], derived),
  }),
};

export const hrtime = Object.assign(
  ([seconds, nanoseconds] = [0, 0]): number[] => {
    const ns = 1000 * nowUs() - 1e9 * seconds - nanoseconds;
    return [Math.floor(ns / 1e9), ns % 1e9];
  },
  { bigint: () => 1000n * BigInt(nowUs()) },
);

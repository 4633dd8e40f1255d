/** A sample of a benchmark loop covers the call that may wait, and none of the work around it. */
import { expect, test, vi } from 'vitest';
import type { Params } from '../../src/contract.ts';
import type { Played } from './broken-subjects/example.ts';
import locks from './broken-subjects/locks.ts';
import structures from './broken-subjects/structures.ts';
import { Trial } from './broken-subjects/trial.ts';

const { host, subject } = vi.hoisted(() => {
  const host = { nowNs: 0, call: (_method: string, _args: unknown[]): unknown => undefined };
  const names = `lock unlock readLock readUnlock writeLock writeUnlock readInto writeFrom push pop get put remove
    execute serve work`.split(/\s+/);
  const forward = (name: string) => [name, (...args: unknown[]) => host.call(name, args)];
  return { host, subject: Object.fromEntries(names.map(forward)) };
});
vi.mock('../../src/kernel/unbound.ts', () => subject);
vi.mock('../../src/atomics/work.ts', () => ({ work: subject.work }));
vi.mock('../../src/atomics/steps-for.ts', () => ({ stepsFor: (ns: number) => ns }));
vi.mock('../../src/atomics/clock.ts', () => ({ nowNs: () => host.nowNs }));

/** The clock advances only in calls. */
const TIMED_CALL_NS = 700;
const OTHER_CALL_NS = 10_000;

test.for<[file: string, timedMethods: string[], params: Params]>([
  ['lock/contended', ['lock'], { insideNs: 50, outsideNs: 50 }],
  ['lock/contended', ['lock'], {}],
  ['rwlock/sharing', ['readLock'], {}],
  ['register/reading', ['readInto'], {}],
  ['register/sharing', ['readInto'], {}],
  ['stack/pairs', ['push', 'pop'], {}],
  ['map/mix', ['get'], {}],
  ['delegation/asking', ['execute'], {}],
])('%s times %j, with %j', async ([file, timedMethods, params]) => {
  const module = await import(new URL(`../../bench/${file}.ts`, import.meta.url).href);
  const example = [...locks, ...structures].find((candidate) => candidate.file === file) as Played;
  const declared = Object.entries<{ default: number }>(module.default.params);
  const defaults = Object.fromEntries(declared.map(([name, param]) => [name, param.default]));
  const trial = new Trial(module, { ...example, stopAfterCalls: 1000 }, { ...defaults, ...params });
  host.call = (method, args) => {
    // A delegated critical section is a call inside the timed one, and adds nothing to it.
    const endNs = host.nowNs + (timedMethods.includes(method) ? TIMED_CALL_NS : OTHER_CALL_NS);
    const result = trial.call(method, args);
    host.nowNs = endNs;
    return result;
  };
  const samples = (await trial.run()).flatMap((thread) => [...thread.samples]);
  expect(new Set(samples)).toEqual(new Set([TIMED_CALL_NS]));
});

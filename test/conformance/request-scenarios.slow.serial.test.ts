/** The requests of the lab `tail`: what the servers do, whatever the time that it takes. */
import { expect, onTestFinished, test } from 'vitest';
import type { Params, ThreadOutcome } from '../../src/contract.ts';
import { discover, type FoundSubject } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';

const HANG_MS = 20_000;
const registry = await discover();
const subject = registry.ofKind('eventcount').find(({ spec }) => spec.name === 'park') as FoundSubject;

/** A trial after the first one: servers must continue where that ended. */
async function second(name: string, asked: Params, trialMs: number) {
  const scenario = registry.scenario('eventcount', name);
  const defaults = Object.entries(scenario.spec.params).map(([param, { default: value }]) => [param, value]);
  const params: Params = { ...Object.fromEntries(defaults), ...asked };
  const cpus = scenario.spec.roles(params).map(() => null);
  const cell = new OpenCell({ subject, scenario, params, cpus, kernel: null }, HANG_MS);
  onTestFinished(() => void cell.close());
  await cell.trial(1);
  let threads: readonly ThreadOutcome[];
  let requests: number;
  do {
    threads = await cell.trial(trialMs);
    expect(scenario.spec.violations(threads, params, subject.spec)).toEqual([]);
    requests = threads.reduce((sum, { ops }) => sum + ops, 0);
  } while (requests === 0); // a busy machine may let no request through in such a short time
  const latencies = threads.flatMap(({ samples }) => [...samples]);
  return { requests, latencies, figures: scenario.spec.figures?.(threads, params, subject.spec) ?? {} };
}

const SERVERS = { servers: 2, fastUs: 1000, slowPercent: 100 };

test('fan-out: slow replies make requests slow; without backups there are no copies', async () => {
  const { requests, figures } = await second('fan-out', { ...SERVERS, clients: 2 }, 5);
  expect(figures).toMatchObject({ copies: 0, slow: requests });
});

test('fan-out: a backup gets a copy if there is no reply in time, and only then', async () => {
  const copies = async (copyAfterUs: number) =>
    (await second('fan-out', { ...SERVERS, fastUs: 5000, backups: 1, copyAfterUs }, 5)).figures.copies;
  expect(await copies(100)).toBeGreaterThan(0);
  expect(await copies(1_000_000)).toBe(0);
});

test('fan-out: servers of one client can be slow and the others fast; their p99s have a mean', async () => {
  const { figures } = await second('fan-out', { clients: 2, fastClients: 1, slowPercent: 100, fastUs: 1000 }, 30);
  expect(figures.slow).toBeGreaterThan(0);
  expect(figures.p99Ns).toBeGreaterThan(figures.meanOfP99sNs);
});

test.for([
  ['from when they were sent', { waits: 1, fromSchedule: 0 }, 1],
  ['from when they were due', { waits: 1, fromSchedule: 1 }, 10],
  ['from when they were due, by a client that does not wait', { waits: 0, fromSchedule: 1 }, 10],
] as const)('scheduled: requests of a stall, timed %s', async ([, params, late]) => {
  const { latencies } = await second('scheduled', params, 100);
  expect(latencies.filter((ns) => ns >= 5_000_000).length).toBeGreaterThanOrEqual(late);
});

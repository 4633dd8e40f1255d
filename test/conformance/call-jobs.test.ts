/** Jobs whose units are tasks of a thread pool: the replies are right with several threads and many tasks at a time. */
import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { trialsOf } from './scenario-trials.ts';

const registry = await discover();
const jobs = registry.scenario('call', 'jobs');
const PARAMS = { threads: 3, units: 100, unitNs: 1000 };
const pools = registry.ofKind('call').filter(({ spec }) => jobs.spec.refuses(spec, PARAMS) === null);

test.for(pools)('$spec.name executes all units', async (pool) => {
  const { operations, violations } = await trialsOf(jobs, pool, 'js', PARAMS);
  expect(violations).toEqual([]);
  expect(operations).toBeGreaterThan(0);
  expect(operations % 100).toBe(0); // whole jobs
});

test('there is a pool, and only pools are accepted', () => {
  expect(pools.length).toBeGreaterThan(0);
  expect(pools.every(({ spec }) => spec.peer?.wraps === 'thread-pool')).toBe(true);
});
